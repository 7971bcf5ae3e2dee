#include "ui/inspector/element_table_pane.h"

#include "core/topology/node_values.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/style/metrics.h"
#include "ui/widgets/plain_table.h"
#include "ui/widgets/search_field.h"

#include "ui/widgets/font_follower.h"
#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPushButton>
#include <QShortcut>
#include <QVBoxLayout>

namespace brokerscope {

namespace {

constexpr int kMeasuredElements = 100;
constexpr int kMaxColumnLetters = 32;
constexpr int kMaxParentTitleLetters = 8;

}  // namespace

ElementTablePane::ElementTablePane(const SchemaRegistry& registry, Inspector& inspector)
    : m_inspector(inspector)
    , m_model(new ElementTableModel(registry, this))
    , m_filter(new SearchField(tr("Filter rows"), this))
    , m_arrays(new QComboBox(this))
    , m_status(new QLabel(this))
    , m_table(makePlainTable(*m_model, tr("Array elements"), this))
    , m_copies(new QMenu(this)) {
    m_filter->setToolTip(tr("Words, or tests of columns: retention -DEFAULT_CONFIG offset>100. Times are in UTC."));
    m_arrays->setAccessibleName(tr("Rows"));
    m_arrays->setToolTip(tr("The array whose elements are the rows"));
    m_arrays->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_status->setWordWrap(true);
    m_status->setMargin(Metrics::Spacing / 2);
    m_copies->addAction(tr("Copy all rows"), this, [this] { copyRows('\t', false); });
    m_copies->addAction(tr("Copy all rows as CSV"), this, [this] { copyRows(',', false); });
    m_copies->addAction(tr("Copy selected rows"), this, [this] { copyRows('\t', true); });
    auto* copy = new QPushButton(tr("Copy"), this);
    copy->setMenu(m_copies);
    auto* tools = new QHBoxLayout;
    tools->setContentsMargins(Metrics::Spacing, Metrics::Spacing / 2, Metrics::Spacing, Metrics::Spacing / 2);
    tools->setSpacing(Metrics::Spacing);
    tools->addWidget(m_filter, 1);
    tools->addWidget(m_arrays);
    tools->addWidget(copy);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(tools);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_status);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    setFocusProxy(m_filter);
    setTabOrder(m_arrays, copy);
    setUpTable();
    addCellActions();
    connect(m_filter, &QLineEdit::textChanged, this, [this](const QString& text) {
        m_choices[m_message].filter = text;
        m_model->setFilter(text);
    });
    connect(m_filter, &SearchField::resultsWanted, m_table, qOverload<>(&QWidget::setFocus));
    connect(m_arrays, &QComboBox::activated, this, [this] {
        m_choices[m_message].path = m_arrays->currentData().toString().toStdString();
        refresh();
    });
}

void ElementTablePane::setUpTable() {
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setSelectionMode(QAbstractItemView::ExtendedSelection);
    QHeaderView* header = m_table->horizontalHeader();
    header->setStretchLastSection(false);
    header->setTextElideMode(Qt::ElideLeft);
    followFont(*this, [this] { QMetaObject::invokeMethod(this, &ElementTablePane::fitColumns, Qt::QueuedConnection); });
    header->setResizeContentsPrecision(kMeasuredElements);
    header->setSortIndicator(-1, Qt::AscendingOrder);
    header->setSortIndicatorClearable(true);
    m_table->setSortingEnabled(true);
    connect(m_model, &QAbstractItemModel::modelReset, this, &ElementTablePane::showRows);
    connect(m_table, &QTableView::activated, this, &ElementTablePane::expandCell);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& index) {
        if (const NodeRef cell = m_model->node(index); cell.isValid() && m_inspector.document() != nullptr) {
            m_column = index.column();
            m_inspector.link()->select(m_inspector.document()->linkedTo(cell), this);
        }
    });
    const auto copySelection = [this] {
        if (m_table->selectionModel()->selectedRows().size() > 1) {
            copyRows('\t', true);
        } else {
            QGuiApplication::clipboard()->setText(copiedText(m_table->currentIndex()));
        }
    };
    new QShortcut(QKeySequence::Copy, m_table, this, copySelection, Qt::WidgetShortcut);
}

void ElementTablePane::addCellActions() {
    m_table->setContextMenuPolicy(Qt::ActionsContextMenu);
    m_table->addAction(tr("Show only this value"), this, [this] { filterByCell(QStringLiteral(":")); });
    m_table->addAction(tr("Hide this value"), this, [this] { filterByCell(QStringLiteral("!=")); });
    m_table->addAction(tr("Sort ascending"), this, [this] { m_table->sortByColumn(m_column, Qt::AscendingOrder); });
    m_table->addAction(tr("Sort descending"), this, [this] { m_table->sortByColumn(m_column, Qt::DescendingOrder); });
    m_table->addActions(m_copies->actions());
}

void ElementTablePane::refresh() {
    const auto tree = m_inspector.tree();
    const NodeRef body = tree != nullptr ? bodyOf(tree) : NodeRef();
    m_arrays->clear();
    if (!body.isValid() || body.kind() != NodeKind::Struct) {
        m_model->show({}, {}, false);
        return;
    }
    for (const std::string& path : tableRowPaths(*tree->layouts.back())) {
        const QString text = QString::fromStdString(path);
        m_arrays->addItem(text.section(QStringLiteral("[]."), -1), text);
        m_arrays->setItemData(m_arrays->count() - 1, text, Qt::ToolTipRole);
    }
    m_message = tree->layouts.back()->spec->name;
    const Choices choices = m_choices[m_message];
    m_model->show(body, choices.path, m_inspector.showsSecrets());
    m_filter->setText(choices.filter);
    showRows();
}

// The keys of parents repeat in every row, so their titles give way to the values.
void ElementTablePane::fitColumns() {
    const int letter = fontMetrics().averageCharWidth();
    const int maxWidth = std::max(kMaxColumnLetters * letter, width() / 3);
    for (int column = 0; column < m_model->columnCount(); ++column) {
        const auto& columns = m_model->table()->columns();
        const MessageTable::Column& one = columns[static_cast<std::size_t>(column)];
        int title = m_table->horizontalHeader()->fontMetrics().horizontalAdvance(QString::fromStdString(one.name));
        if (one.level < columns.back().level) {
            title = std::min(title, kMaxParentTitleLetters * letter);
        }
        const int cells = static_cast<QAbstractItemView*>(m_table)->sizeHintForColumn(column) + 1;
        m_table->setColumnWidth(column, std::max(title + Metrics::CellRoom + 2, std::min(cells, maxWidth)));
    }
}

void ElementTablePane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fitColumns();
}

void ElementTablePane::showRows() {
    const MessageTable* table = m_model->table();
    if (table == nullptr) {
        m_areColumnsSized = false;
        m_status->hide();
        return;
    }
    const QString all = countText(table->rowCount(), tr("row"), tr("rows"));
    m_filter->setPlaceholderText(tr("Filter %1").arg(all));
    m_status->setText(m_model->filterError().isEmpty()
                          ? tr("%1 of %2").arg(grouped(m_model->rowCount()), all)
                          : tr("The filter is not applied: %1").arg(m_model->filterError()));
    m_status->setVisible(!m_filter->text().isEmpty());
    m_arrays->setCurrentIndex(m_arrays->findData(QString::fromStdString(table->path())));
    m_arrays->setVisible(m_arrays->count() > (table->path().empty() ? 0 : 1));
    QHeaderView* header = m_table->horizontalHeader();
    if (!m_areColumnsSized) {
        fitColumns();
    }
    m_areColumnsSized = m_areColumnsSized || m_model->rowCount() > 0;
    if (const int sorted = m_model->sortColumn(); sorted >= 0) {
        m_table->setColumnWidth(sorted, std::max(m_table->columnWidth(sorted), header->sectionSizeHint(sorted)));
    }
    if (m_table->hasFocus()) {
        m_table->setCurrentIndex(m_model->index(0, m_column));
    }
    const QSignalBlocker blocker(header);
    header->setSortIndicator(m_model->sortColumn(), header->sortIndicatorOrder());
}

// What a cell only summarizes is in the tree.
void ElementTablePane::expandCell(const QModelIndex& index) {
    if (const NodeRef cell = m_model->node(index);
        cell.isValid() && (cell.childCount() > 0 || m_inspector.document()->mayOpen(cell))) {
        m_inspector.setView(Inspector::View::TreeAndHex);
        m_inspector.focusView();
    }
}

void ElementTablePane::filterByCell(const QString& relation) {
    const QModelIndex index = m_table->currentIndex();
    const NodeRef cell = m_model->node(index);
    if (!cell.isValid() || cell.kind() == NodeKind::Array) {
        return;
    }
    QString value = copiedText(index);
    if (filterKindOfColumn(*cell.field()->spec) == FilterKind::Text) {
        value = u'"' + value.replace(u'\\', QStringLiteral("\\\\")).replace(u'"', QStringLiteral("\\\"")) + u'"';
    }
    const QString test = m_model->headerData(index.column(), Qt::Horizontal).toString() + relation + value;
    m_filter->setText((m_filter->text() + u' ' + test).trimmed());
}

void ElementTablePane::copyRows(char separator, bool onlySelected) {
    QList<int> rows;
    for (int row = 0; row < m_model->rowCount(); ++row) {
        if (!onlySelected || m_table->selectionModel()->isRowSelected(row)) {
            rows.append(row);
        }
    }
    QGuiApplication::clipboard()->setText(m_model->delimited(rows, separator));
}

}  // namespace brokerscope
