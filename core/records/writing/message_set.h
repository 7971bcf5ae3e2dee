#pragma once

#include "core/records/writing/new_record.h"

namespace brokerscope {

// The records as messages of magic 0 or 1, inside one wrapper message if they are compressed. Their headers are left
// out, and in magic 0 their timestamps too.
ByteBuffer messageSetOfRecords(std::span<const NewRecord> records, int magic, CompressionType compression);

}  // namespace brokerscope
