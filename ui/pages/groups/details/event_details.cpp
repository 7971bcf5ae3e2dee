#include "ui/pages/groups/details/event_details.h"

#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/member_names.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/group_labels.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"

#include <QCoreApplication>

#include <algorithm>

namespace brokerscope {
namespace {

struct EventDetailTexts {
    Q_DECLARE_TR_FUNCTIONS(EventDetailTexts)
};

EventTextOptions localTextOptions() {
    return textOptionsIn(QTimeZone::systemTimeZone());
}

// How far the closest overlapping episode is from having the event's start. Nothing: none overlaps it.
std::optional<std::int64_t> distanceToEvent(const Finding& finding, const EventSentence& event) {
    std::vector<FindingEpisode> episodes = finding.episodes;
    if (episodes.empty()) {
        episodes.push_back({.fromMs = finding.timeMs, .toMs = finding.timeMs, .count = 1});
    }
    if (finding.isOngoing == true) {
        episodes.back().toMs = kStillGoing;
    }
    std::optional<std::int64_t> closest;
    for (const FindingEpisode& episode : episodes) {
        if (episode.fromMs <= event.toMs && episode.toMs >= event.fromMs) {
            closest = std::min(closest.value_or(INT64_MAX), std::abs(episode.fromMs - event.fromMs));
        }
    }
    return closest;
}

std::vector<const GroupIncident*> failuresIn(const TimelineSnapshot& timeline, const EventSentence& event) {
    std::vector<const GroupIncident*> failures;
    if (event.kind == EventKind::Other) {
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

const Finding* findingOfEvent(const EventSentence& event, std::span<const Finding> findings) {
    if (event.severity < Severity::Warning && event.kind != EventKind::Reset) {
        return nullptr;
    }
    const Finding* best = nullptr;
    std::tuple<bool, bool, bool, std::int64_t> bestOrder;
    for (const Finding& finding : findings) {
        const std::optional<std::int64_t> distance = distanceToEvent(finding, event);
        if (!distance) {
            continue;
        }
        // A stuck partition and the crash loop that it causes are two events at one time.
        const bool isOfOtherKind = finding.blockingRecords.empty() == event.blockingRecord.has_value();
        const std::tuple order(isOfOtherKind, finding.severity < Severity::Warning, !finding.effectOf.empty(),
                               *distance);
        if (best == nullptr || order < bestOrder) {
            best = &finding;
            bestOrder = order;
        }
    }
    return best;
}

SelectionDetails eventDetails(const EventSentence& event, const Finding* finding) {
    std::string title = event.headline.empty() ? event.caption : event.headline;
    if (title.empty()) {
        title = finding != nullptr ? finding->title : secondsText(event.fromMs, localTextOptions());
    }
    std::string lead = event.cause.empty() ? event.message : event.cause;
    if (event.isUnfinished) {
        lead += ' ' + EventDetailTexts::tr("Its end was not seen.").toStdString();
    }
    if (const std::string comparison = comparisonText(event, localTextOptions()); !comparison.empty()) {
        lead += ' ' + comparison;
    }
    return {.title = QString::fromStdString(title),
            .lead = QString::fromStdString(lead),
            .advice = finding != nullptr ? QString::fromStdString(finding->advice) : QString()};
}

SelectionDetails failureDetails(const TimelineSnapshot& timeline, const EventSentence& event, const Finding* finding) {
    constexpr std::size_t kMaxListedFailures = 200;
    SelectionDetails details{.title = finding != nullptr ? QString::fromStdString(finding->title)
                                                         : EventDetailTexts::tr("Departures")};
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
std::optional<EventEvidence> evidenceOfEvent(const TimelineSnapshot& timeline, const EventSentence& event,
                                             const Finding* finding) {
    std::vector<EventEvidence> places;
    if (const auto failures = failuresIn(timeline, event); !failures.empty()) {
        places = failures.front()->evidence;
    }
    if (const int first = rebalanceWithNumber(timeline.rebalances, event.firstRebalance); first >= 0) {
        for (const RebalanceTrigger& trigger : timeline.rebalances[static_cast<std::size_t>(first)].triggers) {
            places.push_back(trigger.evidence);
        }
    }
    const auto& marks = timeline.lanes.marks;
    if (const auto mark = std::ranges::lower_bound(marks, event.fromMs, {}, &LaneMark::timeMs);
        mark != marks.end() && mark->timeMs == event.fromMs) {
        places.push_back(mark->evidence);
    }
    if (const Citation* cited = finding != nullptr ? mainCitation(*finding) : nullptr) {
        places.push_back(cited->place);
    }
    const auto found = std::ranges::find_if(places, [](const auto& place) { return !evidenceLabel(place).empty(); });
    return found != places.end() ? std::optional(*found) : std::nullopt;
}

SelectionDetails rangeDetails(const EventSentence& figures) {
    const EventTextOptions options = localTextOptions();
    const QString period =
        EventDetailTexts::tr("%1 to %2 (%3)")
            .arg(QString::fromStdString(secondsText(figures.fromMs, options)),
                 QString::fromStdString(secondsText(figures.toMs, options)), spanText(figures.toMs - figures.fromMs));
    SelectionDetails details{.title = QString::fromStdString(figures.headline), .lead = period};
    if (details.title.isEmpty()) {
        details.title = EventDetailTexts::tr("Selected range");
    }
    const auto add = [&details](const QString& label, const std::string& figure) {
        details.rows.push_back({.label = label.toStdString(),
                                .text = figure.empty() ? EventDetailTexts::tr("unknown").toStdString() : figure});
    };
    add(EventDetailTexts::tr("Longest pause"), pauseLabel(figures.cost.longestMs));
    add(EventDetailTexts::tr("Partition-seconds"), partitionSecondsLabel(figures.cost.partitionMs));
    add(EventDetailTexts::tr("Peak lag"), countFigureLabel(figures.peakLag));
    add(EventDetailTexts::tr("Rebalances"), std::to_string(figures.rebalances));
    return details;
}

}  // namespace brokerscope
