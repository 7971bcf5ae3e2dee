#pragma once

#include "core/text/groups/rebalance_rows.h"

#include <QStringList>
#include <QTimeZone>

#include <cstdint>
#include <vector>

namespace brokerscope {

// The wording of core/text/groups as Qt strings.

EventTextOptions textOptionsIn(const QTimeZone& zone);
QStringList stringListOf(const std::vector<std::string>& texts);
QString triggerText(const GroupLanes& lanes, const RebalanceTrigger& trigger);
QString evidenceShown(const EventEvidence& evidence);
QString spanText(std::int64_t ms);       // see roundedDuration()
QString briefSpanText(std::int64_t ms);  // only its largest unit: "6 min"
QString unownedShown(const MovedPartition& moved, const QString& unknown);

// The details of a rebalance, without its moves.
struct RebalanceStory {
    QString title;  // "Rebalance 3"
    bool isRunning = false;
    std::vector<RebalanceRow> lines;
};
RebalanceStory storyOf(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::int64_t nowMs,
                       const QTimeZone& zone);

// A model role: the MemberIndex (uint) of the member that a cell names; invalid where it names none.
inline constexpr int kNamedMemberRole = Qt::UserRole + 100;

// shortMemberName(); "unassigned" for None.
QString memberText(const GroupLanes& lanes, MemberIndex member);
// "c-1, c-2"; "unassigned".
QString membersText(const GroupLanes& lanes, const std::vector<MemberIndex>& members);
// "orders-0", "1_0 standby".
QString partitionText(const TimelineSnapshot& timeline, const PartitionLane& lane);
// As assignmentLabel(); empty where it is not known.
QString assignmentShown(const SharedAssignment& assignment, const TimelineSnapshot& timeline,
                        std::size_t maxPartitions = 24);
// "3 partitions", or "3 tasks", of which standbys and warm-ups are none.
QString assignedCountText(const Assignment& assignment, const TimelineSnapshot& timeline);
QString namesShown(const SharedNames& names);

}  // namespace brokerscope
