#pragma once

#include "core/payloads/formats/payload_walk.h"

namespace brokerscope {

// A node of walkProtobuf() in Protobuf's JSON mapping, with the schema's field names. Occurrences of a field are
// combined as a parser does: the last scalar or oneof member wins, and messages merge. Unknown fields are left out.
// `withDefaults`: proto3 scalars that are zero, and so not on the wire, are written too.
void appendProtobufJson(std::string& out, const PayloadWalk& walk, std::uint32_t node, bool withDefaults = false);

// Those fields: [{"message":"depot.Parcel","number":9,"offset":17,"size":2,"value":5}].
void appendUnknownFields(std::string& out, const PayloadWalk& walk);

}  // namespace brokerscope
