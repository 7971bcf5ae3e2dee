#pragma once

#include "core/collections/edited_request.h"

#include <optional>

namespace brokerscope {

// The request file that a tab of Compose was opened from or saved to.
struct CollectionLink {
    std::optional<EditedRequest> file;    // nothing: the next save asks for one
    std::vector<std::string> assertions;  // of the tab, as `expect` lines have them
    std::string savedForm;                // the request as text when it was opened or saved
    bool keepsEdits = false;              // set during CollectionPanel::requestOpened() to decline the file's content
};

}  // namespace brokerscope
