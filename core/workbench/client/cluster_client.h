#pragma once

#include "core/groups/offsets/group_offsets.h"
#include "core/groups/offsets/listed_offsets.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/workbench/client/acl_filter.h"
#include "core/workbench/client/pending_read.h"
#include "core/workbench/client/read_plans.h"

namespace brokerscope {

class KnownRoutes;
class Workbench;

struct GroupDescription {
    GroupType type = GroupType::Unknown;
    std::string state;
    std::vector<NodeRef> members;
};

struct GroupOnBroker {
    std::string group;
    std::string type;  // as the broker names it; empty before ListGroups v5
};

struct TransactionOnBroker {
    std::string transactionalId;
    std::int64_t producerId = -1;
};

struct BatchAtOffset {
    ByteBuffer records;  // begins with the batch that has the offset, or else the next one; empty: there is none
    std::int64_t logStartOffset = -1;
};

using QuotaSubject = std::map<std::string, std::optional<std::string>>;  // names by entity type; nothing: the default
using Quotas = std::map<std::string, double>;
QuotaSubject quotaSubjectOf(const NodeRef& entry);  // of AlterClientQuotas or DescribeClientQuotas

// Brokerscope's own reads of a cluster. Each gives a value or an error for every item, under one policy:
//
// - A read is internal, changes nothing and creates no topic.
// - Its items are split by leader or coordinator into a few requests per broker, which are sent at once.
// - After a retriable error or a lost connection, the item's broker is looked up again and the request is repeated,
//   for ReadOptions::retryPeriod. Once that has run out, the client's later reads get one attempt each.
// - A denial is final, and so is a topic or partition that Metadata does not know.
// - An API that the broker does not list is not sent. Its items get the code UNSUPPORTED_VERSION.
//
// Writes and the user's requests go through Workbench::send, which never retries.
//
// A client remembers leaders and coordinators, so create one for each task. It belongs to the cluster of its first
// read: after a change of cluster, reads end as Cancelled. Borrows the workbench. Any thread but the network's.
class ClusterClient {
public:
    explicit ClusterClient(Workbench& workbench, ReadOptions options = {});

    // The bytes of all background reads of this workbench so far.
    static std::uint64_t backgroundBytes(const Workbench& workbench);

    PendingRead<ClusterSnapshot> cluster() const;
    // UNKNOWN_TOPIC_OR_PARTITION is the only error which shows that a topic does not exist.
    PendingRead<TopicInfo> topics(const std::vector<std::string>& names) const;
    // `timestamp`: ms since 1970, kEarliestOffset, kLatestOffset or kMaxTimestampOffset.
    // For read_committed, the latest offset is the last stable one.
    PendingRead<TimedOffset> offsets(const std::vector<PartitionKey>& partitions, std::int64_t timestamp,
                                     IsolationLevel isolation = IsolationLevel::ReadUncommitted) const;
    // Each resource's entry in the DescribeConfigs response: the settings of `names`, or else all with their synonyms.
    // A topic's defaults are those of the broker that responds: `brokerId`, or else any.
    PendingRead<NodeRef> settings(const std::vector<ResourceKey>& resources, std::optional<std::int32_t> brokerId = {},
                                  const std::vector<std::string>& names = {}) const;
    // Empty if it has no value. `asksAnyBroker` is for a broker that only its bootstrap address reaches.
    PendingRead<std::string> setting(const ResourceKey& resource, const std::string& name,
                                     bool asksAnyBroker = false) const;
    // Blocks, because it tries the API of each group type in turn. A group of no type gets GROUP_ID_NOT_FOUND.
    std::vector<ReadResult<GroupDescription>> groups(const std::vector<std::string>& ids) const;
    // Of share groups, the start offsets. A partition may have an error code of its own.
    PendingRead<GroupOffsets> committedOffsets(const std::vector<std::string>& groups, bool isShare = false) const;
    // For each group, only that partition.
    PendingRead<GroupOffsets> committedOffset(const std::vector<std::string>& groups,
                                              const PartitionKey& partition) const;
    // One batch of each partition, in the order of the map.
    PendingRead<BatchAtOffset> batches(const std::map<PartitionKey, std::int64_t>& offsets) const;
    // How far groups have come with what they read, with the retries of LagJob instead of those above. Each
    // group comes once, in their order, with what is known of it or why nothing is. An error means that nothing could
    // be asked.
    QFuture<Result<std::vector<GroupOffsets>>> lag(GroupOffsetsOptions options) const;
    // For each partition, the body of the DescribeProducers response that describes it.
    PendingRead<NodeRef> producers(const std::vector<PartitionKey>& partitions) const;
    // Each id's entry in the DescribeTransactions response. An unused one gets TRANSACTIONAL_ID_NOT_FOUND.
    PendingRead<NodeRef> transactions(const std::vector<std::string>& ids) const;
    PendingRead<std::vector<DescribedAcl>> acls(const std::vector<AclFields>& filters) const;
    PendingRead<Quotas> quotas(const std::vector<QuotaSubject>& entities) const;
    // The numbers of each user's SCRAM mechanisms. A user without any gets RESOURCE_NOT_FOUND.
    PendingRead<std::vector<std::int64_t>> scramMechanisms(const std::vector<std::string>& users) const;
    PendingRead<std::map<std::string, std::int64_t>> featureLevels() const;  // one that is not listed has level 0
    PendingRead<NodeRef> reassignments() const;                              // the response's body
    PendingRead<SendResult> quorum() const;

    // What one broker holds.
    PendingRead<std::vector<GroupOnBroker>> listGroups(std::int32_t brokerId) const;
    PendingRead<std::vector<TransactionOnBroker>>
    listTransactions(std::int32_t brokerId, const std::vector<std::int64_t>& producerIds = {}) const;
    PendingRead<NodeRef> logDirs(std::int32_t brokerId) const;  // the response's body

    PendingRead<SendResult> composed(const ComposedRead& read) const;
    // One attempt at any target, for a reader that has its own rules of failover. The result is that of
    // Workbench::send.
    QFuture<Result<SendResult>> attempt(const ComposedRead& read) const;

private:
    template <typename Value, typename Convert>
    PendingRead<Value> start(ReadPlan plan, Convert convert) const;
    template <typename Value, typename JobType, typename... Arguments>
    QFuture<Result<Value>> startJob(Arguments... arguments) const;

    Workbench& m_workbench;
    ReadOptions m_options;
    std::shared_ptr<KnownRoutes> m_routes;
};

}  // namespace brokerscope
