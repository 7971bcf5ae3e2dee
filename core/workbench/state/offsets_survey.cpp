#include "core/workbench/state/offsets_survey.h"

#include "core/groups/lag/progress_verdicts.h"
#include "core/investigation/topic_files/log_start.h"
#include "core/storage/consumer_offsets/fact_slot.h"
#include "core/storage/consumer_offsets/group_topic_state.h"

#include <algorithm>
#include <tuple>

namespace brokerscope {
namespace {

bool hasNothingLeft(const GroupState& group) {
    return group.isGone || (group.isEmpty() && group.pendingOffsets == 0);
}

void addGroupState(const GroupState& state, GroupOverview& group) {
    group.members = state.members.size() + (state.classic != nullptr ? state.classic->members.size() : 0);
    group.offsets = state.offsets.size();
    if (group.members > 0) {
        group.presence = GroupPresence::HasMembers;
    } else if (!hasFacts(state) && !hasNothingLeft(state)) {
        group.presence = GroupPresence::CommitsOnly;
    }
}

void addRates(const CommitActivity& activity, std::int64_t nowMs, OffsetsOverview& overview) {
    for (const CommitRate& rate : activity.rates(nowMs)) {
        const auto group = std::ranges::lower_bound(overview.groups, rate.group, {}, &GroupOverview::id);
        if (group != overview.groups.end() && group->id == rate.group) {
            group->recordsPerSecond = rate.roundedPerSecond();
            group->lastCommitMs = rate.lastMs;
        }
    }
    for (PartitionOverview& partition : overview.partitions) {
        const RatePeriod period = activity.ratePeriod(partition.partition, nowMs);
        partition.rateSinceMs = period.sinceMs;
        partition.ratePeriodMs = period.lengthMs;
    }
}

void markBlocked(OffsetsOverview& overview, const OffsetsTransaction& transaction) {
    const std::int32_t number = transaction.first.partition;
    const auto partition = std::ranges::find(overview.partitions, number, &PartitionOverview::partition);
    partition->blockedBytes = std::max(partition->blockedBytes, transaction.blockedBytes);
    for (const std::string& id : transaction.groups) {
        for (GroupOverview& group : std::ranges::equal_range(overview.groups, id, {}, &GroupOverview::id)) {
            group.isBlocked = group.isBlocked || group.partition == number;
        }
    }
}

}  // namespace

void OffsetsSurvey::beginBatch(const TopicEntry& entry, const TopicStateFold& fold) {
    const auto [found, isFirst] = m_partitions.try_emplace(entry.partition);
    if (isFirst) {
        found->second.isFromStart = isAtLogStart(entry);
        found->second.isInSegments = entry.segment != nullptr;
    }
    const auto state = fold.states().find(entry.partition);
    found->second.bytesBeforeBatch = state != fold.states().end() ? state->second->counts().bytes : 0;
}

void OffsetsSurvey::takeRecord(std::int32_t partition, const RecordView& view, const BatchContext& batch) {
    Partition& known = m_partitions[partition];
    known.latestMs = std::max(known.latestMs, view.timestamp);
    if (view.offset > known.lastOffset) {
        const bool followsGap = view.offset - 1 != known.lastOffset;
        if (followsGap || known.lastOffset < 0) {
            known.hasGap = followsGap && (known.lastOffset >= 0 || known.isFromStart);
            known.tail = {.first = {partition, view.offset, -1}, .sinceMs = view.timestamp};
            known.bytesBeforeTail = known.bytesBeforeBatch.value_or(0);
        }
        known.lastOffset = view.offset;
        ++known.tail.records;
    }
    if (!batch.isTransactional) {
        return;
    }
    if (batch.isControl) {
        known.transactions.erase(batch.producerId);
    } else {
        known.transactions.try_emplace(batch.producerId, TransactionStart{view.timestamp, known.bytesBeforeBatch});
    }
}

void OffsetsSurvey::takeOperation(const GroupOperation& operation) {
    Partition& partition = m_partitions[operation.partition];
    auto found = partition.groups.find(operation.group->id);
    if (found == partition.groups.end()) {
        found = partition.groups.emplace(operation.group->id, Group{GroupRecordTracker(partition.isFromStart)}).first;
    }
    Group& group = found->second;
    // A marker repeats the changes of its transaction's records.
    if (operation.kind == GroupOperationKind::TransactionCommitted ||
        operation.kind == GroupOperationKind::TransactionAborted) {
        for (const GroupStateChange& change : operation.changes) {
            noteBackwardCommit(group, operation, change);
        }
        return;
    }
    group.records += operation.changes.size();
    group.firstRecord = group.firstRecord < 0 ? operation.firstOffset : group.firstRecord;
    group.lastRecord = operation.lastOffset;
    trackOffsetRemoval(group.lastRemoval, operation);
    for (const GroupStateChange& change : operation.changes) {
        if (!isOffsetCommit(change.key.type)) {
            group.tracker.takeGroupRecord(change.key, change.isTombstone, change.after, operation.timestampMs);
        } else if (!change.isTombstone && operation.group->doubtful.empty()) {
            takeCommit(group, operation, change);
        }
    }
    const bool isRemoved = operation.changes.back().isTombstone && hasNothingLeft(*operation.group);
    group.removedMs = isRemoved ? std::max<std::int64_t>(operation.timestampMs, 0) : -1;
}

void OffsetsSurvey::noteBackwardCommit(Group& group, const GroupOperation& operation, const GroupStateChange& change) {
    if (change.isBackwardCommit()) {
        group.lastBackwardCommit = backwardCommitOf(operation, change);
    }
}

void OffsetsSurvey::takeCommit(Group& group, const GroupOperation& operation, const GroupStateChange& change) {
    TrackedCommit commit{.place = change.record, .timestampMs = operation.timestampMs};
    commit.isTransactional = change.pending != nullptr;
    commit.offset = commit.isTransactional ? change.pending->offset : change.commitAfter->offset;
    if (change.commitBefore != nullptr) {
        commit.previousOffset = change.commitBefore->offset;
        commit.previousRecord = change.commitBefore->record;
    }
    m_changes.clear();
    if (group.tracker.takeCommit(commit, m_changes) < 0) {
        noteBackwardCommit(group, operation, change);
    }
    group.lastCommitRecord = change.record.offset;
    for (const RecordedReset& reset : m_changes) {
        std::erase_if(group.resets, [&reset](const RecordedReset& known) { return known.first == reset.first; });
        if (!reset.isWithdrawn) {
            group.resets.push_back(reset);
        }
    }
    if (group.resets.size() > kMaxResetsOfGroup) {
        group.droppedPartitionsBack += group.resets.front().partitionsBack;
        group.resets.erase(group.resets.begin());
        ++group.droppedResets;
    }
}

void OffsetsSurvey::addGroups(const Partition& partition, const GroupStateReplay& replay,
                              const CommitActivity& activity, const AnswerOptions& options, OffsetsOverview& overview) {
    std::uint64_t busiestRecords = 0;
    for (const auto& [id, known] : partition.groups) {
        GroupOverview& group = overview.groups.emplace_back();
        group.id = id;
        group.partition = replay.partition();
        group.records = known.records;
        group.firstRecord = known.firstRecord;
        group.lastCommitRecord =
            known.removedMs < 0 && known.lastCommitRecord >= 0 ? known.lastCommitRecord : known.lastRecord;
        group.lastBackwardCommit = known.lastBackwardCommit;
        if (known.lastRemoval) {
            group.lastRemoval =
                judgedRemoval(*known.lastRemoval, options.retention ? options.retention() : std::nullopt);
        }
        if (known.removedMs >= 0) {
            group.presence = GroupPresence::Removed;
            group.removedMs = known.removedMs;
            group.emptyForMs = known.tracker.emptyBeforeRemovalMs();
        } else if (const GroupState* state = replay.find(id)) {
            addGroupState(*state, group);
        }
        std::uint64_t backInResets = known.droppedPartitionsBack;
        for (const RecordedReset& reset : known.resets) {
            backInResets += reset.partitionsBack;
            group.lastResetMs = reset.timestampMs;
        }
        const std::uint64_t backward = activity.backwardCount(id);
        group.otherBackwardCommits = backward - std::min(backward, backInResets);
        if (known.records > busiestRecords) {
            busiestRecords = known.records;
            overview.partitions.back().busiestGroup = id;
        }
    }
}

void OffsetsSurvey::addTransactions(const Partition& partition, const GroupStateReplay& replay, std::int64_t nowMs,
                                    OffsetsOverview& overview) {
    std::map<std::int64_t, std::vector<std::string>> groupsByProducer;
    for (const GroupState* group : replay.groups()) {
        for (const PendingOffsets::OfGroup& pending : replay.pending().of(group->id)) {
            std::vector<std::string>& groups = groupsByProducer[pending.producerId];
            if (groups.empty() || groups.back() != group->id) {
                groups.push_back(group->id);
            }
        }
    }
    for (const auto& [producerId, firstOffset] : replay.pending().open()) {
        OffsetsTransaction transaction{
            {replay.partition(), firstOffset, -1}, producerId, -1, groupsByProducer[producerId]};
        if (const auto start = partition.transactions.find(producerId); start != partition.transactions.end()) {
            const std::uint64_t bytes = replay.counts().bytes;
            transaction.startMs = start->second.timestampMs;
            transaction.blockedBytes = bytes - start->second.bytesBefore.value_or(bytes);
        }
        if (transaction.startMs >= 0) {
            transaction.openMs = std::max(partition.latestMs, nowMs) - transaction.startMs;
            // A healthy transactional client nearly always has a transaction open.
            transaction.isOverdue = transaction.openMs >= kMaxUsualTransactionMs;
        }
        overview.transactions.push_back(std::make_shared<const OffsetsTransaction>(std::move(transaction)));
    }
}

PartitionCompaction OffsetsSurvey::compactionOf(const Partition& partition, const TopicStateFold& fold,
                                                bool isOfCluster) {
    PartitionCompaction compaction = partition.tail;
    const std::int32_t number = compaction.first.partition;
    if (number < 0) {
        return compaction;
    }
    compaction.bytes = fold.states().at(number)->counts().bytes - partition.bytesBeforeTail;
    const bool hasAllRecords = (isOfCluster || partition.isInSegments) && fold.faults().count() == 0 &&
                               std::ranges::count(fold.missing(), number, &MissingRecords::partition) == 0;
    if (hasAllRecords && partition.hasGap) {
        compaction.state = PartitionCompaction::State::Compacted;
    } else if (hasAllRecords && partition.isFromStart) {
        compaction.state = PartitionCompaction::State::Uncompacted;
    }
    return compaction;
}

OffsetsOverview OffsetsSurvey::overview(const TopicStateFold& fold, const CommitActivity& activity,
                                        const AnswerOptions& options) const {
    OffsetsOverview overview;
    for (const auto& [number, state] : fold.states()) {
        const auto* groups = dynamic_cast<const GroupTopicState*>(state.get());
        const auto partition = m_partitions.find(number);
        if (groups == nullptr || partition == m_partitions.end()) {
            continue;
        }
        PartitionOverview& sizes = overview.partitions.emplace_back();
        sizes.partition = number;
        sizes.records = state->counts().records;
        sizes.bytes = state->counts().bytes;
        sizes.compaction = compactionOf(partition->second, fold, options.isOfCluster);
        addGroups(partition->second, groups->replay(), activity, options, overview);
        addTransactions(partition->second, groups->replay(), options.nowMs, overview);
    }
    std::ranges::stable_sort(overview.groups, {}, &GroupOverview::id);
    std::ranges::sort(overview.transactions, {}, [](const auto& one) { return std::tuple(one->startMs, one->first); });
    for (const auto& transaction : overview.transactions) {
        if (transaction->isOverdue) {
            markBlocked(overview, *transaction);
        }
    }
    addRates(activity, options.nowMs, overview);
    overview.latestMs = fold.latestMs();
    return overview;
}

std::vector<GroupReset> OffsetsSurvey::resets() const {
    std::vector<GroupReset> all;
    for (const auto& [number, partition] : m_partitions) {
        for (const auto& [id, group] : partition.groups) {
            for (const RecordedReset& reset : group.resets) {
                all.push_back({reset, id});
            }
        }
    }
    std::ranges::sort(all, std::ranges::greater(),
                      [](const GroupReset& one) { return std::tuple(one.timestampMs, one.first); });
    return all;
}

std::uint64_t OffsetsSurvey::droppedResets(const std::set<std::string>& groups) const {
    std::uint64_t dropped = 0;
    for (const auto& [number, partition] : m_partitions) {
        for (const auto& [id, group] : partition.groups) {
            dropped += groups.empty() || groups.contains(id) ? group.droppedResets : 0;
        }
    }
    return dropped;
}

}  // namespace brokerscope
