#include "ui/widgets/plain_table.h"

#include "ui/style/metrics.h"
#include "ui/widgets/font_follower.h"
#include "ui/widgets/kept_sizes.h"
#include "ui/widgets/line_delegate.h"

#include <QHeaderView>
#include <QScrollBar>
#include <QTimer>

#include <algorithm>
#include <vector>

namespace brokerscope {

namespace {

// At its end a QTableView shows the last row whole and cuts the first. Here a row begins at the top wherever one is.
class WholeRowTable : public QTableView {
public:
    using QTableView::QTableView;

protected:
    void scrollContentsBy(int dx, int dy) override {
        QTableView::scrollContentsBy(dx, dy);
        alignRows();
    }
    void updateGeometries() override {
        QTableView::updateGeometries();
        alignRows();
    }

private:
    void alignRows() {
        const int before = verticalHeader()->offset();
        verticalHeader()->setOffsetToSectionPosition(verticalScrollBar()->value());
        if (verticalHeader()->offset() != before) {
            viewport()->update();
        }
    }
};

}  // namespace

QTableView* makePlainTable(QAbstractItemModel& model, const QString& accessibleName, QWidget* parent,
                           DraggedWidths widths) {
    auto* table = new WholeRowTable(parent);
    table->setModel(&model);
    table->setItemDelegate(new LineDelegate(table));
    table->setAccessibleName(accessibleName);
    table->setSelectionBehavior(QAbstractItemView::SelectRows);
    table->setSelectionMode(QAbstractItemView::SingleSelection);
    table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table->setShowGrid(false);
    table->setWordWrap(false);
    table->setTabKeyNavigation(false);
    table->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    table->verticalHeader()->hide();
    table->horizontalHeader()->setStretchLastSection(true);
    table->horizontalHeader()->setHighlightSections(false);
    table->horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    followFont(*table, [table] {
        table->verticalHeader()->setMinimumSectionSize(rowHeight());
        table->verticalHeader()->setDefaultSectionSize(rowHeight());
        table->horizontalHeader()->setFixedHeight(headerHeight());
    });
    if (widths == DraggedWidths::Kept) {
        keepColumnWidths(*table);
    }
    return table;
}

void growColumns(QTableView& table) {
    constexpr int kMostLetters = 40;
    QHeaderView* const header = table.horizontalHeader();
    // Not 0, for the rows in view: of a table that is hidden Qt would measure them all.
    constexpr int kMostRows = 50;
    header->setResizeContentsPrecision(kMostRows);
    auto* const soon = new QTimer(&table);
    soon->setSingleShot(true);
    QObject::connect(soon, &QTimer::timeout, &table, [&table, header, given = std::vector<int>()]() mutable {
        given.resize(static_cast<std::size_t>(header->count()));
        const int most = kMostLetters * table.fontMetrics().averageCharWidth();
        for (int column = 0; column < header->count(); ++column) {
            int& width = given[static_cast<std::size_t>(column)];
            if (width == 0 || width == table.columnWidth(column)) {
                const int cells = static_cast<QAbstractItemView&>(table).sizeHintForColumn(column) + Metrics::Spacing;
                width = std::max({width, header->sectionSizeHint(column), std::min(cells, most)});
                table.setColumnWidth(column, width);
            }
        }
    });
    const auto later = [soon] { soon->start(); };
    QObject::connect(table.model(), &QAbstractItemModel::modelReset, soon, later);
    QObject::connect(table.model(), &QAbstractItemModel::rowsInserted, soon, later);
    QObject::connect(table.model(), &QAbstractItemModel::dataChanged, soon, later);
    QObject::connect(table.model(), &QAbstractItemModel::headerDataChanged, soon, later);
    QObject::connect(table.verticalScrollBar(), &QScrollBar::valueChanged, soon, later);
    followFont(table, later);
}

}  // namespace brokerscope
