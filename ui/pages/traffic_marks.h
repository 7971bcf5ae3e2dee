#pragma once

#include "core/exchange/exchange.h"

#include <QString>

#include <map>
#include <memory>

namespace brokerscope {

// What somebody has put on exchanges of one store. A value.
struct TrafficMarks {
    // They are listed whatever the filter says, and stay when the store evicts them.
    std::map<ExchangeId, std::shared_ptr<const Exchange>> pinned;
    std::map<ExchangeId, QString> notes;
};

}  // namespace brokerscope
