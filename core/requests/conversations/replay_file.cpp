#include "core/requests/conversations/replay_file.h"

#include "core/base/strings/base64.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/records/writing/editable_body.h"
#include "core/requests/files/record_times.h"
#include "core/value/json_writer.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// As bodyFromJson() takes it, so that a replay can put its own producer and time in.
void exposeRecords(ConversationJson& records, std::int64_t sentMs) {
    const ByteBuffer bytes = fromBase64(records.get<std::string>()).value_or(ByteBuffer());
    if (const auto list = recordListJson(withoutSendTimes(bytes, sentMs))) {
        records = ConversationJson::parse(*list, nullptr, false);
    } else if (BatchEntry batch; BatchIterator(bytes).next(batch) && batch.kind == EntryKind::Batch &&
                                 batch.bytes.size() == bytes.size()) {
        const BatchHeader header = BatchHeader::read(bytes);
        records = ConversationJson{
            {"producerId", header.producerId}, {"producerEpoch", header.producerEpoch}, {"batch", records}};
    }
}

void useVariables(ConversationJson& json, const std::string& field, const VariableScope& scope, std::int64_t sentMs) {
    if (field == "records" && json.is_string()) {
        exposeRecords(json, sentMs);
    }
    if (json.is_structured()) {
        for (auto&& [name, value] : json.items()) {
            useVariables(value, name, scope, sentMs);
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

// With names, the file also works after its topics were created again.
void nameProducedTopics(ConversationJson& topics, const ClusterSnapshot& cluster) {
    for (ConversationJson& topic : topics) {
        const auto id = Uuid::fromString(topic.value("topicId", ""));
        if (const TopicInfo* known = id ? cluster.topic(*id) : nullptr) {
            topic.erase("topicId");
            ConversationJson named{{"name", known->name}};
            named.update(topic);
            topic = std::move(named);
        }
    }
}

// The error code for which a request is retried, since a coordinator may still be loading, or finishing the previous
// transaction. Empty: none.
std::string retriedErrorPath(const ConversationTurn& turn, const ConversationJson& rule) {
    if (turn.api == "AddPartitionsToTxn" && turn.version <= 3) {
        return "resultsByTopicV3AndBelow[].resultsByPartition[].partitionErrorCode";
    }
    if (turn.api == "Produce" && turn.version >= kImplicitAddVersion && rule.contains("holds")) {
        return "responses[].partitionResponses[].errorCode";
    }
    return rule.contains("starts") && rule.contains("holds") ? "errorCode" : "";
}

}  // namespace

std::string replayFile(const ConversationTurn& turn, const ConversationJson& rule, const VariableScope& scope) {
    std::string text = fmt::format("api: {}\nversion: {}\n", turn.api, turn.version);
    const std::string code = retriedErrorPath(turn, rule);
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
    if (turn.api == "Produce" && body.contains("topicData")) {
        nameProducedTopics(body["topicData"], turn.cluster);
    }
    useVariables(body, {}, scope, turn.sentMs);
    return fmt::format("{}\n{}\n", text, conversationText(body, 2));
}

}  // namespace brokerscope
