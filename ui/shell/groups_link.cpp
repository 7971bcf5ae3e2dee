#include "ui/shell/groups_link.h"

#include "core/workbench/groups/detail/log_inputs.h"
#include "core/workbench/recordings/run_recording.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/file_groups_feed.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/pages/groups/live_groups_feed.h"
#include "ui/shell/evidence_finder.h"
#include "ui/widgets/message_bar.h"

#include <QDateTime>
#include <QFileDialog>
#include <QInputDialog>
#include <QPointer>
#include <QPushButton>
#include <QTimeZone>

#include <algorithm>

namespace brokerscope {

GroupsLink::GroupsLink(Workbench& workbench, const ReadingContext& context, GroupsPage& page, QObject* parent)
    : QObject(parent)
    , m_workbench(workbench)
    , m_context(context)
    , m_page(page)
    , m_evidence(new EvidenceFinder(workbench, context, this))
    , m_past(GroupsSourceBar::kDefaultPast) {
    m_page.setIdleText(tr("Connect to a cluster to watch its groups' members, assignments and rebalances live. Or open "
                          "text logs, a recording, a capture or a __consumer_offsets segment."),
                       tr("Connect…"));
    connect(&m_page, &GroupsPage::evidenceWanted, this, &GroupsLink::showEvidence);
    connect(m_evidence, &EvidenceFinder::found, &m_page, &GroupsPage::showEvidence);
    connectSourceBar();
}

void GroupsLink::connectSourceBar() {
    const GroupsSourceBar& bar = m_page.sourceBar();
    connect(&bar, &GroupsSourceBar::fileWanted, this, &GroupsLink::askForFile);
    connect(&bar, &GroupsSourceBar::folderWanted, this, &GroupsLink::askForFolder);
    connect(&bar, &GroupsSourceBar::addWanted, this,
            [this] { add(QFileDialog::getOpenFileNames(&m_page, tr("Add text logs, captures or segments"))); });
    connect(&bar, &GroupsSourceBar::logZoneWanted, this, &GroupsLink::askForLogZone);
    connect(&bar, &GroupsSourceBar::liveWanted, this, &GroupsLink::showLive);
    connect(&bar, &GroupsSourceBar::recordWanted, this, &GroupsLink::toggleRecording);
    connect(&bar, &GroupsSourceBar::watchingWanted, this, &GroupsLink::setWatching);
    connect(&bar, &GroupsSourceBar::pastWanted, this, &GroupsLink::watchFrom);
    connect(&bar, &GroupsSourceBar::paceWanted, this, [this](std::chrono::seconds pace) {
        m_pace = pace;
        if (m_feed != nullptr) {
            m_feed->setPace(pace);
        }
    });
    connect(&bar, &GroupsSourceBar::cancelWanted, this, [this] {
        if (m_file != nullptr) {
            m_file->cancel();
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
        setWatching(true);
        start();
    }
}

void GroupsLink::forgetCluster() {
    m_liveFiles.clear();
    if (m_file == nullptr) {
        m_evidence->cancel();
        m_page.setFeed(nullptr);
    }
    m_feed.reset();
}

void GroupsLink::setWatching(bool isWatching) {
    m_page.sourceBar().setWatching(isWatching);
    if (m_feed != nullptr) {
        m_feed->setRunning(isWatching);
    }
}

// An hour of a busy cluster's commits would keep the present waiting.
void GroupsLink::shortenPast() {
    using namespace std::chrono_literals;
    if (!m_isPastChosen && m_file == nullptr) {
        m_page.sourceBar().choosePast(m_past > 10min ? 10min : 0min);
        m_isPastChosen = false;
    }
}

void GroupsLink::pageShown(const QStringList& capture) {
    m_wasSeen = true;
    if (m_cluster.isEmpty() && m_file == nullptr && !capture.isEmpty()) {
        open(capture);
    }
    start();
}

void GroupsLink::start() {
    if (m_wasSeen && m_feed == nullptr && !m_cluster.isEmpty()) {
        GroupWatchOptions options;
        options.poll.calmMs = m_pace ? m_pace->count() : options.poll.calmMs;
        if (m_past.count() > 0) {
            options.recordsSinceMs = QDateTime::currentMSecsSinceEpoch() - std::chrono::milliseconds(m_past).count();
        }
        m_feed = std::make_unique<LiveGroupsFeed>(m_workbench, m_context, m_cluster, std::move(options));
        m_feed->addFiles(m_liveFiles, m_logOptions);
        connect(m_feed.get(), &LiveGroupsFeed::logsRead, this, &GroupsLink::showLogZone);
        // Queued, since the feed is replaced; for as long as this one is the feed.
        connect(
            m_feed.get(), &LiveGroupsFeed::pastIsLarge, this,
            [this, feed = QPointer(m_feed.get())] {
                if (feed) {
                    shortenPast();
                }
            },
            Qt::QueuedConnection);
        m_page.sourceBar().setWatching(true);
        if (m_file == nullptr) {
            m_page.setFeed(m_feed.get());
        }
    }
}

void GroupsLink::askForFile() {
    const QStringList paths = QFileDialog::getOpenFileNames(
        &m_page, tr("Open text logs, recordings, packet captures or __consumer_offsets segments"));
    if (!paths.isEmpty()) {
        open(paths);
    }
}

void GroupsLink::askForFolder() {
    const QString path = QFileDialog::getExistingDirectory(&m_page, tr("Open log directory or partition folder"));
    if (!path.isEmpty()) {
        open(path);
    }
}

void GroupsLink::open(const QStringList& paths) {
    m_evidence->cancel();
    m_page.setFeed(nullptr);
    m_file = std::make_unique<FileGroupsFeed>(m_context, paths, m_logOptions);
    GroupsSourceBar& bar = m_page.sourceBar();
    bar.setFile(m_file->name());
    connect(m_file.get(), &FileGroupsFeed::progressed, &bar, [this, &bar] {
        bar.setProgress(m_file->isReading() ? std::min(m_file->progress().percent(), 99) : 100);
        showLogZone(m_file->logs());
    });
    m_page.setFeed(m_file.get());
    for (const QString& path : paths) {
        Q_EMIT opened(path);
    }
    Q_EMIT sourceChanged();
}

void GroupsLink::add(const QStringList& paths) {
    if (paths.isEmpty()) {
        return;
    }
    if (m_file == nullptr && m_cluster.isEmpty()) {
        open(paths);
        return;
    }
    const bool isLive = m_file == nullptr;
    const QString before = isLive ? m_cluster : m_file->name();
    QStringList all = (isLive ? m_liveFiles : m_file->paths()) + paths;
    all.removeDuplicates();
    m_liveFiles = isLive ? all : m_liveFiles;
    isLive ? showLive() : open(all);
    m_page.messages().showMessage(StatusKind::Info, tr("Added to the timelines of %1.").arg(before));
    connect(m_page.messages().addAction(tr("Open separately")), &QPushButton::clicked, this, [this, paths] {
        m_liveFiles.removeIf([&paths](const QString& path) { return paths.contains(path); });
        open(paths);
    });
}

void GroupsLink::showLogZone(const std::vector<TextLogReport>& logs) {
    const bool isUsed = std::ranges::any_of(logs, &TextLogReport::assumesZone);
    m_page.sourceBar().setLogZone(isUsed ? QString::fromStdString(m_logOptions.zoneName) : QString());
}

void GroupsLink::askForLogZone() {
    QStringList zones{QString::fromStdString(m_logOptions.zoneName), QStringLiteral("UTC"),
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
    m_logOptions = *options;
    const QString group = m_page.group();
    m_file != nullptr ? open(QStringList(m_file->paths())) : showLive();
    m_page.chooseGroup(group);
}

// What the cluster said meanwhile is asked for anew.
void GroupsLink::showLive() {
    const QString group = m_page.group();
    closeFile();
    m_feed.reset();
    start();
    m_page.chooseGroup(group);
}

void GroupsLink::watchFrom(std::chrono::seconds past) {
    m_isPastChosen = true;
    if (std::exchange(m_past, past) != past || past.count() > 0) {
        showLive();
    }
}

void GroupsLink::closeFile() {
    m_evidence->cancel();
    m_page.setFeed(nullptr);
    m_file.reset();
    m_page.sourceBar().setFile({});
    Q_EMIT sourceChanged();
}

void GroupsLink::toggleRecording() {
    if (isRecording()) {
        stopRecording();
        return;
    }
    const QString name = QDateTime::currentDateTime().toString(QStringLiteral("'groups-'yyyyMMdd-HHmmss'.bsrec'"));
    const QString path =
        m_cluster.isEmpty() ? QString() : QFileDialog::getSaveFileName(&m_page, tr("Save recording"), name);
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
    if (m_feed != nullptr) {
        m_feed->askAnew();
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
            [this, path = m_recordingPath] { open(path); });
}

void GroupsLink::showEvidence(const EventEvidence& evidence) {
    if (m_file != nullptr) {
        m_evidence->findKept(m_file->kept(), evidence);
    } else if (m_feed != nullptr && !m_liveFiles.isEmpty() && evidence.feed > 0) {
        m_evidence->findKept(m_feed->files(), evidence);
    } else if (m_cluster.isEmpty() && evidence.source == EventSource::Offsets) {
        m_page.showEvidence(tr("Connect to read this record"), nullptr);
    } else {
        m_evidence->find(evidence);
    }
}

}  // namespace brokerscope
