#include "ui/pages/groups/overview/event_table.h"

#include "core/groups/events/undated_time.h"
#include "core/text/formats/assignment_text.h"
#include "ui/forms/severity_kind.h"
#include "ui/models/base/column_model.h"
#include "ui/models/base/copied_text.h"
#include "ui/pages/groups/timeline/time_ticks.h"
#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/plain_table.h"
#include "ui/widgets/tables/wrapping_delegate.h"

#include <QDateTime>
#include <QHeaderView>
#include <QLabel>
#include <QScrollBar>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

using EventColumn = TableColumn<const EventSentence*>;

QString eventClock(const EventSentence* event) {
    return isUndated(event->fromMs) ? QString()
                                    : clockText(event->fromMs, QTimeZone::systemTimeZone()).section(u'.', 0, 0);
}

QString eventLine(const EventSentence& event) {
    const QTimeZone zone = QTimeZone::systemTimeZone();
    const QString time = isUndated(event.fromMs)
                             ? QString()
                             : QDateTime::fromMSecsSinceEpoch(event.fromMs, zone).toString(Qt::ISODate) + u' ';
    const std::string group = event.group.empty() ? "" : event.group + ": ";
    return time + QString::fromStdString(escapedName(group + event.message));
}

QVariant eventDate(const EventSentence* event, int role) {
    const bool isWanted = role == Qt::ToolTipRole && !isUndated(event->fromMs);
    return isWanted ? momentText(event->fromMs, QTimeZone::systemTimeZone()) : QVariant();
}

QVariant eventSeverity(const EventSentence* event, int role) {
    const StatusKind kind = kindOf(event->severity);
    if (role == Qt::DecorationRole && kind >= StatusKind::Warning) {
        return icon(statusIconName(kind), statusIconRole(kind));
    }
    return role == Qt::AccessibleTextRole ? statusName(kind) : QVariant();
}

std::vector<EventColumn> eventColumns(EventTable::Scope scope) {
    const auto message = [scope](const EventSentence* event) {
        const bool namesGroup = scope == EventTable::Scope::AllGroups && !event->group.empty();
        return QString::fromStdString(escapedName(namesGroup ? event->group + ": " + event->message : event->message));
    };
    return {EventColumn{.title = EventTable::tr("Time"), .text = eventClock, .other = eventDate},
            EventColumn{.title = EventTable::tr("Severity"),
                        .text = [](const EventSentence*) { return QString(); },
                        .other = eventSeverity},
            EventColumn{.title = EventTable::tr("Event"), .text = message}};
}

}  // namespace

class EventTable::Model : public ColumnModel<const EventSentence*> {
public:
    Model(Scope scope, QObject* parent) : ColumnModel(eventColumns(scope), parent) {}

    const std::vector<EventSentence>& events() const { return m_events; }
    void setEvents(std::vector<EventSentence> events) {
        beginResetModel();
        m_events = std::move(events);
        endResetModel();
    }

    std::size_t rowTotal() const override { return m_events.size(); }
    QVariant data(const QModelIndex& index, int role) const override {
        return role == kCopyRole && index.isValid() ? eventLine(*rowAt(index.row())) : ColumnModel::data(index, role);
    }
    const EventSentence* rowAt(int row) const override { return &m_events.at(static_cast<std::size_t>(row)); }

private:
    std::vector<EventSentence> m_events;
};

EventTable::EventTable(Scope scope, QWidget* parent)
    : QWidget(parent)
    , m_model(new Model(scope, this))
    , m_table(makePlainTable(*m_model, nullptr, tr("Events"), this))
    , m_omission(new QLabel(this)) {
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setWordWrap(true);
    m_table->setItemDelegate(new WrappingDelegate(*m_table, *m_table->horizontalHeader()));
    m_table->horizontalHeader()->hide();
    growColumns(*m_table);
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
    const auto choose = [this](const QModelIndex& index) {
        if (index.isValid()) {
            // A copy, since choosing it may replace the events.
            Q_EMIT eventChosen(EventSentence(*m_model->rowAt(index.row())));
        }
    };
    connect(m_table, &QTableView::clicked, this, choose);
    connect(m_table, &QTableView::activated, this, choose);
    if (scope == Scope::OneGroup) {
        connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, choose);
    }
}

const std::vector<EventSentence>& EventTable::events() const {
    return m_model->events();
}

void EventTable::setEvents(std::vector<EventSentence> events) {
    m_all = std::move(events);
    sortNewestFirst(m_all);
    listEvents();
}

void EventTable::setPeriod(std::int64_t fromMs, std::int64_t toMs) {
    m_fromMs = fromMs;
    m_toMs = toMs;
    listEvents();
}

QString EventTable::text() const {
    QStringList lines;
    for (const EventSentence& event : events()) {
        lines.append(eventLine(event));
    }
    lines.append(m_omission->text());
    return lines.join(u'\n');
}

void EventTable::listEvents() {
    std::vector<EventSentence> events;
    for (auto event = m_all.begin(); event != m_all.end() && events.size() < kMaxEvents; ++event) {
        if (event->toMs >= m_fromMs && event->fromMs <= m_toMs) {
            events.push_back(*event);
        }
    }
    QString omission;
    if (events.size() == kMaxEvents) {
        omission = tr("Only the latest %1 events of this time range are listed.").arg(kMaxEvents);
    } else if (events.size() < m_all.size()) {
        omission = tr("There are more events outside this time range.");
    }
    m_omission->setText(omission);
    m_omission->setVisible(!omission.isEmpty());
    if (events == m_model->events()) {
        return;
    }
    const QModelIndex current = m_table->currentIndex();
    const EventSentence selected = current.isValid() ? *m_model->rowAt(current.row()) : EventSentence();
    const auto same = std::ranges::find_if(events, [&selected](const EventSentence& event) {
        return event.fromMs == selected.fromMs && event.group == selected.group && event.memberId == selected.memberId;
    });
    const auto row = static_cast<int>(same - events.begin());
    const int scrolled = m_table->verticalScrollBar()->value();
    const QSignalBlocker blocker(this);
    m_model->setEvents(std::move(events));
    m_table->setCurrentIndex(m_model->index(row, 0));
    m_table->verticalScrollBar()->setValue(scrolled);
}

std::int64_t momentOfEvent(const EventSentence& event) {
    if (event.toMs == kStillGoing) {
        return -1;
    }
    // The next rebalance may begin at the end of this one.
    return event.memberId.empty() ? std::max(event.fromMs, event.toMs - 1) : event.fromMs;
}

}  // namespace brokerscope
