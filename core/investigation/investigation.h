#pragma once

#include "core/groups/lag/lag_analysis.h"
#include "core/investigation/detectors/finding_analysis.h"
#include "core/investigation/event_analysis.h"
#include "core/investigation/investigate_files.h"
#include "core/investigation/investigation_snapshot.h"
#include "core/investigation/kept_groups.h"
#include "core/investigation/lag_readings.h"
#include "core/investigation/live_events.h"
#include "core/investigation/saved_conclusions.h"
#include "core/investigation/source_files.h"

namespace brokerscope {

// Files, a store, or a cluster with any of those. The last two are live: they never end by themselves.
struct InvestigationSources {
    SourceFiles files = {};
    std::shared_ptr<const ExchangeStore> store = {};  // of the proxy and the user's own requests
    ExchangeId storeAfter = ExchangeId::None;         // earlier exchanges are left out
    std::shared_ptr<ClusterSource> cluster = {};

    bool isLive() const { return store != nullptr || cluster != nullptr; }
};

// What a front end needs. It changes what is published, and never what is concluded.
enum class InvestigationGoal : std::uint8_t {
    Findings,  // and the timelines that they come from; the last snapshot has the events
    Events,    // timelines, and their conclusions once no later event of a file can correct them; no findings
    Report,    // the same, and findings and events in the last snapshot
    Views      // all of that as it grows, the list of groups, lag, and a store with the exchanges of files
};

struct InvestigationSetup {
    InvestigationOptions options = {};
    InvestigationGoal goal = InvestigationGoal::Findings;
    std::set<EventSource> ignoredSources = {};
    FileProblemSinks problems = {};
    // Gets every snapshot, in the investigation's thread. With a live source, that is at least one per step().
    // For views, run() reports a cluster's commits and unchanged polls only once a second.
    std::function<void(const SharedSnapshot&)> publish = [](const SharedSnapshot&) {};
};

// The one analysis behind every view: it reads its sources once, folds their events into timelines, finds the problems,
// and publishes snapshots. Borrows the registry. It belongs to one thread.
//
// - Older history cannot be added to a running timeline. When HistoryReader has read a partition, the timelines of its
//   groups are built again from those records and the stored LiveEvents. History comes first only for `findings`,
//   `groups watch --since` and a watch with added files. A watch from another time is a new investigation.
// - There are no findings while files or a history are being read. On a live source the rules run repeatedly, but take
//   at most a tenth of the time. Commits alone renew the findings only about every 5 s.
// - Old polls expire (PollExpiry) unless the latest snapshot cites them, so the ids in a live store have gaps.
class Investigation {
public:
    Investigation(const SchemaRegistry& registry, InvestigationSources sources, InvestigationSetup setup);
    Investigation(const Investigation&) = delete;
    Investigation& operator=(const Investigation&) = delete;

    // Until the files are read or, with a live source, until it is cancelled.
    void run(const CancelToken& cancel);
    // For a caller with a loop of its own: takes what the live sources have, waiting for at most `timeout`.
    // False: the store had no more.
    bool step(std::chrono::milliseconds timeout, const CancelToken& cancel = {});
    // Concludes what is still open, and publishes the last snapshot.
    const SharedSnapshot& finish();
    const SharedSnapshot& snapshot() const { return m_published; }  // never null

    // These two may be called from any thread. The reader finds the exchanges and records behind evidence in files.
    const InvestigationSources& sources() const { return m_sources; }
    std::shared_ptr<const KeptGroups> fileReader() const { return m_reader; }

private:
    using Clock = std::chrono::steady_clock;

    KeptGroupsOptions readerOptions();
    bool takeLiveNews(std::chrono::milliseconds timeout, const CancelToken& cancel);
    bool hasOnlyRoutineNews() const;
    bool takeStored(std::vector<GroupEvent>& events);
    void takeClusterNews(ClusterNews news, const CancelToken& cancel);
    void readFiles(std::optional<std::vector<GroupEvent>> history, const CancelToken& cancel);
    void takeFileChunk(KeptGroupsPiece chunk);
    void countLogged(const LoggedProblem& problem);
    void observe(const Exchange& exchange, std::uint32_t feed);
    void observeOwnRead(const Exchange& exchange, std::uint32_t feed);
    void fold(std::vector<GroupEvent> events);
    void addHistory(std::vector<GroupEvent> history);
    void noteCompaction();
    void noteRefusals(const std::vector<GroupEvent>& events);
    void judgeReadings();
    bool printsConclusions() const;
    bool isWanted(const std::string& group) const;
    void countUnobserved();
    void noteTime(std::int64_t timeMs);
    bool readsOnlyEvidence() const { return m_saved && m_sources.files.saved != nullptr; }
    void restore(const SavedConclusions& saved);
    void takeTimelines(TimelineNews news);
    void setTimeline(const SharedTimeline& timeline);
    void listGroups();
    void analyse();
    void setFindings(std::vector<Finding> findings);
    void publish();

    const SchemaRegistry& m_registry;
    InvestigationSources m_sources;
    InvestigationSetup m_setup;
    std::optional<SavedConclusions> m_saved;
    std::shared_ptr<KeptGroups> m_reader;
    GroupSources m_storeEvents;  // without a cluster
    ExchangeId m_lastStored;

    TimelineSet m_timelines;
    FindingAnalysis m_analysis;
    EventAnalysis m_events;
    LagAnalysis m_lag;
    LiveEvents m_liveEvents;
    GroupRows m_rows;
    std::map<std::string, std::size_t> m_positions;  // in the snapshot's timelines
    std::set<std::pair<std::string, std::int16_t>> m_refusals;
    std::optional<std::vector<GroupEvent>> m_history;  // of the cluster, while it waits to be merged with other sources

    InvestigationSnapshot m_next;
    LagReadings m_readings{m_registry, m_lag, m_analysis, m_next, m_setup.goal == InvestigationGoal::Views};
    SharedSnapshot m_published = std::make_shared<const InvestigationSnapshot>();
    std::int64_t m_completeSinceMs = -1;  // as it was last reported
    bool m_hasLoggedProblems = false;
    std::optional<bool> m_isPeriodObserved;  // nothing: there was no input
    bool m_areRowsStale = false;
    bool m_areFindingsStale = true;
    bool m_hasUrgentNews = false;     // since the last snapshot
    bool m_isAnalysisUrgent = false;  // there was such news since the last analysis
    Clock::time_point m_nextAnalysis;
};

}  // namespace brokerscope
