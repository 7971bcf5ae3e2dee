#include "ui/pages/groups/models/moves_model.h"

#include "core/text/groups/group_labels.h"
#include "ui/parts/group_words.h"

#include <algorithm>
#include <tuple>

namespace brokerscope {

void MovesModel::show(const SharedTimeline& timeline, const Rebalance* rebalance) {
    // Snapshots share a rebalance that has not changed.
    if (rebalance == m_rebalance) {
        m_timeline = timeline;
        return;
    }
    beginResetModel();
    m_timeline = timeline;
    m_rebalance = rebalance;
    m_rows.clear();
    if (rebalance != nullptr) {
        const auto& partitions = timeline->lanes.partitions;
        const auto placeOf = [&partitions](const MovedPartition& move) {
            const PartitionLane& lane = partitions[static_cast<std::size_t>(move.partition)];
            return std::tuple<bool, std::string_view, std::int32_t>(move.from == move.to, lane.topic, lane.partition);
        };
        m_rows = rebalance->moved;
        m_rows.insert(m_rows.end(), rebalance->returned.begin(), rebalance->returned.end());
        std::erase_if(m_rows, [&partitions](const MovedPartition& move) {
            return static_cast<std::size_t>(move.partition) >= partitions.size();
        });
        std::ranges::stable_sort(m_rows, {}, placeOf);
    }
    endResetModel();
}

QString MovesModel::summary() const {
    if (m_rebalance == nullptr) {
        return {};
    }
    const auto active = std::ranges::count(m_timeline->lanes.partitions, TaskRole::Active, &PartitionLane::role);
    return QString::fromStdString(movesSummary(*m_rebalance, static_cast<std::size_t>(active)));
}

int MovesModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int MovesModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QString MovesModel::cell(const MovedPartition& move, int column) const {
    const GroupLanes& lanes = m_timeline->lanes;
    const auto owner = [&](MemberIndex member) {
        return QString::fromStdString(ownerLabel(lanes, member, m_rebalance->hasUnknownOwners));
    };
    switch (column) {
        case PartitionColumn:
            return partitionText(*m_timeline, lanes.partitions[static_cast<std::size_t>(move.partition)]);
        case FromColumn:
            return owner(move.from);
        case ToColumn:
            return move.from == move.to ? tr("(same member)") : owner(move.to);
        default:
            return unownedShown(move, tr("unknown"));
    }
}

QVariant MovesModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const MovedPartition& move = m_rows[static_cast<std::size_t>(index.row())];
    if (role == kNamedMemberRole && (index.column() == FromColumn || index.column() == ToColumn)) {
        return static_cast<uint>(index.column() == FromColumn ? move.from : move.to);
    }
    if (role == PartitionRole) {
        return static_cast<uint>(move.partition);
    }
    return role == Qt::DisplayRole ? QVariant(cell(move, index.column())) : QVariant();
}

QVariant MovesModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Partition"), tr("From"), tr("To"), tr("Unassigned for")}.value(section);
}

}  // namespace brokerscope
