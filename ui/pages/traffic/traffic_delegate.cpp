#include "ui/pages/traffic/traffic_delegate.h"

#include "core/exchange/summary/experiment.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/status_kind.h"

#include <QPainter>
#include <QTableView>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kConnectionLine = 1;  // pixels
constexpr int kPairLine = 4;

// What has no answer was in flight for the moment of its sending: nothing tells how long it was waited for.
bool wereInFlightTogether(const ExchangeTimes& one, const ExchangeTimes& other) {
    return one.sentNs >= 0 && other.sentNs >= 0 && one.sentNs < std::max(other.lastByteNs, other.sentNs + 1) &&
           other.sentNs < std::max(one.lastByteNs, one.sentNs + 1);
}

}  // namespace

TrafficDelegate::TrafficDelegate(const SchemaRegistry& registry, const TrafficModel& model, QTableView& table)
    : LineDelegate(&table), m_registry(registry), m_model(model), m_table(table) {
    connect(table.selectionModel(), &QItemSelectionModel::currentRowChanged, table.viewport(),
            qOverload<>(&QWidget::update));
}

void TrafficDelegate::setRules(const std::vector<ColourRule>& rules) {
    m_rules = rules;
    m_last.reset();
    m_table.viewport()->update();
}

std::optional<int> TrafficDelegate::tintOf(const std::shared_ptr<const Exchange>& exchange) const {
    if (m_last.lock() != exchange) {
        const auto rule = std::ranges::find_if(m_rules, [&](const ColourRule& one) {
            return one.filter.matches(m_registry, *exchange, {}, m_model.frameOf(*exchange));
        });
        m_last = exchange;
        m_lastTint = rule == m_rules.end() ? std::nullopt : std::optional(rule->tint);
    }
    return m_lastTint;
}

int TrafficDelegate::foldArrowWidth() {
    return rowHeight();
}

// Each cell paints its part of one line across the table.
void TrafficDelegate::paintDivider(QPainter& painter, const QStyleOptionViewItem& option, const TrafficRun& run) const {
    const Palette& palette = Palette::of(option.palette);
    painter.save();
    painter.setClipRect(option.rect, Qt::IntersectClip);
    painter.fillRect(option.rect,
                     option.state.testFlag(QStyle::State_Selected) ? palette.selection : palette.alternate);
    QRect line(0, option.rect.top(), foldArrowWidth(), option.rect.height());
    const QSize arrow(Metrics::IconSize, Metrics::IconSize);
    icon(run.isFolded ? QStringLiteral("chevron-right") : QStringLiteral("chevron-down"))
        .paint(&painter, QStyle::alignedRect(Qt::LeftToRight, Qt::AlignCenter, arrow, line));
    line.moveLeft(line.width());
    line.setRight(m_table.viewport()->width() - Metrics::Spacing);
    QFont font = smallFont();
    font.setWeight(QFont::DemiBold);
    painter.setFont(font);
    painter.setPen(palette.muted);
    painter.drawText(line, Qt::AlignVCenter, QFontMetrics(font).elidedText(run.title(), Qt::ElideMiddle, line.width()));
    painter.restore();
}

void TrafficDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const Palette& palette = Palette::of(option.palette);
    const auto exchange = m_model.exchange(index);
    if (exchange == nullptr) {
        paintDivider(*painter, option, *m_model.runAt(index));
        return;
    }
    if (const auto tint = tintOf(exchange)) {
        painter->fillRect(option.rect, palette.tintFill(*tint));
    }
    LineDelegate::paint(painter, option, index);
    const auto chosen = m_model.exchange(m_table.currentIndex());
    if (option.rect.left() <= 0 && chosen != nullptr && chosen->connection == exchange->connection) {
        const bool isPair = chosen == exchange || wereInFlightTogether(chosen->times, exchange->times);
        painter->fillRect(0, option.rect.top(), isPair ? kPairLine : kConnectionLine, option.rect.height(),
                          palette.accent);
    }
    const auto above = m_model.isGrouped() ? m_model.exchange(index.siblingAtRow(index.row() - 1)) : nullptr;
    if (above != nullptr && above->connection != exchange->connection) {
        painter->fillRect(QRect(option.rect.topLeft(), option.rect.topRight()), palette.frame);
    }
}

void TrafficDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    QStyledItemDelegate::initStyleOption(option, index);
    const Palette& palette = Palette::of(option->palette);
    QColor colour = palette.text;
    const auto exchange = m_model.exchange(index);
    if (exchange == nullptr) {
        return;
    }
    if (index.column() == TrafficModel::ApiColumn && exchange->apiVersion &&
        m_table.isColumnHidden(TrafficModel::VersionColumn)) {
        option->text += QStringLiteral(" v%1").arg(*exchange->apiVersion);
    }
    option->font.setItalic(index.column() == TrafficModel::ClientIdColumn && isExperiment(*exchange));
    const bool isErrorInInfo =
        index.column() == TrafficModel::SummaryColumn && m_table.isColumnHidden(TrafficModel::ErrorColumn);
    if (isErrorInInfo) {
        option->text = displayText(index.data(Qt::AccessibleTextRole), option->locale);
    }
    if ((isErrorInInfo || index.column() == TrafficModel::ErrorColumn) &&
        index.data(TrafficModel::ProblemRole).toBool()) {
        colour = statusColour(palette, static_cast<StatusKind>(index.data(TrafficModel::OutcomeRole).toInt()));
    } else if (index.data(TrafficModel::InternalRole).toBool()) {
        colour = palette.muted;
    }
    option->palette.setColor(QPalette::Text, colour);
    option->palette.setColor(QPalette::HighlightedText, colour);
    option->textElideMode = Qt::ElideRight;
    if (index.column() == TrafficModel::SummaryColumn && index.data(TrafficModel::PinnedRole).toBool()) {
        option->features |= QStyleOptionViewItem::HasDecoration;
        option->icon = icon(QStringLiteral("pin"));
    }
}

}  // namespace brokerscope
