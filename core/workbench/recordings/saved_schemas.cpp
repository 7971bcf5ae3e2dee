#include "core/workbench/recordings/saved_schemas.h"

#include "core/exchange/document/record_sets.h"
#include "core/exchange/document/records_topic.h"
#include "core/exchange/topic_names.h"
#include "core/payloads/formats/json_access.h"
#include "core/payloads/payload_decoder.h"
#include "core/payloads/schema_store.h"
#include "core/records/record_reader.h"

#include <set>

namespace brokerscope {

namespace {

void collectSchemas(ByteView records, PayloadDecoder& decoder, const Limits& limits,
                    std::set<std::shared_ptr<const PayloadSchema>>& used) {
    RecordReader reader(limits);
    Payload payload;
    const auto add = [&](RecordSide side) {
        if (decoder.decode(reader.record(), side, payload, false) && payload.schema != nullptr) {
            used.insert(payload.schema);
        }
    };
    BatchIterator entries(records);
    for (BatchEntry entry; entries.next(entry);) {
        for (reader.open(entry); reader.next();) {
            std::ranges::for_each(kRecordSides, add);
        }
    }
}

}  // namespace

std::string savedSchemasJson(const SchemaRegistry& registry,
                             const std::vector<std::shared_ptr<const Exchange>>& exchanges,
                             const std::shared_ptr<const PayloadSettings>& settings, const Limits& limits) {
    if (settings == nullptr || (!settings->schemas->hasSources() && settings->topics.empty())) {
        return {};
    }
    std::map<std::string, PayloadDecoder> decoders;
    std::set<std::shared_ptr<const PayloadSchema>> used;
    for (const auto& exchange : exchanges) {
        const auto nameOf = [&names = exchange->topicNames](const Uuid& id) {
            return names != nullptr ? names->name(id) : std::nullopt;
        };
        const auto add = [&](const NodeRef& records, const NodeRef& /*parent*/) {
            if (const std::string topic = toldTopicOf(registry, records, nameOf).value_or(ToldTopic()).name;
                !topic.starts_with("__")) {
                collectSchemas(records.content(), decoders.try_emplace(topic, settings, topic, limits).first->second,
                               limits, used);
            }
        };
        forEachRecordSet(NodeRef::root(requestTree(registry, *exchange, {}, limits)), add);
        forEachRecordSet(NodeRef::root(responseTree(registry, *exchange, {}, limits)), add);
    }
    SchemaCatalog catalog("");
    for (const auto& schema : used) {
        std::ranges::for_each(schema->needed, [&catalog](const auto& each) { catalog.add(each.first, each.second); });
    }
    PayloadSettings formats = *settings;
    std::erase_if(formats.topics, [&decoders](const auto& each) { return !decoders.contains(each.first); });
    return R"({"schemas":)" + catalog.toJson() + R"(,"topics":)" + formats.topicsJson() + '}';
}

SchemaCatalog readSavedSchemas(std::string_view json, PayloadSettings& settings, const Limits& limits) {
    SchemaCatalog catalog("the saved workspace", limits);
    const JsonValue saved = parseJson(json, limits).value_or(JsonValue());
    catalog.addJson({memberAs<JsonValue::Array>(saved, "schemas")});
    settings.addTopics({memberAs<JsonValue::Object>(saved, "topics")});
    const auto isLocal = [&catalog](const PayloadChoice& choice) {
        return choice.schema.kind == SchemaKey::Kind::File && !catalog.find(choice.schema);
    };
    std::erase_if(settings.topics, [&isLocal](const auto& each) { return std::ranges::any_of(each.second, isLocal); });
    return catalog;
}

}  // namespace brokerscope
