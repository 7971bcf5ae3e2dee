#include "ui/widgets/tables/plain_table.h"

#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/tables/line_delegate.h"

#include <QHeaderView>
#include <QScrollBar>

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

constexpr const char* kCompactRowsProperty = "compactRows";

void fitTableRows(QTableView& table) {
    constexpr int kCompactSaving = 3;  // pixels
    const int height = rowHeight() - (table.property(kCompactRowsProperty).toBool() ? kCompactSaving : 0);
    table.verticalHeader()->setMinimumSectionSize(height);
    table.verticalHeader()->setDefaultSectionSize(height);
    table.horizontalHeader()->setFixedHeight(headerHeight());
}

}  // namespace

QTableView* makePlainTable(QAbstractItemModel& model, const char* id, const QString& accessibleName, QWidget* parent) {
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
    followFont(*table, [table] { fitTableRows(*table); });
    if (id != nullptr) {
        keepColumnWidths(*table, id);
    }
    return table;
}

void useCompactRows(QTableView& table) {
    table.setProperty(kCompactRowsProperty, true);
    fitTableRows(table);
}

ColumnFitter& growColumns(QTableView& table) {
    auto* const fitter = table.findChild<ColumnFitter*>({}, Qt::FindDirectChildrenOnly);
    return fitter != nullptr ? *fitter : *new ColumnFitter(table);
}

}  // namespace brokerscope
