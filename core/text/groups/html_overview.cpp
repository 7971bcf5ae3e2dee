#include "core/text/groups/html_overview.h"

#include "core/groups/events/undated_time.h"
#include "core/groups/lag/group_activity.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/formats/xml_text.h"
#include "core/text/groups/event_summary.h"
#include "core/text/groups/group_event_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>

namespace brokerscope {

const std::string_view kOverviewStyle = R"css(<style>
.lanes td { border: 0; padding: 0 .5em; white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
.lane, .key { position: relative; height: 1.5em; } .key { display: inline-block; width: 1.6em; margin: 0 .3em -.4em 1em; }
.lane i, .key i { position: absolute; top: 20%; height: 60%; min-width: 2px; } .key i { width: 100%; }
i.none, i.members, i.unknown, i.up { top: 38%; height: 24%; }
i.unknown { background: repeating-linear-gradient(90deg, gray 0 1px, Canvas 1px 5px); }
i.none, i.up { background: silver; } i.members { background: #8cc7a5; } i.stalled { background: crimson; }
i.commit { background: seagreen; top: 30%; height: 40%; } i.growing { background: #e0a030; }
i.paused { background: dimgray; } i.away { background: slategray; }
.lane i.band { top: 0; height: 100%; background: rgba(128,128,128,.2); }
td.warning, b.warning { color: #b26a00; } td.error, b.error { color: crimson; }
</style>
)css";

namespace {

constexpr std::int64_t kAxisSteps = 1'000;  // one element for each step and kind bounds the size of a lane
constexpr std::size_t kMaxOverviewEvents = 200;
// By ActivitySpan::Kind.
constexpr auto kActivityClasses =
    std::to_array<std::string_view>({"none", "members", "commit", "unknown", "growing", "paused", "stalled"});
constexpr auto kActivityNames = std::to_array<std::string_view>(
    {"no members", "has members", "commit", "unknown", "lag growing", "short or planned pause", "not consumed"});

struct HtmlAxis {
    std::int64_t fromMs = INT64_MAX;
    std::int64_t toMs = 0;

    std::int64_t stepOf(std::int64_t timeMs) const {
        const auto share =
            static_cast<double>(std::clamp(timeMs, fromMs, toMs) - fromMs) / static_cast<double>(toMs - fromMs);
        return static_cast<std::int64_t>(share * kAxisSteps);
    }

    std::string bar(std::string_view style, std::int64_t beginMs, std::int64_t endMs,
                    std::string_view title = {}) const {
        constexpr double kPercentPerStep = 100.0 / kAxisSteps;
        return fmt::format(R"(<i class="{}" style="left:{:.1f}%;width:{:.1f}%"{}></i>)", style,
                           static_cast<double>(stepOf(beginMs)) * kPercentPerStep,
                           static_cast<double>(stepOf(endMs) - stepOf(beginMs)) * kPercentPerStep,
                           title.empty() ? "" : fmt::format(R"( title="{}")", htmlText(title)));
    }
};

std::string laneRowHtml(std::string_view name, const std::string& bars) {
    return fmt::format("<tr><td>{}</td><td><div class=\"lane\">{}</div></td></tr>\n", htmlText(name), bars);
}

std::string activityHtml(const HtmlLane& lane, const HtmlAxis& axis) {
    std::vector<ActivitySpan> spans{{ActivitySpan::Kind::Unknown, axis.fromMs, axis.toMs}};
    for (const ActivitySpan& span : groupActivity(*lane.timeline, lane.latestLag())) {
        if (spans.size() > 1 && spans.back().kind == span.kind &&
            axis.stepOf(span.fromMs) <= axis.stepOf(spans.back().toMs) + 1) {
            spans.back().toMs = span.toMs;
        } else {
            spans.push_back(span);
        }
    }
    std::string html;
    for (const ActivitySpan& span : spans) {
        html += axis.bar(kActivityClasses.at(static_cast<std::size_t>(span.kind)), span.fromMs, span.toMs);
    }
    return html;
}

std::string legendHtml() {
    std::string html;
    for (std::size_t kind = kActivityClasses.size(); kind-- > 0;) {
        html += fmt::format(R"(<span class="key"><i class="{}"></i></span>{})", kActivityClasses.at(kind),
                            kActivityNames.at(kind));
    }
    return fmt::format("<p class=\"muted\">{}</p>\n", html);
}

}  // namespace

std::string htmlText(std::string_view text) {
    return escapedXml(escapedName(text));
}

std::string htmlTime(std::int64_t timeMs) {
    std::string time = timeMs == 0 ? std::string() : eventTime(timeMs);
    std::ranges::replace(time, 'T', ' ');
    std::erase(time, 'Z');
    return time;
}

std::string eventsHtml(std::span<const InvestigationEvent> events) {
    std::string rows;
    for (const InvestigationEvent& event : events) {
        rows += fmt::format("<tr><td>{}</td><td class=\"{}\">{}</td></tr>\n", htmlTime(event.fromMs),
                            severityName(event.severity), htmlText(event.message));
    }
    if (rows.empty()) {
        return rows;
    }
    return R"(<table><tr><th style="width:13.5em">Time (UTC)</th><th>Event</th></tr>)" + rows + "</table>\n";
}

std::string summaryHtml(std::span<const HtmlLane> lanes, std::span<const InvestigationEvent> brokers) {
    std::vector<InvestigationEvent> events(brokers.begin(), brokers.end());
    for (const HtmlLane& lane : lanes) {
        std::ranges::copy_if(lane.events, std::back_inserter(events), [&lanes](const InvestigationEvent& event) {
            return lanes.size() == 1 || !event.isRoutine;
        });
    }
    const std::size_t total = events.size();
    sortNewestFirst(events, kMaxOverviewEvents);
    EventSummary summary = lanes.size() == 1
                               ? groupEventSummary(*lanes.front().timeline, lanes.front().latestLag(), events, {})
                               : eventSummary({}, events, true);
    if (events.size() < total) {
        summary.notes.push_back(fmt::format("Earlier events left out: {}.", total - events.size()));
    }
    if (lanes.size() > 1) {
        summary.notes.emplace_back("Starts, scaling and other routine events are listed with their groups.");
    }
    std::string html = fmt::format("<h2>What happened</h2>\n<p>{}</p>\n<ul class=\"summary\">\n",
                                   htmlText(fmt::format("{}", fmt::join(summary.notes, " "))));
    for (const EventSummary::Entry& entry : summary.entries) {
        html += fmt::format("<li><b class=\"{}\">{}</b><br>{}</li>\n", severityName(entry.severity),
                            htmlText(entry.title), htmlText(fmt::format("{}", fmt::join(entry.lines, " "))));
    }
    return html + "</ul>\n";
}

std::string overviewHtml(std::span<const HtmlLane> lanes, std::span<const InvestigationEvent> brokers,
                         std::span<const LaneSpan> brokersKnown) {
    HtmlAxis axis;
    for (const HtmlLane& lane : lanes) {
        if (lane.timeline->firstMs > 0 && !isUndated(lane.timeline->firstMs)) {
            axis = {.fromMs = std::min(axis.fromMs, lane.timeline->firstMs),
                    .toMs = std::max({axis.toMs, lane.timeline->lastMs, lane.latestLag().timeMs})};
        }
    }
    if (axis.toMs <= axis.fromMs) {
        return {};
    }
    std::string brokerBars = axis.bar("unknown", axis.fromMs, axis.toMs);
    for (const LaneSpan& known : brokersKnown) {
        brokerBars += axis.bar("up", known.fromMs, known.toMs);
    }
    std::string bands;
    for (const InvestigationEvent& event : brokers) {
        brokerBars += axis.bar("away", event.outage.fromMs, event.outage.toMs, event.caption);
        bands += axis.bar("band", event.outage.fromMs, event.outage.toMs);
    }
    std::string html = fmt::format("<h2>All groups</h2>\n<table class=\"lanes\"><tr><th style=\"width:13.5em\">UTC</th>"
                                   "<th>{}<span style=\"float:right\">{}</span></th></tr>\n",
                                   htmlTime(axis.fromMs), htmlTime(axis.toMs));
    html += laneRowHtml("Brokers", brokerBars);
    for (const HtmlLane& lane : lanes) {
        html += laneRowHtml(lane.timeline->group, activityHtml(lane, axis) + bands);
    }
    return html + "</table>\n" + legendHtml();
}

}  // namespace brokerscope
