#include "ui/pages/groups/timeline_export.h"

#include "core/base/files/output_file.h"
#include "core/base/strings/control_characters.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/formats/xml_text.h"
#include "core/text/groups/group_report.h"
#include "core/text/groups/group_report_json.h"
#include "core/text/groups/html_report.h"
#include "core/workbench/groups/snapshot_report.h"
#include "ui/charts/line_chart.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/pages/groups/all_groups_panel.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/overview/overview_view.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pages/groups/timeline_tips.h"
#include "ui/parts/group_words.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/save_path.h"

#include <QBuffer>
#include <QCoreApplication>
#include <QImage>
#include <QPainter>
#ifndef BROKERSCOPE_NO_SVG
#include <QSvgGenerator>
#endif
#include <QIODevice>
#include <QTimeZone>

#include <QClipboard>
#include <QGuiApplication>
#include <array>

namespace brokerscope {
namespace {

constexpr qreal kPictureRatio = 2;
constexpr std::array<const char*, 5> kSuffixes = {"png", "svg", "json", "txt", "html"};

QByteArray encodedPng(const QImage& image) {
    QByteArray bytes;
    QBuffer buffer(&bytes);
    buffer.open(QIODevice::WriteOnly);
    image.save(&buffer, "PNG");
    return bytes;
}

// What the view shows, below the group's name and above its lag.
QImage titledPicture(const GroupsPage& page, TimelineView& view) {
    const int line = view.fontMetrics().height();
    LineChart& lag = page.lag();
    const QRect title(line / 2, 0, view.viewport()->width() - line, 2 * line);
    QImage image((view.viewport()->size() + QSize(0, title.height() + (lag.isHidden() ? 0 : lag.height()))) *
                     kPictureRatio,
                 QImage::Format_RGB32);
    image.setDevicePixelRatio(kPictureRatio);
    image.fill(Palette::of(view.palette()).surface);
    QPainter painter(&image);
    painter.setPen(Palette::of(view.palette()).text);
    painter.setFont(headingFont());
    painter.drawText(title, Qt::AlignVCenter, QString::fromStdString(escapedName(page.group().toStdString())));
    if (!lag.isHidden()) {
        lag.showTime(view.scale().fromMs(), view.scale().toMs(), view.timeLeft(),
                     std::max(1, view.width() - view.timeRight()));
        lag.render(&painter, {0, title.height() + view.viewport()->height()});
        Q_EMIT page.timeline().rangeChanged();
    }
    painter.setFont(view.font());
    painter.translate(0, title.height());
    view.paintPicture(painter);
    painter.end();
    return image;
}

// The time that is in view, with every row and the legend.
QByteArray pngOf(const GroupsPage& page, const TimelineSnapshot& timeline, const QTimeZone& zone) {
    constexpr int kMaxLines = 150;
    const TimelineView& shown = page.timeline();
    TimelineView view;
    view.setAttribute(Qt::WA_DontShowOnScreen);
    view.setZone(zone);
    view.setWords(timelineWords(view, [&timeline] { return timeline.lastMs; }));
    view.resize(shown.size());
    view.show();
    view.setLegendVisible(true);
    view.setBrokerEvents(shown.brokerEvents());
    view.setColourByOwner(shown.folded() == nullptr);
    view.setTimeline(shown.shown(), false, shown.statuses());
    view.refresh(shown.shown(), timeline.lastMs, shown.statuses());
    view.setEvents(shown.events());
    view.setLag(shown.lag());
    view.setChosenRange({.selected = shown.selectedPeriod()});
    view.showRange(shown.scale().fromMs(), shown.scale().toMs());
    view.resize(shown.width(), std::min(view.sizeHint().height(), kMaxLines * shown.fontMetrics().height()));
    return encodedPng(titledPicture(page, view));
}

QImage overviewPicture(OverviewView& view) {
    QImage image(view.viewport()->size() * kPictureRatio, QImage::Format_RGB32);
    image.setDevicePixelRatio(kPictureRatio);
    QPainter painter(&image);
    view.paintPicture(painter);
    painter.end();
    return image;
}

void copyPicture(const GroupsPage& page) {
    if (page.feed() != nullptr && page.showsAllGroups()) {
        QGuiApplication::clipboard()->setImage(overviewPicture(page.allGroups().view()));
    } else if (page.feed() != nullptr && page.now() != nullptr) {
        QGuiApplication::clipboard()->setImage(titledPicture(page, page.timeline()));
    }
}

#ifndef BROKERSCOPE_NO_SVG
QByteArray svgOf(TimelineView& view, const TimelineSnapshot& timeline) {
    QByteArray bytes;
    QBuffer buffer(&bytes);
    QSvgGenerator generator;
    generator.setOutputDevice(&buffer);
    generator.setSize(view.viewport()->size());
    generator.setViewBox(QRect(QPoint(), view.viewport()->size()));
    // Qt escapes a title from 6.5 on only, and in no text removes what XML forbids.
    generator.setTitle(QStringLiteral("GROUP"));
    QPainter painter(&generator);
    view.paintPicture(painter);
    painter.end();
    bytes.replace("<title>GROUP<",
                  QByteArray::fromStdString("<title>" + escapedXml(escapedName(timeline.group)) + '<'));
    bytes.replace("\xef\xbf\xbe", "\xef\xbf\xbd").replace("\xef\xbf\xbf", "\xef\xbf\xbd");
    return QByteArray::fromStdString(escapedControls(bytes.toStdString(), LineBreaks::Kept));
}
#endif

QByteArray htmlPageOf(const GroupsPage& page, const InvestigationFeed& feed, const TimelineSnapshot& timeline) {
    HtmlReport report{.source = feed.name().toStdString(),
                      .findings = feed.snapshot().findingsOf(timeline.group),
                      .timelines = {std::make_shared<const TimelineSnapshot>(timeline)}};
    report.lags[timeline.group] = feed.snapshot().lagOf(timeline.group);
    report.events = {.ofGroups = feed.snapshot().events->ofGroups,
                     .ofCluster = feed.snapshot().events->reaching(timeline.group)};
    report.notices = feed.snapshot().problems();
    const QByteArray png = pngOf(page, timeline, QTimeZone::utc());
    report.pictures[timeline.group].assign(png.begin(), png.end());
    return QByteArray::fromStdString(htmlReport(report));
}

// Of the groups that the filter leaves.
QByteArray allGroupsContent(TimelineBar::Export kind, OverviewView& view, const InvestigationFeed& feed) {
    if (kind == TimelineBar::Export::Png) {
        return encodedPng(overviewPicture(view));
    }
    std::set<std::string> groups;
    for (const OverviewView::Lane& lane : view.content().lanes) {
        groups.insert(lane.health.listing.group);
    }
    HtmlReport report = htmlReportOf(feed.snapshot(), feed.name().toStdString());
    std::erase_if(report.timelines, [&groups](const SharedTimeline& one) { return !groups.contains(one->group); });
    std::erase_if(report.findings,
                  [&groups](const Finding& one) { return one.subject.group && !groups.contains(*one.subject.group); });
    return QByteArray::fromStdString(htmlReport(report));
}

QByteArray contentOf(TimelineBar::Export kind, const GroupsPage& page) {
    const InvestigationFeed& feed = *page.feed();
    if (page.showsAllGroups()) {
        return allGroupsContent(kind, page.allGroups().view(), feed);
    }
    // What lasts is known to last until now.
    TimelineSnapshot timeline = *page.timelines().timeline(page.group().toStdString());
    if (feed.isLive()) {
        timeline.lastMs = std::max(timeline.lastMs, feed.nowMs());
    }
    const ConcludedEvents events = feed.snapshot().events->concerning(timeline.group);
    switch (kind) {
        case TimelineBar::Export::Png:
            return pngOf(page, timeline, QTimeZone::systemTimeZone());
        case TimelineBar::Export::Html:
            return htmlPageOf(page, feed, timeline);
        case TimelineBar::Export::Svg:
#ifdef BROKERSCOPE_NO_SVG
            break;  // not offered
#else
            return svgOf(page.timeline(), timeline);
#endif
        case TimelineBar::Export::Json:
            return QByteArray::fromStdString(timelineJson(timeline, events) + '\n');
        case TimelineBar::Export::Report:
            return QByteArray::fromStdString(
                timelineReport(timeline, events, textOptionsIn(QTimeZone::systemTimeZone())));
    }
    return {};
}

}  // namespace

QString saveTimeline(TimelineBar::Export kind, const GroupsPage& page, const QString& path) {
    const auto saved = saveFile(path.toStdString(), viewOf(contentOf(kind, page)));
    return saved ? QString() : QString::fromStdString(saved.error().text());
}

QString exportName(TimelineBar::Export kind, const QString& group) {
    QString name;
    for (const QChar character : group) {
        const bool isPlain = character.isLetterOrNumber() || QStringLiteral("-_.").contains(character);
        name += isPlain ? character : QLatin1Char('_');
    }
    return QStringLiteral("%1.%2").arg(name.isEmpty() ? QStringLiteral("groups") : name,
                                       QLatin1String(kSuffixes.at(static_cast<std::size_t>(kind))));
}

void askToExport(GroupsPage& page, TimelineBar::Export kind) {
    const QString suffix = QLatin1String(kSuffixes.at(static_cast<std::size_t>(kind)));
    const QString filter = QStringLiteral("%1 (*.%2)").arg(suffix.toUpper(), suffix);
    const QString path =
        askForSavePath(&page, {GroupsPage::tr("Export timeline"), exportName(kind, page.group()), filter, suffix});
    if (!path.isEmpty()) {
        page.saveAs(kind, path);
    }
}

void connectSharing(GroupsPage& page) {
    for (const TimelineBar* bar : {&page.bar(), &page.allGroups().bar()}) {
        QObject::connect(bar, &TimelineBar::exportWanted, &page,
                         [&page](TimelineBar::Export kind) { askToExport(page, kind); });
        QObject::connect(bar, &TimelineBar::pictureCopyWanted, &page, [&page] { copyPicture(page); });
        QObject::connect(bar, &TimelineBar::eventsCopyWanted, &page,
                         [&page] { QGuiApplication::clipboard()->setText(page.events().text()); });
    }
}

}  // namespace brokerscope
