#pragma once

#include "core/capture/identify/batch_repair.h"

#include <functional>

namespace brokerscope {

// Finds a part of every record that has the wrong form, such as a varint without zigzag, or is missing. `batch` is
// uncompressed, and is at `offset` of its message. `isValid` judges a repaired batch, whose length and checksum are
// still the old ones.
std::optional<RepairedBatches> repairRecords(ByteView batch, std::size_t offset,
                                             const std::function<bool(ByteBuffer&)>& isValid);

}  // namespace brokerscope
