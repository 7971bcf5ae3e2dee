#include "core/requests/conversations/replay_file.h"

#include "core/base/strings/base64.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/value/json_writer.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// As bodyFromJson() takes it, so that a replay can put its own producer in.
void exposeProducer(ConversationJson& records) {
    const ByteBuffer bytes = fromBase64(records.get<std::string>()).value_or(ByteBuffer());
    if (BatchEntry batch;
        BatchIterator(bytes).next(batch) && batch.kind == EntryKind::Batch && batch.bytes.size() == bytes.size()) {
        const BatchHeader header = BatchHeader::read(bytes);
        records = ConversationJson{
            {"producerId", header.producerId}, {"producerEpoch", header.producerEpoch}, {"batch", records}};
    }
}

void useVariables(ConversationJson& json, const std::string& field, const VariableScope& scope) {
    if (field == "records" && json.is_string()) {
        exposeProducer(json);
    }
    if (json.is_structured()) {
        for (auto&& [name, value] : json.items()) {
            useVariables(value, name, scope);
        }
        return;
    }
    for (const auto& [variable, fields] : conversationTable().at("replayed").items()) {
        const VariableValue* value = scope.find(variable);
        if (value != nullptr && std::find(fields.begin(), fields.end(), field) != fields.end() &&
            value->json == conversationText(json)) {
            json = "{{" + variable + "}}";
            return;
        }
    }
    auto* text = json.get_ptr<std::string*>();
    for (std::size_t at = 0; text != nullptr && (at = text->find("{{", at)) != std::string::npos; at += 4) {
        text->insert(at, "{{");
    }
}

}  // namespace

std::string replayFile(const ConversationTurn& turn, const ConversationJson& rule, const VariableScope& scope) {
    std::string text = fmt::format("api: {}\nversion: {}\n", turn.api, turn.version);
    // A coordinator may still be loading, or finishing the previous transaction.
    const std::string code = turn.api == "AddPartitionsToTxn" && turn.version <= 3
                                 ? "resultsByTopicV3AndBelow[].resultsByPartition[].partitionErrorCode"
                             : rule.contains("starts") && rule.contains("holds") ? "errorCode"
                                                                                 : "";
    text += code.empty() ? ""
                         : "retry: while response." + code +
                               " in COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS, NOT_COORDINATOR, "
                               "CONCURRENT_TRANSACTIONS for 30s\n";
    text += turn.error.empty() ? "" : "expect: response.errorCode == " + turn.error + '\n';
    const ConversationJson variables = rule.value("set", ConversationJson::object());
    for (const auto& [variable, value] : variables.items()) {
        const std::string path = value;
        const auto node = turn.response.find(path.substr(path.find('.') + 1));
        text += conversationTable().at("replayed").contains(variable) && node && !node->isNull()
                    ? fmt::format("set: {} = {}\n", variable, path)
                    : "";
    }
    ConversationJson body = ConversationJson::parse(toJson(turn.request), nullptr, false);
    useVariables(body, {}, scope);
    return fmt::format("{}\n{}\n", text, conversationText(body, 2));
}

}  // namespace brokerscope
