#pragma once

#include "core/exchange/exchange_store.h"
#include "core/exchange/topic_names.h"
#include "core/investigation/investigation_snapshot.h"
#include <chrono>
#include <memory>
#include <set>

namespace brokerscope {

class SchemaRegistry;

// Removes old background polls from a store, so that a watch does not fill it. A poll stays if it has an error other
// than a missing topic or group, if a timeline or a finding cites it or one of its records, or if it is the first to
// name a topic id. Each poll is judged once. Borrows the registry. Not thread safe.
class PollExpiry {
public:
    static constexpr std::chrono::minutes kLifetime{5};

    PollExpiry(const SchemaRegistry& registry, std::shared_ptr<ExchangeStore> store, const Limits& limits);

    // `now` is by the steady clock. It does nothing if it has run within the last half minute.
    void run(const InvestigationSnapshot& latest, std::chrono::nanoseconds now);

private:
    bool namesNewTopic(const Exchange& exchange);
    bool hasAnyRecord(const Exchange& exchange, const std::set<RecordPlace>& records) const;

    const SchemaRegistry& m_registry;
    std::shared_ptr<ExchangeStore> m_store;
    Limits m_limits;
    TopicNames m_topicNames;
    ExchangeId m_lastExamined = ExchangeId::None;
    std::chrono::nanoseconds m_nextRun{0};
};

}  // namespace brokerscope
