#pragma once

#include "core/groups/sources/group_sources.h"
#include "core/net/cluster/denial_backoff.h"
#include "core/net/cluster/fetch_options.h"
#include "core/net/polling/group_poll_options.h"
#include "core/workbench/fetch_stream.h"
#include "core/workbench/group_poll_stream.h"
#include "core/workbench/groups/group_watch_status.h"
#include "core/workbench/groups/partition_problems.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>

namespace brokerscope {

class MissedRecords;
class Workbench;

struct GroupWatchOptions {
    GroupPollOptions poll;
    SchemaChoice choice;           // by whose definitions answers and records are read
    bool isReadingRecords = true;  // of __consumer_offsets; without permission, only polls are left
    // ms since 1970; absent: from now on. What was written since is told first, and answers after it.
    std::optional<std::int64_t> recordsSinceMs;
    // The proxy's exchanges after this one are events too; absent: those from now on.
    std::optional<ExchangeId> proxiedAfter = {};
    bool defersRecords = false;  // the polls begin at once, and only the partitions given to follow() are read
};

// Groups of a live cluster as events: describe answers at a pace, and the records of __consumer_offsets as the
// coordinators write them. Made in the workbench's thread; then one reader calls next() and the functions below, in any
// thread, where the events are put together: neither the network thread nor a front end's need do that.
class GroupWatch {
public:
    GroupWatch(Workbench& workbench, const SchemaRegistry& registry, GroupWatchOptions options,
               const Limits& limits = {});
    ~GroupWatch();

    // How late the records of an idle watch may be. It is below TimelineLimits::reorderMs.
    static constexpr std::chrono::milliseconds kIdleFetchInterval{7'000};

    // Events as they come, in no certain order between sources; empty when none came in time.
    std::vector<GroupEvent> next(std::chrono::milliseconds patience);
    // Only the events of the proxy's clients, without waiting; also while it is suspended.
    std::vector<GroupEvent> nextProxied();
    // Set: why nothing can be asked at all; nothing more comes then.
    std::optional<Error> problem() const;
    GroupWatchStatus status() const;
    // Describe it at the quick pace, or no more.
    void setBusy(const std::string& group, bool isBusy) { m_poll->setBusy(group, isBusy); }
    // The groups on the screen keep their pace, however many others there are. In the workbench's thread.
    void setVisible(std::set<std::string> groups) { m_poll->setVisible(std::move(groups)); }
    // From any thread. While it is idle, lists, metadata and records are read less often too.
    void setPace(std::int64_t calmMs, bool isIdle);
    void setMaxMissedBytes(std::uint64_t bytes);  // of the records that are read after a gap
    // From any thread: nothing more is wanted, and a next() that waits comes back at once.
    void cancel();
    // In the workbench's thread, while no next() runs. suspend() stops asking and returns the events that begin the
    // gap. resume() goes on with the workbench's present cluster, which must be the same: the records that were written
    // meanwhile come first.
    std::vector<GroupEvent> suspend();
    void resume();
    // Nothing was observed since then (ms since 1970), as after a laptop's sleep. The records are read from there.
    void interrupt(std::int64_t sinceMs, std::vector<GroupEvent>& events);
    bool isResuming() const;  // the polls after a gap wait for its records

    // With `defersRecords`. The partitions of __consumer_offsets to follow, each with the offset to begin at.
    void follow(std::map<std::int32_t, std::int64_t> starts, std::int64_t maxBytesPerSecond,
                std::vector<GroupEvent>& events);
    // Records of a partition that is not followed yet. With `isFirst`, what it has said so far is forgotten.
    void takePast(const FetchPiece& chunk, bool isFirst, std::vector<GroupEvent>& events);

private:
    void noticed();
    void takePoll(const GroupPollNews& news, std::vector<GroupEvent>& events);
    void learnNames();
    void timeFetches();
    void beginPast(const GroupPollNews& news);
    void endPast();
    void addPastSessions(std::vector<GroupEvent>& events);
    void endPass();
    void followRecords();
    std::optional<std::int32_t> onlyPartition() const;
    void read(FetchOptions fetch);
    void stopTail();
    void noteMissingTopic(const TopicInfo* topic);
    void narrow();
    bool takeRecords(std::vector<GroupEvent>& events);
    void takeChunkRecords(const FetchPiece& chunk, std::vector<GroupEvent>& events);
    void takePiece(const FetchPiece& piece, std::vector<GroupEvent>& events);
    void endRecords(const FetchStream::End& end, std::vector<GroupEvent>& events);
    std::uint64_t recordsOf(std::int32_t partition) const;
    void tellTopics();
    void beginGap(const FetchProblem& problem, std::vector<GroupEvent>& events);
    void endGap(std::int32_t partition, bool isComplete, std::vector<GroupEvent>& events);
    void recordsLost(std::int32_t partition, const FetchProblem& problem, std::vector<GroupEvent>& events);

    Workbench& m_workbench;
    const SchemaRegistry& m_registry;
    GroupWatchOptions m_options;
    GroupSources m_sources;
    std::shared_ptr<GroupPollStream> m_poll;
    std::int64_t m_beganMs;               // since 1970
    std::shared_ptr<FetchStream> m_tail;  // null: not begun; set by the reader, with m_mutex locked
    std::vector<std::string> m_topics;
    GroupWatchStatus m_status;
    PartitionProblems m_problems;               // of __consumer_offsets
    std::unique_ptr<MissedRecords> m_missed;    // of those partitions
    std::optional<std::int64_t> m_lostSinceMs;  // when the first partition was, of those that are not read
    std::atomic<std::int64_t> m_calmMs = m_options.poll.calmMs;
    std::atomic<bool> m_isIdle = false;
    std::int64_t m_passBeganMs = 0;  // of the last one through the past
    int m_passes = 0;
    ExchangeId m_timed;                                               // the last one that was looked at for its times
    ExchangeId m_proxied = m_options.proxiedAfter.value_or(m_timed);  // the same for what a proxy's clients sent
    std::map<std::string, std::int32_t> m_groupPartitions;            // where records of the named groups were found
    std::optional<std::int32_t> m_tailPartition;                      // nothing: the tail reads all
    bool m_mayUseHash = true;                                         // to choose the partition of a pass
    std::map<std::string, GroupEvent> m_pastSessions;                 // by group, until its first record
    std::map<std::int32_t, std::int64_t> m_followed;
    std::int64_t m_maxBytesPerSecond = 0;  // of those, as in FetchOptions
    DenialBackoff m_denials;               // of reading the records
    std::chrono::steady_clock::time_point m_deniedUntil;
    std::int64_t m_groupsListedNs = -1;  // when a broker first listed a group; -1: none has
    bool m_mustHaveTopic = false;        // the latest Metadata request was sent after that
    bool m_hasLearntNames = false;
    bool m_hasSkipped = false;  // records that the tail would still read
    bool m_isTopicNew = false;  // __consumer_offsets was not there when the watch began

    std::mutex m_mutex;
    std::condition_variable m_changed;
    bool m_hasNews = true;
    std::atomic<bool> m_isCancelled = false;
};

}  // namespace brokerscope
