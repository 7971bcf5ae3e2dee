#pragma once

#include "core/base/error.h"

#include <filesystem>
#include <optional>
#include <string>

namespace brokerscope {

// One change to a file of a collection, with what it takes to undo it: the file was made, replaced or deleted. Made
// before the change and finished after it. A value; reads and writes the file, on the caller's thread.
class FileChange {
public:
    explicit FileChange(std::string path);

    // The change was made. False: there is nothing to undo. The file is as it was; or it is or was no plain file that
    // can be read within CollectionLimits; or a link was deleted.
    bool finish();
    const std::string& path() const { return m_path; }
    bool hasReplaced() const;  // there was a file before, and is one now

    // The file is as it was, with its permissions; one that was made is deleted. Errors: FileUnwritable, also where it
    // has been changed since finish(), or that gave false; it stays as it is then.
    Result<void> undo() const;

private:
    struct Contents {
        std::optional<std::string> text;  // nothing: there is no file
        std::filesystem::perms permissions = {};
        bool isLink = false;
    };

    std::optional<Contents> read() const;
    Result<void> makeAgain() const;

    std::string m_path;
    std::optional<Contents> m_before;
    std::optional<Contents> m_after;  // nothing: it cannot be undone
};

}  // namespace brokerscope
