#pragma once

#include "core/net/cluster/cluster_settings.h"
#include "tests/support/stub_peer.h"

#include <nlohmann/json.hpp>

#include <map>
#include <mutex>
#include <set>

namespace brokerscope::testing {

// Brokers 1 to N on loopback. They refuse partitions and groups that another broker leads or coordinates.
//
// Topics are t0, t1 and so on, with three partitions that hold the offsets from 10 to 100 plus their index. Groups are
// g0, g1 and so on, which have committed 42 for t0-0; the group "modern" uses the consumer protocol. User:u0, User:u1
// and so on may read the topic of their number.
class SimulatedCluster {
public:
    static constexpr std::int16_t kCloseConnection = -100;

    struct State {
        int topics = 4;
        int acls = 8;
        int rotation = 0;  // decides which broker has which partition and group
        bool hasOffsetsTopic = true;
        std::map<std::string, std::int16_t> maxVersions = {};  // by API; -1: it is not listed
        std::set<int> fenced = {};                             // Metadata omits them, and others take over
        std::set<int> down = {};                               // they close every connection
        // The next requests of that API get the error code or kCloseConnection.
        std::string faultyApi = {};
        std::int16_t fault = 0;
        int faults = 0;
        int rotationAfterFault = 0;
        std::map<std::string, int> requests = {};  // by API
        std::string clusterId = "simulated";
    };

    explicit SimulatedCluster(int brokers = 3);

    ClusterSettings settings() const;  // broker 1 is the bootstrap server
    void change(const std::function<void(State&)>& edit);
    void inject(const std::string& api, std::int16_t fault, int count = 1, int rotation = 0);
    State state() const;

private:
    using Json = nlohmann::json;

    void respond(int broker, QTcpSocket& socket, const ByteBuffer& frame);
    Json responseTo(const std::string& api, int broker, int version, const Json& request) const;
    Json metadata(const Json& request) const;
    Json ofPartitions(const std::string& api, int broker, const Json& request) const;
    Json ofGroups(const std::string& api, int broker, int version, const Json& request) const;
    Json node(int broker) const;
    int ownerOf(const std::string& name, int partition = 0) const;

    mutable std::mutex m_mutex;
    State m_state;
    std::vector<int> m_ports;
    std::vector<std::unique_ptr<StubPeer>> m_peers;  // the last member: their threads use the others
};

}  // namespace brokerscope::testing
