#include "ui/pages/groups/timeline/fold_painter.h"

#include "ui/pages/groups/drawing/bar_painter.h"
#include "ui/pages/groups/drawing/timeline_colours.h"
#include "ui/pages/groups/timeline/member_rows.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/pages/groups/timeline/unread_lanes.h"
#include "ui/style/palette.h"

#include <QPainter>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kFoldNameInset = 18;
constexpr int kFoldGapShare = 7;  // of a row's height
constexpr int kMaxFoldGap = 5;
constexpr int kFailureTickWidth = 3;
constexpr int kMinMarkedLine = 3;
constexpr qreal kBandPauseStrength = 0.4;

// Line `at` of `count`, at least `minHeight` high.
QRect lineOf(const QRect& area, std::size_t at, std::size_t count, int minHeight = 1) {
    const auto edge = [&](std::size_t line) {
        return static_cast<int>(line * static_cast<std::size_t>(area.height()) / count);
    };
    const int height = std::min(area.height(), std::max(minHeight, edge(at + 1) - edge(at)));
    return {area.left(), area.top() + std::min(edge(at), area.height() - height), area.width(), height};
}

QRect withoutGap(const QRect& row) {
    const int gap = std::min(kMaxFoldGap, row.height() / kFoldGapShare);
    return row.adjusted(0, gap / 2, 0, (gap / 2) - gap);
}

std::size_t positionAtHeight(double height, std::size_t count) {
    return std::min(count - 1, static_cast<std::size_t>(std::max(0.0, height) * static_cast<double>(count)));
}

}  // namespace

FoldPainter::FoldPainter(QPainter& painter, const TimelineScene& scene)
    : m_painter(painter), m_scene(scene), m_rows(*scene.folded) {}

QRect FoldPainter::barsOf(const QRect& row) const {
    const QRect bars = withoutGap(row);
    const int right = std::min(m_scene.frame.timeWidth(), m_scene.scale.pixelOf(m_scene.nowMs) + 1);
    return {m_scene.frame.gutter, bars.top(), std::max(0, right), bars.height()};
}

QRect FoldPainter::stretchOf(std::int64_t fromMs, std::int64_t toMs, const QRect& line) const {
    const int from = m_scene.frame.gutter + m_scene.scale.pixelOf(fromMs);
    const int to = std::max(from + 1, m_scene.frame.gutter + m_scene.scale.pixelOf(toMs));
    const int left = std::max(from, line.left());
    return {left, line.top(), std::max(0, std::min(to, line.right() + 1) - left), line.height()};
}

void FoldPainter::paintSpans(std::span<const LaneSpan> spans, const QRect& line, const QColor& colour) const {
    const int gutter = m_scene.frame.gutter;
    eachStretch(spans, m_scene.scale, line.left() - gutter, line.right() + 1 - gutter, [&](int from, int to) {
        m_painter.fillRect(gutter + from, line.top(), to - from, line.height(), colour);
    });
}

void FoldPainter::paintName(LaneRow row, const QRect& rect, std::size_t count) const {
    const QFontMetrics metrics(m_scene.smallFont);
    const QString arrow = m_rows.isOpen(row) ? QStringLiteral("\u25be ") : QStringLiteral("\u25b8 ");
    const QString number = QStringLiteral(" (%1)").arg(count);
    const QRect room(kFoldNameInset, rect.top(), m_scene.frame.gutter - kFoldNameInset - 2,
                     std::min(rect.height(), 2 * metrics.height()));
    // The end of a name tells topics and stems apart.
    const QString name = metrics.elidedText(m_rows.nameOf(row, m_scene.zone), Qt::ElideLeft,
                                            room.width() - metrics.horizontalAdvance(arrow + number));
    m_painter.setFont(m_scene.smallFont);
    m_painter.setPen(m_scene.palette.text);
    m_painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter | int{Qt::TextSingleLine}, arrow + name + number);
}

void FoldPainter::paintStays(MemberIndex member, const QRect& line, const QColor& colour) const {
    paintSpans(m_scene.lanes.history(member).stays, line, colour);
}

void FoldPainter::paintSilences(MemberIndex member, const QRect& line) const {
    for (const MemberSilence& silence : silencesOf(m_scene, member)) {
        if (const QRect part = stretchOf(silence.fromMs, silence.toMs, line); !part.isEmpty()) {
            paintSilence(m_painter, part, foldHue(m_scene, member), m_scene.palette);
        }
    }
}

void FoldPainter::paintFailures(MemberIndex member, const QRect& line) const {
    for (const std::int64_t timeMs : m_scene.lanes.history(member).failuresMs) {
        if (const QRect tick = stretchOf(timeMs, timeMs, line); !tick.isEmpty()) {
            m_painter.fillRect(tick.left(), tick.top(), kFailureTickWidth, tick.height(), m_scene.palette.error);
        }
    }
}

void FoldPainter::paintFold(LaneRow row, const QRect& rect) const {
    const MemberFold& fold = *m_rows.foldOf(row);
    const std::size_t count = fold.byJoin.size();
    const QRect bars = barsOf(rect);
    const int split = std::clamp(m_scene.scale.pixelOf(fold.splitMs), 0, bars.width());
    const auto eachLine = [&](int minHeight, const auto& paint) {
        for (std::size_t at = 0; at < count; ++at) {
            const QRect line = lineOf(bars, at, count, minHeight);
            paint(MemberIndex{fold.byJoin[at]}, line.adjusted(0, 0, split - bars.width(), 0));
            paint(MemberIndex{fold.byDeparture[at]}, line.adjusted(split, 0, 0, 0));
        }
    };
    const QColor colour = memberBarColour(m_scene, MemberIndex{row.index});
    eachLine(1, [&](MemberIndex member, const QRect& line) { paintStays(member, line, colour); });
    eachLine(1, [&](MemberIndex member, const QRect& line) { paintSilences(member, line); });
    eachLine(kMinMarkedLine, [&](MemberIndex member, const QRect& line) {
        if (member == m_scene.pointedMember) {
            paintStays(member, line, foldHue(m_scene, member));
        }
        paintFailures(member, line);
    });
    paintName(row, rect, count);
}

void FoldPainter::paintGrowth(std::uint32_t partition, const QRect& line) const {
    for (const LaneProblem& problem : m_scene.statuses->problemsOf({LaneKind::Partition, partition})) {
        if (problem.kind == StatusKind::Warning) {
            m_painter.fillRect(stretchOf(problem.fromMs, problem.toMs, line), growthColour(m_scene.palette));
        }
    }
}

void FoldPainter::paintPartitions(std::span<const std::uint32_t> lanes, std::span<const UnreadLine> unread,
                                  const QRect& area) const {
    const Palette& palette = m_scene.palette;
    const auto& first = m_scene.lanes.timeline()->lanes.partitions[lanes.front()].intervals;
    const std::int64_t beginMs = first.empty() ? m_scene.lanes.timeline()->firstMs : first.front().span.fromMs;
    m_painter.fillRect(stretchOf(beginMs, kStillGoing, area), readColour(palette));
    if (m_scene.pointedMember != MemberIndex::None) {
        const auto& owned = m_scene.lanes.ownedBy(m_scene.pointedMember);
        for (std::size_t at = 0; at < lanes.size(); ++at) {
            if (const auto spans = owned.find(lanes[at]); spans != owned.end()) {
                paintSpans(spans->second, lineOf(area, at, lanes.size(), 2), foldHue(m_scene, m_scene.pointedMember));
            }
        }
    }
    if (m_scene.statuses != nullptr && !m_scene.statuses->problemsOf({.kind = LaneKind::PartitionsHeading}).empty()) {
        for (std::size_t at = 0; at < lanes.size(); ++at) {
            paintGrowth(lanes[at], lineOf(area, at, lanes.size(), 2));
        }
    }
    const QColor grey = palette.blend(palette.muted, kBandPauseStrength);
    for (std::size_t at = 0; at < unread.size(); ++at) {
        paintSpans(unread[at].harmless, lineOf(area, at, unread.size()), grey);
    }
    for (std::size_t at = 0; at < unread.size(); ++at) {
        paintSpans(unread[at].harmful, lineOf(area, at, unread.size(), 2), palette.error);
    }
}

void FoldPainter::paintTopic(LaneRow row, const QRect& rect) const {
    const TopicBand& band = *m_rows.bandOf(row);
    const QRect bars = barsOf(rect);
    paintPartitions(band.lanes, m_scene.unread.ofBand(m_rows, band), bars);
    if (const auto& selected = m_scene.selection.row; selected && selected->kind == LaneKind::Partition) {
        if (const auto lane = std::ranges::find(band.lanes, selected->index); lane != band.lanes.end()) {
            const auto at = static_cast<std::size_t>(lane - band.lanes.begin());
            m_painter.fillRect(lineOf(bars, at, band.lanes.size()), m_scene.palette.accent);
        }
    }
    paintName(row, rect, band.lanes.size());
}

void FoldPainter::paintPartition(LaneRow row, const QRect& rect) const {
    paintPartitions({&row.index, 1}, {&m_scene.unread.ofPartition(row.index), 1}, barsOf(rect));
}

LaneRow laneInFold(LaneRow row, const QRect& rect, int y, std::int64_t timeMs, const TimelineScene& scene) {
    const QRect bars = withoutGap(rect);
    const double height = (y - bars.top() + 0.5) / bars.height();
    if (row.kind == LaneKind::Fold) {
        const MemberFold& fold = *scene.folded->foldOf(row);
        const std::vector<std::uint32_t>& members = timeMs < fold.splitMs ? fold.byJoin : fold.byDeparture;
        const std::uint32_t member = members[positionAtHeight(height, members.size())];
        const bool isThere = lifeOf(scene.lanes.timeline()->lanes.members[member]).contains(timeMs);
        return isThere ? LaneRow{.kind = LaneKind::Member, .index = member} : row;
    }
    const std::vector<std::uint32_t>& lanes = scene.folded->bandOf(row)->lanes;
    const std::size_t middle = positionAtHeight(height, lanes.size());
    const std::size_t reach = lanes.size() / UnreadLanes::kMaxBandLines;
    const auto isHarmed = [&](std::size_t at) {
        const UnreadPeriod* period = unreadPeriodAt(scene.unread.track().unread(), PartitionIndex{lanes[at]}, timeMs);
        return period != nullptr && period->isHarmful;
    };
    std::size_t best = middle;
    for (std::size_t at = middle - std::min(middle, reach); at <= middle + reach && at < lanes.size(); ++at) {
        if (!isHarmed(best) && isHarmed(at)) {
            best = at;
        }
    }
    return {.kind = LaneKind::Partition, .index = lanes[best]};
}

}  // namespace brokerscope
