#pragma once

#include "core/groups/events/group_lanes.h"

#include <string>

namespace brokerscope {

// A short name that no other member of the group has: the instance id, else the client id, and where several members
// share that, the first characters in which their member ids differ: "rdkafka·49a5". A static member keeps its name
// through restarts. Without either id it is the member id. Empty for None.
std::string shortMemberName(const GroupLanes& lanes, MemberIndex member);

// The same where the group's other members are not known: always with the start of the id. `clientId` may be empty.
std::string shortMemberId(const std::string& memberId, const std::string& clientId = {});

inline constexpr std::string_view kNameSeparators = "-_.";
// Its instance id or client id without the last segments, such as the replica set of a pod. The first one always stays.
std::string_view memberNameStem(const MemberLane& member, int droppedSegments = 1);

// The lane of a member id; None where there is none. After a change of the members, the first calls of this and of
// shortMemberName() cost a pass over them; later calls use an index.
MemberIndex findMember(const GroupLanes& lanes, std::string_view memberId);

}  // namespace brokerscope
