#include "core/requests/conversations/conversation.h"

#include "core/base/strings/parse_integer.h"
#include "core/exchange/brokers/node_values.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/records/writing/editable_body.h"
#include "core/requests/conversations/replay_file.h"
#include "core/requests/conversations/step_body.h"
#include "core/value/json_writer.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

std::vector<std::string> namesUnder(const ConversationJson& object, const char* key) {
    return object.value(key, std::vector<std::string>());
}

// Of "request.groupId" or "request.sessionEpoch+1"; null where the version lacks it. A structure is true.
ConversationJson valueInTurn(std::string_view path, const ConversationTurn& turn) {
    const int increment = path.ends_with("+1") ? 1 : 0;
    path = path.substr(0, path.find('+'));
    const NodeRef& body = path.starts_with("request.") ? turn.request : turn.response;
    const auto node = body.isValid() ? body.find(path.substr(path.find('.') + 1)) : std::nullopt;
    if (!node || node->isNull()) {
        return {};
    }
    return node->kind() == NodeKind::String   ? ConversationJson(node->text())
           : node->kind() == NodeKind::Scalar ? ConversationJson(node->node().integer + increment)
                                              : ConversationJson(true);
}

std::optional<BatchHeader> firstProducedBatch(const NodeRef& request) {
    const auto records = request.find("topicData[0].partitionData[0].records");
    if (BatchEntry batch; records && BatchIterator(records->content()).next(batch) && batch.kind == EntryKind::Batch) {
        return BatchHeader::read(batch.bytes);
    }
    return std::nullopt;
}

// Id and epoch, from its fields or its first batch.
std::pair<std::int64_t, std::int64_t> producerOf(const NodeRef& request) {
    if (const auto header = firstProducedBatch(request)) {
        return {header->producerId, header->producerEpoch};
    }
    return {integerField(request, "producerId", integerField(request, "v3AndBelowProducerId", -1)),
            integerField(request, "producerEpoch", integerField(request, "v3AndBelowProducerEpoch", -1))};
}

}  // namespace

Conversation::Conversation() {
    for (const auto& item : conversationTable().at("defaults").items()) {
        reset(item.key());
    }
}

void Conversation::reset(const std::string& variable) {
    m_scope.set(VariableLayer::Answer, variable,
                {conversationText(conversationTable().at("defaults").value(variable, ConversationJson()))});
}

std::string Conversation::value(const std::string& variable) const {
    const VariableValue* found = m_scope.find(variable);
    return found == nullptr || found->json == "null" ? std::string() : found->text();
}

std::vector<CarriedPartition> Conversation::partitions() const {
    return m_partitions.list("assigned").value_or(std::vector<CarriedPartition>());
}

std::optional<bool> Conversation::owns(const ConversationTurn& turn) const {
    const NodeRef& request = turn.request;
    if (turn.api == "InitProducerId") {
        return !value("transaction").empty() && textField(request, "transactionalId") == value("transaction");
    }
    if (const auto [id, epoch] = producerOf(request); id >= 0 || turn.api == "Produce" || turn.api.ends_with("Txn")) {
        return std::to_string(id) == value("producerId") && std::to_string(epoch) == value("producerEpoch");
    }
    const auto group = textField(request.find("groups[0]").value_or(request), "groupId");
    if (!group || (turn.api == "OffsetFetch" && group == value("group"))) {
        return std::nullopt;
    }
    std::vector<NodeRef> members = elementsField(request, "members");
    members.push_back(request);
    return group == value("group") && !value("member").empty() &&
           std::ranges::any_of(members,
                               [this](const NodeRef& one) { return textField(one, "memberId") == value("member"); });
}

bool Conversation::isEqual(std::string_view subject, std::string_view alternatives,
                           const ConversationTurn* turn) const {
    std::string actual = value(std::string(subject));
    if (turn != nullptr && subject.find('.') != std::string_view::npos) {
        const ConversationJson found = valueInTurn(subject, *turn);
        actual = found.is_string() ? found.get<std::string>() : conversationText(found);
    }
    const std::string_view first = alternatives.substr(0, alternatives.find('|'));
    std::string expected(first);
    if (first.starts_with("{{")) {
        expected = value(std::string(first.substr(2, first.find('}') - 2)));
    }
    if (first.ends_with("+1")) {
        expected = std::to_string(leadingInteger<std::int64_t>(expected).value_or(0) + 1);
    }
    return actual == expected ||
           (first.size() < alternatives.size() && isEqual(subject, alternatives.substr(first.size() + 1), turn));
}

bool Conversation::isTrue(std::string_view condition, const ConversationTurn* turn) const {
    if (condition.starts_with('!')) {
        return !isTrue(condition.substr(1), turn);
    }
    if (const std::size_t equals = condition.find('='); equals != std::string_view::npos) {
        return isEqual(condition.substr(0, equals), condition.substr(equals + 1), turn);
    }
    if (turn != nullptr && condition == "duplicate") {
        return m_partitions.isDuplicateWrite(*turn);
    }
    if (turn != nullptr && condition == "transactionalBatch") {
        const auto header = firstProducedBatch(turn->request);
        return header && header->isTransactional();
    }
    if (turn != nullptr && condition == "addsPartition") {
        return turn->version >= kImplicitAddVersion && isTrue("transactionalBatch", turn) &&
               isTrue("request.transactionalId={{transaction}}", turn);
    }
    if (condition == "transactionV2") {
        return turn != nullptr ? turn->hasTransactionV2 : m_hasTransactionV2;
    }
    if (const auto list = m_partitions.list(condition)) {
        return !list->empty();
    }
    if (turn == nullptr || condition.find('.') == std::string_view::npos) {
        const VariableValue* found = m_scope.find(condition);
        return condition == "held" ? !m_holding.empty() : !value(std::string(condition)).empty() && found->json != "0";
    }
    const ConversationJson found = valueInTurn(condition.substr(0, condition.find('<')), *turn);
    return condition.ends_with("<0") ? found.is_number() && found < 0
                                     : !found.is_null() && found != 0 && found != std::string();
}

std::optional<Conversation::Note> Conversation::add(const ConversationTurn& turn, bool isBackground) {
    const auto holds = [&](const std::string& condition) { return isTrue(condition, &turn); };
    const ConversationJson& rules = conversationTable().at("rules");
    const auto rule = std::find_if(rules.begin(), rules.end(), [&](const ConversationJson& one) {
        return std::ranges::count(namesUnder(one, "apis"), turn.api) > 0 &&
               std::ranges::count(one.value("errors", std::vector{std::string()}), turn.error) > 0 &&
               std::ranges::all_of(namesUnder(one, "when"), holds);
    });
    if (rule == rules.end() || (m_requests.empty() && !(rule->contains("starts") &&
                                                        std::ranges::all_of(namesUnder(*rule, "starts"), holds)))) {
        return std::nullopt;
    }
    ++m_turnCount;
    // A quiet heartbeat in the background is no step.
    const bool isStep = !isBackground || !turn.error.empty() || holds("response.assignment");
    if (isStep && (turn.error.empty() || rule->contains("set")) && m_files.size() < kMaxSavedRequests) {
        m_files.emplace_back(fmt::format("{}-{}.request", m_files.size() + 1, turn.api),
                             replayFile(turn, *rule, m_scope));
    }
    if (turn.api == "Produce") {
        m_partitions.keepUnwritten(turn);
    }
    const std::pair before(m_holding, state());
    takeValues(turn, static_cast<std::size_t>(rule - rules.begin()));
    if (isStep || before != std::pair(m_holding, state())) {
        m_next = namesUnder(*rule, "next");
    }
    if (isBackground && turn.error.empty()) {
        std::erase(m_next, heartbeatStep());
    }
    return Note{rule->value("note", ""), rule->value("notWritten", false)};
}

void Conversation::takeValues(const ConversationTurn& turn, std::size_t ruleIndex) {
    const ConversationJson& rule = conversationTable().at("rules").at(ruleIndex);
    FullRequest& first = m_requests[turn.api];
    if (first.body.empty() || !isTrue("request.memberEpoch", &turn)) {
        first.body = toJson(turn.request);
    }
    first.version = turn.version;
    m_hasTransactionV2 = turn.hasTransactionV2;
    if (turn.api == "AddPartitionsToTxn" || isTrue("transactionalBatch", &turn)) {
        m_isTransactionV2 = isTrue("addsPartition", &turn);
    }
    for (const std::string& variable : namesUnder(rule, "resets")) {
        reset(variable);
    }
    for (const auto& [variable, path] : rule.value("set", std::map<std::string, std::string>())) {
        if (const ConversationJson found = valueInTurn(path, turn); !found.is_null()) {
            m_scope.set(VariableLayer::Answer, variable, {conversationText(found), std::nullopt, turn.api});
        }
    }
    const std::string reads = rule.value("reads", "");
    if (reads == "members") {
        m_scope.set(VariableLayer::Answer, "proposal", {proposedAssignments(turn), std::nullopt, turn.api});
    }
    // A fetch session would go on returning partitions that are no longer assigned.
    if (reads == "assignment") {
        reset("session");
    }
    m_partitions.read(reads, turn, !value("member").empty());
    m_holding = rule.value("holds", m_holding);
    if (rule.contains("holds") || rule.contains("state")) {
        m_scope.set(VariableLayer::Answer, "state", VariableValue::ofText(rule.value("state", "")));
    }
}

bool Conversation::isOffered(const std::string& step) const {
    return !step.empty() &&
           std::ranges::all_of(namesUnder(conversationTable().at("steps").at(step), "when"),
                               [this](const std::string& condition) { return isTrue(condition, nullptr); });
}

std::vector<Conversation::Step> Conversation::nextSteps() const {
    std::vector<Step> steps;
    for (const std::string& id : m_next) {
        if (const ConversationJson& step = conversationTable().at("steps").at(id); isOffered(id)) {
            steps.push_back({id, step.value("label", step.value("api", ""))});
        }
    }
    return steps;
}

std::string Conversation::heartbeatStep() const {
    const std::string step =
        m_holding.empty() ? "" : conversationTable().at("holdings").at(m_holding).value("heartbeat", "");
    return isOffered(step) ? step : "";
}

std::vector<std::string> Conversation::endSteps() const {
    auto steps = m_holding.empty() ? std::vector<std::string>()
                                   : namesUnder(conversationTable().at("holdings").at(m_holding), "end");
    std::erase_if(steps, [this](const std::string& step) { return !isOffered(step); });
    return steps;
}

// A transaction must not mix the versions of its two kinds.
int Conversation::versionOfStep(const std::string& step, int usualVersion) const {
    const ConversationJson& row = conversationTable().at("steps").at(step);
    const auto earlier = m_requests.find(row.at("api"));
    const int version = earlier != m_requests.end() ? earlier->second.version
                                                    : std::min(usualVersion, row.value("maxVersion", INT16_MAX));
    if (!row.contains("transactionV2From")) {
        return version;
    }
    const int first = row.at("transactionV2From");
    if (m_isTransactionV2 || row.value("startsTransactionV2", false)) {
        return version >= first ? version : usualVersion;
    }
    return std::min(version, first - 1);
}

Result<ConversationRequest> Conversation::request(const std::string& step, const SchemaRegistry& registry,
                                                  const std::function<int(int apiKey)>& usualVersion) const {
    const ConversationJson& row = conversationTable().at("steps").at(step);
    const std::string api = row.at("api");
    const auto spec = registry.spec(api + "Request");
    if (!spec) {
        return std::unexpected(spec.error());
    }
    ConversationRequest request{(*spec)->apiKey.value_or(-1), -1, {}, {}, row.value("routine", false)};
    const auto earlier = m_requests.find(api);
    request.version = static_cast<std::int16_t>(versionOfStep(step, usualVersion(request.apiKey)));
    if (m_partitions.isWrittenExample()) {
        request.exampleTopic = row.value("topic", "");
    }
    ConversationJson body = ConversationJson::parse(
        row.value("repeats", false) && earlier != m_requests.end() ? earlier->second.body : "{}");
    body.update(expandStepBody(row.at("body"), m_scope, m_partitions, request.origins));
    return registry.request(request.apiKey, request.version)
        .and_then([&](const auto& layout) {
            keepFieldsOfVersion(body, layout->spec->root, request.version);
            return editableBodyFromJson(layout->spec, conversationText(body));
        })
        .transform([&](DraftWithRemarks read) {
            request.body = std::move(read.draft);
            return std::move(request);
        });
}

}  // namespace brokerscope
