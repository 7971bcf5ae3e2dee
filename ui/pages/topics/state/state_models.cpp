#include "ui/pages/topics/state/state_models.h"

#include <algorithm>
#include <map>

namespace brokerscope {
namespace {

QString changeWord(ObjectDifference::Change change) {
    switch (change) {
        case ObjectDifference::Change::Added:
            return StateObjectModel::tr("added");
        case ObjectDifference::Change::Removed:
            return StateObjectModel::tr("deleted");
        case ObjectDifference::Change::Changed:
            return StateObjectModel::tr("changed");
    }
    return {};
}

QString factValue(const StateFact& fact) {
    return fact.isSecret ? QStringLiteral("***") : QString::fromStdString(fact.json);
}

}  // namespace

StateObjectModel::StateObjectModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
    addTextColumn("object", tr("Object"), [](const auto& row) {
        return row.id.id.empty() ? QStringLiteral("\"\"") : QString::fromStdString(row.id.id);
    });
    addTextColumn("type", tr("Type"), [](const auto& row) { return QString::fromUtf8(objectKindName(row.id.kind)); });
    addTextColumn("change", tr("Change"), [this](const auto& row) {
        return row.difference >= 0 ? changeWord(m_differences[static_cast<std::size_t>(row.difference)].change)
                                   : QString();
    });
}

void StateObjectModel::setMoment(const RecordedState& moment) {
    beginResetModel();
    m_differences = moment.differences;
    m_rows.clear();
    std::map<StateObjectId, int> changed;
    for (std::size_t i = 0; i < m_differences.size(); ++i) {
        changed.emplace(m_differences[i].id, static_cast<int>(i));
        m_rows.push_back({m_differences[i].id, static_cast<int>(i)});
    }
    for (const StateObjectId& id : moment.objects) {
        if (!changed.contains(id)) {
            m_rows.push_back({id, -1});
        }
    }
    endResetModel();
}

const StateObjectId* StateObjectModel::object(const QModelIndex& index) const {
    return hasRow(index) ? &rowAt(index.row()).id : nullptr;
}

const ObjectDifference* StateObjectModel::difference(const QModelIndex& index) const {
    const int at = hasRow(index) ? rowAt(index.row()).difference : -1;
    return at >= 0 ? &m_differences[static_cast<std::size_t>(at)] : nullptr;
}

QModelIndex StateObjectModel::indexOf(const StateObjectId& id) const {
    const auto found = std::ranges::find(m_rows, id, &StateObjectRow::id);
    return found == m_rows.end() ? QModelIndex() : index(static_cast<int>(found - m_rows.begin()), 0);
}

QVariant StateObjectModel::rowData(const StateObjectRow& row, int role) const {
    return role == ChangedRole ? QVariant(row.difference >= 0) : QVariant();
}

StateFactModel::StateFactModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
    addTextColumn("field", tr("Field"), &StateFactRow::fact);
    addTextColumn(
        "value", tr("Value"), [](const auto& row) { return row.value.summary; },
        [](const auto& row, int role) { return role == Qt::ToolTipRole ? row.value.details : QVariant(); });
    addTextColumn(
        "before", tr("Before"), [](const auto& row) { return row.before.summary; },
        [](const auto& row, int role) { return role == Qt::ToolTipRole ? row.before.details : QVariant(); });
    addTextColumn("written-at", tr("Written at"), &StateFactRow::from);
}

void StateFactModel::setFacts(const std::optional<StateObject>& object, const ObjectDifference* difference,
                              const TopicNameOf& nameOf) {
    beginResetModel();
    m_rows.clear();
    std::map<FactPath, const FactDifference*> changes;
    for (std::size_t i = 0; difference != nullptr && i < difference->facts.size(); ++i) {
        changes.emplace(difference->facts[i].path(), &difference->facts[i]);
    }
    const bool isGroup = object ? object->id.kind == StateObjectKind::Group
                                : difference != nullptr && difference->id.kind == StateObjectKind::Group;
    const auto valueOf = [&nameOf, isGroup](const StateFact* fact) -> StateFieldText {
        if (fact == nullptr) {
            return {};
        }
        if (isGroup && !fact->isSecret) {
            return groupFieldText(*fact, nameOf);
        }
        const QString json = QString::fromStdString(withTopicNames(factValue(*fact).toStdString(), nameOf));
        return {json, json};
    };
    const auto add = [&](const FactPath& path, const StateFact* now, const StateFact* before, bool isChanged) {
        const StateFact& fact = now != nullptr ? *now : *before;
        m_rows.push_back({QString::fromStdString(factName(path)), valueOf(now), valueOf(before),
                          fact.from.offset < 0       ? QString()
                          : fact.from.checkpoint < 0 ? tr("offset %1").arg(fact.from.offset)
                                                     : tr("snapshot %1").arg(fact.from.checkpoint),
                          fact.from.checkpoint < 0 ? fact.from.offset : -1, isChanged});
    };
    if (object) {
        for (const StateFact& fact : object->facts) {
            const auto change = changes.find(fact.path);
            const bool isChanged = change != changes.end();
            add(fact.path, &fact, isChanged && change->second->before ? &*change->second->before : nullptr, isChanged);
        }
    }
    for (const auto& [path, change] : changes) {
        if (!change->after) {
            add(path, nullptr, &*change->before, true);
        }
    }
    if (object) {
        markDoubts(object->doubtful);
    }
    endResetModel();
}

// A fact that a broken record would have set has a row too.
void StateFactModel::markDoubts(const std::vector<DoubtfulFact>& doubts) {
    std::map<QString, QString> reasons;
    for (const DoubtfulFact& doubt : doubts) {
        reasons.emplace(QString::fromStdString(doubt.name),
                        tr("uncertain: %1").arg(QString::fromStdString(doubt.sentence())));
    }
    for (StateFactRow& row : m_rows) {
        if (const auto reason = reasons.extract(row.fact)) {
            row.from += QStringLiteral(" · ") + reason.mapped();
        }
    }
    for (const auto& [fact, reason] : reasons) {
        m_rows.push_back({fact, {tr("unknown"), {}}, {}, reason, -1, false});
    }
}

QVariant StateFactModel::rowData(const StateFactRow& row, int role) const {
    switch (role) {
        case OffsetRole:
            return static_cast<qlonglong>(row.offset);
        case ChangedRole:
            return row.isChanged;
        default:
            return {};
    }
}

}  // namespace brokerscope
