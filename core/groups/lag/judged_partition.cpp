#include "core/groups/lag/judged_partition.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/timeline/member_names.h"

#include <fmt/format.h>

namespace brokerscope {

void JudgedPartition::conclude(LagState state, std::string reason) const {
    status.state = state;
    status.reason = std::move(reason);
}

void JudgedPartition::concludeUnowned(const PartitionOwners& group, const GroupLanes& lanes) const {
    conclude(LagState::Unassigned, "no member owns it");
    status.lacksSubscriber = group.lacksSubscription(group.leader, offsets.topic);
    if (status.lacksSubscriber) {
        status.reason +=
            fmt::format(", and the leader {} does not subscribe to the topic", shortMemberName(lanes, group.leader));
    }
}

bool JudgedPartition::isIgnoredBy(MemberIndex owner, const PartitionOwners& group) const {
    const bool hasAdvanced = series.commits.hasChanged() && series.commits.last().timeMs > series.ownedSinceMs();
    return group.lacksSubscription(owner, offsets.topic) && measured.isBehind && !hasAdvanced;
}

void JudgedPartition::explainStall(MemberIndex owner, const PartitionOwners& group, std::int64_t nowMs) const {
    if (status.state != LagState::Stuck || series.isSuspect) {
        return;
    }
    const std::int64_t rebalancingMs = group.rebalancingSinceMs < 0 ? 0 : nowMs - group.rebalancingSinceMs;
    if (group.awayMembers.contains(owner)) {
        status.reason += "; its owner has left, and keeps its place as a static member";
        status.isStallExplained = true;
    } else if (rebalancingMs > 0 && rebalancingMs + series.overdueMs(kMinBehindMs) >= status.stalledMs) {
        status.reason += "; the group has been rebalancing for " + roundedDuration(rebalancingMs);
        status.isStallExplained = true;
    }
}

std::string JudgedPartition::caughtUpText() const {
    if (offsets.lag() <= 0) {
        return {};
    }
    return status.commitsOffByOne
               ? "up to date: its consumer commits the offset of the last record instead of the next one"
               : "only markers or aborted records are unread";
}

void JudgedPartition::addInspections(const OddRecords* known, std::set<CommitPlace>& inspections) const {
    const auto add = [&](std::int64_t offset) {
        CommitPlace commit(offsets.topic, offsets.partition, offset);
        if (offset >= 0 && (known == nullptr || !known->contains(commit))) {
            inspections.insert(std::move(commit));
        }
    };
    if (measured.failedStarts > 1 && status.oddity.empty() && status.state == LagState::Stuck) {
        add(offsets.position());
    }
    if (const auto& pause = measured.pause; pause && series.departuresIn(*pause) > 1) {
        add(pause->offset);
    }
}

std::string JudgedPartition::transactionText() const {
    const PartitionLog& log = history.log();
    std::string producer;
    if (log.transaction) {
        producer = " of " + producerText(log.transaction->id, log.transaction->producerId);
    } else if (log.oldest) {
        producer = " of " + producerText({}, log.oldest->producerId);
    }
    return fmt::format("a transaction{} has been open at offset {} for {}{}", producer, offsets.lastStable,
                       measured.maxWaitedMs == measured.waitedMs ? "" : "at least ",
                       roundedDuration(measured.waitedMs));
}

std::string JudgedPartition::stallText() const {
    const int starts = measured.failedStarts;
    return fmt::format("no progress at offset {} for {}{}{}{}", status.unreadOffset, stallDurationText(status),
                       starts > 1 ? fmt::format(", through {} restarts", starts) : "",
                       status.oddity.empty() ? "" : "; that record " + status.oddity,
                       markerText(offsets.position(), status.marker));
}

}  // namespace brokerscope
