#pragma once

#include "core/base/cancel_token.h"
#include "core/base/limits.h"
#include "core/text_logs/text_logs.h"

namespace brokerscope {

struct LogInputs {
    std::vector<std::string> logs;
    std::vector<std::string> others;
    std::uint64_t logBytes = 0;
};

// Finds the text logs among paths and in their folders and archives, by content. A folder with logs is replaced by the
// captures, recordings and folders with __consumer_offsets in it; any other path stays as it is. Blocks.
LogInputs findTextLogs(const std::vector<std::string>& paths, const Limits& limits, const CancelToken& cancel = {});

}  // namespace brokerscope
