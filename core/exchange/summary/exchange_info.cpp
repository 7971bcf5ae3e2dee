#include "core/exchange/summary/exchange_info.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/info_template.h"
#include "core/exchange/summary/message_entities.h"
#include "core/exchange/topic_names.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/embedded_text.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <nlohmann/json.hpp>
#include <set>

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
        std::string line = errors();
        std::optional<InfoPaths> paths = collectIfLarge();
        InfoPaths* collected = paths ? &*paths : nullptr;
        std::string subject = fillAll("subject", m_bodies, listUnlessFailed(m_asked.subjects), collected);
        addInfoPart(subject, ": ", fillAll("parts", m_bodies, {}, collected));
        addInfoPart(line, " · ", subject);
        return line;
    }

private:
    struct Scope {
        NodeRef request;
        NodeRef response;

        InfoRoots roots() const {
            return [this](std::string_view root) { return root == "request" ? request : response; };
        }
    };

    using PartitionScopes = std::map<std::pair<std::string_view, std::int32_t>, Scope>;

    // Each search for a path would decode the elements of a large array again.
    std::optional<InfoPaths> collectIfLarge() const {
        const auto isLarge = [](const NodeRef& body) { return body.isValid() && !body.tree().sparse.empty(); };
        if (!isLarge(m_bodies.request) && !isLarge(m_bodies.response)) {
            return std::nullopt;
        }
        InfoPaths paths;
        for (const char* key : {"subject", "parts"}) {
            if (const auto parts = m_wording->find(key); parts != m_wording->end()) {
                for (const auto& part : *parts) {
                    addInfoPaths(paths, part.get_ref<const std::string&>());
                }
            }
        }
        paths.collect(m_bodies.roots());
        return paths;
    }

    std::string errorName(std::int16_t code) const {
        const ErrorCodeInfo* info = m_registry.errorCode(code);
        return info != nullptr ? info->name : fmt::format("error {}", code);
    }

    // Each code once, with what it is about: "OFFSET_OUT_OF_RANGE for orders-0 @ 99, orders-1 @ 7".
    std::string errors() {
        const ErrorSummary& summary = m_exchange.errors;
        std::vector<std::int16_t> codes;
        std::map<std::int16_t, std::vector<std::string>> objects;
        for (const ErrorFinding& error : summary.findings) {
            if (!objects.contains(error.code)) {
                codes.push_back(error.code);
            }
            std::vector<std::string>& ofCode = objects[error.code];
            if (std::string object = noteFailure(error.path); !object.empty()) {
                ofCode.push_back(std::move(object));
            }
        }
        std::string text;
        for (const std::int16_t code : codes) {
            const std::vector<std::string>& ofCode = objects[code];
            addInfoPart(text, "; ", errorName(code));
            addInfoPart(text, " for ", infoList(ofCode, ofCode.size(), summary.count <= summary.findings.size()));
        }
        return text;
    }

    // Returns the partition, topic or group whose error code is at `path`, which the rest of the line then leaves out.
    // Empty: the code is about the whole request, or about something without a name.
    std::string noteFailure(const std::string& path) {
        const auto code = m_bodies.response.isValid() ? m_bodies.response.find(path) : std::nullopt;
        if (!code || code->parent().elementIndex() < 0) {
            return {};
        }
        std::string label = elementLabel(code->parent(), m_topics);
        // Other codes are about a part of the operation, such as the acknowledgements of a ShareFetch.
        if (path.ends_with(".errorCode") || path.ends_with(".partitionErrorCode")) {
            m_failed.insert(label);
        }
        const auto partition = m_wording->contains("failed") ? partitionEntry(code->parent(), m_topics) : std::nullopt;
        if (!partition) {
            return label;
        }
        const auto asked = std::ranges::find_if(m_asked.partitions, [&partition](const PartitionEntry& entry) {
            return entry.partition == partition->partition && entry.topic == partition->topic;
        });
        return asked != m_asked.partitions.end() ? fillAll("failed", {asked->node, {}}, std::move(label)) : label;
    }

    std::string listUnlessFailed(std::vector<std::string> names) const {
        std::erase_if(names, [this](const std::string& name) { return m_failed.contains(name); });
        return infoList(names, names.size(), m_asked.isComplete);
    }

    // Appends the parts that the API's wording has under `key`, if any.
    std::string fillAll(const char* key, const Scope& scope, std::string text, InfoPaths* collected = nullptr) const {
        const auto parts = m_wording->find(key);
        if (parts == m_wording->end()) {
            return text;
        }
        const InfoScope values{scope.roots(), [this](std::string_view name) { return derived(name); },
                               m_bodies.response.isValid() && m_exchange.errors.isEmpty(), collected};
        for (const auto& part : *parts) {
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
            return listUnlessFailed(m_asked.topics);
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

    bool isListedFirst(const Scope& partition) const {
        return partition.response.isValid() &&
               (!bytesField(partition.response, "records").empty() || !fillAll("first", partition, {}).empty());
    }

    // Those of both messages that did not fail.
    std::string partitions() const {
        const MessageEntities answered = messageEntities(m_bodies.response, m_topics);
        PartitionScopes scopes;
        for (const MessageEntities* side : {&m_asked, &answered}) {
            for (const PartitionEntry& entry : side->partitions) {
                Scope& scope = scopes[{entry.topic, entry.partition}];
                (side == &m_asked ? scope.request : scope.response) =
                    entry.node.kind() == NodeKind::Struct ? entry.node : NodeRef();
            }
        }
        const auto nameOf = [](const auto& one) { return fmt::format("{}-{}", one.first.first, one.first.second); };
        if (!m_exchange.errors.isEmpty()) {
            std::erase_if(scopes, [&](const auto& one) {
                const NodeRef& response = one.second.response;
                return m_failed.contains(nameOf(one)) ||
                       (response.isValid() && integerField(response, "errorCode", 0) != 0);
            });
        }
        std::vector<std::string> texts;
        for (const bool isFirst : {true, false}) {
            for (auto one = scopes.begin(); one != scopes.end() && texts.size() < kMaxInfoItems; ++one) {
                if (isListedFirst(one->second) == isFirst) {
                    texts.push_back(fillAll("partition", one->second, nameOf(*one)));
                }
            }
        }
        return infoList(texts, scopes.size(), m_asked.isComplete && answered.isComplete,
                        m_wording->contains("partition") ? "; " : ", ");
    }

    const SchemaRegistry& m_registry;
    const Exchange& m_exchange;
    Scope m_bodies;
    TopicLookup m_topics;
    MessageEntities m_asked;
    std::set<std::string> m_failed;  // the labels of partitions, topics and groups
    const nlohmann::json* m_wording = nullptr;
};

}  // namespace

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
