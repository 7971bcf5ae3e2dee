#include "ui/pages/groups/timeline/lane_painter.h"

#include "core/groups/timeline/departures.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/drawing/bar_painter.h"
#include "ui/pages/groups/drawing/timeline_colours.h"
#include "ui/pages/groups/timeline/fold_painter.h"
#include "ui/pages/groups/timeline/folded_rows.h"
#include "ui/pages/groups/timeline/lane_names.h"
#include "ui/pages/groups/timeline/member_rows.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/parts/group_words.h"
#include "ui/style/palette.h"

#include <QCoreApplication>
#include <QFontMetrics>
#include <QPainter>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kNameInset = 12;
constexpr int kRowInset = 22;
constexpr int kLabelRoom = 5;
constexpr int kStripe = 3;  // at the bottom of a member's bar: it must give something up
constexpr int kSignWidth = 2;
constexpr qreal kFoldedStateStrength = 0.45;

// What a member has, the longest text first.
QStringList memberLabels(const MemberInterval& interval, const TimelineScene& scene) {
    if (interval.isAway) {
        return {QCoreApplication::translate("Timeline", "away (static membership)")};
    }
    if (!interval.assigned || interval.assigned->empty()) {
        return {};
    }
    const QString counted = assignedCountText(*interval.assigned, *scene.lanes.timeline());
    if (!scene.words.assignment) {
        return {counted};
    }
    const QString all = visibleText(scene.words.assignment(interval.assigned));
    const QString topic = QString::fromStdString(interval.assigned->front().name) + u' ';
    const bool isOneTopic = interval.assigned->size() == 1 && all.startsWith(topic);
    return {all, isOneTopic ? all.mid(topic.size()) : all, counted};
}

// Empty: it has only a tooltip.
QString markLabel(const LaneMark& mark) {
    switch (mark.kind) {
        case LaneMark::Kind::OffsetReset:
            return QCoreApplication::translate("Timeline", "offsets reset");
        case LaneMark::Kind::OffsetsSet:
            return QCoreApplication::translate("Timeline", "offsets set");
        case LaneMark::Kind::Deleted:
            return QCoreApplication::translate("Timeline", "group deleted");
        case LaneMark::Kind::TopicChanged:
            return visibleText(QString::fromStdString(mark.words));
        default:
            return {};
    }
}

// With a gap to the next row that grows with the row.
int barHeight(const QRect& row) {
    return row.height() - row.height() / 7;
}

bool isFollowedBy(const LaneSpan& earlier, const LaneSpan& later) {
    return earlier.toMs == later.fromMs;
}

}  // namespace

LanePainter::LanePainter(QPainter& painter, const TimelineScene& scene)
    : m_painter(painter), m_scene(scene), m_band(scene) {}

int LanePainter::rightEdge() const {
    return std::min(m_scene.frame.timeWidth(), m_scene.scale.pixelOf(m_scene.nowMs) + 1);
}

QRect LanePainter::barOf(const PixelRun& run, const QRect& row, int height) const {
    return {m_scene.frame.gutter + run.left, row.top() + (row.height() - height) / 2, run.right - run.left, height};
}

void LanePainter::paintRow(int number) {
    const LaneRow row = m_scene.layout.row(number);
    const QRect rect = m_scene.frame.rowRect(m_scene.layout, number);
    m_isInBand = number >= m_scene.layout.firstBandRow();
    if (number == m_scene.selectedRow) {
        m_painter.fillRect(rect, m_scene.palette.selection);
        if (m_scene.hasFocus) {
            m_painter.fillRect(rect.left(), rect.top(), kStripe, rect.height(), m_scene.palette.accent);
        }
    }
    switch (row.kind) {
        case LaneKind::MembersHeading:
        case LaneKind::PartitionsHeading:
            paintHeading(row, rect);
            return;
        case LaneKind::Fold:
            FoldPainter(m_painter, m_scene).paintFold(row, rect);
            return;
        case LaneKind::Topic:
            FoldPainter(m_painter, m_scene).paintTopic(row, rect);
            return;
        case LaneKind::State:
            paintStates(rect);
            paintSigns(row, rect);
            return;
        case LaneKind::Member:
            paintMember(row, rect);
            break;
        case LaneKind::Partition:
            if (m_scene.folded != nullptr) {
                FoldPainter(m_painter, m_scene).paintPartition(row, rect);
            } else {
                paintPartition(row, rect);
            }
            paintSigns(row, rect);
            break;
    }
    if (m_isInBand) {
        m_band.addRow(m_scene.lanes.timeline()->lanes.partitions[row.index], rect);
    } else if (rect.height() >= QFontMetrics(m_scene.smallFont).ascent()) {
        paintName(row, rect);
    }
}

void LanePainter::paintHeading(LaneRow row, const QRect& rect) {
    const bool members = row.kind == LaneKind::MembersHeading;
    const bool isOpen = members ? m_scene.layout.areMembersOpen()
                                : m_scene.layout.arePartitionsOpen() && !m_scene.layout.sizes().isBand;
    const QString text =
        (isOpen ? QStringLiteral("\u25be ") : QStringLiteral("\u25b8 ")) + laneNameParts(row, m_scene).main;
    m_painter.setFont(m_scene.smallFont);
    m_painter.setPen(m_scene.palette.muted);
    m_painter.drawText(rect.adjusted(kNameInset, 0, 0, -2), Qt::AlignLeft | Qt::AlignBottom, text);
}

void LanePainter::paintName(LaneRow row, const QRect& rect) {
    const LaneName name = laneNameParts(row, m_scene);
    QRect room(rect.left() + kRowInset, rect.top(), m_scene.frame.gutter - kRowInset - kLabelRoom, rect.height());
    if (m_scene.folded != nullptr) {
        room.setLeft(room.left() + kNameInset);
    } else if (row.kind == LaneKind::Member) {
        room.setLeft(paintChip(m_painter, room, m_scene.lanes.colourOf(MemberIndex{row.index})).right() + kLabelRoom +
                     1);
    }
    m_painter.setFont(m_scene.smallFont);
    const QFontMetrics metrics(m_scene.smallFont);
    const QString main = m_scene.lanes.elider().elided(name.main, metrics, room.width());
    m_painter.setPen(name.isMuted ? m_scene.palette.muted : m_scene.palette.text);
    m_painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter | int{Qt::TextDontClip} | int{Qt::TextSingleLine}, main);
    if (metrics.horizontalAdvance(main + name.beside) + 2 * kLabelRoom <= room.width()) {
        m_painter.setPen(m_scene.palette.muted);
        m_painter.drawText(room, Qt::AlignRight | Qt::AlignVCenter, name.beside);
    }
}

void LanePainter::paintLabel(const QRect& bar, const QStringList& texts, const QColor& ground) {
    const QFontMetrics metrics(m_scene.smallFont);
    const auto text = std::ranges::find_if(
        texts, [&](const QString& one) { return metrics.horizontalAdvance(one) + 2 * kLabelRoom <= bar.width(); });
    if (text != texts.end() && bar.height() >= metrics.ascent()) {
        m_painter.setFont(m_scene.smallFont);
        const QRect room = bar.adjusted(kLabelRoom, 0, 0, 0);
        if (ground == m_scene.palette.surface) {
            m_painter.setPen(m_scene.palette.text);
            m_painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter, *text);
        } else {
            paintMemberLabel(m_painter, room, *text, ground);
        }
    }
}

QRect LanePainter::stretchOf(const LaneSpan& span, const QRect& line) const {
    const int from = std::clamp(m_scene.scale.pixelOf(span.fromMs), 0, rightEdge());
    const int to = std::clamp(m_scene.scale.pixelOf(span.toMs), 0, rightEdge());
    return {m_scene.frame.gutter + from, line.top(), to - from, line.height()};
}

QRect LanePainter::paintSilent(const QRect& bar, MemberIndex member, const QColor& colour) {
    QRect before = bar;
    for (const MemberSilence& silence : silencesOf(m_scene, member)) {
        if (const QRect part = stretchOf({silence.fromMs, silence.toMs}, bar) & bar; !part.isEmpty()) {
            paintSilence(m_painter, part, m_scene.folded != nullptr ? foldHue(m_scene, member) : colour,
                         m_scene.palette);
            before.setRight(std::min(before.right(), part.left() - 1));
        }
    }
    return before;
}

void LanePainter::paintSilenceLabels(LaneRow row, const QRect& rect) {
    const QFontMetrics metrics(m_scene.smallFont);
    for (const MemberSilence& silence : silencesOf(m_scene, MemberIndex{row.index})) {
        const QString length =
            m_scene.words.duration ? m_scene.words.duration(silence.toMs - silence.fromMs) : QString();
        const QString text = silence.isAbsence ? QCoreApplication::translate("Timeline", "away for %1").arg(length)
                                               : QCoreApplication::translate("Timeline", "silent for %1").arg(length);
        const QRect room = stretchOf({silence.fromMs, silence.toMs}, rect);
        QRect label(0, 0, metrics.horizontalAdvance(text) + 2 * kLabelRoom,
                    std::min(metrics.height(), barHeight(rect)));
        label.moveCenter(room.center());
        if (label.width() + 2 * kLabelRoom <= room.width()) {
            m_painter.fillRect(label, m_scene.palette.surface);
            paintLabel(label, {text}, m_scene.palette.surface);
        }
    }
}

void LanePainter::paintStates(const QRect& rect) {
    const auto& states = m_scene.lanes.timeline()->lanes.states;
    const LaneTracks& tracks = m_scene.lanes.tracks({LaneKind::State, 0});
    if (tracks.count() == 0) {
        return;
    }
    tracks.runs(0, m_scene.scale, 0, rightEdge(), m_runs);
    for (const PixelRun& run : m_runs) {
        const StateInterval& state = states[run.first];
        const QRect bar = barOf(run, rect, barHeight(rect) - 2);
        QColor colour = stateColour(m_scene.palette, states[run.last].state);
        if (m_scene.folded != nullptr) {
            colour = m_scene.palette.blend(colour, kFoldedStateStrength);
        }
        paintBar(m_painter, bar, colour, state.state.empty() ? Certainty::Blind : state.span.certainty,
                 m_scene.palette);
    }
}

// A present member beside the folds is one plain bar. The column at the right has its partitions.
bool LanePainter::isCalm(LaneRow row) const {
    return row.kind == LaneKind::Member && m_scene.folded != nullptr && m_scene.folded->foldOf(row) == nullptr;
}

void LanePainter::paintMember(LaneRow row, const QRect& rect) {
    const LaneTracks& tracks = m_scene.lanes.tracks(row);
    for (std::size_t track = 0; track < tracks.count(); ++track) {
        tracks.runs(track, m_scene.scale, 0, rightEdge(), m_runs);
        for (const PixelRun& run : m_runs) {
            paintMemberRun(row, run, barOf(run, rect, barHeight(rect)));
        }
    }
    paintSilenceLabels(row, rect);
    paintEnds(row, rect);
    paintSigns(row, rect);
}

void LanePainter::paintMemberRun(LaneRow row, const PixelRun& run, const QRect& bar) {
    const auto& members = m_scene.lanes.timeline()->lanes.members;
    const auto& intervals = members[row.index].intervals;
    const MemberInterval& interval = intervals[run.first];
    const QColor colour = memberBarColour(m_scene, MemberIndex{row.index});
    const bool isIdle = interval.isAway || (interval.assigned && interval.assigned->empty());
    if (isIdle) {
        paintIdleBar(m_painter, bar, colour, m_scene.palette);
    } else {
        paintBar(m_painter, bar, colour, interval.span.certainty, m_scene.palette);
    }
    const QRect alive = paintSilent(bar, MemberIndex{row.index}, colour);
    if (interval.pendingRevocation && !interval.pendingRevocation->empty()) {
        m_painter.fillRect(bar.left(), bar.bottom() - kStripe + 1, bar.width(), kStripe, m_scene.palette.warning);
    }
    if (isCalm(row)) {
        return;
    }
    const bool follows = run.first > 0 && isFollowedBy(intervals[run.first - 1].span, interval.span);
    if (follows && bar.width() > 3) {
        m_painter.fillRect(bar.left(), bar.top(), 1, bar.height(), m_scene.palette.surface);
    }
    if (run.first == run.last && alive.width() > 2 * kLabelRoom) {
        paintLabel(alive, memberLabels(interval, m_scene), isIdle ? m_scene.palette.surface : colour);
    }
}

// Where it came and went.
void LanePainter::paintEnds(LaneRow row, const QRect& rect) {
    const TimelineSnapshot& timeline = *m_scene.lanes.timeline();
    const auto& intervals = timeline.lanes.members[row.index].intervals;
    const TimeScale& scale = m_scene.scale;
    std::size_t at = firstEndingAfter(intervals, scale.fromMs());
    int lastPixel = -1;
    for (; at < intervals.size() && intervals[at].span.fromMs < scale.toMs();) {
        const LaneSpan& span = intervals[at].span;
        const bool begins = at == 0 || !isFollowedBy(intervals[at - 1].span, span);
        if (begins && !isCalm(row) && !intervals[at].wasThere && span.fromMs > timeline.firstMs &&
            scale.shows(span.fromMs)) {
            const int room = at == 0 ? 0 : std::max(0, scale.pixelOf(intervals[at - 1].span.toMs));
            paintEnd(rect, scale.pixelOf(span.fromMs), QCoreApplication::translate("Timeline", "joined"),
                     m_scene.palette.muted, room);
        }
        const bool ends = at + 1 == intervals.size() || !isFollowedBy(span, intervals[at + 1].span);
        if (ends && span.toMs <= timeline.lastMs && scale.shows(span.toMs)) {
            const GroupReason reason = departureReason(timeline.incidents, MemberIndex{row.index}, span.toMs);
            const int room = at + 1 == intervals.size()
                                 ? m_scene.frame.timeWidth()
                                 : std::min(m_scene.frame.timeWidth(), scale.pixelOf(intervals[at + 1].span.fromMs));
            paintEnd(rect, scale.pixelOf(span.toMs), m_scene.words.reason ? m_scene.words.reason(reason) : QString(),
                     isFailure(reason) ? m_scene.palette.error : m_scene.palette.muted, room);
        }
        // At most one look a pixel.
        lastPixel = std::max(lastPixel + 1, scale.pixelOf(span.toMs));
        at = std::max(at + 1, firstEndingAfter(intervals, scale.msAt(lastPixel)));
    }
}

void LanePainter::paintEnd(const QRect& rect, int x, const QString& text, const QColor& colour, int roomTo) {
    const bool isDeparture = roomTo > x;
    const int at = m_scene.frame.gutter + x;
    if (colour == m_scene.palette.error) {
        m_painter.fillRect(at, rect.top(), kSignWidth, rect.height(), colour);
    }
    const int width = QFontMetrics(m_scene.smallFont).horizontalAdvance(text) + kLabelRoom;
    if (width > (isDeparture ? roomTo - x : x - roomTo) || rect.height() < QFontMetrics(m_scene.smallFont).ascent()) {
        return;
    }
    m_painter.setFont(m_scene.smallFont);
    m_painter.setPen(colour);
    const QRect room = isDeparture ? QRect(at + kLabelRoom, rect.top(), width, rect.height())
                                   : QRect(at - width - 2, rect.top(), width, rect.height());
    m_painter.drawText(room, (isDeparture ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter, text);
}

void LanePainter::paintPartition(LaneRow row, const QRect& rect) {
    const LaneTracks& tracks = m_scene.lanes.tracks(row);
    const int count = static_cast<int>(tracks.count());
    if (count == 0) {
        return;
    }
    // Several owners share the height.
    int whole = m_isInBand ? rect.height() : barHeight(rect);
    const int reserved = m_isInBand ? 0 : paintStandbys(row, rect);
    whole -= reserved;
    const int height = std::max(1, whole / count);
    const int top = rect.top() + (rect.height() - reserved - height * count) / 2;
    for (int track = 0; track < count; ++track) {
        tracks.runs(static_cast<std::size_t>(track), m_scene.scale, 0, rightEdge(), m_runs);
        const QRect line(rect.left(), top + track * height, rect.width(), height);
        for (const PixelRun& run : m_runs) {
            paintOwnership(row, run, barOf(run, line, height));
        }
        paintOwnerBorders(row, line);
    }
}

// Colour alone does not separate two owners for everybody. `line` has been painted from m_runs.
void LanePainter::paintOwnerBorders(LaneRow row, const QRect& line) {
    constexpr int kMinBorderedSize = 4;
    const auto& intervals = m_scene.lanes.timeline()->lanes.partitions[row.index].intervals;
    std::vector<OwnedBar> bars;
    auto above = m_barsAbove.begin();
    for (const PixelRun& run : m_runs) {
        const OwnedBar own{intervals[run.first].owner, barOf(run, line, line.height())};
        const QRect& bar = own.rect;
        if (intervals[run.first].ownership != Ownership::Owned || run.isUrgent || bar.width() < kMinBorderedSize) {
            continue;
        }
        if (!bars.empty() && bars.back().owner != own.owner && bars.back().rect.right() + 1 >= bar.left()) {
            m_painter.fillRect(bar.left(), bar.top(), 1, bar.height(), m_scene.palette.surface);
        }
        above = std::find_if(above, m_barsAbove.end(),
                             [&bar](const OwnedBar& one) { return one.rect.right() >= bar.left(); });
        for (auto one = above; one != m_barsAbove.end() && one->rect.left() <= bar.right(); ++one) {
            if (one->owner != own.owner && bar.height() >= kMinBorderedSize) {
                m_painter.fillRect(one->rect.translated(0, 1).intersected(bar), m_scene.palette.surface);
            }
        }
        bars.push_back(own);
    }
    m_barsAbove = std::move(bars);
}

int LanePainter::paintStandbys(LaneRow row, const QRect& rect) {
    const GroupLanes& lanes = m_scene.lanes.timeline()->lanes;
    int height = 0;
    for (const std::uint32_t index : m_scene.lanes.taskLanes(row.index)) {
        const PartitionLane& lane = lanes.partitions[index];
        if (lane.role == TaskRole::Active || index == row.index) {
            continue;
        }
        const LaneTracks& tracks = m_scene.lanes.tracks({LaneKind::Partition, index});
        for (std::size_t track = 0; track < tracks.count() && height + kStripe <= rect.height() / 3; ++track) {
            height += kStripe;
            const QRect line(rect.left(), rect.bottom() - height, rect.width(), kStripe);
            tracks.runs(track, m_scene.scale, 0, rightEdge(), m_runs);
            for (const PixelRun& run : m_runs) {
                if (const MemberIndex owner = lane.intervals[run.first].owner; owner != MemberIndex::None) {
                    m_painter.fillRect(barOf(run, line, kStripe - 1).translated(0, 1), ownerColour(m_scene, owner));
                }
            }
        }
    }
    return height;
}

void LanePainter::paintOwnership(LaneRow row, const PixelRun& run, const QRect& bar) {
    const GroupLanes& lanes = m_scene.lanes.timeline()->lanes;
    const OwnershipInterval& interval = lanes.partitions[row.index].intervals[run.first];
    const QColor owner = ownerColour(m_scene, interval.owner);
    if (run.isUrgent && (run.first != run.last || interval.ownership == Ownership::Unowned)) {
        if (run.first != run.last) {
            m_painter.fillRect(bar, m_scene.palette.error);
        } else {
            paintGap(m_painter, bar, m_scene.palette.error);
        }
        return;
    }
    switch (interval.ownership) {
        case Ownership::Owned: {
            paintBar(m_painter, bar, owner, interval.span.certainty, m_scene.palette);
            const QRect alive = paintSilent(bar, interval.owner, owner);
            if (alive.width() < 4 * kLabelRoom) {
                return;
            }
            if (m_isInBand) {
                m_band.addBar(interval.owner, alive);
            } else {
                paintLabel(alive,
                           {m_scene.lanes.memberName(interval.owner), m_scene.lanes.memberSuffix(interval.owner)},
                           owner);
            }
            return;
        }
        case Ownership::PendingRevocation:
            m_painter.fillRect(bar, m_scene.palette.blend(owner, 0.55));
            m_painter.fillRect(bar.left(), bar.bottom() - kStripe + 1, bar.width(), kStripe, m_scene.palette.warning);
            return;
        case Ownership::Unowned:
        case Ownership::Unknown:
            paintBar(m_painter, bar, m_scene.palette.muted, Certainty::Blind, m_scene.palette);
            return;
    }
}

void LanePainter::paintSigns(LaneRow row, const QRect& rect) {
    const int width = m_scene.frame.timeWidth();
    const auto timeOf = [](const LaneSign& sign) { return sign.timeMs; };
    const auto& marks = m_scene.lanes.timeline()->lanes.marks;
    std::vector<std::pair<QRect, QString>> labels;
    const auto labelMark = [&](const LaneSign& sign, int x) {
        const QString text = row == LaneRow() && !sign.isViolation ? markLabel(marks[sign.position]) : QString();
        if (text.isEmpty()) {
            return;
        }
        m_painter.setFont(m_scene.smallFont);
        QRect label(x + 2 * kSignWidth, rect.top(), m_painter.fontMetrics().horizontalAdvance(text) + 8,
                    m_painter.fontMetrics().height());
        if (label.right() > m_scene.frame.gutter + width) {
            label.moveRight(x - kSignWidth);
        }
        if (label.left() > (labels.empty() ? 0 : labels.back().first.right())) {
            labels.emplace_back(label, text);
        }
    };
    onePerPixel(m_scene.lanes.signs(row), m_scene.scale, 0, width, timeOf, [&](std::size_t at, int pixel) {
        const LaneSign& sign = m_scene.lanes.signs(row)[at];
        const bool isCommit = marks[sign.position].kind == LaneMark::Kind::Committed;
        const int x = m_scene.frame.gutter + pixel;
        if (isCommit && row.kind == LaneKind::Partition) {
            m_painter.fillRect(x, rect.top() + 1, kSignWidth, std::max(1, barHeight(rect) - 1), m_scene.palette.ok);
        } else if (isCommit && !isCalm(row)) {
            m_painter.fillRect(x, rect.bottom() - 2, 1, 2, m_scene.palette.muted);
        } else if (!isCommit) {
            labelMark(sign, x);
            m_painter.fillRect(x, rect.top(), kSignWidth, rect.height(), m_scene.palette.accent);
        }
    });
    onePerPixel(m_scene.lanes.errors(row), m_scene.scale, 0, width, timeOf, [&](std::size_t at, int pixel) {
        const int x = m_scene.frame.gutter + pixel;
        labelMark(m_scene.lanes.errors(row)[at], x);
        m_painter.fillRect(x, rect.top() + 1, kSignWidth, rect.height() - 2, m_scene.palette.error);
        m_painter.fillRect(x - 2, rect.top() + 1, kSignWidth * 3, 4, m_scene.palette.error);
    });
    for (const auto& [label, text] : labels) {
        m_painter.fillRect(label, m_scene.palette.surface);
        m_painter.setPen(m_scene.palette.text);
        m_painter.drawText(label, Qt::AlignCenter, text);
    }
}

}  // namespace brokerscope
