#include "core/capture/history_search.h"

#include "core/capture/exchange_fields.h"
#include "core/capture/recorded_exchanges.h"
#include "core/exchange/recording/used_topic_names.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::uint64_t kToldEvery = 100;

}  // namespace

HistorySearch searchHistory(const ExchangeHistory& history, const SchemaRegistry& registry, const Filter& filter,
                            const SchemaChoice& schemas, const Limits& limits, const CancelToken& cancel,
                            const std::function<void(std::uint64_t)>& progress,
                            const std::shared_ptr<const TopicNames>& names) {
    HistorySearch search;
    const ExchangeHistory::List list = history.list();
    for (auto summary = list->rbegin(); summary != list->rend(); ++summary) {
        if (cancel.isCancelled()) {
            search.isWhole = false;
            break;
        }
        if (const std::uint64_t looked = search.tally.searched() + 1; progress && looked % kToldEvery == 0) {
            progress(looked);
        }
        const RowPosition place{.number = -static_cast<std::int64_t>(summary->id), .numberName = {}};
        auto recorded = history.load(summary->id);
        if (!recorded) {
            search.tally.addUnknown(1, place, recorded.error().text());
            continue;
        }
        useNamesIfNoneStored(recorded->exchange, names);
        const ConnectionId connection = recorded->exchange.connection;
        const CapturedExchange captured =
            capturedExchange(std::move(*recorded), connection, static_cast<std::uint64_t>(summary->id));
        if (search.tally.test(filter, ExchangeFields(registry, captured, schemas, limits), place)) {
            search.found.push_back(summary->id);
        }
    }
    std::reverse(search.found.begin(), search.found.end());
    return search;
}

}  // namespace brokerscope
