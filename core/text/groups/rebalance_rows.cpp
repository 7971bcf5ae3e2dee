#include "core/text/groups/rebalance_rows.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/unread_partitions.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/group_labels.h"
#include "core/text/groups/group_report.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <set>
#include <span>
#include <tuple>
#include <utility>

namespace brokerscope {
namespace {

using RebalanceRows = std::vector<RebalanceRow>;

std::int64_t lengthUntil(const LaneSpan& span, std::int64_t nowMs) {
    return std::max<std::int64_t>(0, (span.toMs == kStillGoing ? nowMs : span.toMs) - span.fromMs);
}

void addTriggerRows(RebalanceRows& rows, const GroupLanes& lanes, const Rebalance& rebalance) {
    for (const RebalanceTrigger& trigger : rebalance.triggers) {
        RebalanceRow row{.label = rows.empty() ? "Trigger" : "",
                         .text = triggerLabel(lanes, trigger),
                         .note = triggerDetail(trigger.words, memberName(lanes, trigger.member)),
                         .member = trigger.member};
        if (trigger.lastAliveMs >= 0) {
            row.text += fmt::format(" after {} of silence", roundedDuration(trigger.timeMs - trigger.lastAliveMs));
        } else if (!row.note.empty() && (trigger.certainty == Certainty::Observed || trigger.evidence.line)) {
            row.text += ": " + std::exchange(row.note, {});
        }
        row.text += trigger.certainty == Certainty::Inferred ? " (inferred)" : "";
        rows.push_back(std::move(row));
    }
}

void addWaitingRows(RebalanceRows& rows, const GroupLanes& lanes, const Rebalance& rebalance, std::int64_t nowMs) {
    constexpr std::size_t kMaxNamedMembers = 8;
    const auto add = [&rows](const char* label, std::string text) {
        rows.push_back({.label = label, .text = std::move(text), .isPressing = true});
    };
    const std::vector<MemberIndex>& pending = rebalance.waitingFor;
    const StateInterval state = lanes.states.empty() ? StateInterval() : lanes.states.back();
    if (!pending.empty()) {
        std::vector<std::string> names;
        for (std::size_t i = 0; i < std::min(pending.size(), kMaxNamedMembers); ++i) {
            names.push_back(ownerLabel(lanes, pending[i]));
        }
        const std::size_t more = pending.size() - names.size();
        add("Pending members",
            fmt::format("{}{}", fmt::join(names, ", "), more > 0 ? fmt::format(" and {} more", more) : ""));
    } else if (rebalance.type == GroupType::Classic && state.evidence.source == EventSource::Describe) {
        add("Pending members", "not reported by the coordinator");
    } else if (state.state == "Assigning") {
        add("Waiting for", "the assignment interval, then any member's heartbeat");
    }
    if (rebalance.waitsAtMostUntilMs >= 0) {
        const std::int64_t leftMs = rebalance.waitsAtMostUntilMs - nowMs;
        add("Rebalance timeout", leftMs > 0 ? "in " + roundedDuration(leftMs) : "expired");
    }
}

void addTimeRows(RebalanceRows& rows, const TimelineSnapshot& timeline, const Rebalance& rebalance, std::int64_t nowMs,
                 const EventTextOptions& options) {
    const LaneSpan& span = rebalance.span;
    rows.push_back({"Started", clockText(span.fromMs, options)});
    if (span.doubtMs >= kLeastToldDoubtMs) {
        rows.back().note = fmt::format("or up to {} earlier, between two polls", roundedDuration(span.doubtMs));
    }
    const std::string length =
        span.toMs == kStillGoing ? roundedDuration(lengthUntil(span, nowMs)) + " so far" : durationLabel(rebalance);
    rows.push_back({"Duration", rebalance.isInterrupted ? length + ", interrupted by the next one" : length});
    const std::size_t position = static_cast<std::size_t>(
        std::ranges::lower_bound(timeline.rebalances, rebalance.number, {}, &Rebalance::number) -
        timeline.rebalances.begin());
    if (position == timeline.rebalances.size()) {
        return;
    }
    const UnreadCost cost = rebalanceCost(timeline, position);
    if (const std::string headline = pauseHeadline(timeline, cost); !headline.empty()) {
        rows.push_back({"Not consumed", headline, "total pause " + pauseLabel(cost.partitionMs)});
    }
}

void addProtocolRows(RebalanceRows& rows, const Rebalance& rebalance) {
    if (std::string epochs = epochChangeLabel(rebalance); !epochs.empty()) {
        epochs += rebalance.foldedEpochs > 0 ? fmt::format(" ({} without moves)", rebalance.foldedEpochs) : "";
        rows.push_back({rebalance.type == GroupType::Classic ? "Generation" : "Epoch", epochs});
    }
    if (!rebalance.mode.empty()) {
        rows.push_back(
            {"Protocol", rebalance.mode == "eager" ? "Eager (all partitions revoked)" : "Cooperative (incremental)"});
    }
}

void addEvidenceRows(RebalanceRows& rows, const Rebalance& rebalance) {
    std::set<std::string> places;
    for (const RebalanceTrigger& trigger : rebalance.triggers) {
        if (const std::string place = evidenceText(trigger.evidence); !place.empty() && places.insert(place).second) {
            rows.push_back({.label = places.size() == 1 ? "Evidence" : "",
                            .text = evidenceLabel(trigger.evidence),
                            .evidence = trigger.evidence});
        }
    }
}

// The longest phase of each kind.
void addPhaseRows(RebalanceRows& rows, const Rebalance& rebalance, std::int64_t nowMs) {
    std::map<RebalancePhaseKind, std::int64_t> longest;
    for (const RebalancePhase& phase : rebalance.phases) {
        longest[phase.kind] = std::max(longest[phase.kind], lengthUntil(phase.span, nowMs));
    }
    longest.erase(RebalancePhaseKind::NotLogged);
    for (const auto& [kind, ms] : longest) {
        rows.push_back({kind == longest.begin()->first ? "Phases" : "",
                        fmt::format("{} {}", phaseLabel(kind), roundedDuration(ms))});
    }
}

}  // namespace

std::string RebalanceRow::fullText() const {
    if (evidence) {
        return evidenceText(*evidence);
    }
    return note.empty() ? text : fmt::format("{} [{}]", text, note);
}

RebalanceRows rebalanceRows(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::int64_t nowMs,
                            const EventTextOptions& options) {
    RebalanceRows rows;
    addTriggerRows(rows, timeline.lanes, rebalance);
    if (rebalance.span.toMs == kStillGoing) {
        addWaitingRows(rows, timeline.lanes, rebalance, nowMs);
    }
    if (!isUndated(rebalance.span.fromMs)) {
        addTimeRows(rows, timeline, rebalance, nowMs, options);
    }
    addProtocolRows(rows, rebalance);
    if (rebalance.slowest != MemberIndex::None) {
        const RebalancePhase& phase = rebalance.slowestPhase;
        rows.push_back({.label = "Slowest member",
                        .text = fmt::format("{}, {} for {}", ownerLabel(timeline.lanes, rebalance.slowest),
                                            phaseLabel(phase.kind), roundedDuration(lengthUntil(phase.span, nowMs))),
                        .member = rebalance.slowest});
    }
    addEvidenceRows(rows, rebalance);
    addPhaseRows(rows, rebalance, nowMs);
    return rows;
}

RebalanceRows moveRows(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::size_t maxPartitions) {
    const GroupLanes& lanes = timeline.lanes;
    const GroupTasks tasks(timeline);
    const std::size_t named = std::min(rebalance.moved.size(), maxPartitions == 0 ? SIZE_MAX : maxPartitions);
    std::map<std::tuple<MemberIndex, MemberIndex, std::string>, std::vector<std::string>> alike;
    for (const MovedPartition& move : std::span(rebalance.moved).first(named)) {
        const auto lane = static_cast<std::size_t>(move.partition);
        auto& names = alike[{move.from, move.to, unassignedLabel(move.unownedMs, move.atLeastMs, move.certainty)}];
        const std::string name = lane < lanes.partitions.size() ? laneLabel(tasks, lanes.partitions[lane]) : "?";
        // A task may read several partitions.
        if (!tasks.hasTasks() || std::ranges::count(names, name) == 0) {
            names.push_back(name);
        }
    }
    RebalanceRows rows{{"Moves", movesSummary(rebalance)}};
    for (const auto& [kind, partitions] : alike) {
        const auto& [from, to, unassigned] = kind;
        rows.push_back({"", fmt::format("{} → {}: {}{}", ownerLabel(lanes, from, rebalance.hasUnknownOwners),
                                        ownerLabel(lanes, to, rebalance.hasUnknownOwners), fmt::join(partitions, ", "),
                                        unassigned.empty() ? "" : ", unassigned for " + unassigned)});
    }
    if (named < rebalance.moved.size()) {
        rows.push_back({"", fmt::format("and {} more", rebalance.moved.size() - named)});
    }
    if (!rebalance.returned.empty()) {
        const std::int64_t ms = std::ranges::max(rebalance.returned, {}, &MovedPartition::unownedMs).unownedMs;
        rows.push_back({"", fmt::format("{} returned to the same member{}", rebalance.returned.size(),
                                        ms > 0 ? ", unassigned for up to " + roundedDuration(ms) : "")});
    }
    return rows;
}

}  // namespace brokerscope
