#pragma once

#include "core/groups/group_rows.h"
#include "core/workbench/groups/detail/watch_with_files.h"
#include "core/workbench/groups/group_watch.h"
#include "ui/models/base/reading_context.h"
#include "ui/models/groups/groups_feed.h"

#include <QTimer>

#include <atomic>
#include <memory>
#include <thread>

namespace brokerscope {

class Workbench;
struct GroupOffsets;

// Groups of the cluster that a workbench is connected to. Events are put together and folded in a thread of its own,
// which ends with the feed. The workbench and the registry must outlive it.
class LiveGroupsFeed : public GroupsFeed {
    Q_OBJECT

public:
    LiveGroupsFeed(Workbench& workbench, const ReadingContext& context, QString cluster, GroupWatchOptions options = {},
                   QObject* parent = nullptr);
    ~LiveGroupsFeed() override;

    QString name() const override;
    bool isLive() const override { return true; }
    std::int64_t nowMs() const override;
    void start() override;
    std::shared_ptr<const ExchangeStore> exchanges() const override;
    void watch(const std::string& group) override;
    void setVisibleGroups(const std::set<std::string>& groups) override;
    // Before start(): logs, captures or segments that join the timelines. Their evidence has a feed above 0.
    void addFiles(const QStringList& paths, const TextLogOptions& logs);
    std::shared_ptr<const KeptGroups> files() const { return m_files; }
    void setPace(std::chrono::milliseconds calm);
    // Asks at once for what is asked only now and then, such as the lengths of sessions.
    void askAnew() { setPace(std::chrono::milliseconds(m_options.poll.calmMs)); }
    // Stops asking the cluster, or goes on; the timelines stay and show the gap.
    void setRunning(bool isRunning);

Q_SIGNALS:
    // The past that it was asked to read has more records than are worth waiting for.
    void pastIsLarge();
    void logsRead(const std::vector<brokerscope::TextLogReport>& logs);

private:
    // What the thread hands over, a batch at a time.
    struct News {
        SharedTimelineNews timelines;
        SharedListings rows;  // null: as before
        GroupWatchStatus status;
        QString problem;
    };

    void listen();
    void stopListening();
    void foldWithFiles(std::vector<GroupEvent> events);
    void fold(const std::vector<GroupEvent>& events);
    void take(const News& news);
    void dropHiddenLags();
    void askLag();
    std::vector<std::string> groupsToAsk();
    void takeOffsets(const std::vector<GroupOffsets>& answer);
    void tellSources(const GroupWatchStatus& status);

    Workbench& m_workbench;
    ReadingContext m_context;
    QString m_cluster;
    GroupWatchOptions m_options;
    std::unique_ptr<GroupWatch> m_watch;
    std::shared_ptr<KeptGroups> m_files;
    std::optional<WatchWithFiles> m_withFiles;
    CancelToken m_fileReading;
    QString m_fileNotes;
    std::thread m_thread;
    GroupRows m_rows;  // these three belong to the thread while it runs
    TimelineSet m_timelines;
    bool m_isListed = false;
    std::atomic<bool> m_isEnding = false;
    std::string m_watched;
    std::set<std::string> m_visible;
    QTimer m_lagTimer;
    bool m_isAskingLag = false;
    std::size_t m_lagTurn = 0;  // which of the listed groups is asked about next
    std::vector<GroupListing> m_listed;
    std::map<std::string, std::int64_t> m_lags;
    std::uint64_t m_requests = 0;
    std::int64_t m_countedMs = 0;
    std::int64_t m_wallBehindMs = 0;  // as the watch told it last
    double m_rate = 0;                // requests a second
    QString m_problem;
};

}  // namespace brokerscope
