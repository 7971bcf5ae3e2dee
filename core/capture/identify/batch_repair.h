#pragma once

#include "core/capture/identify/encoding_repair.h"
#include <optional>

namespace brokerscope {

// A record set after one kind of repair to each batch that needs it.
struct RepairedBatches {
    EncodingRepair first;  // without its tree; the path starts with "batches"
    ByteBuffer bytes;      // empty: the mistake is known, but was not undone
};

// Finds a wrong length, checksum, count or codec of a batch, a field of its header with the wrong width, and mistakes
// in uncompressed records. It requires a checksum that the encoder computed over these bytes, so that damage is not
// taken for a mistake. `offset` is that of the set in its message, and `produceVersion` as for BatchChecker. Nothing:
// no batch has one of these.
std::optional<RepairedBatches> repairBatches(ByteView set, std::size_t offset, std::optional<int> produceVersion);

}  // namespace brokerscope
