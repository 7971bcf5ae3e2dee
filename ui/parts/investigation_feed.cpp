#include "ui/parts/investigation_feed.h"

#include "core/exchange/local_clock.h"
#include "core/workbench/groups/watched_cluster.h"
#include "ui/models/base/pool_release.h"

#include <QTimer>

namespace brokerscope {

InvestigationFeed::InvestigationFeed(const ReadingContext& context, QString name, InvestigationSources sources,
                                     TextLogOptions logs)
    : m_context(context)
    , m_name(std::move(name))
    , m_investigation(std::make_shared<Investigation>(
          context.registry(), std::move(sources),
          InvestigationSetup{.options = {.limits = context.limits(), .logs = std::move(logs)},
                             .goal = InvestigationGoal::Views,
                             .publish = [this](const SharedSnapshot& snapshot) { post(snapshot); }})) {}

InvestigationFeed::~InvestigationFeed() {
    cancel();
    if (cluster() != nullptr) {
        cluster()->setRunning(false);
    }
    if (m_thread.joinable()) {
        m_thread.join();
    }
    if (!isLive()) {
        // Freeing the exchanges of a large capture takes long. By then the pages have let go of them.
        QTimer::singleShot(0, QThreadPool::globalInstance(),
                           [held = std::move(m_investigation)]() mutable { releaseOnPool(std::move(held)); });
    }
}

void InvestigationFeed::start() {
    if (m_thread.joinable()) {
        return;
    }
    m_thread = std::thread([this] {
        m_investigation->run(m_cancel);
        if (!isLive()) {
            m_investigation->finish();
        }
    });
}

// Queued calls of an object that is gone are dropped, and the destructor waits for the thread.
void InvestigationFeed::post(const SharedSnapshot& snapshot) {
    QMetaObject::invokeMethod(
        this, [this, snapshot] { setSnapshot(snapshot); }, Qt::QueuedConnection);
    if (isLive() && !snapshot->news.empty() && !snapshot->files.isReading) {
        // A burst of records is one repaint.
        constexpr std::chrono::milliseconds kFrameTime{16};
        std::this_thread::sleep_for(kFrameTime);
    }
}

void InvestigationFeed::setSnapshot(SharedSnapshot snapshot) {
    const SharedSnapshot before = std::exchange(m_snapshot, std::move(snapshot));
    Q_EMIT changed(*before);
}

std::vector<Finding> InvestigationFeed::findings() const {
    return m_snapshot->findings != nullptr ? *m_snapshot->findings : std::vector<Finding>();
}

std::int64_t InvestigationFeed::nowMs() const {
    if (isPaused()) {
        return m_snapshot->cluster.pausedMs;
    }
    return isLive() ? localTimeMs() : m_snapshot->lastMs;
}

std::shared_ptr<const ExchangeStore> InvestigationFeed::exchanges() const {
    return isLive() ? sources().store : files()->exchanges();
}

WatchedCluster* InvestigationFeed::cluster() const {
    return dynamic_cast<WatchedCluster*>(sources().cluster.get());
}

void InvestigationFeed::select(const std::string& group) {
    if (cluster() != nullptr) {
        cluster()->select(group);
    }
}

}  // namespace brokerscope
