#include "ui/pages/groups/live_groups_feed.h"

#include "core/workbench/workbench.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/groups/group_lags.h"
#include "ui/pages/groups/log_sources.h"
#include "ui/pages/parts/store_findings.h"

#include <QDateTime>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

// How long the thread waits without looking whether it is to end.
constexpr std::chrono::milliseconds kListenMs{200};
// Batches come no faster than this: a burst of records is one repaint.
constexpr std::chrono::milliseconds kBatchMs{16};
constexpr int kLagMs = 5000;
constexpr std::size_t kLagTurn = 20;  // groups beside the watched one
// With more groups, those on the screen would wait too long for their turn: only they are asked about.
constexpr std::size_t kMaxGroupsWithLag = 200;
constexpr std::int64_t kRateMs = 2000;
constexpr std::size_t kDeletedGroupsListed = 20;
constexpr std::uint64_t kLargePastRecords = 500'000;

}  // namespace

LiveGroupsFeed::LiveGroupsFeed(Workbench& workbench, const ReadingContext& context, QString cluster,
                               GroupWatchOptions options, QObject* parent)
    : GroupsFeed(parent)
    , m_workbench(workbench)
    , m_context(context)
    , m_cluster(std::move(cluster))
    , m_options(std::move(options))
    , m_rows(kDeletedGroupsListed) {
    m_lagTimer.setInterval(kLagMs);
    connect(&m_lagTimer, &QTimer::timeout, this, &LiveGroupsFeed::askLag);
    auto* findings = new StoreFindings(m_context, this);
    connect(findings, &StoreFindings::analysed, this, &GroupsFeed::trafficAnalysed);
    connect(&m_lagTimer, &QTimer::timeout, findings, [this, findings] { findings->analyse(m_workbench.exchanges()); });
}

LiveGroupsFeed::~LiveGroupsFeed() {
    m_fileReading.cancel();
    stopListening();
}

void LiveGroupsFeed::stopListening() {
    m_isEnding = true;
    if (m_watch != nullptr) {
        m_watch->cancel();  // so that the thread does not wait for news
    }
    if (m_thread.joinable()) {
        m_thread.join();
    }
}

QString LiveGroupsFeed::name() const {
    return m_cluster;
}

std::int64_t LiveGroupsFeed::nowMs() const {
    return QDateTime::currentMSecsSinceEpoch() + m_wallBehindMs;
}

std::shared_ptr<const ExchangeStore> LiveGroupsFeed::exchanges() const {
    return m_workbench.exchanges();
}

void LiveGroupsFeed::start() {
    if (m_watch == nullptr) {
        m_watch = std::make_unique<GroupWatch>(m_workbench, m_context.registry(), m_options, m_context.limits());
        m_thread = std::thread([this] { listen(); });
        m_lagTimer.start();
    }
}

void LiveGroupsFeed::setRunning(bool isRunning) {
    if (m_watch == nullptr || isRunning == m_thread.joinable()) {
        return;
    }
    if (!isRunning) {
        m_lagTimer.stop();
        stopListening();
        fold(m_watch->suspend());
        std::vector<GroupOffsets> unknown;
        for (const auto& [group, lag] : m_lags) {
            unknown.push_back({group, 0, tr("Watching is stopped.").toStdString(), {}});
        }
        takeOffsets(unknown);
        return;
    }
    m_isEnding = false;
    m_requests = 0;
    m_watch->resume();
    m_watch->setVisible(m_visible);
    m_thread = std::thread([this] { listen(); });
    m_lagTimer.start();
    watch(std::exchange(m_watched, {}));
}

void LiveGroupsFeed::watch(const std::string& group) {
    if (m_watch == nullptr || group == m_watched) {
        return;
    }
    if (!m_watched.empty()) {
        m_watch->setBusy(m_watched, false);
    }
    m_watched = group;
    if (!m_watched.empty()) {
        m_watch->setBusy(m_watched, true);
    }
    askLag();
}

void LiveGroupsFeed::setVisibleGroups(const std::set<std::string>& groups) {
    if (m_watch != nullptr && groups != m_visible) {
        m_visible = groups;
        m_watch->setVisible(groups);
        if (m_listed.size() > kMaxGroupsWithLag && !groups.empty()) {
            askLag();
        }
    }
}

void LiveGroupsFeed::setPace(std::chrono::milliseconds calm) {
    m_options.poll.calmMs = calm.count();
    if (m_watch != nullptr) {
        m_watch->setPace(calm.count());
    }
}

void LiveGroupsFeed::listen() {
    while (!m_isEnding && !m_watch->problem()) {
        m_withFiles ? foldWithFiles(m_watch->next(kListenMs)) : fold(m_watch->next(kListenMs));
        std::this_thread::sleep_for(kBatchMs);
    }
    if (!m_isEnding) {
        fold({});  // the watch may have failed during the pause
    }
}

void LiveGroupsFeed::addFiles(const QStringList& paths, const TextLogOptions& logs) {
    if (paths.isEmpty()) {
        return;
    }
    std::vector<std::string> files;
    std::ranges::transform(paths, std::back_inserter(files), &QString::toStdString);
    m_files = std::make_shared<KeptGroups>(m_context.registry(), m_context.limits(), KeptGroupsOptions{.logs = logs});
    m_withFiles.emplace(*m_files, std::move(files));
}

void LiveGroupsFeed::foldWithFiles(std::vector<GroupEvent> events) {
    const auto take = [this](const KeptGroupsPiece& chunk) {
        if (!chunk.logs.empty() || chunk.progress.failure) {
            const auto report = [this, logs = chunk.logs, failure = chunk.progress.failure] {
                m_fileNotes =
                    logSourcesText(logs) + (failure ? u' ' + QString::fromStdString(failure->text()) : QString());
                Q_EMIT logsRead(logs);
            };
            QMetaObject::invokeMethod(this, report, Qt::QueuedConnection);
        }
        fold(chunk.events);
    };
    m_withFiles->add(std::move(events), m_watch->status().isCatchingUp, take, m_fileReading);
}

void LiveGroupsFeed::fold(const std::vector<GroupEvent>& events) {
    News news;
    news.status = m_watch->status();
    const bool isFirstList = news.status.isListed && !std::exchange(m_isListed, true);
    news.rows = m_rows.take(events) || isFirstList ? listingsOf(m_rows.rows()) : nullptr;
    m_timelines.append(events);
    news.timelines = std::make_shared<const TimelineNews>(m_timelines.takeNews());
    if (const auto problem = m_watch->problem(); problem && !m_isEnding) {
        news.problem = QString::fromStdString(problem->text());
    }
    // Queued calls of an object that is gone are dropped; the destructor waits for the thread.
    QMetaObject::invokeMethod(
        this, [this, news] { take(news); }, Qt::QueuedConnection);
}

void LiveGroupsFeed::take(const News& news) {
    m_wallBehindMs = news.status.wallBehindMs;
    if (news.rows != nullptr) {
        m_listed = *news.rows;
        for (GroupListing& row : m_listed) {
            const auto lag = m_lags.find(row.group);
            row.lag = lag != m_lags.end() ? lag->second : -1;
        }
        Q_EMIT listed(std::make_shared<const std::vector<GroupListing>>(m_listed));
    }
    if (!news.timelines->empty()) {
        Q_EMIT timelinesCame(news.timelines);
    }
    tellSources(news.status);
    if (news.problem != m_problem) {
        m_problem = news.problem;
        Q_EMIT failed(m_problem);
    }
    if (news.status.isCatchingUp && news.status.records > kLargePastRecords) {
        Q_EMIT pastIsLarge();
    }
}

void LiveGroupsFeed::tellSources(const GroupWatchStatus& status) {
    const std::int64_t now = nowMs();
    if (now - m_countedMs >= kRateMs) {
        const auto asked = static_cast<double>(status.requests - m_requests);
        m_rate = m_countedMs > 0 ? asked * 1000.0 / static_cast<double>(now - m_countedMs) : 0;
        m_requests = status.requests;
        m_countedMs = now;
    }
    if (m_isEnding) {
        Q_EMIT sourcesChanged({{{}, tr("Watching is stopped.")}});
        return;
    }
    std::vector<FeedSource> sources;
    sources.push_back({tr("List and describe: %1 requests/s (max %2)")
                           .arg(m_rate, 0, 'f', 1)
                           .arg(m_options.poll.maxRequestsPerSecond),
                       status.lost == 0
                           ? QString()
                           : tr("%1 responses were dropped: they arrived faster than they could be processed.")
                                 .arg(static_cast<qulonglong>(status.lost))});
    if (const std::int64_t backgroundMs = m_options.poll.backgroundMs(m_listed.size());
        backgroundMs > m_options.poll.calmMs) {
        sources.push_back(
            {tr("Stable groups that are not on the screen: every %1 s").arg((backgroundMs + 500) / 1000), {}});
    }
    sources.push_back({tr("Lag: every %1 s").arg(kLagMs / 1000), {}});
    const QString records = tr("__consumer_offsets: %1 records").arg(static_cast<qulonglong>(status.records));
    if (status.isCatchingUp) {
        sources.push_back({records, tr("Loading history…")});
    } else if (status.recordsProblem.empty()) {
        sources.push_back({records, {}});
    } else {
        sources.push_back({{},
                           tr("__consumer_offsets cannot be read (%1): changes between two polls are missed.")
                               .arg(QString::fromStdString(status.recordsProblem))});
    }
    if (!status.pastProblem.empty() && status.pastProblem != status.recordsProblem && !status.isTopicRefused) {
        sources.push_back({{}, tr("The history is incomplete: %1").arg(QString::fromStdString(status.pastProblem))});
    }
    if (!m_fileNotes.isEmpty()) {
        sources.push_back({{}, m_fileNotes});
    }
    Q_EMIT sourcesChanged(sources);
}

// The group that is watched, and some of the others in turn: the list tells the lag of all after a while.
std::vector<std::string> LiveGroupsFeed::groupsToAsk() {
    std::vector<std::string> groups;
    if (!m_watched.empty()) {
        groups.push_back(m_watched);
    }
    const bool isVisibleOnly = m_listed.size() > kMaxGroupsWithLag;
    for (std::size_t count = 0; count < m_listed.size() && groups.size() <= kLagTurn; ++count) {
        const GroupListing& listing = m_listed[m_lagTurn++ % m_listed.size()];
        if (listing.row.state != kDeletedGroup && listing.group != m_watched &&
            (!isVisibleOnly || m_visible.contains(listing.group))) {
            groups.push_back(listing.group);
        }
    }
    return groups;
}

// A lag that is no longer polled would look current when its group is scrolled back to.
void LiveGroupsFeed::dropHiddenLags() {
    std::vector<GroupOffsets> unknown;
    for (const auto& [group, lag] : m_lags) {
        if (lag >= 0 && group != m_watched && !m_visible.contains(group)) {
            unknown.push_back({group, 0, tr("The group was off the screen.").toStdString(), {}});
        }
    }
    takeOffsets(unknown);
}

void LiveGroupsFeed::askLag() {
    if (m_listed.size() > kMaxGroupsWithLag) {
        dropHiddenLags();
    }
    GroupOffsetsOptions options;
    options.groups = m_isAskingLag || m_isEnding ? std::vector<std::string>() : groupsToAsk();
    if (options.groups.empty()) {
        return;
    }
    for (const GroupListing& listing : m_listed) {
        if (listing.row.type == GroupType::Share &&
            std::ranges::find(options.groups, listing.group) != options.groups.end()) {
            options.shareGroups.insert(listing.group);
        }
    }
    options.isReadingCommitted = true;
    m_isAskingLag = true;
    whenDone(m_workbench.groupOffsets(options), this,
             [this, asked = options.groups](const Result<std::vector<GroupOffsets>>& answer) {
                 m_isAskingLag = false;
                 if (answer) {
                     takeOffsets(*answer);
                     return;
                 }
                 std::vector<GroupOffsets> unknown;
                 for (const std::string& group : asked) {
                     unknown.push_back({group, 0, answer.error().text(), {}});
                 }
                 takeOffsets(unknown);
             });
}

void LiveGroupsFeed::takeOffsets(const std::vector<GroupOffsets>& answer) {
    auto lags = std::make_shared<std::vector<GroupLag>>();
    for (const GroupOffsets& offsets : answer) {
        lags->push_back(lagOf(offsets, m_context.registry(), nowMs()));
        m_lags[offsets.group] = lags->back().lag;
    }
    for (GroupListing& listing : m_listed) {
        const auto lag = m_lags.find(listing.group);
        listing.lag = lag != m_lags.end() ? lag->second : -1;
    }
    if (!lags->empty()) {
        Q_EMIT lagsCame(lags);
    }
}

}  // namespace brokerscope
