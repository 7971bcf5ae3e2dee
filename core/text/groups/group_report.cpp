#include "core/text/groups/group_report.h"

#include "core/base/strings/rounded_duration.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/event_sentences.h"
#include "core/text/groups/group_labels.h"
#include "core/text/groups/group_situation.h"
#include "core/text/groups/rebalance_rows.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMostUnowned = 20;  // rows of the table of partitions

std::string spanText(const LaneSpan& span, const EventTextOptions& options) {
    return fmt::format("{} to {}", clockText(span.fromMs, options),
                       span.toMs == kStillGoing ? "now" : clockText(span.toMs, options));
}

// Of a time, what somebody saw.
std::int64_t seenMs(const TimelineSnapshot& facts, const LaneSpan& span) {
    const std::int64_t fromMs = std::min(span.fromMs, facts.lastMs);
    const std::int64_t toMs = std::min(span.toMs, facts.lastMs);
    std::int64_t seen = toMs - fromMs;
    for (const BlindInterval& blind : facts.lanes.blind) {
        if (blind.isTotal) {
            seen -= std::max<std::int64_t>(0, std::min(toMs, blind.span.toMs) - std::max(fromMs, blind.span.fromMs));
        }
    }
    return std::max<std::int64_t>(0, seen);
}

// How long each partition was known to be unowned, the longest first.
std::vector<std::pair<std::int64_t, PartitionIndex>> unownedTimes(const TimelineSnapshot& facts) {
    std::vector<std::pair<std::int64_t, PartitionIndex>> times;
    for (const std::uint32_t i : primaryLanes(facts)) {
        std::int64_t sum = 0;
        for (const OwnershipInterval& interval : facts.lanes.partitions[i].intervals) {
            if (interval.ownership == Ownership::Unowned) {
                sum += seenMs(facts, interval.span);
            }
        }
        if (sum > 0) {
            times.emplace_back(sum, static_cast<PartitionIndex>(i));
        }
    }
    std::ranges::stable_sort(times, std::ranges::greater(), &std::pair<std::int64_t, PartitionIndex>::first);
    return times;
}

void appendEvents(std::string& out, const std::vector<EventSentence>& events, const EventTextOptions& options) {
    out += fmt::format("\nEvents, newest first: {}\n", events.size());
    for (const EventSentence& event : events) {
        out += fmt::format("  {} {}\n", clockText(event.fromMs, options), escapedName(event.message));
    }
}

void appendMembers(std::string& out, const TimelineSnapshot& facts, const EventTextOptions& options) {
    out += fmt::format("\nMembers: {}\n", facts.lanes.members.size());
    for (std::size_t i = 0; i < facts.lanes.members.size(); ++i) {
        const MemberLane& lane = facts.lanes.members[i];
        const std::string presence = lane.intervals.empty()
                                         ? "history dropped"
                                         : spanText({lane.intervals.front().span.fromMs,
                                                     lane.intervals.back().span.toMs, 0, Certainty::Observed},
                                                    options);
        out += fmt::format("  {} {} {}{}{}: {}\n", escapedName(lane.memberId),
                           escapedName(ownerLabel(facts.lanes, static_cast<MemberIndex>(i))), escapedName(lane.host),
                           lane.instanceId.empty() ? "" : " instance " + escapedName(lane.instanceId),
                           isStillClassic(facts, lane) ? " (classic protocol)" : "", presence);
        if (!lane.undecoded.empty()) {
            out += fmt::format("    {}\n", escapedName(lane.undecoded));
        }
    }
}

void appendUnowned(std::string& out, const TimelineSnapshot& facts) {
    const auto times = unownedTimes(facts);
    out += fmt::format("\n{} temporarily unassigned: {} of {}\n", GroupTasks(facts).hasTasks() ? "Tasks" : "Partitions",
                       times.size(), primaryLanes(facts).size());
    std::ptrdiff_t unmeasured = 0;
    for (const Rebalance& rebalance : facts.rebalances) {
        unmeasured += std::ranges::count_if(rebalance.moved, [](const MovedPartition& moved) {
            return moved.from != MemberIndex::None && moved.to != MemberIndex::None && moved.unownedMs < 0;
        });
    }
    if (unmeasured > 0) {
        out += fmt::format("  moves with unknown unassigned time: {}\n", unmeasured);
    }
    for (std::size_t i = 0; i < std::min(times.size(), kMostUnowned); ++i) {
        out += fmt::format("  {:>14}  {}\n", roundedDuration(times[i].first),
                           escapedName(laneLabel(GroupTasks(facts),
                                                 facts.lanes.partitions[static_cast<std::size_t>(times[i].second)])));
    }
}

void appendBlind(std::string& out, const TimelineSnapshot& facts, const EventTextOptions& options) {
    const auto& marks = facts.lanes.marks;
    if (!facts.lanes.blind.empty() || std::ranges::count(marks, LaneMark::Kind::ClockJump, &LaneMark::kind) > 0) {
        out += fmt::format("\nObservation gaps: {}\n", facts.lanes.blind.size());
    }
    for (const BlindInterval& blind : facts.lanes.blind) {
        out += fmt::format("  {}, source {}{}: {}\n", spanText(blind.span, options), eventSourceName(blind.source),
                           blind.isTotal ? " and all others" : "", escapedName(blind.why));
    }
    for (const LaneMark& mark : facts.lanes.marks) {
        if (mark.kind == LaneMark::Kind::ClockJump) {
            out += fmt::format("  at {} {}\n", clockText(mark.timeMs, options), mark.words);
        }
    }
}

void appendViolations(std::string& out, const TimelineSnapshot& facts, const EventTextOptions& options) {
    if (!facts.violations.empty()) {
        out += fmt::format("\nViolations: {}\n", facts.violations.size());
    }
    for (const Violation& violation : facts.violations) {
        out += fmt::format("  {} {}: {}\n", clockText(violation.timeMs, options), groupRuleName(violation.rule),
                           escapedName(violation.found));
    }
}

void appendLeftOut(std::string& out, const TimelineStatus& status) {
    if (status.thinnedIntervals > 0 || status.droppedRebalances > 0 || status.limitMet) {
        out += fmt::format("\nDropped to save memory: {} intervals, {} rebalances{}\n", status.thinnedIntervals,
                           status.droppedRebalances, status.limitMet ? ", members or partitions beyond the limit" : "");
    }
}

}  // namespace

std::string memberName(const GroupLanes& lanes, MemberIndex member) {
    const auto at = static_cast<std::size_t>(member);
    return at < lanes.members.size() ? lanes.members[at].memberId : std::string();
}

NamedPartition partitionName(const GroupLanes& lanes, PartitionIndex partition) {
    const auto at = static_cast<std::size_t>(partition);
    if (at >= lanes.partitions.size()) {
        return {};
    }
    const PartitionLane& lane = lanes.partitions[at];
    return {lane.topic.empty() ? lane.topicId.toString() : lane.topic, lane.partition};
}

std::string evidenceText(const EventEvidence& evidence) {
    if (evidence.line) {
        return escapedName(evidence.line->toString());
    }
    if (evidence.source == EventSource::Offsets && evidence.record.partition >= 0) {
        return fmt::format("__consumer_offsets-{} @ {}", evidence.record.partition, evidence.record.offset);
    }
    return evidence.exchange == ExchangeId::None ? std::string()
                                                 : fmt::format("exchange {}", exchangeNumber(evidence.exchange));
}

RebalanceFinished finishedOf(const TimelineSnapshot& facts, const Rebalance& rebalance) {
    RebalanceFinished finished;
    finished.number = rebalance.number;
    if (!rebalance.triggers.empty()) {
        finished.why = rebalance.triggers.front().reason;
        finished.words = rebalance.triggers.front().words;
        finished.memberId = memberName(facts.lanes, rebalance.triggers.front().member);
    }
    finished.durationMs = rebalance.durationMs();
    for (const RebalancePhase& phase : rebalance.phases) {
        const std::int64_t ms = phase.span.toMs == kStillGoing ? -1 : phase.span.toMs - phase.span.fromMs;
        finished.phases.push_back(
            {std::string(rebalancePhaseName(phase.kind)), memberName(facts.lanes, phase.member), ms});
    }
    finished.slowestMember = memberName(facts.lanes, rebalance.slowest);
    for (const MovedPartition& move : rebalance.moved) {
        finished.moved.push_back({partitionName(facts.lanes, move.partition), memberName(facts.lanes, move.from),
                                  memberName(facts.lanes, move.to), move.unownedMs, move.certainty, move.atLeastMs,
                                  move.unreadMs});
    }
    finished.mode = rebalance.mode;
    finished.doubtMs = rebalance.span.doubtMs;
    finished.hasRawAssignments = rebalance.hasRawAssignments;
    finished.hasUnknownOwners = rebalance.hasUnknownOwners;
    return finished;
}

std::string rebalanceText(const TimelineSnapshot& facts, const Rebalance& rebalance, const EventTextOptions& options) {
    std::string out =
        fmt::format("Rebalance {}{}\n", rebalance.number, rebalance.span.toMs == kStillGoing ? ": in progress" : "");
    for (const auto& rows :
         {rebalanceRows(facts, rebalance, facts.lastMs, options), moveRows(facts, rebalance, options.mostPartitions)}) {
        for (const RebalanceRow& row : rows) {
            out += fmt::format("  {:<18} {}\n", row.label, escapedName(row.fullText()));
        }
    }
    return out;
}

std::string timelineReport(const TimelineSnapshot& facts, const GroupLag& lag, const EventTextOptions& options) {
    std::string out = fmt::format("Group {} ({}), {} to {}\n", escapedName(facts.group), groupTypeName(facts.type),
                                  clockText(facts.firstMs, options), clockText(facts.lastMs, options));
    for (const std::string& line : groupSituation(facts, options)) {
        out += escapedName(line) + '\n';
    }
    appendEvents(out, groupEvents(facts, lag), options);
    appendMembers(out, facts, options);
    out += fmt::format("\nRebalances: {}\n", facts.rebalances.size());
    for (const Rebalance& rebalance : facts.rebalances) {
        out += rebalanceText(facts, rebalance, options);
    }
    appendUnowned(out, facts);
    appendViolations(out, facts, options);
    appendBlind(out, facts, options);
    appendLeftOut(out, facts.status);
    return out;
}

}  // namespace brokerscope
