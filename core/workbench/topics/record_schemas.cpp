#include "core/workbench/topics/record_schemas.h"

#include "core/payloads/payload_decoder.h"
#include "core/payloads/payload_paths.h"
#include "core/payloads/schema_store.h"
#include "core/workbench/topics/topic_row_fields.h"

namespace brokerscope {
namespace {

// Those of the keys or the values of all record types, versions and variants.
std::set<std::shared_ptr<const MessageSpec>> definitionsOf(const TopicRecordReader& reader,
                                                           const InternalTopicFacts& topic, RecordSide side) {
    constexpr std::int32_t kMaxRecordTypes = 256;
    constexpr std::int32_t kMaxValueVersions = 16;
    std::set<std::shared_ptr<const MessageSpec>> all;
    const auto add = [&all](const std::shared_ptr<const MessageLayout>& layout) {
        if (layout != nullptr) {
            all.insert(layout->spec);
        }
    };
    for (std::int32_t type = 0; type < kMaxRecordTypes; ++type) {
        if (side == RecordSide::Key) {
            add(reader.keyLayout(topic, type));
            continue;
        }
        for (std::int32_t version = 0; version < kMaxValueVersions; ++version) {
            add(reader.valueLayout(topic, type, version));
        }
    }
    for (const RecordTypeFacts& type : topic.types) {
        for (const RecordVariant& variant : type.variants) {
            if (const auto definition = reader.registry().spec(variant.as); definition && side == RecordSide::Value) {
                all.insert(*definition);
            }
        }
    }
    return all;
}

}  // namespace

Result<void> checkRecordPath(const TopicRowContext& context, const FilterPath& path) {
    const RecordSide side = sideOf(path);
    const TopicRecordReader reader(*context.registry);
    if (const InternalTopicFacts* topic = reader.topic(context.decodedAs)) {
        const auto definitions = definitionsOf(reader, *topic, side);
        const auto types = [&](const PathSchema::TakeChild& take) {
            return std::ranges::any_of(definitions, [&](const auto& definition) {
                return take(sideName(side), messageSchema(*context.registry, *definition));
            });
        };
        return checkPath({types}, path).transform([](const PathSchema& /*place*/) {});
    }
    if (context.payloads == nullptr) {
        return {};
    }
    const PayloadChoice& choice = context.payloads->choices(context.topic).at(std::to_underlying(side));
    const auto schema = context.payloads->schemas->cached(schemaKeyInTopic(choice.schema, context.topic, side));
    if (choice.format != PayloadFormat::Unknown || !schema || !*schema) {
        return {};
    }
    return checkPayloadPath({schema->value().get()}, path);
}

}  // namespace brokerscope
