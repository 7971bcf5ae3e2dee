#include "ui/pages/groups/models/moves_model.h"

#include "core/text/groups/group_labels.h"
#include "ui/parts/group_words.h"

#include <algorithm>
#include <tuple>

namespace brokerscope {

MovesModel::MovesModel(QObject* parent) : ColumnModel(parent) {
    const auto owner = [this](MemberIndex member) {
        return QString::fromStdString(ownerLabel(m_timeline->lanes, member, m_rebalance->hasUnknownOwners));
    };
    const auto namesMember = [](MemberIndex MovedPartition::*member) {
        return [member](const MovedPartition& row, int role) {
            return role == kNamedMemberRole ? QVariant(static_cast<uint>(row.*member)) : QVariant();
        };
    };
    addTextColumn("partition", tr("Partition"), [this](const auto& row) {
        return partitionText(*m_timeline, m_timeline->lanes.partitions[static_cast<std::size_t>(row.partition)]);
    });
    addTextColumn(
        "from", tr("From"), [owner](const auto& row) { return owner(row.from); }, namesMember(&MovedPartition::from));
    addTextColumn(
        "to", tr("To"), [owner](const auto& row) { return row.from == row.to ? tr("(same member)") : owner(row.to); },
        namesMember(&MovedPartition::to));
    addTextColumn("unassigned-for", tr("Unassigned for"),
                  [](const auto& row) { return unownedShown(row, tr("unknown")); });
}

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

QVariant MovesModel::rowData(const MovedPartition& row, int role) const {
    return role == PartitionRole ? QVariant(static_cast<uint>(row.partition)) : QVariant();
}

}  // namespace brokerscope
