#include "core/codec/response_variant.h"

#include "core/codec/plain_fit.h"

namespace brokerscope {

std::optional<ResponseVariant> responseVariant(const SchemaRegistry& registry, const SchemaChoice& choice,
                                               const MessageLayout& standard, ByteView body) {
    constexpr std::string_view kChangedAfterKafka40 = "ReadShareGroupStateSummaryResponse";
    if (standard.spec->name != kChangedAfterKafka40 || fitsPlainly(standard, body, 0)) {
        return std::nullopt;
    }
    const auto layout = registry.layout("ReadShareGroupStateSummaryResponseKafka40", standard.version, choice);
    if (!layout || !fitsPlainly(**layout, body, 0)) {
        return std::nullopt;
    }
    return ResponseVariant{*layout, "the Kafka 4.0 format, without LeaderEpoch"};
}

bool hasLibrdkafkaSpareBytes(const MessageLayout& layout, ByteView body) {
    constexpr std::size_t kBodyBytes = 7;
    return body.size() == kBodyBytes && layout.spec->name == "MetadataRequest" && layout.root->flexible &&
           fitsPlainly(layout, body.first(sizeof(std::int32_t)), 0) && body.front() == 0;
}

}  // namespace brokerscope
