#pragma once

#include "core/groups/rebalance.h"

#include <QString>

#include <cstdint>
#include <optional>
#include <vector>

namespace brokerscope {

// How what is known about groups is said in the window.

// "timed out", "joined"; "unknown".
QString reasonText(GroupReason reason);
// The same of a member: for Unknown "left or timed out".
QString memberReasonText(GroupReason reason);
// "web·7be0 timed out", "topics changed".
QString triggerText(const GroupLanes& lanes, const RebalanceTrigger& trigger);
// "join phase", "revocation".
QString phaseText(RebalancePhaseKind phase);
// "group epoch 17", of classic groups "generation 17"; empty below 0.
QString epochText(GroupType type, std::int32_t epoch);
// "__consumer_offsets-18 @ 4211", "exchange 77"; empty for what was concluded.
QString evidenceShown(const EventEvidence& evidence);
// "184 ms", "1.9 s", "2 min 5 s", "3 h 2 min", "2 d 4 h"; "unknown" below 0.
QString spanText(std::int64_t ms);
// How long a partition was nobody's: "at least 1.9 s" where only that is known, "~1.9 s" where it is inferred.
QString unownedShown(const MovedPartition& moved);
// Of one that has ended: "1.9 s", "at least 2 ms" where a record alone tells of it, "at most 2.0 s" where two
// descriptions do, "unknown".
QString tookText(const Rebalance& rebalance);

// A model role: the MemberIndex (uint) of the member that a cell names; invalid where it names none.
inline constexpr int kNamedMemberRole = Qt::UserRole + 100;

// shortMemberName(); "unassigned" for None.
QString memberText(const GroupLanes& lanes, MemberIndex member);
// "c-1, c-2"; "unassigned".
QString membersText(const GroupLanes& lanes, const std::vector<MemberIndex>& members);
// "orders-0", "1-0 standby".
QString partitionText(const PartitionLane& lane);
// As assignmentText(), tasks one by one as partitionText() has them; empty where it is not known.
QString assignmentShown(const SharedAssignment& assignment, GroupType type, std::size_t mostPartitions = 24);
QString namesShown(const SharedNames& names);

}  // namespace brokerscope
