#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/summary/topic_bytes.h"
#include "ui/charts/time_chart.h"
#include "ui/widgets/legend.h"
#include <map>

namespace brokerscope {

enum class TrafficMeasure : std::uint8_t { Requests, Bytes, Latency };
enum class TrafficGrouping : std::uint8_t { Api, Client, Broker, Topic };

// Numbers the groups of exchanges as they appear. Borrows the registry. Not thread safe.
class TrafficGroups {
public:
    struct Share {
        std::size_t group = 0;
        double ofBytes = 1;
    };

    TrafficGroups(const SchemaRegistry& registry, TrafficGrouping grouping)
        : m_registry(registry), m_grouping(grouping) {}
    // One, or one for each of its topics, by their record bytes. Valid until the next call.
    const std::vector<Share>& groupsOf(const Exchange& exchange);
    const QString& name(std::size_t group) const { return m_names[group]; }
    const std::string& sortKey(std::size_t group) const { return m_keys[group]; }

private:
    void addTopics(const Exchange& exchange);
    void add(std::string_view key, const Exchange& exchange, double share = 1);

    const SchemaRegistry& m_registry;
    TrafficGrouping m_grouping;
    std::map<std::string, std::size_t, std::less<>> m_numbers;
    std::vector<QString> m_names;
    std::vector<std::string> m_keys;
    std::vector<Share> m_shares;
    std::vector<TopicBytes> m_topics;
};

// Whether a broker holds such a request by design: a fetch, or a step of a rebalance.
bool isLongPoll(const Exchange& exchange);

struct TrafficSeries {
    TimeChart::Data data;
    Legend::Entries legend;
};

// The largest groups, and "other". Rates are per second, and latency is the highest of each period. Any thread.
TrafficSeries trafficSeries(const SchemaRegistry& registry,
                            const std::vector<std::shared_ptr<const Exchange>>& exchanges, TrafficMeasure measure,
                            TrafficGrouping grouping, const CancelToken& cancel);

}  // namespace brokerscope
