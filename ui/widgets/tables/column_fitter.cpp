#include "ui/widgets/tables/column_fitter.h"

#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/tables/exact_values.h"

#include <QEvent>
#include <QHeaderView>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QTableView>

#include <algorithm>
#include <numeric>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kRowsMeasuredFirst = 150;  // most short lists are then whole, and hold still when they are scrolled
constexpr int kMinRowsMeasuredLater = 30;
constexpr int kFitIntervalMs = 250;  // while rows stream in or scroll by
constexpr int kWholeNameLetters = 44;
constexpr int kMaxMeasuredLetters = 300;  // longer texts are cut on any screen
constexpr int kHeldSpareLetters = 2;      // a number that loses a digit moves no column

bool isAlignedRight(const QVariant& alignment) {
    if (alignment.metaType() == QMetaType::fromType<Qt::Alignment>()) {
        return alignment.value<Qt::Alignment>().testFlag(Qt::AlignRight);
    }
    return (alignment.toInt() & Qt::AlignRight) != 0;
}

ColumnDemand widerDemand(const ColumnDemand& one, const ColumnDemand& other) {
    return {.minimum = std::max(one.minimum, other.minimum), .whole = std::max(one.whole, other.whole)};
}

int widthOfLetters(const QTableView& table, int letters) {
    return letters * table.fontMetrics().averageCharWidth();
}

int columnTitleWidth(const QHeaderView& header, int column) {
    int width = 0;
    if (header.isSortIndicatorShown() && header.sortIndicatorSection() == column) {
        width = header.sectionSizeHint(column);
    } else if (!header.isHidden()) {
        // sectionSizeHint() would leave room for a sort indicator in every column.
        const QString title = header.model()->headerData(column, Qt::Horizontal).toString();
        width = header.fontMetrics().horizontalAdvance(title) + Metrics::CellRoom;
    }
    return std::max(width, header.minimumSectionSize());
}

}  // namespace

ColumnFitter::ColumnFitter(QTableView& table) : QObject(&table), m_table(table) {
    QHeaderView* const header = table.horizontalHeader();
    header->setStretchLastSection(false);
    // A section that was hidden while the last one stretched still takes its room.
    for (int column = 0; column < header->count(); ++column) {
        if (header->isSectionHidden(column)) {
            header->showSection(column);
            header->hideSection(column);
        }
    }
    m_interval.setSingleShot(true);
    m_interval.callOnTimeout(this, &ColumnFitter::fitSoon);
    connect(header, &QHeaderView::sectionResized, this, &ColumnFitter::followResize);
    connect(header, &QHeaderView::sectionCountChanged, this, &ColumnFitter::fitSoon);
    connect(header, &QHeaderView::sortIndicatorChanged, this, &ColumnFitter::fitSoon);
    connect(table.verticalScrollBar(), &QScrollBar::valueChanged, this, &ColumnFitter::fitAfterInterval);
    table.viewport()->installEventFilter(this);
    followModel();
    followFont(table, [this] { restart(); });
}

void ColumnFitter::followModel() {
    const QAbstractItemModel* const model = m_table.model();
    const auto replaceRows = [this] {
        m_hasNewRows = true;
        fitSoon();
    };
    connect(model, &QAbstractItemModel::modelReset, this, replaceRows);
    connect(model, &QAbstractItemModel::rowsRemoved, this, [model, replaceRows] {
        if (model->rowCount() == 0) {
            replaceRows();
        }
    });
    connect(model, &QAbstractItemModel::headerDataChanged, this, &ColumnFitter::fitSoon);
    connect(model, &QAbstractItemModel::layoutChanged, this, &ColumnFitter::fitAfterInterval);
    connect(model, &QAbstractItemModel::rowsInserted, this, &ColumnFitter::fitAfterInterval);
    connect(model, &QAbstractItemModel::dataChanged, this, &ColumnFitter::fitAfterInterval);
}

bool ColumnFitter::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() == QEvent::Show) {
        fit();
    } else if (event->type() == QEvent::Resize && m_table.isVisible()) {
        updateTitles();
        applyWidths();
        fitAfterInterval();
    }
    return false;
}

void ColumnFitter::restart() {
    for (Column& column : m_columns) {
        column.held = {};
    }
    m_hasNewRows = true;
    fitSoon();
}

// A posted call runs before the table is painted again, which a timer would not.
void ColumnFitter::fitSoon() {
    if (!m_table.isVisible() || std::exchange(m_isQueued, true)) {
        return;
    }
    QMetaObject::invokeMethod(this, &ColumnFitter::fitIfDue, Qt::QueuedConnection);
}

void ColumnFitter::fitIfDue() {
    if (m_isQueued || m_interval.isActive()) {
        fit();
    }
}

void ColumnFitter::fitAfterInterval() {
    if (m_hasNewRows || m_sinceFit.hasExpired(kFitIntervalMs)) {
        fitSoon();
    } else if (!m_interval.isActive()) {
        m_interval.start(kFitIntervalMs);
    }
}

void ColumnFitter::followResize(int column, int before, int width) {
    if (m_isApplying) {
        return;
    }
    const bool isShownOrHidden = before == 0 || width == 0;
    if (isShownOrHidden) {
        fitSoon();
        return;
    }
    updateTitles();
    if (column < std::ssize(m_columns)) {
        columnAt(column).draggedWidth = width;
        fitSoon();
    }
}

void ColumnFitter::fit() {
    m_isQueued = false;
    m_interval.stop();
    m_sinceFit.start();
    updateTitles();
    measureRows();
    applyWidths();
}

void ColumnFitter::updateTitles() {
    const QAbstractItemModel& model = *m_table.model();
    m_columns.resize(static_cast<std::size_t>(model.columnCount()));
    for (int column = 0; column < model.columnCount(); ++column) {
        const QString title = model.headerData(column, Qt::Horizontal).toString();
        if (title != columnAt(column).title) {
            columnAt(column) = {};
            columnAt(column).title = title;
        }
    }
}

ColumnDemand ColumnFitter::measure(int column, int firstRow, int endRow) const {
    const int title = columnTitleWidth(*m_table.horizontalHeader(), column);
    const int wholeName = widthOfLetters(m_table, kWholeNameLetters);
    const int widest = widthOfLetters(m_table, kMaxMeasuredLetters);
    ColumnDemand demand{.minimum = title, .whole = title};
    for (int row = firstRow; row < endRow && demand.whole < widest; ++row) {
        if (m_table.columnSpan(row, column) > 1) {
            continue;
        }
        const QModelIndex cell = m_table.model()->index(row, column);
        const QString text = cell.data().toString();
        int width = widest;
        if (text.size() < kMaxMeasuredLetters) {
            width = m_table.sizeHintForIndex(cell).width() + Metrics::Spacing;
        }
        demand.whole = std::max(demand.whole, width);
        if (width > demand.minimum && isExactValue(text)) {
            demand.minimum = width;
        } else if (width > demand.minimum && isAlignedRight(cell.data(Qt::TextAlignmentRole))) {
            demand.minimum = std::max(demand.minimum, std::min(width, wholeName));
        }
    }
    return demand;
}

void ColumnFitter::measureRows() {
    const int rows = m_table.model()->rowCount();
    int count = std::max(kMinRowsMeasuredLater, (m_table.viewport()->height() / rowHeight()) + 1);
    if (m_hasNewRows) {
        count = std::max(count, kRowsMeasuredFirst);
    }
    const int first = std::max(0, std::min(m_table.rowAt(0), rows - count));
    const bool replacesEarlier = m_hasNewRows || rows <= count;
    for (int index = 0; index < std::ssize(m_columns); ++index) {
        Column& column = columnAt(index);
        if (replacesEarlier) {
            column.current = {};
        }
        if (!m_table.isColumnHidden(index) && column.draggedWidth == 0) {
            column.current = widerDemand(column.current, measure(index, first, std::min(rows, first + count)));
            column.held = widerDemand(column.held, column.current);
        }
    }
    m_hasNewRows = rows == 0;
}

// From left to right.
std::vector<int> ColumnFitter::flexibleColumns() const {
    const QHeaderView& header = *m_table.horizontalHeader();
    std::vector<int> columns;
    for (int position = 0; position < header.count(); ++position) {
        const int column = header.logicalIndex(position);
        if (column >= 0 && column < std::ssize(m_columns) && !header.isSectionHidden(column) &&
            m_columns[static_cast<std::size_t>(column)].draggedWidth == 0) {
            columns.push_back(column);
        }
    }
    return columns;
}

int ColumnFitter::stretchedColumn(const std::vector<int>& flexible) const {
    if (std::ranges::count(flexible, m_stretched) > 0) {
        return m_stretched;
    }
    // Left of a dragged column, it would move that column's edge away from the pointer.
    const QHeaderView& header = *m_table.horizontalHeader();
    int lastDragged = -1;
    for (const auto& [column, width] : draggedWidths()) {
        if (!header.isSectionHidden(column)) {
            lastDragged = std::max(lastDragged, header.visualIndex(column));
        }
    }
    const auto text = std::find_if(flexible.rbegin(), flexible.rend(), [&](int column) {
        return header.visualIndex(column) > lastDragged &&
               !isAlignedRight(m_table.model()->headerData(column, Qt::Horizontal, Qt::TextAlignmentRole));
    });
    return text != flexible.rend() ? *text : flexible.back();
}

void ColumnFitter::applyWidths() {
    const QScopedValueRollback applying(m_isApplying, true);
    int room = m_table.viewport()->width();
    for (const auto& [column, width] : draggedWidths()) {
        m_table.setColumnWidth(column, width);
        room -= m_table.columnWidth(column);  // 0 if it is hidden
    }
    const std::vector<int> flexible = flexibleColumns();
    if (flexible.empty()) {
        return;
    }
    int heldWidth = 0;
    for (const int index : flexible) {
        heldWidth += columnAt(index).held.whole;
    }
    const int spare = widthOfLetters(m_table, kHeldSpareLetters);
    std::vector<ColumnDemand> demands;
    for (const int index : flexible) {
        Column& column = columnAt(index);
        const int excess =
            std::max(column.held.whole - column.current.whole, column.held.minimum - column.current.minimum);
        if (heldWidth > room && excess > spare && !m_hasNewRows) {
            column.held = column.current;
        }
        demands.push_back(column.held);
    }
    const std::vector<int> widths = shareColumnWidths(demands, room, widthOfLetters(m_table, kWholeNameLetters));
    const int unused = std::max(0, room - std::accumulate(widths.begin(), widths.end(), 0));
    const int stretched = stretchedColumn(flexible);
    for (std::size_t at = 0; at < flexible.size(); ++at) {
        const int column = flexible[at];
        const int width =
            std::max(widths[at] + (column == stretched ? unused : 0), m_table.horizontalHeader()->minimumSectionSize());
        m_table.setColumnWidth(column, width);
        // keepColumnWidths() has put back a stored width.
        if (m_table.columnWidth(column) != width) {
            columnAt(column).draggedWidth = m_table.columnWidth(column);
            fitSoon();
        }
    }
}

int ColumnFitter::preferredWidth(int column) const {
    const ColumnDemand demand = measure(column, 0, std::min(m_table.model()->rowCount(), kMinRowsMeasuredLater));
    return std::max(demand.minimum, std::min(demand.whole, widthOfLetters(m_table, kWholeNameLetters)));
}

std::map<int, int> ColumnFitter::draggedWidths() const {
    std::map<int, int> widths;
    for (int index = 0; const Column& column : m_columns) {
        if (column.draggedWidth > 0) {
            widths[index] = column.draggedWidth;
        }
        ++index;
    }
    return widths;
}

void ColumnFitter::setDraggedWidths(const std::map<int, int>& widths) {
    updateTitles();
    for (int column = 0; column < std::ssize(m_columns); ++column) {
        columnAt(column).draggedWidth = widths.contains(column) ? widths.at(column) : 0;
    }
    fit();
}

}  // namespace brokerscope
