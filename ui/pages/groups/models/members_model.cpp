#include "ui/pages/groups/models/members_model.h"

#include "core/text/groups/group_situation.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/group_health.h"
#include "ui/parts/group_words.h"

#include <algorithm>

namespace brokerscope {
namespace {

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

MembersModel::MembersModel(QObject* parent) : ColumnModel(parent) {
    const QString unknown = QStringLiteral("–");
    addTextColumn(
        "member", tr("Member"), [this](const auto& row) { return markedName(*m_timeline, row.member); },
        [this](const auto& row, int role) -> QVariant {
            if (role == kCopyRole && !laneOf(row).memberId.empty()) {
                return QString::fromStdString(laneOf(row).memberId);
            }
            return role == kNamedMemberRole ? QVariant(static_cast<uint>(row.member)) : QVariant();
        });
    addTextColumn("host", tr("Host"), [this](const auto& row) {
        const QString host = QString::fromStdString(laneOf(row).host);
        return host.startsWith(QLatin1Char('/')) ? host.mid(1) : host;
    });
    addNumberColumn("epoch", tr("Epoch"), [this, unknown](const auto& row) {
        return intervalOf(row).epoch < 0 ? unknown : grouped(intervalOf(row).epoch);
    });
    addTextColumn("state", tr("State"), [this](const auto& row) {
        if (m_slow.contains(row.member)) {
            return tr("slow");
        }
        return memberState(m_timeline->type, intervalOf(row), targetDifference(row.member, intervalOf(row)));
    });
    addNumberColumn("partitions", tr("Partitions"), [this, unknown](const auto& row) {
        const SharedAssignment& assigned = intervalOf(row).assigned;
        return assigned ? grouped(static_cast<std::int64_t>(GroupTasks(*m_timeline).activeCount(*assigned))) : unknown;
    });
    addNumberColumn("rate", tr("Records/s"), [this, unknown](const auto& row) {
        const auto progress = m_progress.find(laneOf(row).memberId);
        if (progress == m_progress.end() || progress->second.readPerHour < 0) {
            return unknown;
        }
        return QString::fromStdString(perSecondText(progress->second.readPerHour));
    });
    addNumberColumn("lag", tr("Lag"), [this, unknown](const auto& row) {
        const auto progress = m_progress.find(laneOf(row).memberId);
        return progress == m_progress.end() ? unknown
                                            : totalLagText(progress->second.lag, progress->second.isLagPartial);
    });
    addTextColumn(
        "assignment", tr("Assignment"),
        [this](const auto& row) {
            const SharedAssignment& assigned = intervalOf(row).assigned;
            const std::string& undecoded = laneOf(row).undecoded;
            return sizeOf(assigned) > 0 || undecoded.empty() ? assignmentShown(assigned, *m_timeline)
                                                             : QString::fromStdString(undecoded);
        },
        [this](const auto& row, int role) { return copiedAssignment(intervalOf(row).assigned, role); });
    addTextColumn(
        "target", tr("Target"),
        [this, unknown](const auto& row) {
            return intervalOf(row).target ? assignmentShown(intervalOf(row).target, *m_timeline) : unknown;
        },
        [this](const auto& row, int role) { return copiedAssignment(intervalOf(row).target, role); });
    addTextColumn("subscription", tr("Subscription"),
                  [this](const auto& row) { return namesShown(intervalOf(row).topics); });
}

void MembersModel::show(const SharedTimeline& timeline, std::int64_t timeMs, const GroupLag& lag) {
    if (timeline == m_timeline && timeMs == m_timeMs && lag.status == m_verdicts) {
        return;
    }
    m_verdicts = lag.status;
    m_progress = memberProgress(lag);
    const auto cause = timeline != nullptr ? growthCause(*timeline, lag) : std::nullopt;
    m_slow = cause && cause->isSlow ? cause->owner.members : std::set<MemberIndex>();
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
    const bool isClassic = timeline != nullptr && timeline->type == GroupType::Classic;
    const bool hasTasks = timeline != nullptr && GroupTasks(*timeline).hasTasks();
    renameColumn(EpochColumn, isClassic ? "generation" : "epoch", isClassic ? tr("Generation") : tr("Epoch"));
    renameColumn(CountColumn, hasTasks ? "tasks" : "partitions", hasTasks ? tr("Tasks") : tr("Partitions"));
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

// The cell is abbreviated, but it is copied whole.
QVariant MembersModel::copiedAssignment(const SharedAssignment& assignment, int role) const {
    const bool isCopied = role == kCopyRole && sizeOf(assignment) > 0;
    return isCopied ? assignmentShown(assignment, *m_timeline, partitionCount(*assignment)) : QVariant();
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

QVariant MembersModel::rowData(const MemberAt& row, int role) const {
    switch (role) {
        case Qt::ToolTipRole:
            return toolTip(row);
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

}  // namespace brokerscope
