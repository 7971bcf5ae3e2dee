#include "core/net/polling/group_poller.h"

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/storage/consumer_offsets/group_type.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kTroublePauseMs = 100;
constexpr std::int64_t kNoTopicMs = 1000;  // __consumer_offsets is made with the first group
constexpr std::array<std::string_view, 4> kCalmStates{"Stable", "Empty", "Dead", ""};

}  // namespace

GroupPoller::GroupPoller(Context context, GroupPollOptions options)
    : m_context(std::move(context)), m_options(std::move(options)), m_links(m_context.brokers) {
    for (const std::string& group : m_options.groups) {
        m_groups[group];
    }
}

FlowSteps GroupPoller::wake(std::int64_t nowNs) {
    m_nowNs = nowNs;
    return advance();
}

FlowSteps GroupPoller::setBusy(const std::string& group, bool isBusy, std::int64_t nowNs) {
    m_nowNs = nowNs;
    const auto found = m_groups.find(group);
    if (found != m_groups.end() && found->second.isToldBusy != isBusy) {
        found->second.isToldBusy = isBusy;
        found->second.dueNs = isBusy ? std::min(found->second.dueNs, nowNs) : found->second.dueNs;
    }
    return advance();
}

FlowSteps GroupPoller::setVisible(std::set<std::string> groups, std::int64_t nowNs) {
    m_nowNs = nowNs;
    m_visible = std::move(groups);
    describeBy(m_groups, m_visible, nowNs + m_options.calmMs * kMsInNs);
    return advance();
}

FlowSteps GroupPoller::setTopics(std::vector<std::string> topics, std::int64_t nowNs) {
    m_nowNs = nowNs;
    m_topics = std::move(topics);
    m_metadataDueNs = nowNs;
    return advance();
}

FlowSteps GroupPoller::askAnew(std::int64_t calmMs, std::int64_t nowNs) {
    m_nowNs = nowNs;
    m_options.calmMs = calmMs;
    for (auto& [name, group] : m_groups) {
        group.dueNs = group.configDueNs = nowNs;
        group.isBlind = false;
    }
    for (auto& [broker, link] : m_links) {
        link.isListBlind = false;
    }
    lookAround();
    return advance();
}

FlowSteps GroupPoller::prepared(const Endpoint& broker, const PreparedResult& result, std::int64_t nowNs) {
    m_nowNs = nowNs;
    Link& link = m_links[broker];
    if (result) {
        link.state = LinkState::Ready;
        link.versions = *result;
        link.lacksConfigs = false;  // it may be of another release now
        link.backoff.reached(nowNs);
        m_isLost = false;
    } else {
        linkFailed(broker, result.error());
    }
    return advance();
}

FlowSteps GroupPoller::answered(std::uint64_t id, const AnsweredResult& result, std::int64_t nowNs) {
    m_nowNs = nowNs;
    const auto found = m_asked.find(id);
    if (found == m_asked.end()) {
        return {};
    }
    Asked asked = std::move(found->second);
    m_asked.erase(found);
    Link& link = m_links[asked.broker];
    link.asking.erase(asked.apiKey);
    std::erase_if(asked.groups,
                  [&](const std::string& group) { return m_groups[group].isStale(asked.broker, asked.sentNs); });
    for (const std::string& group : asked.groups) {
        m_groups[group].isAsking = false;
    }
    const auto failed = failureOf(result);
    if (fallBack(m_context.registry, link.versions.get(), m_context.choice, result) ||
        (!failed && asked.apiKey == api_key::kMetadata && asked.sentNs < m_metadataSentNs)) {
        return advance();
    }
    if (failed && isOfResponse(*failed)) {
        answerIsMalformed(asked, failed->error.text());
    } else if (failed) {
        linkFailed(asked.broker, *failed);
        cannotAsk(asked.groups, failed->error.text(), kTroublePauseMs);
    } else if (asked.apiKey == api_key::kFindCoordinator) {
        coordinatorsAnswered(asked, **result);
    } else {
        m_news.emplace_back(*result);
        takeAnswer(asked, **result);
    }
    return advance();
}

std::string GroupPoller::problem() const {
    if (!m_options.groups.empty() && areDescribed(m_groups, m_options.groups)) {
        return {};
    }
    if (!m_metadataProblem.empty()) {
        return m_metadataProblem;
    }
    return m_links.problem(m_nowNs);
}

void GroupPoller::takeAnswer(const Asked& asked, const Exchange& exchange) {
    if (asked.apiKey == api_key::kMetadata) {
        m_metadataSentNs = asked.sentNs;
        metadataAnswered(exchange);
    } else if (asked.apiKey == api_key::kListGroups) {
        listAnswered(asked, exchange);
    } else if (asked.apiKey == api_key::kDescribeConfigs) {
        const auto response = responseTree(m_context.registry, exchange, m_context.choice, m_context.limits);
        m_links[asked.broker].lacksConfigs = !takeSessionErrors(m_groups, bodyOf(response), m_nowNs);
    } else {
        describeAnswered(asked, exchange);
    }
}

void GroupPoller::lookAfterStalled() {
    for (auto& [broker, link] : m_links) {
        if (!link.isInCluster || !link.isStalled(m_nowNs) || m_nowNs < m_stallLookNs) {
            continue;
        }
        m_stallLookNs = m_nowNs + kLongTroubleMs * kMsInNs;
        lookAround();
        const std::int64_t waitedMs = (m_nowNs - link.waitingSinceNs().value_or(m_nowNs)) / kMsInNs;
        std::vector<std::string> unseen;
        for (auto& [name, group] : m_groups) {
            group.isAsking = group.isAsking && group.coordinator;  // another one may name it
            if (group.coordinator == broker && waitedMs >= kStalledBlindMs && !group.isBlind) {
                unseen.push_back(name);
            }
        }
        cannotAsk(unseen, broker.toString() + " is not responding", 0);
    }
}

FlowSteps GroupPoller::advance() {
    lookAfterStalled();
    // A round is sent whole or not at all, so that no broker is starved.
    if (const std::int64_t allowedNs = m_budget.allowedNs(); m_nowNs < allowedNs) {
        if (std::exchange(m_wakeNs, allowedNs) != allowedNs) {
            m_steps.emplace_back(flow_step::Wake{allowedNs});
        }
        return std::exchange(m_steps, {});
    }
    wantMetadata();
    findCoordinators();
    const DueGroups due = m_options.isDescribing ? dueGroups(m_groups, m_nowNs, kMostGroupsAsked) : DueGroups();
    for (auto& [broker, link] : m_links) {
        drive(broker, link, due);
    }
    wakeWhenDue();
    return std::exchange(m_steps, {});
}

// One wake at a time: a poll lasts for hours, and every answer leads here.
void GroupPoller::wakeWhenDue() {
    std::int64_t next = m_nowNs + m_context.timeoutNs;
    const auto consider = [&](std::int64_t dueNs) { next = dueNs > m_nowNs ? std::min(next, dueNs) : next; };
    consider(m_metadataDueNs);
    for (const auto& [broker, link] : m_links) {
        consider(link.notBeforeNs);
        consider(link.listAtNs);
        const auto sinceNs = link.waitingSinceNs();
        consider(sinceNs ? std::max(*sinceNs + kStalledAfterNs, m_stallLookNs) : 0);
    }
    for (const auto& [name, group] : m_groups) {
        consider(group.isAsking ? 0 : group.dueNs);
        consider(m_options.configsMs >= 0 && group.hasSessions() ? group.configDueNs : 0);
    }
    if (next < m_wakeNs || m_wakeNs <= m_nowNs) {
        m_wakeNs = next;
        m_steps.emplace_back(flow_step::Wake{next});
    }
}

bool GroupPoller::ready(const Endpoint& broker, Link& link) {
    if (link.state == LinkState::New && m_nowNs >= link.notBeforeNs) {
        link.state = LinkState::Preparing;
        link.preparingSinceNs = m_nowNs;
        m_steps.emplace_back(flow_step::Prepare{broker});
    }
    return link.state == LinkState::Ready;
}

std::int16_t GroupPoller::versionOf(const Link& link, std::int16_t apiKey) const {
    return ownRequestVersion(m_context.registry, link.versions.get(), apiKey, m_context.choice);
}

std::string GroupPoller::notServed(const Endpoint& broker, std::int16_t apiKey) const {
    const ApiInfo* api = m_context.registry.api(apiKey);
    return fmt::format("{} does not support {}", broker.toString(),
                       api != nullptr ? api->name : std::to_string(apiKey));
}

std::string GroupPoller::ask(const Endpoint& broker, Link& link, std::int16_t apiKey, std::int16_t version,
                             Result<ValueDraft> body, std::vector<std::string> groups) {
    if (version < 0) {
        return notServed(broker, apiKey);
    }
    if (!body) {
        return body.error().text();
    }
    for (const std::string& group : groups) {
        m_groups[group].isAsking = true;
    }
    link.asking[apiKey] = m_nowNs;
    m_budget.spend(m_nowNs);
    m_steps.emplace_back(flow_step::Ask{++m_lastId, broker, apiKey, version, std::move(*body)});
    m_asked.emplace(m_lastId, Asked{apiKey, broker, std::move(groups), m_nowNs});
    return {};
}

void GroupPoller::wantMetadata() {
    if (m_nowNs < m_metadataDueNs) {
        return;
    }
    const Endpoint broker = m_links.metadataBroker(m_nowNs);
    Link& link = m_links[broker];
    if (!link.asking.contains(api_key::kMetadata) && ready(broker, link)) {
        std::vector<std::string> topics = m_topics;
        if (m_nowNs >= m_offsetsTopicDueNs) {
            topics.emplace_back(kOffsetsTopic);
        }
        const std::int16_t version = versionOf(link, api_key::kMetadata);
        const auto newBody = m_hasOffsetsTopic ? existingTopicMetadataBody : topicMetadataBody;
        const std::string why = ask(broker, link, api_key::kMetadata, version,
                                    newBody(m_context.registry, version, m_context.choice, topics), {});
        if (!why.empty()) {
            cannotAskMetadata(why);
        }
    }
}

// Another broker may give it.
void GroupPoller::cannotAskMetadata(const std::string& why) {
    m_links.skipMetadataBroker();
    const bool isEachAsked = ++m_metadataRefusals >= m_links.addressCount();
    m_metadataDueNs = m_nowNs + (isEachAsked ? m_options.calmMs : kTroublePauseMs) * kMsInNs;
    if (isEachAsked && std::exchange(m_metadataProblem, why).empty()) {
        m_news.emplace_back(GroupsNotAsked{.why = why, .isLasting = true});
    }
}

void GroupPoller::metadataAnswered(const Exchange& exchange) {
    m_metadataProblem.clear();
    m_metadataRefusals = 0;
    const ClusterSnapshot snapshot =
        snapshotFromMetadata(bodyOf(responseTree(m_context.registry, exchange, m_context.choice, m_context.limits)));
    m_metadataDueNs = m_nowNs + m_options.metadataIntervalMs() * kMsInNs;
    if (m_metadataSentNs >= m_offsetsTopicDueNs) {
        offsetsTopicListed(snapshot.topic(kOffsetsTopic));
    }
    if (m_metadataSentNs < m_offsetsTopicDueNs) {
        m_metadataDueNs = std::min(m_metadataDueNs, m_offsetsTopicDueNs);
    }
    m_links.setBrokers(snapshot.brokers);
    for (auto& [broker, link] : m_links) {
        if (!link.isInCluster && link.isStalled(m_nowNs)) {
            orphanGroups(m_groups, broker);
        }
    }
}

// One that may not be seen may be there. If it is missing although there are groups, it is hidden.
void GroupPoller::offsetsTopicListed(const TopicInfo* topic) {
    m_isTopicMissing = topic == nullptr || topic->errorCode == error_code::kUnknownTopicOrPartition;
    if (m_isTopicMissing ? m_hasListedAny : topic->errorCode == error_code::kTopicAuthorizationFailed) {
        m_offsetsTopicDueNs = m_nowNs + m_offsetsTopicDenials.nextMs() * kMsInNs;
    } else if (m_isTopicMissing || topic->partitions.empty()) {
        m_metadataDueNs = m_nowNs + kNoTopicMs * kMsInNs;
    } else {
        m_offsetsTopicDenials.reset();
        m_hasOffsetsTopic = true;
    }
}

void GroupPoller::drive(const Endpoint& broker, Link& link, const DueGroups& due) {
    if (!link.isInCluster || !ready(broker, link)) {
        return;
    }
    askList(broker, link);
    askConfigs(broker, link);
    if (const auto here = due.find(broker); here != due.end()) {
        for (const auto& [apiKey, groups] : here->second) {
            askDescribe(broker, link, apiKey, groups);
        }
    }
}

void GroupPoller::askList(const Endpoint& broker, Link& link) {
    if (m_nowNs < link.listAtNs || link.asking.contains(api_key::kListGroups)) {
        return;
    }
    const std::int16_t version = versionOf(link, api_key::kListGroups);
    auto body = newRequestBody(m_context.registry, api_key::kListGroups, version, m_context.choice);
    const std::string why = ask(broker, link, api_key::kListGroups, version, std::move(body), {});
    if (!why.empty()) {
        cannotList(broker, why);
    }
}

// At the coordinator, whose own settings are those of groups that have none.
void GroupPoller::askConfigs(const Endpoint& broker, Link& link) {
    const std::int16_t version = versionOf(link, api_key::kDescribeConfigs);
    if (m_options.configsMs < 0 || version < 0 || link.asking.contains(api_key::kDescribeConfigs)) {
        return;
    }
    const auto due = takeDueSessions(m_groups, broker, m_nowNs, m_options.configsMs * kMsInNs, kMostGroupsAsked);
    if (!due.empty() && !link.lacksConfigs) {
        ask(broker, link, api_key::kDescribeConfigs, version,
            describeSessionsBody(m_context.registry, version, m_context.choice, due), {});
    }
}

// Groups that were named are looked for all the same.
void GroupPoller::cannotList(const Endpoint& broker, const std::string& why) {
    Link& link = m_links[broker];
    link.listAtNs = m_nowNs + m_options.listMs * kMsInNs;
    m_listProblem = why;
    if (m_options.reportsBrokers) {
        m_news.emplace_back(GroupsNotAsked{.why = why, .broker = broker, .isLasting = true});
    }
    tellListBlind(link, why);
}

void GroupPoller::tellListBlind(Link& link, const std::string& why) {
    link.setProblem(why, m_nowNs);
    if (m_options.groups.empty() && !std::exchange(link.isListBlind, true)) {
        m_news.emplace_back(GroupsNotAsked{.why = why});
    }
}

void GroupPoller::askDescribe(const Endpoint& broker, Link& link, std::int16_t apiKey,
                              const std::vector<std::string>& groups) {
    if (link.asking.contains(apiKey)) {
        return;
    }
    const std::int16_t version = versionOf(link, apiKey);
    const std::string why =
        ask(broker, link, apiKey, version,
            describeGroupsBody(m_context.registry, apiKey, version, m_context.choice, groups), groups);
    if (!why.empty()) {
        cannotAsk(groups, why, m_options.calmMs, error_code::kUnsupportedVersion);
    }
}

void GroupPoller::findCoordinators() {
    std::vector<std::string> lost;
    for (const auto& [name, group] : m_groups) {
        if (!group.coordinator && !group.isAsking && group.dueNs <= m_nowNs && lost.size() < kMostGroupsAsked) {
            lost.push_back(name);
        }
    }
    if (lost.empty()) {
        return;
    }
    // A broker that is asked for a coordinator makes the topic: a poll only looks. Some have groups without it.
    if (m_isTopicMissing && !m_hasListedAny) {
        if (m_links.haveAllListed()) {
            cannotAsk(lost, fmt::format("no broker lists a group, and the cluster has no {}", kOffsetsTopic),
                      kNoTopicMs, error_code::kGroupIdNotFound);
        } else if (!m_listProblem.empty()) {
            cannotAsk(lost, m_listProblem, kNoTopicMs, error_code::kUnsupportedVersion);
        }
        return;
    }
    const auto isFree = [this](const auto& entry) {
        return entry.second.isInCluster && entry.second.state == LinkState::Ready && !entry.second.isStalled(m_nowNs) &&
               !entry.second.asking.contains(api_key::kFindCoordinator);
    };
    // Or may, once it is known what it lists.
    const auto serves = [this](const auto& entry) {
        return entry.second.isInCluster &&
               (entry.second.state != LinkState::Ready || versionOf(entry.second, api_key::kFindCoordinator) >= 0);
    };
    const auto usable =
        std::ranges::find_if(m_links, [&](const auto& entry) { return isFree(entry) && serves(entry); });
    if (usable == m_links.end()) {
        const auto refusing = std::ranges::find_if(m_links, isFree);
        if (refusing != m_links.end() && std::ranges::none_of(m_links, serves)) {
            cannotAsk(lost, notServed(refusing->first, api_key::kFindCoordinator), m_options.calmMs,
                      error_code::kUnsupportedVersion);
        }
        return;
    }
    auto& [broker, link] = *usable;
    const std::int16_t version = versionOf(link, api_key::kFindCoordinator);
    lost.resize(asksForManyCoordinators(version) ? lost.size() : 1);
    auto body =
        findCoordinatorBody(m_context.registry, version, m_context.choice, groupKeyType(m_context.registry), lost);
    const std::string why = ask(broker, link, api_key::kFindCoordinator, version, std::move(body), lost);
    if (!why.empty()) {
        cannotAsk(lost, why, m_options.calmMs);
    }
}

void GroupPoller::coordinatorsAnswered(const Asked& asked, const Exchange& exchange) {
    for (const std::string& group : asked.groups) {
        m_groups[group].dueNs = m_nowNs + kTroublePauseMs * kMsInNs;
    }
    for (const FoundCoordinator& found :
         foundCoordinators(m_context.registry, exchange, m_context.choice, m_context.limits)) {
        const std::string name = found.key.empty() && asked.groups.size() == 1 ? asked.groups.front() : found.key;
        const auto known = m_groups.find(name);
        if (known == m_groups.end() || known->second.isStale(asked.broker, asked.sentNs)) {
            continue;
        }
        Group& group = known->second;
        if (found.errorCode == 0) {
            group.troubleSinceNs = -1;
            group.setCoordinator(found.endpoint, m_nowNs);
            group.dueNs = m_nowNs;
            m_links[found.endpoint].isInCluster = true;
            continue;
        }
        const bool passes = isCoordinatorTrouble(found.errorCode);
        group.troubleSinceNs = !passes || group.troubleSinceNs >= 0 ? group.troubleSinceNs : m_nowNs;
        if (!passes || m_nowNs - group.troubleSinceNs >= kLongTroubleMs * kMsInNs) {
            cannotAsk({name}, m_context.registry.errorName(found.errorCode),
                      passes ? retryDelayNs(m_nowNs - group.troubleSinceNs) / kMsInNs
                             : std::max(m_options.calmMs, group.denials.nextMs()),
                      found.errorCode);
        }
    }
}

void GroupPoller::listRefused(const Endpoint& broker, std::int16_t errorCode) {
    Link& link = m_links[broker];
    const std::string why = m_context.registry.errorName(errorCode);
    if (!isCoordinatorTrouble(errorCode)) {
        cannotList(broker, why);
        return;
    }
    link.listTroubleSinceNs = link.listTroubleSinceNs >= 0 ? link.listTroubleSinceNs : m_nowNs;
    link.listAtNs = m_nowNs + retryDelayNs(m_nowNs - link.listTroubleSinceNs);
    if (m_nowNs - link.listTroubleSinceNs >= kLongTroubleMs * kMsInNs) {
        tellListBlind(link, why);
    }
}

void GroupPoller::listAnswered(const Asked& asked, const Exchange& exchange) {
    const GroupList list = listedGroups(m_context.registry, exchange, m_context.choice, m_context.limits);
    Link& link = m_links[asked.broker];
    if (list.errorCode != 0) {
        listRefused(asked.broker, list.errorCode);
        return;
    }
    link.listAtNs = m_nowNs + m_options.listIntervalMs(list.groups.size()) * kMsInNs;
    link.listTroubleSinceNs = -1;
    link.problem.clear();
    link.isListBlind = false;
    link.hasListed = true;
    m_hasListedAny = m_hasListedAny || !list.groups.empty();
    std::set<std::string> here;
    for (const ListedGroup& told : list.groups) {
        here.insert(told.group);
        if (!m_options.groups.empty() && !m_options.groups.contains(told.group)) {
            continue;
        }
        Group& group = m_groups[told.group];
        if (group.isStale(asked.broker, asked.sentNs)) {
            continue;
        }
        const bool isOther = !group.listed || group.listed->type != told.type || group.coordinator != asked.broker;
        const bool isNews = isOther || group.listed->state != told.state;
        group.configDueNs = isOther ? m_nowNs : group.configDueNs;
        group.listed = told;
        group.setCoordinator(asked.broker, m_nowNs);
        group.dueNs = isNews ? std::min(group.dueNs, m_nowNs) : group.dueNs;
    }
    takeUnlisted(m_groups, asked.broker, here, m_options, m_nowNs);
}

void GroupPoller::describeAnswered(const Asked& asked, const Exchange& exchange) {
    m_options.maxGroupsPerSecond =
        m_describeRate.update(asked.groups.size(), exchange.responseBytes(), m_groups.size());
    std::set<std::string> left(asked.groups.begin(), asked.groups.end());
    for (const DescribedState& told :
         describedGroups(m_context.registry, exchange, m_context.choice, m_context.limits)) {
        const auto found = m_groups.find(told.group);
        if (found == m_groups.end() || found->second.isStale(asked.broker, asked.sentNs)) {
            continue;
        }
        left.erase(told.group);
        Group& group = found->second;
        if (isCoordinatorTrouble(told.errorCode)) {
            group.coordinator.reset();
            group.dueNs = m_nowNs + kTroublePauseMs * kMsInNs;
            lookAround();
            continue;
        }
        if (group.listed && describeApiOf(group.listed->type) != asked.apiKey) {
            group.dueNs = m_nowNs;  // asked before a list told its type
            continue;
        }
        if (told.isOfOtherType) {
            lookAround();  // a list tells which; then it is asked about again
            group.dueNs = m_nowNs + m_options.calmMs * kMsInNs;
            continue;
        }
        const bool isGone = !group.listed && (told.errorCode == error_code::kGroupIdNotFound || told.state == "Dead");
        if (isGone && !m_options.groups.contains(told.group)) {
            m_groups.erase(found);
            continue;
        }
        group.isBlind = false;
        group.isDescribedBusy = std::ranges::find(kCalmStates, told.state) == kCalmStates.end();
        group.dueNs = m_nowNs + group.intervalMs(m_options, m_groups.size(), m_visible.contains(told.group)) * kMsInNs;
        if (told.errorCode == error_code::kGroupAuthorizationFailed) {
            group.dueNs = std::max(group.dueNs, m_nowNs + group.denials.nextMs() * kMsInNs);
        }
    }
    for (const std::string& group : left) {
        m_groups[group].dueNs = m_nowNs + m_options.calmMs * kMsInNs;
    }
}

// Metadata and lists are wanted now: something moved.
void GroupPoller::lookAround() {
    const std::int64_t soonNs = m_nowNs + kTroublePauseMs * kMsInNs;
    m_metadataDueNs = std::min(m_metadataDueNs, soonNs);
    for (auto& [broker, link] : m_links) {
        link.listAtNs = std::min(link.listAtNs, soonNs);
    }
}

void GroupPoller::cannotAsk(const std::vector<std::string>& groups, const std::string& why, std::int64_t pauseMs,
                            std::int16_t errorCode) {
    GroupsNotAsked blind{.why = why, .errorCode = errorCode};
    for (const std::string& name : groups) {
        Group& group = m_groups[name];
        group.dueNs = m_nowNs + pauseMs * kMsInNs;
        if (!std::exchange(group.isBlind, true)) {
            blind.groups.push_back(name);
        }
    }
    if (!blind.groups.empty()) {
        m_news.emplace_back(std::move(blind));
    }
}

// Nothing is concluded from it, and the next one may decode no better.
void GroupPoller::answerIsMalformed(const Asked& asked, const std::string& why) {
    if (asked.apiKey == api_key::kMetadata) {
        cannotAskMetadata(why);
    } else if (asked.apiKey == api_key::kListGroups) {
        cannotList(asked.broker, why);
    } else {
        cannotAsk(asked.groups, why, m_options.calmMs);
    }
}

void GroupPoller::linkFailed(const Endpoint& broker, const TransportError& error) {
    m_links.failed(broker, m_nowNs);
    m_links[broker].setProblem(error.error.text(), m_nowNs);
    if (m_options.reportsBrokers) {
        m_news.emplace_back(GroupsNotAsked{.why = error.error.text(), .broker = broker});
    }
    cannotAsk(orphanGroups(m_groups, broker), error.error.text(), kTroublePauseMs);
    lookAround();
    if (!m_links.isAnyReady() && !std::exchange(m_isLost, true)) {
        m_news.emplace_back(GroupsNotAsked{.why = error.error.text()});
    }
}

}  // namespace brokerscope
