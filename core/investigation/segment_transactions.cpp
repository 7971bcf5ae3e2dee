#include "core/investigation/segment_transactions.h"

#include "core/groups/lag/cluster_clock.h"
#include "core/groups/lag/pending_commits.h"
#include "core/groups/lag/progress_verdicts.h"

namespace brokerscope {
namespace {

// By producer id.
std::map<std::int64_t, PendingCommit> openTransactionsOf(const GroupStateReplay& replay, const GroupState& group) {
    std::map<std::int64_t, PendingCommit> commits;
    for (const PendingOffsets::OfGroup& offset : replay.pending().of(group.id)) {
        PendingCommit& commit = commits[offset.producerId];
        if (commit.record.offset < 0 || offset.commit->record < commit.record.offset) {
            commit = {.record = {replay.partition(), offset.commit->record},
                      .producerId = offset.producerId,
                      .writtenMs = offset.commit->commitTimestampMs,
                      .seenFromMs = offset.commit->commitTimestampMs};
        }
    }
    return commits;
}

void addHeldOffsets(const GroupStateReplay& replay, const GroupState& group, const PendingCommit& commit,
                    GroupOffsets& offsets) {
    const auto shared = std::make_shared<const PendingCommit>(commit);
    for (const PendingOffsets::OfGroup& offset : replay.pending().of(group.id)) {
        if (offset.producerId == commit.producerId) {
            addPendingCommit(offsets, std::string(replay.topicName(offset.key.topic)), offset.key.partition, shared);
        }
    }
    for (PartitionOffsets& row : offsets.partitions) {
        const auto stored = group.offsets.find({replay.topicNumber(row.topic).value_or(TopicNumber()), row.partition});
        row.committed = stored != group.offsets.end() ? stored->second.offset : -1;
    }
}

}  // namespace

void SegmentTransactions::take(const GroupStateReplay& replay, const BatchEntry& entry) {
    Log& log = m_logs[replay.partition()];
    if (std::exchange(log.gaps, replay.counts().offsetGaps) != replay.counts().offsetGaps) {
        log.completeFrom = entry.offset;
    }
    if (entry.kind == EntryKind::Batch && entry.bytes.size() >= BatchHeader::kSize) {
        const std::int64_t timeMs = BatchHeader::read(entry.bytes).maxTimestamp;
        log.lastMs = isPlausibleTime(timeMs) ? timeMs : log.lastMs;
    }
}

std::vector<TimedOffsets> SegmentTransactions::readings(const GroupSources& sources,
                                                        const std::set<std::string>& groups) const {
    std::int64_t latestMs = -1;
    for (const auto& [partition, log] : m_logs) {
        latestMs = std::max(latestMs, log.lastMs);
    }
    const auto readingOf = [latestMs](const auto& log, const GroupStateReplay& replay, const GroupState& group) {
        TimedOffsets reading{log.lastMs, {group.id, 0, {}, {}}};
        for (auto& [producer, commit] : openTransactionsOf(replay, group)) {
            // Compaction stops at an open transaction, so a later gap may have had its marker.
            if (commit.record.offset >= log.completeFrom && isPlausibleTime(commit.writtenMs) &&
                latestMs - commit.writtenMs >= kMaxUsualTransactionMs) {
                commit.seenUntilMs = log.lastMs;
                commit.isAtEndOfFiles = log.lastMs - commit.writtenMs < kMaxUsualTransactionMs;
                addHeldOffsets(replay, group, commit, reading.offsets);
            }
        }
        return reading;
    };
    std::vector<TimedOffsets> readings;
    for (const auto& [partition, log] : m_logs) {
        const GroupStateReplay& replay = *sources.replay(partition);
        if (replay.pending().size() == 0) {
            continue;
        }
        for (const GroupState* group : replay.groups()) {
            TimedOffsets reading = readingOf(log, replay, *group);
            if (!reading.offsets.partitions.empty() && (groups.empty() || groups.contains(group->id))) {
                readings.push_back(std::move(reading));
            }
        }
    }
    return readings;
}

}  // namespace brokerscope
