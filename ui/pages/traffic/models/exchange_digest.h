#pragma once

#include "core/exchange/exchange.h"

#include <QString>

namespace brokerscope {

// exchangeInfo() for a table cell, after the first diagnostic of the response, if it has one. Any thread.
QString exchangeDigest(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits);

}  // namespace brokerscope
