#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/exchange_store.h"
#include "core/investigation/delivery/delivery_report.h"
#include "core/investigation/findings/finding.h"

namespace brokerscope {

class FrameNumbers;

// Of the stored batches that were sent in the period. All stored exchanges are evidence. `frames` may be null. Any
// thread.
DeliveryReport storedDelivery(const SchemaRegistry& registry, const ExchangeStore& store, const FrameNumbers* frames,
                              FindingPeriod period, const CancelToken& cancel);

}  // namespace brokerscope
