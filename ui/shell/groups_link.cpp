#include "ui/shell/groups_link.h"

#include "core/workbench/groups/detail/log_zone.h"
#include "core/workbench/recordings/run_recording.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/file_groups_feed.h"
#include "ui/pages/groups/group_tables.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/pages/groups/live_groups_feed.h"
#include "ui/shell/evidence_finder.h"
#include "ui/shell/save_dialog.h"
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
    connect(&bar, &GroupsSourceBar::logZoneWanted, this, &GroupsLink::askForLogZone);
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

void GroupsLink::startWatching() {
    m_wasSeen = true;
    start();
}

void GroupsLink::restart() {
    const QString group = m_page.group();
    m_evidence->cancel();
    m_feed.reset();
    start();
    m_page.chooseGroup(group);
}

void GroupsLink::setSource(const Source& source) {
    m_source = source;
    m_evidence->cancel();
    m_page.chooseGroup({});
    m_page.sourceBar().setFile(source.isLive() ? QString() : source.fileNames());
    m_file = nullptr;
    if (source.isLive()) {
        m_liveFiles = source.paths;
        if (std::exchange(m_liveRevision, source.revision) != source.revision) {
            m_feed.reset();
        }
        m_page.setFeed(m_feed.get());
        return;
    }
    const auto showProgress = [this] {
        if (m_file != nullptr) {
            m_page.sourceBar().setProgress(m_file->isReading() ? std::min(m_file->progress().percent(), 99) : 100);
            showLogZone(m_file->logs());
        }
    };
    std::unique_ptr<FileGroupsFeed>& feed = m_files[{source.id, source.revision}];
    if (feed == nullptr) {
        QStringList paths = source.segmentPaths;
        for (const QStringList& stream : source.captures) {
            paths += stream;
        }
        feed = std::make_unique<FileGroupsFeed>(
            m_context, source.hasLogs || source.captures.isEmpty() ? source.paths : paths, m_logOptions);
        feed->setSaved(source.saved && !source.saved->timelines.empty() ? source.saved : nullptr);
        connect(feed.get(), &FileGroupsFeed::progressed, this, showProgress);
    }
    m_file = feed.get();
    m_page.setFeed(m_file);
    showProgress();
}

void GroupsLink::closeAllBut(const std::map<SourceId, Source>& open) {
    std::erase_if(m_files, [&](const auto& entry) {
        const auto source = open.find(entry.first.first);
        const bool isClosed = source == open.end() || source->second.revision != entry.first.second;
        m_file = isClosed && entry.second.get() == m_file ? nullptr : m_file;
        return isClosed;
    });
}

bool GroupsLink::addTo(SaveContent& content) const {
    const GroupsFeed* feed = m_file != nullptr ? static_cast<const GroupsFeed*>(m_file) : m_feed.get();
    content.exchanges = feed != nullptr ? feed->exchanges() : m_workbench.exchanges();
    if (feed == nullptr || (m_file != nullptr && m_file->saved())) {
        content.view = feed != nullptr ? *m_file->saved() : SavedView();
    } else {
        const GroupsFeed::Delivered& delivered = feed->delivered();
        SavedView& view = content.view;
        view.origin = feed->name().toStdString();
        view.nowMs = feed->nowMs();
        view.groups = delivered.groups ? *delivered.groups : view.groups;
        view.trafficFindings = delivered.trafficFindings;
        for (const auto& [group, timeline] : delivered.timelines) {
            view.timelines.push_back(timeline);
        }
        for (const auto& [group, lags] : delivered.lags) {
            view.lags.insert(view.lags.end(), lags.begin(), lags.end());
        }
        content.evidence = {m_file != nullptr ? m_file->kept() : m_feed->files(), 1, feed->isLive(),
                            m_context.limits()};
    }
    return m_file == nullptr || m_file->isAnalysed();
}

void GroupsLink::showEvidence(const EventEvidence& evidence, std::optional<bool> isRequest) {
    const std::shared_ptr<const SavedView> saved = m_file != nullptr ? m_file->saved() : nullptr;
    m_evidence->cancel();
    m_evidence->preferRequest(isRequest);
    if (evidence.line) {
        const std::pair line(evidence.line->file, evidence.line->number);
        m_page.tables().showEvidence(
            *evidence.line,
            !saved ? std::nullopt : std::optional(saved->logLines.contains(line) ? saved->logLines.at(line) : ""));
    } else if (m_file != nullptr) {
        m_evidence->findKept(m_file->kept(), evidence, saved);
    } else if (m_feed != nullptr && !m_liveFiles.isEmpty() && evidence.feed > 0) {
        m_evidence->findKept(m_feed->files(), evidence);
    } else if (m_cluster.isEmpty() && evidence.source == EventSource::Offsets) {
        m_page.showEvidence(tr("Connect to read this record"), nullptr);
    } else {
        m_evidence->find(evidence);
    }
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
        m_feed->start();
    }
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
    m_files.clear();
    m_source.isLive() ? restart() : setSource(Source(m_source));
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
            [this, path = m_recordingPath] { Q_EMIT openRequested(path); });
}

}  // namespace brokerscope
