#include "core/text/records/commit_info.h"

#include "core/base/strings/rounded_duration.h"

#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kCommitEntryBytes = 100;
constexpr std::size_t kTrackerEntryBytes = sizeof(GroupRecordTracker) + kCommitEntryBytes;

void appendCommitNumber(std::string& text, std::string_view before, std::int64_t number) {
    const fmt::format_int digits(number);
    text.append(before).append(digits.data(), digits.size());
}

void appendCommitChange(const GroupRecord& record, std::optional<std::int64_t> previous, RecordInfo& info) {
    const std::int64_t offset = record.commit.offset;
    appendCommitNumber(info.text, ": ", previous.value_or(offset));
    if (previous == offset) {
        info.text += ", unchanged";
    } else if (previous) {
        appendCommitNumber(info.text, " → ", offset);
    }
    info.isBackwardCommit = previous && offset < *previous;
    info.isOrdinaryCommit = !info.isBackwardCommit && !record.isTransactional;
    if (info.isBackwardCommit && offset >= 0) {
        appendCommitNumber(info.text, ", back by ", *previous - offset);
    }
}

}  // namespace

void CommitInfo::describeCommit(const GroupRecord& record, RecordInfo& info, std::vector<RecordedReset>& resets) {
    appendCommitNumber(info.text.append(record.key.topic), "-", record.key.partition);
    const auto [entry, isNew] = commitsOf(record.key.group, record.key.topic).try_emplace(record.key.partition);
    const std::size_t footprint = kCommitEntryBytes + record.key.group.size() + info.text.size();
    m_footprint += isNew ? footprint : 0;
    const Commit& inForce = entry->second;
    const std::optional<std::int64_t> previous =
        inForce.recordOffset >= m_consecutiveFrom ? inForce.offset : std::nullopt;
    Commit commit{std::nullopt, record.place.offset};
    if (record.isDoubtful) {
        info.text += ": the committed offset cannot be decoded";
    } else if (record.isTombstone) {
        info.text =
            fmt::format("Offset of {} deleted{}", info.text, previous ? fmt::format("; it was {}", *previous) : "");
    } else {
        commit.offset = record.commit.offset;
        info.roundOffset = m_lastTracker->takeCommit({.place = record.place,
                                                      .timestampMs = record.timestampMs,
                                                      .offset = record.commit.offset,
                                                      .isTransactional = record.isTransactional,
                                                      .previousOffset = inForce.offset.value_or(-1),
                                                      .previousRecord = inForce.offset ? inForce.recordOffset : -1},
                                                     resets);
        const bool isReset = info.roundOffset >= 0 && m_lastTracker->isInReset();
        appendCommitChange(record, isReset ? inForce.offset : previous, info);
        // Only later records can confirm a forward reset.
        if (isReset && info.isBackwardCommit) {
            info.text += ", reset";
        }
    }
    if (record.isTransactional) {
        appendCommitNumber(info.text, ", in transaction of producer ", record.producerId);
        addPending(record, entry->second, commit, footprint);
    } else {
        entry->second = commit;
    }
}

void CommitInfo::takeGroupRecord(const GroupRecord& record, const GroupFact& value, RecordInfo& info) {
    GroupRecordTracker& tracker = trackerOf(record.key.group);
    const std::size_t members = tracker.memberCount();
    tracker.takeGroupRecord(record.key, record.isTombstone, value, record.timestampMs);
    m_footprint += tracker.memberCount() > members ? kCommitEntryBytes + record.key.member.size() : 0;
    if (GroupRecordTracker::needsValue(record.key.type) && tracker.emptyBeforeRemovalMs() >= 0) {
        info.text.append(" after being empty for ").append(roundedDuration(tracker.emptyBeforeRemovalMs()));
    }
}

GroupRecordTracker& CommitInfo::trackerOf(std::string_view group) {
    auto found = m_trackers.find(group);
    if (found == m_trackers.end()) {
        found = m_trackers.emplace(group, GroupRecordTracker(m_isFromStart)).first;
        m_footprint += kTrackerEntryBytes + group.size();
    }
    return found->second;
}

CommitInfo::PartitionCommits& CommitInfo::commitsOf(std::string_view group, std::string_view topic) {
    if (m_lastCommits == nullptr || group != m_lastGroup || topic != m_lastTopic) {
        m_lastGroup = group;
        m_lastTopic = topic;
        m_lastTracker = &trackerOf(group);
        // The length keeps keys apart whatever characters the names have.
        m_lastCommits = &m_commits[fmt::format("{} {}{}", group.size(), group, topic)];
    }
    return *m_lastCommits;
}

CommitInfo::Transaction& CommitInfo::transactionOf(std::int64_t producerId) {
    const auto [entry, isNew] = m_transactions.try_emplace(producerId);
    m_footprint += isNew ? kCommitEntryBytes : 0;
    return entry->second;
}

void CommitInfo::addPending(const GroupRecord& record, Commit& current, const Commit& pending, std::size_t footprint) {
    Transaction& transaction = transactionOf(record.producerId);
    if (std::exchange(transaction.lastRecord, record.place.offset) < m_consecutiveFrom) {
        transaction.group = record.key.group;
    } else if (transaction.group != record.key.group) {
        transaction.group.clear();
    }
    if (transaction.commits.insert_or_assign(&current, pending).second) {
        transaction.footprint += footprint;
        m_footprint += footprint;
    }
}

void CommitInfo::describeMarker(std::int64_t producerId, bool isCommit, std::int64_t offset, RecordInfo& info) {
    const Transaction ended = std::exchange(transactionOf(producerId), {{}, 0, {}, -1, offset});
    m_footprint -= ended.footprint;
    std::int64_t count = 0;
    for (const auto& [current, commit] : ended.commits) {
        // As in the coordinator, the later record wins, wherever the marker is.
        const bool applies = isCommit && current->recordOffset < commit.recordOffset;
        if (applies) {
            *current = commit;
        }
        // One before a gap may be of an earlier transaction.
        count += (applies || !isCommit) && commit.recordOffset >= m_consecutiveFrom ? 1 : 0;
    }
    if (ended.lastRecord >= m_consecutiveFrom) {
        info.markerGroup = ended.group;
    }
    appendCommitNumber(info.text, "Producer ", producerId);
    info.text += isCommit ? " committed its transaction" : " aborted its transaction";
    if (count == 0) {
        return;
    }
    const bool isWhole = (m_isFromStart && m_consecutiveFrom == 0) || ended.previousMarker >= m_consecutiveFrom;
    appendCommitNumber(info.text, isWhole ? ": " : ": at least ", count);
    if (isCommit) {
        info.text += count == 1 ? " offset applies" : " offsets apply";
    } else {
        info.text += count == 1 ? " offset is discarded" : " offsets are discarded";
    }
}

}  // namespace brokerscope
