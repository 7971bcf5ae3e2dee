#include "core/workbench/minimal_requests.h"
#include "core/net/software_version.h"

#include "core/schema/definitions/embedded_text.h"

#include <algorithm>
#include <iterator>
#include <nlohmann/json.hpp>
#include <optional>

namespace brokerscope {
namespace {

const QString kOurTopic = QStringLiteral("brokerscope-check");

std::optional<OutcomeConditions> readConditions(const nlohmann::json& object, const nlohmann::json& states) {
    OutcomeConditions conditions;
    for (const auto& member : object.items()) {
        if (member.key() == "kafka") {
            conditions.kafka = KafkaReleaseRange::parse(member.value().get<std::string>());
            if (!conditions.kafka) {
                return std::nullopt;
            }
        } else if (member.value().is_boolean() && states.contains(member.key())) {
            conditions.states[member.key()] = member.value().get<bool>();
        } else {
            return std::nullopt;
        }
    }
    return conditions;
}

// A word of CheckResult, or the names of the error codes of a refusal.
std::optional<ExpectedOutcome> readOutcome(const nlohmann::json& value) {
    ExpectedOutcome outcome;
    for (const nlohmann::json& name : value) {
        outcome.errors.push_back(name.get<std::string>());
    }
    if (outcome.errors.empty() || outcome.errors.front().empty()) {
        return std::nullopt;
    }
    if (const auto result = checkResultByName(outcome.errors.front())) {
        outcome.result = *result;
        outcome.errors.clear();
    } else {
        outcome.result = CheckResult::Refused;
        std::sort(outcome.errors.begin(), outcome.errors.end());
    }
    return outcome;
}

std::optional<ExpectedOutcome> readAlternative(const nlohmann::json& value, const nlohmann::json& states) {
    if (!value.is_object()) {
        return readOutcome(value);
    }
    auto outcome = readOutcome(value.at("outcome"));
    const auto conditions = readConditions(value.value("when", nlohmann::json::object()), states);
    if (!outcome || !conditions) {
        return std::nullopt;
    }
    outcome->when = *conditions;
    return outcome;
}

std::optional<MinimalRequest> readRow(const nlohmann::json& object, const nlohmann::json& states) {
    MinimalRequest row;
    row.apiKey = object.at("key").get<std::int16_t>();
    const auto versions = VersionRange::parse(object.value("versions", ""));
    if (!versions) {
        return std::nullopt;
    }
    row.versions = *versions;
    row.listener = QString::fromStdString(object.value("listener", ""));
    row.body = object.value("body", nlohmann::json::object()).dump();
    const nlohmann::json& expect = object.at("expect");
    for (const nlohmann::json& alternative : expect.is_array() ? expect : nlohmann::json::array({expect})) {
        auto outcome = readAlternative(alternative, states);
        if (!outcome) {
            return std::nullopt;
        }
        row.expect.push_back(std::move(*outcome));
    }
    row.throwaway = object.value("throwaway", false);
    row.note = object.value("note", "");
    return row;
}

void fillVariables(nlohmann::json& value, const RequestVariables& variables) {
    if (value.is_structured()) {
        for (nlohmann::json& child : value) {
            fillVariables(child, variables);
        }
    } else if (value.is_string()) {
        QString text = QString::fromStdString(value.get<std::string>());
        for (const auto& [name, variable] : variables.asKeyValueRange()) {
            const QString place = QStringLiteral("${%1}").arg(name);
            if (text == place && variable.typeId() != QMetaType::QString) {
                value = variable.toLongLong();
                return;
            }
            text.replace(place, variable.toString());
        }
        value = text.toStdString();
    }
}

}  // namespace

const TopicInfo* firstOwnTopic(const ClusterSnapshot& snapshot) {
    for (const TopicInfo& topic : snapshot.topics) {
        if (!topic.internal && !topic.partitions.empty() && topic.errorCode == 0) {
            return &topic;
        }
    }
    return nullptr;
}

std::vector<ExpectedOutcome> MinimalRequest::possibleOutcomes(const BrokerFacts& facts) const {
    std::vector<ExpectedOutcome> possible;
    std::copy_if(expect.begin(), expect.end(), std::back_inserter(possible),
                 [&](const ExpectedOutcome& outcome) { return outcome.when.mayHold(facts); });
    return possible;
}

RequestVariables requestVariables(const ClusterSnapshot* snapshot) {
    RequestVariables variables{
        {QStringLiteral("topic"), kOurTopic},
        {QStringLiteral("topicId"), QString::fromStdString(Uuid{}.toString())},
        {QStringLiteral("partition"), 0},
        {QStringLiteral("group"), kOurTopic},
        {QStringLiteral("transactionalId"), kOurTopic},
        {QStringLiteral("memberId"), QStringLiteral("YnJva2Vyc2NvcGUtY2hrMQ")},
        {QStringLiteral("brokerId"), 1},
        {QStringLiteral("brokerName"), QStringLiteral("1")},
        {QStringLiteral("controllerId"), 1},
        {QStringLiteral("clusterId"), QString()},
    };
    if (snapshot == nullptr) {
        return variables;
    }
    variables[QStringLiteral("clusterId")] = QString::fromStdString(snapshot->clusterId);
    if (!snapshot->brokers.empty()) {
        variables[QStringLiteral("brokerId")] = snapshot->brokers.front().id;
        variables[QStringLiteral("brokerName")] = QString::number(snapshot->brokers.front().id);
    }
    if (snapshot->controllerId >= 0) {
        variables[QStringLiteral("controllerId")] = snapshot->controllerId;
    }
    if (const TopicInfo* topic = firstOwnTopic(*snapshot)) {
        variables[QStringLiteral("topic")] = QString::fromStdString(topic->name);
        variables[QStringLiteral("topicId")] = QString::fromStdString(topic->id.toString());
        variables[QStringLiteral("partition")] = topic->partitions.front().index;
    }
    return variables;
}

const MinimalRequests& MinimalRequests::embedded() {
    static const MinimalRequests s_table = [] {
        constexpr std::string_view kPlaceholder = "@VERSION@";
        std::string json(embeddedText("resources/minimal_requests.json").value_or(kPlaceholder));
        return parse(json.replace(json.find(kPlaceholder), kPlaceholder.size(), programVersion()));
    }();
    return s_table;
}

MinimalRequests MinimalRequests::parse(std::string_view json) {
    try {
        MinimalRequests table;
        const auto file = nlohmann::json::parse(json);
        const auto states = file.value("states", nlohmann::json::object());
        for (const nlohmann::json& row : file.at("apis")) {
            table.m_rows.push_back(readRow(row, states).value());
        }
        for (nlohmann::json row : file.value("examples", nlohmann::json::array())) {
            row["expect"] = nlohmann::json::array();
            table.m_examples.push_back(readRow(row, states).value());
        }
        return table;
    } catch (const std::exception&) {
        return {};
    }
}

const MinimalRequest* MinimalRequests::find(int apiKey, int version, bool onController) const {
    const QString listener = onController ? QStringLiteral("controller") : QStringLiteral("broker");
    for (const MinimalRequest& row : m_rows) {
        const bool fitsListener = row.listener.isEmpty() || row.listener == listener;
        if (row.apiKey == apiKey && row.versions.contains(version) && fitsListener) {
            return &row;
        }
    }
    return nullptr;
}

const MinimalRequest* MinimalRequests::findExample(int apiKey, int version, bool onController) const {
    const auto example = std::ranges::find_if(
        m_examples, [&](const MinimalRequest& row) { return row.apiKey == apiKey && row.versions.contains(version); });
    return example != m_examples.end() && !onController ? &*example : find(apiKey, version, onController);
}

bool MinimalRequests::actsOnBroker(int apiKey) const {
    return std::any_of(m_rows.begin(), m_rows.end(),
                       [apiKey](const MinimalRequest& row) { return row.apiKey == apiKey && row.throwaway; });
}

bool MinimalRequests::usesVariables(int apiKey) const {
    return std::any_of(m_rows.begin(), m_rows.end(), [apiKey](const MinimalRequest& row) {
        return row.apiKey == apiKey && row.body.find("${") != std::string::npos;
    });
}

std::string minimalBodyText(const MinimalRequest* row, const RequestVariables& variables) {
    if (row == nullptr) {
        return "{}";
    }
    auto body = nlohmann::json::parse(row->body);
    fillVariables(body, variables);
    return body.dump();
}

}  // namespace brokerscope
