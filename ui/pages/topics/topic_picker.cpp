#include "ui/pages/topics/topic_picker.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/topics/topic_list_delegate.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/job_marker.h"
#include "ui/widgets/search_field.h"
#include "ui/widgets/tables/plain_table.h"

#include <QActionGroup>
#include <QHeaderView>
#include <QMenu>
#include <QProgressBar>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QTableView>
#include <QVBoxLayout>

namespace brokerscope {

TopicPicker::TopicPicker(QWidget* parent)
    : QWidget(parent)
    , m_model(new TopicListModel(this))
    , m_filtered(new TopicFilterModel(this))
    , m_filter(new SearchField(tr("Filter topics…"), this)) {
    m_filtered->setSourceModel(m_model);
    m_table = makePlainTable(*m_filtered, "topics", tr("Topics"), this);
    setUpList();
    setUpSorting();
    growColumns(*m_table).setStretchedColumn(TopicListModel::NameColumn);
    followFont(*this, [this] { fitColumns(); });
    connect(m_filter, &QLineEdit::textChanged, this, &TopicPicker::setFilter);
    connect(m_filter, &SearchField::resultsWanted, m_table, [this] { m_table->setFocus(Qt::ShortcutFocusReason); });
    connect(m_table, &QTableView::activated, this, &TopicPicker::readWanted);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &TopicPicker::followTable);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_filter);
    layout->addWidget(m_table, 1);
    layout->addWidget(makeOpening());
}

void TopicPicker::setUpList() {
    auto* delegate = new TopicListDelegate(m_table);
    m_table->setItemDelegate(delegate);
    m_table->horizontalHeader()->hide();
    connect(m_model, &QAbstractItemModel::modelReset, this, [this, delegate] {
        QStringList names;
        for (int row = 0; row < m_model->rowCount(); ++row) {
            names.append(m_model->index(row, TopicListModel::NameColumn).data().toString());
        }
        m_filter->setPlaceholderText(
            tr("Filter %1").arg(countText(static_cast<std::uint64_t>(names.size()), tr("topic"), tr("topics"))));
        delegate->setNames(std::move(names));
        fitColumns();
    });
    connect(m_filtered, &QAbstractItemModel::layoutChanged, this, &TopicPicker::fitSections);
}

void TopicPicker::setUpSorting() {
    m_menu = new QMenu(this);
    QMenu* sorting = m_menu->addMenu(tr("Sort by"));
    auto* choices = new QActionGroup(sorting);
    for (int column = 0; column < m_model->columnCount(); ++column) {
        QAction* choice =
            sorting->addAction(m_model->headerData(column, Qt::Horizontal).toString(), this, [this, column] {
                m_filtered->sort(column);
                fitColumns();
            });
        choices->addAction(choice)->setCheckable(true);
    }
    choices->actions().constFirst()->trigger();
}

void TopicPicker::fitSections() {
    const int height = rowHeight();
    for (int row = 0; row < m_filtered->rowCount(); ++row) {
        m_table->setRowHeight(row, TopicListDelegate::startsSection(m_filtered->index(row, 0)) ? 2 * height : height);
    }
}

// The table's row moves on when it is hidden; the chosen topic does not.
void TopicPicker::setFilter(const QString& text) {
    {
        const QScopedValueRollback quiet(m_isFiltering, true);
        m_filtered->setFilterFixedString(text);
        fitSections();
    }
    m_table->setCurrentIndex(m_filtered->mapFromSource(indexOfChosen()));
}

// A list that lacks it leaves the chosen topic as it is.
void TopicPicker::followTable() {
    const ListedTopic* now = m_model->topic(m_filtered->mapToSource(m_table->currentIndex()));
    if (now != nullptr && !m_isFiltering &&
        (now->name != m_chosen || now->origin() != m_origin || now->path() != m_path)) {
        m_chosen = now->name;
        m_origin = now->origin();
        m_path = now->path();
        // A table that gets the focus makes a row current without selecting it.
        m_table->selectionModel()->select(m_table->currentIndex(),
                                          QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        Q_EMIT chosenChanged();
    }
}

QWidget* TopicPicker::makeOpening() {
    m_reading = new QWidget(this);
    m_progress = new QProgressBar(m_reading);
    m_progress->setAccessibleName(tr("Capture reading progress"));
    auto* cancel = new QPushButton(tr("Cancel"), m_reading);
    cancel->setToolTip(tr("Stop reading and keep the topics found so far"));
    connect(cancel, &QPushButton::clicked, this, &TopicPicker::cancelWanted);
    new JobMarker(tr("scanning for topics"), *m_progress, *cancel);
    auto* reading = new QHBoxLayout(m_reading);
    reading->setContentsMargins(0, 0, 0, 0);
    reading->setSpacing(Metrics::Spacing);
    reading->addWidget(m_progress, 1);
    reading->addWidget(cancel);
    m_reading->hide();
    return m_reading;
}

void TopicPicker::showReading(const QString& name, int percent) {
    m_reading->setVisible(!name.isEmpty());
    m_progress->setFormat(name + QStringLiteral("  %p %"));
    m_progress->setValue(percent);
}

void TopicPicker::fitColumns() {
    const bool isByPartitions = m_filtered->sortColumn() == TopicListModel::PartitionsColumn;
    m_table->setColumnHidden(TopicListModel::PartitionsColumn, !isByPartitions);
    m_table->setColumnHidden(TopicListModel::SizeColumn, isByPartitions);
    fitSections();
}

void TopicPicker::clear() {
    m_chosen.clear();
    m_model->clear();
    showReading({});
    Q_EMIT chosenChanged();
}

// If the focus fell to the table, that would select its first row.
void TopicPicker::deselect() {
    m_filter->setFocus();
    m_chosen.clear();
    m_table->selectionModel()->clear();
    Q_EMIT chosenChanged();
}

void TopicPicker::setCluster(const ClusterSnapshot* snapshot) {
    m_model->setCluster(snapshot);
    showRow(indexOfChosen());
}

void TopicPicker::addFiles(const QString& path, const std::vector<FileTopic>& topics) {
    m_model->addFiles(path, topics);
    if (!topics.empty()) {
        choose(QString::fromStdString(topics.front().topic), TopicOrigin::Files, path);
    }
}

void TopicPicker::addCaptured(const std::vector<SharedCapturedTopic>& topics) {
    m_model->addCaptured(topics);
    if (!topics.empty()) {
        choose(QString::fromStdString(topics.front()->topic), TopicOrigin::Capture,
               QString::fromStdString(topics.front()->path));
    }
}

bool TopicPicker::choose(const QString& topic, TopicOrigin origin, const QString& path) {
    const QModelIndex source = m_model->indexOf(topic, origin, path);
    if (!source.isValid()) {
        return false;
    }
    if (!m_filtered->mapFromSource(source).isValid()) {
        m_filter->clear();
    }
    showRow(source);
    return true;
}

// Nothing where there is no such row, or a filter hides it.
void TopicPicker::showRow(const QModelIndex& source) {
    const QModelIndex index = m_filtered->mapFromSource(source);
    if (index.isValid()) {
        m_table->setCurrentIndex(index);
        m_table->scrollTo(index);
    }
}

QModelIndex TopicPicker::indexOfChosen() const {
    return m_chosen.isEmpty() ? QModelIndex() : m_model->indexOf(m_chosen, m_origin, m_path);
}

const ListedTopic* TopicPicker::chosen() const {
    return m_model->topic(indexOfChosen());
}

}  // namespace brokerscope
