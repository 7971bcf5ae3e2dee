#pragma once

#include "core/exchange/exchange.h"

#include <QString>

namespace brokerscope {

struct ExchangeDigest {
    QString text;
    bool hasCause = false;  // it starts with an encoding mistake, and includes errors and failure
};

// infoWithCause() for a table cell. Any thread, but not the GUI thread if mayHaveMistake().
ExchangeDigest exchangeDigest(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits);

}  // namespace brokerscope
