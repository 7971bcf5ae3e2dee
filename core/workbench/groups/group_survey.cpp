#include "core/workbench/groups/group_survey.h"

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/brokers/node_values.h"
#include "core/groups/sources/group_answer.h"
#include "core/net/cluster/group_requests.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/workbench/workbench.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <iterator>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kLook{20};
// So long that no group is described twice, short enough for 64 bits of nanoseconds.
constexpr std::int64_t kNever = 86'400'000;
// A broker that loads its groups lists them later.
constexpr std::int64_t kListAgainMs = 500;
constexpr std::array kAllTypes{GroupType::Classic, GroupType::Consumer, GroupType::Share, GroupType::Streams};

GroupSourcesOptions surveySources(const GroupSurveyOptions& options, const Limits& limits) {
    GroupSourcesOptions wanted;
    wanted.groups = options.groups;
    wanted.isReadingFetches = false;
    wanted.choice = options.choice;
    wanted.limits = limits;
    return wanted;
}

void learn(GroupStatus& known, const GroupStatus& told) {
    known.state = told.state.empty() ? known.state : told.state;
    known.epoch = told.epoch >= 0 ? told.epoch : known.epoch;
    known.assignmentEpoch = told.assignmentEpoch >= 0 ? told.assignmentEpoch : known.assignmentEpoch;
    known.protocolType = told.protocolType.empty() ? known.protocolType : told.protocolType;
    known.assignor = told.assignor.empty() ? known.assignor : told.assignor;
    known.mode = told.mode.empty() ? known.mode : told.mode;
}

}  // namespace

GroupSurvey::GroupSurvey(const SchemaRegistry& registry, GroupSurveyOptions options, const Limits& limits)
    : m_registry(registry)
    , m_options(std::move(options))
    , m_limits(limits)
    , m_sources(registry, surveySources(m_options, limits)) {
    for (const std::string& group : m_options.groups) {
        m_found[group].as.group = group;
    }
}

void GroupSurvey::take(const Exchange& exchange) {
    m_lost.clear();
    const std::size_t first = m_events.size();
    m_sources.exchange(exchange, m_events);
    takeEvents(first);
    if (!m_options.storesEvents) {
        m_events = std::vector<GroupEvent>();
    }
    if (exchange.apiKey == api_key::kMetadata) {
        takeMetadata(exchange);
    } else if (exchange.apiKey == api_key::kListGroups) {
        takeList(exchange);
    } else {
        for (const GroupType type : kAllTypes) {
            if (exchange.apiKey == describeApiOf(type)) {
                takeDescribed(exchange, type);
            }
        }
    }
}

void GroupSurvey::takeMetadata(const Exchange& exchange) {
    const ClusterSnapshot snapshot =
        snapshotFromMetadata(bodyOf(responseTree(m_registry, exchange, m_options.choice, m_limits)));
    const auto isGone = [&snapshot](const auto& entry) { return snapshot.brokerAt(entry.first) == nullptr; };
    const bool hasLost = !snapshot.brokers.empty() && std::erase_if(m_brokers, isGone) > 0;
    m_listedAfterNs = hasLost ? exchange.times.lastByteNs : m_listedAfterNs;
    for (const BrokerInfo& broker : snapshot.brokers) {
        Broker& known = m_brokers[broker.endpoint];
        known.id = broker.id;
        known.hasListed = known.hasListed && !hasLost;
    }
    m_hasMetadata = m_hasMetadata || !snapshot.brokers.empty();
}

void GroupSurvey::takeList(const Exchange& exchange) {
    const auto broker = m_brokers.find(exchange.broker);
    if (broker == m_brokers.end()) {
        return;
    }
    const GroupList list = listedGroups(m_registry, exchange, m_options.choice, m_limits);
    if (list.errorCode != 0) {
        broker->second.why = m_registry.errorName(list.errorCode);
        return;
    }
    broker->second.hasListed = exchange.times.sentNs >= m_listedAfterNs;
    for (const ListedGroup& listed : list.groups) {
        if (isWanted(listed.group)) {
            Found& found = m_found[listed.group];
            found.as.group = listed.group;
            // It was not found as the type that it was first asked for as.
            found.isSettled =
                found.isSettled && (found.as.isThere || found.as.errorCode != error_code::kGroupIdNotFound);
            found.as.isThere = true;
            found.isListed = true;
            found.as.type = listed.type != GroupType::Unknown ? listed.type : found.as.type;
            found.as.coordinator = broker->second.id;
            found.as.status.state = found.as.status.state.empty() ? listed.state : found.as.status.state;
            found.as.status.protocolType = listed.protocolType;
            found.isSettled = found.isSettled || !m_options.isDescribing;
        }
    }
}

std::string GroupSurvey::sentenceOf(std::int16_t errorCode, GroupType type) const {
    return errorCode == error_code::kGroupIdNotFound ? "group not found" : refusalText(m_registry, errorCode, type);
}

void GroupSurvey::takeDescribed(const Exchange& exchange, GroupType type) {
    const auto broker = m_brokers.find(exchange.broker);
    for (const DescribedState& told : describedGroups(m_registry, exchange, m_options.choice, m_limits)) {
        const auto known = m_found.find(told.group);
        if (known == m_found.end()) {
            continue;
        }
        Found& found = known->second;
        const bool isOther = found.as.type != GroupType::Unknown && found.as.type != type;
        const bool isDead = type == GroupType::Classic && told.state == "Dead";
        if (isOther || isCoordinatorTrouble(told.errorCode)) {
            found.as.problem = isOther ? found.as.problem : sentenceOf(told.errorCode, type);
            found.as.errorCode = isOther ? found.as.errorCode : told.errorCode;
            continue;
        }
        found.as.errorCode = told.errorCode;
        found.isSettled = true;
        found.describedBy = exchange.broker;
        if (told.errorCode != 0) {
            found.as.problem = sentenceOf(told.errorCode, type);
        } else if (isDead) {
            found.as.problem = sentenceOf(error_code::kGroupIdNotFound, type);
            found.as.errorCode = error_code::kGroupIdNotFound;
        } else {
            found.as.problem.clear();
            found.as.isThere = true;
            found.as.type = type;
            found.as.status.state = told.state;
            found.as.coordinator = broker != m_brokers.end() ? broker->second.id : found.as.coordinator;
        }
        const bool isGone = told.errorCode == error_code::kGroupIdNotFound || isDead;
        found.as.isThere = found.as.isThere && (!isGone || found.isListed);
        if (isGone && found.isListed) {
            found.as.problem = fmt::format("listed by broker {} but unknown to its coordinator: it was just deleted, "
                                           "or partitions were added to {}",
                                           found.as.coordinator, kOffsetsTopic);
        }
    }
}

void GroupSurvey::takeEvents(std::size_t first) {
    for (std::size_t i = first; i < m_events.size(); ++i) {
        const GroupEvent& event = m_events[i];
        Found& found = m_found[event.group];
        found.as.group = event.group;
        if (const auto* status = std::get_if<GroupStatus>(&event.said)) {
            learn(found.as.status, *status);
        } else if (const auto* member = std::get_if<MemberStatus>(&event.said)) {
            found.members.insert_or_assign(member->memberId, *member);
        } else if (const auto* roster = std::get_if<MemberRoster>(&event.said);
                   roster != nullptr && roster->memberIds) {
            std::erase_if(found.members, [&](const auto& entry) {
                return !std::ranges::binary_search(*roster->memberIds, entry.first);
            });
        }
    }
}

void GroupSurvey::blind(const std::vector<std::string>& groups, const std::string& why, std::int64_t nowMs,
                        std::int16_t errorCode) {
    m_sources.describeBlind(groups, nowMs, why, m_events);
    if (groups.empty()) {
        m_lost = why;
    }
    for (const std::string& group : groups) {
        const auto found = m_found.find(group);
        if (found != m_found.end() && !found->second.isSettled) {
            found->second.as.problem = why;
            // No coordinator is told to who may not know it, and where no group can be none comes by asking again.
            found->second.isSettled = errorCode == error_code::kGroupAuthorizationFailed ||
                                      errorCode == error_code::kGroupIdNotFound ||
                                      errorCode == error_code::kUnsupportedVersion;
            found->second.as.errorCode = errorCode;
        }
    }
}

void GroupSurvey::take(const GroupsNotAsked& news) {
    if (!news.broker) {
        blind(news.groups, news.why, news.wallMs, news.errorCode);
        m_isMetadataRefused = m_isMetadataRefused || (news.isLasting && !m_hasMetadata);
    } else if (const auto broker = m_brokers.find(*news.broker); broker != m_brokers.end()) {
        broker->second.why = news.why;
        (news.isLasting ? broker->second.neverLists : broker->second.isDown) = true;
    }
}

// A broker that leads no partition of __consumer_offsets coordinates no group.
bool GroupSurvey::lacksList(const Broker& broker) const {
    const TopicInfo* topic = m_sources.offsetsTopic();
    const bool mayCoordinate =
        topic == nullptr || topic->partitions.empty() ||
        std::ranges::find(topic->partitions, broker.id, &PartitionInfo::leader) != topic->partitions.end();
    return !broker.hasListed && (mayCoordinate || !broker.isDown);
}

bool GroupSurvey::haveAllListed() const {
    return m_hasMetadata &&
           std::ranges::none_of(m_brokers, [this](const auto& entry) { return lacksList(entry.second); });
}

// Of a group's type its coordinator's list alone tells.
bool GroupSurvey::areNamedSettled() const {
    return m_options.isDescribing && !m_options.groups.empty() &&
           std::ranges::all_of(m_found, [this](const auto& entry) {
               const Found& found = entry.second;
               const auto broker = found.describedBy ? m_brokers.find(*found.describedBy) : m_brokers.end();
               return found.isSettled &&
                      (broker == m_brokers.end() || broker->second.hasListed || broker->second.neverLists);
           });
}

bool GroupSurvey::isComplete() const {
    const auto isAwaited = [this](const auto& entry) { return lacksList(entry.second) && !entry.second.neverLists; };
    const auto isSettled = [this](const auto& entry) {
        return entry.second.isSettled || (!m_options.isDescribing && !entry.second.as.isThere);
    };
    return m_isMetadataRefused || (m_hasMetadata && (areNamedSettled() || (std::ranges::none_of(m_brokers, isAwaited) &&
                                                                           std::ranges::all_of(m_found, isSettled))));
}

GroupSurveyResult GroupSurvey::result() const {
    GroupSurveyResult result;
    result.events = m_events;
    if (!m_hasMetadata) {
        result.problem =
            failure(MessageId::Other, {m_lost.empty() ? "no Metadata response listed a broker" : m_lost}).error();
    }
    if (const TopicInfo* topic = m_sources.offsetsTopic(); topic != nullptr && !topic->partitions.empty()) {
        result.offsetsPartitions = static_cast<std::int32_t>(topic->partitions.size());
        std::ranges::transform(topic->partitions, std::back_inserter(result.offsetsLeaders), &PartitionInfo::leader);
    }
    if (const auto offline = std::ranges::count(result.offsetsLeaders, -1); offline > 0 && m_options.groups.empty()) {
        result.unanswered.push_back(
            fmt::format("{} of the {} partitions of {} have no leader: their groups are not listed", offline,
                        result.offsetsPartitions, kOffsetsTopic));
    }
    const bool needsLists = !areNamedSettled();
    for (const auto& [endpoint, broker] : m_brokers) {
        if (needsLists && lacksList(broker)) {
            const std::string& why = !broker.why.empty() ? broker.why : m_lost;
            result.unanswered.push_back(fmt::format("broker {} ({}) did not list its groups{}", broker.id,
                                                    endpoint.toString(), why.empty() ? "" : ": " + why));
        }
    }
    result.groups.reserve(m_found.size());
    for (const auto& [name, found] : m_found) {
        SurveyedGroup& group = result.groups.emplace_back(found.as);
        for (const auto& [id, member] : found.members) {
            group.members.push_back(member);
        }
        if (found.isSettled) {
            group.outcome = group.problem.empty() ? SurveyOutcome::Told : SurveyOutcome::Refused;
        } else if (!m_options.isDescribing && haveAllListed()) {
            group.outcome = SurveyOutcome::Refused;
            group.problem = sentenceOf(error_code::kGroupIdNotFound, group.type);
            group.errorCode = error_code::kGroupIdNotFound;
        } else {
            group.outcome = SurveyOutcome::Unanswered;
            group.problem = "timed out" + (group.problem.empty() ? "" : ": " + group.problem);
        }
    }
    return result;
}

GroupSurveyResult surveyGroups(Workbench& workbench, const SchemaRegistry& registry, GroupSurveyOptions options,
                               const Limits& limits) {
    GroupPollOptions poll;
    poll.groups = options.groups;
    poll.isDescribing = options.isDescribing;
    poll.calmMs = poll.busyMs = kNever;
    poll.listMs = kListAgainMs;
    poll.reportsBrokers = true;
    const auto until = std::chrono::steady_clock::now() + options.patience;
    const std::function<bool()> isCancelled = options.isCancelled;
    GroupSurvey survey(registry, std::move(options), limits);
    const std::shared_ptr<GroupPollStream> stream = workbench.pollGroups(std::move(poll));
    while (!survey.isComplete() && !stream->hasEnded() && std::chrono::steady_clock::now() < until &&
           !(isCancelled && isCancelled())) {
        const auto news = stream->next(kLook);
        if (!news) {
            continue;
        }
        if (const auto* lost = std::get_if<GroupsNotAsked>(&*news)) {
            survey.take(*lost);
        } else {
            survey.take(*std::get<std::shared_ptr<const Exchange>>(*news));
        }
    }
    GroupSurveyResult result = survey.result();
    if (stream->hasEnded() && stream->problem()) {
        result.problem = stream->problem();
    }
    stream->cancel();
    return result;
}

}  // namespace brokerscope
