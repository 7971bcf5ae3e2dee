#pragma once

#include "core/base/limits.h"
#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/net/cluster/fetch_options.h"
#include "core/net/fetch/fetch_answer.h"
#include "core/net/fetch/fetch_partition.h"
#include "core/schema/schema_registry.h"

#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope {

// The partitions that a fetch reads: where each stands, what its answers bring, and how long it has been in trouble.
// Times are steady-clock ns. Not thread safe.
class FetchPartitions {
public:
    FetchPartitions(const SchemaRegistry& registry, const Limits& limits, FetchOptions options, std::int64_t timeoutNs);

    // Takes the partitions that are wanted. False where the topic has none of them.
    bool make(const TopicInfo& topic);
    // Takes those that the topic has got since, to be read from their beginning.
    void makeAdded(const TopicInfo& topic);
    bool isEmpty() const { return m_all.empty(); }
    const Uuid& topicId() const { return m_topicId; }
    // Gives leaders to those that have none, and to those for which another was elected.
    void adopt(const ClusterSnapshot& snapshot, const TopicInfo& topic, std::int64_t sinceNs);

    bool isAny(FetchPhase phase) const;
    bool isRead(const Endpoint& broker) const;  // by a partition that is not over
    bool areOver() const { return !isEmpty() && m_progress.partitionsOver == m_progress.partitions; }
    std::vector<FetchPartition*> at(const Endpoint& broker, FetchPhase phase);
    // Those to fetch, where an answer may not have room for all: the ones first that had to wait.
    std::vector<FetchPartition*> inTurn(const Endpoint& broker);
    FetchPartition* find(std::int32_t index, const Endpoint& broker, FetchPhase phase);

    void endTold(FetchPartition& partition, std::int64_t offset);
    void startTold(FetchPartition& partition, std::int64_t offset);  // -1: no record is that late
    // Of a new leader; where its log is shorter than what was read, that is reported and reading continues there.
    void epochEndReceived(FetchPartition& partition, const EpochEnd& end);
    // The broker sent no records and named this replica instead.
    void prefer(FetchPartition& partition, std::int32_t replica, std::int64_t sinceNs);
    // The broker sent no records, and takes no request for so long.
    void throttled(const Endpoint& broker, std::int32_t throttleMs, std::int64_t sinceNs);
    // Data without an error. Of a committed reader also what says where the log ends, without records: a piece where
    // that is news.
    void take(FetchPartition& partition, const FetchedData& data, const std::shared_ptr<const ByteBuffer>& answer);
    // An answer came: one without records is what a follower waits for, but what is known to have records should bring
    // some.
    void answered(const Endpoint& broker, bool hasRecords, std::int64_t sinceNs);
    // Kafka's error of a partition. What passes is tried again, the partition being without a leader then.
    void refuse(FetchPartition& partition, std::int16_t code, std::int64_t sinceNs);
    // Something that may pass began at `sinceNs`. Final once it has lasted for the timeout.
    void trouble(FetchPartition& partition, const FetchProblem& problem, std::int64_t sinceNs);
    void troubleAll(FetchPhase phase, const FetchProblem& problem, std::int64_t sinceNs);
    // Nothing was asked for a while, so that nothing could have become better.
    void forgetTrouble();
    void fail(FetchPartition& partition, FetchProblem problem);
    void failAll(const FetchProblem& problem);
    void finish(FetchPartition& partition);
    void finishEarly(std::int32_t index);  // its reader has enough, so the rest counts as done
    void finishAll();

    FetchProblem problemOf(std::int16_t code, const std::string& detail = {}) const;
    bool isRetriable(std::int16_t code) const;

    void setNow(std::int64_t nowNs) { m_nowNs = nowNs; }
    // Since the last call.
    std::vector<FetchPiece> takePieces() { return std::exchange(m_pieces, {}); }
    // When the latest of those troubles began; nothing: there was none.
    std::optional<std::int64_t> takeTroubled() { return std::exchange(m_troubledSinceNs, {}); }
    const FetchProgress& progress() const { return m_progress; }

private:
    std::int64_t endOffset() const { return m_options.endOffset.value_or(FetchPiece::kNoEnd); }
    bool isAtEndOffset(const FetchPartition& partition) const {
        return m_options.endOffset && partition.position >= *m_options.endOffset;
    }
    std::int64_t wantedEnd(const FetchPartition& partition) const { return std::min(partition.logEnd, endOffset()); }
    void makeOne(std::int32_t index, bool isAdded);
    void place(FetchPartition& partition);
    void reachEnd(FetchPartition& partition);
    void endListedAgain(FetchPartition& partition, std::int64_t offset);
    void move(FetchPartition& partition, const Endpoint& broker, bool isReplica) const;
    void tellLost(FetchPartition& partition);
    void reportGap(FetchPartition& partition, FetchProblem problem);
    // False: it ended the partition.
    bool reportLasting(FetchPartition& partition, FetchProblem problem);
    void outOfRange(FetchPartition& partition);
    void enlarge(FetchPartition& partition);
    void tellEnds(FetchPartition& partition, const FetchedData& data, const std::shared_ptr<const ByteBuffer>& answer);
    bool isPatienceOver(FetchPartition& partition, std::int64_t sinceNs) const;
    void tellOver(FetchPartition& partition);
    void give(const FetchPartition& partition, std::optional<FetchProblem> problem);

    const SchemaRegistry& m_registry;
    const FetchOptions m_options;
    const std::int64_t m_timeoutNs;
    std::set<std::int32_t> m_unreported;  // see FetchOptions::reportsCatchUp
    const std::int32_t m_greatestMaxBytes;
    std::int64_t m_nowNs = 0;
    Uuid m_topicId;
    std::vector<BrokerInfo> m_brokers;  // of the last metadata
    std::map<std::int32_t, FetchPartition> m_all;
    std::vector<FetchPiece> m_pieces;
    std::optional<std::int64_t> m_troubledSinceNs;
    FetchProgress m_progress;
};

// A problem that is not Kafka's own.
FetchProblem otherProblem(std::string sentence);
FetchProblem problemFrom(Error error);

}  // namespace brokerscope
