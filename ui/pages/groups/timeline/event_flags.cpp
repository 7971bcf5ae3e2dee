#include "ui/pages/groups/timeline/event_flags.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/groups/drawing/timeline_colours.h"
#include "ui/pages/groups/timeline/time_axis.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"

#include <QPainter>

#include <algorithm>
#include <map>

namespace brokerscope {
namespace {

constexpr int kFlagBarHeight = 4;
constexpr int kMinFlagBarWidth = 3;
constexpr int kFlagGap = 8;
constexpr int kFlagReach = 3;  // pixels beside a bar that still belong to it

bool isWarningEvent(const InvestigationEvent& event) {
    return event.severity != Severity::Note || event.cost.isHarmful;
}

// A label begins with its bar, or else ends with it.
void placeLabels(std::vector<EventFlag>& flags, const QRect& area) {
    const QFontMetrics metrics(smallFont());
    std::map<std::string_view, int> widths;
    std::vector<QRect> taken;
    for (EventFlag& flag : flags) {
        const auto [width, isNew] = widths.try_emplace(flag.event->caption);
        if (isNew) {
            width->second = metrics.horizontalAdvance(visibleText(QString::fromStdString(flag.event->caption)));
        }
        for (const int left : {flag.bar.left(), std::max(area.left(), flag.bar.right() - width->second)}) {
            const QRect label(std::min(left, area.right() - width->second), area.top(), width->second + 1,
                              flag.bar.top() - area.top());
            if (std::ranges::none_of(taken, [&label](const QRect& other) { return other.intersects(label); })) {
                flag.label = label;
                taken.push_back(label.adjusted(-kFlagGap, 0, kFlagGap, 0));
                break;
            }
        }
    }
}

}  // namespace

std::vector<EventFlag> layOutFlags(std::span<const InvestigationEvent> events, const TimelineFrame& frame,
                                   const TimeScale& scale, std::int64_t nowMs) {
    const QRect area = frame.flags();
    const std::int64_t fromMs = scale.fromMs();
    const std::int64_t toMs = scale.toMs();
    std::vector<EventFlag> flags;
    for (const InvestigationEvent& event : events) {
        const bool hasFlag =
            !event.caption.empty() && !event.group.empty() && (!event.isTransient || event.needsAttention);
        if (!hasFlag || event.fromMs > toMs || std::min(event.toMs, nowMs) < fromMs) {
            continue;
        }
        const int left = std::max(0, scale.pixelOf(event.fromMs));
        const int right = std::min(area.width(), scale.pixelOf(std::min(event.toMs, nowMs)) + 1);
        const QRect bar(area.left() + left, area.bottom() - kFlagBarHeight, std::max(kMinFlagBarWidth, right - left),
                        kFlagBarHeight);
        flags.push_back({.event = &event, .bar = bar, .label = {}});
    }
    std::ranges::stable_sort(flags, std::greater(), [](const EventFlag& flag) {
        return std::pair(isWarningEvent(*flag.event), flag.event->cost.partitionMs.value);
    });
    // Of those that begin in one pixel column and are no longer, only the most important can be seen.
    std::vector<int> widest(static_cast<std::size_t>(area.width()) + 1);
    std::vector<EventFlag> visible;
    for (const EventFlag& flag : flags) {
        int& width = widest[static_cast<std::size_t>(std::min(area.width(), flag.bar.left() - area.left()))];
        if (flag.bar.width() > width) {
            width = flag.bar.width();
            visible.push_back(flag);
        }
    }
    placeLabels(visible, area);
    return visible;
}

void paintFlags(const TimeAxis& axis, std::span<const EventFlag> flags) {
    QPainter& painter = axis.painter();
    const Palette& palette = axis.palette();
    painter.setFont(smallFont());
    for (std::size_t at = flags.size(); at-- > 0;) {
        const EventFlag& flag = flags[at];
        const bool isWarning = isWarningEvent(*flag.event);
        painter.fillRect(flag.bar, isWarning ? palette.error : pauseColour(palette));
        if (!flag.label.isEmpty()) {
            painter.setPen(isWarning ? palette.error : palette.text);
            painter.drawText(flag.label, Qt::AlignLeft | Qt::AlignVCenter | int{Qt::TextSingleLine},
                             visibleText(QString::fromStdString(flag.event->caption)));
        }
    }
}

const InvestigationEvent* flagAt(std::span<const EventFlag> flags, const TimelineFrame& frame, QPoint point) {
    if (!frame.flags().contains(point)) {
        return nullptr;
    }
    auto flag = std::ranges::find_if(flags, [point](const EventFlag& one) { return one.label.contains(point); });
    if (flag == flags.end()) {
        flag = std::ranges::find_if(flags, [x = point.x()](const EventFlag& one) {
            return x >= one.bar.left() - kFlagReach && x <= one.bar.right() + kFlagReach;
        });
    }
    return flag != flags.end() ? flag->event : nullptr;
}

}  // namespace brokerscope
