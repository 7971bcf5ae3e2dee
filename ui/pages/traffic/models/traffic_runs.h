#pragma once

#include "core/exchange/exchange_store.h"

#include <QCoreApplication>
#include <QStringList>

#include <map>
#include <memory>

namespace brokerscope {

// The exchanges whose requests were sent between one divider of Traffic and the next.
struct TrafficRun {
    // Of the exchanges that match the filter.
    struct Counts {
        std::uint64_t exchanges = 0;
        std::uint64_t errors = 0;
        std::int64_t firstMs = INT64_MAX;
        ExchangeId lastId = ExchangeId::None;
        QStringList clients;  // the first few
    };

    int number = 0;  // 0: what came before the first run
    // Stands for the run among the rows. It has no id, and sorts before the run's exchanges.
    std::shared_ptr<const Exchange> divider;
    bool isFolded = false;
    std::map<ExchangeId, std::shared_ptr<const Exchange>> foldedRows;
    Counts counts;

    void count(const Exchange& exchange);
    QString name() const;   // "Run 2 · tiny"
    QString title() const;  // the same with its time and counts

    Q_DECLARE_TR_FUNCTIONS(TrafficRun)
};

// The runs of the live traffic, which divide all time among them. A run stays at its address.
class TrafficRuns {
public:
    static constexpr std::size_t kMaxRuns = 1000;

    TrafficRuns();

    // Returns the last run as it was, or null if none began: an empty run that clear() began is used instead. Times are
    // ms since 1970. One that is not after the start of the last run is ignored.
    TrafficRun* start(std::int64_t startMs, const ExchangeStore& store);
    TrafficRun* clear(std::int64_t nowMs, const ExchangeStore& store);
    // Merges the oldest runs into the one before the first, once there are too many. True: the rows must be read again.
    bool dropOldest();

    bool isEmpty() const { return m_runs.size() == 1; }
    bool awaitsClient(const TrafficRun& run) const;  // it is the last, and was begun by clear()
    TrafficRun& runOf(const Exchange& exchange);
    const TrafficRun& runOf(const Exchange& exchange) const;
    TrafficRun& last() { return m_runs.rbegin()->second; }
    std::map<std::int64_t, TrafficRun>& all() { return m_runs; }  // by their start
    const std::map<std::int64_t, TrafficRun>& all() const { return m_runs; }

private:
    void add(std::int64_t startMs, int number);

    std::map<std::int64_t, TrafficRun> m_runs;
    std::optional<ExchangeId> m_clearedAfter;  // the store's last exchange when clear() began the last run
};

}  // namespace brokerscope
