#pragma once

#include "core/proxy/message_edits.h"

namespace brokerscope {

// Before v4 a Metadata request creates the topics that it names, and has no flag against that. One for all topics
// creates none. Both functions return null for a malformed frame.

FrameBytes withAllTopicsRequested(const ValueTree& request);
// The response as if `topics` had been requested; those that it lacks get UNKNOWN_TOPIC_OR_PARTITION.
FrameBytes withOnlyTopics(const ValueTree& response, const std::vector<std::string>& topics);

}  // namespace brokerscope
