#pragma once

#include "core/investigation/detectors/broker_outages.h"
#include "core/investigation/findings/observed_exchange.h"
#include "core/investigation/findings/seen_at.h"

namespace brokerscope {

// Finds the periods in which a broker responded to nobody although responses were due, and the producers that could not
// write for long. Not thread safe.
class UnansweredRequests {
public:
    // In the order in which exchanges finished.
    void observe(const ObservedExchange& seen);

    void addOutages(BrokerOutages& outages) const;
    void reportProducers(FindingTallies& tallies) const;

private:
    // Requests that waited, from when the first was due until the last is known to have waited.
    struct Wait {
        SeenAt first = {};
        SeenAt last = {};
        std::uint64_t requests = 0;

        void add(std::uint64_t number, std::int64_t fromMs, std::int64_t toMs);
        std::int64_t lengthMs() const { return last.timeMs - first.timeMs; }
        Occurrence occurrence(std::string detail, bool isOver) const;
    };
    // Between two responses of one broker.
    struct Silence {
        std::int64_t fromMs = -1;  // -1: it has never responded
        std::int64_t toMs = INT64_MAX;
        Wait wait = {};
        std::set<std::string> clientIds = {};
        bool isRefused = false;
        SeenAt held =
            {};  // the first unanswered request that the broker might hold, such as a Fetch, and when it was due

        void add(const ObservedExchange& seen, std::int64_t dueMs);
        std::string describe(const Endpoint& address) const;
    };
    struct Broker {
        std::optional<std::int32_t> id = {};
        std::deque<Silence> silences = std::deque<Silence>(1);  // the last one goes on
    };
    struct Producer {
        Wait current = {};
        Wait longest = {};
        std::int64_t resumedMs = -1;  // after the longest; -1: not yet
    };

    void learnNames(const ObservedExchange& seen);
    std::optional<std::int64_t> dueTime(const ObservedExchange& seen);
    void observeBroker(const ObservedExchange& seen);
    void observeProducer(const ObservedExchange& seen);

    std::map<Endpoint, Broker> m_brokers;
    std::map<ConnectionId, std::int64_t> m_busyUntilMs;
    std::set<std::pair<std::string, std::string>> m_memberships;  // client id and group
    std::map<std::optional<std::string>, Producer> m_producers;   // by client id
    std::int64_t m_lastResponseMs = -1;                           // -1: none, as in a capture of one direction
};

}  // namespace brokerscope
