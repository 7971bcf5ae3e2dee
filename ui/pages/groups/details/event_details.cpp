#include "ui/pages/groups/details/event_details.h"

#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/member_names.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/event_sentences.h"
#include "core/text/groups/group_labels.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"

#include <QCoreApplication>
#include <ranges>

#include <algorithm>

namespace brokerscope {
namespace {

struct EventDetailTexts {
    Q_DECLARE_TR_FUNCTIONS(EventDetailTexts)
};

EventTextOptions localTextOptions() {
    return textOptionsIn(QTimeZone::systemTimeZone());
}

std::vector<const GroupIncident*> failuresIn(const TimelineSnapshot& timeline, const InvestigationEvent& event) {
    std::vector<const GroupIncident*> failures;
    if (event.runStartsMs.empty()) {
        return failures;
    }
    for (const GroupIncident& incident : timeline.incidents) {
        if (incident.kind == GroupIncident::Kind::Departure && isFailure(incident.reason) &&
            incident.timeMs >= event.fromMs && incident.timeMs <= event.toMs) {
            failures.push_back(&incident);
        }
    }
    return failures;
}

}  // namespace

SelectionDetails eventDetails(const InvestigationEvent& event, const TimelineSnapshot* timeline) {
    std::string title = event.title();
    std::string lead = eventMessage(event, timeline);
    if (title == lead) {
        title = secondsText(event.fromMs, localTextOptions());
    }
    if (event.isUnfinished) {
        lead += ' ' + EventDetailTexts::tr("Its end was not seen.").toStdString();
    }
    if (const std::string comparison = comparisonText(event, localTextOptions()); !comparison.empty()) {
        lead += ' ' + comparison;
    }
    SelectionDetails details{.title = QString::fromStdString(title), .lead = QString::fromStdString(lead)};
    if (event.peakLag.isKnown()) {
        details.rows.push_back(
            {.label = EventDetailTexts::tr("Peak lag").toStdString(), .text = countFigureLabel(event.peakLag)});
    }
    if (!event.findings.empty() && (event.needsAttention || event.runStartsMs.empty())) {
        const SelectionDetails ofFinding = findingDetails(*event.findings.front());
        details.advice = ofFinding.advice;
        std::ranges::copy_if(ofFinding.rows, std::back_inserter(details.rows), [](const RebalanceRow& row) {
            return row.label == EventDetailTexts::tr("Next").toStdString();
        });
    }
    return details;
}

SelectionDetails failureDetails(const TimelineSnapshot& timeline, const InvestigationEvent& event) {
    constexpr std::size_t kMaxListedFailures = 200;
    SelectionDetails details{.title = EventDetailTexts::tr("Failed members"), .isFolded = true};
    const std::vector<const GroupIncident*> failures = failuresIn(timeline, event);
    details.title += QStringLiteral(" (%L1)").arg(failures.size());
    const EventTextOptions options = localTextOptions();
    for (const GroupIncident* failure : std::span(failures).first(std::min(failures.size(), kMaxListedFailures))) {
        details.rows.push_back({.label = secondsText(failure->timeMs, options),
                                .text = triggerLabel(failure->reason, shortMemberName(timeline.lanes, failure->member)),
                                .note = failure->details});
        if (!failure->evidence.empty()) {
            details.rows.back().evidence = failure->evidence.front();
        }
    }
    if (failures.size() > kMaxListedFailures) {
        details.advice = EventDetailTexts::tr("%L1 more are not listed.").arg(failures.size() - kMaxListedFailures);
    }
    return details;
}

// A finding comes last, since it may cite another of its episodes.
std::optional<EventEvidence> evidenceOfEvent(const TimelineSnapshot& timeline, const InvestigationEvent& event) {
    // The line of a log that names the cause says more than its effects.
    if (!event.findings.empty()) {
        const Finding& cause = *event.findings.front();
        const Citation* cited = mainCitation(cause);
        if (cited != nullptr && !cause.lines.empty() && cause.timeMs <= event.toMs) {
            return cited->place;
        }
    }
    std::vector<EventEvidence> places;
    if (const auto failures = failuresIn(timeline, event); !failures.empty()) {
        places = failures.front()->evidence;
    }
    for (const std::uint32_t number : event.rebalanceNumbers | std::views::take(1)) {
        const int first = rebalanceWithNumber(timeline.rebalances, number);
        if (first < 0) {
            continue;
        }
        for (const RebalanceTrigger& trigger : timeline.rebalances[static_cast<std::size_t>(first)].triggers) {
            places.push_back(trigger.evidence);
        }
    }
    const auto& marks = timeline.lanes.marks;
    if (const auto mark = std::ranges::lower_bound(marks, event.fromMs, {}, &LaneMark::timeMs);
        mark != marks.end() && mark->timeMs == event.fromMs) {
        places.push_back(mark->evidence);
    }
    for (const SharedFinding& finding : event.findings) {
        if (const Citation* cited = mainCitation(*finding)) {
            places.push_back(cited->place);
        }
    }
    const auto found = std::ranges::find_if(places, [](const auto& place) { return !evidenceLabel(place).empty(); });
    return found != places.end() ? std::optional(*found) : std::nullopt;
}

SelectionDetails rangeDetails(const InvestigationEvent& figures) {
    const EventTextOptions options = localTextOptions();
    const QString period =
        EventDetailTexts::tr("%1 to %2 (%3)")
            .arg(QString::fromStdString(secondsText(figures.fromMs, options)),
                 QString::fromStdString(secondsText(figures.toMs, options)), spanText(figures.toMs - figures.fromMs));
    SelectionDetails details{.title = QString::fromStdString(figures.caption), .lead = period};
    if (details.title.isEmpty()) {
        details.title = EventDetailTexts::tr("Selected range");
    }
    const auto add = [&details](const QString& label, const std::string& figure) {
        details.rows.push_back({.label = label.toStdString(),
                                .text = figure.empty() ? EventDetailTexts::tr("unknown").toStdString() : figure});
    };
    add(EventDetailTexts::tr("Longest pause"), pauseLabel(figures.cost.longestMs));
    add(EventDetailTexts::tr("Total pause"), pauseLabel(figures.cost.partitionMs));
    add(EventDetailTexts::tr("Peak lag"), countFigureLabel(figures.peakLag));
    add(EventDetailTexts::tr("Rebalances"), std::to_string(figures.rebalances));
    return details;
}

}  // namespace brokerscope
