#pragma once

#include "core/value/draft/value_draft.h"

#include <functional>

namespace brokerscope {

// The topics of a cluster. Unknown ones have an empty name.
struct TopicIdMapping {
    std::function<std::string(const Uuid&)> nameOf;
};

// Prepares a draft that was written at version `from` for version `to`: values follow the fields that moved between
// them, and topics get the name that they lack. What `to` cannot hold, such as a second group, stays where it is,
// so that validation reports it. False: nothing changed.
bool carryOverValues(ValueDraft& draft, int from, int to, const TopicIdMapping& topics);

}  // namespace brokerscope
