#include "ui/pages/groups/timeline/rebalance_flags.h"

#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/style/palette.h"

#include <QFontMetrics>
#include <QPainter>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kFlagPadding = 5;
constexpr int kFlagGap = 3;
constexpr int kMinFlagLetters = 15;

// One flag for each stretch of `minWidth`, at its first rebalance; without width and text yet.
std::vector<RebalanceFlag> groupFlags(const TimelineScene& scene, int minWidth) {
    const RebalanceList& all = scene.lanes.timeline()->rebalances;
    const QRect area = scene.frame.flags().adjusted(0, 3, 0, -2);
    const auto placeOf = [&](const Rebalance& one) {
        return std::clamp(scene.scale.pixelOf(one.span.fromMs), 0, std::max(0, area.width() - minWidth));
    };
    const auto end = all.begin() + rebalanceBefore(all, scene.scale.toMs()) + 1;
    auto at = std::partition_point(all.begin(), end,
                                   [&](const Rebalance& one) { return one.span.toMs < scene.scale.fromMs(); });
    std::vector<RebalanceFlag> flags;
    while (at != end) {
        const int left = placeOf(*at);
        const auto next =
            std::partition_point(at, end, [&](const Rebalance& one) { return placeOf(one) < left + minWidth; });
        flags.push_back({QRect(area.left() + left, area.top(), 0, area.height()),
                         static_cast<std::size_t>(at - all.begin()),
                         static_cast<std::size_t>(next - all.begin()) - 1,
                         {}});
        at = next;
    }
    return flags;
}

}  // namespace

std::vector<RebalanceFlag> layoutFlags(const TimelineScene& scene) {
    const QFontMetrics metrics(scene.smallFont);
    std::vector<RebalanceFlag> flags = groupFlags(scene, kMinFlagLetters * metrics.averageCharWidth());
    for (std::size_t i = 0; i < flags.size(); ++i) {
        RebalanceFlag& flag = flags[i];
        const bool isLast = i + 1 == flags.size();
        const int right = isLast ? scene.frame.flags().right() : flags[i + 1].rect.left() - kFlagGap;
        const int room = right - flag.rect.left() - 2 * kFlagPadding;
        const QStringList texts = scene.words.flag ? scene.words.flag(flag.first, flag.last) : QStringList{{}};
        const auto fitting =
            std::ranges::find_if(texts, [&](const QString& text) { return metrics.horizontalAdvance(text) <= room; });
        flag.text = fitting != texts.end() ? *fitting : metrics.elidedText(texts.back(), Qt::ElideRight, room);
        flag.rect.setWidth(metrics.horizontalAdvance(flag.text) + 2 * kFlagPadding);
        // One that had to give way to the edge stays over its moment, however short its text is.
        const int moment =
            scene.frame.gutter + scene.scale.pixelOf(scene.lanes.timeline()->rebalances[flag.first].span.fromMs);
        flag.rect.moveLeft(std::max(flag.rect.left(), std::min(moment, right - flag.rect.width())));
    }
    return flags;
}

void paintFlags(QPainter& painter, const TimelineScene& scene) {
    const RebalanceList& all = scene.lanes.timeline()->rebalances;
    const QRect area = scene.frame.flags();
    const auto timeOf = [](const Rebalance& one) { return one.span.fromMs; };
    onePerPixel(all, scene.scale, 0, area.width(), timeOf, [&](std::size_t, int pixel) {
        painter.fillRect(area.left() + pixel, area.center().y(), 1, area.height() / 2 + kFlagGap, scene.palette.muted);
    });
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(scene.smallFont);
    for (const RebalanceFlag& flag : layoutFlags(scene)) {
        const bool isSelected =
            scene.selection.rebalance >= all[flag.first].number && scene.selection.rebalance <= all[flag.last].number;
        painter.setPen(isSelected ? scene.palette.accent : scene.palette.frame);
        painter.setBrush(isSelected ? scene.palette.accent : scene.palette.surface);
        painter.drawRoundedRect(QRectF(flag.rect).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
        painter.setPen(isSelected ? scene.palette.onAccent : scene.palette.text);
        painter.drawText(flag.rect, Qt::AlignCenter, flag.text);
    }
    painter.restore();
}

}  // namespace brokerscope
