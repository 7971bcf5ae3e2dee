#include "core/groups/lag/partial_lag.h"

#include "core/base/saturated.h"
#include "core/groups/lag/partition_owners.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::string_view kNoCommitReason = "no committed offset";

// Collects what a total leaves out, by reason.
class LagOmissions {
public:
    void addRow(const PartitionLag& row, const PartitionVerdict* verdict) {
        if (!row.problem.empty()) {
            add(partitionOfLag(row), row.problem);
        } else if (row.logEnd < 0) {
            add(partitionOfLag(row), "no log end offset");
        } else if (row.done >= 0) {
            add(partitionOfLag(row), "committed beyond the log end");
        } else {
            add(partitionOfLag(row), std::string(kNoCommitReason));
            const std::int64_t start = verdict != nullptr ? std::max<std::int64_t>(verdict->logStart, 0) : 0;
            m_uncommitted = saturatedSum(m_uncommitted, std::max<std::int64_t>(row.logEnd - start, 0));
        }
    }

    // What the members read, and the reading lacks.
    void addUnlisted(const GroupLag& lag, const TimelineSnapshot& timeline) {
        PartitionOwners group = partitionOwners(timeline, lag.timeMs);
        for (const PartitionLag& row : *lag.partitions) {
            group.owners.erase({row.topic, row.partition});
            group.topics.erase(row.topic);
        }
        for (const auto& [partition, owner] : group.owners) {
            add(fmt::format("{}-{}", partition.first, partition.second), "offsets not read");
            group.topics.erase(partition.first);
        }
        // A topic of which a stable group is assigned nothing does not exist.
        if (!group.isSettled) {
            for (const std::string& topic : group.topics) {
                add("topic " + topic, "offsets not read");
            }
        }
        // ConsumerGroupDescribe refuses the whole group, and names no topic.
        for (const BlindInterval& gap : timeline.lanes.blind) {
            if (gap.source == EventSource::Describe && gap.span.contains(lag.timeMs) &&
                gap.why.find("TOPIC_AUTHORIZATION_FAILED") != std::string::npos) {
                add("a topic that its members read", "TOPIC_AUTHORIZATION_FAILED");
            }
        }
    }

    // Empty: nothing is left out.
    std::string message() const {
        std::vector<std::string> parts;
        for (const auto& [reason, omitted] : m_byReason) {
            const std::size_t more = omitted.count - omitted.names.size();
            parts.push_back(fmt::format(
                "{}{}: {}{}", fmt::join(omitted.names, ", "), more > 0 ? fmt::format(" and {} more", more) : "", reason,
                reason == kNoCommitReason ? fmt::format(", up to {} unread", m_uncommitted) : ""));
        }
        return parts.empty() ? "" : fmt::format("The lag leaves out {}", fmt::join(parts, "; "));
    }

private:
    static constexpr std::size_t kMaxNames = 10;  // for one reason

    struct Omitted {
        std::vector<std::string> names;
        std::size_t count = 0;
    };

    void add(std::string name, const std::string& reason) {
        Omitted& omitted = m_byReason[reason];
        if (++omitted.count <= kMaxNames) {
            omitted.names.push_back(std::move(name));
        }
    }

    std::map<std::string, Omitted> m_byReason;
    std::int64_t m_uncommitted = 0;  // offsets in the partitions without a commit
};

}  // namespace

bool isLeftOutOfLag(const PartitionLag& partition, const PartitionVerdict* verdict) {
    if (partition.lag.value_or(-1) >= 0 || (verdict != nullptr && verdict->state == LagState::Unsubscribed)) {
        return false;
    }
    if (partition.done >= 0 || partition.logEnd < 0 || !partition.problem.empty()) {
        return true;
    }
    return verdict != nullptr ? verdict->hasUnread : partition.logEnd > 0;
}

void sumUpLag(GroupLag& lag, const TimelineSnapshot* timeline) {
    if (lag.partitions == nullptr) {
        return;
    }
    lag.lag = -1;
    LagOmissions omissions;
    bool hasAskedForEnds = false;  // segments of __consumer_offsets have commits alone
    for (std::size_t at = 0; at < lag.partitions->size(); ++at) {
        const PartitionLag& row = (*lag.partitions)[at];
        const PartitionVerdict* verdict = lag.status != nullptr ? &lag.status->partitions[at] : nullptr;
        hasAskedForEnds = hasAskedForEnds || row.lag || row.logEnd >= 0 || !row.problem.empty();
        if (row.lag) {
            lag.lag = saturatedSum(std::max<std::int64_t>(lag.lag, 0), std::max<std::int64_t>(*row.lag, 0));
        }
        if (isLeftOutOfLag(row, verdict)) {
            omissions.addRow(row, verdict);
        }
    }
    if (timeline != nullptr) {
        omissions.addUnlisted(lag, *timeline);
    }
    lag.problem = hasAskedForEnds ? omissions.message() : "";
    if (!lag.problem.empty() && lag.status != nullptr && lag.status->worst < LagState::Unknown) {
        auto status = std::make_shared<LagStatus>(*lag.status);
        status->worst = LagState::Unknown;
        lag.status = std::move(status);
    }
}

void markPartialLags(std::vector<GroupLag>& lags, const std::vector<SharedTimeline>& timelines) {
    std::map<std::string_view, const TimelineSnapshot*> byGroup;
    for (const SharedTimeline& timeline : timelines) {
        byGroup[timeline->group] = timeline.get();
    }
    std::set<std::string> partialGroups;
    for (GroupLag& lag : lags) {
        if (lag.partitions != nullptr && lag.problem.empty()) {
            sumUpLag(lag, byGroup[lag.group]);
            if (lag.isPartial()) {
                partialGroups.insert(lag.group);
            }
        }
    }
    for (GroupLag& lag : lags) {
        if (lag.lag >= 0 && lag.problem.empty() && partialGroups.contains(lag.group)) {
            lag.setPartial(true);
        }
    }
}

}  // namespace brokerscope
