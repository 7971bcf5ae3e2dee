#pragma once

#include "core/workbench/session_job.h"

#include <memory>
#include <vector>

namespace brokerscope {

// Asks every broker of the snapshot what it serves, all at once.
class VersionsJob : public SessionJob<VersionsJob, std::vector<std::shared_ptr<const BrokerVersions>>> {
public:
    using AllVersions = std::vector<std::shared_ptr<const BrokerVersions>>;
    using SessionJob::SessionJob;

    void run();

private:
    void askAll();
    void answered(std::size_t index, const BrokerInfo& broker, const PreparedResult& result);

    AllVersions m_versions;
    std::size_t m_left = 0;
};

}  // namespace brokerscope
