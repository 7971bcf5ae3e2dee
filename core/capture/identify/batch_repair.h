#pragma once

#include "core/capture/identify/encoding_repair.h"
#include <optional>

namespace brokerscope {

// A record set after one kind of repair to each batch that needs it.
struct RepairedBatches {
    EncodingRepair first;  // without its tree; the path starts with "batches"
    ByteBuffer bytes;
};

// Finds a wrong batchLength, CRC-32 in place of CRC-32C, and varints without zigzag in uncompressed records. `offset`
// is that of the set in its message. Nothing: no batch has one of these.
std::optional<RepairedBatches> repairBatches(ByteView set, std::size_t offset);

}  // namespace brokerscope
