#include "core/text/groups/group_report.h"

#include "core/groups/timeline/unread_partitions.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/event_sentences.h"
#include "core/text/groups/group_labels.h"
#include "core/text/groups/group_situation.h"
#include "core/text/groups/rebalance_rows.h"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxUnreadRows = 20;
constexpr int kEventIndent = 15;  // behind its time

std::string spanText(const LaneSpan& span, const EventTextOptions& options) {
    return fmt::format("{} to {}", clockText(span.fromMs, options),
                       span.toMs == kStillGoing ? "now" : clockText(span.toMs, options));
}

// What each partition that paused has cost, the highest first.
std::vector<std::pair<UnreadCost, PartitionIndex>> partitionCosts(const TimelineSnapshot& timeline) {
    const auto unread = unreadPartitions(timeline);
    const bool isKnown = unread->isKnown(timeline.firstMs, timeline.lastMs);
    std::vector<std::pair<UnreadCost, PartitionIndex>> costs;
    for (const std::uint32_t lane : primaryLanes(timeline)) {
        UnreadSum sum;
        for (const UnreadPeriod& period : unread->ofPartition(PartitionIndex{lane})) {
            sum.add(period, 0, timeline.lastMs);
        }
        if (!isKnown) {
            sum.markIncomplete();
        }
        if (const UnreadCost cost = sum.cost(); cost.partitionMs.value > 0) {
            costs.emplace_back(cost, PartitionIndex{lane});
        }
    }
    std::ranges::stable_sort(costs, std::greater(), [](const auto& one) { return one.first.partitionMs.value; });
    return costs;
}

void appendEvents(std::string& out, const std::vector<InvestigationEvent>& events, const EventTextOptions& options) {
    out += fmt::format("\nEvents, newest first: {}\n", events.size());
    for (const InvestigationEvent& event : events) {
        out += fmt::format("  {} {}\n", clockText(event.fromMs, options), escapedName(event.title()));
        std::string message;
        if (event.message != event.title()) {
            message = escapedName(event.message);
        }
        for (const std::string& line : {message, costLine(event), comparisonText(event, options)}) {
            out += line.empty() ? "" : fmt::format("{:{}}{}\n", "", kEventIndent, line);
        }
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

void appendUnread(std::string& out, const TimelineSnapshot& timeline) {
    const GroupTasks tasks(timeline);
    const auto unread = unreadPartitions(timeline);
    const Figure paused = unread->costWithin(timeline.firstMs, timeline.lastMs).partitions;
    out += fmt::format("\n{} not consumed at times: {}\n", tasks.hasTasks() ? "Tasks" : "Partitions",
                       paused.isKnown() ? fmt::format("{} of {}", countFigureLabel(paused), unread->partitionCount())
                                        : "unknown");
    const auto costs = partitionCosts(timeline);
    for (const auto& [cost, partition] : std::span(costs).first(std::min(costs.size(), kMaxUnreadRows))) {
        const PartitionLane& lane = timeline.lanes.partitions[static_cast<std::size_t>(partition)];
        out += fmt::format("  {:>14}  {}\n", pauseLabel(cost.partitionMs), escapedName(laneLabel(tasks, lane)));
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
                                  memberName(facts.lanes, move.to), move.unownedMs, move.certainty, move.atLeastMs});
    }
    finished.mode = rebalance.mode;
    finished.doubtMs = rebalance.span.doubtMs;
    finished.hasRawAssignments = rebalance.hasRawAssignments;
    finished.hasUnknownOwners = rebalance.hasUnknownOwners;
    addUnreadTimes(facts, finished);
    return finished;
}

void addUnreadTimes(const TimelineSnapshot& timeline, RebalanceFinished& finished) {
    const auto rebalance = std::ranges::lower_bound(timeline.rebalances, finished.number, {}, &Rebalance::number);
    if (rebalance == timeline.rebalances.end() || rebalance->moved.size() != finished.moved.size()) {
        return;
    }
    const auto unread = unreadPartitions(timeline);
    for (std::size_t at = 0; at < finished.moved.size(); ++at) {
        const MovedPartition& move = rebalance->moved[at];
        const auto periods = unread->ofPartition(move.partition);
        const auto period = std::ranges::lower_bound(periods, rebalance->span.fromMs, {}, &UnreadPeriod::toMs);
        if (period != periods.end() && period->isHarmful && period->fromMs < rebalance->span.toMs &&
            move.to != MemberIndex::None) {
            finished.moved[at].unreadMs =
                std::min({period->toMs, rebalance->span.toMs, timeline.lastMs}) - period->fromMs;
        }
    }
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

std::string timelineReport(const TimelineSnapshot& facts, const ConcludedEvents& events,
                           const EventTextOptions& options) {
    std::string out = fmt::format("Group {} ({}), {} to {}\n", escapedName(facts.group), groupTypeName(facts.type),
                                  clockText(facts.firstMs, options), clockText(facts.lastMs, options));
    for (const std::string& line : groupSituation(facts, options)) {
        out += escapedName(line) + '\n';
    }
    appendEvents(out, withWholeMessages(events, facts), options);
    appendMembers(out, facts, options);
    out += fmt::format("\nRebalances: {}\n", facts.rebalances.size());
    for (const Rebalance& rebalance : facts.rebalances) {
        out += rebalanceText(facts, rebalance, options);
    }
    appendUnread(out, facts);
    appendViolations(out, facts, options);
    appendBlind(out, facts, options);
    appendLeftOut(out, facts.status);
    return out;
}

}  // namespace brokerscope
