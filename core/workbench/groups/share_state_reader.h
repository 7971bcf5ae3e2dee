#pragma once

#include "core/investigation/cluster_source.h"
#include "core/net/cluster/denial_backoff.h"
#include "core/workbench/fetch_stream.h"
#include "core/workbench/groups/partition_problems.h"

namespace brokerscope {

class Workbench;

// Follows __share_group_state for a watch. Every acknowledgement writes to that topic, so a busy one is sampled: when
// its share of the ByteBudget is spent, reading pauses and then goes on from the end. Borrows the workbench. Not thread
// safe.
class ShareStateReader {
public:
    // `sinceMs` is since 1970. With `readsAllPast`, the budget applies only from the present on.
    ShareStateReader(Workbench& workbench, std::int64_t sinceMs, bool readsAllPast)
        : m_workbench(workbench), m_sinceMs(sinceMs), m_readsAllPast(readsAllPast) {}
    ~ShareStateReader() { stop(); }
    ShareStateReader(const ShareStateReader&) = delete;
    ShareStateReader& operator=(const ShareStateReader&) = delete;

    // Never waits. It starts reading, and adds the Fetch exchanges to `news`.
    void step(bool isIdle, ClusterNews& news);
    void stop();  // the next step goes on where it was

    bool isLoading() const;       // it has begun, and has not reached the present yet
    std::string problem() const;  // as ClusterStatus has it
    std::uint64_t bytes() const { return m_bytes; }

private:
    using Clock = std::chrono::steady_clock;

    void begin();
    void takeChunks();

    Workbench& m_workbench;
    std::int64_t m_sinceMs;  // -1: from the end
    bool m_readsAllPast;
    std::shared_ptr<FetchStream> m_stream;  // null: it is idle
    std::map<std::int32_t, std::int64_t> m_nextOffsets;
    ExchangeId m_lastExchange = ExchangeId::None;
    PartitionProblems m_problems;
    std::string m_failure;  // of the whole topic
    DenialBackoff m_retries;
    Clock::time_point m_notBefore;
    Clock::time_point m_progressed;
    bool m_hasCaughtUp = false;

    std::uint64_t m_bytes = 0;
    std::uint64_t m_streamBytes = 0;
    double m_allowedBytes = 0;  // for m_bytes
    std::optional<Clock::time_point> m_refilled;
};

}  // namespace brokerscope
