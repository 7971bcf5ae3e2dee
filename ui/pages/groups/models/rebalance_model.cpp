#include "ui/pages/groups/models/rebalance_model.h"

#include "core/groups/events/undated_time.h"
#include "core/text/groups/group_labels.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/group_words.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

// Null: nothing moved. What is known to have lasted so long at least counts as that.
const MovedPartition* longestUnowned(const Rebalance& rebalance) {
    const auto length = [](const MovedPartition& moved) { return std::max(moved.unownedMs, moved.atLeastMs); };
    const MovedPartition* longest = nullptr;
    for (const auto* list : {&rebalance.moved, &rebalance.returned}) {
        for (const MovedPartition& moved : *list) {
            longest = longest == nullptr || length(moved) > length(*longest) ? &moved : longest;
        }
    }
    return longest;
}

QVariant triggerRoles(const Rebalance& rebalance, int role) {
    if (role == Qt::ToolTipRole && !rebalance.triggers.empty()) {
        return QString::fromStdString(rebalance.triggers.front().words);
    }
    if (role == kNamedMemberRole && rebalance.triggers.size() == 1) {
        return static_cast<uint>(rebalance.triggers.front().member);
    }
    return {};
}

}  // namespace

RebalanceModel::RebalanceModel(QObject* parent) : ColumnModel(parent), m_zone(QTimeZone::systemTimeZone()) {
    addNumberColumn("no", tr("No."), [](const auto& row) { return grouped(row.number); });
    addTextColumn("started", tr("Started"), [this](const auto& row) {
        return isUndated(row.span.fromMs)
                   ? QStringLiteral("?")
                   : QDateTime::fromMSecsSinceEpoch(row.span.fromMs, m_zone).toString(u"HH:mm:ss.zzz");
    });
    addNumberColumn("duration", tr("Duration"),
                    [](const auto& row) { return QString::fromStdString(durationLabel(row)); });
    addTextColumn(
        "trigger", tr("Trigger"),
        [this](const auto& row) {
            return QString::fromStdString(triggersLabel(m_timeline->lanes, row, row.triggers.size()));
        },
        triggerRoles);
    addNumberColumn("moved", tr("Moved"), [](const auto& row) { return QString::fromStdString(movedCountLabel(row)); });
    addNumberColumn("max-unassigned", tr("Max unassigned"), [](const auto& row) {
        const MovedPartition* longest = longestUnowned(row);
        const QString unknown = QStringLiteral("–");
        return longest != nullptr ? unownedShown(*longest, unknown) : unknown;
    });
    addTextColumn("epoch", tr("Epoch"),
                  [](const auto& row) { return row.epochAfter < 0 ? QString() : grouped(row.epochAfter); });
}

void RebalanceModel::setTimeline(SharedTimeline timeline) {
    beginResetModel();
    m_timeline = std::move(timeline);
    m_rows = m_timeline != nullptr ? static_cast<int>(m_timeline->rebalances.size()) : 0;
    endResetModel();
    nameEpochColumn();
}

void RebalanceModel::nameEpochColumn() {
    const bool isClassic = m_timeline != nullptr && m_timeline->type == GroupType::Classic;
    renameColumn(EpochColumn, isClassic ? "generation" : "epoch", isClassic ? tr("Generation") : tr("Epoch"));
}

void RebalanceModel::setZone(const QTimeZone& zone) {
    m_zone = zone;
    if (m_rows > 0) {
        Q_EMIT dataChanged(index(0, BeganColumn), index(m_rows - 1, BeganColumn));
    }
}

void RebalanceModel::update(const SharedTimeline& timeline) {
    if (timeline == nullptr || m_timeline == nullptr) {
        if (timeline != m_timeline) {
            setTimeline(timeline);
        }
        return;
    }
    const RebalanceList& now = timeline->rebalances;
    const int rows = static_cast<int>(now.size());
    if (m_rows == 0 || rows < m_rows || now.front().number != m_timeline->rebalances.front().number) {
        setTimeline(timeline);
        return;
    }
    if (rows > m_rows) {
        // The latest is at the top.
        beginInsertRows({}, 0, rows - m_rows - 1);
    }
    const SharedTimeline before = std::exchange(m_timeline, timeline);
    const int same = std::exchange(m_rows, rows);
    if (rows > same) {
        endInsertRows();
    }
    nameEpochColumn();
    // A late event may have changed any of them; what is shared did not change.
    int first = 0;
    while (first < same &&
           &before->rebalances[static_cast<std::size_t>(first)] == &now[static_cast<std::size_t>(first)]) {
        ++first;
    }
    if (first < same) {
        Q_EMIT dataChanged(index(0, 0), index(rows - 1 - first, ColumnCount - 1));
    }
}

const Rebalance* RebalanceModel::rebalance(const QModelIndex& index) const {
    return hasRow(index) ? &rowAt(index.row()) : nullptr;
}

QModelIndex RebalanceModel::indexOf(std::uint32_t number) const {
    if (m_timeline == nullptr) {
        return {};
    }
    const auto& all = m_timeline->rebalances;
    const auto found = std::ranges::lower_bound(all, number, {}, &Rebalance::number);
    return found != all.end() && found->number == number ? index(m_rows - 1 - static_cast<int>(found - all.begin()), 0)
                                                         : QModelIndex();
}

QVariant RebalanceModel::rowData(const Rebalance& row, int role) const {
    switch (role) {
        case NumberRole:
            return row.number;
        case RunningRole:
            return row.span.toMs == kStillGoing;
        default:
            return {};
    }
}

}  // namespace brokerscope
