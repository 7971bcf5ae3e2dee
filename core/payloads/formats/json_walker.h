#pragma once

#include "core/payloads/formats/payload_walk.h"
#include "core/value/path_step.h"

#include <functional>
#include <span>

namespace brokerscope {

// Reads one JSON value (RFC 8259) and the white space around it. Numbers stay as they are written.
bool walkJson(PayloadWalk& walk);

// The content of a JSON string; any other value unchanged.
std::string unquotedJson(std::string_view json);

// Calls `visit` with the index of each node at `steps` below `node`, until it returns true. An array without an index
// stands for its elements, and "_" for any punctuation in a name.
bool visitPayloadPath(const PayloadWalk& walk, std::uint32_t node, std::span<const PathStep> steps,
                      const std::function<bool(std::uint32_t)>& visit);

}  // namespace brokerscope
