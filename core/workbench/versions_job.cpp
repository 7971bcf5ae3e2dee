#include "core/workbench/versions_job.h"

namespace brokerscope {

void VersionsJob::run() {
    if (begin()) {
        m_session.findCluster(whenFound([this](const Endpoint&) { askAll(); }));
    }
}

void VersionsJob::askAll() {
    const std::vector<BrokerInfo>& brokers = m_session.view().snapshot->brokers;
    m_left = brokers.size();
    m_versions.resize(m_left);
    if (brokers.empty()) {
        finish(AllVersions{});
        return;
    }
    for (std::size_t i = 0; i < brokers.size(); ++i) {
        m_session.pool()->nameBroker(brokers[i].endpoint, brokers[i].id);
        m_session.pool()->prepare(brokers[i].endpoint,
                                  whileRunning(std::bind_front(&VersionsJob::answered, this, i, brokers[i])));
    }
}

void VersionsJob::answered(std::size_t index, const BrokerInfo& broker, const PreparedResult& result) {
    auto versions = std::make_shared<BrokerVersions>();
    versions->errorCode = BrokerVersions::kNotTold;
    if (!result) {
        versions->failure = result.error().error;
    } else if (*result == nullptr) {
        versions->failure = Error{MessageId::Other, {"ApiVersions was not sent"}, std::nullopt, {}};
    } else {
        *versions = **result;
    }
    // The connection may be older than the knowledge of whom it leads to.
    versions->brokerId = broker.id;
    versions->endpoint = broker.endpoint;
    m_versions[index] = std::move(versions);
    if (--m_left == 0) {
        finish(std::move(m_versions));
    }
}

}  // namespace brokerscope
