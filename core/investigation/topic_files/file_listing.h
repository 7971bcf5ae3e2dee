#pragma once

#include "core/base/cancel_token.h"
#include "core/base/error.h"
#include "core/base/limits.h"
#include "core/investigation/topic_files/file_entry.h"

#include <vector>

namespace brokerscope {

// What stands at a path: one file; the files of a partition's folder; those of all partitions of a log directory; all
// files of an archive. What goes away meanwhile is left out; cancelled, it gives what it has. The damage of an archive
// is the remark of its last file. Blocks. Errors: FileUnreadable, FileUnwritable, Cancelled.
Result<std::vector<FileEntry>> listFiles(const std::string& path, const CancelToken& cancel = {},
                                         const Limits& limits = {});

}  // namespace brokerscope
