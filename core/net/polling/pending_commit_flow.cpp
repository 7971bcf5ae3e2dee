#include "core/net/polling/pending_commit_flow.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/groups/offsets/offset_fetch.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/storage/consumer_offsets/group_type.h"

namespace brokerscope {
namespace {

constexpr std::int64_t kHiddenOffsetsTopicPauseMs = 300'000;
constexpr std::uint64_t kMinPendingCommitBytes = 65'536;  // even beyond the budget
constexpr int kMaxBatchesPerRound = 16;
constexpr int kMinStableOffsetVersion = 2;  // of ListOffsets (KIP-98)

}  // namespace

PendingCommitFlow::PendingCommitFlow(ProbeContext context, const LogProbeOptions& options,
                                     const std::vector<GroupOffsets>& groups, std::int64_t nowMs)
    : ProbeFlow(std::move(context), options)
    , m_memory(options.memory)
    , m_maxBytes(std::max(options.maxBytes, kMinPendingCommitBytes))
    , m_nowMs(nowMs) {
    for (const GroupOffsets& group : groups) {
        if (group.problem.empty()) {
            m_groups.push_back(group.group);
        }
    }
}

void PendingCommitFlow::planRound() {
    while (!isWaiting() && m_stage != Stage::Done && !m_groups.empty() &&
           m_nowMs >= m_memory->offsetsTopicHiddenUntilMs) {
        planFetches();
        if (!isWaiting()) {
            planStage();
        }
    }
}

void PendingCommitFlow::planStage() {
    switch (std::exchange(m_stage, static_cast<Stage>(static_cast<int>(m_stage) + 1))) {
        case Stage::Metadata:
            return planMetadata();
        case Stage::Offsets:
            return planOffsets();
        case Stage::Producers:
            return planProducers();
        case Stage::StableOffsets:
            return planStableOffsets();
        default:
            return planTransactionalIds();
    }
}

void PendingCommitFlow::stalled() {
    m_memory->offsetsLeaders.clear();
    m_stage = Stage::Done;
    abandon();
}

void PendingCommitFlow::planMetadata() {
    const auto& leaders = m_memory->offsetsLeaders;
    if (leaders.empty() || !std::ranges::all_of(leaders, [](const auto& leader) { return leader.has_value(); })) {
        addProbe(m_context.home, api_key::kMetadata, [this](int version) {
            return existingTopicMetadataBody(m_context.registry, version, m_context.choice,
                                             {std::string(kOffsetsTopic)});
        });
    }
}

void PendingCommitFlow::planOffsets() {
    const auto& leaders = m_memory->offsetsLeaders;
    if (leaders.empty()) {
        return;
    }
    for (const std::string& group : m_groups) {
        const std::int32_t partition = groupPartition(group, static_cast<std::int32_t>(leaders.size()));
        if (const std::optional<Endpoint>& leader = leaders[static_cast<std::size_t>(partition)]) {
            m_partitions[*leader].insert(partition);
        }
    }
    for (const auto& [leader, partitions] : m_partitions) {
        OffsetsWanted wanted;
        for (const std::int32_t partition : partitions) {
            wanted[std::string(kOffsetsTopic)].push_back({.partition = partition});
        }
        for (const IsolationLevel isolation : {IsolationLevel::ReadUncommitted, IsolationLevel::ReadCommitted}) {
            addProbe(leader, api_key::kListOffsets, [this, wanted, isolation](int version) {
                return version >= kMinStableOffsetVersion
                           ? listOffsetsBody(m_context.registry, version, m_context.choice, isolation, wanted,
                                             kLatestOffset, m_probing.timeoutMs)
                           : failure(MessageId::Other, {"the broker has no transactions"});
            });
        }
    }
}

// A broker returns one whole batch, however few bytes are asked for, but only of the first partition.
void PendingCommitFlow::planFetches() {
    int count = 0;
    const auto planPartition = [&](const Endpoint& leader, std::int32_t partition) {
        for (const std::int64_t offset : m_memory->commits.wantedBatches(partition)) {
            if (count == kMaxBatchesPerRound || bytes() >= m_maxBytes || m_probing.isLate() || isThrottled()) {
                return;
            }
            if (!m_fetched.insert({partition, offset}).second) {
                continue;
            }
            ++count;
            addProbe(leader, api_key::kFetch, [this, partition, offset](int version) {
                const ProbeFetch fetch{.offset = offset, .readsCommitted = false, .bytes = 1};
                return probeFetchBody(version, {{{std::string(kOffsetsTopic), partition}, fetch}});
            });
        }
    };
    for (const auto& [leader, partitions] : m_partitions) {
        for (const std::int32_t partition : partitions) {
            planPartition(leader, partition);
        }
    }
}

void PendingCommitFlow::planProducers() {
    for (const auto& [leader, partitions] : m_partitions) {
        std::set<std::int32_t> held = partitions;
        std::erase_if(held, [this](std::int32_t partition) { return !m_memory->commits.mayHideOthers(partition); });
        if (held.empty()) {
            continue;
        }
        addProbe(leader, api_key::kDescribeProducers, [this, held](int version) {
            auto body = newRequestBody(m_context.registry, api_key::kDescribeProducers, version, m_context.choice);
            if (body) {
                DraftStruct topic = newElement(body->root, "Topics");
                setField(topic, "Name", DraftText{std::string(kOffsetsTopic)});
                setField(topic, "PartitionIndexes", arrayOfNumbers({held.begin(), held.end()}));
                setField(body->root, "Topics", arrayOfOne(std::move(topic)));
            }
            return body;
        });
    }
}

// The leader of a group's partition is its coordinator.
void PendingCommitFlow::planStableOffsets() {
    const auto probe = [this](const Endpoint& leader, const auto& written) {
        if (std::ranges::count(m_groups, written.first) > 0) {
            addProbe(leader, api_key::kOffsetFetch, [this, written](int version) {
                return stableOffsetsBody(m_context.registry, version, m_context.choice, written.first, written.second);
            });
        }
    };
    for (const auto& [leader, partitions] : m_partitions) {
        for (const std::int32_t partition : partitions) {
            for (const auto& written : m_memory->commits.writtenOffsets(partition)) {
                probe(leader, written);
            }
        }
    }
}

void PendingCommitFlow::planTransactionalIds() {
    const std::vector<std::int64_t> producers = m_memory->commits.takeUnnamedProducers(m_nowMs);
    if (producers.empty()) {
        return;
    }
    for (const Endpoint& broker : m_probing.brokers) {
        addProbe(broker, api_key::kListTransactions, [this, producers](int version) {
            auto body = newRequestBody(m_context.registry, api_key::kListTransactions, version, m_context.choice);
            if (body) {
                auto ids = std::make_unique<DraftArray>();
                ids->elements.assign(producers.begin(), producers.end());
                setField(body->root, "ProducerIdFilters", std::move(ids));
            }
            return body;
        });
    }
}

void PendingCommitFlow::addProbe(const Endpoint& broker, std::int16_t apiKey, MakeBody makeBody) {
    const auto fail = [this](const TransportError&, bool isOfBody) {
        if (!isOfBody) {
            m_memory->offsetsLeaders.clear();
        }
    };
    probe({.broker = broker,
           .apiKey = apiKey,
           .body = std::move(makeBody),
           .take = std::bind_front(&PendingCommitFlow::take, this),
           .fail = fail});
}

void PendingCommitFlow::take(const Exchange& exchange) {
    if (exchange.apiKey == api_key::kMetadata) {
        takeMetadata(exchange);
        return;
    }
    m_memory->commits.take(m_context.registry, exchange, m_context.choice, m_context.limits);
    if (exchange.apiKey == api_key::kOffsetFetch) {
        return;  // its errors are about the group's topics
    }
    for (const ErrorFinding& error : exchange.errors.findings) {
        m_memory->offsetsLeaders.clear();
        if (error.code == error_code::kTopicAuthorizationFailed) {
            m_memory->offsetsTopicHiddenUntilMs = m_nowMs + kHiddenOffsetsTopicPauseMs;
        }
    }
}

void PendingCommitFlow::takeMetadata(const Exchange& exchange) {
    const ClusterSnapshot cluster = snapshotFromMetadata(responseBody(exchange));
    const TopicInfo* topic = cluster.topic(kOffsetsTopic);
    m_memory->offsetsLeaders.clear();
    if (topic == nullptr || topic->partitions.empty()) {
        m_memory->offsetsTopicHiddenUntilMs = m_nowMs + kHiddenOffsetsTopicPauseMs;
        return;
    }
    for (const PartitionInfo& partition : topic->partitions) {
        const BrokerInfo* leader = cluster.broker(partition.leader);
        m_memory->offsetsLeaders.push_back(leader != nullptr ? std::optional(leader->endpoint) : std::nullopt);
    }
}

}  // namespace brokerscope
