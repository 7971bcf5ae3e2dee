#pragma once

#include "core/net/cluster/flow.h"

#include <deque>
#include <functional>
#include <utility>

namespace brokerscope {

class ConnectionPool;
struct ClusterSettings;

// A flow whose requests come in rounds. Those of a round do not depend on each other, so runRounds() sends them all at
// once. Not thread safe.
class RoundFlow {
public:
    // Both functions may add requests to the round, or abandon it.
    struct Request {
        Endpoint broker;
        std::function<std::optional<flow_step::Ask>(const PreparedResult&)> make;  // nothing: it is not sent
        std::function<void(const AnsweredResult&)> take;
    };

    virtual ~RoundFlow() = default;

    // Adds the requests of the next round, or returns the ms to wait before it is called again. Neither: it is done.
    virtual std::int64_t planRound() = 0;
    virtual bool hasAlternative() const = 0;  // as in Flow
    // Abandons the round because a broker hangs. Only called if hasAlternative().
    virtual void avoid(const Endpoint& broker) = 0;

    std::deque<Request> takeRequests() { return std::exchange(m_requests, {}); }
    std::uint64_t abandonedRounds() const { return m_abandonedRounds; }
    void addBytes(std::uint64_t bytes) { m_bytes += bytes; }
    std::uint64_t bytes() const { return m_bytes; }  // that runRounds() has sent and received

protected:
    void addRequest(Request request) { m_requests.push_back(std::move(request)); }
    bool hasRequests() const { return !m_requests.empty(); }
    void abandonRound();  // its outstanding results are dropped

    // For a class that is a Flow too, and then sends the requests one after another.
    FlowStep nextStep();
    FlowStep stepPrepared(const PreparedResult& result);
    FlowStep stepAnswered(const AnsweredResult& result);
    FlowStep stepStalled();

private:
    std::deque<Request> m_requests;
    Request m_current;
    std::uint64_t m_abandonedRounds = 0;
    std::uint64_t m_bytes = 0;
};

// As runFlow().
void runRounds(ConnectionPool& pool, const SchemaRegistry& registry, const ClusterSettings& settings,
               std::shared_ptr<RoundFlow> flow, std::function<void()> done);

}  // namespace brokerscope
