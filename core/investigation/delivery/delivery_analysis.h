#pragma once

#include "core/investigation/delivery/delivery_verdicts.h"
#include "core/investigation/delivery/topic_logs.h"
#include "core/investigation/findings/observed_exchange.h"

namespace brokerscope {

// Follows batches from Produce to Fetch, with a ledger for each partition, within the limits of
// docs/reference/limits.md. It counts those that were sent in the period of the tallies, which it borrows. Not thread
// safe.
class DeliveryAnalysis {
public:
    explicit DeliveryAnalysis(FindingTallies& tallies) : m_tallies(tallies) {}

    void setLimits(const Limits& limits) { m_reader = std::make_unique<RecordReader>(limits); }
    // A background Produce is taken as the broker's side of the exchange before it.
    void observe(const ObservedExchange& seen);
    // Adds the findings that later evidence may still change.
    void tally(FindingTallies& tallies) const;
    DeliveryReport report() const;

private:
    struct PartitionKey {
        std::string topic;
        std::uint64_t log = 0;  // see TopicLogs
        std::int32_t partition = -1;
        auto operator<=>(const PartitionKey&) const = default;
    };

    void observeProduce(const ObservedExchange& seen);
    void observeBatch(const ObservedExchange& seen, const PartitionKey& key, BatchAttempt batch,
                      const BatchEntry& entry);
    void addBatch(PartitionLedger& ledger, const SharedBatch& batch);
    void observeFetch(const ObservedExchange& seen);
    void observeFetched(PartitionLedger& ledger, ByteView set, const Uuid& topicId, const BatchDelivery& delivery);
    void measure(const BatchAttempt& batch, const BatchDelivery& delivery);
    PartitionLedger* ledgerOf(const PartitionKey& key);  // null: there are too many
    bool isCounted(const BatchAttempt& batch) const;
    void count(const BatchVerdict& verdict, DeliveryReport& report) const;
    void limitMemory(std::size_t added);

    FindingTallies& m_tallies;
    std::unique_ptr<RecordReader> m_reader = std::make_unique<RecordReader>();
    BatchContent m_content;
    TopicLogs m_logs;
    std::map<std::uint64_t, TopicRetries> m_retries;
    std::map<PartitionKey, PartitionLedger> m_ledgers;
    DeliveryReport m_settled;  // a row per producer, without the verdicts that the ledgers still have
    std::map<std::pair<std::string, std::string>, std::size_t> m_producers;  // those rows, by topic and client id
    std::map<std::pair<std::size_t, std::string>, DeliveryRow> m_consumers;  // only their times and settings
    std::set<std::size_t> m_countedProducers;
    std::uint64_t m_serial = 0;
    std::size_t m_addedSinceCheck = 0;
};

// Whether the proxy stored it to show what the broker got and sent for an altered Produce.
bool isBrokerSideProduce(const Exchange& exchange);

}  // namespace brokerscope
