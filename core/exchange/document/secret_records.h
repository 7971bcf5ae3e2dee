#pragma once

#include "core/base/limits.h"
#include "core/exchange/document/records_topic.h"
#include "core/records/batch_iterator.h"

#include <vector>

namespace brokerscope {

// The secrets in records: fields of internal topics that the overlays call secret, and Kafka Connect's session key.
// Screens, recordings and exports all go by these functions. Any thread.

// The bytes to mask in the key or value of an internal topic's record. All that follows its version if `isHidden`, or
// if it may hold secrets and cannot be decoded whole.
std::vector<ByteSpan> secretSpans(const TopicRecordPart& part, const NullableBytes& content, bool isHidden,
                                  const Limits& limits);

// Which compressed batches are searched for Connect's secrets, which may be in a topic of any name. SingleRecords is
// for a caller that decompresses the others itself, and tests each of their records.
enum class CompressedSearch : std::uint8_t { SingleRecords, All };

// The batches of a records field that hold a secret. In a topic that may hold some, so do those that cannot be read.
// The entries borrow the field's bytes.
std::vector<BatchEntry> batchesWithSecrets(const SchemaRegistry& registry, const TopicRecordReader& topics,
                                           const NodeRef& records, CompressedSearch search, const Limits& limits);

}  // namespace brokerscope
