#pragma once

#include "core/base/cancel_token.h"
#include "core/topic_files/file_entry.h"
#include "ui/models/base/reading_context.h"

namespace brokerscope {

// Whether a path is better shown as a timeline than as its `files`: it has text logs about groups, or other text logs
// and nothing that the Files page can show. Blocks.
bool opensAsTextLogs(const ReadingContext& context, const std::string& path, const std::vector<FileEntry>& files,
                     const CancelToken& cancel);

}  // namespace brokerscope
