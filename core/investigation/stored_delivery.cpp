#include "core/investigation/stored_delivery.h"

#include "core/groups/events/event_evidence.h"
#include "core/investigation/detectors/finding_analysis.h"
#include "core/investigation/frame_numbers.h"

namespace brokerscope {

DeliveryReport storedDelivery(const SchemaRegistry& registry, const ExchangeStore& store, const FrameNumbers* frames,
                              FindingPeriod period, const CancelToken& cancel) {
    FindingAnalysis analysis(registry, {}, {});
    analysis.setPeriod(period);
    for (const auto& stored : store.since(ExchangeId::None)) {
        if (cancel.isCancelled()) {
            break;
        }
        Exchange exchange = *stored;
        if (frames != nullptr) {
            exchange.id = exchangeInOrder(static_cast<std::uint64_t>(stored->id), frames->frameOf(stored->id));
        }
        analysis.observeDelivery(exchange, 0);
    }
    return analysis.delivery();
}

}  // namespace brokerscope
