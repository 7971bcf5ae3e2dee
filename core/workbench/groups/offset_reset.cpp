#include "core/workbench/groups/offset_reset.h"

#include "core/base/strings/counted.h"
#include "core/schema/definitions/error_codes.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/groups/group_survey.h"
#include "core/workbench/groups/past_offsets.h"
#include "core/workbench/groups/reset_writes.h"

#include <QThread>
#include <fmt/format.h>

namespace brokerscope {

namespace {

std::string resetRefusal(const SurveyedGroup& group) {
    if (group.type == GroupType::Share) {
        return "a share group has no committed offsets; AlterShareGroupOffsets sets its start offsets";
    }
    if (group.members.empty()) {
        return {};
    }
    const MemberStatus& first = group.members.front();
    return fmt::format("the group is active ({}, {}: {} on {}{}), and its members would overwrite the "
                       "offsets. Stop them first; a killed or static member stays until its session times out",
                       group.status.state, counted(group.members.size(), "member"), first.clientId,
                       first.host.substr(first.host.starts_with('/') ? 1 : 0), group.members.size() == 1 ? "" : ", …");
}

void markImpossible(OffsetChange& change, std::string reason) {
    change.isImpossible = true;
    change.note = std::move(reason);
    change.to = {};
}

void restoreCommit(OffsetChange& change, const PastOffsets& past) {
    const auto then = past.committed.find({change.topic, change.partition});
    if (then == past.committed.end() && past.isIncomplete) {
        markImpossible(change, "unknown: compaction has removed records of that time from __consumer_offsets");
    } else if (then == past.committed.end()) {
        change.note = "nothing was committed then; auto.offset.reset will apply";
    } else if (then->second.topicId != Uuid() && change.topicId != Uuid() && then->second.topicId != change.topicId) {
        markImpossible(change, "the topic was deleted and created again since then");
    } else {
        change.to = {then->second.offset, then->second.metadata};
    }
}

struct ListedOffsets {
    std::int64_t start = 0;
    std::int64_t end = 0;
    std::int64_t atTime = -1;
};

void chooseResetOffset(OffsetChange& change, const OffsetReset& reset, const ListedOffsets& log,
                       const PastOffsets& past) {
    std::int64_t& to = change.to.offset;
    change.wasOutsideLog = change.from.offset >= 0 && (change.from.offset < log.start || change.from.offset > log.end);
    if (reset.target == ResetTarget::AsOf || reset.isCopy()) {
        restoreCommit(change, past);
    } else if (reset.target == ResetTarget::Time) {
        to = log.atTime < 0 ? log.end : log.atTime;
        change.note = to == log.start && to > 0 ? "the log start: retention has removed earlier records"
                      : log.atTime < 0          ? "the log end: no record is that late"
                                                : "";
    } else if (reset.target == ResetTarget::Shift && change.from.offset < 0) {
        markImpossible(change, "there is no committed offset to shift");
    } else if (reset.target == ResetTarget::Shift) {
        const std::int64_t by = std::clamp(reset.value, log.start - change.from.offset, log.end - change.from.offset);
        to = change.from.offset + by;
        change.note = by == reset.value ? "" : by > reset.value ? "limited to the log start" : "limited to the log end";
    } else {
        to = reset.target == ResetTarget::Earliest ? log.start
             : reset.target == ResetTarget::Latest ? log.end
                                                   : reset.value;
    }
    if (to >= 0 && to < log.start) {
        markImpossible(change, fmt::format("retention or DeleteRecords has removed offset {}: the log starts at {}", to,
                                           log.start));
    } else if (to > log.end) {
        markImpossible(change, fmt::format("offset {} is beyond the log end, {}", to, log.end));
    } else if (to < 0 && change.from.offset >= 0 && reset.isCopy()) {
        change.note = "its offset is deleted; auto.offset.reset will apply";
    } else if (to == change.from.offset && reset.target != ResetTarget::AsOf) {
        change.to.metadata = change.from.metadata;  // it still describes this offset
    } else if (to == change.from.offset && change.to != change.from) {
        change.note = "its metadata is restored";
    }
}

// The log ends are read last, so that no other offset lies beyond them.
Result<void> chooseResetOffsets(const ClusterClient& client, std::vector<OffsetChange>& changes,
                                const OffsetReset& reset, const PastOffsets& past) {
    std::vector<OffsetChange*> possible;
    std::vector<PartitionKey> partitions;
    for (OffsetChange& change : changes) {
        if (!change.isImpossible) {
            possible.push_back(&change);
            partitions.push_back({change.topic, change.partition});
        }
    }
    std::vector<std::pair<std::int64_t, std::int64_t ListedOffsets::*>> reads{{kEarliestOffset, &ListedOffsets::start}};
    if (reset.target == ResetTarget::Time) {
        reads.emplace_back(reset.value, &ListedOffsets::atTime);
    }
    reads.emplace_back(kLatestOffset, &ListedOffsets::end);
    std::vector<ListedOffsets> logs(partitions.size());
    for (const auto& [timestamp, field] : reads) {
        const auto offsets = client.offsets(partitions, timestamp).wait();
        for (std::size_t i = 0; i < partitions.size(); ++i) {
            if (offsets[i]) {
                logs[i].*field = offsets[i]->offset;
            } else if (const ReadError& error = offsets[i].error(); error.code != 0) {
                return failure(MessageId::Other, {fmt::format("ListOffsets of {}-{}: {}", partitions[i].name,
                                                              partitions[i].number, error.error.text())});
            } else {
                return std::unexpected<Error>(error.error);
            }
        }
    }
    for (std::size_t i = 0; i < possible.size(); ++i) {
        if (logs[i].start >= 0 && logs[i].start <= logs[i].end) {
            chooseResetOffset(*possible[i], reset, logs[i], past);
        } else {
            markImpossible(*possible[i], "its leader did not report the log's offsets");
        }
    }
    return {};
}

}  // namespace

// The group and the cluster as they are now.
struct OffsetResetter::Current {
    struct Leadership {
        Uuid topicId;
        std::int64_t leader = -1;
    };
    ClusterClient client;  // knows these leaders
    ResetPlan plan;        // without changes
    std::map<Partition, OffsetChange::Commit> committed = {};
    std::map<Partition, Leadership> partitions = {};
    std::int32_t coordinator = -1;

    // Why the plan no longer fits; empty: it does.
    std::string objectionTo(const ResetPlan& planned) const {
        if (plan.clusterId != planned.clusterId) {
            return "the plan is for another cluster";
        }
        if (!plan.refusal.empty()) {
            return plan.refusal;
        }
        for (const OffsetChange& change : planned.changes) {
            const OffsetChange present = changeOf({change.topic, change.partition});
            const auto objection = [&change](std::string_view reason) {
                return fmt::format("{}-{}: {}", change.topic, change.partition, reason);
            };
            // The new offset is there already after an attempt with an unknown outcome.
            const bool isExpected =
                present.from.offset == change.from.offset || present.from.offset == change.to.offset;
            if (change.isImpossible) {
                return objection(change.note);
            }
            if (!isExpected || present.topicId != change.topicId) {
                return objection(present.isImpossible ? present.note : "its offset or topic has changed meanwhile");
            }
        }
        return {};
    }

    OffsetChange changeOf(const Partition& partition) const {
        OffsetChange change{partition.first, partition.second};
        change.from = committed.contains(partition) ? committed.at(partition) : change.from;
        if (const auto found = partitions.find(partition); found == partitions.end()) {
            markImpossible(change, "the partition does not exist, or is not visible to this user");
        } else if (found->second.leader < 0) {
            markImpossible(change, "the partition has no leader");
        } else {
            change.topicId = found->second.topicId;
        }
        return change;
    }

    Result<std::set<Partition>> select(const OffsetReset& reset, const PastOffsets& past) const {
        std::set<Partition> selected;
        const auto keyOf = [](const auto& entry) { return entry.first; };
        const auto out = [&selected] { return std::inserter(selected, selected.end()); };
        for (const auto& [topic, index] : reset.partitions) {
            const auto first = partitions.lower_bound({topic, index});
            const auto last = partitions.upper_bound({topic, index < 0 ? INT32_MAX : index});
            if (first == last) {
                return failure(
                    MessageId::Other,
                    {fmt::format("{} does not exist, or is not visible to this user",
                                 index < 0 ? "topic " + topic : fmt::format("partition {}-{}", topic, index))});
            }
            std::transform(first, last, out(), keyOf);
        }
        if (reset.partitions.empty()) {
            std::ranges::transform(committed, out(), keyOf);
            std::ranges::transform(past.committed, out(), keyOf);
        }
        if (reset.isCopy()) {
            std::erase_if(selected, [&past](const Partition& one) { return !past.committed.contains(one); });
            if (selected.empty()) {
                return failure(MessageId::Other, {"the source has no offsets for those partitions"});
            }
        }
        if (selected.empty()) {
            return failure(MessageId::Other,
                           {!plan.refusal.empty() ? plan.refusal
                            : plan.isNewGroup
                                ? "the group does not exist"
                                : "the group has no committed offsets, or ACLs hide their topics; name a topic"});
        }
        return selected;
    }
};

Result<OffsetResetter::Current> OffsetResetter::current(const std::string& group) const {
    const ClusterClient client(m_workbench, {m_cancel});
    const auto metadata = client.cluster().waitForOne();
    if (!metadata) {
        return std::unexpected<Error>(metadata.error().error);
    }
    GroupSurveyOptions survey;
    survey.groups = {group};
    survey.isCancelled = [this] { return m_cancel.isCancelled(); };
    const GroupSurveyResult found = surveyGroups(m_workbench, m_registry, survey);
    if (found.problem || found.groups.empty()) {
        return std::unexpected<Error>(found.problem.value_or(failure(MessageId::Cancelled, {}).error()));
    }
    if (m_cancel.isCancelled()) {
        return failure(MessageId::Cancelled);
    }
    const SurveyedGroup& described = found.groups.front();
    Current now{
        client,
        {group, metadata->clusterId, {}, resetRefusal(described), described.errorCode == error_code::kGroupIdNotFound}};
    if (described.outcome != SurveyOutcome::Told && !now.plan.isNewGroup) {
        const bool isUnanswered = described.outcome == SurveyOutcome::Unanswered;
        return failure(isUnanswered ? MessageId::GroupUnanswered : MessageId::Other, {described.problem});
    }
    now.coordinator = described.coordinator;
    for (const TopicInfo& topic : metadata->topics) {
        for (const PartitionInfo& partition : topic.partitions) {
            now.partitions[{topic.name, partition.index}] = {topic.id, partition.leader};
        }
    }
    if (now.plan.isNewGroup || described.type == GroupType::Share) {
        return now;
    }
    constexpr std::string_view kUnread = "cannot read the committed offsets: ";
    const auto offsets = client.committedOffsets({group}).waitForOne();
    if (m_cancel.isCancelled()) {
        return failure(MessageId::Cancelled);
    }
    if (!offsets) {
        return failure(offsets.error().code != 0 ? MessageId::Other : MessageId::GroupUnanswered,
                       {std::string(kUnread) + offsets.error().error.text()});
    }
    for (const PartitionOffsets& one : offsets->partitions) {
        if (one.errorCode != 0) {
            return failure(MessageId::Other, {std::string(kUnread) + m_registry.errorName(one.errorCode)});
        }
        now.committed[{one.topic, one.partition}] = {one.committed, one.metadata};
    }
    return now;
}

// Empty for a target that is computed from the log.
Result<PastOffsets> OffsetResetter::givenOffsets(const OffsetReset& reset, const Current& now) const {
    if (reset.target == ResetTarget::AsOf) {
        const auto count =
            std::ranges::count_if(now.partitions, [](const auto& one) { return one.first.first == kOffsetsTopic; });
        return readPastOffsets(m_workbench, m_registry, reset.group, static_cast<std::int32_t>(count), reset.value,
                               m_cancel);
    }
    PastOffsets given;
    for (const auto& [partition, offset] : reset.fileOffsets) {
        given.committed[partition].offset = offset;
    }
    if (reset.target != ResetTarget::Group) {
        return given;
    }
    const auto other = current(reset.otherGroup);
    if (!other && other.error().id == MessageId::Other) {
        return failure(MessageId::Other,
                       {fmt::format("the source group {}: {}", reset.otherGroup, other.error().text())});
    }
    if (!other) {
        return std::unexpected<Error>(other.error());
    }
    for (const auto& [partition, commit] : other->committed) {
        if (commit.offset >= 0) {
            given.committed[partition].offset = commit.offset;
            given.committed[partition].metadata = commit.metadata;
        }
    }
    if (given.committed.empty()) {
        return failure(MessageId::Other,
                       {fmt::format("the source group {} {}", reset.otherGroup,
                                    other->plan.isNewGroup ? "does not exist"
                                                           : "has no committed offsets, or ACLs hide their topics")});
    }
    return given;
}

Result<ResetPlan> OffsetResetter::plan(const OffsetReset& reset) const {
    const auto now = current(reset.group);
    const auto past = now.and_then([&](const Current& cluster) { return givenOffsets(reset, cluster); });
    const auto selected = past.and_then([&](const PastOffsets& then) { return now->select(reset, then); });
    if (!selected) {
        return std::unexpected<Error>(selected.error());
    }
    if (reset.target == ResetTarget::AsOf && past->committed.empty() && !past->isIncomplete) {
        return failure(MessageId::Other, {"the group had no committed offsets at that time"});
    }
    ResetPlan plan = now->plan;
    std::ranges::transform(*selected, std::back_inserter(plan.changes),
                           [&now](const Partition& one) { return now->changeOf(one); });
    if (const auto chosen = chooseResetOffsets(now->client, plan.changes, reset, *past); !chosen) {
        return std::unexpected<Error>(chosen.error());
    }
    return plan;
}

// The newest timestamp in the partitions of __consumer_offsets that the coordinator leads. The group's records are in
// one of them, whichever hash the broker uses. Our own clock would be off by the skew between the two machines.
std::optional<std::int64_t> OffsetResetter::coordinatorTime(const Current& now) const {
    std::vector<PartitionKey> led;
    for (const auto& [partition, leadership] : now.partitions) {
        if (partition.first == kOffsetsTopic && leadership.leader == now.coordinator) {
            led.push_back({partition.first, partition.second});
        }
    }
    if (led.empty() || now.committed.empty()) {
        return std::nullopt;
    }
    std::int64_t newest = -1;
    for (const auto& last : now.client.offsets(led, kMaxTimestampOffset).wait()) {
        if (!last) {
            return std::nullopt;
        }
        newest = std::max(newest, last->timestamp);
    }
    return newest > 0 ? std::optional(newest) : std::nullopt;
}

ResetOutcome OffsetResetter::apply(const ResetPlan& plan, std::chrono::milliseconds retryTimeout) const {
    const auto now = current(plan.group);
    if (!now) {
        return {.notApplied = plan.changes, .error = now.error()};
    }
    if (const std::string objection = now->objectionTo(plan); !objection.empty()) {
        return {.notApplied = plan.changes, .error = failure(MessageId::Other, {objection}).error()};
    }
    const auto undoTimeMs = coordinatorTime(*now);
    QThread::msleep(2);  // so that the commit is stamped with a later millisecond
    ResetOutcome outcome = writeReset(m_workbench, m_registry, plan, retryTimeout, m_cancel);
    outcome.undoTimeMs = undoTimeMs;
    return outcome;
}

}  // namespace brokerscope
