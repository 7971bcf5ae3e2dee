#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/exchange_store.h"
#include "core/groups/timeline/timeline_snapshot.h"

#include <QString>

namespace brokerscope {

// A request to the coordinator, or its response.
struct SequenceArrow {
    double timeMs = 0;
    int member = 0;  // in RebalanceSequence::members
    bool isRequest = true;
    bool isError = false;
    QString label;
    ExchangeId exchange = ExchangeId::None;

    bool operator==(const SequenceArrow&) const = default;
};

// The members' exchanges during one rebalance, without the heartbeats that change nothing.
struct RebalanceSequence {
    static constexpr std::size_t kMaxArrows = 2000;

    QStringList members;
    std::vector<SequenceArrow> arrows;  // by time

    bool operator==(const RebalanceSequence&) const = default;
};

// Decodes exchanges: work for the thread pool.
RebalanceSequence sequenceOf(const SchemaRegistry& registry, const ExchangeStore& store,
                             const TimelineSnapshot& timeline, const Rebalance& rebalance, const CancelToken& cancel);

}  // namespace brokerscope
