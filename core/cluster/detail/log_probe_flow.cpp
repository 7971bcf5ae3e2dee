#include "core/cluster/detail/log_probe_flow.h"

#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/schema/api_keys.h"

namespace brokerscope {
namespace {

constexpr std::int16_t kMinProbeFetchVersion = 4;
// A broker returns whole batches, and one above the partition's limit only for the first partition with records.
constexpr std::uint64_t kFirstProbeBytes = 4'096;
constexpr std::uint64_t kMaxProbeBytes = 2'097'152;
constexpr unsigned kProbeGrowthBits = 3;  // eight times as much for each attempt
constexpr std::uint64_t kMaxProbeResponseBytes = 8'388'608;

std::uint64_t probeBytes(const ProbeFetch& fetch) {
    return std::min(kMaxProbeBytes, kFirstProbeBytes << (kProbeGrowthBits * static_cast<unsigned>(fetch.attempts)));
}

Result<ValueDraft> probeFetchBody(const GroupLagFlow::Context& context, int version,
                                  const std::map<TopicAndPartition, ProbeFetch>& fetches) {
    auto body = newRequestBody(context.registry, api_key::kFetch, version, context.choice);
    if (!body) {
        return body;
    }
    DraftStruct& root = body->root;
    std::vector<DraftStruct> topics;
    for (auto fetch = fetches.begin(); fetch != fetches.end();) {
        const std::string& name = fetch->first.first;
        DraftStruct& topic = topics.emplace_back(newElement(root, "Topics"));
        std::vector<DraftStruct> partitions;
        for (; fetch != fetches.end() && fetch->first.first == name; ++fetch) {
            DraftStruct& partition = partitions.emplace_back(newElement(topic, "Partitions"));
            setField(partition, "Partition", std::int64_t{fetch->first.second});
            setField(partition, "FetchOffset", fetch->second.offset);
            setField(partition, "PartitionMaxBytes", static_cast<std::int64_t>(probeBytes(fetch->second)));
        }
        setField(topic, "Topic", DraftText{name});
        setField(topic, "Partitions", arrayOf(std::move(partitions)));
    }
    setField(root, "ReplicaId", std::int64_t{-1});
    setField(root, "MaxBytes", std::int64_t{kMaxProbeResponseBytes});
    setField(root, "IsolationLevel", std::int64_t{fetches.begin()->second.readsCommitted ? 1 : 0});
    setField(root, "Topics", arrayOf(std::move(topics)));
    return body;
}

}  // namespace

LogProbeFlow::LogProbeFlow(GroupLagFlow::Context context, LogProbeOptions options, std::vector<GroupOffsets> groups,
                           std::map<std::int32_t, Endpoint> leaders)
    : m_context(std::move(context))
    , m_options(std::move(options))
    , m_groups(std::move(groups))
    , m_leaders(std::move(leaders))
    , m_probes(m_context.registry, m_context.choice, m_context.limits) {}

FlowStep LogProbeFlow::start() {
    Lookups starts;
    for (const GroupOffsets& group : m_groups) {
        const auto times = m_options.pastTimes.find(group.group);
        for (const PartitionOffsets& partition : group.partitions) {
            if (times != m_options.pastTimes.end() && partition.logEnd >= 0 && m_leaders.contains(partition.leader)) {
                m_partitions.push_back({&partition, &times->second});
                starts[partition.leader][{partition.topic, partition.partition}].insert(kEarliestOffset);
            }
        }
    }
    planLookups(starts);
    return next();
}

void LogProbeFlow::planLookups(const Lookups& lookups) {
    for (const auto& [leader, partitions] : lookups) {
        const std::size_t first = m_requests.size();
        for (const auto& [partition, timestamps] : partitions) {
            while (m_requests.size() < first + timestamps.size()) {
                m_requests.push_back({.leader = leader});
            }
            std::size_t at = first;
            for (const std::int64_t timestamp : timestamps) {
                m_requests[at++].lookups[partition.first].push_back(
                    {.partition = partition.second, .timestamp = timestamp});
            }
        }
    }
}

void LogProbeFlow::planFetches() {
    const std::uint64_t budget = std::min(kMaxProbeResponseBytes, m_options.maxBytes - m_fetchedBytes);
    std::map<std::pair<std::int32_t, bool>, Request> requests;  // by leader and isolation
    std::uint64_t plannedBytes = 0;
    for (const auto& [partition, times] : m_partitions) {
        if (plannedBytes >= budget) {
            break;
        }
        if (const auto fetch = m_probes.nextFetch(*partition)) {
            Request& request = requests[{partition->leader, fetch->readsCommitted}];
            request.leader = partition->leader;
            if (request.fetches.try_emplace({partition->topic, partition->partition}, *fetch).second) {
                plannedBytes += probeBytes(*fetch);
            }
        }
    }
    for (auto& [key, request] : requests) {
        m_requests.push_back(std::move(request));
    }
}

void LogProbeFlow::planPastEnds() {
    std::ranges::stable_partition(m_partitions, [](const Probed& one) { return one.offsets->lag() > 0; });
    Lookups lookups;
    std::size_t count = 0;
    for (const auto& [partition, times] : m_partitions) {
        if (count < m_options.maxLookups && partition->logEnd > 0) {
            std::set<std::int64_t>& wanted = lookups[partition->leader][{partition->topic, partition->partition}];
            const std::size_t before = wanted.size();
            wanted.insert(times->begin(), times->end());
            count += wanted.size() - before;
        }
    }
    planLookups(lookups);
}

FlowStep LogProbeFlow::next() {
    if (m_requests.empty() && !m_hasPlannedPastEnds && m_fetchedBytes < m_options.maxBytes) {
        planFetches();
    }
    if (m_requests.empty() && !std::exchange(m_hasPlannedPastEnds, true)) {
        planPastEnds();
    }
    if (!m_requests.empty() && !m_context.isLate()) {
        return flow_step::Prepare{m_leaders.at(m_requests.front().leader)};
    }
    for (GroupOffsets& group : m_groups) {
        if (m_options.pastTimes.contains(group.group)) {
            m_probes.addLogs(group);
        }
    }
    return flow_step::Done{};
}

FlowStep LogProbeFlow::giveUpLeader(const std::string& reason) {
    const std::int32_t leader = m_requests.front().leader;
    for (const auto& [partition, times] : m_partitions) {
        if (partition->leader == leader) {
            m_probes.setProblem({partition->topic, partition->partition}, reason);
        }
    }
    std::erase_if(m_partitions, [leader](const Probed& one) { return one.offsets->leader == leader; });
    std::erase_if(m_requests, [leader](const Request& one) { return one.leader == leader; });
    return next();
}

FlowStep LogProbeFlow::prepared(const PreparedResult& result) {
    if (!result) {
        return giveUpLeader(result.error().text());
    }
    const Request& request = m_requests.front();
    const bool isFetch = !request.fetches.empty();
    const std::int16_t api = isFetch ? api_key::kFetch : api_key::kListOffsets;
    std::int16_t version = ownRequestVersion(m_context.registry, result->get(), api, m_context.choice);
    if (isFetch) {
        if (version < kMinProbeFetchVersion) {
            return giveUpLeader("its leader does not support Fetch v4");
        }
        version = std::min(version, kMaxProbeFetchVersion);
    }
    auto body = isFetch
                    ? probeFetchBody(m_context, version, request.fetches)
                    : listOffsetsBody(m_context.registry, version, m_context.choice, IsolationLevel::ReadUncommitted,
                                      request.lookups, kEarliestOffset, m_context.timeoutMs);
    if (!body) {
        return giveUpLeader(body.error().text());
    }
    return flow_step::Ask{m_leaders.at(request.leader), api, version, std::move(*body)};
}

FlowStep LogProbeFlow::answered(const AnsweredResult& result) {
    if (const auto failure = failureOf(result)) {
        return giveUpLeader(failure->text());
    }
    if (!m_requests.front().fetches.empty()) {
        m_fetchedBytes += (*result)->responseBytes();
    }
    m_requests.pop_front();
    m_probes.take(**result);
    return next();
}

}  // namespace brokerscope
