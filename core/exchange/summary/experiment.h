#pragma once

#include "core/exchange/exchange.h"

namespace brokerscope {

// Whether Brokerscope sent the request because its user asked for it, so that it shows nothing about a real client.
// It holds for the recordings and histories of every release.
inline bool isExperiment(const Exchange& exchange) {
    return exchange.token != 0 && !exchange.internal && exchange.client == nullptr;
}

}  // namespace brokerscope
