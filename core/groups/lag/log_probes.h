#pragma once

#include "core/exchange/brokers/endpoint.h"
#include "core/exchange/exchange.h"
#include "core/groups/lag/group_lag.h"
#include "core/groups/lag/pending_commits.h"
#include "core/groups/offsets/fetched_batches.h"
#include "core/groups/offsets/group_offsets.h"
#include "core/value/node_ref.h"

#include <atomic>

namespace brokerscope {

using TopicAndPartition = std::pair<std::string, std::int32_t>;  // topic and partition

// Later versions of Fetch have no topic names (KIP-516).
inline constexpr std::int16_t kMaxProbeFetchVersion = 12;

// What one reading leaves for the next. Apart from `bytes`, only the thread that probes uses it.
struct ProbeMemory {
    struct Log {
        FetchedBatches stable;
        FetchedBatches unstable;  // beyond the last stable offset
        std::int64_t end = -1;
        std::int64_t deniedUntilMs = 0;
    };

    std::map<TopicAndPartition, Log> logs;
    std::map<std::string, std::uint64_t> batchBytes;  // the size of the latest batch, by topic
    std::int64_t transactionsHiddenUntilMs = 0;
    PendingCommits commits;
    std::vector<std::optional<Endpoint>> offsetsLeaders;  // by partition of __consumer_offsets; empty: not known
    std::int64_t offsetsTopicHiddenUntilMs = 0;
    std::atomic<std::uint64_t> bytes = 0;  // of all requests and responses of the readings
};

struct LogProbeOptions {
    // The groups whose partitions are probed, each with the times (ms since 1970) at which their log ends are wanted.
    std::map<std::string, std::set<std::int64_t>> pastTimes = {};
    std::uint64_t maxBytes = 0;  // of all Fetch responses
    std::size_t maxLookups = 0;  // of past log ends
    // The partitions of each group whose oldest unread record is fetched first.
    std::map<std::string, std::set<TopicAndPartition>> records = {};
    std::set<std::string> wholeGroups = {};  // the same for all their partitions
    std::size_t maxOtherRecords = 0;         // if no more partitions than this have lag, theirs are fetched too
    std::set<CommitPlace> inspections = {};  // see LagNeeds
    bool mayFetch = true;
    bool isThrottled = false;  // not even records of __consumer_offsets are fetched
    std::shared_ptr<ProbeMemory> memory = std::make_shared<ProbeMemory>();
};

// As its coordinator describes it.
struct OngoingTransaction {
    std::string id;
    std::int64_t producerId = -1;
    std::int64_t startMs = -1;  // since 1970, by the coordinator's clock
};

// What a partition's log holds for one group. Offsets and times of -1 are unknown.
struct PartitionLog {
    std::int64_t logStart = -1;
    std::optional<UnreadRecord> oldest = {};
    bool isCaughtUp = false;       // nothing is unread, or only markers and aborted records
    std::int64_t heldOffset = -1;  // the next record is the first of an open transaction
    std::optional<OngoingTransaction> transaction = {};
    std::string problem = {};                            // why `oldest` could not be read
    std::string omission = {};                           // why it was not tried
    std::map<std::int64_t, std::int64_t> pastEnds = {};  // the log end by time, as the timestamps give it
    std::int64_t newestTimestamp = -1;                   // that those look-ups met
    std::string marker = {};                             // at the group's offset; see RecordScan
    std::map<std::int64_t, OddRecord> inspections = {};  // by the offset at which each began

    // `timeMs` is the time of the reading.
    bool hasFutureTimestamp(std::int64_t timeMs) const;
    bool hasFreshTimestamp(std::int64_t timeMs) const;
};

struct ProbeFetch {
    std::int64_t offset = 0;
    bool readsCommitted = true;
    std::uint64_t bytes = 0;          // to ask for
    std::uint64_t expectedBytes = 0;  // of the batch, and at least that
};

// Collects what the exchanges of one reading show of logs, live or from a recording. Borrows the registry. Not thread
// safe.
class LogProbes {
public:
    // `nowMs` is the time of the reading.
    LogProbes(const SchemaRegistry& registry, SchemaChoice choice, const Limits& limits,
              std::shared_ptr<ProbeMemory> memory, std::int64_t nowMs);

    // An exchange with a response. Those that are no probes are ignored.
    void take(const Exchange& exchange);
    void setProblem(const TopicAndPartition& partition, const std::string& problem) {
        m_logs[partition].problem = problem;
    }

    // What the search for the oldest unread record needs next; nothing: it has ended.
    std::optional<ProbeFetch> nextFetch(const PartitionOffsets& partition);
    // What the search for an odd record after that commit needs; nothing: it has ended.
    std::optional<ProbeFetch> nextInspection(const CommitPlace& commit);
    bool hasLookup(const TopicAndPartition& partition, std::int64_t timeMs) {
        return m_logs[partition].lookups.contains(timeMs);
    }
    bool isHeldByTransaction(const PartitionOffsets& partition);
    // Sets `log` of the partitions that were probed. `omission` says why a search has not ended.
    void addLogs(GroupOffsets& group, const std::string& omission);

private:
    struct Lookup {
        std::int64_t offset = -1;  // -1: no record is that late
        std::int64_t timestamp = -1;
    };
    struct Log {
        std::int64_t start = -1;
        std::int64_t localStart = -1;                   // no earlier record is fetched
        std::map<std::int64_t, Lookup> lookups = {};    // by time
        std::map<std::int64_t, int> attempts = {};      // to fetch, by offset
        std::map<std::int64_t, RecordScan> scans = {};  // by offset, since the latest Fetch
        std::vector<OngoingTransaction> transactions = {};
        std::string problem = {};
        std::map<std::int64_t, OddRecord> inspections = {};
    };

    void takeFetch(const TopicAndPartition& partition, const NodeRef& asked, const NodeRef& result,
                   bool readsCommitted);
    void takeInspection(Log& log, const NodeRef& asked, const NodeRef& result) const;
    void takeTransactions(const NodeRef& response);
    std::optional<ProbeFetch> search(const PartitionOffsets& partition, PartitionLog& found);
    static std::optional<ProbeFetch> fetchAt(Log& log, std::int64_t offset, bool readsCommitted,
                                             std::uint64_t batchBytes);

    const SchemaRegistry& m_registry;
    SchemaChoice m_choice;
    Limits m_limits;
    std::shared_ptr<ProbeMemory> m_memory;
    std::int64_t m_nowMs;
    std::map<TopicAndPartition, Log> m_logs;
};

}  // namespace brokerscope
