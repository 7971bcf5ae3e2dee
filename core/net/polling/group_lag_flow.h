#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/groups/lag/replica_states.h"
#include "core/groups/offsets/group_offsets.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/net/cluster/flow.h"
#include "core/net/cluster/round_flow.h"

#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace brokerscope {

// How far groups have come with what they read:
//
//   FindCoordinator at `home` -> OffsetFetch, of share groups DescribeShareGroupOffsets, at each coordinator
//   -> Metadata of the topics at `home`
//   -> ListOffsets at each leader, once or twice (GroupOffsetsOptions::isReadingCommitted)
//   -> if those topics are under-replicated: Metadata and DescribeConfigs of __consumer_offsets, which may fail
//
// Each step is one round with one request a broker, as far as the versions take several groups. A coordinator that is
// moving or loading (errors 14, 15, 16) is looked for again every 100 ms until `isLate` says so. After a
// retriable error of ListOffsets or a closed connection, the flow starts again, up to three times. Whatever fails
// concerns the groups or partitions that were asked about, and is reported with them: the flow as a whole has no
// failure.
//
// Where the cluster has other brokers, they stand in for a `home` that fails, and the flow starts again when a broker
// hangs: commits and log ends that were read far apart would give a false lag.
class GroupLagFlow : public Flow, public RoundFlow {
public:
    struct Context {
        const SchemaRegistry& registry;
        SchemaChoice choice;
        Limits limits;
        Endpoint home;
        std::int64_t timeoutMs = 0;  // that brokers are told in ListOffsets
        std::function<bool()> isLate;
        std::vector<Endpoint> brokers = {};  // of the cluster
    };

    GroupLagFlow(Context context, GroupOffsetsOptions options);

    FlowStep start() override { return nextStep(); }
    FlowStep prepared(const PreparedResult& result) override { return stepPrepared(result); }
    FlowStep answered(const AnsweredResult& result) override { return stepAnswered(result); }
    FlowStep waited() override { return nextStep(); }
    FlowStep stalled() override { return stepStalled(); }

    std::int64_t planRound() override;
    bool hasAlternative() const override { return m_context.brokers.size() > 1 && !m_context.isLate(); }
    void avoid(const Endpoint& broker) override;

    // After Done: each group of the options once, in their order.
    const std::vector<GroupOffsets>& outcome() const { return m_outcome; }
    const std::map<std::int32_t, Endpoint>& leaders() const { return m_leaders; }  // by broker id

private:
    struct Step;  // one API that is asked
    static const Step* stepOf(std::int16_t apiKey);

    struct Question {
        std::int16_t apiKey = 0;
        Endpoint broker;
        std::vector<std::string> groups;  // of FindCoordinator and of what coordinators are asked
        OffsetsWanted partitions = {};    // of ListOffsets
        IsolationLevel isolation = IsolationLevel::ReadUncommitted;
        std::shared_ptr<const BrokerVersions> versions = {};  // of its broker, once it is sent
    };

    void addQuestion(Question question);
    std::optional<flow_step::Ask> make(Question& question, const PreparedResult& result);
    void take(const Question& question, const AnsweredResult& result);
    bool restartAfterPause();  // false: it is too late, or has happened too often
    void restart();
    void planCommits();
    void planTopics();
    void planIsr(std::int16_t apiKey);
    void takeReplicas(const Exchange& exchange);
    void planEnds(const ClusterSnapshot& snapshot);
    void ask(std::int16_t apiKey, const Endpoint& broker, const std::vector<std::string>& groups);
    std::int16_t versionOf(std::int16_t apiKey, const BrokerVersions* versions) const;  // -1: none that both sides know
    // In words; empty: it can be asked in that version.
    std::string whyNotAsked(std::int16_t apiKey, std::int16_t version) const;
    Result<ValueDraft> bodyFor(const Question& question, std::int16_t version) const;
    Result<ValueDraft> topicsBody(std::int16_t version) const;
    void failed(const Question& question, const std::string& why);
    void brokerFailed(const Question& question, const TransportError& error);
    std::string apiNameOf(std::int16_t apiKey) const;

    void coordinatorsAnswered(const Question& question, const Exchange& exchange);
    void offsetsAnswered(const Question& question, std::vector<GroupOffsets> answered);
    void endsAnswered(const Question& question, const Exchange& exchange);
    // The coordinator is looked for again; where it is too late the group ends with that error.
    bool lookAgain(GroupOffsets& group, std::int16_t errorCode);
    void addAlsoPartitions(GroupOffsets& group) const;
    void addSubscribedPartitions(GroupOffsets& group, const ClusterSnapshot& snapshot);
    GroupOffsets& group(const std::string& name);
    template <class Tell>
    void tellPartitions(const OffsetsWanted& partitions, Tell tell);

    Context m_context;
    GroupOffsetsOptions m_options;
    std::vector<GroupOffsets> m_outcome;
    std::map<std::string, std::size_t> m_places;                  // in m_outcome
    std::vector<std::string> m_unlocated;                         // groups whose coordinator is to be found
    std::map<Endpoint, std::vector<std::string>> m_coordinators;  // found, and not asked yet
    std::map<Endpoint, std::string> m_failedBrokers;              // are not asked again; with the reason
    std::map<std::int32_t, Endpoint> m_leaders;
    bool m_isPaused = false;  // before the next round
    bool m_areTopicsAsked = false;
    ReplicaStates m_replicas;
    bool m_isIsrAsked = false;
    int m_restarts = 0;
};

}  // namespace brokerscope
