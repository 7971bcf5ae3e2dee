#pragma once

#include "core/groups/events/event_evidence.h"
#include "core/investigation/text_logs/text_logs.h"
#include "core/workbench/groups/watched_cluster.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/reading_context.h"
#include "ui/workspace/workspace.h"

#include <QObject>
#include <QStringList>

#include <chrono>
#include <memory>
#include <optional>

namespace brokerscope {

class EvidenceFinder;
class GroupsPage;
struct SaveContent;
class RunRecording;

// Feeds the Groups page from the cluster that the workbench is connected to, or from a file that was opened; records
// what the workbench exchanges meanwhile. Without stars, nothing is asked about groups before the page is first seen;
// from then on until the cluster is left, also while a file is shown. Finds the exchange or record behind an event. GUI
// thread; what it is given must outlive it.
class GroupsLink : public QObject {
    Q_OBJECT

public:
    GroupsLink(Workbench& workbench, const ReadingContext& context, Workspace& workspace, GroupsPage& page,
               QObject* parent = nullptr);
    ~GroupsLink() override;

    // `cluster` as it is called in the window; empty: none is connected. The timelines then stay, and go on when the
    // cluster with that id is connected again.
    void setCluster(const QString& cluster, const std::string& clusterId = {});
    void forgetCluster();  // its timelines go
    void setWatching(bool isWatching);
    void startWatching();                           // from now on, whenever a cluster is connected
    void setStarred(std::set<std::string> groups);  // for this watch and later ones; it starts none
    // As startWatching(), unless the connection is metered.
    void setWatchWantedByStars(bool isWanted);
    void setMetered(bool isMetered);
    bool isMetered() const { return m_isMetered; }
    void setSource(const Source& source);
    SourceId sourceId() const { return m_sourceId; }
    bool addTo(SaveContent& content) const;     // false: files are still being read
    void setLogZone(const QString& zone);       // of log times that have none; reads the logs again
    void watchFrom(std::chrono::seconds past);  // anew, from so long ago
    // From now on into that file; one that is a recording is added to. Nothing happens without a cluster.
    void record(const QString& path);
    void toggleRecording();  // asks where to, or ends it
    bool isRecording() const { return m_recording != nullptr; }
    InvestigationFeed* file() const;  // null: the cluster is shown

Q_SIGNALS:
    void openRequested(const QString& path);
    void meteredChanged(bool isMetered);
    // Of the watch; -1: there is none.
    void backgroundChanged(qint64 bytesPerSecond, bool isPaused);

private:
    void connectSourceBar();
    void askForLogZone();
    void showFeed();
    void showProgress();
    WatchedCluster* watched() const;  // null: the live source has only its exchanges
    bool isWatchWanted() const { return !m_cluster.isEmpty() && (m_wasSeen || (m_isWantedByStars && !m_isMetered)); }
    void start();
    void investigateLive(bool isWatched);
    WatchedCluster::Visibility visibility() const;
    void showBackground();
    void restart();
    void stopRecording();
    void showEvidence(const EventEvidence& evidence, std::optional<bool> isRequest);

    Workbench& m_workbench;
    ReadingContext m_context;
    Workspace& m_workspace;
    GroupsPage& m_page;
    EvidenceFinder* m_evidence;
    QString m_cluster;
    bool m_wasSeen = false;
    bool m_hadCluster = false;  // since forgetCluster()
    std::string m_clusterId;    // of the feed; empty: not known
    std::set<std::string> m_starred;
    bool m_isWantedByStars = false;
    bool m_isMetered = false;
    std::chrono::seconds m_past;
    bool m_isPastChosen = false;                      // by the user: it is read however large it is
    std::optional<std::chrono::milliseconds> m_pace;  // nothing: the usual one
    SourceId m_sourceId = SourceId::Live;             // that the page shows
    ExchangeId m_earlierClusters = ExchangeId::None;  // the last of their exchanges
    int m_liveRevision = 0;
    std::unique_ptr<RunRecording> m_recording;
    QString m_recordingPath;
    SourceFiles m_liveFiles;  // added to the watch of this cluster
};

}  // namespace brokerscope
