#include "core/investigation/events/event_part.h"

#include "core/base/strings/counted.h"
#include "core/groups/causes/fatal_partition.h"
#include "core/groups/timeline/connect_delay.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/unread_partitions.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

// Clients retry the commits that failed while their coordinator moved, and those may arrive out of order.
constexpr std::int64_t kMaxCommitRetryMs = 15'000;

std::string memberIdOf(const GroupLanes& lanes, MemberIndex member) {
    if (member == MemberIndex::None) {
        return {};
    }
    return lanes.members[static_cast<std::size_t>(member)].memberId;
}

std::string runCaption(const RebalanceRun& run) {
    constexpr auto kCaptions = std::to_array<std::string_view>(
        {"Start", "Deployment", "Scaling", "Restart", "Crash loop", "Outage", "Reset", "Rebalance", ""});
    std::string caption(kCaptions.at(static_cast<std::size_t>(run.kind)));
    if (run.kind == EventKind::Scaling && run.endsEmpty) {
        return "Stop";
    }
    if (!run.earlierStem.empty()) {
        caption = "Rollback";
    }
    if (run.failures() == 0 || run.kind == EventKind::CrashLoop || run.kind == EventKind::Outage) {
        return caption;
    }
    if (run.kind == EventKind::Rebalance) {
        return "Timeout";
    }
    return caption + ", timeouts";
}

// The one member by its name, or their number.
std::string membersLabel(const GroupLanes& lanes, std::size_t count, MemberIndex first) {
    if (count == 1) {
        return shortMemberName(lanes, first);
    }
    return counted(count, "member");
}

std::string departuresSummary(const GroupLanes& lanes, const RebalanceRun& run) {
    const RebalanceRun::Departure& first = run.departures.front();
    std::string who = membersLabel(lanes, run.departures.size(), first.member);
    const auto isAsFirst = [&first](const RebalanceRun::Departure& one) {
        return reasonLabel(one.reason, true) == reasonLabel(first.reason, true);
    };
    if (!std::ranges::all_of(run.departures, isAsFirst)) {
        return who + " departed";
    }
    if (run.kind == EventKind::Rebalance && run.failures() > 0) {
        return who;  // the caption says how
    }
    return fmt::format("{} {}", who, reasonLabel(first.reason, true));
}

std::string triggerOfRun(const TimelineSnapshot& timeline, const RebalanceRun& run) {
    if (run.rebalances == 0 || timeline.rebalances[run.firstRebalance].triggers.empty()) {
        return {};
    }
    const RebalanceTrigger& trigger = timeline.rebalances[run.firstRebalance].triggers.front();
    if (trigger.member != MemberIndex::None && !reasonLabel(trigger.reason, true).ends_with("changed")) {
        return fmt::format("{} {}", shortMemberName(timeline.lanes, trigger.member), reasonLabel(trigger.reason, true));
    }
    if (trigger.reason == GroupReason::Unknown) {
        return "unknown trigger";
    }
    return std::string(reasonLabel(trigger.reason, false));
}

std::string runSummary(const TimelineSnapshot& timeline, const RebalanceRun& run) {
    const std::size_t departed = run.departures.size();
    if (run.isLoop) {
        return fmt::format("members came and went {} times", departed);
    }
    if (departed == 0 && run.joined.empty()) {
        return triggerOfRun(timeline, run);
    }
    if (departed == 0) {
        return membersLabel(timeline.lanes, run.joined.size(), run.joined.front()) + " joined";
    }
    std::string who = membersLabel(timeline.lanes, departed, run.departures.front().member);
    if (run.haveReturned) {
        return who + " fell silent and came back";
    }
    if (!run.earlierStem.empty()) {
        return "back to " + run.earlierStem;
    }
    if (run.kind == EventKind::Restart && run.wasEmpty) {
        return who;
    }
    if (run.joined.empty() || run.wasEmpty || run.kind == EventKind::Outage) {
        return departuresSummary(timeline.lanes, run);
    }
    if (run.joined.size() != departed) {
        return fmt::format("{} joined, {} departed", run.joined.size(), departed);
    }
    if (run.isOfStaticMembers()) {
        return who + " restarted";
    }
    return who + " replaced";
}

void addFatalPartition(const FatalPartition& fatal, InvestigationEvent& event) {
    event.kind = EventKind::CrashLoop;
    event.caption = "Crash loop";
    event.summary = fatal.name();
    event.needsAttention = true;
    if (fatal.stall) {
        event.blockingRecord = {.topic = fatal.topic, .partition = fatal.partition, .offset = fatal.recordOffset()};
    }
}

EventPart runPart(const TimelineSnapshot& timeline, const RebalanceRun& run) {
    InvestigationEvent event{.fromMs = run.fromMs,
                             .toMs = run.toMs,
                             .isRoutine = run.kind != EventKind::Deployment,
                             .caption = runCaption(run),
                             .kind = run.kind,
                             .summary = runSummary(timeline, run),
                             .rebalances = run.rebalances,
                             .needsAttention = run.failures() > 0 || run.kind == EventKind::CrashLoop,
                             .runStartsMs = {run.fromMs}};
    for (std::size_t at = run.firstRebalance; at < run.firstRebalance + run.rebalances; ++at) {
        event.rebalanceNumbers.push_back(timeline.rebalances[at].number);
    }
    if (run.rebalances > 0 && connectDelayAfter(timeline, run.firstRebalance)) {
        event.caption = "Tasks without a worker";
        event.needsAttention = true;
    }
    if (run.failures() == 1) {
        const auto failed = std::ranges::find_if(run.departures, isFailure, &RebalanceRun::Departure::reason);
        event.memberId = memberIdOf(timeline.lanes, failed->member);
    }
    return {.kind = EventPart::Kind::Run, .event = std::move(event)};
}

std::string coordinatorMoveSentence(const LaneMark& mark, const LaneMark* lastMove) {
    if (mark.evidence.source == EventSource::Offsets) {
        return "The coordinator moved (inferred).";
    }
    if (mark.broker < 0) {
        return "A coordinator loaded the group again.";
    }
    if (mark.evidence.source == EventSource::BrokerLog && !mark.words.empty()) {
        return fmt::format("Broker {} loaded the group {}.", mark.broker, mark.words);
    }
    if (lastMove != nullptr && lastMove->broker >= 0 && lastMove->broker != mark.broker) {
        return fmt::format("The coordinator moved from broker {} to broker {}.", lastMove->broker, mark.broker);
    }
    return fmt::format("The coordinator moved to broker {}.", mark.broker);
}

// Offsets that are set for the first time are no reset, and their mark has no words.
void describeReset(const LaneMark& mark, InvestigationEvent& event) {
    event.kind = EventKind::Reset;
    event.caption = "Offsets reset";
    event.needsAttention = true;
    if (mark.kind == LaneMark::Kind::OffsetReset) {
        event.message = fmt::format("Offsets were reset: {}.", mark.words);
    } else if (!mark.words.empty()) {
        event.message = fmt::format("Offsets were reset forward: {}.", mark.words);
    } else {
        event.message = "Offsets were set from outside the group.";
        event.caption = "Offsets set";
        event.needsAttention = false;
    }
}

// Its message is empty if the mark is no event. `lastMove` is the previous move of the coordinator, or null.
EventPart markPart(const TimelineSnapshot& timeline, const LaneMark& mark, const LaneMark* lastMove) {
    EventPart part{.kind = EventPart::Kind::OffsetsMark, .event = {.fromMs = mark.timeMs, .toMs = mark.timeMs}};
    InvestigationEvent& event = part.event;
    const bool isBackwards = mark.kind == LaneMark::Kind::BackwardCommit || mark.kind == LaneMark::Kind::OffsetReset;
    if (isBackwards && lastMove != nullptr && mark.timeMs - lastMove->timeMs <= kMaxCommitRetryMs) {
        event.message = fmt::format("A commit went backwards just after the coordinator moved: {}.", mark.words);
        event.isRoutine = true;
    } else if (mark.kind == LaneMark::Kind::BackwardCommit) {
        event.message = fmt::format("A commit went backwards: {}.", mark.words);
        event.memberId = memberIdOf(timeline.lanes, mark.member);
        event.isRoutine = true;  // mostly a retry that its successor overtook; a reset has a mark of its own
    } else if (mark.kind == LaneMark::Kind::OffsetReset || mark.kind == LaneMark::Kind::OffsetsSet) {
        describeReset(mark, event);
    } else if (mark.kind == LaneMark::Kind::TopicChanged) {
        part.kind = EventPart::Kind::TopicMark;
        event.message = fmt::format("The topic {}.", mark.words);
    } else if (mark.kind == LaneMark::Kind::CoordinatorMoved) {
        part.kind = EventPart::Kind::OtherMark;
        event.message = coordinatorMoveSentence(mark, lastMove);
        event.isRoutine = true;
        event.isCoordinatorMove = true;
    } else if (mark.kind == LaneMark::Kind::Deleted) {
        part.kind = EventPart::Kind::OtherMark;
        event.message = "The group was deleted, or it expired.";
        if (wasDeletedOnRequest(timeline, mark.timeMs)) {
            event.message = "The group was deleted.";
        }
    }
    return part;
}

}  // namespace

std::vector<EventPart> timelineParts(const TimelineSnapshot& timeline, const GroupLag& lag) {
    const auto runs = rebalanceRuns(timeline);
    std::vector<EventPart> parts;
    for (const RebalanceRun& run : runs->list) {
        const auto fatal = fatalPartition(timeline, parts.size(), lag);
        parts.push_back(runPart(timeline, run));
        if (fatal) {
            addFatalPartition(*fatal, parts.back().event);
        }
    }
    const LaneMark* lastMove = nullptr;
    for (const LaneMark& mark : timeline.lanes.marks) {
        if (mark.kind == LaneMark::Kind::Committed) {
            continue;
        }
        if (EventPart part = markPart(timeline, mark, lastMove); !part.event.message.empty()) {
            parts.push_back(std::move(part));
        }
        if (mark.kind == LaneMark::Kind::CoordinatorMoved) {
            lastMove = &mark;
        }
    }
    return parts;
}

}  // namespace brokerscope
