#pragma once

#include "core/base/bytes.h"

#include <cstdint>

namespace brokerscope {

// A producer may hold a record back for this long: the default of delivery.timeout.ms.
inline constexpr std::int64_t kMaxSendDelayMs = 120'000;

// Records that were sent at `sentMs`, to be sent again. A timestamp within kMaxSendDelayMs of that time was the time of
// sending, and becomes kUnsetRecordTime (editable_body.h). Other timestamps were chosen, and stay. Records that
// recordListJson() cannot list are returned as they are. Any thread.
ByteBuffer withoutSendTimes(ByteView records, std::int64_t sentMs);

}  // namespace brokerscope
