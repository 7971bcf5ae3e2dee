#include "core/net/polling/group_lag_flow.h"
#include "core/schema/definitions/config_resources.h"
#include "core/storage/consumer_offsets/group_type.h"

#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_frame.h"
#include "core/groups/offsets/offset_fetch.h"
#include "core/groups/offsets/share_offsets.h"
#include "core/net/cluster/group_requests.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <set>
#include <tuple>

namespace brokerscope {
namespace {

constexpr std::int64_t kLookAgainMs = 100;
// A lasting error must not keep a poll from reporting all other partitions.
constexpr int kMaxLagRestarts = 3;
constexpr std::size_t kMostGroups = 500;  // in one request

}  // namespace

GroupLagFlow::GroupLagFlow(Context context, GroupOffsetsOptions options)
    : m_context(std::move(context)), m_options(std::move(options)) {
    for (const std::string& name : m_options.groups) {
        if (m_places.try_emplace(name, m_outcome.size()).second) {
            m_outcome.emplace_back().group = name;
        }
    }
    m_unlocated = m_options.groups;
}

void GroupLagFlow::ask(std::int16_t apiKey, const Endpoint& broker, const std::vector<std::string>& groups) {
    for (std::size_t first = 0; first < groups.size(); first += kMostGroups) {
        const auto begin = groups.begin() + static_cast<std::ptrdiff_t>(first);
        const auto count = std::min(kMostGroups, groups.size() - first);
        addQuestion({apiKey, broker, {begin, begin + static_cast<std::ptrdiff_t>(count)}});
    }
}

void GroupLagFlow::addQuestion(Question question) {
    if (const auto failure = m_failedBrokers.find(question.broker); failure != m_failedBrokers.end()) {
        failed(question, failure->second);
        return;
    }
    const auto shared = std::make_shared<Question>(std::move(question));
    addRequest({shared->broker, [this, shared](const PreparedResult& result) { return make(*shared, result); },
                [this, shared](const AnsweredResult& result) { take(*shared, result); }});
}

std::int64_t GroupLagFlow::planRound() {
    if (std::exchange(m_isPaused, false)) {
        return kLookAgainMs;
    }
    ask(api_key::kFindCoordinator, m_context.home, std::exchange(m_unlocated, {}));
    if (!hasRequests()) {
        planCommits();
    }
    if (!hasRequests() && !std::exchange(m_areTopicsAsked, true)) {
        planTopics();
    }
    if (!hasRequests() && m_options.probes != nullptr && m_replicas.hasShrunkIsr() &&
        !std::exchange(m_isIsrAsked, true)) {
        planIsr(api_key::kMetadata);
        planIsr(api_key::kDescribeConfigs);
    }
    return 0;
}

void GroupLagFlow::avoid(const Endpoint& broker) {
    const std::vector<Endpoint>& brokers = m_context.brokers;
    if (broker == m_context.home) {
        const auto at = static_cast<std::size_t>(std::ranges::find(brokers, m_context.home) - brokers.begin());
        for (std::size_t step = brokers.size(); step > 0; --step) {
            const Endpoint& other = brokers[(at + step) % brokers.size()];
            m_context.home = m_failedBrokers.contains(other) ? m_context.home : other;
        }
    }
    restart();
}

bool GroupLagFlow::restartAfterPause() {
    if (m_restarts == kMaxLagRestarts || m_context.isLate()) {
        return false;
    }
    ++m_restarts;
    m_isPaused = true;
    restart();
    return true;
}

void GroupLagFlow::restart() {
    for (GroupOffsets& offsets : m_outcome) {
        offsets = {offsets.group, 0, {}, {}};
    }
    abandonRound();
    m_coordinators.clear();
    m_areTopicsAsked = false;
    m_unlocated = m_options.groups;
}

void GroupLagFlow::brokerFailed(const Question& question, const TransportError& error) {
    if (error.error.id == MessageId::ConnectionClosed && restartAfterPause()) {
        return;
    }
    if (m_context.brokers.size() < 2 || isOfResponse(error) || error.error.id == MessageId::Cancelled) {
        failed(question, error.error.text());
        return;
    }
    m_failedBrokers.emplace(question.broker, error.error.text());
    avoid(question.broker);
}

void GroupLagFlow::planCommits() {
    for (const auto& [broker, groups] : std::exchange(m_coordinators, {})) {
        std::vector<std::string> others = groups;
        const auto share = std::ranges::stable_partition(
            others, [this](const std::string& name) { return !m_options.shareGroups.contains(name); });
        ask(api_key::kDescribeShareGroupOffsets, broker, {share.begin(), share.end()});
        others.erase(share.begin(), share.end());
        ask(api_key::kOffsetFetch, broker, others);
    }
}

void GroupLagFlow::planTopics() {
    bool isWanted = false;
    for (GroupOffsets& told : m_outcome) {
        if (told.problem.empty()) {
            addAlsoPartitions(told);
            isWanted = isWanted || !told.partitions.empty() || !m_options.subscribedTopics[told.group].empty();
        }
    }
    if (isWanted) {
        addQuestion({api_key::kMetadata, m_context.home, {}});
    }
}

void GroupLagFlow::planIsr(std::int16_t apiKey) {
    const auto request = [this, apiKey](const PreparedResult& result) -> std::optional<flow_step::Ask> {
        const std::int16_t version = result ? versionOf(apiKey, result->get()) : std::int16_t{-1};
        const std::vector topics{std::string(kOffsetsTopic)};
        auto body = apiKey == api_key::kMetadata
                        ? existingTopicMetadataBody(m_context.registry, version, m_context.choice, topics)
                        : describeSettingsBody(m_context.registry, version, m_context.choice, config_resource::kTopic,
                                               m_replicas.topicsToDescribe(), {std::string(kMinIsrSetting)});
        return version >= 0 && body ? std::optional(flow_step::Ask{m_context.home, apiKey, version, std::move(*body)})
                                    : std::nullopt;
    };
    addRequest({m_context.home, request, [this](const AnsweredResult& result) {
                    if (!failureOf(result)) {
                        takeReplicas(**result);
                    }
                }});
}

void GroupLagFlow::takeReplicas(const Exchange& exchange) {
    m_replicas.take(m_context.registry, exchange, m_context.choice, m_context.limits);
    for (GroupOffsets& offsets : m_outcome) {
        m_replicas.addTo(offsets);
    }
}

void GroupLagFlow::addAlsoPartitions(GroupOffsets& told) const {
    const auto placeOf = [](const PartitionOffsets& offsets) { return std::tie(offsets.topic, offsets.partition); };
    auto wanted = m_options.alsoPartitions;
    if (const auto own = m_options.assignedPartitions.find(told.group); own != m_options.assignedPartitions.end()) {
        for (const auto& [topic, partitions] : own->second) {
            wanted[topic].insert(partitions.begin(), partitions.end());
        }
    }
    for (const auto& [topic, partitions] : wanted) {
        for (const std::int32_t partition : partitions) {
            const auto at = std::ranges::lower_bound(told.partitions, std::tie(topic, partition), {}, placeOf);
            if (at == told.partitions.end() || placeOf(*at) != std::tie(topic, partition)) {
                PartitionOffsets also;
                also.topic = topic;
                also.partition = partition;
                told.partitions.insert(at, std::move(also));
            }
        }
    }
}

void GroupLagFlow::addSubscribedPartitions(GroupOffsets& group, const ClusterSnapshot& snapshot) {
    if (!group.problem.empty()) {
        return;
    }
    for (const std::string& name : m_options.subscribedTopics[group.group]) {
        if (const TopicInfo* topic = snapshot.topic(name)) {
            for (const PartitionInfo& partition : topic->partitions) {
                m_options.assignedPartitions[group.group][name].insert(partition.index);
            }
        }
    }
    addAlsoPartitions(group);
}

std::int16_t GroupLagFlow::versionOf(std::int16_t apiKey, const BrokerVersions* versions) const {
    const std::int16_t version = ownRequestVersion(m_context.registry, versions, apiKey, m_context.choice);
    return apiKey == api_key::kOffsetFetch ? std::min(version, kOffsetFetchNamesUntil) : version;
}

std::string GroupLagFlow::whyNotAsked(std::int16_t apiKey, std::int16_t version) const {
    if (version < 0) {
        return apiNameOf(apiKey) + " is not supported by the broker";
    }
    if (apiKey == api_key::kOffsetFetch && version < kOffsetFetchAllSince) {
        return fmt::format("fetching all offsets of a group requires OffsetFetch v{}+; the highest available is v{}",
                           kOffsetFetchAllSince, version);
    }
    return {};
}

std::optional<flow_step::Ask> GroupLagFlow::make(Question& question, const PreparedResult& result) {
    if (!result) {
        brokerFailed(question, result.error());
        return std::nullopt;
    }
    question.versions = *result;
    const std::int16_t apiKey = question.apiKey;
    const std::int16_t version = versionOf(apiKey, result->get());
    const bool takesOne = (apiKey == api_key::kFindCoordinator && !asksForManyCoordinators(version)) ||
                          (apiKey == api_key::kOffsetFetch && !asksForManyGroups(version));
    if (takesOne && question.groups.size() > 1) {
        for (const std::string& name : question.groups) {
            addQuestion({apiKey, question.broker, {name}});
        }
        return std::nullopt;
    }
    if (const std::string why = whyNotAsked(apiKey, version); !why.empty()) {
        failed(question, why);
        return std::nullopt;
    }
    auto body = bodyFor(question, version);
    if (!body) {
        failed(question, body.error().text());
        return std::nullopt;
    }
    return flow_step::Ask{question.broker, apiKey, version, std::move(*body)};
}

// How each API is asked, and who takes its answer.
struct GroupLagFlow::Step {
    std::int16_t apiKey;
    Result<ValueDraft> (*body)(const GroupLagFlow& flow, const Question& question, std::int16_t version);
    void (*take)(GroupLagFlow& flow, const Question& question, const Exchange& exchange);
};

const GroupLagFlow::Step* GroupLagFlow::stepOf(std::int16_t apiKey) {
    static constexpr std::array kSteps{
        Step{api_key::kFindCoordinator,
             [](const GroupLagFlow& flow, const Question& question, std::int16_t version) {
                 const Context& context = flow.m_context;
                 return findCoordinatorBody(context.registry, version, context.choice, groupKeyType(context.registry),
                                            question.groups);
             },
             [](GroupLagFlow& flow, const Question& question, const Exchange& exchange) {
                 flow.coordinatorsAnswered(question, exchange);
             }},
        Step{api_key::kOffsetFetch,
             [](const GroupLagFlow& flow, const Question& question, std::int16_t version) {
                 return offsetFetchBody(flow.m_context.registry, version, flow.m_context.choice, question.groups);
             },
             [](GroupLagFlow& flow, const Question& question, const Exchange& exchange) {
                 const Context& context = flow.m_context;
                 flow.offsetsAnswered(question,
                                      fetchedOffsets(context.registry, exchange, context.choice, context.limits));
             }},
        Step{api_key::kDescribeShareGroupOffsets,
             [](const GroupLagFlow& flow, const Question& question, std::int16_t version) {
                 return shareOffsetsBody(flow.m_context.registry, version, flow.m_context.choice, question.groups);
             },
             [](GroupLagFlow& flow, const Question& question, const Exchange& exchange) {
                 const Context& context = flow.m_context;
                 flow.offsetsAnswered(question,
                                      shareOffsets(context.registry, exchange, context.choice, context.limits));
             }},
        Step{api_key::kListOffsets,
             [](const GroupLagFlow& flow, const Question& question, std::int16_t version) {
                 return listOffsetsBody(flow.m_context.registry, version, flow.m_context.choice, question.isolation,
                                        question.partitions, kLatestOffset, flow.m_context.timeoutMs);
             },
             [](GroupLagFlow& flow, const Question& question, const Exchange& exchange) {
                 flow.endsAnswered(question, exchange);
             }},
        Step{api_key::kMetadata,
             [](const GroupLagFlow& flow, const Question&, std::int16_t version) { return flow.topicsBody(version); },
             [](GroupLagFlow& flow, const Question&, const Exchange& exchange) {
                 const Context& context = flow.m_context;
                 flow.planEnds(snapshotFromMetadata(
                     bodyOf(responseTree(context.registry, exchange, context.choice, context.limits))));
                 flow.takeReplicas(exchange);
             }}};
    const auto step = std::ranges::find(kSteps, apiKey, &Step::apiKey);
    return step != kSteps.end() ? &*step : nullptr;
}

Result<ValueDraft> GroupLagFlow::bodyFor(const Question& question, std::int16_t version) const {
    return stepOf(question.apiKey)->body(*this, question, version);
}

Result<ValueDraft> GroupLagFlow::topicsBody(std::int16_t version) const {
    std::set<std::string> topics;
    for (const GroupOffsets& told : m_outcome) {
        for (const PartitionOffsets& partition : told.partitions) {
            topics.insert(partition.topic);
        }
    }
    for (const auto& [group, subscribed] : m_options.subscribedTopics) {
        topics.insert(subscribed.begin(), subscribed.end());
    }
    return topicMetadataBody(m_context.registry, version, m_context.choice, {topics.begin(), topics.end()});
}

std::string GroupLagFlow::apiNameOf(std::int16_t apiKey) const {
    const ApiInfo* api = m_context.registry.api(apiKey);
    return api != nullptr ? api->name : std::to_string(apiKey);
}

GroupOffsets& GroupLagFlow::group(const std::string& name) {
    return m_outcome[m_places.at(name)];
}

template <class Tell>
void GroupLagFlow::tellPartitions(const OffsetsWanted& partitions, Tell tell) {
    for (GroupOffsets& told : m_outcome) {
        for (PartitionOffsets& partition : told.partitions) {
            const auto topic = partitions.find(partition.topic);
            if (topic != partitions.end() &&
                std::ranges::binary_search(topic->second, partition.partition, {}, &OffsetWanted::partition)) {
                tell(partition);
            }
        }
    }
}

// What the question was about is not known for this reason.
void GroupLagFlow::failed(const Question& question, const std::string& why) {
    for (const std::string& name : question.groups) {
        group(name).problem = why;
    }
    if (question.apiKey == api_key::kMetadata) {
        for (GroupOffsets& told : m_outcome) {
            for (PartitionOffsets& partition : told.partitions) {
                partition.endProblem = why;
                partition.isEndUnanswered = true;
            }
        }
    }
    tellPartitions(question.partitions, [&why](PartitionOffsets& partition) {
        partition.endProblem = why;
        partition.isEndUnanswered = true;
    });
}

void GroupLagFlow::take(const Question& question, const AnsweredResult& result) {
    if (fallBack(m_context.registry, question.versions.get(), m_context.choice, result)) {
        addQuestion(question);
    } else if (const auto failure = failureOf(result)) {
        brokerFailed(question, *failure);
    } else {
        stepOf(question.apiKey)->take(*this, question, **result);
    }
}

bool GroupLagFlow::lookAgain(GroupOffsets& told, std::int16_t errorCode) {
    if (isCoordinatorTrouble(errorCode) && !m_context.isLate()) {
        m_unlocated.push_back(told.group);
        m_isPaused = true;
        return true;
    }
    told.errorCode = errorCode;
    told.problem = m_context.registry.errorName(errorCode);
    return false;
}

void GroupLagFlow::coordinatorsAnswered(const Question& question, const Exchange& exchange) {
    std::set<std::string> left(question.groups.begin(), question.groups.end());
    for (const FoundCoordinator& found :
         foundCoordinators(m_context.registry, exchange, m_context.choice, m_context.limits)) {
        const std::string name = found.key.empty() ? question.groups.front() : found.key;
        if (left.erase(name) == 0) {
            continue;
        }
        if (found.errorCode != 0) {
            lookAgain(group(name), found.errorCode);
        } else {
            m_coordinators[found.endpoint].push_back(name);
        }
    }
    for (const std::string& name : left) {
        group(name).problem = "missing from the FindCoordinator response";
    }
}

void GroupLagFlow::offsetsAnswered(const Question& question, std::vector<GroupOffsets> answered) {
    std::set<std::string> left(question.groups.begin(), question.groups.end());
    for (GroupOffsets& fetched : answered) {
        const std::string name = fetched.group.empty() ? question.groups.front() : fetched.group;
        if (left.erase(name) == 0) {
            continue;
        }
        GroupOffsets& told = group(name);
        if (fetched.errorCode != 0) {
            lookAgain(told, fetched.errorCode);
        } else {
            told.partitions = std::move(fetched.partitions);
        }
    }
    for (const std::string& name : left) {
        group(name).problem = apiNameOf(question.apiKey) + " returned no result for it";
    }
}

void GroupLagFlow::planEnds(const ClusterSnapshot& snapshot) {
    std::map<Endpoint, std::map<std::string, std::map<std::int32_t, std::int32_t>>> leaders;
    for (GroupOffsets& told : m_outcome) {
        addSubscribedPartitions(told, snapshot);
        for (PartitionOffsets& offsets : told.partitions) {
            const TopicInfo* topic = snapshot.topic(offsets.topic);
            const auto none = std::vector<PartitionInfo>();
            const auto& known = topic != nullptr ? topic->partitions : none;
            const auto partition = std::ranges::find(known, offsets.partition, &PartitionInfo::index);
            const BrokerInfo* leader = partition != known.end() ? snapshot.broker(partition->leader) : nullptr;

            if (leader != nullptr) {
                offsets.leader = leader->id;
                m_leaders[leader->id] = leader->endpoint;
                leaders[leader->endpoint][offsets.topic][offsets.partition] = partition->leaderEpoch;
            } else if (topic != nullptr && topic->errorCode != 0) {
                offsets.endProblem = m_context.registry.errorName(topic->errorCode);
                if (topic->errorCode == error_code::kTopicAuthorizationFailed && offsets.position() < 0) {
                    offsets.errorCode = topic->errorCode;  // its commit is hidden too
                }
            } else {
                offsets.endProblem = partition != known.end()
                                         ? m_context.registry.errorName(error_code::kLeaderNotAvailable)
                                         : "the partition does not exist";
            }
        }
    }
    for (const auto& [broker, topics] : leaders) {
        Question question{api_key::kListOffsets, broker, {}};
        for (const auto& [topic, partitions] : topics) {
            for (const auto& [partition, epoch] : partitions) {
                question.partitions[topic].push_back({partition, epoch});
            }
        }
        addQuestion(question);
        if (m_options.isReadingCommitted) {
            question.isolation = IsolationLevel::ReadCommitted;
            addQuestion(std::move(question));
        }
    }
}

void GroupLagFlow::endsAnswered(const Question& question, const Exchange& exchange) {
    auto listed = listedOffsets(m_context.registry, exchange, m_context.choice, m_context.limits);
    const bool isStable = question.isolation == IsolationLevel::ReadCommitted;
    bool isRetriable = false;
    tellPartitions(question.partitions, [&](PartitionOffsets& partition) {
        const auto& topic = listed[partition.topic];
        const auto told = topic.find(partition.partition);
        if (told == topic.end()) {
            partition.endProblem = "missing from the ListOffsets response";
        } else if (told->second.errorCode != 0) {
            partition.endProblem = m_context.registry.errorName(told->second.errorCode);
            const ErrorCodeInfo* error = m_context.registry.errorCode(told->second.errorCode);
            isRetriable = isRetriable || (error != nullptr && error->retriable);
        } else {
            (isStable ? partition.lastStable : partition.logEnd) = told->second.offset;
        }
    });
    if (isRetriable) {
        restartAfterPause();
    }
}

}  // namespace brokerscope
