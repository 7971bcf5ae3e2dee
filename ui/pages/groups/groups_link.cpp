#include "ui/pages/groups/groups_link.h"

#include "core/exchange/local_clock.h"
#include "core/workbench/groups/log_zone.h"
#include "core/workbench/groups/watched_cluster.h"
#include "core/workbench/recordings/run_recording.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/details/evidence_finder.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/widgets/behaviour/save_path.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/save_dialog.h"

#include <QAction>
#include <QDateTime>
#include <QInputDialog>
#include <QPushButton>
#include <QTimeZone>

#include <algorithm>

namespace brokerscope {

GroupsLink::GroupsLink(Workbench& workbench, const ReadingContext& context, Workspace& workspace, GroupsPage& page,
                       QObject* parent)
    : QObject(parent)
    , m_workbench(workbench)
    , m_context(context)
    , m_workspace(workspace)
    , m_page(page)
    , m_evidence(new EvidenceFinder(workbench, context, this))
    , m_past(GroupsSourceBar::kDefaultPast) {
    m_page.setIdleText(tr("Connect to a cluster to watch its groups' members, assignments and rebalances live. Or open "
                          "text logs, a recording, a capture or a __consumer_offsets segment."),
                       tr("Connect…"));
    connect(&m_page.evidence(), &GroupEvidence::requested, this, &GroupsLink::showEvidence);
    connect(m_evidence, &EvidenceFinder::found, &m_page.evidence(), &GroupEvidence::show);
    connect(&m_workspace, &Workspace::feedReplaced, this, [this](SourceId id) {
        if (id == m_sourceId) {
            showFeed();
        }
    });
    connectSourceBar();
    investigateLive(false);
}

InvestigationFeed* GroupsLink::file() const {
    return m_sourceId != SourceId::Live ? m_workspace.feed(m_sourceId) : nullptr;
}

WatchedCluster* GroupsLink::watched() const {
    return m_workspace.feed(SourceId::Live)->cluster();
}

void GroupsLink::connectSourceBar() {
    const GroupsSourceBar& bar = m_page.sourceBar();
    connect(&bar, &GroupsSourceBar::logZoneWanted, this, &GroupsLink::askForLogZone);
    connect(&bar, &GroupsSourceBar::recordWanted, this, &GroupsLink::toggleRecording);
    connect(&bar, &GroupsSourceBar::watchingWanted, this, &GroupsLink::setWatching);
    connect(&bar, &GroupsSourceBar::pastWanted, this, &GroupsLink::watchFrom);
    connect(&bar, &GroupsSourceBar::paceWanted, this, [this](std::chrono::seconds pace) {
        m_pace = pace;
        if (watched() != nullptr) {
            watched()->setPace(pace);
        }
    });
    connect(&bar, &GroupsSourceBar::allHistoryWanted, this, [this] {
        if (watched() != nullptr) {
            watched()->readAllHistory();
        }
    });
    connect(&bar, &GroupsSourceBar::cancelWanted, this, [this] {
        if (file() != nullptr) {
            file()->cancel();
        }
    });
}

GroupsLink::~GroupsLink() {
    m_page.setFeed(nullptr);
}

void GroupsLink::setCluster(const QString& cluster, const std::string& clusterId) {
    if (cluster == m_cluster) {
        return;
    }
    m_cluster = cluster;
    stopRecording();
    m_page.sourceBar().setLive(!cluster.isEmpty());
    setWatching(false);
    if (!cluster.isEmpty()) {
        if (clusterId != std::exchange(m_clusterId, clusterId) || clusterId.empty()) {
            forgetCluster();
        }
        m_hadCluster = true;
        setWatching(true);
        start();
    }
}

void GroupsLink::forgetCluster() {
    m_liveFiles = {};
    m_isPastChosen = false;
    if (std::exchange(m_hadCluster, false)) {
        m_earlierClusters = ExchangeId{m_workbench.exchanges()->status().appended};
    }
    investigateLive(false);
}

void GroupsLink::setWatching(bool isWatching) {
    m_page.sourceBar().setWatching(isWatching);
    if (watched() != nullptr && !isWatching && !m_cluster.isEmpty()) {
        watched()->pause();
    } else if (watched() != nullptr) {
        watched()->setRunning(isWatching);
    }
    showBackground();
}

WatchedCluster::Visibility GroupsLink::visibility() const {
    if (m_page.window()->isMinimized()) {
        return WatchedCluster::Visibility::Minimized;
    }
    const bool isShown = m_workspace.page() == Page::Cluster || (m_page.isVisible() && m_sourceId == SourceId::Live);
    return isShown ? WatchedCluster::Visibility::Shown : WatchedCluster::Visibility::Hidden;
}

void GroupsLink::showBackground() {
    const ClusterStatus& status = m_workspace.feed(SourceId::Live)->snapshot().cluster;
    const bool hasWatch = watched() != nullptr && !m_cluster.isEmpty();
    if (hasWatch) {
        watched()->setVisibility(visibility());
    }
    m_page.sourceBar().setHistory(status.history);
    Q_EMIT backgroundChanged(hasWatch ? static_cast<qint64>(status.bytesPerSecond) : -1,
                             !m_page.sourceBar().isWatching());
}

void GroupsLink::startWatching() {
    m_wasSeen = true;
    start();
}

void GroupsLink::setStarred(std::set<std::string> groups) {
    m_starred = std::move(groups);
    if (watched() != nullptr) {
        watched()->setStarred(m_starred);
    }
}

void GroupsLink::setWatchWantedByStars(bool isWanted) {
    m_isWantedByStars = isWanted;
    start();
}

void GroupsLink::setMetered(bool isMetered) {
    if (std::exchange(m_isMetered, isMetered) == isMetered) {
        return;
    }
    if (watched() != nullptr) {
        watched()->setMetered(isMetered);
    }
    m_page.sourceBar().meteredAction()->setChecked(isMetered);
    Q_EMIT meteredChanged(isMetered);
}

void GroupsLink::restart() {
    const QString group = m_page.group();
    investigateLive(isWatchWanted());
    m_page.chooseGroup(group);
}

void GroupsLink::setSource(const Source& source) {
    m_sourceId = source.id;
    m_page.chooseGroup({});
    m_page.sourceBar().setFile(source.isLive() ? QString() : source.fileNames());
    if (source.isLive()) {
        m_liveFiles = source.files;
    }
    if (source.isLive() && std::exchange(m_liveRevision, source.revision) != source.revision) {
        investigateLive(false);
    }
    showFeed();
}

void GroupsLink::showFeed() {
    m_evidence->cancel();
    InvestigationFeed* feed = m_workspace.feed(m_sourceId);
    const bool hasGroups = feed != nullptr && (!feed->isLive() || feed->cluster() != nullptr);
    m_page.setFeed(hasGroups ? feed : nullptr);
    if (hasGroups) {
        connect(feed, &InvestigationFeed::changed, this, &GroupsLink::showProgress, Qt::UniqueConnection);
        showProgress();
    }
}

void GroupsLink::showProgress() {
    const InvestigationFeed* feed = m_page.feed();
    if (feed == nullptr) {
        return;
    }
    const FilesStatus& files = feed->snapshot().files;
    if (!feed->isLive()) {
        m_page.sourceBar().setProgress(feed->isReading() ? std::min(files.progress.percent(), 99) : 100);
    }
    const bool isZoneUsed = std::ranges::any_of(files.logs, &TextLogReport::assumesZone);
    m_page.sourceBar().setLogZone(isZoneUsed ? QString::fromStdString(m_workspace.logOptions().zoneName) : QString());
}

bool GroupsLink::addTo(SaveContent& content) const {
    const InvestigationFeed* feed = m_page.feed();
    content.exchanges = feed != nullptr ? feed->exchanges() : m_workbench.exchanges();
    if (feed == nullptr) {
        return true;
    }
    const InvestigationSnapshot& snapshot = feed->snapshot();
    SavedView& view = content.view;
    if (const auto& saved = feed->sources().files.saved; saved != nullptr && saved->hasConclusions()) {
        view = *saved;
        return !feed->isReading();
    }
    if (const auto& saved = feed->sources().files.firstSaved) {
        view.batches = saved->batches;
        view.logLines = saved->logLines;
    }
    view.origin = feed->name().toStdString();
    view.nowMs = feed->nowMs();
    view.brokersKnown = snapshot.brokersKnown;
    view.groups = snapshot.groupsWithLag();
    view.timelines = snapshot.timelinesByName();
    if (snapshot.findings != nullptr) {
        view.findings.emplace();
        for (const Finding& finding : *snapshot.findings) {
            view.findings->push_back({finding});
        }
    }
    if (snapshot.lags) {
        for (const auto& [group, lags] : *snapshot.lags) {
            view.lags.insert(view.lags.end(), lags.begin(), lags.end());
        }
    }
    content.evidence = {feed->files(), {}, feed->isLive(), m_context.limits()};
    return !feed->isReading();
}

void GroupsLink::showEvidence(const EventEvidence& evidence, std::optional<bool> isRequest) {
    const InvestigationFeed* feed = m_workspace.feed(m_sourceId);
    if (feed == nullptr) {
        return;
    }
    const std::shared_ptr<const SavedView>& saved = feed->sources().files.firstSaved;
    m_evidence->cancel();
    m_evidence->preferRequest(isRequest);
    if (evidence.line) {
        m_page.tables().showEvidence(*evidence.line, saved ? saved->lineOf(*evidence.line) : std::nullopt);
    } else if (!feed->isLive() || evidence.feed > 0) {
        m_evidence->findKept(feed->files(), evidence, saved);
    } else if (m_cluster.isEmpty() && evidence.source == EventSource::Offsets) {
        m_page.evidence().show(tr("Connect to read this record"), nullptr);
    } else {
        m_evidence->find(evidence);
    }
}

void GroupsLink::start() {
    if (isWatchWanted() && watched() == nullptr) {
        investigateLive(true);
    }
}

void GroupsLink::investigateLive(bool isWatched) {
    InvestigationSources sources{.store = m_workbench.exchanges(), .storeAfter = m_earlierClusters};
    if (isWatched) {
        GroupWatchOptions options;
        options.poll.calmMs = m_pace ? m_pace->count() : options.poll.calmMs;
        options.poll.maxGroupBytesPerSecond = ByteBudget::kDescribeBytesPerSecond;
        options.defersRecords = m_liveFiles.isEmpty();  // files can be merged only with a complete history
        options.proxiedAfter = m_earlierClusters;
        if (m_past.count() > 0) {
            options.recordsSinceMs = localTimeMs() - std::chrono::milliseconds(m_past).count();
        }
        sources.files = m_liveFiles;
        sources.cluster =
            std::make_shared<WatchedCluster>(m_workbench, m_context.registry(), options, m_context.limits());
    }
    m_workspace.setFeed(SourceId::Live, std::make_unique<InvestigationFeed>(m_context, m_cluster, std::move(sources),
                                                                            m_workspace.logOptions()));
    if (!isWatched) {
        return;
    }
    InvestigationFeed* feed = m_workspace.feed(SourceId::Live);
    connect(feed, &InvestigationFeed::changed, this, &GroupsLink::showBackground);
    watched()->setStarred(m_starred);
    watched()->setMetered(m_isMetered);
    if (m_isPastChosen && m_past.count() > 0) {
        watched()->readAllHistory();
    }
    feed->select({});
    feed->start();
    m_page.sourceBar().setWatching(true);
}

void GroupsLink::askForLogZone() {
    QStringList zones{QString::fromStdString(m_workspace.logOptions().zoneName), QStringLiteral("UTC"),
                      QString::fromUtf8(QTimeZone::systemTimeZoneId())};
    for (const QByteArray& id : QTimeZone::availableTimeZoneIds()) {
        zones.append(QString::fromUtf8(id));
    }
    zones.removeDuplicates();
    bool isAccepted = false;
    const QString zone = QInputDialog::getItem(
        &m_page, tr("Log time zone"), tr("Zone of times that have none (a name, or an offset such as +01:00):"), zones,
        0, true, &isAccepted);
    if (isAccepted) {
        setLogZone(zone.trimmed());
    }
}

void GroupsLink::setLogZone(const QString& zone) {
    const auto options = logOptionsForZone(zone.toStdString());
    if (!options) {
        m_page.messages().showMessage(StatusKind::Error, tr("Unknown time zone \"%1\".").arg(zone),
                                      tr("Enter a name such as Europe/Berlin, or an offset such as +01:00."));
        return;
    }
    const QString group = m_page.group();
    m_workspace.setLogOptions(*options);
    if (!m_liveFiles.logs.empty()) {
        restart();
    }
    m_page.chooseGroup(group);
}

void GroupsLink::watchFrom(std::chrono::seconds past) {
    m_isPastChosen = true;
    if (std::exchange(m_past, past) != past || past.count() > 0) {
        restart();
    }
}

void GroupsLink::toggleRecording() {
    if (isRecording()) {
        stopRecording();
        return;
    }
    const QString name = QDateTime::currentDateTime().toString(QStringLiteral("'groups-'yyyyMMdd-HHmmss'.bsrec'"));
    const SaveQuestion question{tr("Save recording"), name, tr("Recordings (*.bsrec)"), QStringLiteral("bsrec")};
    const QString path = m_cluster.isEmpty() ? QString() : askForSavePath(&m_page, question);
    if (path.isEmpty()) {
        m_page.sourceBar().setRecording(false);
        return;
    }
    record(path);
}

void GroupsLink::record(const QString& path) {
    if (m_cluster.isEmpty()) {
        return;
    }
    stopRecording();
    auto recording = RunRecording::begin(path.toStdString(), m_workbench.exchanges(), m_workbench.settings(), false);
    if (!recording) {
        m_page.sourceBar().setRecording(false);
        m_page.messages().showMessage(StatusKind::Error, QString::fromStdString(recording.error().text()),
                                      tr("Select another location."));
        return;
    }
    m_recording = std::move(*recording);
    m_recordingPath = path;
    m_page.sourceBar().setRecording(true, tr("Recording all exchanges to %1").arg(path));
    // Names of topic ids and the lengths of sessions, which were told before.
    m_workbench.refresh();
    if (watched() != nullptr) {
        watched()->askAnew();
    }
}

void GroupsLink::stopRecording() {
    if (m_recording == nullptr) {
        return;
    }
    const RecordingStatus status = m_recording->stop();
    m_recording.reset();
    m_page.sourceBar().setRecording(false);
    if (status.error) {
        m_page.messages().showMessage(StatusKind::Error, QString::fromStdString(status.error->text()),
                                      tr("The partial recording can still be opened."));
    } else {
        m_page.messages().showMessage(
            status.lost > 0 ? StatusKind::Warning : StatusKind::Ok,
            tr("%1 written to %2.").arg(countText(status.written, tr("exchange"), tr("exchanges")), m_recordingPath),
            status.lost > 0 ? tr("%1 dropped: the disk could not keep up.")
                                  .arg(countText(status.lost, tr("exchange"), tr("exchanges")))
                            : QString());
    }
    connect(m_page.messages().addAction(tr("Open recording")), &QPushButton::clicked, this,
            [this, path = m_recordingPath] { Q_EMIT openRequested(path); });
}

}  // namespace brokerscope
