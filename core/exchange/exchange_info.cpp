#include "core/exchange/exchange_info.h"

#include "core/exchange/detail/info_template.h"
#include "core/exchange/detail/message_entities.h"
#include "core/exchange/topic_names.h"
#include "core/schema/api_keys.h"
#include "core/schema/embedded_text.h"
#include "core/schema/error_codes.h"
#include "core/topology/node_values.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

const nlohmann::json& infoTable() {
    static const auto kTable = nlohmann::json::parse(embeddedText("resources/exchange_info.json").value_or(""));
    return kTable;
}

class InfoWriter {
public:
    InfoWriter(const SchemaRegistry& registry, const Exchange& exchange, NodeRef request, NodeRef response)
        : m_registry(registry)
        , m_exchange(exchange)
        , m_bodies{std::move(request), std::move(response)}
        , m_topics([&exchange](const Uuid& id) {
            return exchange.topicNames ? exchange.topicNames->name(id).value_or("") : "";
        })
        , m_asked(messageEntities(m_bodies.request, m_topics)) {}

    std::string write(const std::string& api) {
        const nlohmann::json& all = infoTable().at("apis");
        m_wording = &all.at(all.contains(api) ? api : "*");
        std::string text = fillAll(m_wording->at("parts"), m_bodies, {});
        for (const ErrorFinding& error : m_exchange.errors.findings) {
            const std::string name = errorName(error.code);
            addInfoPart(text, ", ", text.find(name) == std::string::npos ? name : "");
        }
        std::string line = infoList(m_asked.subjects, m_asked.subjects.size(), m_asked.isComplete);
        addInfoPart(line, ": ", text);
        return line;
    }

private:
    struct Scope {
        NodeRef request;
        NodeRef response;
    };

    std::string errorName(std::int64_t code) const {
        const ErrorCodeInfo* info = m_registry.errorCode(static_cast<int>(code));
        return code == 0 ? "" : info != nullptr ? info->name : fmt::format("error {}", code);
    }

    std::string fillAll(const nlohmann::json& parts, const Scope& scope, std::string text) const {
        const InfoScope values{
            [&scope](std::string_view root) { return root == "request" ? scope.request : scope.response; },
            [this](std::string_view name) { return derived(name); }};
        for (const auto& part : parts) {
            appendInfoTemplate(text, part.get_ref<const std::string&>(), values);
        }
        return text;
    }

    std::string derived(std::string_view name) const {
        const NodeRef& response = m_bodies.response;
        const bool isAnswered = response.isValid() && integerField(response, "errorCode", 0) == 0;
        if (name == "partitions" || (name == "objects" && !m_asked.partitions.empty())) {
            return partitions();
        }
        if (name == "objects") {
            return infoList(m_asked.topics, m_asked.topics.size(), m_asked.isComplete);
        }
        if (name == "session") {
            return m_exchange.fetchSession && m_exchange.fetchSession->sessionId != 0
                       ? "session: " + m_exchange.fetchSession->describe()
                       : "";
        }
        return !isAnswered                                          ? ""
               : name == "assignment"                               ? assignment()
               : m_asked.topics.empty() && m_asked.subjects.empty() ? listSizes()
                                                                    : "";
    }

    std::string listSizes() const {
        std::string text;
        for (std::size_t at = 0; at < m_bodies.response.childCount(); ++at) {
            const NodeRef list = m_bodies.response.child(at);
            addInfoPart(text, ", ",
                        list.kind() == NodeKind::Array && !list.isNull()
                            ? fmt::format("{}: {}", list.name(), list.node().integer)
                            : "");
        }
        return text;
    }

    std::string assignment() const {
        NodeRef node = m_bodies.response.findField("assignment").value_or(NodeRef());
        if (node.isValid() && node.kind() == NodeKind::Bytes) {
            node = textField(m_bodies.response, "protocolType").value_or("consumer") == "consumer"
                       ? consumerStructure(m_registry, "ConsumerProtocolAssignment", node.content())
                       : NodeRef();
        }
        const MessageEntities assigned = messageEntities(node, m_topics);
        std::vector<std::string> names;
        std::ranges::transform(assigned.partitions, std::back_inserter(names), &PartitionEntry::name);
        return !node.isValid() || node.isNull() ? ""
               : names.empty()                  ? "no partitions"
                                                : infoList(names, names.size(), assigned.isComplete);
    }

    // Those of both messages; first those with an error, then those with records.
    std::string partitions() const {
        const MessageEntities answered = messageEntities(m_bodies.response, m_topics);
        std::map<std::pair<std::string, std::int32_t>, Scope> scopes;
        for (const MessageEntities* side : {&m_asked, &answered}) {
            for (const PartitionEntry& entry : side->partitions) {
                Scope& scope = scopes[{entry.topic, entry.partition}];
                (side == &m_asked ? scope.request : scope.response) =
                    entry.node.kind() == NodeKind::Struct ? entry.node : NodeRef();
            }
        }
        const nlohmann::json parts = m_wording->value("partition", nlohmann::json::array());
        std::vector<std::string> texts;
        for (int rank = 0; rank < 3; ++rank) {
            for (auto one = scopes.begin(); one != scopes.end() && texts.size() < kMaxInfoItems; ++one) {
                const NodeRef& response = one->second.response;
                const std::int64_t code = response.isValid() ? integerField(response, "errorCode", 0) : 0;
                if (rank == (code != 0 ? 0 : response.isValid() && !bytesField(response, "records").empty() ? 1 : 2)) {
                    addInfoPart(texts.emplace_back(fillAll(parts, one->second,
                                                           fmt::format("{}-{}", one->first.first, one->first.second))),
                                " ", errorName(code));
                }
            }
        }
        return infoList(texts, scopes.size(), m_asked.isComplete && answered.isComplete, parts.empty() ? ", " : "; ");
    }

    const SchemaRegistry& m_registry;
    const Exchange& m_exchange;
    Scope m_bodies;
    TopicLookup m_topics;
    MessageEntities m_asked;
    const nlohmann::json* m_wording = nullptr;
};

}  // namespace

std::string exchangeInfo(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
                         const Limits& limits) {
    return exchangeInfoOfTrees(registry, exchange, requestTree(registry, exchange, choice, limits),
                               responseTree(registry, exchange, choice, limits));
}

std::string exchangeInfoOfTrees(const SchemaRegistry& registry, const Exchange& exchange,
                                const std::shared_ptr<const ValueTree>& request,
                                const std::shared_ptr<const ValueTree>& response) {
    const ApiInfo* api = registry.api(exchange.apiKey.value_or(-1));
    const auto body = [](const std::shared_ptr<const ValueTree>& tree) {
        return tree != nullptr && !tree->hasErrors() ? bodyOf(tree) : NodeRef();
    };
    const std::string line = api == nullptr || exchange.saslMechanism
                                 ? ""
                                 : InfoWriter(registry, exchange, body(request), body(response)).write(api->name);
    return boundedInfo(line);
}

bool isRoutineError(int apiKey, int errorCode) {
    return (errorCode == error_code::kMemberIdRequired && apiKey == api_key::kJoinGroup) ||
           (errorCode == error_code::kRebalanceInProgress &&
            (apiKey == api_key::kHeartbeat || apiKey == api_key::kSyncGroup));
}

bool hasRealErrors(const Exchange& exchange) {
    const ErrorSummary& errors = exchange.errors;
    return errors.count > 1 ||
           (errors.count == 1 &&
            (errors.findings.empty() || !isRoutineError(exchange.apiKey.value_or(-1), errors.findings.front().code)));
}

}  // namespace brokerscope
