#include "app/cli/messages/message_decoding.h"

#include "core/codec/decoder.h"
#include "core/records/record_formats.h"
#include "core/records/record_trees.h"
#include "core/storage/files/entry_format.h"

namespace brokerscope {
namespace {

// Files and record sets go on to their end: no count says how many entries they have. Null: no such format.
std::shared_ptr<const ValueTree> decodeUncounted(const std::string& name,
                                                 const std::shared_ptr<const ByteBuffer>& bytes, const Limits& limits) {
    const ByteSpan all{BufferId::Main, 0, bytes->size()};
    if (name == RecordFormats::embedded().recordSet()->spec->name) {
        return openRecordSet(bytes, all, limits);
    }
    for (const LogFileKind kind : {LogFileKind::OffsetIndex, LogFileKind::TimeIndex, LogFileKind::TransactionIndex}) {
        if (EntryFormat::of(kind)->layout->spec->name == name) {
            return openEntries(kind, bytes, all, limits);
        }
    }
    return nullptr;
}

// Of an answer to a version that nobody knows the header is read, and a refusal by ApiVersions, which is always in
// version 0.
Result<std::shared_ptr<const ValueTree>> decodeFrame(const SchemaRegistry& registry, const SchemaChoice& choice,
                                                     const Limits& limits, const DecodeOrder& order,
                                                     std::shared_ptr<const ByteBuffer> bytes) {
    if (order.name.empty()) {
        return decodeRequestFrame(registry, std::move(bytes), choice, limits);
    }
    const auto spec = registry.spec(order.name, choice);
    if (!spec) {
        return std::unexpected<Error>(spec.error());
    }
    if ((*spec)->type == MessageType::Request) {
        return decodeRequestFrame(registry, std::move(bytes), choice, limits, {(*spec)->apiKey, order.version});
    }
    if ((*spec)->type != MessageType::Response) {
        return failure(MessageId::InvalidValue, {"frame", order.name, "a request or a response"});
    }
    if (!order.version) {
        return failure(MessageId::JsonWrongType,
                       {"version", "a number (a response frame does not contain its version)", "nothing"});
    }
    return decodeResponseFrame(registry, *(*spec)->apiKey, *order.version, std::move(bytes), choice, limits);
}

}  // namespace

Result<std::shared_ptr<const ValueTree>> decodeOrder(const SchemaRegistry& registry, const SchemaChoice& choice,
                                                     const Limits& limits, const DecodeOrder& order,
                                                     std::shared_ptr<const ByteBuffer> bytes) {
    if (order.frame) {
        return decodeFrame(registry, choice, limits, order, std::move(bytes));
    }
    if (order.name.empty()) {
        return failure(MessageId::JsonWrongType,
                       {"name", "a definition name (only a request frame identifies its API)", "nothing"});
    }
    if (!order.version) {
        return failure(MessageId::JsonWrongType,
                       {"version", "a number (only a request frame contains its version)", "nothing"});
    }
    auto layout = registry.layout(order.name, *order.version, choice);
    if (!layout) {
        return std::unexpected<Error>(layout.error());
    }
    if (auto tree = (*layout)->spec->component == "records" ? decodeUncounted(order.name, bytes, limits) : nullptr) {
        return tree;
    }
    return decodeMessage(std::move(*layout), std::move(bytes), limits);
}

}  // namespace brokerscope
