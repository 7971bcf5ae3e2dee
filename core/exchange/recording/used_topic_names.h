#pragma once

#include "core/exchange/exchange.h"
#include "core/exchange/topic_names.h"

namespace brokerscope {

// The names of the topic ids that a message has, as far as `known` has them. Either may be null. Any thread.
std::map<Uuid, std::string> usedTopicNames(const std::shared_ptr<const ValueTree>& message, const TopicNames* known);

// For an exchange of a history: releases up to 0.6.0 stored no names. `names` may be null.
void useNamesIfNoneStored(Exchange& exchange, const std::shared_ptr<const TopicNames>& names);

}  // namespace brokerscope
