#pragma once

#include "core/groups/event_evidence.h"
#include "core/text_logs/text_logs.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/reading_context.h"

#include <QObject>
#include <QStringList>

#include <chrono>
#include <memory>
#include <optional>

namespace brokerscope {

class EvidenceFinder;
class GroupsPage;
class FileGroupsFeed;
class LiveGroupsFeed;
class RunRecording;

// Feeds the Groups page from the cluster that the workbench is connected to, or from a file that was opened; records
// what the workbench exchanges meanwhile. Nothing is asked about groups before the page is first seen; from then on
// until the cluster is left, also while a file is shown. Finds the exchange or record behind an event. GUI thread; what
// it is given must outlive it.
class GroupsLink : public QObject {
    Q_OBJECT

public:
    GroupsLink(Workbench& workbench, const ReadingContext& context, GroupsPage& page, QObject* parent = nullptr);
    ~GroupsLink() override;

    // `cluster` as it is called in the window; empty: none is connected. The timelines then stay, and go on when the
    // cluster with that id is connected again.
    void setCluster(const QString& cluster, const std::string& clusterId = {});
    void forgetCluster();  // its timelines go
    void setWatching(bool isWatching);
    // The page is shown now. `capture`, which may be empty, is open elsewhere: it is read where there is nothing else
    // to show.
    void pageShown(const QStringList& capture = {});
    // A recording, a packet capture, a segment of __consumer_offsets, a partition's folder or a log directory.
    void open(const QString& path) { open(QStringList{path}); }
    void open(const QStringList& paths);  // several, as one story
    // To the files or the live watch that the page shows.
    void add(const QStringList& paths);
    void setLogZone(const QString& zone);  // of log times that have none; reads the logs again
    void askForFile();
    void askForFolder();
    void showLive();
    void watchFrom(std::chrono::seconds past);  // anew, from so long ago
    // From now on into that file; one that is a recording is added to. Nothing happens without a cluster.
    void record(const QString& path);
    void toggleRecording();  // asks where to, or ends it
    bool isRecording() const { return m_recording != nullptr; }
    const FileGroupsFeed* file() const { return m_file.get(); }  // null: the cluster is shown

Q_SIGNALS:
    void opened(const QString& path);
    void sourceChanged();  // file() is another

private:
    void connectSourceBar();
    void askForLogZone();
    void showLogZone(const std::vector<TextLogReport>& logs);
    void start();
    void shortenPast();
    void closeFile();
    void stopRecording();
    void showEvidence(const EventEvidence& evidence);

    Workbench& m_workbench;
    ReadingContext m_context;
    GroupsPage& m_page;
    EvidenceFinder* m_evidence;
    QString m_cluster;
    bool m_wasSeen = false;
    std::string m_clusterId;  // of the feed; empty: not known
    std::chrono::seconds m_past;
    bool m_isPastChosen = false;                      // by the user: it is read however large it is
    std::optional<std::chrono::milliseconds> m_pace;  // nothing: the usual one
    std::unique_ptr<LiveGroupsFeed> m_feed;
    std::unique_ptr<FileGroupsFeed> m_file;
    std::unique_ptr<RunRecording> m_recording;
    QString m_recordingPath;
    TextLogOptions m_logOptions;
    QStringList m_liveFiles;  // added to the watch of this cluster
};

}  // namespace brokerscope
