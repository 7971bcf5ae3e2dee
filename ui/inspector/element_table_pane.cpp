#include "ui/inspector/element_table_pane.h"

#include "core/exchange/brokers/node_values.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/text/clipboard_text.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/selection/selection_link.h"
#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/widgets/search_field.h"
#include "ui/widgets/tables/plain_table.h"

#include "ui/widgets/behaviour/font_follower.h"
#include <QClipboard>
#include <QGuiApplication>
#include <QHeaderView>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QShortcut>
#include <QVBoxLayout>

#include <numeric>

namespace brokerscope {

namespace {

constexpr int kMaxFoldedRows = 1000;  // of more, the cells are not compared
constexpr std::uint64_t kUsualRowBytes = 100;

// Ascending. The selection model's own list asks for the flags of every cell.
std::vector<int> selectedRowsOf(const QTableView& table) {
    std::vector<int> rows;
    for (const QItemSelectionRange& range : table.selectionModel()->selection()) {
        for (int row = range.top(); row <= range.bottom(); ++row) {
            rows.push_back(row);
        }
    }
    std::ranges::sort(rows);
    rows.erase(std::ranges::unique(rows).begin(), rows.end());
    return rows;
}

}  // namespace

ElementTablePane::ElementTablePane(const SchemaRegistry& registry, Inspector& inspector)
    : m_inspector(inspector)
    , m_model(new ElementTableModel(registry, this))
    , m_filter(new SearchField(tr("Filter rows"), this))
    , m_arrays(new QComboBox(this))
    , m_status(new QLabel(this))
    , m_constants(new QLabel(this))
    , m_table(makePlainTable(*m_model, "array-elements", tr("Array elements"), this))
    , m_copies(new QMenu(this)) {
    m_filter->setToolTip(tr("Words, or tests of columns: retention -DEFAULT_CONFIG offset>100. Times are in UTC."));
    m_arrays->setAccessibleName(tr("Rows"));
    m_arrays->setToolTip(tr("The array whose elements are the rows"));
    m_arrays->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    for (QLabel* line : {m_status, m_constants}) {
        line->setWordWrap(true);
        line->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, 0);
    }
    followFont(*this, [this] { m_constants->setFont(smallFont()); });
    m_constants->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_copies->addAction(tr("Copy all rows"), this, [this] { copyRows('\t', false); });
    m_copies->addAction(tr("Copy all rows as CSV"), this, [this] { copyRows(',', false); });
    m_copies->addAction(tr("Copy selected rows"), this, [this] { copyRows('\t', true); });
    auto* copy = new QPushButton(tr("Copy"), this);
    copy->setMenu(m_copies);
    auto* tools = new QHBoxLayout;
    tools->setContentsMargins(Metrics::Spacing, Metrics::Spacing / 4, Metrics::Spacing, 0);
    tools->setSpacing(Metrics::Spacing);
    tools->addWidget(m_filter, 1);
    tools->addWidget(m_arrays);
    tools->addWidget(copy);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addLayout(tools);
    layout->addWidget(m_table, 1);
    layout->addWidget(m_constants);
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
    useCompactRows(*m_table);
    growColumns(*m_table);
    followFont(*this,
               [this] { QMetaObject::invokeMethod(this, &ElementTablePane::foldColumns, Qt::QueuedConnection); });
    header->setSortIndicator(-1, Qt::AscendingOrder);
    header->setSortIndicatorClearable(true);
    m_table->setSortingEnabled(true);
    connect(m_model, &QAbstractItemModel::modelReset, this, &ElementTablePane::showRows);
    connect(m_table, &QTableView::activated, this, &ElementTablePane::expandCell);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& index) {
        if (const NodeRef cell = m_model->node(index); cell.isValid() && m_inspector.document() != nullptr) {
            m_column = index.column();
            if (!m_isFollowing) {
                m_inspector.link()->select(m_inspector.document()->linkedTo(cell), this);
            }
        }
    });
    connect(m_inspector.link(), &SelectionLink::selectionChanged, this,
            [this](const LinkedSelection&, const QObject* origin) {
                if (origin != this && isVisible()) {
                    showSelection();
                }
            });
    const auto copySelection = [this] {
        if (selectedRowsOf(*m_table).size() > 1) {
            copyRows('\t', true);
        } else {
            QGuiApplication::clipboard()->setText(copiedText(m_table->currentIndex()));
        }
    };
    new QShortcut(QKeySequence::Copy, m_table, this, copySelection, Qt::WidgetShortcut);
}

void ElementTablePane::addCellActions() {
    m_table->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(m_table, &QWidget::customContextMenuRequested, this, [this](const QPoint& position) {
        QMenu menu(m_table);
        Q_EMIT menuOpening(menu, m_model->node(m_table->currentIndex()));
        menu.addActions(m_table->actions());
        menu.exec(m_table->viewport()->mapToGlobal(position));
    });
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

bool ElementTablePane::isConstant(int column) const {
    const int rows = m_model->rowCount();
    if (rows < 2 || rows > kMaxFoldedRows || column == m_model->sortColumn()) {
        return false;
    }
    const QString first = copiedText(m_model->index(0, column));
    for (int row = 1; row < rows; ++row) {
        if (copiedText(m_model->index(row, column)) != first) {
            return false;
        }
    }
    return true;
}

// Until the table fits, columns with one value in all rows move into a line below it.
void ElementTablePane::foldColumns() {
    QStringList folded;
    std::vector<int> widths;
    for (int column = 0; column < m_model->columnCount(); ++column) {
        widths.push_back(growColumns(*m_table).preferredWidth(column));
    }
    int needed = std::accumulate(widths.begin(), widths.end(), 0);
    const int room = width() - m_table->verticalScrollBar()->sizeHint().width();
    for (int column = 0; column < m_model->columnCount(); ++column) {
        const bool isFolded = needed > room && folded.size() + 1 < m_model->columnCount() && isConstant(column);
        m_table->setColumnHidden(column, isFolded);
        if (isFolded) {
            const QString value = m_model->index(0, column).data().toString();
            folded.append(m_model->headerData(column, Qt::Horizontal).toString() + u' ' +
                          (value.isEmpty() ? tr("empty") : fontMetrics().elidedText(value, Qt::ElideRight, room / 2)));
            needed -= widths[static_cast<std::size_t>(column)];
        }
    }
    m_constants->setText(tr("In all rows: %1").arg(folded.join(QStringLiteral(" · "))));
    m_constants->setVisible(!folded.isEmpty());
}

void ElementTablePane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    foldColumns();
}

void ElementTablePane::showRows() {
    const MessageTable* table = m_model->table();
    if (table == nullptr) {
        m_status->hide();
        m_constants->hide();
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
    foldColumns();
    if (m_table->hasFocus()) {
        m_table->setCurrentIndex(m_model->index(0, m_column));
    } else {
        showSelection();
    }
    const QSignalBlocker blocker(header);
    header->setSortIndicator(m_model->sortColumn(), header->sortIndicatorOrder());
}

void ElementTablePane::showSelection() {
    const auto& document = m_inspector.document();
    const NodeRef node = document != nullptr ? document->nodeOf(m_inspector.link()->selection()) : NodeRef();
    if (!node.isValid() || node.field() == nullptr || m_model->table() == nullptr) {
        return;
    }
    const auto& columns = m_model->table()->columns();
    const auto column = std::ranges::find(columns, node.field()->spec, &MessageTable::Column::field);
    for (int row = 0; column != columns.end() && row < m_model->rowCount(); ++row) {
        const QModelIndex index = m_model->index(row, static_cast<int>(column - columns.begin()));
        if (m_model->node(index) == node) {
            const QScopedValueRollback following(m_isFollowing, true);
            m_table->setCurrentIndex(index);
            return;
        }
    }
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
    std::vector<int> rows(static_cast<std::size_t>(m_model->rowCount()));
    std::iota(rows.begin(), rows.end(), 0);
    if (onlySelected) {
        rows = selectedRowsOf(*m_table);
    }
    copyText(rows.size() * kUsualRowBytes, m_model->delimited(rows, separator));
}

}  // namespace brokerscope
