#pragma once

#include "core/groups/events/event_evidence.h"

namespace brokerscope {

// The id under which a store has the exchange that evidence cites: the serial of an exchangeInOrder(), else `cited`.
ExchangeId storedExchangeId(ExchangeId cited);

}  // namespace brokerscope
