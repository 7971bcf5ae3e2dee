#include "ui/inspector/comparison_tree.h"

#include "ui/models/message/comparison_model.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/behaviour/font_follower.h"

#include <QHeaderView>
#include <QPainter>
#include <QRegularExpression>
#include <QStyledItemDelegate>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr int kMeasuredRows = 100;
constexpr int kMaxCellLines = 3;

int indentOf(const QTreeView& tree, const QModelIndex& cell) {
    const int depth = cell.parent().isValid() ? 2 : 1;
    return cell.column() == ComparisonModel::FieldColumn ? depth * tree.indentation() : 0;
}

// Lets "min.insync.replicas", "DEFAULT_CONFIG" and "TopicId" wrap between their words, and long numbers anywhere.
QString withBreaks(QString text) {
    static const QRegularExpression kBreak(QStringLiteral("(?<=[a-z])(?=[A-Z])|(?<=[a-zA-Z][._])(?=[a-zA-Z])"));
    static const QRegularExpression kLongNumber(QStringLiteral("([0-9]{12})(?=[0-9])"));
    return text.replace(kBreak, QStringLiteral("\u200b")).replace(kLongNumber, QStringLiteral("\\1\u200b"));
}

// The right value of a real difference stands out, and all other rows step back. What a column has no room for wraps.
class ComparisonDelegate : public QStyledItemDelegate {
public:
    explicit ComparisonDelegate(QTreeView& tree) : QStyledItemDelegate(&tree), m_tree(tree) {}

    // The width is that of one line.
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        QStyleOptionViewItem cell = option;
        initStyleOption(&cell, index);
        const QFontMetrics& metrics = cell.fontMetrics;
        const int margins = 2 * (m_tree.style()->pixelMetric(QStyle::PM_FocusFrameHMargin, nullptr, &m_tree) + 1);
        const QSize line(metrics.horizontalAdvance(cell.text) + margins, rowHeight());
        const int width = m_tree.columnWidth(index.column()) - indentOf(m_tree, index);
        if (line.width() <= width || m_tree.isFirstColumnSpanned(index.row(), index.parent())) {
            return line;
        }
        const int wrapped = metrics.boundingRect({0, 0, width - margins, 0}, Qt::TextWordWrap, cell.text).height();
        return line + QSize(0, std::min(wrapped, kMaxCellLines * metrics.lineSpacing()) - metrics.height());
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
        option->text = withBreaks(option->text);
        if (index.column() != ComparisonModel::FieldColumn && index.model()->hasChildren(index.siblingAtColumn(0))) {
            option->text.clear();  // drawRow() paints it across both columns
        }
    }

private:
    const QTreeView& m_tree;
};

class TintedHeader : public QHeaderView {
public:
    TintedHeader(const std::array<std::optional<int>, 2>& tints, QWidget* parent)
        : QHeaderView(Qt::Horizontal, parent), m_tints(tints) {
        setStretchLastSection(true);
        setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    }

protected:
    void paintSection(QPainter* painter, const QRect& area, int column) const override {
        constexpr int kLineHeight = 3;
        painter->save();
        QHeaderView::paintSection(painter, area, column);
        painter->restore();
        const std::optional<int> tint = m_tints[column == ComparisonModel::RightColumn ? 1 : 0];
        if (tint && column != ComparisonModel::FieldColumn) {
            painter->fillRect(area.adjusted(0, area.height() - kLineHeight, -1, 0),
                              Palette::of(palette()).tintFor(*tint));
        }
    }

private:
    const std::array<std::optional<int>, 2>& m_tints;
};

}  // namespace

ComparisonTree::ComparisonTree(ComparisonModel& model, QWidget* parent) : QTreeView(parent), m_model(model) {
    setHeader(new TintedHeader(m_tints, this));
    setModel(&model);
    setItemDelegate(new ComparisonDelegate(*this));
    setAccessibleName(tr("Differences"));
    setFrameShape(QFrame::NoFrame);
    setWordWrap(true);
    setAllColumnsShowFocus(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    header()->setSectionsMovable(false);
    followFont(*this, [this] {
        header()->setFixedHeight(headerHeight());
        fitColumns();
    });
    connect(&model, &QAbstractItemModel::modelReset, this, &ComparisonTree::expandGroups);
    connect(header(), &QHeaderView::sectionResized, this, [this] { scheduleDelayedItemsLayout(); });
    connect(this, &QTreeView::expanded, this, &ComparisonTree::fitColumns);
}

void ComparisonTree::setTints(std::optional<int> left, std::optional<int> right) {
    m_tints = {left, right};
    header()->viewport()->update();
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
    int width = std::min(header()->sectionSizeHint(column), viewport()->width() / ComparisonModel::ColumnCount);
    QModelIndex row = m_model.index(0, ComparisonModel::FieldColumn);
    for (int count = 0; count < kMeasuredRows && row.isValid(); ++count, row = indexBelow(row)) {
        if (m_model.rowAt(row)->kind != ComparisonRow::Kind::Group) {
            const QModelIndex cell = row.siblingAtColumn(column);
            width = std::max(width, indentOf(*this, cell) + itemDelegate()->sizeHint(option, cell).width());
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
