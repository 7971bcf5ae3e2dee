#include "ui/pages/topics/overview/partition_bars.h"

#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/accessible_steps.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace brokerscope {
namespace {

constexpr int kBarsHeight = 112;
constexpr int kScaleWidth = 84;
constexpr int kMaxScaleLines = 3;
constexpr qreal kMaxColumnWidth = 48;
constexpr qreal kBarShare = 0.78;  // of its column
constexpr int kPartitionLabelWidth = 44;
constexpr int kMinBarHeight = 2;
constexpr double kScaleBase = 10;

}  // namespace

PartitionBars::PartitionBars(QWidget* parent) : QWidget(parent) {
    setAccessibleName(tr("Size of each partition"));
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setCursor(Qt::PointingHandCursor);
    enableSpokenSteps(*this);
}

QSize PartitionBars::sizeHint() const {
    return {0, scaledToFont(kBarsHeight)};
}

void PartitionBars::setBars(std::vector<Bar> bars, Unit unit) {
    m_bars = std::move(bars);
    m_unit = unit;
    std::vector<double> exponents;
    for (const Bar& bar : m_bars) {
        if (bar.size > 0) {
            exponents.push_back(std::log10(bar.size));
        }
    }
    m_lowExponent = 0;
    m_highExponent = 1;
    if (!exponents.empty()) {
        m_lowExponent = std::max(static_cast<int>(std::ceil(std::ranges::min(exponents))) - 1, 0);
        m_highExponent = std::max(static_cast<int>(std::ceil(std::ranges::max(exponents))), m_lowExponent + 1);
    }
    update();
}

void PartitionBars::select(std::optional<std::int32_t> partition) {
    if (std::exchange(m_selected, partition) == partition) {
        return;
    }
    const auto bar = std::ranges::find(m_bars, partition.value_or(-1), &Bar::partition);
    speakStep(*this, bar != m_bars.end() ? describe(*bar) : QString());
    update();
    Q_EMIT selectionChanged();
}

QRectF PartitionBars::plot() const {
    const int line = QFontMetrics(smallFont()).height();
    return rect().adjusted(scaledToFont(kScaleWidth), line / 2, -Metrics::Margin, -line - kMinBarHeight);
}

QRectF PartitionBars::columnOf(std::size_t bar) const {
    const QRectF area = plot();
    const qreal width = std::min(area.width() / static_cast<qreal>(m_bars.size()), kMaxColumnWidth);
    return {area.left() + (static_cast<qreal>(bar) * width), 0, width, static_cast<qreal>(height())};
}

qreal PartitionBars::topOf(double size) const {
    const double share = (std::log10(std::max(size, 1.0)) - m_lowExponent) / (m_highExponent - m_lowExponent);
    return plot().bottom() - (std::max(share, 0.0) * plot().height());
}

const PartitionBars::Bar* PartitionBars::barAt(const QPointF& position) const {
    for (std::size_t index = 0; index < m_bars.size(); ++index) {
        if (columnOf(index).contains(position)) {
            return &m_bars[index];
        }
    }
    return nullptr;
}

QString PartitionBars::sizeText(std::int64_t size) const {
    return m_unit == Unit::Bytes ? bytesCountText(static_cast<std::uint64_t>(size)) : grouped(size);
}

QString PartitionBars::describe(const Bar& bar) const {
    QString size = tr("size unknown");
    if (bar.size >= 0) {
        size = m_unit == Unit::Bytes ? sizeText(bar.size) : tr("%1 offsets").arg(sizeText(bar.size));
    }
    QStringList lines{tr("Partition %1: %2").arg(bar.partition).arg(size)};
    if (bar.blocked > 0) {
        lines.append(tr("%1 behind an open transaction").arg(sizeText(bar.blocked)));
    }
    if (!bar.details.isEmpty()) {
        lines.append(bar.details);
    }
    return lines.join(u'\n');
}

bool PartitionBars::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) {
        return QWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    const Bar* bar = barAt(help->pos());
    QToolTip::showText(help->globalPos(), bar != nullptr ? describe(*bar) : QString(), this);
    return true;
}

void PartitionBars::paintScale(QPainter& painter) const {
    const Palette& colours = Palette::of(palette());
    const QRectF area = plot();
    const int step = (m_highExponent - m_lowExponent + kMaxScaleLines) / kMaxScaleLines;
    for (int exponent = m_highExponent; exponent >= m_lowExponent; exponent -= step) {
        const double size = std::pow(kScaleBase, exponent);
        const qreal y = std::round(topOf(size));
        painter.setPen(colours.border);
        painter.drawLine(QPointF(area.left(), y), QPointF(area.right(), y));
        painter.setPen(colours.muted);
        painter.drawText(QRectF(0, y - height(), area.left() - Metrics::Spacing, 2 * height()),
                         Qt::AlignRight | Qt::AlignVCenter, sizeText(std::llround(size)));
    }
}

void PartitionBars::paintBar(QPainter& painter, std::size_t index) const {
    const Palette& colours = Palette::of(palette());
    const Bar& bar = m_bars[index];
    const QRectF column = columnOf(index);
    const qreal bottom = plot().bottom();
    if (bar.partition == m_selected) {
        painter.fillRect(column, colours.selection);
    }
    const qreal width = std::max(column.width() * kBarShare, 1.0);
    const qreal left = column.center().x() - (width / 2);
    if (bar.size > 0) {
        const qreal top = std::min(topOf(static_cast<double>(bar.size)), bottom - kMinBarHeight);
        painter.fillRect(QRectF(left, top, width, bottom - top), colours.tintFor(0));
        if (bar.blocked > 0) {
            const qreal height = topOf(static_cast<double>(bar.size - bar.blocked)) - top;
            painter.fillRect(QRectF(left, top, width, std::max<qreal>(height, kMinBarHeight)), colours.error);
        }
    }
    painter.setPen(colours.muted);
    if (bar.size < 0) {
        painter.drawText(QRectF(column.left(), 0, column.width(), bottom), Qt::AlignHCenter | Qt::AlignBottom,
                         QStringLiteral("?"));
    }
    // Files may have any of the partitions, so each gets its number where there is room.
    constexpr std::size_t kLabelStep = 5;
    const int labelWidth = scaledToFont(kPartitionLabelWidth);
    auto step = static_cast<std::size_t>(std::ceil(labelWidth / std::max(column.width(), 0.01)));
    if (step > 1) {
        step = (step + kLabelStep - 1) / kLabelStep * kLabelStep;
    }
    if (index % step == 0) {
        painter.drawText(QRectF(column.center().x() - labelWidth, bottom, 2 * labelWidth, height() - bottom),
                         Qt::AlignCenter, QString::number(bar.partition));
    }
}

void PartitionBars::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    painter.setFont(smallFont());
    if (std::ranges::any_of(m_bars, [](const Bar& bar) { return bar.size > 0; })) {
        paintScale(painter);
    }
    for (std::size_t index = 0; index < m_bars.size(); ++index) {
        paintBar(painter, index);
    }
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        painter.setPen(Palette::of(palette()).accent);
        painter.drawRect(rect().adjusted(0, 0, -1, -1));
    }
}

void PartitionBars::mousePressEvent(QMouseEvent* event) {
    const Bar* bar = barAt(event->position());
    select(bar != nullptr && bar->partition != m_selected ? std::optional(bar->partition) : std::nullopt);
}

void PartitionBars::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && m_selected) {
        select(std::nullopt);
        return;
    }
    if (m_bars.empty() || (event->key() != Qt::Key_Left && event->key() != Qt::Key_Right)) {
        QWidget::keyPressEvent(event);
        return;
    }
    std::ptrdiff_t next = 0;
    if (m_selected) {
        next = std::ranges::find(m_bars, *m_selected, &Bar::partition) - m_bars.begin();
        next += event->key() == Qt::Key_Left ? -1 : 1;
    }
    select(m_bars[static_cast<std::size_t>(std::clamp<std::ptrdiff_t>(next, 0, std::ssize(m_bars) - 1))].partition);
}

}  // namespace brokerscope
