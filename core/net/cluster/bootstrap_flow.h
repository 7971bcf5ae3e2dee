#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/net/cluster/bootstrap_failure.h"
#include "core/net/cluster/flow.h"

#include <vector>

namespace brokerscope {

struct SecuritySettings;

// Finds a cluster: the addresses in turn until one answers, then Metadata of all topics and the fenced brokers
// (DescribeCluster v2); on a controller listener, which does not serve Metadata, DescribeCluster of the controllers.
class BootstrapFlow : public Flow {
public:
    // `security` null: PLAINTEXT. Without SASL in it, a broker that closes at Metadata is asked whether it wants a
    // login.
    BootstrapFlow(const SchemaRegistry& registry, SchemaChoice choice, const Limits& limits,
                  std::vector<Endpoint> addresses, const SecuritySettings* security = nullptr);

    FlowStep start() override;
    FlowStep prepared(const PreparedResult& result) override;
    FlowStep answered(const AnsweredResult& result) override;
    FlowStep waited() override { return flow_step::Done{}; }
    // An address that hangs is put off until the others have been tried, once.
    bool hasAlternative() const override;
    FlowStep stalled() override;

    // After Done. The error is that of bootstrapFailure().
    struct Found {
        ClusterSnapshot snapshot;
        std::shared_ptr<const BrokerVersions> versions;
        std::vector<AddressFailure> unusable;  // addresses that were tried before
    };
    const tl::expected<Found, TransportError>& outcome() const { return m_outcome; }

private:
    enum class Stage : std::uint8_t { Metadata, Controllers, FencedBrokers, SaslProbe };

    FlowStep next(const TransportError& error);
    FlowStep askMetadata();
    FlowStep askDescribeCluster(Stage stage);
    FlowStep afterMetadata();
    FlowStep probeSasl(const TransportError& closed);
    TransportError afterSaslProbe(const NodeRef& body) const;
    void addFenced(const NodeRef& body);

    const SchemaRegistry& m_registry;
    SchemaChoice m_choice;
    Limits m_limits;
    std::vector<Endpoint> m_addresses;
    std::size_t m_at = 0;
    bool m_isConnecting = true;
    std::size_t m_postponed = 0;             // addresses that hung and were moved to the end
    std::vector<AddressFailure> m_failures;  // of the addresses before m_at
    bool m_mayProbeSasl = true;
    bool m_usesTls = false;
    TransportError m_closed;  // what the probe may explain
    Stage m_stage = Stage::Metadata;
    std::shared_ptr<const BrokerVersions> m_versions;
    tl::expected<Found, TransportError> m_outcome;
};

}  // namespace brokerscope
