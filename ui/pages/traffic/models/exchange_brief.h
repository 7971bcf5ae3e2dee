#pragma once

#include "core/exchange/exchange.h"

#include <QString>

namespace brokerscope {

// A few words for a cell in the place of the sentence about a failure, or about the first note: "body malformed".
// They leave out what other columns have: broker, API, version and the error's name. Empty: there are none shorter than
// the sentence. Any thread.
QString briefText(const Exchange& exchange);

// How the proxy altered it, or that it is the broker's side of such an exchange; else empty.
QString alterationText(const Exchange& exchange);

}  // namespace brokerscope
