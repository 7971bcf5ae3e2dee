#pragma once

#include "core/groups/lag/log_probes.h"
#include "core/net/cluster/request_flow.h"

namespace brokerscope {

inline constexpr std::uint64_t kMaxProbeResponseBytes = 16'777'216;

struct ProbeContext {
    FlowContext flow;
    std::int64_t timeoutMs = 0;  // that ListOffsets carries
    std::function<bool()> isLate;
    std::vector<Endpoint> brokers;                     // of the cluster
    std::function<bool(const Endpoint&)> isReceiving;  // as in ConnectionPool
};

// The base of the flows that look into logs after a reading of the lag. They can do without any of their responses.
class ProbeFlow : public RequestFlow {
protected:
    ProbeFlow(ProbeContext context, const LogProbeOptions& options)
        : RequestFlow(context.flow), m_probing(std::move(context)), m_isThrottled(options.isThrottled) {}

    // Called when all earlier requests are over. It sends those that do not depend on each other; none: it is done.
    virtual void planRound() = 0;
    // Called when the brokers that a round waits for seem to hang.
    virtual void stalled() = 0;

    // As request(), in the highest version that probes can use.
    void probe(Request probed);
    // All fetches have the same isolation level, and there is at least one.
    Result<ValueDraft> probeFetchBody(int version, const std::map<TopicAndPartition, ProbeFetch>& fetches) const;

    bool isThrottled() const { return m_isThrottled; }  // nothing more is to be fetched

    const ProbeContext m_probing;

private:
    void begin() override {}
    void idle() override;
    void checkForStall();

    bool m_isThrottled;
};

}  // namespace brokerscope
