#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/exchange/summary/message_entities.h"

#include <map>

namespace brokerscope {

// The error of a turn whose request was sent and got no usable response.
inline constexpr const char* kNoResponseError = "NO_RESPONSE";

// From this version on, a Produce adds its partition to the transaction (KIP-890).
inline constexpr int kImplicitAddVersion = 12;

// An exchange whose request decodes, and the cluster's metadata. Borrows all of it.
struct ConversationTurn {
    const SchemaRegistry& registry;
    const ClusterSnapshot& cluster;
    std::string api;
    std::int16_t version = 0;
    NodeRef request;                // the bodies
    NodeRef response;               // invalid with kNoResponseError
    std::string error;              // the name of the first error code; empty: none
    std::int64_t sentMs = 0;        // since 1970
    bool hasTransactionV2 = false;  // the cluster's transaction.version is 2 or more

    std::vector<PartitionEntry> partitionsIn(const NodeRef& node) const;
};

struct CarriedPartition {
    std::string topic;
    Uuid topicId;
    std::int32_t partition = 0;
    std::int32_t leader = -1;
    std::string origin;        // the API that named it
    std::int64_t offset = -1;  // to fetch next; -1: unknown
    std::string offsetOrigin = {};
    bool isFetched = false;
    std::int32_t sequence = 0;                                         // to produce next
    std::int64_t writtenOffset = -1;                                   // of the last batch that was written
    std::vector<std::pair<std::int64_t, std::int64_t>> acquired = {};  // first and last offsets
    std::string unwrittenBatch = {};  // base64, of the last Produce; empty: it was written
};

// The partitions that a conversation is about, and how far it is in each.
class ConversationPartitions {
public:
    // `what`: a rule's "reads". `isMember`: it keeps to its assignment.
    void read(std::string_view what, const ConversationTurn& turn, bool isMember);

    // By topic and partition. Nothing: there is no list of that name. One request goes to one broker, so most lists
    // have only the partitions with the leader of the first.
    std::optional<std::vector<CarriedPartition>> list(std::string_view name) const;
    // Whether a Produce that is not read yet repeats a sequence number, and got an offset that is not new.
    bool isDuplicateWrite(const ConversationTurn& turn) const;
    // Keeps the batches of a Produce that is not read yet and wrote nothing, so that the next step offers them again.
    void keepUnwritten(const ConversationTurn& turn);
    // Whether the partition to write to is an example, because no request has named one yet.
    bool isWrittenExample() const { return m_isWrittenExample; }

private:
    using Key = std::pair<std::string, std::int32_t>;

    CarriedPartition& add(const ConversationTurn& turn, const PartitionEntry& entry);
    void assign(const ConversationTurn& turn);
    void write(const ConversationTurn& turn);

    std::map<Key, CarriedPartition> m_partitions;
    Key m_written;
    bool m_isWrittenExample = false;
};

// The leader's assignments for a JoinGroup response, as JSON: by the group's assignor, or range for a custom one. A
// partition that another member still owns is left out, as cooperative rebalancing requires.
std::string proposedAssignments(const ConversationTurn& turn);

}  // namespace brokerscope
