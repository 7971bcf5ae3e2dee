#include "core/workbench/group_poll_job.h"

namespace brokerscope {

GroupPollJob::GroupPollJob(WorkbenchSession& session, GroupPollOptions options, std::shared_ptr<GroupPollStream> stream)
    : PlannedJob(session, std::bind_front(&GroupPollJob::ended, this))
    , m_options(std::move(options))
    , m_stream(std::move(stream)) {}

GroupPollJob::~GroupPollJob() {
    m_stream->finish(Error{MessageId::Cancelled, {}, std::nullopt, {}});
}

std::shared_ptr<Flow> GroupPollJob::makeFlow(std::vector<Endpoint> brokers) {
    const ClusterSettings& settings = m_session.settings();
    GroupPoller::Context context{m_session.registry(), settings.schemas, settings.limits, std::move(brokers),
                                 std::chrono::nanoseconds(settings.timeout).count()};
    m_poller = std::make_shared<GroupPoller>(std::move(context), m_options);
    return m_poller;
}

void GroupPollJob::woken() {
    if (m_stream->isCancelled()) {
        finish(std::monostate());
        return;
    }
    GroupPollStream::Wishes wishes = m_stream->takeWishes();
    if (wishes.calmMs) {
        m_poller->setIdle(wishes.isIdle);
        perform(m_poller->askAnew(*wishes.calmMs, steadyNow()));
    }
    if (wishes.visible) {
        perform(m_poller->setVisible(std::move(*wishes.visible), steadyNow()));
    }
    if (wishes.topics) {
        perform(m_poller->setTopics(std::move(*wishes.topics), steadyNow()));
    }
    for (const auto& [group, isBusy] : wishes.busy) {
        perform(m_poller->setBusy(group, isBusy, steadyNow()));
    }
}

void GroupPollJob::progressed() {
    for (GroupPollNews& news : m_poller->takeNews()) {
        if (auto* const gap = std::get_if<GroupsNotAsked>(&news)) {
            gap->wallMs = currentTime().wallMs;
        }
        m_stream->push(std::move(news));
    }
    m_stream->setProgress(m_poller->requests(), m_poller->problem());
}

void GroupPollJob::ended(const Result<std::monostate>& result) {
    m_stream->finish(result ? std::nullopt : std::optional(result.error()));
}

}  // namespace brokerscope
