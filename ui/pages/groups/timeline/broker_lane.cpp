#include "ui/pages/groups/timeline/broker_lane.h"

#include "ui/models/base/value_format.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"

#include <QCoreApplication>
#include <QPainter>
#include <QRegion>

namespace brokerscope {
namespace {

constexpr int kMinBrokerBar = 3;
constexpr int kBrokerBarInset = 5;
constexpr int kCaptionRoom = 6;
constexpr qreal kBrokerBandStrength = 0.14;

}  // namespace

void paintBrokerBands(const TimeAxis& axis, std::span<const InvestigationEvent> events, std::int64_t nowMs) {
    const QColor colour = axis.palette().blend(axis.palette().muted, kBrokerBandStrength);
    for (const InvestigationEvent& event : events) {
        axis.painter().fillRect(
            axis.stretch(event.fromMs, std::min(event.toMs, nowMs), axis.frame().timeArea(), kMinBrokerBar), colour);
    }
}

void paintBrokerLane(const TimeAxis& axis, std::span<const InvestigationEvent> events, std::int64_t nowMs) {
    QPainter& painter = axis.painter();
    const QRect lane = axis.frame().brokers();
    axis.paintName(lane, QCoreApplication::translate("Timeline", "Brokers"));
    std::vector<std::pair<QRect, const InvestigationEvent*>> bars;
    QRegion taken;
    for (const InvestigationEvent& event : events) {
        const QRect bar = axis.stretch(event.fromMs, std::min(event.toMs, nowMs), lane, kMinBrokerBar);
        if (!bar.isEmpty()) {
            painter.fillRect(bar.adjusted(0, kBrokerBarInset, 0, -kBrokerBarInset), axis.palette().muted);
            bars.emplace_back(bar, &event);
            taken += bar;
        }
    }
    // The longest events get the room for their captions first.
    std::ranges::stable_sort(bars, std::greater(), [](const auto& bar) { return bar.first.width(); });
    const QFontMetrics metrics(smallFont());
    painter.setPen(axis.palette().text);
    for (const auto& [bar, event] : bars) {
        const QString caption = visibleText(QString::fromStdString(event->caption));
        const int width = metrics.horizontalAdvance(caption) + (2 * kCaptionRoom);
        for (const int left : {bar.right() + 1, bar.left() - width}) {
            const QRect label(left, lane.top(), width, lane.height());
            if (lane.contains(label) && !taken.intersects(label)) {
                painter.fillRect(label, axis.palette().surface);
                painter.drawText(label, Qt::AlignCenter, caption);
                taken += label;
                break;
            }
        }
    }
}

QString brokerEventsAt(std::span<const InvestigationEvent> events, const TimeScale& scale, int pixel) {
    QStringList lines;
    for (const InvestigationEvent& event : events) {
        if (pixel >= scale.pixelOf(event.fromMs) - kMinBrokerBar &&
            pixel <= scale.pixelOf(event.toMs) + kMinBrokerBar) {
            lines.append(QString::fromStdString(event.message));
        }
    }
    return lines.join(u'\n');
}

}  // namespace brokerscope
