#include "core/workbench/group_offsets_job.h"

#include "core/net/polling/group_lag_flow.h"
#include "core/net/polling/log_probe_flow.h"
#include "core/net/polling/pending_commit_flow.h"

namespace brokerscope {
namespace {

std::vector<GroupOffsets> withPendingCommits(std::vector<GroupOffsets> groups, const PendingCommits& commits) {
    for (GroupOffsets& group : groups) {
        commits.addTo(group, currentTime().wallMs);
    }
    return groups;
}

}  // namespace

void GroupOffsetsJob::run() {
    const auto self = shared_from_this();
    m_session.start(self);
    if (m_session.pool() == nullptr) {
        finish(tl::unexpected(notConnected()));
        return;
    }
    m_session.findHome([self](const tl::expected<Endpoint, TransportError>& home) {
        if (!self->m_done) {
            return;
        }
        if (!home) {
            self->finish(tl::unexpected(home.error().error));
            return;
        }
        self->ask(*home);
    });
}

void GroupOffsetsJob::ask(const Endpoint& home) {
    const ClusterSettings& settings = m_session.settings();
    const std::int64_t untilNs = currentTime().steadyNs + std::chrono::nanoseconds(settings.timeout).count() / 2;
    GroupLagFlow::Context context{m_session.registry(),
                                  settings.schemas,
                                  settings.limits,
                                  home,
                                  settings.timeout.count(),
                                  [job = weak_from_this(), untilNs] {
                                      const auto asking = job.lock();
                                      return !asking || !asking->m_done || currentTime().steadyNs >= untilNs;
                                  }};
    if (const auto& snapshot = m_session.view().snapshot) {
        for (const BrokerInfo& broker : snapshot->brokers) {
            context.brokers.push_back(broker.endpoint);
        }
    }
    const auto probes = m_options.probes;
    const auto flow = std::make_shared<GroupLagFlow>(context, std::move(m_options));
    runRounds(*m_session.pool(), m_session.registry(), settings, flow,
              [self = shared_from_this(), flow, context, probes] {
                  if (probes == nullptr || !self->m_done || self->m_session.pool() == nullptr) {
                      self->finish(flow->outcome());
                      return;
                  }
                  LogProbeOptions options = *probes;
                  options.mayFetch = options.mayFetch && !self->m_session.settings().noRecords;
                  const auto probing = std::make_shared<LogProbeFlow>(context, std::move(options), flow->outcome(),
                                                                      flow->leaders(), currentTime().wallMs);
                  const auto pending =
                      std::make_shared<PendingCommitFlow>(context, *probes, flow->outcome(), currentTime().wallMs);
                  // They run side by side, and the later one ends the job.
                  const auto done = [self, flow, probing, pending, probes, running = std::make_shared<int>(2)] {
                      if (--*running == 0) {
                          probes->memory->bytes += flow->bytes() + probing->bytes() + pending->bytes();
                          self->finish(withPendingCommits(probing->outcome(), probes->memory->commits));
                      }
                  };
                  runRounds(*self->m_session.pool(), context.registry, self->m_session.settings(), pending, done);
                  runRounds(*self->m_session.pool(), context.registry, self->m_session.settings(), probing, done);
              });
}

void GroupOffsetsJob::cancel() {
    finish(failure(MessageId::Cancelled));
}

void GroupOffsetsJob::finish(Result<AllOffsets> result) {
    if (!m_done) {
        return;
    }
    const auto self = shared_from_this();
    const Done done = std::exchange(m_done, nullptr);
    m_session.finished(self);
    done(std::move(result));
}

}  // namespace brokerscope
