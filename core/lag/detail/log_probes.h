#pragma once

#include "core/exchange/exchange.h"
#include "core/lag/detail/unread_record.h"
#include "core/lag/group_offsets.h"
#include "core/value/node_ref.h"

namespace brokerscope {

using TopicAndPartition = std::pair<std::string, std::int32_t>;  // topic and partition

// Later versions of Fetch have no topic names (KIP-516).
inline constexpr std::int16_t kMaxProbeFetchVersion = 12;

struct LogProbeOptions {
    // The groups whose partitions are probed, each with the times (ms since 1970) at which their log ends are wanted.
    std::map<std::string, std::set<std::int64_t>> pastTimes = {};
    std::uint64_t maxBytes = 0;  // of all Fetch responses
    std::size_t maxLookups = 0;  // of past log ends
};

// What a partition's log holds for one group.
struct PartitionLog {
    std::int64_t logStart = -1;  // -1: unknown
    std::optional<UnreadRecord> oldest = {};
    bool isCaughtUp = false;                             // nothing is unread, or only markers and aborted records
    bool isBlocked = false;                              // `oldest` is the first record of an open transaction
    std::string problem = {};                            // why `oldest` could not be read
    std::map<std::int64_t, std::int64_t> pastEnds = {};  // the log end by time, as the timestamps give it
};

struct ProbeFetch {
    std::int64_t offset = 0;
    bool readsCommitted = true;
    int attempts = 0;  // earlier fetches, which returned no record
};

// Collects what our own ListOffsets and Fetch exchanges show of logs, live or from a recording. Borrows the registry.
// Not thread safe.
class LogProbes {
public:
    LogProbes(const SchemaRegistry& registry, SchemaChoice choice, const Limits& limits)
        : m_registry(registry), m_choice(std::move(choice)), m_limits(limits) {}

    // An exchange with a response. Those that are no probes are ignored.
    void take(const Exchange& exchange);
    void setProblem(const TopicAndPartition& partition, const std::string& problem) {
        m_logs[partition].problem = problem;
    }

    // What the search for the oldest unread record needs next; nothing: it has ended.
    std::optional<ProbeFetch> nextFetch(const PartitionOffsets& partition) const;
    // Sets `log` of the partitions that were probed.
    void addLogs(GroupOffsets& group) const;

private:
    struct Fetched {
        RecordScan scan = {};
        int attempts = 0;
    };
    struct Log {
        std::int64_t start = -1;
        std::map<std::int64_t, std::int64_t> offsetsByTime = {};        // -1: no record is that late
        std::map<std::pair<std::int64_t, bool>, Fetched> fetches = {};  // by offset and isolation
        std::string problem = {};
    };

    void takeFetch(Log& log, const NodeRef& asked, const NodeRef& result, bool readsCommitted) const;
    static std::optional<ProbeFetch> search(const Log& log, const PartitionOffsets& partition, PartitionLog& found);

    const SchemaRegistry& m_registry;
    SchemaChoice m_choice;
    Limits m_limits;
    std::map<TopicAndPartition, Log> m_logs;
};

}  // namespace brokerscope
