#include "core/text/groups/run_events.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/connect_delay.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/shared_host.h"
#include "core/groups/timeline/unread_partitions.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/group_labels.h"
#include "core/text/groups/group_report.h"
#include "core/text/groups/rebalance_sentences.h"

#include <fmt/format.h>

#include <array>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxComparedRuns = 1'000;

using Departure = RebalanceRun::Departure;

bool isResetMark(const LaneMark& mark) {
    return mark.kind == LaneMark::Kind::OffsetReset || mark.kind == LaneMark::Kind::OffsetsSet;
}

std::size_t departuresFor(const RebalanceRun& run, GroupReason reason) {
    return static_cast<std::size_t>(std::ranges::count(run.departures, reason, &Departure::reason));
}

bool isStaticOnly(const RebalanceRun& run) {
    return !run.departures.empty() && departuresFor(run, GroupReason::StaticReplaced) == run.departures.size();
}

std::string_view failureVerb(const RebalanceRun& run) {
    if (departuresFor(run, GroupReason::PollTimeout) == run.failures()) {
        return "stopped polling";
    }
    return departuresFor(run, GroupReason::Fenced) == run.failures() ? "were fenced" : "timed out";
}

// How the members went: "the old members timed out", "3 timed out". Empty: they left.
std::string departureClause(const RebalanceRun& run, std::string_view all) {
    const bool hasFailures = run.failures() > 0;
    const std::size_t count = hasFailures ? run.failures() : departuresFor(run, GroupReason::Unknown);
    if (count == 0) {
        return {};
    }
    return fmt::format("{} {}", count == run.departures.size() ? std::string(all) : std::to_string(count),
                       hasFailures ? failureVerb(run) : "left or timed out");
}

std::string_view inferredMark(const RebalanceRun& run) {
    const bool isInferred = std::ranges::any_of(run.departures, [](const Departure& departure) {
        return isFailure(departure.reason) && departure.certainty != Certainty::Observed;
    });
    return isInferred ? " (inferred)" : "";
}

std::string flagOf(const RebalanceRun& run, EventKind kind) {
    constexpr auto kFlags = std::to_array<std::string_view>(
        {"Start", "Deployment", "Scaling", "Restart", "Crash loop", "Outage", "Reset", "Rebalance", ""});
    std::string flag(kFlags.at(static_cast<std::size_t>(kind)));
    if (kind == EventKind::Scaling && run.endsEmpty) {
        return "Stop";
    }
    if (run.failures() == 0 || kind == EventKind::CrashLoop || kind == EventKind::Outage) {
        return flag;
    }
    const bool isOne = run.failures() == 1;
    if (kind == EventKind::Rebalance) {
        return isOne ? "Timeout" : "Timeouts";
    }
    return flag + (isOne ? ", timeout" : ", timeouts");
}

struct RunTexts {
    std::string summary;
    std::string cause;
};

// Of members that went and others that came.
RunTexts replacementTexts(const TimelineSnapshot& timeline, const RebalanceRun& run, const std::string& duration) {
    const std::size_t replaced = std::min(run.joined, run.departures.size());
    const std::string rebalances = counted(run.rebalances, "rebalance");
    if (isStaticOnly(run) && run.joined == run.departures.size()) {
        const std::string restarted =
            replaced == 1 ? shortMemberName(timeline.lanes, run.departures.front().member) + " restarted"
                          : fmt::format("{} static members restarted{}", replaced, duration);
        return {restarted, restarted + (run.rebalances == 0 ? ", without a rebalance." : ".")};
    }
    RunTexts texts{fmt::format("{} replaced", replaced),
                   fmt::format("{} {} replaced{}{}", counted(replaced, "member"), replaced == 1 ? "was" : "were",
                               replaced > 1 && run.isOneByOne && run.rebalances >= replaced ? " one by one" : "",
                               duration)};
    if (run.joined != run.departures.size()) {
        texts.summary = fmt::format("{} joined, {} departed", run.joined, run.departures.size());
        texts.cause =
            fmt::format("{} joined and {} departed{}", counted(run.joined, "member"), run.departures.size(), duration);
    }
    if (hasTrigger(timeline, run, GroupReason::Migration)) {
        texts.cause += ", and the group protocol changed";
    }
    const std::string how = departureClause(run, run.departures.size() == 1 ? "the old member" : "the old members");
    if (how.empty()) {
        return {texts.summary + " in " + rebalances, fmt::format("{}. That took {}.", texts.cause, rebalances)};
    }
    return {texts.summary + "; " + how, fmt::format("{}; {}{}.", texts.cause, how, inferredMark(run))};
}

RunTexts loopTexts(const RebalanceRun& run, const std::string& duration) {
    const std::string how = departureClause(run, "all");
    const std::string summary = fmt::format("Members came and went {} times", run.departures.size());
    if (how.empty()) {
        return {summary, summary + duration + '.'};
    }
    return {summary + "; " + how, fmt::format("{}{}; {}{}.", summary, duration, how, inferredMark(run))};
}

RunTexts stopTexts(const TimelineSnapshot& timeline, const RebalanceRun& run) {
    const bool isOne = run.departures.size() == 1;
    const std::string who = isOne ? shortMemberName(timeline.lanes, run.departures.front().member)
                                  : allLabel(run.departures.size(), "member");
    std::string went = departureClause(run, who);
    if (!went.starts_with(who)) {
        went = went.empty() ? who + " left" : fmt::format("{} departed, of which {}", who, went);
    }
    if (run.joined == 0) {
        return {went, fmt::format("{}{}. The group became empty.", went, inferredMark(run))};
    }
    return {fmt::format("{}; {} joined later", went, run.joined),
            fmt::format("{}{}. Nobody read until {} joined.", went, inferredMark(run), counted(run.joined, "member"))};
}

RunTexts textsOf(const TimelineSnapshot& timeline, const RebalanceRun& run) {
    const bool hasDuration = run.toMs != kStillGoing && !isUndated(run.fromMs);
    const std::string duration = hasDuration ? " in " + pauseLabel({run.toMs - run.fromMs, Figure::Bound::About}) : "";
    const std::size_t last = run.firstRebalance + run.rebalances - 1;
    if (run.isLoop) {
        return loopTexts(run, duration);
    }
    if ((run.wasEmpty || run.kind == EventKind::Outage) && !run.departures.empty()) {
        return stopTexts(timeline, run);
    }
    const bool isReplacement = run.joined > 0 && !run.departures.empty();
    if (isReplacement && (run.rebalances != 1 || run.kind == EventKind::Deployment)) {
        return replacementTexts(timeline, run, duration);
    }
    const std::string count = counted(run.rebalances, "rebalance");
    // The triggers do not name that many members.
    if (run.joined + run.departures.size() >= kMaxRebalanceTriggers && !isReplacement && run.failures() == 0) {
        std::string change = fmt::format("{} members joined", run.joined);
        if (!run.departures.empty()) {
            change = fmt::format("{} members departed", run.departures.size());
        }
        return {change + " in " + count, fmt::format("{}. That took {}.", change, count)};
    }
    const std::string triggers = triggerSummary(timeline, run.firstRebalance, last);
    if (run.rebalances == 1) {
        return {triggers, rebalanceSentence(timeline, run.firstRebalance)};
    }
    return {triggers + " in " + count,
            fmt::format("{}. That took {}.", triggerSentence(timeline, run.firstRebalance, last), count)};
}

}  // namespace

std::string resetSentence(const LaneMark& mark) {
    if (mark.kind == LaneMark::Kind::OffsetReset) {
        return fmt::format("Offsets were reset: {}.", mark.words);
    }
    if (mark.kind != LaneMark::Kind::OffsetsSet) {
        return {};
    }
    return mark.words.empty() ? "Offsets were set from outside the group."
                              : fmt::format("Offsets were reset forward: {}.", mark.words);
}

// The first one while the group was stopped for it.
const LaneMark* RunEvents::resetIn(const RebalanceRun& run) const {
    if (!run.wasEmpty || run.isLoop) {
        return nullptr;
    }
    const auto& marks = m_timeline.lanes.marks;
    const auto first = std::ranges::lower_bound(marks, run.fromMs, {}, &LaneMark::timeMs);
    const auto end = std::ranges::upper_bound(first, marks.end(), run.toMs, {}, &LaneMark::timeMs);
    const auto reset = std::find_if(first, end, isResetMark);
    return reset != end ? &*reset : nullptr;
}

bool RunEvents::includes(const LaneMark& reset) const {
    const std::size_t position = m_runs->positionAt(reset.timeMs);
    return position < runs().size() && resetIn(runs()[position]) == &reset;
}

const EventSentence& RunEvents::outline(std::size_t position) {
    if (const auto known = m_outlines.find(position); known != m_outlines.end()) {
        return known->second;
    }
    const RebalanceRun& run = runs()[position];
    EventSentence event{.fromMs = run.fromMs, .toMs = run.toMs, .message = {}};
    event.kind = resetIn(run) != nullptr ? EventKind::Reset : run.kind;
    event.rebalances = run.rebalances;
    event.firstRebalance = run.rebalances > 0 ? m_timeline.rebalances[run.firstRebalance].number : 0;
    event.cost = runCost(m_timeline, position);
    const bool hasDelay = run.rebalances > 0 && connectDelayAfter(m_timeline, run.firstRebalance);
    if (run.failures() > 0 || event.cost.isHarmful || hasDelay || run.kind == EventKind::CrashLoop) {
        event.severity = Severity::Warning;
    }
    event.isRoutine =
        event.severity == Severity::Note && event.kind != EventKind::Deployment && event.kind != EventKind::Reset;
    return m_outlines.emplace(position, std::move(event)).first->second;
}

void RunEvents::addComparisons(std::size_t position, EventSentence& event) {
    for (std::size_t at = position; at-- > position - std::min(position, kMaxComparedRuns);) {
        if (runs()[at].kind != runs()[position].kind || outline(at).kind != event.kind) {
            continue;
        }
        const EventSentence& other = outline(at);
        const bool isHarmless = other.severity == Severity::Note;
        if (!event.previous) {
            event.previous = {other.fromMs, other.cost.partitionMs};
        } else if (isHarmless) {
            event.lastHarmless = {other.fromMs, other.cost.partitionMs};
        }
        if (isHarmless) {
            return;
        }
    }
}

EventSentence RunEvents::event(std::size_t position) {
    const RebalanceRun& run = runs()[position];
    EventSentence event = outline(position);
    RunTexts texts = textsOf(m_timeline, run);
    if (const LaneMark* reset = resetIn(run)) {
        texts = {"Offsets were reset", resetSentence(*reset) + ' ' + texts.cause};
    }
    if (const std::string host = sharedHostText(m_timeline, position); !host.empty()) {
        texts.cause += ' ' + host + '.';
    }
    event.caption = flagOf(run, event.kind);
    event.summary = std::move(texts.summary);
    event.cause = std::move(texts.cause);
    event.message = event.cause;
    // Connect's sentences say what had no worker.
    if (m_timeline.protocolType != "connect") {
        event.headline =
            pauseHeadline(m_timeline, event.cost, unreadPartitions(m_timeline)->peakWithin(run.fromMs, run.toMs));
        event.message += event.headline.empty() ? "" : ' ' + event.headline + '.';
    }
    if (run.failures() == 1) {
        const auto failed = std::ranges::find_if(run.departures, isFailure, &Departure::reason);
        event.memberId = memberName(m_timeline.lanes, failed->member);
    }
    if (!isUndated(run.fromMs)) {
        addComparisons(position, event);
    }
    return event;
}

}  // namespace brokerscope
