#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/net/cluster/coordinator_topic.h"
#include "core/net/cluster/request_flow.h"
#include "core/net/cluster/request_target.h"
#include "core/schema/overlays.h"

#include <functional>
#include <memory>
#include <string>

namespace brokerscope {

// Who a target is, at this moment.
struct ResolvedTarget {
    Endpoint endpoint;
    std::int32_t brokerId = -1;
    std::string sentence;  // "coordinator of group g1 is broker 2"; empty where nothing was looked up
};

// Finds the broker of a target: in the snapshot, or by asking FindCoordinator or Metadata at `home`. A coordinator that
// is not available yet (isCoordinatorTrouble) is asked for again every 100 ms until `isLate` says so. When
// `mayFallBack` (targets that were worked out from a request), a target that nobody knows becomes `home`, and the
// sentence says why.
class LookupFlow : public RequestFlow {
public:
    struct Options {
        std::shared_ptr<const ClusterSnapshot> snapshot;  // null: none
        bool mayFallBack = false;
        std::function<bool()> isLate;
    };

    LookupFlow(FlowContext context, Options options, RequestTarget target);

    // The one that start() would make; nothing: the target is no coordinator.
    std::optional<CoordinatorLookUp> coordinatorLookUp() const;

    // After Done. Errors: NoBroker, or why the question was not answered.
    const std::expected<ResolvedTarget, TransportError>& outcome() const { return m_outcome; }

private:
    void begin() override;
    void found(Endpoint endpoint, std::int32_t brokerId, std::string sentence);
    void foundAt(const Endpoint& endpoint, std::string sentence);
    void unknown(const std::string& why);
    void failed(const TransportError& error, bool isOfBody);
    void brokerWithId(std::int32_t id, std::string sentence);
    std::string whyNoBroker() const;
    void leader();
    const PartitionInfo* partition(const ClusterSnapshot& snapshot) const;
    void askCoordinator();
    void askMetadata();
    Result<ValueDraft> metadataBody(std::int16_t version) const;
    void coordinatorAnswered(const Exchange& exchange);
    void metadataAnswered(const Exchange& exchange);
    const CoordinatorFacts* coordinator() const;  // null: the target is none

    Options m_options;
    RequestTarget m_target;
    std::expected<ResolvedTarget, TransportError> m_outcome;
};

}  // namespace brokerscope
