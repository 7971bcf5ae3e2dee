#pragma once

#include "core/base/bytes.h"
#include "core/base/limits.h"

#include <cstdint>

namespace brokerscope {

// How many records a Produce writes with this record set, for every part of the question before it. A batch counts as
// its header declares, also if its records cannot be read. 0: there are none, or their number is unknown.
std::int64_t writtenRecordCount(ByteView records, const Limits& limits);

}  // namespace brokerscope
