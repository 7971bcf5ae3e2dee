#include "ui/inspector/comparison_tree.h"

#include "ui/models/message/comparison_model.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/font_follower.h"

#include <QHeaderView>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr int kMeasuredRows = 100;

// The right value of a real difference stands out, and all other rows step back.
class ComparisonDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        return {QStyledItemDelegate::sizeHint(option, index).width(), rowHeight()};
    }

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override {
        QStyledItemDelegate::initStyleOption(option, index);
        const Palette& colours = Palette::of(option->palette);
        QColor colour = colours.text;
        if (!index.data(ComparisonModel::IsDifferenceRole).toBool()) {
            colour = colours.muted;
        } else if (index.column() == ComparisonModel::RightColumn) {
            colour = colours.warning;
            option->font.setWeight(QFont::DemiBold);
            option->fontMetrics = QFontMetrics(option->font);
        }
        option->palette.setColor(QPalette::Text, colour);
        option->palette.setColor(QPalette::HighlightedText, colour);
        option->textElideMode = index.column() == ComparisonModel::FieldColumn ? Qt::ElideMiddle : Qt::ElideRight;
        if (index.column() != ComparisonModel::FieldColumn && index.model()->hasChildren(index.siblingAtColumn(0))) {
            option->text.clear();  // drawRow() paints it across both columns
        }
    }
};

}  // namespace

ComparisonTree::ComparisonTree(ComparisonModel& model, QWidget* parent) : QTreeView(parent), m_model(model) {
    setModel(&model);
    setItemDelegate(new ComparisonDelegate(this));
    setAccessibleName(tr("Differences"));
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setAllColumnsShowFocus(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->setSectionsMovable(false);
    header()->setTextElideMode(Qt::ElideMiddle);
    followFont(*this, [this] {
        header()->setFixedHeight(headerHeight());
        fitColumns();
    });
    connect(&model, &QAbstractItemModel::modelReset, this, &ComparisonTree::expandGroups);
    connect(this, &QTreeView::expanded, this, &ComparisonTree::fitColumns);
}

void ComparisonTree::expandGroups() {
    {
        const QSignalBlocker blocker(this);  // the columns are fitted once
        scheduleDelayedItemsLayout();        // and the rows are laid out once
        for (int row = 0; row < m_model.rowCount(); ++row) {
            const QModelIndex index = m_model.index(row, ComparisonModel::FieldColumn);
            if (m_model.rowAt(index)->kind == ComparisonRow::Kind::Group) {
                setFirstColumnSpanned(row, {}, true);
                expand(index);
            }
        }
    }
    fitColumns();
}

void ComparisonTree::drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QTreeView::drawRow(painter, option, index);
    const ComparisonRow* row = m_model.rowAt(index);
    if (row == nullptr || row->kind != ComparisonRow::Kind::Expected) {
        return;
    }
    const QModelIndex kinds = index.siblingAtColumn(ComparisonModel::LeftColumn);
    QRect area = visualRect(kinds);
    area.setLeft(area.left() + style()->pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, this) + 1);
    area.setRight(viewport()->width());
    painter->setPen(Palette::of(palette()).muted);
    painter->drawText(area, Qt::AlignVCenter | Qt::TextSingleLine,
                      fontMetrics().elidedText(kinds.data().toString(), Qt::ElideRight, area.width()));
}

int ComparisonTree::wantedWidth(int column) const {
    QStyleOptionViewItem option;
    initViewItemOption(&option);
    int width = header()->sectionSizeHint(column);
    QModelIndex row = m_model.index(0, ComparisonModel::FieldColumn);
    for (int count = 0; count < kMeasuredRows && row.isValid(); ++count, row = indexBelow(row)) {
        if (m_model.rowAt(row)->kind != ComparisonRow::Kind::Group) {
            const int depth = row.parent().isValid() ? 2 : 1;
            const int indent = column == ComparisonModel::FieldColumn ? depth * indentation() : 0;
            width = std::max(width, indent + itemDelegate()->sizeHint(option, row.siblingAtColumn(column)).width());
        }
    }
    return width + Metrics::Spacing;
}

// Columns that need less than an equal share leave the rest to the others.
void ComparisonTree::fitColumns() {
    std::array<std::pair<int, int>, ComparisonModel::ColumnCount> columns;  // width, column
    int spare = viewport()->width();
    for (int column = 0; auto& entry : columns) {
        entry = {wantedWidth(column), column};
        spare -= entry.first;
        ++column;
    }
    std::ranges::sort(columns);
    int room = viewport()->width();
    for (int remaining = ComparisonModel::ColumnCount; const auto& [wanted, column] : columns) {
        const int width =
            spare > 0 ? wanted + spare / ComparisonModel::ColumnCount : std::min(wanted, room / remaining);
        setColumnWidth(column, width);
        room -= width;
        --remaining;
    }
}

void ComparisonTree::resizeEvent(QResizeEvent* event) {
    QTreeView::resizeEvent(event);
    fitColumns();
}

}  // namespace brokerscope
