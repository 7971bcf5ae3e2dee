#pragma once

#include "core/base/bytes.h"
#include "core/schema/schema_registry.h"

namespace brokerscope {

// An earlier layout of a response: Kafka may change a version for as long as it is unstable.
struct ResponseVariant {
    std::shared_ptr<const MessageLayout> layout;
    std::string difference;
};

// The variant that fits `body` exactly, if `standard` does not. Nothing where a release is selected. Any thread.
std::optional<ResponseVariant> responseVariant(const SchemaRegistry& registry, const SchemaChoice& choice,
                                               const MessageLayout& standard, ByteView body);

// librdkafka asks for all topics with an int32 count of 0 where the count is compact. A broker reads these four zeros
// as the whole request, and ignores the rest.
bool hasLibrdkafkaSpareBytes(const MessageLayout& layout, ByteView body);

}  // namespace brokerscope
