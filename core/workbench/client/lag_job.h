#pragma once

#include "core/groups/lag/replica_states.h"
#include "core/workbench/client/read_job.h"

namespace brokerscope {

// One reading of ClusterClient::lag(). It is made of the client's reads, of which each gets one attempt:
//
//   coordinators -> committed offsets -> Metadata of their topics -> ListOffsets, once or twice (isReadingCommitted)
//   -> with `probes`: if those topics are under-replicated, Metadata and DescribeConfigs of __consumer_offsets;
//      then LogProbeFlow and PendingCommitFlow, side by side
//
// A coordinator that is moving or loading is looked for again every 100 ms. Other reads are never repeated alone,
// because commits and log ends that were read far apart would give a false lag. The reading starts again instead:
//
// - up to three times after a retriable error of ListOffsets or a closed connection;
// - where the cluster has other brokers, when one hangs, or fails. One that has failed is not asked again.
//
// After half of the timeout, only a failed broker still causes that. Borrows the session. Network thread only.
class LagJob : public SessionJob<LagJob, std::vector<GroupOffsets>> {
public:
    LagJob(WorkbenchSession& session, GroupOffsetsOptions options, Done done);

    void run();

private:
    struct Read {
        ReadPlan plan;
        std::function<void(const ReadParts&)> take;
    };

    void startReading();
    void readCoordinators(const std::vector<std::string>& groups);
    void takeCoordinators(const std::vector<std::string>& groups, const ReadParts& parts);
    void groupFailed(const std::string& name, const ReadError& error);
    void readCommits();
    void takeCommits(const std::vector<std::string>& groups, bool isShare, const ReadParts& parts);
    void readTopics();
    void takeTopics(const ReadResult<ReadPart>& metadata);
    void readEnds();
    void takeEnds(const ReadItems& items, IsolationLevel isolation, const ReadParts& parts);
    void readReplicas();
    void takeReplicas(const Exchange& exchange);
    void probeLogs();

    // Runs the reads side by side, and then `next`, unless the reading has started again meanwhile.
    void read(const std::vector<Read>& reads, const std::function<void()>& next);
    void send(SendRequest request, SendJob::Composer compose, const SendJob::Done& done);
    void brokerFailed(const Endpoint& broker, const Error& error);
    void watchForStall();
    void avoid(const Endpoint& broker);
    bool restartAfterPause();  // false: it is too late, or has happened too often
    void abandonReads();
    void release(const Result<std::vector<GroupOffsets>>& /*result*/) override { abandonReads(); }
    bool isLate() const { return isOver() || currentTime().steadyNs >= m_untilNs; }

    GroupOffsetsOptions m_options;
    std::vector<GroupOffsets> m_groups;
    std::map<std::string, std::size_t> m_places;  // in m_groups
    std::vector<std::string> m_located;           // by the latest look-up
    std::vector<std::string> m_unlocated;         // groups whose coordinator is to be looked for again
    std::map<PartitionKey, std::int32_t> m_leaderEpochs;
    std::map<std::int32_t, Endpoint> m_leaders;  // by broker id
    ReplicaStates m_replicas;

    Endpoint m_home;
    std::vector<Endpoint> m_brokers;
    std::map<Endpoint, Error> m_failedBrokers;
    std::shared_ptr<KnownRoutes> m_routes;
    std::vector<std::weak_ptr<Job>> m_reads;
    std::map<std::uint64_t, Endpoint> m_awaited;  // by the number of the request
    std::uint64_t m_requests = 0;
    std::uint64_t m_rounds = 0;     // one begins with a request while no other is awaited
    std::uint64_t m_abandoned = 0;  // results are dropped if this has changed since their request
    std::uint64_t m_bytes = 0;
    std::int64_t m_untilNs = 0;
    int m_restarts = 0;
    bool m_hasAskedReplicas = false;
    bool m_isAskingReplicas = false;  // the reading can do without them
};

}  // namespace brokerscope
