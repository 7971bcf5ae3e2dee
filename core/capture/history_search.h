#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/recording/exchange_history.h"
#include "core/value/filter/search_tally.h"

#include <cstdint>
#include <functional>
#include <vector>

namespace brokerscope {

struct HistorySearch {
    std::vector<HistoryId> found;  // in the order of the list
    SearchTally tally;             // an exchange that was removed meanwhile, or is damaged, is Unknown
    bool isWhole = true;           // false: it was cancelled
};

// The exchanges of a list that pass a filter of the words of captures (exchangeVocabulary); `frame` is the number of
// the HistoryId. Each is read from the file: work for a thread of its own, which tells `progress` now and then how many
// it has looked at. The newest come last in `found`, and are looked at first, so that a search that is cancelled knows
// them. `names` is for the exchanges that were stored without topic names.
HistorySearch searchHistory(const ExchangeHistory& history, const SchemaRegistry& registry, const Filter& filter,
                            const SchemaChoice& schemas, const Limits& limits, const CancelToken& cancel = {},
                            const std::function<void(std::uint64_t looked)>& progress = {},
                            const std::shared_ptr<const TopicNames>& names = nullptr);

}  // namespace brokerscope
