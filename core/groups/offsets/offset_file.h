#pragma once

#include "core/base/error.h"

#include <map>
#include <string>
#include <string_view>

namespace brokerscope {

inline constexpr std::size_t kMaxOffsetFileBytes = std::size_t{16} << 20;

// By topic and partition. -1: the partition is to have no offset.
using FileOffsets = std::map<std::pair<std::string, std::int32_t>, std::int64_t>;

struct OffsetFile {
    FileOffsets offsets;
    std::string notice = {};  // that rows of other groups were skipped; empty: none were
};

// Reads the offsets for `group` from a plan of `groups reset --format json`, or from rows of topic,partition,offset or
// group,topic,partition,offset, as kafka-consumer-groups --export writes them. A header may name the columns. The
// offsets are not empty. Errors: Other, with the line.
Result<OffsetFile> parseOffsetFile(std::string_view bytes, const std::string& group);

}  // namespace brokerscope
