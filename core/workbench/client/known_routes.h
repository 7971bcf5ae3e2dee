#pragma once

#include "core/workbench/client/read_plans.h"
#include "core/workbench/workbench.h"

#include <map>

namespace brokerscope {

// Which broker leads or coordinates what, as one client has learned it. Network thread only.
class KnownRoutes {
public:
    // Starts from what the session knows. False: it has left the cluster of the first call.
    bool attach(const ClusterSettings& settings, const ClusterView& view);
    void learn(const ClusterSnapshot& metadata);
    void learnCoordinator(const ReadItem& item, const NodeRef& coordinator);
    void avoidAnyBroker() { ++m_anyFailures; }  // the next one takes its place
    // A read has used up its retry period. A task of many reads must not wait that long for each.
    void giveUpRetries() { m_mayRetry = false; }
    bool mayRetry() const { return m_mayRetry; }

    // The id of the item's broker; kBootstrapNode: any. The error is Kafka's code for the lack of one.
    std::expected<std::int32_t, std::int16_t> brokerOf(const ReadItem& item) const;
    RequestTarget targetOf(std::int32_t brokerId) const;

private:
    std::expected<std::int32_t, std::int16_t> leaderOf(const PartitionKey& partition) const;
    void learnBrokers(const ClusterSnapshot& metadata);

    std::shared_ptr<ClusterIdentity> m_identity;
    std::shared_ptr<const ClusterSnapshot> m_initial;  // may be null
    std::map<std::string, TopicInfo> m_topics;         // newer than m_initial
    std::map<std::int32_t, Endpoint> m_brokers;
    std::map<std::pair<TargetKind, std::string>, std::int32_t> m_coordinators;
    std::int32_t m_controller = -1;
    std::size_t m_anyFailures = 0;
    bool m_mayRetry = true;
};

}  // namespace brokerscope
