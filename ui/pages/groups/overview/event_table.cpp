#include "ui/pages/groups/overview/event_table.h"

#include "core/text/groups/event_sentences.h"
#include "ui/pages/groups/overview/event_delegate.h"
#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/pointer_watch.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/plain_table.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QScrollBar>
#include <QVBoxLayout>

namespace brokerscope {

EventTable::EventTable(Scope scope, QWidget* parent)
    : QWidget(parent)
    , m_scope(scope)
    , m_model(new EventModel(this))
    , m_table(
          makePlainTable(*m_model, scope == Scope::OneGroup ? "events" : "events-of-all-groups", tr("Events"), this))
    , m_delegate(new EventDelegate(*m_model, m_table))
    , m_pointer(new PointerWatch(*m_table->viewport()))
    , m_retry(new QTimer(this))
    , m_omission(new QLabel(this)) {
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setItemDelegate(m_delegate);
    m_table->setColumnHidden(EventModel::GroupColumn, scope == Scope::OneGroup);
    m_table->setColumnHidden(EventModel::LagColumn, scope == Scope::OneGroup);  // the details have it
    useCompactRows(*m_table);
    // The titles of the figures are wider than their cells.
    followFont(*m_table, [this] { m_table->horizontalHeader()->setFont(smallFont()); });
    growColumns(*m_table).setStretchedColumn(EventModel::WhatColumn);
    QString emptyText = tr("No events were seen in this time range.");
    if (scope == Scope::AllGroups) {
        emptyText = tr("No problems were seen in this time range. Select a group to list its rebalances.");
    }
    new ListPlaceholder(*m_table, emptyText);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(0);
    layout->addWidget(m_table);
    layout->addWidget(m_omission);
    m_omission->setForegroundRole(QPalette::PlaceholderText);
    m_omission->setIndent(Metrics::Spacing);
    m_omission->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    m_omission->hide();
    constexpr std::chrono::milliseconds kRetryInterval{300};
    m_retry->setSingleShot(true);
    m_retry->setInterval(kRetryInterval);
    m_retry->callOnTimeout(this, [this] { listEvents(Update::UnlessPointedAt, selectedKey()); });
    connectTable();
}

void EventTable::connectTable() {
    m_table->installEventFilter(this);
    m_table->viewport()->installEventFilter(this);
    connect(m_model, &EventModel::modelReset, this, &EventTable::spanMoves);
    connect(m_model, &EventModel::rowsInserted, this, &EventTable::spanMoves);
    connect(m_table, &QTableView::clicked, this, &EventTable::rowChosen);
    if (m_scope == Scope::AllGroups) {
        connect(m_table, &QTableView::activated, this, &EventTable::rowChosen);
        return;
    }
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] {
        if (selectedRow() != nullptr) {
            Q_EMIT rowChosen();
        }
    });
    connect(m_table, &QTableView::activated, this, [this](const QModelIndex& index) {
        const EventRow row = m_model->rowAt(index.row());
        m_model->setOpen(row.key, !row.isOpen);
        if (row.depth() == 1) {
            Q_EMIT rebalanceActivated();
        }
    });
}

void EventTable::clear() {
    m_all = {};
    m_model->clear();
    m_omission->hide();
    growColumns(*m_table).restart();
}

void EventTable::setContent(EventModel::Content content) {
    m_all = std::move(content);
    sortNewestFirst(m_all.events);
    listEvents(Update::UnlessPointedAt, selectedKey());
}

void EventTable::setPeriod(std::int64_t fromMs, std::int64_t toMs) {
    m_fromMs = fromMs;
    m_toMs = toMs;
    listEvents(Update::UnlessPointedAt, selectedKey());
}

QString EventTable::text() const {
    QStringList lines;
    for (const InvestigationEvent& event : events()) {
        lines.append(eventLine(event, m_model->timelineOf(event)));
    }
    lines.append(m_omission->text());
    return lines.join(u'\n');
}

ConcludedEvents EventTable::eventsWithMessages() const {
    ConcludedEvents listed = events();
    for (InvestigationEvent& event : listed) {
        event.message = eventMessage(event, m_model->timelineOf(event));
    }
    return listed;
}

void EventTable::listEvents(Update update, const std::optional<EventRowKey>& selected) {
    EventModel::Content listed{.timelines = m_all.timelines, .foldsEffects = m_scope == Scope::AllGroups};
    for (const InvestigationEvent& event : m_all.events) {
        // The time axis does not reach back to most stored events.
        const bool isInPeriod =
            (event.toMs >= m_fromMs && event.fromMs <= m_toMs) || (event.isStored && m_toMs == INT64_MAX);
        const bool isWanted = isInPeriod && listed.events.size() < kMaxEvents;
        if (isWanted || (m_scope == Scope::OneGroup && selected && selected->event() == EventRowKey::of(event))) {
            listed.events.push_back(event);
        }
    }
    const bool mayWait = update == Update::UnlessPointedAt && m_model->rowCount() > 0;
    if (mayWait && m_pointer->isPointing() && m_model->wouldMoveRows(listed)) {
        m_retry->start();
        return;
    }
    QString omission;
    if (listed.events.size() >= kMaxEvents) {
        omission = tr("Only the latest %1 events of this time range are listed.").arg(kMaxEvents);
    } else if (listed.events.size() < m_all.events.size()) {
        omission = tr("There are more events outside this time range.");
    }
    m_omission->setText(omission);
    m_omission->setVisible(!omission.isEmpty());

    // At the top, new events come into view. Elsewhere the first visible row stays the first.
    const int scrolled = m_table->verticalScrollBar()->value();
    std::optional<EventRowKey> top;
    if (scrolled > 0 && scrolled < m_model->rowCount()) {
        top = m_model->rowAt(scrolled).key;
    }
    m_model->setContent(std::move(listed));
    if (selected && selected != selectedKey()) {
        m_table->setAutoScroll(false);
        select(*selected);
        m_table->setAutoScroll(true);
    }
    if (const int row = top ? m_model->rowOf(*top) : -1; row >= 0 && row != scrolled) {
        m_table->doItemsLayout();
        m_table->verticalScrollBar()->setValue(row);
    }
}

const EventRow* EventTable::selectedRow() const {
    const QModelIndexList cells = m_table->selectionModel()->selectedIndexes();
    return cells.isEmpty() ? nullptr : &m_model->rowAt(cells.front().row());
}

std::optional<EventRowKey> EventTable::selectedKey() const {
    const EventRow* row = selectedRow();
    return row != nullptr ? std::optional(row->key) : std::nullopt;
}

void EventTable::select(const EventRowKey& key) {
    const QSignalBlocker blocker(this);
    m_table->setCurrentIndex(m_model->index(m_model->rowOf(key), EventModel::WhatColumn));
}

void EventTable::selectEvent(const InvestigationEvent& event) {
    const EventRowKey key = EventRowKey::of(event);
    listEvents(Update::Now, key);
    m_table->scrollTo(m_table->currentIndex());
}

void EventTable::selectRebalance(std::uint32_t number) {
    const auto event = std::ranges::find_if(m_all.events, [number](const InvestigationEvent& one) {
        return std::ranges::binary_search(one.rebalanceNumbers, number);
    });
    if (event == m_all.events.end()) {
        clearSelection();
        return;
    }
    EventRowKey key = EventRowKey::of(*event);
    listEvents(Update::Now, key);
    m_model->setOpen(key, true);
    key.rebalance = number;
    m_table->doItemsLayout();
    select(key);
}

void EventTable::clearSelection() {
    m_table->selectionModel()->clear();
}

// A move has no figures, and needs their room.
void EventTable::spanMoves() {
    m_table->clearSpans();
    for (int row = 0; row < m_model->rowCount(); ++row) {
        if (m_model->rowAt(row).move != nullptr) {
            m_table->setSpan(row, EventModel::WhatColumn, 1, EventModel::ColumnCount - EventModel::WhatColumn);
        }
    }
}

// False: no arrow is there.
bool EventTable::toggleAt(QPoint point) {
    const QModelIndex cell = m_table->indexAt(point);
    if (!cell.isValid() || point.x() > m_table->visualRect(cell).left() + m_delegate->indentOf(cell)) {
        return false;
    }
    const EventRow row = m_model->rowAt(cell.row());
    if (const EventRow* selected = selectedRow();
        row.isOpen && selected != nullptr && (selected->key.parent() == row.key || selected->key.event() == row.key)) {
        m_table->setCurrentIndex(cell);
    }
    m_model->setOpen(row.key, !row.isOpen);
    return row.canOpen;
}

// As in a tree. False: the key has no such meaning.
bool EventTable::runKey(int key) {
    if (key == Qt::Key_Escape && selectedRow() != nullptr) {
        clearSelection();
        Q_EMIT selectionDropped();
        return true;
    }
    if (!m_table->currentIndex().isValid() || (key != Qt::Key_Left && key != Qt::Key_Right)) {
        return false;
    }
    const EventRow row = m_model->rowAt(m_table->currentIndex().row());
    if (key == Qt::Key_Right && row.canOpen && !row.isOpen) {
        m_model->setOpen(row.key, true);
        return true;
    }
    // The other cells can be reached too, for a screen reader.
    if (key == Qt::Key_Right || m_table->currentIndex().column() > EventModel::WhatColumn) {
        return false;
    }
    if (row.isOpen) {
        m_model->setOpen(row.key, false);
    } else if (row.depth() > 0) {
        m_table->setCurrentIndex(m_model->index(m_model->rowOf(row.key.parent()), EventModel::WhatColumn));
    }
    return row.isOpen || row.depth() > 0;
}

bool EventTable::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_table && event->type() == QEvent::KeyPress) {
        return runKey(static_cast<QKeyEvent*>(event)->key());
    }
    const bool isPress = event->type() == QEvent::MouseButtonPress || event->type() == QEvent::MouseButtonDblClick;
    if (watched != m_table && isPress) {
        const auto* mouse = static_cast<QMouseEvent*>(event);
        m_isOnArrow = mouse->button() == Qt::LeftButton && toggleAt(mouse->pos());
        return m_isOnArrow;
    }
    // The view would take the rest of that gesture for a click or a selection.
    if (watched != m_table && event->type() == QEvent::MouseButtonRelease) {
        return std::exchange(m_isOnArrow, false);
    }
    return m_isOnArrow && event->type() == QEvent::MouseMove;
}

}  // namespace brokerscope
