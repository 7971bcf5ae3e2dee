#pragma once

#include "core/net/polling/group_poller.h"
#include "core/workbench/group_poll_stream.h"
#include "core/workbench/planned_job.h"

#include <memory>

namespace brokerscope {

// Drives a GroupPoller until it is cancelled. Its exchanges are stored as all are; they are internal.
class GroupPollJob : public PlannedJob {
public:
    // Made in any thread, run in the session's.
    GroupPollJob(WorkbenchSession& session, GroupPollOptions options, std::shared_ptr<GroupPollStream> stream);
    // One that was never run ends its stream all the same.
    ~GroupPollJob() override;

private:
    void begun(std::function<void()> wake) override { m_stream->begin(std::move(wake)); }
    std::shared_ptr<Flow> makeFlow(std::vector<Endpoint> brokers) override;
    void woken() override;
    void progressed() override;
    void ended(const Result<std::monostate>& result);

    GroupPollOptions m_options;
    std::shared_ptr<GroupPollStream> m_stream;
    std::shared_ptr<GroupPoller> m_poller;
};

}  // namespace brokerscope
