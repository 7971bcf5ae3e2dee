#include "core/text/groups/group_report_json.h"

#include "core/text/formats/assignment_text.h"
#include "core/text/groups/event_sentences.h"
#include "core/text/groups/group_event_json.h"
#include "core/text/groups/group_event_text.h"
#include "core/text/groups/member_json.h"
#include "core/value/json_text.h"

#include <fmt/format.h>

#include <array>
#include <optional>

namespace brokerscope {
namespace {

std::optional<std::int64_t> numberOrNull(std::int64_t number) {
    return number < 0 ? std::nullopt : std::optional(number);
}

void addSpan(JsonObject& object, const LaneSpan& span) {
    addTextOrNull(object, "from", eventTime(span.fromMs));
    addTextOrNull(object, "to", span.toMs == kStillGoing ? std::string() : eventTime(span.toMs));
    object.add("certainty", certaintyName(span.certainty));
}

std::string_view ownershipWord(Ownership ownership) {
    constexpr std::array<std::string_view, 4> kWords{"owned", "pendingRevocation", "unowned", "unknown"};
    return kWords.at(static_cast<std::size_t>(ownership));
}

std::string_view roleKey(TaskRole role) {
    constexpr std::array<std::string_view, 3> kWords{"active", "standby", "warmup"};
    return kWords.at(static_cast<std::size_t>(role));
}

// An array under `key`, one object an element.
template <class List, class Write>
void addObjects(JsonObject& object, std::string& out, std::string_view key, const List& list, const Write& write) {
    object.addKey(key);
    JsonArray array(out);
    for (const auto& element : list) {
        array.next();
        JsonObject one(out);
        write(one, element);
    }
}

void addRebalance(JsonObject& object, std::string& out, const TimelineSnapshot& facts, const Rebalance& rebalance) {
    addSpan(object, rebalance.span);
    addRebalanceFields(object, out, finishedOf(facts, rebalance));
    object.add("epochBefore", numberOrNull(rebalance.epochBefore));
    object.add("epochAfter", numberOrNull(rebalance.epochAfter));
    addObjects(object, out, "triggers", rebalance.triggers, [&](JsonObject& one, const RebalanceTrigger& trigger) {
        one.add("reason", groupReasonName(trigger.reason));
        addTextOrNull(one, "member", memberName(facts.lanes, trigger.member));
        addTextOrNull(one, "time", eventTime(trigger.timeMs));
        one.add("certainty", certaintyName(trigger.certainty));
        addTextOrNull(one, "words", trigger.words);
        addEvidence(one, out, trigger.evidence);
    });
    object.addKey("waitingFor");
    {
        JsonArray waiting(out);
        for (const MemberIndex member : rebalance.waitingFor) {
            waiting.next();
            appendJsonString(out, shownName(memberName(facts.lanes, member)));
        }
    }
    object.add("foldedEpochs", std::uint64_t{rebalance.foldedEpochs});
    object.add("interrupted", rebalance.isInterrupted);
}

void addStates(JsonObject& object, std::string& out, const GroupLanes& lanes) {
    addObjects(object, out, "states", lanes.states, [](JsonObject& one, const StateInterval& state) {
        addSpan(one, state.span);
        addTextOrNull(one, "state", state.state);
        one.add("epoch", numberOrNull(state.epoch));
        one.add("assignmentEpoch", numberOrNull(state.assignmentEpoch));
        addTextOrNull(one, "assignor", state.assignor);
    });
}

void addMembers(JsonObject& object, std::string& out, const TimelineSnapshot& timeline) {
    const GroupLanes& lanes = timeline.lanes;
    addObjects(object, out, "members", lanes.members, [&](JsonObject& one, const MemberLane& lane) {
        one.add("member", shownName(lane.memberId));
        addTextOrNull(one, "clientId", lane.clientId);
        addTextOrNull(one, "host", lane.host);
        addTextOrNull(one, "instanceId", lane.instanceId);
        addTextOrNull(one, "replaces", memberName(lanes, lane.replaces));
        addGroupProtocol(one, timeline.type, lane.isClassic);
        addTaskProgress(one, out, lane.details.get());
        addObjects(one, out, "intervals", lane.intervals, [&](JsonObject& part, const MemberInterval& interval) {
            addSpan(part, interval.span);
            part.add("epoch", numberOrNull(interval.epoch));
            part.add("away", interval.isAway);
            addAssignment(part, out, "assigned", interval.assigned);
            addActiveTasks(part, out, "assignedActive", GroupTasks(timeline), interval.assigned);
            addAssignment(part, out, "pending", interval.pendingRevocation);
            addAssignment(part, out, "target", interval.target);
        });
    });
}

void addPartitions(JsonObject& object, std::string& out, const GroupLanes& lanes) {
    std::size_t at = 0;
    addObjects(object, out, "partitions", lanes.partitions, [&](JsonObject& one, const PartitionLane& lane) {
        one.add("topic", shownName(partitionName(lanes, static_cast<PartitionIndex>(at++)).topic));
        one.add("partition", std::int64_t{lane.partition});
        one.add("role", roleKey(lane.role));
        addObjects(one, out, "intervals", lane.intervals, [&](JsonObject& part, const OwnershipInterval& interval) {
            addSpan(part, interval.span);
            part.add("ownership", ownershipWord(interval.ownership));
            addTextOrNull(part, "owner", memberName(lanes, interval.owner));
            addTextOrNull(part, "next", memberName(lanes, interval.next));
        });
    });
}

void addReportStatus(JsonObject& object, std::string& out, const TimelineStatus& status) {
    object.addKey("status");
    JsonObject one(out);
    one.add("events", status.events);
    one.add("duplicates", status.duplicates);
    one.add("tooLate", status.tooLate);
    one.add("stale", status.stale);
    one.add("contradictions", status.contradictions);
    one.add("thinnedIntervals", status.thinnedIntervals);
    one.add("droppedRebalances", status.droppedRebalances);
    one.add("limitMet", status.limitMet);
}

void addEventFindings(JsonObject& object, std::string& out, const InvestigationEvent& event) {
    std::vector<std::string_view> codes;
    for (const SharedFinding& finding : event.findings) {
        if (!std::ranges::contains(codes, finding->code)) {
            codes.emplace_back(finding->code);
        }
    }
    object.addKey("findings");
    out += '[';
    for (const std::string_view& code : codes) {
        if (&code != &codes.front()) {
            out += ',';
        }
        appendJsonString(out, code);
    }
    out += ']';
}

void addEvent(JsonObject& object, std::string& out, const InvestigationEvent& event) {
    constexpr double kMsPerSecond = 1'000;
    addTextOrNull(object, "from", eventTime(event.fromMs));
    addTextOrNull(object, "to", event.toMs == kStillGoing ? std::string() : eventTime(event.toMs));
    object.add("title", shownName(event.title()));
    object.add("message", shownName(event.message));
    addTextOrNull(object, "member", shownName(event.memberId));
    addEventFindings(object, out, event);
    object.add("kind", eventKindName(event.kind));
    object.add("severity", severityName(event.severity));
    object.add("rebalances", std::uint64_t{event.rebalances});
    const std::array figures{
        std::pair("pausedPartitions", &event.cost.partitions), std::pair("longestPauseMs", &event.cost.longestMs),
        std::pair("partitionSeconds", &event.cost.partitionMs), std::pair("peakLag", &event.peakLag)};
    for (const auto& [key, figure] : figures) {
        if (figure == &event.cost.partitionMs && figure->isKnown()) {
            object.addKey(key);
            out += fmt::format("{}", static_cast<double>(figure->value) / kMsPerSecond);
        } else {
            object.add(key, figure->isKnown() ? std::optional(figure->value) : std::nullopt);
        }
    }
    object.addKey("bounds");
    JsonObject bounds(out);
    for (const auto& [key, figure] : figures) {
        if (figure->isKnown() && figure->bound != Figure::Bound::About) {
            bounds.add(key, std::string_view(figure->bound == Figure::Bound::AtLeast ? "atLeast" : "atMost"));
        }
    }
}

// The object is closed when this returns.
void appendTimeline(std::string& out, const TimelineSnapshot& facts, const ConcludedEvents& events) {
    JsonObject object(out);
    object.add("group", shownName(facts.group));
    object.add("type", groupTypeName(facts.type));
    addTextOrNull(object, "from", eventTime(facts.firstMs));
    addTextOrNull(object, "to", eventTime(facts.lastMs));
    addNextProbe(object, facts);
    addStates(object, out, facts.lanes);
    addMembers(object, out, facts);
    addPartitions(object, out, facts.lanes);
    addObjects(object, out, "rebalances", facts.rebalances,
               [&](JsonObject& one, const Rebalance& rebalance) { addRebalance(one, out, facts, rebalance); });
    addObjects(object, out, "violations", facts.violations, [&](JsonObject& one, const Violation& violation) {
        one.add("rule", groupRuleName(violation.rule));
        addTextOrNull(one, "time", eventTime(violation.timeMs));
        one.add("found", shownName(violation.found));
        addObjects(one, out, "evidence", violation.evidence, [&](JsonObject& part, const EventEvidence& evidence) {
            part.add("source", eventSourceName(evidence.source));
            addEvidence(part, out, evidence);
        });
    });
    addObjects(object, out, "blind", facts.lanes.blind, [](JsonObject& one, const BlindInterval& blind) {
        addSpan(one, blind.span);
        one.add("source", eventSourceName(blind.source));
        one.add("total", blind.isTotal);
        addTextOrNull(one, "why", blind.why);
    });
    addReportStatus(object, out, facts.status);
    addObjects(object, out, "events", withWholeMessages(events, facts),
               [&out](JsonObject& one, const InvestigationEvent& event) { addEvent(one, out, event); });
}

}  // namespace

std::string timelineJson(const TimelineSnapshot& facts, const ConcludedEvents& events) {
    std::string out;
    appendTimeline(out, facts, events);
    return out;
}

}  // namespace brokerscope
