#include "ui/pages/topics/topic_rows_view.h"

#include "ui/models/base/local_zone.h"
#include "ui/pages/topics/key_placement_label.h"
#include "ui/pages/topics/topic_row_delegate.h"
#include "ui/parts/filter_field.h"
#include "ui/style/metrics.h"
#include "ui/widgets/tables/end_follower.h"
#include "ui/widgets/tables/plain_table.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QScrollBar>
#include <QTableView>
#include <QVBoxLayout>

namespace brokerscope {

TopicRowsView::TopicRowsView(QWidget* parent)
    : QWidget(parent)
    , m_model(new TopicRowsModel(this))
    , m_filter(new RecordFilterBar(*m_model, this))
    , m_stability(new QLabel(this))
    , m_table(makePlainTable(*m_model, "records-of-the-topic", tr("Records of the topic"), this)) {
    setUpTable();
    m_stability->setTextFormat(Qt::PlainText);
    m_stability->setWordWrap(true);
    m_stability->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, Metrics::Spacing / 2);
    m_stability->hide();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_filter);
    layout->addWidget(m_stability);
    layout->addWidget(m_table, 1);
    m_keys = new KeyPlacementLabel(*m_model, this);
    layout->addWidget(m_keys);
    connect(&filter(), &SearchField::resultsWanted, m_table, [this] { m_table->setFocus(Qt::ShortcutFocusReason); });
    // With a filter rows come later than pieces: from the pool.
    connect(m_model, &TopicRowsModel::lookedOn, this, &TopicRowsView::selectAwaited);
    connect(m_model, &TopicRowsModel::lookedOn, this, &TopicRowsView::restoreSelection);
    connect(m_model, &TopicRowsModel::lookedOn, this, &TopicRowsView::chooseColumns);
    chooseColumns();
}

void TopicRowsView::setUpTable() {
    auto* delegate = new TopicRowDelegate(m_table);
    connect(m_filter, &RecordFilterBar::applied, delegate, &TopicRowDelegate::highlight);
    connect(m_filter, &RecordFilterBar::groupsChanged, delegate, &TopicRowDelegate::setGroups);
    m_table->setItemDelegate(delegate);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->installEventFilter(this);
    growColumns(*m_table);
    m_follower = new EndFollower(*m_table);
    m_follower->setEnabled(false);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this] {
        m_awaited = Awaited::Nothing;
        m_hidden = {};
        reportSelection();
    });
    connect(m_model, &QAbstractItemModel::modelAboutToBeReset, this, [this] {
        if (m_selected.isValid()) {
            m_hidden = m_selected;
        }
    });
    connect(m_model, &QAbstractItemModel::dataChanged, this, &TopicRowsView::reportSelection);
    connect(m_model, &QAbstractItemModel::modelReset, this, &TopicRowsView::reportSelection);
    QHeaderView* header = m_table->horizontalHeader();
    header->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(header, &QWidget::customContextMenuRequested, this, [this, header](const QPoint& position) {
        if (const int column = header->logicalIndexAt(position); column >= TopicRowsModel::ColumnCount) {
            QMenu menu(this);
            menu.addAction(tr("Remove column"), this, [this, column] { m_model->removeFieldColumn(column); });
            menu.exec(header->mapToGlobal(position));
        }
    });
    connect(m_table, &QTableView::clicked, this, &TopicRowsView::toggleRun);
}

void TopicRowsView::restoreSelection() {
    if (m_hidden.isValid() && m_awaited == Awaited::Nothing && m_model->waitingCount() == 0 &&
        m_model->reveal(m_hidden).isValid()) {
        choose(std::exchange(m_hidden, {}));
    }
}

void TopicRowsView::reportSelection() {
    const TopicRowsModel::Place place = m_model->place(m_table->currentIndex());
    if (place.row != m_selected.row) {
        m_selected = place;
        Q_EMIT placeChosen(place);
    }
}

// The heading stays where it is, even at the end of a list that follows.
void TopicRowsView::toggleRun(const QModelIndex& heading) {
    const int position = m_table->verticalScrollBar()->value();
    m_model->toggleRun(heading);
    m_table->verticalScrollBar()->setValue(position);
}

bool TopicRowsView::eventFilter(QObject* /*watched*/, QEvent* event) {
    // The line about the keys appears later than the rows, and must not cover the last ones.
    if (QScrollBar* bar = m_table->verticalScrollBar(); event->type() == QEvent::Resize &&
                                                        bar->value() == bar->maximum() &&
                                                        m_table->currentIndex().row() == m_model->rowCount() - 1) {
        QMetaObject::invokeMethod(
            m_table, [table = m_table] { table->scrollTo(table->currentIndex()); }, Qt::QueuedConnection);
    }
    if (event->type() == QEvent::FocusIn) {
        return m_awaited != Awaited::Nothing;  // the table would make its first row current
    }
    if (event->type() != QEvent::KeyPress) {
        return false;
    }
    const int key = static_cast<QKeyEvent*>(event)->key();
    const QVariant expanded = m_table->currentIndex().data(TopicRowsModel::ExpandedRole);
    const bool toggles = expanded.isValid() && (key == Qt::Key_Return || key == Qt::Key_Enter ||
                                                key == (expanded.toBool() ? Qt::Key_Left : Qt::Key_Right));
    if (toggles) {
        toggleRun(m_table->currentIndex());
    }
    return toggles;
}

void TopicRowsView::chooseColumns() {
    constexpr int kMaxRepeatedNameLetters = 22;
    const TopicContents& contents = m_model->contents();
    for (int column = 0; column < m_model->columnCount(); ++column) {
        const TopicColumn& spec = m_model->columns()[static_cast<std::size_t>(column)];
        const bool repeatsLongName =
            column == TopicRowsModel::GroupColumn && m_filter->group().size() > kMaxRepeatedNameLetters;
        m_table->setColumnHidden(column, repeatsLongName || (spec.isShown != nullptr && !spec.isShown(contents)));
    }
    growColumns(*m_table).setStretchedColumn(contents.isInternal ? TopicRowsModel::InfoColumn
                                                                 : TopicRowsModel::SaysColumn);
}

void TopicRowsView::begin(TopicRowContext context, bool isFollowing, int partitions) {
    m_keys->begin(partitions);
    m_follower->setEnabled(isFollowing);
    context.zone = localZone();
    m_awaited = Awaited::Nothing;
    m_isComplete = false;
    growColumns(*m_table).restart();
    m_model->begin(std::move(context));
    m_hidden = {};
    Q_EMIT placeChosen({});
    m_filter->begin();
}

void TopicRowsView::append(const std::vector<SharedTopicPiece>& pieces, bool isComplete) {
    if (!pieces.empty()) {
        m_keys->refreshSoon();
    }
    m_isComplete = isComplete;
    m_model->append(pieces);
    selectAwaited();
}

void TopicRowsView::focusFilter() {
    filter().setFocus(Qt::ShortcutFocusReason);
    filter().selectAll();
}

QString TopicRowsView::stability() const {
    return m_stability->text();
}

void TopicRowsView::setStability(const QString& text) {
    m_stability->setText(text);
    m_stability->setVisible(!text.isEmpty());
}

void TopicRowsView::awaitRecord(int partition, qint64 offset) {
    m_awaited = Awaited::Record;
    m_awaitedRecord = {partition, offset};
    selectAwaited();
}

void TopicRowsView::awaitFirst() {
    m_awaited = Awaited::First;
}

void TopicRowsView::awaitLast() {
    m_awaited = Awaited::Last;
    selectAwaited();
}

bool TopicRowsView::isAwaitingRecord() const {
    return m_awaited == Awaited::Record && !m_model->find(m_awaitedRecord.first, m_awaitedRecord.second).isValid();
}

void TopicRowsView::selectAwaited() {
    if (m_awaited == Awaited::Nothing || m_model->waitingCount() > 0) {
        return;
    }
    if (m_awaited == Awaited::Record) {
        const auto [partition, offset] = m_awaitedRecord;
        const TopicRowsModel::Place found = m_model->find(partition, offset);
        if (!found.isValid() && !m_isComplete) {
            return;
        }
        choose(found);
        if (!found.isValid() || found.row->offset != offset) {
            Q_EMIT recordMissing(partition, offset);
        }
    } else if (m_model->rowCount() > 0 && (m_isComplete || m_awaited == Awaited::First)) {
        const bool isLast = m_awaited == Awaited::Last;
        m_table->setCurrentIndex(m_model->index(isLast ? m_model->rowCount() - 1 : 0, 0));
        if (isLast) {
            m_table->scrollToBottom();
        }
    }
}

void TopicRowsView::choose(const TopicRowsModel::Place& place) {
    m_awaited = Awaited::Nothing;
    QModelIndex index = m_model->reveal(place);
    if (!index.isValid() && place.isValid()) {
        // The rows of other groups may not have been read.
        const QString& group = m_model->coverage().group;
        const bool isOfGroup = QString::fromUtf8(place.piece->text(place.row->group)) == group;
        m_filter->setFilter({}, isOfGroup ? group : QString());
        index = m_model->reveal(place);
    }
    m_table->doItemsLayout();  // the scroll range must include the new rows
    m_table->setCurrentIndex(index);
    m_table->scrollTo(index, QAbstractItemView::PositionAtCenter);
}

bool TopicRowsView::chooseRecord(int partition, qint64 offset) {
    const TopicRowsModel::Place found = m_model->find(partition, offset);
    const bool isLoaded = found.isValid() && found.row->offset == offset;
    if (isLoaded) {
        awaitRecord(partition, offset);
    }
    return isLoaded;
}

}  // namespace brokerscope
