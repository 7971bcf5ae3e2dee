#include "ui/pages/groups/timeline/now_column.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/pages/groups/timeline/unread_lanes.h"
#include "ui/style/palette.h"

#include <QCoreApplication>
#include <QPainter>

namespace brokerscope {
namespace {

constexpr int kStallLine = 4;
constexpr int kNowLeft = Qt::AlignLeft | Qt::AlignVCenter | int{Qt::TextDontClip} | int{Qt::TextSingleLine};
constexpr int kNowRight = Qt::AlignRight | Qt::AlignVCenter | int{Qt::TextDontClip};

void paintLaneStatus(QPainter& painter, const TimelineScene& scene, QRect cell, const LaneStatus& status) {
    QFont font = scene.smallFont;
    painter.setFont(font);
    if (!status.lag.isEmpty()) {
        for (const auto& [text, widest] : {std::pair(status.lag, "9 999 999"), std::pair(status.age, " 59 min")}) {
            const QFontMetrics metrics = painter.fontMetrics();
            const int width =
                std::max(metrics.horizontalAdvance(QLatin1String(widest)), metrics.horizontalAdvance(text));
            painter.drawText(QRect(cell.topLeft(), QSize(width, cell.height())), kNowRight, text);
            cell.setLeft(cell.left() + width + TimelineFrame::NowInset);
        }
    }
    if (status.texts.isEmpty()) {
        return;
    }
    const bool isProblem = status.kind >= StatusKind::Warning;
    font.setBold(isProblem);
    painter.setFont(font);
    painter.setPen(isProblem ? statusColour(scene.palette, status.kind) : scene.palette.muted);
    const QFontMetrics metrics(font);
    const auto text = std::find_if(status.texts.begin(), status.texts.end() - 1,
                                   [&](const QString& one) { return metrics.horizontalAdvance(one) <= cell.width(); });
    painter.drawText(cell, kNowLeft, scene.lanes.elider().elidedLine(*text, metrics, cell.width()));
}

void paintProblems(QPainter& painter, const TimelineScene& scene, const QRect& row, LaneRow lane) {
    painter.setFont(scene.smallFont);
    QRegion captions(0, row.top(), scene.frame.gutter, row.height());
    for (const LaneProblem& problem : scene.statuses->problemsOf(lane)) {
        const int from = std::max(0, scene.scale.pixelOf(problem.fromMs));
        const int to = std::min(scene.frame.timeWidth(), scene.scale.pixelOf(std::min(problem.toMs, scene.nowMs)) + 1);
        if (from >= to) {
            continue;
        }
        const QColor colour = statusColour(scene.palette, problem.kind);
        const QRect line(scene.frame.gutter + from, row.bottom() - kStallLine, to - from, kStallLine);
        painter.fillRect(line.translated(0, -1) & row, scene.palette.surface);
        painter.fillRect(line & row, colour);
        QRect caption(line.left(), row.top(), painter.fontMetrics().horizontalAdvance(problem.caption),
                      row.height() - kStallLine - 1);
        caption.moveRight(std::min(caption.right(), scene.frame.timeArea().right()));
        if (!problem.caption.isEmpty() && !captions.intersects(caption)) {
            painter.setPen(colour);
            painter.drawText(caption, kNowLeft, problem.caption);
            captions += caption.adjusted(-kStallLine, 0, kStallLine, 0);
        }
    }
}

struct PlacedLink {
    HeadingLink link = HeadingLink::None;
    QString text;
    QRect rect = {};
};

// From the right.
std::vector<PlacedLink> headingLinks(const TimelineScene& scene, const QRect& heading) {
    std::vector<PlacedLink> links;
    if (scene.mayFold) {
        links.push_back({.link = HeadingLink::Colours,
                         .text = scene.folded != nullptr ? QCoreApplication::translate("Timeline", "Colour by owner")
                                                         : QCoreApplication::translate("Timeline", "Fold members")});
    }
    QRect room = scene.frame.nowCell(heading);
    for (PlacedLink& link : links) {
        link.rect = room;
        link.rect.setLeft(room.right() - QFontMetrics(scene.smallFont).horizontalAdvance(link.text));
        room.setRight(link.rect.left() - (2 * TimelineFrame::NowInset));
    }
    return links;
}

// A folded timeline has no headings for the lag and its age: "lag 297 · 120 ok".
LaneStatus lagInWords(const LaneStatus& status, const TimelineScene& scene) {
    const LaneStatus reading = scene.statuses->ofRow({.kind = LaneKind::PartitionsHeading}, scene.nowMs);
    if (status.lag.isEmpty()) {
        return status.texts.isEmpty() ? LaneStatus{.texts = reading.texts, .kind = reading.kind} : status;
    }
    const QString lag = QCoreApplication::translate("Timeline", "lag %1").arg(status.lag);
    const QString verdict = reading.texts.value(0, status.texts.value(0));
    const bool hasAge = status.kind >= StatusKind::Warning && reading.texts.isEmpty();
    LaneStatus inWords{.kind = std::max(status.kind, reading.kind)};
    for (QStringList parts : {QStringList{lag, verdict, hasAge ? status.age : QString()}, QStringList{lag, verdict}}) {
        parts.removeAll(QString());
        inWords.texts.append(parts.join(QStringLiteral(" · ")));
    }
    inWords.texts.append(status.texts);
    return inWords;
}

LaneStatus foldedStatus(const TimelineScene& scene, LaneRow row) {
    switch (row.kind) {
        case LaneKind::Fold:
            return scene.statuses->ofMembers(scene.folded->foldOf(row)->byJoin, scene.nowMs);
        case LaneKind::Topic:
            return lagInWords(scene.statuses->ofPartitions(scene.folded->bandOf(row)->lanes), scene);
        case LaneKind::Partition:
            return lagInWords(scene.statuses->ofRow(row, scene.nowMs), scene);
        default:
            return scene.statuses->ofRow(row, scene.nowMs);
    }
}

// The painter has the bold font.
void paintUnreadCount(QPainter& painter, const TimelineScene& scene) {
    const UnreadTrack& track = scene.unread.track();
    const UnreadTrack::Level level = track.latest();
    const std::int64_t lastMs = scene.lanes.timeline()->lastMs;
    QString text = grouped(level.partitions);
    if (track.maximum() == 0 || !track.unread().isKnown(lastMs, lastMs)) {
        text = level.partitions > 0 ? QStringLiteral("≥ ") + text : QCoreApplication::translate("Timeline", "unknown");
    }
    painter.setPen(level.harmful > 0 ? scene.palette.error : scene.palette.text);
    painter.drawText(scene.frame.nowCell(scene.frame.unread()), kNowLeft, text);
}

}  // namespace

HeadingLink headingLinkAt(const TimelineScene& scene, const QRect& heading, QPoint point) {
    if (scene.statuses == nullptr) {
        return HeadingLink::None;
    }
    const std::vector<PlacedLink> links = headingLinks(scene, heading);
    const auto found = std::ranges::find_if(links, [point](const PlacedLink& one) {
        return one.rect.adjusted(-TimelineFrame::NowInset, 0, TimelineFrame::NowInset, 0).contains(point);
    });
    return found != links.end() ? found->link : HeadingLink::None;
}

void paintNowHeader(QPainter& painter, const TimelineScene& scene) {
    if (scene.statuses == nullptr) {
        return;
    }
    const QRect column = scene.frame.nowColumn();
    painter.fillRect(column.left(), column.top(), 1, column.height(), scene.palette.border);
    QFont font = scene.smallFont;
    font.setBold(true);
    painter.setFont(font);
    painter.setPen(scene.palette.text);
    painter.drawText(scene.frame.nowCell(scene.frame.ruler()), kNowLeft, scene.statuses->title());
    paintUnreadCount(painter, scene);
    paintLaneStatus(painter, scene, scene.frame.nowCell(scene.frame.flags()), scene.statuses->ofRow({}, scene.nowMs));
}

void paintNowCell(QPainter& painter, const TimelineScene& scene, int number) {
    if (scene.statuses == nullptr) {
        return;
    }
    const LaneRow row = scene.layout.row(number);
    const QRect rect = scene.frame.rowRect(scene.layout, number);
    if (row.kind == LaneKind::MembersHeading) {
        painter.setFont(scene.smallFont);
        painter.setPen(scene.palette.accent);
        for (const PlacedLink& link : headingLinks(scene, rect)) {
            painter.drawText(link.rect, kNowRight, link.text);
        }
        return;
    }
    if (scene.folded != nullptr) {
        QRect cell = scene.frame.nowCell(rect);
        cell.setHeight(std::min(cell.height(), 2 * QFontMetrics(scene.smallFont).height()));
        paintLaneStatus(painter, scene, cell, foldedStatus(scene, row));
        return;
    }
    const bool hasText =
        number < scene.layout.firstBandRow() && rect.height() >= QFontMetrics(scene.smallFont).ascent();
    if (!hasText && scene.statuses->problems().empty()) {
        return;
    }
    const LaneStatus status = scene.statuses->ofRow(row, scene.nowMs);
    if (hasText) {
        paintProblems(painter, scene, rect, row);
        painter.setPen(row.kind == LaneKind::Partition ? scene.palette.text : scene.palette.muted);
        paintLaneStatus(painter, scene, scene.frame.nowCell(rect), status);
    } else if (status.kind >= StatusKind::Warning) {
        painter.fillRect(scene.frame.nowColumn().left(), rect.top(), kStallLine, rect.height(),
                         statusColour(scene.palette, status.kind));
    }
}

void paintNowOfBand(QPainter& painter, const TimelineScene& scene) {
    const LaneLayout& layout = scene.layout;
    const int count = layout.rowCount() - layout.firstBandRow();
    if (scene.statuses == nullptr || count == 0) {
        return;
    }
    QRect band = scene.frame.rowRect(layout, layout.firstBandRow());
    band.setHeight(layout.contentHeight() - layout.top(layout.firstBandRow()));
    painter.setPen(scene.palette.text);
    paintLaneStatus(painter, scene, scene.frame.nowCell(band),
                    scene.statuses->ofPartitions(std::span(layout.partitions()).last(static_cast<std::size_t>(count))));
}

}  // namespace brokerscope
