#include "ui/pages/groups/models/members_model.h"

#include "core/text/groups/group_situation.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/group_words.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool isMemberNumber(int column) {
    return column == MembersModel::EpochColumn || column == MembersModel::CountColumn;
}

std::size_t sizeOf(const SharedAssignment& assignment) {
    return assignment ? partitionCount(*assignment) : 0;
}

// What the coordinator says, or what follows from what the member has and is to have.
QString memberState(GroupType type, const MemberInterval& as, const TargetDifference& difference) {
    if (as.isAway) {
        return MembersModel::tr("away");
    }
    QString state;
    if (as.stateCode >= 0) {
        const Reconciliation known = reconciliationOf(type, as.stateCode);
        state = QString::fromUtf8(reconciliationName(type, known).data());
        if (known == Reconciliation::Unknown) {
            state = QStringLiteral("%1 (%2)").arg(state).arg(as.stateCode);
        }
    }
    QStringList waits;
    if (const std::size_t count = sizeOf(difference.toRevoke); count > 0) {
        waits.append(MembersModel::tr("revoking %1").arg(count));
    }
    if (const std::size_t count = sizeOf(difference.toTake); count > 0) {
        waits.append(MembersModel::tr("awaiting %1").arg(count));
    }
    if (waits.isEmpty()) {
        return state.isEmpty() ? QStringLiteral("–") : state;
    }
    return state.isEmpty() ? waits.join(QStringLiteral(", "))
                           : QStringLiteral("%1 · %2").arg(state, waits.join(QStringLiteral(", ")));
}

// "web-1 (static, classic)"
QString markedName(const TimelineSnapshot& timeline, MemberIndex member) {
    const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(member)];
    QStringList marks;
    if (!lane.instanceId.empty()) {
        marks.append(MembersModel::tr("static"));
    }
    if (isStillClassic(timeline, lane)) {
        marks.append(MembersModel::tr("classic"));
    }
    const QString name = memberText(timeline.lanes, member);
    return marks.isEmpty() ? name : QStringLiteral("%1 (%2)").arg(name, marks.join(QStringLiteral(", ")));
}

}  // namespace

void MembersModel::show(const SharedTimeline& timeline, std::int64_t timeMs) {
    if (timeline == m_timeline && timeMs == m_timeMs) {
        return;
    }
    std::vector<MemberAt> rows = timeline != nullptr ? membersAt(*timeline, timeMs) : std::vector<MemberAt>();
    const bool stays = !rows.empty() && std::ranges::equal(rows, m_rows, {}, &MemberAt::member, &MemberAt::member);
    if (!stays) {
        beginResetModel();
    }
    m_timeline = timeline;
    m_timeMs = timeMs;
    m_rows = std::move(rows);
    if (!stays) {
        endResetModel();
    } else {
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, ColumnCount - 1));
    }
}

std::string MembersModel::assignor() const {
    if (m_timeline == nullptr) {
        return {};
    }
    const auto& states = m_timeline->lanes.states;
    const std::size_t state = firstEndingAfter(states, m_timeMs);
    return state < states.size() ? states[state].assignor : std::string();
}

QModelIndex MembersModel::indexOf(MemberIndex member) const {
    const auto found = std::ranges::find(m_rows, member, &MemberAt::member);
    return found == m_rows.end() ? QModelIndex() : index(static_cast<int>(found - m_rows.begin()), 0);
}

const MemberLane& MembersModel::laneOf(const MemberAt& row) const {
    return m_timeline->lanes.members[static_cast<std::size_t>(row.member)];
}

const MemberInterval& MembersModel::intervalOf(const MemberAt& row) const {
    return laneOf(row).intervals[row.interval];
}

int MembersModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

int MembersModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
}

QString MembersModel::cell(const MemberAt& row, int column) const {
    const MemberLane& lane = laneOf(row);
    const MemberInterval& as = intervalOf(row);
    switch (column) {
        case MemberColumn:
            return markedName(*m_timeline, row.member);
        case HostColumn: {
            const QString host = QString::fromStdString(lane.host);
            return host.startsWith(QLatin1Char('/')) ? host.mid(1) : host;
        }
        case EpochColumn:
            return as.epoch < 0 ? QStringLiteral("–") : grouped(as.epoch);
        case StateColumn:
            return memberState(m_timeline->type, as, targetDifference(row.member, as));
        case CountColumn:
            return as.assigned ? grouped(static_cast<std::int64_t>(GroupTasks(*m_timeline).activeCount(*as.assigned)))
                               : QStringLiteral("–");
        case CurrentColumn:
            return sizeOf(as.assigned) > 0 || lane.undecoded.empty() ? assignmentShown(as.assigned, *m_timeline)
                                                                     : QString::fromStdString(lane.undecoded);
        case TargetColumn:
            return as.target ? assignmentShown(as.target, *m_timeline) : QStringLiteral("–");
        case TopicsColumn:
            return namesShown(as.topics);
        default:
            return {};
    }
}

QVariant MembersModel::wholeValue(const MemberAt& row, int column) const {
    if (column == MemberColumn && !laneOf(row).memberId.empty()) {
        return QString::fromStdString(laneOf(row).memberId);
    }
    const SharedAssignment& assignment = column == TargetColumn ? intervalOf(row).target : intervalOf(row).assigned;
    if ((column == CurrentColumn || column == TargetColumn) && sizeOf(assignment) > 0) {
        return assignmentShown(assignment, *m_timeline, partitionCount(*assignment));
    }
    return {};
}

QString MembersModel::toolTip(const MemberAt& row) const {
    const MemberInterval& as = intervalOf(row);
    QStringList lines{tr("member ID: %1").arg(QString::fromStdString(laneOf(row).memberId))};
    if (as.pendingRevocation && !as.pendingRevocation->empty()) {
        lines.append(tr("pending revocation: %1").arg(assignmentShown(as.pendingRevocation, *m_timeline)));
    }
    lines.append(
        as.span.certainty == Certainty::Observed
            ? evidenceShown(as.evidence)
            : tr("%1, from %2")
                  .arg(QString::fromUtf8(certaintyName(as.span.certainty).data()), evidenceShown(as.evidence)));
    return lines.join(QLatin1Char('\n'));
}

QVariant MembersModel::data(const QModelIndex& index, int role) const {
    if (!index.isValid() || index.row() >= rowCount()) {
        return {};
    }
    const MemberAt& row = m_rows[static_cast<std::size_t>(index.row())];
    switch (role) {
        case Qt::DisplayRole:
            return cell(row, index.column());
        case Qt::ToolTipRole:
            return toolTip(row);
        case Qt::TextAlignmentRole:
            return QVariant::fromValue((isMemberNumber(index.column()) ? Qt::AlignRight : Qt::AlignLeft) |
                                       Qt::AlignVCenter);
        case kCopyRole:
            return wholeValue(row, index.column());
        case kNamedMemberRole:
            return index.column() == MemberColumn ? QVariant(static_cast<uint>(row.member)) : QVariant();
        case MemberRole:
            return static_cast<uint>(row.member);
        case BusyRole: {
            const TargetDifference difference = targetDifference(row.member, intervalOf(row));
            return !difference.toRevoke->empty() || !difference.toTake->empty();
        }
        default:
            return {};
    }
}

QVariant MembersModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal) {
        return {};
    }
    if (role == Qt::TextAlignmentRole && isMemberNumber(section)) {
        return QVariant::fromValue(Qt::AlignRight | Qt::AlignVCenter);
    }
    if (role != Qt::DisplayRole) {
        return {};
    }
    if (section == CountColumn && m_timeline != nullptr && GroupTasks(*m_timeline).hasTasks()) {
        return tr("Tasks");
    }
    return QStringList{tr("Member"), tr("Host"),        isClassic() ? tr("Generation") : tr("Epoch"),
                       tr("State"),  tr("Partitions"),  tr("Assignment"),
                       tr("Target"), tr("Subscription")}
        .value(section);
}

}  // namespace brokerscope
