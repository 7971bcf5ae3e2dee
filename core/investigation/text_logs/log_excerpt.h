#pragma once

#include "core/base/cancel_token.h"
#include "core/base/files/byte_source.h"
#include "core/groups/events/event_evidence.h"

#include <string>
#include <vector>

namespace brokerscope {

// A line of a log among its neighbours, for display.
struct LogExcerpt {
    struct Line {
        std::uint64_t number = 0;
        std::string text;  // valid UTF-8, cut at a few thousand bytes
    };

    struct Value {
        std::string before;  // a few bytes, to find it by
        std::string text;
    };

    std::vector<Line> lines;
    std::uint64_t number = 0;   // of the line that was asked for
    std::vector<Value> values;  // that were matched in it
};

// Reads the file from its start. Errors: FileUnreadable, also if the line has changed.
Result<LogExcerpt> readLogExcerpt(const ByteSource& source, const LogPlace& wanted, const CancelToken& cancel = {});

}  // namespace brokerscope
