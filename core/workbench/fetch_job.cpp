#include "core/workbench/fetch_job.h"

namespace brokerscope {
namespace {

FetchStream::End endWith(Error error) {
    return {FetchProblem{std::move(error), 0, true}};
}

}  // namespace

FetchJob::FetchJob(WorkbenchSession& session, FetchOptions options, std::shared_ptr<FetchStream> stream)
    : PlannedJob(session, std::bind_front(&FetchJob::ended, this))
    , m_options(std::move(options))
    , m_stream(std::move(stream)) {}

FetchJob::~FetchJob() {
    m_stream->finish(endWith({MessageId::Cancelled, {}, std::nullopt, {}}));
}

std::shared_ptr<Flow> FetchJob::makeFlow(std::vector<Endpoint> brokers) {
    const ClusterSettings& settings = m_session.settings();
    FetchPlanner::Context context{m_session.registry(), settings.schemas, settings.limits, std::move(brokers),
                                  std::chrono::nanoseconds(settings.timeout).count()};
    m_planner = std::make_shared<FetchPlanner>(std::move(context), m_options);
    return m_planner;
}

void FetchJob::woken() {
    if (m_stream->isCancelled() && !std::exchange(m_isStopped, true)) {
        perform(m_planner->stop(steadyNow()));
    } else {
        for (const std::int32_t partition : m_stream->takeEndedPartitions()) {
            m_planner->endPartition(partition);
        }
        perform(m_planner->setRoom(m_stream->hasRoom(), steadyNow()));
        perform(
            m_planner->setFollowInterval(std::chrono::nanoseconds(m_stream->followInterval()).count(), steadyNow()));
    }
}

void FetchJob::received(const Exchange& exchange) {
    constexpr std::size_t kMaxKeptBytes = 64 << 10;
    if (!m_options.keepsLargeResponses && exchange.responseBytes() > kMaxKeptBytes && exchange.errors.isEmpty()) {
        m_session.store().expire({exchange.id});
    }
}

void FetchJob::progressed() {
    std::vector<FetchPiece> pieces = m_planner->takePieces();
    for (FetchPiece& piece : pieces) {
        m_stream->push(std::move(piece));
    }
    // After the chunks that it counts, so that a reader knows when it has them all.
    m_stream->setProgress(m_planner->progress());
    if (!pieces.empty() && !m_stream->hasRoom()) {
        woken();
    }
}

void FetchJob::ended(const Result<std::monostate>& result) {
    m_stream->finish(result ? FetchStream::End{m_planner->problem()} : endWith(result.error()));
}

}  // namespace brokerscope
