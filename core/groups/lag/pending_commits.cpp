#include "core/groups/lag/pending_commits.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/fetched_records.h"
#include "core/exchange/summary/probe_fetch.h"
#include "core/groups/lag/cluster_clock.h"
#include "core/groups/lag/lag_trend.h"
#include "core/groups/offsets/listed_offsets.h"
#include "core/groups/offsets/offset_fetch.h"
#include "core/records/record_reader.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/storage/consumer_offsets/group_record_reader.h"
#include "core/storage/consumer_offsets/group_type.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kRecentListingMs = 20'000;
constexpr std::int64_t kMaxUnconfirmedMs = 60'000;  // long enough for a change of leader
constexpr std::int64_t kIdLookupPauseMs = 300'000;
constexpr std::size_t kMaxOpenTransactions = 64;  // of one partition

std::vector<NodeRef> offsetsPartitionsOf(const NodeRef& message) {
    for (const NodeRef& topic : elementsField(message, "topics")) {
        if (textField(topic, "name") == kOffsetsTopic) {
            return elementsField(topic, "partitions");
        }
    }
    return {};
}

std::int32_t partitionIndexOf(const NodeRef& partition) {
    return static_cast<std::int32_t>(integerField(partition, "partitionIndex", -1));
}

}  // namespace

void addPendingCommit(GroupOffsets& group, const std::string& topic, std::int32_t partition,
                      std::shared_ptr<const PendingCommit> commit) {
    const auto placeOf = [](const PartitionOffsets& one) { return std::tie(one.topic, one.partition); };
    auto row = std::ranges::lower_bound(group.partitions, std::tie(topic, partition), {}, placeOf);
    if (row == group.partitions.end() || placeOf(*row) != std::tie(topic, partition)) {
        row = group.partitions.emplace(row);
        row->topic = topic;
        row->partition = partition;
    }
    if (row->pendingCommit == nullptr || commit->record < row->pendingCommit->record) {
        row->pendingCommit = std::move(commit);
    }
}

bool isPendingOffsetsProbe(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits) {
    if (exchange.apiKey != api_key::kOffsetFetch) {
        return false;
    }
    return boolField(bodyOf(requestTree(registry, exchange, {}, limits)), "requireStable", false);
}

// The clocks are not compared yet, so a timestamp in the future may be old too.
bool PendingCommits::Transaction::isLasting() const {
    return isOpen && !offsets.empty() &&
           std::max(commit.seenUntilMs - commit.seenFromMs, std::abs(commit.seenUntilMs - commit.writtenMs)) >=
               kMinMeasuredMs;
}

void PendingCommits::take(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
                          const Limits& limits) {
    if (exchange.apiKey == api_key::kListOffsets && isPlausibleTime(exchange.times.wallMs)) {
        const NodeRef request = bodyOf(requestTree(registry, exchange, choice, limits));
        const std::vector<NodeRef> asked = offsetsPartitionsOf(request);
        if (asked.empty() || integerField(asked.front(), "timestamp", 0) != kLatestOffset) {
            return;
        }
        const bool isStable = integerField(request, "isolationLevel", 0) != 0;
        for (const auto& [index, one] : listedOffsets(registry, exchange, choice, limits, std::string(kOffsetsTopic))) {
            takeOffset(index, one.errorCode == 0 ? one.offset : -1, isStable, exchange.times.wallMs);
        }
    } else if (exchange.apiKey == api_key::kDescribeProducers) {
        for (const NodeRef& result : offsetsPartitionsOf(bodyOf(responseTree(registry, exchange, choice, limits)))) {
            takeProducers(partitionIndexOf(result), result);
        }
    } else if (exchange.apiKey == api_key::kListTransactions) {
        takeTransactionalIds(bodyOf(responseTree(registry, exchange, choice, limits)));
    } else if (isPendingOffsetsProbe(registry, exchange, limits)) {
        for (GroupOffsets& group : fetchedOffsets(registry, exchange, choice, limits)) {
            if (group.group.empty()) {
                group.group =
                    textField(bodyOf(requestTree(registry, exchange, choice, limits)), "groupId").value_or("");
            }
            takeStableOffsets(group);
        }
    } else if (isProbeFetch(registry, exchange, limits)) {
        const auto takeRecords = [&](std::int32_t partition, ByteView records) {
            takeBatch(partition, records, registry, choice, limits);
        };
        visitFetchedRecords(registry, exchange, {}, kOffsetsTopic, takeRecords, choice, limits);
    }
}

// The high watermark is listed first, so only a transaction leaves the last stable offset below it.
void PendingCommits::takeOffset(std::int32_t partition, std::int64_t offset, bool isStable, std::int64_t timeMs) {
    Log& log = m_logs[partition];
    if (!isStable) {
        log.end = offset;
        return;
    }
    if (offset < 0 || log.end < 0) {
        return;
    }
    log.wasListedRecently = timeMs - std::exchange(log.listedMs, timeMs) < kRecentListingMs;
    if (offset >= log.end) {
        log.transactions.clear();
        return;
    }
    log.transactions.erase(log.transactions.begin(), log.transactions.lower_bound(offset));
    for (auto& [first, transaction] : log.transactions) {
        transaction.isOpen = false;
    }
    confirm(partition, offset);
}

void PendingCommits::confirm(std::int32_t partition, std::int64_t offset) {
    Log& log = m_logs[partition];
    const auto [entry, isNew] = log.transactions.try_emplace(offset);
    Transaction& transaction = entry->second;
    if (isNew) {
        transaction.commit = {.record = {partition, offset}, .seenFromMs = log.listedMs};
    }
    transaction.commit.seenUntilMs = log.listedMs;
    transaction.isOpen = true;
    if (log.transactions.size() > kMaxOpenTransactions) {
        log.transactions.erase(std::prev(log.transactions.end()));
    }
}

void PendingCommits::takeProducers(std::int32_t partition, const NodeRef& result) {
    if (!m_logs.contains(partition) || integerField(result, "errorCode", 0) != 0) {
        return;
    }
    std::set<std::int64_t> firstOffsets;
    for (const NodeRef& producer : elementsField(result, "activeProducers")) {
        if (const std::int64_t offset = integerField(producer, "currentTxnStartOffset", -1); offset >= 0) {
            firstOffsets.insert(offset);
        }
    }
    std::erase_if(m_logs[partition].transactions, [&](const auto& one) { return !firstOffsets.contains(one.first); });
    for (const std::int64_t offset : firstOffsets) {
        confirm(partition, offset);
    }
}

void PendingCommits::takeStableOffsets(const GroupOffsets& group) {
    const auto update = [&group](auto& deleted) {
        for (const PartitionOffsets& partition : group.partitions) {
            if (partition.errorCode == 0) {
                deleted.emplace(partition.topic, partition.partition);
            } else if (partition.errorCode == error_code::kUnstableOffsetCommit) {
                deleted.erase({partition.topic, partition.partition});
            }
        }
    };
    for (auto& [index, log] : m_logs) {
        for (auto& [first, transaction] : log.transactions) {
            if (group.errorCode != 0 || !transaction.offsets.contains(group.group)) {
                continue;
            }
            update(transaction.deleted[group.group]);
        }
    }
}

void PendingCommits::takeTransactionalIds(const NodeRef& response) {
    std::map<std::int64_t, std::string> ids;
    for (const NodeRef& state : elementsField(response, "transactionStates")) {
        ids[integerField(state, "producerId", -1)] = textField(state, "transactionalId").value_or("");
    }
    for (auto& [partition, log] : m_logs) {
        for (auto& [first, transaction] : log.transactions) {
            if (const auto id = ids.find(transaction.commit.producerId); id != ids.end()) {
                transaction.commit.transactionalId = id->second;
            }
        }
    }
}

void PendingCommits::takeBatch(std::int32_t partition, ByteView records, const SchemaRegistry& registry,
                               const SchemaChoice& choice, const Limits& limits) {
    BatchEntry entry;
    RecordReader reader(limits);
    if (!BatchIterator(records).next(entry) || entry.kind != EntryKind::Batch || !reader.open(entry)) {
        return;
    }
    const auto found = m_logs[partition].transactions.find(entry.offset);
    if (found == m_logs[partition].transactions.end()) {
        return;
    }
    Transaction& transaction = found->second;
    transaction.isFetched = true;
    const BatchHeader& header = reader.header();
    if (!header.isTransactional() || header.isControl() || !isPlausibleTime(header.maxTimestamp)) {
        return;
    }
    transaction.commit.producerId = header.producerId;
    transaction.commit.writtenMs = header.maxTimestamp;
    const TopicRecordReader definitions(registry, choice);
    GroupRecordReader commits(definitions, limits);
    for (GroupRecord record; reader.next();) {
        if (commits.read(reader.record(), partition, record) == RecordOutcome::Read && !record.isTombstone &&
            record.key.partition >= 0) {
            transaction.offsets[std::string(record.key.group)].emplace(record.key.topic, record.key.partition);
        }
    }
}

// Between frequent readings, a healthy transaction ends before it is seen twice.
std::vector<std::int64_t> PendingCommits::wantedBatches(std::int32_t partition) const {
    std::vector<std::int64_t> offsets;
    if (const auto log = m_logs.find(partition); log != m_logs.end()) {
        for (const auto& [first, transaction] : log->second.transactions) {
            const bool mayBeOld =
                !log->second.wasListedRecently || transaction.commit.seenUntilMs > transaction.commit.seenFromMs;
            if (transaction.isOpen && !transaction.isFetched && mayBeOld) {
                offsets.push_back(first);
            }
        }
    }
    return offsets;
}

bool PendingCommits::mayHideOthers(std::int32_t partition) const {
    const auto log = m_logs.find(partition);
    return log != m_logs.end() &&
           std::ranges::any_of(log->second.transactions, [](const auto& one) { return one.second.isLasting(); });
}

std::vector<std::int64_t> PendingCommits::takeUnnamedProducers(std::int64_t nowMs) {
    std::vector<std::int64_t> producers;
    for (auto& [partition, log] : m_logs) {
        for (auto& [first, transaction] : log.transactions) {
            if (transaction.isLasting() && transaction.commit.transactionalId.empty() &&
                nowMs >= transaction.nextLookupMs) {
                transaction.nextLookupMs = nowMs + kIdLookupPauseMs;
                producers.push_back(transaction.commit.producerId);
            }
        }
    }
    return producers;
}

std::map<std::string, std::map<std::string, std::set<std::int32_t>>>
PendingCommits::writtenOffsets(std::int32_t partition) const {
    std::map<std::string, std::map<std::string, std::set<std::int32_t>>> written;
    const auto log = m_logs.find(partition);
    if (log == m_logs.end()) {
        return written;
    }
    for (const auto& [first, transaction] : log->second.transactions) {
        if (!transaction.isLasting()) {
            continue;
        }
        for (const auto& [group, partitions] : transaction.offsets) {
            for (const auto& [topic, index] : partitions) {
                written[group][topic].insert(index);
            }
        }
    }
    return written;
}

void PendingCommits::addTo(GroupOffsets& group, std::int64_t nowMs) const {
    if (!group.problem.empty() || group.errorCode != 0) {
        return;
    }
    for (const auto& [index, log] : m_logs) {
        for (const auto& [first, transaction] : log.transactions) {
            const auto held = transaction.offsets.find(group.group);
            if (held == transaction.offsets.end() || !transaction.isLasting() ||
                transaction.commit.seenUntilMs + kMaxUnconfirmedMs < nowMs) {
                continue;
            }
            const auto commit = std::make_shared<const PendingCommit>(transaction.commit);
            auto pending = held->second;
            const auto deleted = transaction.deleted.find(group.group);
            std::erase_if(pending, [&deleted, none = transaction.deleted.end()](const auto& one) {
                return deleted != none && deleted->second.contains(one);
            });
            for (const auto& [topic, partition] : pending) {
                addPendingCommit(group, topic, partition, commit);
            }
            if (pending.empty() && group.deletedCommit == nullptr) {
                group.deletedCommit = commit;
            }
        }
    }
}

}  // namespace brokerscope
