#include "core/text/groups/html_report.h"

#include "core/base/strings/base64.h"
#include "core/base/strings/counted.h"
#include "core/groups/timeline/departures.h"
#include "core/text/groups/finding_text.h"
#include "core/text/groups/group_labels.h"
#include "core/text/groups/html_overview.h"
#include "core/text/groups/rebalance_rows.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>

namespace brokerscope {
namespace {

// These keep the page at a few megabytes, which a browser lays out at once.
constexpr std::size_t kMaxHtmlGroups = 200;
constexpr std::size_t kMaxHtmlRebalances = 2'000;  // the groups share them
constexpr std::size_t kMaxHtmlDetails = 40'000;    // the rebalances share them: entries of each list of details
constexpr std::size_t kMaxHtmlEvents = 20;         // of each group
constexpr std::size_t kMaxTriggersInCell = 3;

constexpr std::string_view kHtmlHead = R"html(<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
<style>
:root { color-scheme: light dark; }
body { font: 15px/1.45 system-ui, sans-serif; max-width: 72em; margin: 2em auto; padding: 0 1em; }
body { overflow-wrap: break-word; }
h1 { font-size: 1.6em; margin-bottom: 0; } h2 { font-size: 1.25em; margin: 1.6em 0 .3em; }
h3 { font-size: 1em; margin: 0; } p { margin: .3em 0; }
img { max-width: 100%; border: 1px solid silver; }
article { border-left: 4px solid gray; margin: 1em 0; padding-left: .8em; }
article.warning { border-color: orange; } article.error { border-color: crimson; }
.muted, th, dt { color: gray; font-weight: normal; }
table { width: 100%; min-width: 50em; border-collapse: collapse; table-layout: fixed; font-size: 14px; }
th, td { text-align: left; vertical-align: top; padding: .15em .5em; border-bottom: 1px solid rgba(128,128,128,.25); }
summary { cursor: pointer; } dl { margin: .3em 0; } dt { float: left; clear: left; } dd { margin-left: 9.5em; }
</style>
)html";

std::string mutedParagraph(std::string_view text) {
    return fmt::format("<p class=\"muted\">{}</p>\n", htmlText(text));
}

std::string findingHtml(const Finding& finding) {
    const std::string time = findingTimeText(finding);
    return fmt::format("<article class=\"{0}\" data-code=\"{1}\">\n<h3>{2}</h3>\n"
                       "<p class=\"muted\">{0} · {3} · <code>{1}</code>{4}</p>\n"
                       "<p>{5}{6}.</p>\n<p class=\"advice\">{7}</p>\n{8}</article>\n",
                       severityName(finding.severity), htmlText(finding.code),
                       htmlText(finding.title.empty() ? finding.code : finding.title), htmlText(subjectText(finding)),
                       finding.effectOf.empty() ? "" : " · effect of " + htmlText(finding.effectOf),
                       htmlText(finding.message), finding.certainty == Certainty::Inferred ? " (inferred)" : "",
                       htmlText(finding.advice) +
                           (finding.next.empty() ? "" : " Next: <code>" + htmlText(finding.next) + "</code>"),
                       (time.empty() ? "" : mutedParagraph("Time: " + time)) +
                           mutedParagraph("Evidence: " + findingEvidenceText(finding)));
}

// At most `maxContinued` rows follow each row that has a label.
std::string definitionsHtml(const std::vector<RebalanceRow>& rows, std::size_t maxContinued) {
    std::string html;
    std::size_t continued = 0;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const RebalanceRow& row = rows[i];
        continued = row.label.empty() ? continued + 1 : 0;
        if (continued == 0) {
            html += fmt::format("<dt>{}</dt>", htmlText(row.label));
        }
        if (continued <= maxContinued) {
            html += fmt::format("<dd>{}</dd>", htmlText(row.fullText()));
        } else if (i + 1 == rows.size() || !rows[i + 1].label.empty()) {
            html += fmt::format("<dd>and {} more</dd>", continued - maxContinued);
        }
    }
    return html;
}

std::string rebalanceHtml(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::size_t maxDetails) {
    const std::string details = definitionsHtml(rebalanceRows(timeline, rebalance, timeline.lastMs), maxDetails) +
                                definitionsHtml(moveRows(timeline, rebalance, maxDetails), SIZE_MAX);
    return fmt::format("<tr><td>{}</td><td>{}</td><td>{}</td>"
                       "<td><details><summary>{}</summary><dl>{}</dl></details></td><td>{}</td><td>{}</td></tr>\n",
                       rebalance.number, htmlTime(rebalance.span.fromMs), durationLabel(rebalance),
                       htmlText(triggersLabel(timeline.lanes, rebalance, kMaxTriggersInCell)), details,
                       epochChangeLabel(rebalance), movedCountLabel(rebalance));
}

std::string rebalanceTableHtml(const TimelineSnapshot& timeline, std::size_t maxRows, std::size_t maxDetails) {
    const RebalanceList& rebalances = timeline.rebalances;
    const std::size_t first = rebalances.size() - std::min(rebalances.size(), maxRows);
    std::string html;
    if (const std::uint64_t earlier = first + timeline.status.droppedRebalances; earlier > 0) {
        html += mutedParagraph(fmt::format("Earlier rebalances left out: {}.", earlier));
    }
    if (rebalances.empty()) {
        return html;
    }
    html += fmt::format(R"(<table><tr><th style="width:3em">No.</th><th style="width:13.5em">Started (UTC)</th>)"
                        R"(<th style="width:8em">Duration</th><th>Trigger</th><th style="width:7.5em">{}</th>)"
                        R"(<th style="width:4em">Moved</th></tr>)",
                        timeline.type == GroupType::Classic ? "Generation" : "Epoch");
    for (std::size_t at = first; at < rebalances.size(); ++at) {
        html += rebalanceHtml(timeline, rebalances[at], maxDetails);
    }
    return html + "</table>\n";
}

std::string groupHeadHtml(const TimelineSnapshot& timeline, const HtmlReport& report) {
    std::vector<std::string> summary = groupSummary(timeline, timeline.type);
    const std::uint64_t count = timeline.rebalances.size() + timeline.status.droppedRebalances;
    summary.push_back(counted(count, "rebalance"));
    if (const std::string from = htmlTime(timeline.firstMs); !from.empty()) {
        summary.push_back(fmt::format("{} to {} UTC", from, htmlTime(timeline.lastMs)));
    }
    std::string html = fmt::format("<h2>Group {}</h2>\n<p>{}</p>\n", htmlText(timeline.group),
                                   htmlText(fmt::format("{}", fmt::join(summary, " · "))));
    if (const auto picture = report.pictures.find(timeline.group); picture != report.pictures.end()) {
        html += fmt::format("<img alt=\"Timeline\" src=\"data:image/png;base64,{}\">\n", toBase64(picture->second));
    }
    return html;
}

// Those with findings in the order of their findings, then those that rebalanced most often.
std::vector<SharedTimeline> groupsByRelevance(const HtmlReport& report) {
    std::map<std::string_view, std::size_t> firstFinding;
    for (const bool isOngoingOnly : {true, false}) {
        for (const Finding& finding : report.findings) {
            const bool isOngoing = finding.isOngoing == true && finding.severity >= Severity::Warning;
            if (finding.subject.group && (isOngoing || !isOngoingOnly)) {
                firstFinding.try_emplace(*finding.subject.group, firstFinding.size());
            }
        }
    }
    std::vector<SharedTimeline> groups = report.timelines;
    std::erase(groups, nullptr);
    std::ranges::stable_sort(groups, {}, [&firstFinding](const SharedTimeline& timeline) {
        const auto found = firstFinding.find(timeline->group);
        return std::pair(found != firstFinding.end() ? found->second : firstFinding.size(),
                         -std::ssize(timeline->rebalances));
    });
    return groups;
}

// How many rebalances each group may show. What a group with few does not need is left for the others.
std::size_t rebalancesPerGroup(const std::vector<SharedTimeline>& groups) {
    std::vector<std::size_t> counts;
    std::ranges::transform(groups, std::back_inserter(counts),
                           [](const SharedTimeline& timeline) { return timeline->rebalances.size(); });
    std::ranges::sort(counts);
    std::size_t left = kMaxHtmlRebalances;
    for (std::size_t i = 0; i < counts.size(); ++i) {
        if (const std::size_t share = left / (counts.size() - i); counts[i] > share) {
            return share;
        }
        left -= counts[i];
    }
    return kMaxHtmlRebalances;
}

std::vector<HtmlLane> lanesOf(const HtmlReport& report, const std::vector<SharedTimeline>& groups) {
    std::vector<HtmlLane> lanes;
    for (const SharedTimeline& timeline : groups) {
        const auto lags = report.lags.find(timeline->group);
        lanes.push_back({.timeline = timeline,
                         .lags = lags != report.lags.end() ? lags->second : LagHistory(),
                         .events = withWholeMessages(report.events.of(timeline->group), *timeline)});
    }
    return lanes;
}

// It has no finding, and no event but its start and moves of its coordinator.
bool isQuiet(const HtmlReport& report, const HtmlLane& lane) {
    const auto isOwn = [&lane](const Finding& finding) { return finding.subject.group == lane.timeline->group; };
    const auto isUneventful = [](const InvestigationEvent& event) {
        return event.isRoutine && (event.kind == EventKind::Start || event.isCoordinatorMove);
    };
    return lane.timeline->violations.empty() && std::ranges::none_of(lane.timeline->incidents, isFailedDeparture) &&
           std::ranges::none_of(report.findings, isOwn) && std::ranges::all_of(lane.events, isUneventful);
}

// Removes them from `groups`, unless there is only one group.
std::string quietGroupsHtml(const HtmlReport& report, std::vector<SharedTimeline>& groups) {
    if (groups.size() < 2) {
        return {};
    }
    std::set<std::string> quiet;
    for (const HtmlLane& lane : lanesOf(report, groups)) {
        if (isQuiet(report, lane)) {
            quiet.insert(lane.timeline->group);
        }
    }
    if (quiet.empty()) {
        return {};
    }
    std::erase_if(groups, [&quiet](const SharedTimeline& timeline) { return quiet.contains(timeline->group); });
    const std::size_t total = quiet.size();
    quiet.erase(std::next(quiet.begin(), static_cast<std::ptrdiff_t>(std::min(total, kMaxHtmlGroups))), quiet.end());
    return mutedParagraph(fmt::format("No event or finding in {}, as far as observed: {}{}.", counted(total, "group"),
                                      fmt::join(quiet, ", "),
                                      quiet.size() < total ? fmt::format(" and {} more", total - quiet.size()) : ""));
}

std::string groupsHtml(const HtmlReport& report, std::vector<SharedTimeline> groups,
                       std::span<const InvestigationEvent> brokers) {
    const std::size_t total = groups.size();
    groups.resize(std::min(total, kMaxHtmlGroups));
    const std::size_t maxRows = rebalancesPerGroup(groups);
    std::size_t rows = 0;
    for (const SharedTimeline& timeline : groups) {
        rows += std::min(timeline->rebalances.size(), maxRows);
    }
    const std::size_t maxDetails = kMaxHtmlDetails / std::max<std::size_t>(rows, 1);
    std::string html;
    if (groups.size() < total) {
        html += mutedParagraph(fmt::format("Groups left out: {} of {}. Those with findings, then those with the most "
                                           "rebalances, are shown.",
                                           total - groups.size(), total));
    }
    const std::vector<HtmlLane> lanes = lanesOf(report, groups);
    if (std::ranges::count_if(report.timelines, [](const SharedTimeline& one) { return one != nullptr; }) > 1) {
        html += overviewHtml(lanes, brokers, report.brokersKnown);
    }
    for (const HtmlLane& lane : lanes) {
        html += groupHeadHtml(*lane.timeline, report) +
                eventsHtml(std::span(lane.events).first(std::min(lane.events.size(), kMaxHtmlEvents))) +
                rebalanceTableHtml(*lane.timeline, maxRows, maxDetails);
    }
    return html;
}

}  // namespace

std::string htmlReport(const HtmlReport& report) {
    std::string html = fmt::format("{0}{1}<title>{2} – Brokerscope</title></head><body>\n<h1>{2}</h1>\n", kHtmlHead,
                                   kOverviewStyle, htmlText(report.source));
    html += mutedParagraph("Brokerscope report. Times are in UTC.");
    std::vector<SharedTimeline> groups = groupsByRelevance(report);
    const std::vector<HtmlLane> lanes = lanesOf(report, groups);
    const ConcludedEvents& brokers = report.events.ofCluster;
    if (!lanes.empty()) {
        html += summaryHtml(lanes, brokers);
        html += quietGroupsHtml(report, groups);
    }
    if (!report.notices.empty()) {
        html += "<h2>Notices</h2>\n<ul>\n";
        for (const std::string& notice : report.notices) {
            html += fmt::format("<li>{}</li>\n", htmlText(notice));
        }
        html += "</ul>\n";
    }
    html += report.findings.empty() ? "<h2>No findings</h2>\n"
                                    : fmt::format("<h2>Findings ({})</h2>\n", report.findings.size());
    for (const Finding& finding : report.findings) {
        html += findingHtml(finding);
    }
    return html + groupsHtml(report, std::move(groups), brokers) + "</body></html>\n";
}

}  // namespace brokerscope
