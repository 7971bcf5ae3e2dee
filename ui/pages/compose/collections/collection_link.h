#pragma once

#include "core/requests/collections/edited_request.h"
#include "core/requests/tabs/tab_file.h"

#include <optional>

namespace brokerscope {

// The request file that a tab of Compose was opened from or saved to.
struct CollectionLink {
    std::optional<EditedRequest> file;    // nothing: the next save asks for one
    std::optional<StoredLink> restored;   // of an earlier run, until its collection is read and it becomes `file`
    std::vector<std::string> assertions;  // of the tab, as `expect` lines have them
    std::string savedForm;                // the request as text when it was opened or saved
    bool isEdited = false;                // when the tabs were last stored
    bool keepsEdits = false;              // set during CollectionPanel::requestOpened() to decline the file's content

    std::string path() const;  // empty: there is no file
    bool isOf(const std::string& filePath) const { return file && file->path() == filePath; }
    // With the assertions, as `savedForm` has it.
    std::string formText(const ComposedRequest& request, const SchemaRegistry& registry) const;
    std::optional<StoredLink> stored(const ComposedRequest& request, const SchemaRegistry& registry) const;
};

std::uint32_t checksumOfFile(const std::string& text);

}  // namespace brokerscope
