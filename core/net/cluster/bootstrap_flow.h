#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/net/cluster/bootstrap_failure.h"
#include "core/net/cluster/metadata_failure.h"
#include "core/net/cluster/request_flow.h"

#include <vector>

namespace brokerscope {

struct SecuritySettings;

// Finds a cluster: the addresses in turn until one answers, then Metadata of all topics and the fenced brokers
// (DescribeCluster v2); on a controller listener, which does not serve Metadata, DescribeCluster of the controllers.
// An address that hangs is put off until the others have been tried, once.
class BootstrapFlow : public RequestFlow {
public:
    // `security` null: PLAINTEXT. Without SASL in it, a broker that closes at Metadata is asked whether it wants a
    // login.
    BootstrapFlow(const SchemaRegistry& registry, SchemaChoice choice, const Limits& limits,
                  std::vector<Endpoint> addresses, const SecuritySettings* security = nullptr);

    // After Done. The error is that of bootstrapFailure().
    struct Found {
        ClusterSnapshot snapshot;
        std::shared_ptr<const BrokerVersions> versions;
        std::vector<AddressFailure> unusable;  // addresses that were tried before
    };
    const std::expected<Found, TransportError>& outcome() const { return m_outcome; }
    // After Done with an error: the first address that failed only at Metadata, with the newest version that was tried.
    // Nothing where TLS, a login or the cluster's identity is at fault. It has no hint.
    std::optional<MetadataFailure> metadataFailure() const;

private:
    void begin() override;
    void next(const TransportError& error);
    void stalled();
    void connected(const PreparedResult& result);
    bool omitsMetadata() const;
    void askMetadata();
    void noteMetadataFailure(const AnsweredResult& result);
    void askDescribeCluster(bool isOfControllers);
    void clusterAnswered(bool isOfControllers, const AnsweredResult& result);
    void fencedAnswered(const AnsweredResult& result);
    void probeSasl(const TransportError& closed);
    TransportError afterSaslProbe(const TransportError& closed, const AnsweredResult& result) const;
    void send(std::int16_t apiKey, std::int16_t version, ValueDraft body,
              std::function<void(const AnsweredResult&)> take);
    std::int16_t highestVersion(std::int16_t apiKey) const;  // -1: none, or ApiVersions was not asked
    std::expected<NodeRef, TransportError> wholeBody(const AnsweredResult& result) const;

    std::vector<Endpoint> m_addresses;
    std::size_t m_at = 0;
    bool m_isConnecting = true;
    std::size_t m_postponed = 0;             // addresses that hung and were moved to the end
    std::vector<AddressFailure> m_failures;  // of the addresses before m_at
    bool m_mayProbeSasl = true;
    bool m_usesTls = false;
    std::shared_ptr<const BrokerVersions> m_versions;
    std::optional<MetadataFailure> m_metadataFailure;
    std::expected<Found, TransportError> m_outcome;
};

}  // namespace brokerscope
