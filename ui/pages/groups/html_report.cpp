#include "ui/pages/groups/html_report.h"

#include "core/base/control_characters.h"
#include "core/groups/member_names.h"
#include "core/groups/undated_time.h"
#include "core/text/xml_text.h"
#include "ui/models/groups/group_words.h"
#include "ui/pages/groups/group_facts.h"

#include <QDateTime>
#include <QTimeZone>

namespace brokerscope {

namespace {

constexpr std::string_view kReportHead = R"html(<!DOCTYPE html>
<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src 'unsafe-inline'">
<style>
:root { color-scheme: light dark; }
body { font: 15px/1.45 system-ui, sans-serif; max-width: 72em; margin: 2em auto; padding: 0 1em; }
body { overflow-wrap: anywhere; }
img { width: 100%; border: 1px solid silver; }
h3 { margin: 1.2em 0 .2em; }
th { text-align: left; font-weight: normal; color: gray; width: 10em; vertical-align: top; }
.note, .warning, .error { border-left: 4px solid gray; padding-left: .8em; }
.warning { border-color: orange; } .error { border-color: crimson; }
</style>
)html";

// All text goes through here.
std::string htmlElement(const std::string& tag, const std::string& text) {
    return '<' + tag + '>' + escapedXml(escapedControls(text, LineBreaks::Escaped)) + "</" + tag + ">\n";
}

std::string htmlRow(const QString& label, const QString& text) {
    return "<tr>" + htmlElement("th", label.toStdString()) + htmlElement("td", text.toStdString()) + "</tr>";
}

std::string rebalanceHtml(const TimelineSnapshot& timeline, const Rebalance& rebalance) {
    const RebalanceStory story = storyOf(timeline, rebalance, timeline.lastMs, QTimeZone::systemTimeZone());
    std::string html = htmlElement("h3", story.title.toStdString()) + "<table>";
    for (const RebalanceRow& line : story.lines) {
        html += htmlRow(QString::fromStdString(line.label), QString::fromStdString(line.text));
    }
    std::map<std::pair<MemberIndex, MemberIndex>, QStringList> moves;
    for (const MovedPartition& move : rebalance.moved) {
        moves[{move.from, move.to}].append(
            partitionText(timeline.lanes.partitions[static_cast<std::size_t>(move.partition)]));
    }
    const auto name = [&](MemberIndex member) {
        return member != MemberIndex::None  ? QString::fromStdString(shortMemberName(timeline.lanes, member))
               : rebalance.hasUnknownOwners ? QObject::tr("unknown")
                                            : QObject::tr("unassigned");
    };
    QString label = QObject::tr("Moves");
    for (const auto& [owners, partitions] : moves) {
        html += htmlRow(std::exchange(label, {}),
                        QStringLiteral("%1 → %2: %3")
                            .arg(name(owners.first), name(owners.second), partitions.join(QStringLiteral(", "))));
    }
    return html + "</table>\n";
}

}  // namespace

QByteArray htmlReport(const TimelineSnapshot& timeline, const std::vector<Finding>& findings, const QByteArray& png) {
    const auto time = [](std::int64_t ms) {
        return QDateTime::fromMSecsSinceEpoch(ms).toString(u"yyyy-MM-dd HH:mm:ss t");
    };
    QStringList summary = groupFacts(nullptr, &timeline);
    if (!isUndated(timeline.firstMs)) {
        summary.append(QObject::tr("%1 to %2").arg(time(timeline.firstMs), time(timeline.lastMs)));
    }
    std::string html(kReportHead);
    html += htmlElement("title", timeline.group + " – Brokerscope") + "</head><body>" +
            htmlElement("h1", timeline.group) + htmlElement("p", summary.join(QStringLiteral(" · ")).toStdString());
    html += htmlElement("h2", QObject::tr("Findings (%1)").arg(findings.size()).toStdString());
    for (const Finding& finding : findings) {
        html += "<p class=\"" + std::string(severityName(finding.severity)) + "\">" +
                htmlElement("b", finding.message + (finding.certainty == Certainty::Inferred ? " (inferred)." : ".")) +
                htmlElement("span", finding.advice) + htmlElement("code", finding.code) + "</p>";
    }
    html += htmlElement("h2", QObject::tr("Timeline").toStdString()) +
            R"(<img alt="Timeline" src="data:image/png;base64,)" + png.toBase64().toStdString() + "\">\n";
    html += htmlElement("h2", QObject::tr("Rebalances (%1)").arg(timeline.rebalances.size()).toStdString());
    for (const Rebalance& rebalance : timeline.rebalances) {
        html += rebalanceHtml(timeline, rebalance);
    }
    return QByteArray::fromStdString(html + "</body></html>\n");
}

}  // namespace brokerscope
