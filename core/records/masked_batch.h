#pragma once

#include "core/base/diagnostic.h"
#include "core/records/batch_header.h"

#include <optional>
#include <span>

namespace brokerscope {

// Overwrites the records and the CRC of each batch with '*'. Sizes, other header fields and control batches stay;
// brokers reject the result.
void maskRecordSet(std::span<std::uint8_t> set);

// The note that takes the place of errors for such a batch or legacy message; nothing for any other.
std::optional<Diagnostic> maskedBatchNote(ByteView batch, std::uint64_t position);

}  // namespace brokerscope
