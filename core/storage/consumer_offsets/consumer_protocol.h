#pragma once

#include "core/storage/consumer_offsets/fact_list.h"
#include "core/storage/consumer_offsets/group_fact.h"
#include "core/storage/layouts/topic_record_reader.h"

namespace brokerscope {

// Adds what the bytes of a member of protocol type "consumer" say to its open JSON object:
// "subscribedTopics":["orders"],"assignedPartitions":{"orders":[0,1]}. A key is left out where its bytes do not decode.
void writeConsumerProtocol(FactJson& json, const TopicRecordReader& reader, const ClassicMemberFact& member);

// A member's JSON object without the base64 of those two, where they were decoded. Any other text is returned as it is.
std::string withoutDecodedBase64(std::string json);

}  // namespace brokerscope
