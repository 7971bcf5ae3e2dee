#pragma once

#include "ui/models/base/reading_context.h"
#include "ui/pages/traffic/models/traffic_columns.h"

#include <map>
#include <utility>

namespace brokerscope {

// The order of the rows of Traffic: by connection if they are grouped, then by the sort column, then by time. It caches
// the keys of columns that sort by their text. The model and the context must outlive it. GUI thread.
class TrafficOrder {
public:
    using Key = std::pair<double, QString>;
    struct Criteria {
        int column = TrafficColumnIds::TimeColumn;
        bool isDescending = false;
        bool isGrouped = false;

        bool operator==(const Criteria&) const = default;
    };

    TrafficOrder(const TrafficModel& model, const ReadingContext& context) : m_model(model), m_context(context) {}

    const Criteria& criteria() const { return m_criteria; }
    void reset(Criteria criteria);  // also clears the cache
    // Returns the comparison for the standard algorithms.
    auto less() const {
        return [this](const auto& first, const auto& second) { return isBefore(*first, *second); };
    }
    Key keyOf(const Exchange& exchange) const;
    void forget(ExchangeId id) { m_keys.erase(id); }
    void dropUpTo(ExchangeId id) { m_keys.erase(m_keys.begin(), m_keys.upper_bound(id)); }

private:
    bool isBefore(const Exchange& first, const Exchange& second) const;

    const TrafficModel& m_model;
    const ReadingContext& m_context;
    Criteria m_criteria;
    mutable std::map<ExchangeId, Key> m_keys;
};

}  // namespace brokerscope
