#pragma once

#include "core/exchange/document/nested_opener.h"
#include "core/groups/events/member_details.h"

namespace brokerscope {

// The name of Kafka Streams' assignor in the classic protocol.
inline constexpr std::string_view kStreamsAssignor = "stream";

// What the user data of a ConsumerProtocolAssignment adds to `assigned`, its partitions. Never null.
SharedMemberDetails detailsOfAssignment(const NestedStructure& assignment, const Assignment& assigned,
                                        std::string_view protocol, const NestedOpener& opener);

// From TaskOffsets and TaskEndOffsets of a described member or a heartbeat. An array that is null leaves the values of
// `before`, which may be null and is returned if both are.
SharedMemberDetails detailsOfStreamsMember(const NodeRef& member, const SharedMemberDetails& before);

}  // namespace brokerscope
