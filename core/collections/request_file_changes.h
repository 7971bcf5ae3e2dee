#pragma once

#include "core/base/error.h"
#include "core/collections/request_file.h"

#include <filesystem>
#include <string>

namespace brokerscope {

// Changes to the files of a collection. A file is replaced as a whole or stays as it was, on a full disk too.

// The name of a request file: `name` with its ".request" behind it where it has none. Errors: InvalidValue for a name
// that is empty, holds a "/" or begins with a dot, which collections leave out.
Result<std::string> requestFileName(const std::string& name);

// A file that is there keeps its permissions, and a link still leads to it. Errors: FileUnwritable.
Result<void> saveRequestFile(const std::string& path, const RequestFile& file);
// Nothing is replaced. Errors: FileUnwritable, also where `to` is there already.
Result<void> renameRequestFile(const std::string& from, const std::string& to);
// What it takes to bring a file back.
struct DeletedRequestFile {
    std::string path;
    std::string text;
    std::filesystem::perms permissions = {};
};
// Nothing: it is deleted, but was no plain file that could be read within CollectionLimits. Errors: FileUnwritable.
Result<std::optional<DeletedRequestFile>> deleteRequestFile(const std::string& path);
// Nothing is replaced. Errors: FileUnwritable, also where the file is there again.
Result<void> restoreRequestFile(const DeletedRequestFile& file);

}  // namespace brokerscope
