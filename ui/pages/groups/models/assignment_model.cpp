#include "ui/pages/groups/models/assignment_model.h"

#include "core/groups/timeline/partition_order.h"
#include "ui/parts/group_words.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope {
namespace {

// What a lane says of one moment. Intervals may overlap, so all that have begun are looked at.
struct OwnersNow {
    std::vector<MemberIndex> owners;
    std::vector<MemberIndex> target;
    bool isKnown = false;
    bool givesUp = false;
};

OwnersNow ownersNow(const PartitionLane& lane, std::int64_t timeMs) {
    OwnersNow now;
    const auto end = std::ranges::upper_bound(lane.intervals, timeMs, {},
                                              [](const OwnershipInterval& interval) { return interval.span.fromMs; });
    for (auto interval = lane.intervals.begin(); interval != end; ++interval) {
        if (!interval->span.contains(timeMs) || interval->ownership == Ownership::Unknown) {
            continue;
        }
        now.isKnown = true;
        now.givesUp = now.givesUp || interval->ownership == Ownership::PendingRevocation;
        if (interval->owner != MemberIndex::None) {
            now.owners.push_back(interval->owner);
        }
        if (interval->next != MemberIndex::None) {
            now.target.push_back(interval->next);
        }
    }
    if (now.target.empty() && !now.givesUp) {
        now.target = now.owners;
    }
    return now;
}

AssignmentModel::Change changeOf(const OwnersNow& now) {
    using enum AssignmentModel::Change;
    if (!now.isKnown) {
        return Unknown;
    }
    if (now.owners == now.target) {
        return now.owners.empty() ? Unowned : None;
    }
    return now.owners.empty() ? Gets : now.target.empty() ? Loses : Moves;
}

QString changeText(AssignmentModel::Change change) {
    static constexpr std::array<const char*, 6> kWords = {
        "",
        QT_TRANSLATE_NOOP("brokerscope::AssignmentModel", "move"),
        QT_TRANSLATE_NOOP("brokerscope::AssignmentModel", "assign"),
        QT_TRANSLATE_NOOP("brokerscope::AssignmentModel", "revoke"),
        QT_TRANSLATE_NOOP("brokerscope::AssignmentModel", "unassigned"),
        QT_TRANSLATE_NOOP("brokerscope::AssignmentModel", "unknown")};
    static_assert(kWords.size() == static_cast<std::size_t>(AssignmentModel::Change::Unknown) + 1);
    const char* word = kWords.at(static_cast<std::size_t>(change));
    return *word == '\0' ? QString() : AssignmentModel::tr(word);
}

}  // namespace

AssignmentModel::AssignmentModel(QObject* parent) : ColumnModel(parent) {
    addTextColumn("partition", tr("Partition"),
                  [this](std::size_t at) { return partitionText(*m_timeline, laneOf(m_all[at])); });
    addTextColumn("current", tr("Current"), [this](std::size_t at) { return ownersAt(m_all[at], m_beforeMs, false); });
    addTextColumn("target", tr("Target"), [this](std::size_t at) {
        return m_isComparison ? ownersAt(m_all[at], m_afterMs, false) : ownersAt(m_all[at], m_beforeMs, true);
    });
    addTextColumn("change", tr("Change"), [this](std::size_t at) { return changeText(m_all[at].change); });
}

void AssignmentModel::showTarget(const SharedTimeline& timeline, std::int64_t timeMs) {
    std::vector<Row> rows;
    if (timeline != nullptr) {
        orderPartitions(timeline->lanes.partitions, m_order);
        const bool hasTarget = timeline->type != GroupType::Classic;
        for (const std::uint32_t at : m_order) {
            OwnersNow now = ownersNow(timeline->lanes.partitions[at], timeMs);
            if (!hasTarget) {
                now.target = now.owners;
            }
            rows.push_back({PartitionIndex{at}, changeOf(now)});
        }
    }
    m_beforeMs = timeMs;
    take(timeline, std::move(rows), false);
}

void AssignmentModel::showComparison(const SharedTimeline& timeline, std::int64_t beforeMs, std::int64_t afterMs) {
    std::vector<Row> rows;
    if (timeline != nullptr) {
        orderPartitions(timeline->lanes.partitions, m_order);
        // A static member that came back is the same owner there.
        const std::vector<AssignmentDifference> changed = differences(*timeline, beforeMs, afterMs);
        for (const std::uint32_t at : m_order) {
            const OwnersNow before = ownersNow(timeline->lanes.partitions[at], beforeMs);
            const OwnersNow after = ownersNow(timeline->lanes.partitions[at], afterMs);
            const auto difference =
                std::ranges::lower_bound(changed, PartitionIndex{at}, {}, &AssignmentDifference::partition);
            const bool differs = difference != changed.end() && difference->partition == PartitionIndex{at};
            Change change = Change::None;
            if (!before.isKnown || !after.isKnown) {
                change = Change::Unknown;
            } else if (differs) {
                change = before.owners.empty() ? Change::Gets : after.owners.empty() ? Change::Loses : Change::Moves;
            } else if (after.owners.empty()) {
                change = Change::Unowned;
            }
            rows.push_back({PartitionIndex{at}, change});
        }
    }
    m_beforeMs = beforeMs;
    m_afterMs = afterMs;
    take(timeline, std::move(rows), true);
}

void AssignmentModel::setOnlyDifferences(bool only) {
    if (only != m_onlyDifferences) {
        m_onlyDifferences = only;
        take(m_timeline, std::move(m_all), m_isComparison);
    }
}

void AssignmentModel::take(const SharedTimeline& timeline, std::vector<Row> rows, bool isComparison) {
    std::vector<std::size_t> shown;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if (!m_onlyDifferences || rows[i].change != Change::None) {
            shown.push_back(i);
        }
    }
    const bool stays = !shown.empty() && isComparison == m_isComparison && shown == m_shown &&
                       std::ranges::equal(rows, m_all, {}, &Row::index, &Row::index);
    if (!stays) {
        beginResetModel();
    }
    m_timeline = timeline;
    m_all = std::move(rows);
    m_shown = std::move(shown);
    m_isComparison = isComparison;
    if (!stays) {
        endResetModel();
    } else {
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    }
    renameColumn(BeforeColumn, isComparison ? "before" : "current", isComparison ? tr("Before") : tr("Current"));
    renameColumn(AfterColumn, isComparison ? "after" : "target", isComparison ? tr("After") : tr("Target"));
}

const PartitionLane& AssignmentModel::laneOf(const Row& row) const {
    return m_timeline->lanes.partitions[static_cast<std::size_t>(row.index)];
}

QString AssignmentModel::ownersAt(const Row& row, std::int64_t timeMs, bool isTarget) const {
    const OwnersNow now = ownersNow(laneOf(row), timeMs);
    const bool isTold = now.isKnown && (!isTarget || m_timeline->type != GroupType::Classic);
    return isTold ? membersText(m_timeline->lanes, isTarget ? now.target : now.owners) : QStringLiteral("–");
}

int AssignmentModel::differenceCount() const {
    return static_cast<int>(std::ranges::count_if(m_all, [](const Row& row) { return row.change != Change::None; }));
}

QVariant AssignmentModel::rowData(const std::size_t& row, int role) const {
    switch (role) {
        case PartitionRole:
            return static_cast<uint>(m_all[row].index);
        case ChangeRole:
            return static_cast<int>(m_all[row].change);
        default:
            return {};
    }
}

}  // namespace brokerscope
