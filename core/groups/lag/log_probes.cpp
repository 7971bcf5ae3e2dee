#include "core/groups/lag/log_probes.h"

#include "core/exchange/brokers/node_values.h"
#include "core/groups/lag/progress_verdicts.h"
#include "core/groups/offsets/listed_offsets.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"

namespace brokerscope {
namespace {

constexpr int kMaxSearchFetches = 8;
constexpr int kMaxFetchAttempts = 6;  // at one offset
constexpr std::int64_t kDeniedFetchPauseMs = 300'000;
constexpr std::int64_t kStoredBatchesMs = 300'000;  // after their last use
constexpr std::uint64_t kMaxStoredBatchBytes = 134'217'728;
constexpr std::uint64_t kMaxProbedBatchBytes = 8'388'608;  // a larger one comes when its partition is the first
// A recording shows by this size that a Fetch was an inspection.
constexpr std::int64_t kInspectionBytes = 200'001;

std::vector<AbortedTransaction> abortedTransactionsIn(const NodeRef& partition) {
    std::vector<AbortedTransaction> aborted;
    for (const NodeRef& one : elementsField(partition, "abortedTransactions")) {
        aborted.push_back({integerField(one, "producerId", -1), integerField(one, "firstOffset", -1)});
    }
    return aborted;
}

std::map<TopicAndPartition, NodeRef> partitionNodes(const NodeRef& message, std::string_view topics) {
    std::map<TopicAndPartition, NodeRef> nodes;
    for (const NodeRef& topic : elementsField(message, topics)) {
        const std::string name = textField(topic, "name").value_or(textField(topic, "topic").value_or(""));
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            const std::int64_t index =
                integerField(partition, "partitionIndex", integerField(partition, "partition", -1));
            nodes.emplace(TopicAndPartition(name, static_cast<std::int32_t>(index)), partition);
        }
    }
    return nodes;
}

std::vector<TopicAndPartition> partitionsInTransaction(const NodeRef& state) {
    std::vector<TopicAndPartition> partitions;
    for (const NodeRef& topic : elementsField(state, "topics")) {
        for (const std::int32_t partition : integersField(topic, "partitions")) {
            partitions.emplace_back(textField(topic, "topic").value_or(""), partition);
        }
    }
    return partitions;
}

}  // namespace

bool PartitionLog::hasFutureTimestamp(std::int64_t timeMs) const {
    return newestTimestamp >= timeMs + kTimestampToleranceMs;
}

// The latest look-up in a recording of an earlier release is 30 s before its reading.
bool PartitionLog::hasFreshTimestamp(std::int64_t timeMs) const {
    constexpr std::int64_t kMaxLookupAgeMs = 35'000;
    const auto future = pastEnds.lower_bound(timeMs);
    if (future == pastEnds.begin() || hasFutureTimestamp(timeMs)) {
        return false;
    }
    const std::int64_t lookupMs = std::min(std::prev(future)->first, timeMs - kTimestampToleranceMs);
    return timeMs - lookupMs <= kMaxLookupAgeMs && newestTimestamp >= lookupMs;
}

LogProbes::LogProbes(const SchemaRegistry& registry, SchemaChoice choice, const Limits& limits,
                     std::shared_ptr<ProbeMemory> memory, std::int64_t nowMs)
    : m_registry(registry), m_choice(std::move(choice)), m_limits(limits), m_memory(std::move(memory)), m_nowMs(nowMs) {
    std::uint64_t bytes = 0;
    for (auto& [partition, log] : m_memory->logs) {
        const std::int64_t sinceMs = bytes < kMaxStoredBatchBytes ? m_nowMs - kStoredBatchesMs : INT64_MAX;
        bytes += log.stable.dropUnused(sinceMs) + log.unstable.dropUnused(sinceMs);
    }
}

void LogProbes::take(const Exchange& exchange) {
    if (exchange.apiKey == api_key::kDescribeTransactions) {
        takeTransactions(bodyOf(responseTree(m_registry, exchange, m_choice, m_limits)));
    }
    const bool isFetch = exchange.apiKey == api_key::kFetch && exchange.apiVersion <= kMaxProbeFetchVersion;
    if (!isFetch && exchange.apiKey != api_key::kListOffsets) {
        return;
    }
    const NodeRef request = bodyOf(requestTree(m_registry, exchange, m_choice, m_limits));
    if (integerField(request, "minBytes", 0) > 0) {
        return;  // a topic is being read
    }
    const bool isThrottled = isFetch && exchange.throttleMs > 0;  // the broker then leaves out the partitions
    const NodeRef response = bodyOf(responseTree(m_registry, exchange, m_choice, m_limits));
    const auto results = partitionNodes(response, isFetch ? "responses" : "topics");
    for (const auto& [partition, asked] : partitionNodes(request, "topics")) {
        const std::int64_t timestamp = integerField(asked, "timestamp", 0);
        if (timestamp == kLatestOffset) {
            continue;
        }
        Log& log = m_logs[partition];
        const auto result = results.find(partition);
        if (isThrottled && result == results.end()) {
            continue;
        }
        if (integerField(asked, "partitionMaxBytes", 0) == kInspectionBytes) {
            takeInspection(log, asked, result != results.end() ? result->second : NodeRef());
        } else if (result == results.end()) {
            log.problem = "the partition is missing from the response";
        } else if (const auto error = static_cast<std::int16_t>(integerField(result->second, "errorCode", 0))) {
            if (error != kRejectedLookupCode || isFetch || timestamp < 0) {
                log.problem = m_registry.errorName(error);
            }
            if (error == error_code::kTopicAuthorizationFailed) {
                m_memory->logs[partition].deniedUntilMs = m_nowMs + kDeniedFetchPauseMs;
            }
        } else if (isFetch) {
            takeFetch(partition, asked, result->second, integerField(request, "isolationLevel", 0) != 0);
        } else if (timestamp == kEarliestOffset) {
            log.start = integerField(result->second, "offset", -1);
        } else if (timestamp == kEarliestLocalOffset) {
            log.localStart = integerField(result->second, "offset", -1);
        } else if (timestamp >= 0 && exchange.apiVersion > 0) {
            log.lookups[timestamp] = {integerField(result->second, "offset", -1),
                                      std::max(timestamp, integerField(result->second, "timestamp", -1))};
        }
    }
}

void LogProbes::takeFetch(const TopicAndPartition& partition, const NodeRef& asked, const NodeRef& result,
                          bool readsCommitted) {
    const std::int64_t offset = integerField(asked, "fetchOffset", -1);
    const auto records = result.findField("records");
    ProbeMemory::Log& stored = m_memory->logs[partition];
    FetchedBatches& batches = readsCommitted ? stored.stable : stored.unstable;
    batches.add(offset, records ? records->content() : ByteView(), abortedTransactionsIn(result), m_nowMs);
    if (BatchEntry first; records && BatchIterator(records->content()).next(first)) {
        m_memory->batchBytes[partition.first] = std::min(first.wholeSize, kMaxProbedBatchBytes);
    }
    ++m_logs[partition].attempts[offset];
    m_logs[partition].scans.clear();
}

// An error, as for records that were deleted, finds nothing and is no problem of the partition.
void LogProbes::takeInspection(Log& log, const NodeRef& asked, const NodeRef& result) const {
    const std::int64_t offset = integerField(asked, "fetchOffset", -1);
    const auto records = result.isValid() ? result.findField("records") : std::nullopt;
    log.inspections[offset] =
        records ? findOddRecord(records->content(), offset, abortedTransactionsIn(result), m_limits) : OddRecord();
}

void LogProbes::takeTransactions(const NodeRef& response) {
    for (const NodeRef& state : elementsField(response, "transactionStates")) {
        const OngoingTransaction transaction{textField(state, "transactionalId").value_or(""),
                                             integerField(state, "producerId", -1),
                                             integerField(state, "transactionStartTimeMs", -1)};
        for (const TopicAndPartition& partition : partitionsInTransaction(state)) {
            if (const auto log = m_logs.find(partition); log != m_logs.end()) {
                log->second.transactions.push_back(transaction);
            }
        }
    }
}

// A batch that does not fit comes back empty. The second attempt allows for one like the latest of the topic, and each
// further one for four times as much.
std::optional<ProbeFetch> LogProbes::fetchAt(Log& log, std::int64_t offset, bool readsCommitted,
                                             std::uint64_t batchBytes) {
    const int attempts = log.attempts[offset];
    if (!log.problem.empty() || offset < log.localStart || attempts >= kMaxFetchAttempts) {
        return std::nullopt;
    }
    constexpr std::uint64_t kMarginBytes = 512;
    const std::uint64_t usual = std::max(batchBytes + kMarginBytes, FetchedBatches::kProbeBytes);
    const std::uint64_t expected = std::min(usual << (2 * std::max(0, attempts - 1)), kMaxProbedBatchBytes);
    return ProbeFetch{offset, readsCommitted, attempts > 0 ? expected : FetchedBatches::kProbeBytes, expected};
}

// Beyond the last stable offset only a read_uncommitted Fetch returns records.
std::optional<ProbeFetch> LogProbes::search(const PartitionOffsets& partition, PartitionLog& found) {
    Log& log = m_logs[{partition.topic, partition.partition}];
    ProbeMemory::Log& stored = m_memory->logs[{partition.topic, partition.partition}];
    std::int64_t offset = std::max(partition.position(), log.start);
    if (offset < 0) {
        return std::nullopt;
    }
    if (std::exchange(stored.end, partition.logEnd) > partition.logEnd) {
        stored = {};  // the log was truncated, or the topic created again
    }
    if (m_nowMs < stored.deniedUntilMs) {
        log.problem = m_registry.errorName(error_code::kTopicAuthorizationFailed) + ": it needs READ on the topic";
    }
    const std::uint64_t batchBytes = m_memory->batchBytes[partition.topic];
    const std::int64_t stableEnd = partition.lastStable < 0 ? partition.logEnd : partition.lastStable;
    for (int count = 0; offset < partition.logEnd; ++count) {
        found.heldOffset = offset == stableEnd ? offset : -1;
        FetchedBatches& batches = offset < stableEnd ? stored.stable : stored.unstable;
        const FetchedBatches::Run* run = batches.use(offset, m_nowMs);
        if (run == nullptr) {
            if (offset + 1 == stableEnd && stableEnd < partition.logEnd) {
                found.heldOffset = stableEnd;  // that one offset is probably a marker
            }
            found.problem = log.problem;
            if (offset < log.localStart) {
                found.omission = "the record is in remote storage, and was not fetched";
                return std::nullopt;
            }
            return count < kMaxSearchFetches ? fetchAt(log, offset, offset < stableEnd, batchBytes) : std::nullopt;
        }
        const auto [scan, isNew] = log.scans.try_emplace(offset);
        if (isNew) {
            scan->second = scanForUnread(run->bytes, offset, run->aborted, m_limits);
        }
        if (offset == partition.position()) {
            found.marker = scan->second.marker;
        }
        if (const auto& record = scan->second.record; record && record->offset < partition.logEnd) {
            found.oldest = record;
            const bool needsMore = scan->second.lacksNeighbours && run->bytes.size() < FetchedBatches::kProbeBytes &&
                                   run->nextOffset < stableEnd && !log.attempts.contains(offset);
            return needsMore ? fetchAt(log, run->nextOffset, true, batchBytes) : std::nullopt;
        }
        offset = run->nextOffset;
    }
    found.isCaughtUp = true;
    return std::nullopt;
}

std::optional<ProbeFetch> LogProbes::nextFetch(const PartitionOffsets& partition) {
    PartitionLog unused;
    return search(partition, unused);
}

std::optional<ProbeFetch> LogProbes::nextInspection(const CommitPlace& commit) {
    const auto& [topic, partition, offset] = commit;
    const Log& log = m_logs[{topic, partition}];
    if (log.inspections.contains(offset) || !log.problem.empty() || offset < std::max(log.start, log.localStart) ||
        m_nowMs < m_memory->logs[{topic, partition}].deniedUntilMs) {
        return std::nullopt;
    }
    return ProbeFetch{.offset = offset, .bytes = kInspectionBytes, .expectedBytes = kInspectionBytes};
}

bool LogProbes::isHeldByTransaction(const PartitionOffsets& partition) {
    PartitionLog found;
    search(partition, found);
    return found.heldOffset >= 0;
}

void LogProbes::addLogs(GroupOffsets& group, const std::string& omission) {
    for (PartitionOffsets& partition : group.partitions) {
        const auto log = m_logs.find({partition.topic, partition.partition});
        if (log == m_logs.end() || partition.logEnd < 0) {
            continue;
        }
        PartitionLog found{.logStart = log->second.start, .inspections = log->second.inspections};
        if (search(partition, found) && !found.oldest) {
            found.omission = omission;
        }
        for (const auto& [timeMs, lookup] : log->second.lookups) {
            const bool hasRecord = lookup.offset >= 0 && lookup.offset < partition.logEnd;
            found.newestTimestamp = std::max(found.newestTimestamp, hasRecord ? lookup.timestamp : -1);
            // The start of a log that retention has cut says only that the end was no higher.
            if (lookup.offset <= 0 || lookup.offset > found.logStart || lookup.offset <= partition.position()) {
                found.pastEnds[timeMs] = hasRecord ? lookup.offset : partition.logEnd;
            }
        }
        for (const OngoingTransaction& one : log->second.transactions) {
            const bool isOldest = !found.transaction || one.startMs < found.transaction->startMs;
            if (found.heldOffset >= 0 && (found.oldest ? one.producerId == found.oldest->producerId : isOldest)) {
                found.transaction = one;
            }
        }
        partition.log = std::make_shared<const PartitionLog>(std::move(found));
    }
}

}  // namespace brokerscope
