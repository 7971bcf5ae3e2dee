#include "ui/pages/groups/overview/event_model.h"

#include "core/groups/events/undated_time.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/cost_text.h"
#include "ui/forms/severity_kind.h"
#include "ui/models/base/copied_text.h"
#include "ui/pages/groups/timeline/time_ticks.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"

#include <algorithm>
#include <ranges>

namespace brokerscope {
namespace {

QString boundsHelp() {
    return EventModel::tr("≥ marks a lower bound and ≤ an upper bound. An empty cell is unknown.");
}

// Those that changed their owner first, then by topic and partition.
void addMoveRows(const EventRow& parent, std::vector<EventRow>& rows) {
    const auto& partitions = parent.timeline->lanes.partitions;
    std::vector<const MovedPartition*> moves;
    for (const auto* list : {&parent.rebalance->moved, &parent.rebalance->returned}) {
        for (const MovedPartition& move : *list) {
            if (static_cast<std::size_t>(move.partition) < partitions.size()) {
                moves.push_back(&move);
            }
        }
    }
    std::ranges::stable_sort(moves, {}, [&partitions](const MovedPartition* move) {
        const PartitionLane& lane = partitions[static_cast<std::size_t>(move->partition)];
        return std::tuple<bool, std::string_view, std::int32_t>(move->from == move->to, lane.topic, lane.partition);
    });
    EventRow row = parent;
    row.canOpen = false;
    row.isOpen = false;
    for (const MovedPartition* move : moves) {
        ++row.key.move;
        row.move = move;
        rows.push_back(row);
    }
}

const TimelineSnapshot* timelineNamed(const std::vector<SharedTimeline>& timelines, const std::string& group) {
    const auto found = std::ranges::lower_bound(timelines, group, {}, &TimelineSnapshot::group);
    return found != timelines.end() && (*found)->group == group ? found->get() : nullptr;
}

bool haveSameKeys(const std::vector<EventRow>& some, const std::vector<EventRow>& others) {
    return std::ranges::equal(some, others, {}, &EventRow::key, &EventRow::key);
}

bool hasWarningFigures(const EventRow& row) {
    const UnreadCost cost = row.cost();
    const bool isWarning = cost.isHarmful || (row.rebalance == nullptr && row.event->severity >= Severity::Warning);
    return isWarning && cost.longestMs.isKnown();
}

QVariant startRoles(const EventRow& row, int role) {
    if (role == Qt::ToolTipRole && !isUndated(row.fromMs())) {
        return momentText(row.fromMs(), QTimeZone::systemTimeZone());
    }
    return {};
}

QVariant whatRoles(const EventRow& row, int role) {
    if (role == EventModel::kWarningRole) {
        return row.rebalance == nullptr && row.event->severity >= Severity::Warning && !hasWarningFigures(row);
    }
    return role == Qt::ToolTipRole ? row.toolTip() : QVariant();
}

QVariant figureRoles(const EventRow& row, int role) {
    return role == EventModel::kWarningRole ? hasWarningFigures(row) : QVariant();
}

}  // namespace

EventModel::EventModel(QObject* parent) : ColumnModel(parent) {
    addTextColumn("started", tr("Started"), &EventRow::startText, startRoles);
    addTextColumn("group", tr("Group"), [](const EventRow& row) {
        return row.rebalance == nullptr ? QString::fromStdString(escapedName(row.event->group)) : QString();
    });
    addTextColumn(
        "what-happened", tr("What happened"), [this](const EventRow& row) { return shortText(row); }, whatRoles);
    addFigureColumns();
}

void EventModel::addFigureColumns() {
    const auto add = [this](const char* id, const QString& title, const QString& help, Text text, Roles other) {
        addColumn({.id = id,
                   .title = title,
                   .text = std::move(text),
                   .isNumber = true,
                   .help = help + u'\n' + boundsHelp(),
                   .other = std::move(other)});
    };
    add("took", tr("Took"), tr("The time from its start to its end."), &EventRow::durationText, {});
    add(
        "longest-pause", tr("Longest pause"), tr("The longest time for which a partition was not consumed."),
        [](const EventRow& row) { return QString::fromStdString(pauseLabel(row.cost().longestMs)); }, figureRoles);
    add(
        "partition-seconds", tr("Total pause"), tr("The sum of the pauses of all partitions."),
        [](const EventRow& row) { return QString::fromStdString(pauseLabel(row.cost().partitionMs)); }, figureRoles);
    add("peak-lag", tr("Peak lag"), tr("The highest total lag of the group, in records."),
        [](const EventRow& row) {
            return row.rebalance == nullptr ? QString::fromStdString(countFigureLabel(row.event->peakLag)) : QString();
        },
        {});
}

QString EventModel::shortText(const EventRow& row) const {
    QString text = row.text();
    if (row.timeline != nullptr) {
        text = m_names[row.timeline->group].shortened(*row.timeline, text);
    }
    return QString::fromStdString(escapedName(text.toStdString()));
}

QVariant EventModel::rowData(const EventRow& row, int role) const {
    if (role == kCopyRole) {
        return row.rebalance == nullptr ? eventLine(*row.event, row.timeline)
                                        : QString::fromStdString(escapedName(row.text().toStdString()));
    }
    if (role != Qt::AccessibleDescriptionRole) {
        return {};
    }
    QStringList states;
    if (row.rebalance == nullptr) {
        states.append(statusName(kindOf(row.event->severity)));
    }
    if (row.event->isStored) {
        states.append(tr("stored"));
    }
    if (row.canOpen) {
        states.append(row.isOpen ? tr("expanded") : tr("collapsed"));
    }
    return states.join(QStringLiteral(", "));
}

void EventModel::addRebalanceRows(const EventRow& event, std::vector<EventRow>& rows) const {
    const RebalanceList& all = event.timeline->rebalances;
    for (const std::uint32_t number : event.event->rebalanceNumbers | std::views::reverse) {
        EventRow row = event;
        row.key.rebalance = number;
        const int position = rebalanceWithNumber(all, row.key.rebalance);
        if (position < 0) {
            continue;
        }
        row.position = static_cast<std::size_t>(position);
        row.rebalance = &all[row.position];
        row.canOpen = !row.rebalance->moved.empty() || !row.rebalance->returned.empty();
        row.isOpen = row.canOpen && m_open.contains(row.key);
        rows.push_back(row);
        if (row.isOpen) {
            addMoveRows(row, rows);
        }
    }
}

std::vector<EventRow> EventModel::rowsOf(const Content& content) const {
    std::vector<EventRow> rows;
    std::map<EventRowKey, int> counts;
    const auto add = [&](const InvestigationEvent& event, bool isEffect, bool hasEffects) {
        EventRow row{.key = EventRowKey::of(event),
                     .event = &event,
                     .timeline = timelineNamed(content.timelines, event.group),
                     .isEffect = isEffect};
        row.key.ordinal = counts[row.key]++;
        const bool hasRebalances = !event.rebalanceNumbers.empty() && row.timeline != nullptr;
        row.canOpen = hasRebalances || hasEffects;
        row.isOpen = row.canOpen && m_open.contains(row.key);
        rows.push_back(row);
        if (row.isOpen && hasRebalances) {
            addRebalanceRows(row, rows);
        }
        return row.isOpen;
    };
    std::map<EventPlace, const InvestigationEvent*> causes;
    for (const InvestigationEvent& event : content.events) {
        if (content.foldsEffects) {
            std::ranges::for_each(event.effects, [&](const EventPlace& effect) { causes.emplace(effect, &event); });
        }
    }
    std::map<const InvestigationEvent*, std::vector<const InvestigationEvent*>> effects;  // null: of no cause
    for (const InvestigationEvent& event : content.events) {
        const auto cause = causes.find({event.group, event.fromMs});
        effects[cause != causes.end() ? cause->second : nullptr].push_back(&event);
    }
    for (const InvestigationEvent* event : effects[nullptr]) {
        if (add(*event, false, effects.contains(event)) && effects.contains(event)) {
            std::ranges::for_each(effects[event],
                                  [&add](const InvestigationEvent* effect) { add(*effect, true, false); });
        }
    }
    return rows;
}

bool EventModel::wouldMoveRows(const Content& content) const {
    return !haveSameKeys(rowsOf(content), m_rows);
}

// Moving a vector keeps the addresses of its elements, which the rows point to.
void EventModel::setContent(Content content) {
    const bool hasOpenRows = std::ranges::any_of(m_rows, &EventRow::isOpen);
    const bool hasChanged =
        content.events != m_content.events || (hasOpenRows && content.timelines != m_content.timelines);
    std::vector<EventRow> rows = rowsOf(content);
    const bool movesRows = !haveSameKeys(rows, m_rows);
    if (movesRows) {
        beginResetModel();
    }
    m_content = std::move(content);
    m_rows = std::move(rows);
    if (movesRows) {
        endResetModel();
    } else if (hasChanged && !m_rows.empty()) {
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    }
}

void EventModel::setOpen(const EventRowKey& key, bool isOpen) {
    const int row = rowOf(key);
    if (row < 0 || !rowAt(row).canOpen || rowAt(row).isOpen == isOpen) {
        return;
    }
    if (isOpen) {
        m_open.insert(key);
    } else {
        m_open.erase(key);
    }
    std::vector<EventRow> rows = rowsOf(m_content);
    const auto added = static_cast<int>(std::ssize(rows) - std::ssize(m_rows));
    if (added > 0) {
        beginInsertRows({}, row + 1, row + added);
    } else if (added < 0) {
        beginRemoveRows({}, row + 1, row - added);
    }
    m_rows = std::move(rows);
    if (added > 0) {
        endInsertRows();
    } else if (added < 0) {
        endRemoveRows();
    }
    Q_EMIT dataChanged(index(row, 0), index(row, ColumnCount - 1));
}

void EventModel::clear() {
    m_open.clear();
    m_names.clear();
    setContent({});
}

const TimelineSnapshot* EventModel::timelineOf(const InvestigationEvent& event) const {
    return timelineNamed(m_content.timelines, event.group);
}

int EventModel::rowOf(const EventRowKey& key) const {
    const auto found = std::ranges::find(m_rows, key, &EventRow::key);
    return found == m_rows.end() ? -1 : static_cast<int>(found - m_rows.begin());
}

}  // namespace brokerscope
