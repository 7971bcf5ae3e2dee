// The part of GroupPoller that asks for the session timeouts of groups.
#include "core/exchange/brokers/node_values.h"
#include "core/net/polling/group_poller.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"

namespace brokerscope {

// Classic members bring their own.
bool GroupPoller::hasSessions(const Group& group) const {
    return m_options.configsMs >= 0 && group.coordinator && group.listed && group.listed->type != GroupType::Unknown &&
           group.listed->type != GroupType::Classic;
}

// At the coordinator, whose own settings are those of groups that have none.
void GroupPoller::askConfigs(const Endpoint& broker, Link& link) {
    const std::int16_t version = versionOf(link, api_key::kDescribeConfigs);
    if (version < 0 || link.asking.contains(api_key::kDescribeConfigs)) {
        return;
    }
    std::vector<std::string> due;
    for (auto& [name, group] : m_groups) {
        if (hasSessions(group) && group.coordinator == broker && group.configDueNs <= m_nowNs &&
            due.size() < kMostGroupsAsked) {
            group.configDueNs = m_nowNs + m_options.configsMs * kMsInNs;
            due.push_back(name);
        }
    }
    if (!due.empty() && !link.lacksConfigs) {
        ask(broker, link, api_key::kDescribeConfigs, version,
            describeSessionsBody(m_context.registry, version, m_context.choice, due), {});
    }
}

// Before 4.0 groups have none, and each question is an error in the broker's log.
void GroupPoller::configsAnswered(const Asked& asked, const Exchange& exchange) {
    const NodeRef body = bodyOf(responseTree(m_context.registry, exchange, m_context.choice, m_context.limits));
    m_links[asked.broker].lacksConfigs = std::ranges::any_of(elementsField(body, "results"), [](const NodeRef& result) {
        return integerField(result, "errorCode", 0) == error_code::kInvalidRequest;
    });
    for (const NodeRef& result : elementsField(body, "results")) {
        const auto group = m_groups.find(textField(result, "resourceName").value_or(""));
        if (group != m_groups.end() && integerField(result, "errorCode", 0) == error_code::kGroupAuthorizationFailed) {
            group->second.configDueNs = m_nowNs + DenialBackoff::kMaxMs * kMsInNs;
        }
    }
}

}  // namespace brokerscope
