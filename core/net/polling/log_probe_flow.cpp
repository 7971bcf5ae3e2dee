#include "core/net/polling/log_probe_flow.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/request_body.h"
#include "core/exchange/request_frame.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/schema/definitions/api_keys.h"

namespace brokerscope {
namespace {

constexpr std::uint64_t kMaxCheapBatchBytes = 65'536;
constexpr std::size_t kMaxDescribedTransactions = 500;  // of each coordinator
constexpr std::int64_t kHiddenTransactionsPauseMs = 300'000;
constexpr int kEarliestLocalSince = 8;  // of ListOffsets; Apache Kafka has no tiered storage without it
constexpr int kMaxLookupRounds = 3;
constexpr std::int64_t kLookupRetryNs = 500'000'000;  // times the number of rounds so far

Result<ValueDraft> bodyWithTexts(const FlowContext& context, std::int16_t apiKey, int version, std::string_view field,
                                 const std::vector<std::string>& texts) {
    auto body = newRequestBody(context.registry, apiKey, version, context.choice);
    if (body) {
        setField(body->root, field, arrayOfTexts(texts));
    }
    return body;
}

}  // namespace

LogProbeFlow::LogProbeFlow(ProbeContext context, LogProbeOptions options, std::vector<GroupOffsets> groups,
                           std::map<std::int32_t, Endpoint> leaders, std::int64_t nowMs)
    : ProbeFlow(std::move(context), options)
    , m_options(std::move(options))
    , m_groups(std::move(groups))
    , m_leaders(std::move(leaders))
    , m_nowMs(nowMs)
    , m_probes(m_context.registry, m_context.choice, m_context.limits, m_options.memory, nowMs) {}

void LogProbeFlow::planRound() {
    if (!std::exchange(m_hasPlannedLookups, true)) {
        selectPartitions();
        planLookups();
        planLookupsByTime();
    }
    if (std::exchange(m_hasRejection, false) && m_lookupRounds < kMaxLookupRounds && !m_probing.isLate()) {
        pause(m_lookupRounds * kLookupRetryNs, [this] { planLookupsByTime(); });
    }
    if (!isWaiting() && !m_hasPlannedTransactions && m_options.mayFetch && !m_probing.isLate() && !isThrottled()) {
        planFetches();
    }
    if (!isWaiting() && !std::exchange(m_hasPlannedTransactions, true)) {
        planTransactions();
    }
    for (GroupOffsets& group : m_groups) {
        if (!isWaiting() && m_options.pastTimes.contains(group.group)) {
            m_probes.addLogs(group, omission());
        }
    }
}

void LogProbeFlow::stalled() {
    if (m_hasPlannedTransactions) {
        abandon();
    }
}

std::string LogProbeFlow::omission() const {
    if (!m_options.mayFetch) {
        return "reading records is turned off";
    }
    if (isThrottled()) {
        return "the record was not fetched, because a broker throttles this client";
    }
    return m_probing.isLate() ? "the record was not fetched within half of the timeout"
                              : "the record was not fetched, to save traffic";
}

void LogProbeFlow::selectPartitions() {
    for (const GroupOffsets& group : m_groups) {
        const auto times = m_options.pastTimes.find(group.group);
        const auto records = m_options.records.find(group.group);
        for (const PartitionOffsets& one : group.partitions) {
            if (times != m_options.pastTimes.end() && one.logEnd >= 0 && m_leaders.contains(one.leader)) {
                const bool isSuspect =
                    records != m_options.records.end() && records->second.contains({one.topic, one.partition});
                const bool isWanted = isSuspect || m_options.wholeGroups.contains(group.group);
                // The ages of a group's first few partitions are not worth the whole budget.
                const std::uint64_t share =
                    m_options.maxBytes / (isSuspect ? records->second.size() : group.partitions.size());
                m_partitions.push_back({&one, &times->second, isWanted, std::max(share, kMaxCheapBatchBytes)});
            }
        }
    }
    const auto hasLag = [](const Probed& one) { return one.offsets->lag().value_or(one.offsets->logEnd) > 0; };
    std::ranges::stable_partition(m_partitions, hasLag);
    std::ranges::stable_partition(m_partitions, &Probed::isRecordWanted);
    if (std::cmp_less_equal(std::ranges::count_if(m_partitions, hasLag), m_options.maxOtherRecords)) {
        for (Probed& one : m_partitions) {
            one.isRecordWanted = true;
        }
    }
}

void LogProbeFlow::planLookups() {
    std::map<std::int32_t, OffsetsWanted> starts;  // by leader
    std::map<std::int32_t, OffsetsWanted> localStarts;
    std::set<TopicAndPartition> mayBeFetched;
    std::size_t count = 0;
    for (const Probed& one : m_partitions) {
        const PartitionOffsets& offsets = *one.offsets;
        const TopicAndPartition place{offsets.topic, offsets.partition};
        const auto [times, isNew] = m_times.try_emplace({offsets.leader, place});
        if (isNew) {
            starts[offsets.leader][offsets.topic].push_back({offsets.partition});
        }
        const bool wantsRecords =
            (one.isRecordWanted && offsets.position() < offsets.logEnd) || !m_options.inspections.empty();
        if (m_options.mayFetch && wantsRecords && mayBeFetched.insert(place).second) {
            localStarts[offsets.leader][offsets.topic].push_back({offsets.partition});
        }
        if (count < m_options.maxLookups && offsets.logEnd > 0) {
            const std::size_t before = times->second.size();
            times->second.insert(one.pastTimes->begin(), one.pastTimes->end());
            count += times->second.size() - before;
        }
    }
    for (auto& [leader, wanted] : starts) {
        listOffsets(leader, std::move(wanted), kEarliestOffset);
    }
    for (auto& [leader, wanted] : localStarts) {
        listOffsets(leader, std::move(wanted), kEarliestLocalOffset);
    }
}

// A partition may appear only once in a request.
void LogProbeFlow::planLookupsByTime() {
    ++m_lookupRounds;
    std::map<std::pair<std::int32_t, std::size_t>, std::pair<OffsetsWanted, std::size_t>>
        requests;  // by leader and turn
    for (const auto& [place, times] : m_times) {
        const auto& [leader, partition] = place;
        std::size_t turn = 0;
        for (const std::int64_t timeMs : times) {
            if (m_probes.hasLookup(partition, timeMs)) {
                continue;
            }
            auto& [wanted, size] = requests[{leader, turn++}];
            wanted[partition.first].push_back({.partition = partition.second, .timestamp = timeMs});
            if (++size % kMaxLookupsByTime == 0) {
                listOffsets(leader, std::exchange(wanted, {}), kEarliestOffset);
            }
        }
    }
    for (auto& [key, request] : requests) {
        if (!request.first.empty()) {
            listOffsets(key.first, std::move(request.first), kEarliestOffset);
        }
    }
}

void LogProbeFlow::listOffsets(std::int32_t leader, OffsetsWanted wanted, std::int64_t timestamp) {
    const auto body = [this, wanted = std::move(wanted), timestamp](int version) -> Result<ValueDraft> {
        if (timestamp == kEarliestLocalOffset && version < kEarliestLocalSince) {
            return failure(MessageId::NoCommonVersion);
        }
        return listOffsetsBody(m_context.registry, version, m_context.choice, IsolationLevel::ReadUncommitted, wanted,
                               timestamp, m_probing.timeoutMs);
    };
    addProbe(m_leaders.at(leader), api_key::kListOffsets, body, timestamp == kEarliestLocalOffset);
}

// The oldest unread record comes first.
std::optional<ProbeFetch> LogProbeFlow::nextFetch(const Probed& one) {
    const PartitionOffsets& offsets = *one.offsets;
    auto fetch = one.isRecordWanted ? m_probes.nextFetch(offsets) : std::nullopt;
    if (fetch && fetch->expectedBytes > one.maxBatchBytes) {
        fetch.reset();
    }
    const auto end = m_options.inspections.upper_bound({offsets.topic, offsets.partition, INT64_MAX});
    for (auto next = m_options.inspections.lower_bound({offsets.topic, offsets.partition, 0}); !fetch && next != end;
         ++next) {
        fetch = m_probes.nextInspection(*next);
    }
    return fetch;
}

void LogProbeFlow::planFetches() {
    std::uint64_t budget =
        std::min(kMaxProbeResponseBytes, m_options.maxBytes - std::min(m_options.maxBytes, m_fetchedBytes));
    std::map<std::pair<std::int32_t, bool>, std::map<TopicAndPartition, ProbeFetch>>
        requests;  // by leader and isolation
    for (const Probed& one : m_partitions) {
        if (const auto fetch = nextFetch(one); fetch && fetch->expectedBytes <= budget) {
            auto& fetches = requests[{one.offsets->leader, fetch->readsCommitted}];
            if (fetches.try_emplace({one.offsets->topic, one.offsets->partition}, *fetch).second) {
                budget -= fetch->expectedBytes;
            }
        }
    }
    for (auto& [key, fetches] : requests) {
        addProbe(m_leaders.at(key.first), api_key::kFetch,
                 [this, wanted = std::move(fetches)](int version) { return probeFetchBody(version, wanted); });
    }
}

// A user without DESCRIBE on transactional ids gets empty lists, and the brokers log each denial.
void LogProbeFlow::planTransactions() {
    const auto isHeld = [this](const Probed& one) { return m_probes.isHeldByTransaction(*one.offsets); };
    if (m_nowMs < m_options.memory->transactionsHiddenUntilMs || std::ranges::none_of(m_partitions, isHeld)) {
        return;
    }
    m_options.memory->transactionsHiddenUntilMs = m_nowMs + kHiddenTransactionsPauseMs;
    for (const Endpoint& broker : m_probing.brokers) {
        addProbe(broker, api_key::kListTransactions, [this](int version) {
            return bodyWithTexts(m_context, api_key::kListTransactions, version, "StateFilters", {"Ongoing"});
        });
    }
}

void LogProbeFlow::describeTransactions(const Endpoint& coordinator, const Exchange& list) {
    const NodeRef body = responseBody(list);
    std::vector<std::string> ids;
    for (const NodeRef& state : elementsField(body, "transactionStates")) {
        if (ids.size() < kMaxDescribedTransactions) {
            ids.push_back(textField(state, "transactionalId").value_or(""));
        }
    }
    if (!ids.empty()) {
        m_options.memory->transactionsHiddenUntilMs = 0;
        addProbe(coordinator, api_key::kDescribeTransactions, [this, ids = std::move(ids)](int version) {
            return bodyWithTexts(m_context, api_key::kDescribeTransactions, version, "TransactionalIds", ids);
        });
    }
}

void LogProbeFlow::addProbe(const Endpoint& broker, std::int16_t apiKey, MakeBody makeBody, bool mayBeUnsupported) {
    const auto fail = [this, broker, mayBeUnsupported](const TransportError& error, bool isOfBody) {
        if (!isOfBody || !mayBeUnsupported) {
            giveUp(broker, error.text());
        }
    };
    probe({.broker = broker,
           .apiKey = apiKey,
           .body = std::move(makeBody),
           .take = std::bind_front(&LogProbeFlow::take, this, broker),
           .fail = fail});
}

void LogProbeFlow::take(const Endpoint& broker, const Exchange& exchange) {
    if (exchange.apiKey == api_key::kListTransactions) {
        describeTransactions(broker, exchange);
    } else {
        m_fetchedBytes += exchange.apiKey == api_key::kFetch ? exchange.responseBytes() : 0;
        m_probes.take(exchange);
        m_hasRejection = m_hasRejection ||
                         (exchange.apiKey == api_key::kListOffsets &&
                          std::ranges::contains(exchange.errors.findings, kRejectedLookupCode, &ErrorFinding::code));
    }
}

void LogProbeFlow::giveUp(const Endpoint& broker, const std::string& reason) {
    for (const Probed& one : m_partitions) {
        if (!m_hasPlannedTransactions && m_leaders.at(one.offsets->leader) == broker) {
            m_probes.setProblem({one.offsets->topic, one.offsets->partition}, reason);
        }
    }
}

}  // namespace brokerscope
