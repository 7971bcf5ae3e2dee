#include "core/workbench/client/lag_job.h"

#include "core/exchange/brokers/coordinator_errors.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/net/cluster/flow_driver.h"
#include "core/net/cluster/group_requests.h"
#include "core/net/polling/log_probe_flow.h"
#include "core/net/polling/pending_commit_flow.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/config_resources.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <span>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kLagRetryPause{100};
constexpr auto kLagStalledAfter =
    std::chrono::ceil<std::chrono::milliseconds>(std::chrono::nanoseconds(kStalledAfterNs));
// A lasting error must not keep a poll from reporting all other partitions.
constexpr int kMaxLagRestarts = 3;

std::string lagProblemOf(const ReadError& error) {
    const bool isOmitted = error.code == 0 && error.sent != nullptr;
    return isOmitted ? "missing from the " + error.api + " response" : error.error.text();
}

void addLagPartition(GroupOffsets& group, const std::string& topic, std::int32_t partition) {
    const auto placeOf = [](const PartitionOffsets& offsets) { return std::tie(offsets.topic, offsets.partition); };
    const auto at = std::ranges::lower_bound(group.partitions, std::tie(topic, partition), {}, placeOf);
    if (at == group.partitions.end() || placeOf(*at) != std::tie(topic, partition)) {
        PartitionOffsets& added = *group.partitions.emplace(at);
        added.topic = topic;
        added.partition = partition;
    }
}

void addLagPartitions(GroupOffsets& group, const std::map<std::string, std::set<std::int32_t>>& topics) {
    for (const auto& [topic, partitions] : topics) {
        for (const std::int32_t partition : partitions) {
            addLagPartition(group, topic, partition);
        }
    }
}

// Sets the partition's leader, or why it has none; null then.
const PartitionInfo* findLagLeader(const SchemaRegistry& registry, const ClusterSnapshot& cluster,
                                   PartitionOffsets& offsets) {
    const TopicInfo* topic = cluster.topic(offsets.topic);
    const std::span known = topic != nullptr ? std::span(topic->partitions) : std::span<const PartitionInfo>();
    const auto partition = std::ranges::find(known, offsets.partition, &PartitionInfo::index);
    if (partition != known.end() && cluster.broker(partition->leader) != nullptr) {
        offsets.leader = partition->leader;
        return &*partition;
    }
    if (topic != nullptr && topic->errorCode != 0) {
        offsets.endProblem = registry.errorName(topic->errorCode);
        if (topic->errorCode == error_code::kTopicAuthorizationFailed && offsets.position() < 0) {
            offsets.errorCode = topic->errorCode;  // its commit is hidden too
        }
    } else if (partition != known.end()) {
        offsets.endProblem = registry.errorName(error_code::kLeaderNotAvailable);
    } else {
        offsets.endProblem = "the partition does not exist";
    }
    return nullptr;
}

}  // namespace

LagJob::LagJob(WorkbenchSession& session, GroupOffsetsOptions options, Done done)
    : SessionJob(session, std::move(done)), m_options(std::move(options)) {
    for (const std::string& name : m_options.groups) {
        if (m_places.try_emplace(name, m_groups.size()).second) {
            m_groups.emplace_back().group = name;
        }
    }
}

void LagJob::run() {
    if (!begin()) {
        return;
    }
    m_session.findHome(whenFound([this](const Endpoint& home) {
        m_home = home;
        m_untilNs = currentTime().steadyNs + std::chrono::nanoseconds(m_session.settings().timeout).count() / 2;
        if (const auto& snapshot = m_session.view().snapshot) {
            std::ranges::transform(snapshot->brokers, std::back_inserter(m_brokers), &BrokerInfo::endpoint);
        }
        startReading();
    }));
}

void LagJob::startReading() {
    for (GroupOffsets& group : m_groups) {
        group = {group.group, 0, {}, {}};
    }
    m_unlocated.clear();
    m_leaderEpochs.clear();
    m_isAskingReplicas = false;
    readCoordinators(m_options.groups);
}

void LagJob::readCoordinators(const std::vector<std::string>& groups) {
    // Without the session's metadata, which may be hours old.
    m_routes = std::make_shared<KnownRoutes>();
    m_routes->attach(m_session.settings(), {});
    const Read locate{coordinatorsPlan(TargetKind::GroupCoordinator, groups),
                      std::bind_front(&LagJob::takeCoordinators, this, groups)};
    read({locate}, [this] { readCommits(); });
}

void LagJob::takeCoordinators(const std::vector<std::string>& groups, const ReadParts& parts) {
    m_located.clear();
    for (std::size_t i = 0; i < parts.size(); ++i) {
        if (parts[i]) {
            m_routes->learnCoordinator({{groups[i]}, TargetKind::GroupCoordinator}, parts[i]->node);
            m_located.push_back(groups[i]);
        } else {
            groupFailed(groups[i], parts[i].error());
        }
    }
}

void LagJob::groupFailed(const std::string& name, const ReadError& error) {
    if (isCoordinatorTrouble(error.code) && !isLate()) {
        m_unlocated.push_back(name);
        return;
    }
    GroupOffsets& group = m_groups[m_places.at(name)];
    group.errorCode = error.error.id == MessageId::NoCommonVersion ? std::int16_t{0} : error.code;
    group.problem = lagProblemOf(error);
}

void LagJob::readCommits() {
    std::vector<Read> reads;
    for (const bool isShare : {true, false}) {
        std::vector<std::string> names;
        std::ranges::copy_if(m_located, std::back_inserter(names),
                             [&](const std::string& name) { return m_options.shareGroups.contains(name) == isShare; });
        reads.push_back(
            {committedOffsetsPlan(names, isShare), std::bind_front(&LagJob::takeCommits, this, names, isShare)});
    }
    read(reads, [this] {
        if (m_unlocated.empty()) {
            readTopics();
        } else {
            QTimer::singleShot(kLagRetryPause, m_session.pool(),
                               whileRunning([this] { readCoordinators(std::exchange(m_unlocated, {})); }));
        }
    });
}

void LagJob::takeCommits(const std::vector<std::string>& groups, bool isShare, const ReadParts& parts) {
    for (std::size_t i = 0; i < parts.size(); ++i) {
        GroupOffsets& group = m_groups[m_places.at(groups[i])];
        if (parts[i]) {
            group.partitions = committedOffsetsOf(parts[i]->node, isShare).partitions;
            addLagPartitions(group, m_options.alsoPartitions);
            addLagPartitions(group, m_options.assignedPartitions[group.group]);
        } else {
            groupFailed(groups[i], parts[i].error());
        }
    }
}

void LagJob::readTopics() {
    std::set<std::string> topics;
    for (const GroupOffsets& group : m_groups) {
        if (group.problem.empty()) {
            std::ranges::transform(group.partitions, std::inserter(topics, topics.end()), &PartitionOffsets::topic);
            std::ranges::copy(m_options.subscribedTopics[group.group], std::inserter(topics, topics.end()));
        }
    }
    std::vector<Read> reads;
    if (!topics.empty()) {
        reads.push_back({metadataPlan({topics.begin(), topics.end()}),
                         [this](const ReadParts& parts) { takeTopics(parts.front()); }});
    }
    read(reads, [this] { readEnds(); });
}

void LagJob::takeTopics(const ReadResult<ReadPart>& metadata) {
    for (GroupOffsets& group : m_groups) {
        for (const std::string& name : m_options.subscribedTopics[group.group]) {
            const TopicInfo* topic = metadata && group.problem.empty() ? metadata->cluster->topic(name) : nullptr;
            for (std::size_t i = 0; topic != nullptr && i < topic->partitions.size(); ++i) {
                addLagPartition(group, name, topic->partitions[i].index);
            }
        }
        for (PartitionOffsets& offsets : group.partitions) {
            if (!metadata) {
                offsets.endProblem = lagProblemOf(metadata.error());
                offsets.isEndUnanswered = true;
            } else if (const PartitionInfo* led = findLagLeader(m_session.registry(), *metadata->cluster, offsets)) {
                m_leaders[led->leader] = metadata->cluster->broker(led->leader)->endpoint;
                m_leaderEpochs[{offsets.topic, offsets.partition}] = led->leaderEpoch;
            }
        }
    }
    if (metadata) {
        takeReplicas(*metadata->sent->exchange);
    }
}

void LagJob::readEnds() {
    std::vector<Read> reads;
    for (const IsolationLevel isolation : {IsolationLevel::ReadUncommitted, IsolationLevel::ReadCommitted}) {
        if (isolation == IsolationLevel::ReadUncommitted || m_options.isReadingCommitted) {
            const ReadPlan plan = logEndsPlan(m_leaderEpochs, isolation);
            reads.push_back({plan, std::bind_front(&LagJob::takeEnds, this, plan.items, isolation)});
        }
    }
    read(reads, [this] { readReplicas(); });
}

// The items are in the order of their keys.
void LagJob::takeEnds(const ReadItems& items, IsolationLevel isolation, const ReadParts& parts) {
    const auto isRetriable = [this](const ReadResult<ReadPart>& end) {
        const ErrorCodeInfo* info = end ? nullptr : m_session.registry().errorCode(end.error().code);
        return info != nullptr && info->retriable;
    };
    if (std::ranges::any_of(parts, isRetriable) && restartAfterPause()) {
        return;
    }
    for (GroupOffsets& group : m_groups) {
        for (PartitionOffsets& offsets : group.partitions) {
            if (offsets.leader < 0) {
                continue;
            }
            const auto item =
                std::ranges::lower_bound(items, PartitionKey{offsets.topic, offsets.partition}, {}, &ReadItem::key);
            if (const auto& end = parts[static_cast<std::size_t>(item - items.begin())]) {
                std::int64_t& offset = isolation == IsolationLevel::ReadCommitted ? offsets.lastStable : offsets.logEnd;
                offset = timedOffsetOf(end->node).offset;
            } else {
                offsets.endProblem = lagProblemOf(end.error());
                offsets.isEndUnanswered = offsets.isEndUnanswered || end.error().sent == nullptr;
            }
        }
    }
}

void LagJob::readReplicas() {
    if (m_options.probes == nullptr) {
        finish(std::move(m_groups));
        return;
    }
    if (!m_replicas.hasShrunkIsr() || std::exchange(m_hasAskedReplicas, true)) {
        probeLogs();
        return;
    }
    const auto metadata = [](const ReadPlan::Context& at, const ReadItems&) {
        return existingTopicMetadataBody(at.registry, at.version, at.settings.schemas, {std::string(kOffsetsTopic)});
    };
    const auto minimums = [topics = m_replicas.topicsToDescribe()](const ReadPlan::Context& at, const ReadItems&) {
        return describeSettingsBody(at.registry, at.version, at.settings.schemas, config_resource::kTopic, topics,
                                    {std::string(kMinIsrSetting)});
    };
    const auto take = [this](const ReadParts& parts) {
        if (parts.front()) {
            takeReplicas(*parts.front()->sent->exchange);
        }
    };
    m_isAskingReplicas = true;
    read({{{api_key::kMetadata, {ReadItem()}, metadata}, take},
          {{api_key::kDescribeConfigs, {ReadItem()}, minimums}, take}},
         [this] { probeLogs(); });
}

void LagJob::takeReplicas(const Exchange& exchange) {
    m_replicas.take(m_session.registry(), exchange, m_session.settings().schemas, m_session.settings().limits);
    for (GroupOffsets& group : m_groups) {
        m_replicas.addTo(group);
    }
}

void LagJob::probeLogs() {
    ConnectionPool& pool = *m_session.pool();
    const ProbeContext context{.flow = m_session.flowContext(m_home),
                               .timeoutMs = m_session.settings().timeout.count(),
                               .isLate = std::bind_front(&LagJob::isLate, shared_from_this()),
                               .brokers = m_brokers,
                               .isReceiving = std::bind_front(&ConnectionPool::isReceiving, &pool)};
    LogProbeOptions options = *m_options.probes;
    options.mayFetch = options.mayFetch && !m_session.settings().noRecords;
    const auto pending = std::make_shared<PendingCommitFlow>(context, options, m_groups, currentTime().wallMs);
    const auto logs = std::make_shared<LogProbeFlow>(context, options, m_groups, m_leaders, currentTime().wallMs);
    const auto done = whileRunning([this, pending, logs, running = std::make_shared<int>(2)] {
        if (--*running > 0) {
            return;
        }
        ProbeMemory& memory = *m_options.probes->memory;
        memory.bytes += m_bytes + logs->bytes() + pending->bytes();
        m_groups = logs->outcome();
        for (GroupOffsets& group : m_groups) {
            memory.commits.addTo(group, currentTime().wallMs);
        }
        finish(std::move(m_groups));
    });
    runFlow(pool, pending, done);
    runFlow(pool, logs, done);
}

void LagJob::read(const std::vector<Read>& reads, const std::function<void()>& next) {
    if (reads.empty()) {
        next();
        return;
    }
    const auto running = std::make_shared<std::size_t>(reads.size());
    for (const Read& one : reads) {
        const auto done = [this, take = one.take, next, running, began = m_abandoned](const Result<ReadParts>& parts) {
            if (began != m_abandoned) {
                return;
            }
            if (!parts) {
                finish(std::unexpected(parts.error()));
                return;
            }
            take(*parts);
            if (began == m_abandoned && --*running == 0) {
                next();
            }
        };
        const auto job = std::make_shared<ReadJob>(m_session, one.plan, ReadOptions{.retryPeriod = {}}, m_routes,
                                                   whileRunning(done));
        job->setSender(std::bind_front(&LagJob::send, shared_from_this()));
        m_reads.push_back(job);
        job->run();
    }
}

void LagJob::send(SendRequest request, SendJob::Composer compose, const SendJob::Done& done) {
    const Endpoint broker = request.target.kind == TargetKind::Address ? request.target.address : m_home;
    if (const auto failed = m_failedBrokers.find(broker); failed != m_failedBrokers.end()) {
        QTimer::singleShot(0, m_session.pool(), [done, error = failed->second] { done(std::unexpected(error)); });
        return;
    }
    if (m_awaited.empty()) {
        ++m_rounds;
        watchForStall();
    }
    m_awaited[++m_requests] = broker;
    const auto received = whileRunning([this, broker, done, number = m_requests](const Result<SendResult>& result) {
        m_bytes += result ? result->exchange->requestBytes() + result->exchange->responseBytes() : 0;
        if (m_awaited.erase(number) == 0) {
            return;
        }
        if (!result) {
            brokerFailed(broker, result.error());
        } else if (const auto& lost = result->exchange->failure) {
            brokerFailed(broker, lost->error);
        }
        done(result);
    });
    request.target.kind = TargetKind::Address;
    request.target.address = broker;
    const auto job = std::make_shared<SendJob>(m_session, std::move(request), received);
    job->setComposer(std::move(compose));
    job->assumeCoordinatorTopics();
    job->run();
}

void LagJob::brokerFailed(const Endpoint& broker, const Error& error) {
    const bool isLost = error.id == MessageId::ConnectionClosed || error.id == MessageId::ReauthenticationFailed;
    if (m_isAskingReplicas || (isLost && restartAfterPause())) {
        return;
    }
    if (m_brokers.size() > 1 && error.id != MessageId::NoCommonVersion && error.id != MessageId::Cancelled) {
        m_failedBrokers.emplace(broker, error);
        avoid(broker);
    }
}

void LagJob::watchForStall() {
    const auto check = [this, round = m_rounds] {
        if (round != m_rounds || m_awaited.empty() || m_brokers.size() < 2 || isLate()) {
            return;
        }
        const auto isReceiving = [this](const auto& entry) { return m_session.pool()->isReceiving(entry.second); };
        if (std::ranges::any_of(m_awaited, isReceiving)) {
            watchForStall();
        } else {
            avoid(Endpoint(m_awaited.begin()->second));
        }
    };
    QTimer::singleShot(kLagStalledAfter, m_session.pool(), whileRunning(check));
}

// The next broker that has not failed stands in for the one that gets the look-ups.
void LagJob::avoid(const Endpoint& broker) {
    if (broker == m_home) {
        const auto at = static_cast<std::size_t>(std::ranges::find(m_brokers, m_home) - m_brokers.begin());
        for (std::size_t step = m_brokers.size(); step > 0; --step) {
            const Endpoint& other = m_brokers[(at + step) % m_brokers.size()];
            m_home = m_failedBrokers.contains(other) ? m_home : other;
        }
    }
    abandonReads();
    startReading();
}

bool LagJob::restartAfterPause() {
    if (m_restarts == kMaxLagRestarts || isLate()) {
        return false;
    }
    ++m_restarts;
    abandonReads();
    QTimer::singleShot(kLagRetryPause, m_session.pool(), whileRunning([this] { startReading(); }));
    return true;
}

// Their requests stay in flight, because giving one up would cost its connection.
void LagJob::abandonReads() {
    ++m_abandoned;
    m_awaited.clear();
    for (const std::weak_ptr<Job>& read : std::exchange(m_reads, {})) {
        if (const auto running = read.lock()) {
            running->cancel();
        }
    }
}

}  // namespace brokerscope
