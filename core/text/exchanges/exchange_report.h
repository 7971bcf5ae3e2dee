#pragma once

#include "core/exchange/exchange.h"
#include "core/schema/schema_registry.h"

#include <string>

namespace brokerscope {

// Markdown for a bug report: the exchange's Info as the headline, its note, the fault with its hints, and an excerpt of
// each message as annotated hex. The excerpt lies around the fault or the first error code, or else at the start.
// Secrets are always masked, and the size is bounded. It searches for hints, so it is not for the GUI thread.
std::string exchangeReport(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits = {});

}  // namespace brokerscope
