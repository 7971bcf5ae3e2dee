#pragma once

#include "core/investigation/delivery/delivery_report.h"
#include "core/investigation/delivery/partition_ledger.h"
#include "core/investigation/findings/finding_tallies.h"

namespace brokerscope {

// Counts a verdict in the row of its producer, and notes it beside its exchange.
void countVerdict(const BatchVerdict& verdict, DeliveryReport& report);
// Counts the finding that it amounts to, if any.
void tallyVerdict(const BatchVerdict& verdict, const DeliveryRow& row, FindingTallies& tallies);

}  // namespace brokerscope
