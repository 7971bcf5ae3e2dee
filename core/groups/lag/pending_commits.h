#pragma once

#include "core/exchange/exchange.h"
#include "core/groups/lag/lag_status.h"
#include "core/groups/offsets/group_offsets.h"
#include "core/value/node_ref.h"

namespace brokerscope {

// Sets `pendingCommit` of that partition unless an older one holds it. Adds the partition if the group lacks it.
void addPendingCommit(GroupOffsets& group, const std::string& topic, std::int32_t partition,
                      std::shared_ptr<const PendingCommit> commit);

// Whether that OffsetFetch asks which offsets are pending, and is no reading of a group's commits.
bool isPendingOffsetsProbe(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits);

// The open transactions in __consumer_offsets, as the exchanges of a PendingCommitFlow show them, live or in a
// recording. Partitions are those of that topic, and times are ms since 1970 by our clock. A value.
class PendingCommits {
public:
    // An exchange with a response. Others than those of the flow are ignored.
    void take(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
              const Limits& limits);

    // The first offsets of the transactions whose batch is worth fetching.
    std::vector<std::int64_t> wantedBatches(std::int32_t partition) const;
    // The last stable offset shows only the oldest transaction, so one that lasts may hide others.
    bool mayHideOthers(std::int32_t partition) const;
    // Those of lasting transactions without a transactional id. Each is returned again only after some minutes.
    std::vector<std::int64_t> takeUnnamedProducers(std::int64_t nowMs);

    // By group and topic: the partitions for which lasting transactions have written a commit.
    std::map<std::string, std::map<std::string, std::set<std::int32_t>>> writtenOffsets(std::int32_t partition) const;

    // Adds the commits that lasting transactions hold.
    void addTo(GroupOffsets& group, std::int64_t nowMs) const;

private:
    struct Transaction {
        PendingCommit commit = {};
        bool isOpen = false;  // in the latest reading of its partition
        bool isFetched = false;
        std::int64_t nextLookupMs = 0;                                                       // of its transactional id
        std::map<std::string, std::set<std::pair<std::string, std::int32_t>>> offsets = {};  // by group
        // Those for which the coordinator has no pending offset, as after OffsetDelete.
        std::map<std::string, std::set<std::pair<std::string, std::int32_t>>> deleted = {};

        bool isLasting() const;
    };
    struct Log {
        std::int64_t end = -1;
        std::int64_t listedMs = 0;
        bool wasListedRecently = false;                         // before `listedMs`
        std::map<std::int64_t, Transaction> transactions = {};  // by their first offset
    };

    void takeOffset(std::int32_t partition, std::int64_t offset, bool isStable, std::int64_t timeMs);
    void takeProducers(std::int32_t partition, const NodeRef& result);
    void takeStableOffsets(const GroupOffsets& group);
    void takeTransactionalIds(const NodeRef& response);
    void takeBatch(std::int32_t partition, ByteView records, const SchemaRegistry& registry, const SchemaChoice& choice,
                   const Limits& limits);
    void confirm(std::int32_t partition, std::int64_t offset);

    std::map<std::int32_t, Log> m_logs;
};

}  // namespace brokerscope
