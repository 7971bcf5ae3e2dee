#include "core/text/groups/event_summary.h"

#include "core/groups/lag/group_activity.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/formats/markdown_text.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/event_sentences.h"
#include "core/text/groups/group_labels.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace brokerscope {
namespace {

std::string periodText(std::int64_t fromMs, std::int64_t toMs, const EventTextOptions& options) {
    const std::string from = secondsText(fromMs, options);
    if (toMs == kStillGoing) {
        return "Since " + from;
    }
    const std::string to = secondsText(toMs, options);
    return from == to ? from : fmt::format("{} to {}", from, to);
}

EventSummary::Entry entryOf(const InvestigationEvent& event, bool namesGroup, const EventTextOptions& options) {
    EventSummary::Entry entry{
        .title = periodText(event.fromMs, event.toMs, options), .lines = {event.message}, .severity = event.severity};
    entry.title += namesGroup && !event.group.empty() ? ", " + event.group : "";
    if (!event.caption.empty()) {
        entry.title += ": " + event.title();
    }
    entry.lines.emplace_back(event.isUnfinished ? "Its end was not seen." : "");
    entry.lines.push_back(costLine(event));
    entry.lines.push_back(comparisonText(event, options));
    if (const auto& record = event.blockingRecord) {
        entry.lines.push_back(
            fmt::format("Blocking record: {}-{}, offset {}.", record->topic, record->partition, record->offset));
    }
    std::erase(entry.lines, std::string());
    return entry;
}

}  // namespace

EventSummary eventSummary(std::string title, std::span<const InvestigationEvent> events, bool namesGroups,
                          const EventTextOptions& options) {
    std::vector<const InvestigationEvent*> sorted;
    std::ranges::transform(events.rbegin(), events.rend(), std::back_inserter(sorted),
                           [](const InvestigationEvent& event) { return &event; });
    std::ranges::stable_sort(sorted, {}, &InvestigationEvent::fromMs);
    EventSummary summary{.title = std::move(title), .notes = {}, .entries = {}};
    for (const InvestigationEvent* event : sorted) {
        summary.entries.push_back(entryOf(*event, namesGroups, options));
    }
    return summary;
}

EventSummary groupEventSummary(const TimelineSnapshot& timeline, const GroupLag& lag,
                               std::span<const InvestigationEvent> events, const LaneSpan& period,
                               const EventTextOptions& options) {
    const std::int64_t fromMs = std::max(period.fromMs, timeline.firstMs);
    const std::int64_t toMs = std::max(fromMs, std::min(period.toMs, std::max(timeline.lastMs, lag.timeMs)));
    std::vector<InvestigationEvent> within;
    std::ranges::copy_if(events, std::back_inserter(within), [&period](const InvestigationEvent& event) {
        return event.fromMs <= period.toMs && event.toMs >= period.fromMs;
    });
    EventSummary summary = eventSummary("Group " + timeline.group, withWholeMessages(within, timeline), false, options);
    summary.notes.push_back(fmt::format("{} to {}.", dateTimeText(fromMs, options), dateTimeText(toMs, options)));
    const auto unread = unreadWithLag(timeline, lag);
    const UnreadCost cost = unread->costWithin(fromMs, toMs);
    const bool cutsEvent = std::ranges::any_of(within, [&period](const InvestigationEvent& event) {
        return event.fromMs < period.fromMs || event.toMs > period.toMs;
    });
    if (cost.partitionMs.isKnown() && (within.size() != 1 || cutsEvent)) {
        summary.notes.push_back(isFree(cost)
                                    ? "No rebalance or departure paused a partition."
                                    : fmt::format("{}. The total pause is {}.",
                                                  pauseHeadline(timeline, cost, unread->peakWithin(fromMs, toMs)),
                                                  pauseLabel(cost.partitionMs)));
    }
    if (cutsEvent) {
        summary.notes.emplace_back("An event that reaches beyond this period is listed with its whole cost.");
    }
    if (!unread->isKnown(fromMs, toMs) || unread->partitionCount() == 0) {
        summary.notes.emplace_back("The sources do not show all owners and pauses of this period.");
    }
    if (lag.timeMs == 0 && lag.episodes == nullptr) {
        summary.notes.emplace_back("The lag was not read, so stuck partitions would not show.");
    }
    return summary;
}

std::string summaryMarkdown(const EventSummary& summary) {
    std::string text = fmt::format("## {}\n\n", markdownText(summary.title));
    if (!summary.notes.empty()) {
        text += markdownText(fmt::format("{}", fmt::join(summary.notes, " "))) + "\n\n";
    }
    for (const EventSummary::Entry& entry : summary.entries) {
        text += fmt::format("- **{}**{}\n", markdownText(entry.title),
                            entry.severity == Severity::Note ? "" : fmt::format(" ({})", severityName(entry.severity)));
        for (const std::string& line : entry.lines) {
            text += fmt::format("  - {}\n", markdownText(line));
        }
    }
    return summary.entries.empty() ? text + "No events.\n" : text;
}

}  // namespace brokerscope
