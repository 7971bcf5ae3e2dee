#pragma once

#include "core/base/error.h"
#include "core/base/files/output_file.h"
#include "core/requests/files/request_file.h"

#include <string>

namespace brokerscope {

// Changes to the files of a collection. A file is replaced as a whole or stays as it was, on a full disk too.
// FileChange undoes them.

// The name of a request file: `name` with its ".request" behind it where it has none. Errors: InvalidValue for a name
// that is empty, holds a "/" or begins with a dot, which collections leave out.
Result<std::string> requestFileName(const std::string& name);

// A file that is there keeps its permissions, and a link still leads to it. Errors: FileUnwritable.
// A new file that may hold records is readable only by its owner.
Result<void> saveRequestFile(const std::string& path, const RequestFile& file, FileAccess access = FileAccess::Usual);
// Nothing is replaced. Errors: FileUnwritable, also where `to` is there already.
Result<void> renameRequestFile(const std::string& from, const std::string& to);
// Errors: FileUnwritable.
Result<void> deleteRequestFile(const std::string& path);

}  // namespace brokerscope
