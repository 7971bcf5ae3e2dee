#pragma once

#include "core/capture/history_search.h"

namespace brokerscope {

// searchHistory() with the names of topics that were sent as ids, which a history does not store. `names` may be null.
HistorySearch searchHistoryWithNames(const ExchangeHistory& history, const SchemaRegistry& registry,
                                     const Filter& filter, const SchemaChoice& schemas, const Limits& limits,
                                     const CancelToken& cancel, const std::function<void(std::uint64_t)>& progress,
                                     const std::shared_ptr<const TopicNames>& names);

}  // namespace brokerscope
