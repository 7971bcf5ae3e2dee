#pragma once

#include "core/net/fetch/fetch_planner.h"
#include "core/workbench/fetch_stream.h"
#include "core/workbench/planned_job.h"

#include <memory>

namespace brokerscope {

// Drives a FetchPlanner, over one connection a leader. Its exchanges are stored as all are; those of Fetch are
// internal where the options say so. cancel() ends it at once; the reader's own ends the sessions with the brokers
// first.
class FetchJob : public PlannedJob {
public:
    // Made in any thread, run in the session's.
    FetchJob(WorkbenchSession& session, FetchOptions options, std::shared_ptr<FetchStream> stream);
    // One that was never run ends its stream all the same.
    ~FetchJob() override;

private:
    void begun(std::function<void()> wake) override { m_stream->begin(std::move(wake)); }
    std::shared_ptr<Flow> makeFlow(std::vector<Endpoint> brokers) override;
    void woken() override;
    void received(const Exchange& exchange) override;
    void progressed() override;
    void ended(const Result<std::monostate>& result);

    FetchOptions m_options;
    std::shared_ptr<FetchStream> m_stream;
    std::shared_ptr<FetchPlanner> m_planner;
    bool m_isStopped = false;
};

}  // namespace brokerscope
