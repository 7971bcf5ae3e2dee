#include "core/workbench/client/cluster_client.h"

#include "core/exchange/brokers/node_values.h"
#include "core/net/cluster/group_requests.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/workbench/client/lag_job.h"

#include <algorithm>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::int16_t kDescribeLogDirsApi = 35;
constexpr std::int16_t kListReassignmentsApi = 46;
// DescribeAcls and DescribeClientQuotas take one filter. Beyond this count, one wide read is filtered here.
constexpr std::size_t kMaxSeparateFilters = 5;

ReadPlan oneResponsePlan(std::int16_t apiKey, const std::string& body, TargetKind kind = TargetKind::Any,
                         std::int32_t brokerId = -1) {
    RequestTarget target;
    target.kind = kind;
    target.brokerId = brokerId;
    return wholeResponsesPlan(apiKey, {body}, target);
}

NodeRef nodeOfPart(const ReadPart& part, std::size_t /*index*/) {
    return part.node;
}

SendResult sentOfPart(const ReadPart& part, std::size_t /*index*/) {
    return *part.sent;
}

// Items that share a response read it once.
template <typename Read>
auto cachedByResponse(Read read) {
    using Cache = std::map<std::shared_ptr<const SendResult>, decltype(read(NodeRef()))>;
    return [ read, cache = std::make_shared<Cache>() ](const ReadPart& part) -> const auto& {
        const auto [entry, isNew] = cache->try_emplace(part.sent);
        if (isNew) {
            entry->second = read(part.node);
        }
        return entry->second;
    };
}

std::string describeQuotasJson(const QuotaSubject& entity) {
    constexpr int kMatchName = 0;
    constexpr int kMatchDefault = 1;
    std::vector<std::string> components;
    for (const auto& [type, name] : entity) {
        components.push_back(fmt::format(R"({{"entityType":{},"matchType":{},"match":{}}})", jsonTextOrNull(type),
                                         name ? kMatchName : kMatchDefault, jsonTextOrNull(name)));
    }
    return fmt::format(R"({{"components":[{}],"strict":true}})", fmt::join(components, ","));
}

std::map<QuotaSubject, Quotas> describedQuotas(const NodeRef& response) {
    std::map<QuotaSubject, Quotas> all;
    for (const NodeRef& entry : elementsField(response, "entries")) {
        Quotas& quotas = all[quotaSubjectOf(entry)];
        for (const NodeRef& quota : elementsField(entry, "values")) {
            if (const auto value = quota.findField("value")) {
                quotas[textField(quota, "key").value_or("")] = value->node().real;
            }
        }
    }
    return all;
}

}  // namespace

QuotaSubject quotaSubjectOf(const NodeRef& entry) {
    QuotaSubject entity;
    for (const NodeRef& component : elementsField(entry, "entity")) {
        entity[textField(component, "entityType").value_or("")] = textField(component, "entityName");
    }
    return entity;
}

ClusterClient::ClusterClient(Workbench& workbench, ReadOptions options)
    : m_workbench(workbench), m_options(std::move(options)), m_routes(std::make_shared<KnownRoutes>()) {}

std::uint64_t ClusterClient::backgroundBytes(const Workbench& workbench) {
    return workbench.m_session->backgroundBytes();
}

template <typename Value, typename Convert>
PendingRead<Value> ClusterClient::start(ReadPlan plan, Convert convert) const {
    const std::size_t count = plan.items.size();
    return {startJob<ReadParts, ReadJob>(std::move(plan), m_options, m_routes), count, m_options.cancel,
            std::move(convert)};
}

template <typename Value, typename JobType, typename... Arguments>
QFuture<Result<Value>> ClusterClient::startJob(Arguments... arguments) const {
    const auto promise = std::make_shared<QPromise<Result<Value>>>();
    promise->start();
    const auto done = [promise](Result<Value> result) {
        promise->addResult(std::move(result));
        promise->finish();
    };
    if (m_options.obstacle || m_options.cancel.isCancelled()) {
        done(std::unexpected(m_options.obstacle.value_or(failure(MessageId::Cancelled).error())));
        return promise->future();
    }
    WorkbenchSession* session = m_workbench.m_session;
    const auto job = std::make_shared<JobType>(*session, std::move(arguments)..., done);
    QMetaObject::invokeMethod(session, [session, job, promise] {
        session->cancelWithFuture(QFuture<void>(promise->future()), job);
        job->run();
    });
    return promise->future();
}

PendingRead<ClusterSnapshot> ClusterClient::cluster() const {
    return start<ClusterSnapshot>(oneResponsePlan(api_key::kMetadata, kAllTopicsJson),
                                  [](const ReadPart& part, std::size_t) { return *part.cluster; });
}

PendingRead<TopicInfo> ClusterClient::topics(const std::vector<std::string>& names) const {
    return start<TopicInfo>(topicsPlan(names), [names](const ReadPart& part, std::size_t index) {
        return *part.cluster->topic(names[index]);
    });
}

PendingRead<TimedOffset> ClusterClient::offsets(const std::vector<PartitionKey>& partitions, std::int64_t timestamp,
                                                IsolationLevel isolation) const {
    return start<TimedOffset>(offsetsPlan(partitions, timestamp, isolation),
                              [](const ReadPart& part, std::size_t) { return timedOffsetOf(part.node); });
}

PendingRead<NodeRef> ClusterClient::settings(const std::vector<ResourceKey>& resources,
                                             std::optional<std::int32_t> brokerId,
                                             const std::vector<std::string>& names) const {
    ReadPlan plan = settingsPlan(resources, names);
    if (brokerId) {
        std::ranges::for_each(plan.items, [brokerId](ReadItem& item) {
            item = {item.key, TargetKind::Broker, *brokerId};
        });
    }
    return start<NodeRef>(std::move(plan), nodeOfPart);
}

PendingRead<NodeRef> ClusterClient::transactions(const std::vector<std::string>& ids) const {
    return start<NodeRef>(transactionsPlan(ids), nodeOfPart);
}

PendingRead<std::string> ClusterClient::setting(const ResourceKey& resource, const std::string& name,
                                                bool asksAnyBroker) const {
    ReadPlan plan = settingsPlan({resource}, {name});
    if (asksAnyBroker) {
        plan.items.front().target = TargetKind::Any;
    }
    return start<std::string>(std::move(plan), [name](const ReadPart& part, std::size_t) {
        for (const NodeRef& config : elementsField(part.node, "configs")) {
            if (textField(config, "name") == name) {
                return textField(config, "value").value_or("");
            }
        }
        return std::string();
    });
}

// Each type of group has its own API, which reports those of other types as missing.
std::vector<ReadResult<GroupDescription>> ClusterClient::groups(const std::vector<std::string>& ids) const {
    const std::string name = SchemaRegistry::embedded().errorName(error_code::kGroupIdNotFound);
    const ReadError notFound{failure(MessageId::Other, {name}).error(), error_code::kGroupIdNotFound};
    std::vector<ReadResult<GroupDescription>> results(ids.size(), std::unexpected(notFound));
    for (const GroupType type : {GroupType::Classic, GroupType::Consumer, GroupType::Share, GroupType::Streams}) {
        std::vector<std::size_t> positions;
        std::vector<std::string> missing;
        for (std::size_t i = 0; i < ids.size(); ++i) {
            if (!results[i] && results[i].error().code == error_code::kGroupIdNotFound) {
                positions.push_back(i);
                missing.push_back(ids[i]);
            }
        }
        const auto describe = [type](const ReadPart& part, std::size_t) {
            return GroupDescription{type, textField(part.node, "groupState").value_or(""),
                                    elementsField(part.node, "members")};
        };
        auto described = start<GroupDescription>(groupsPlan(describeApiOf(type), missing), describe).wait();
        for (std::size_t i = 0; i < described.size(); ++i) {
            const std::int16_t code = described[i] ? std::int16_t{0} : described[i].error().code;
            const bool isDead = described[i] && described[i]->state == "Dead";
            const bool isTypeDisabled = type != GroupType::Classic && code == error_code::kUnsupportedVersion;
            if (!isDead && !isTypeDisabled && code != error_code::kGroupIdNotFound) {
                results[positions[i]] = std::move(described[i]);
            }
        }
    }
    return results;
}

PendingRead<GroupOffsets> ClusterClient::committedOffsets(const std::vector<std::string>& groups, bool isShare) const {
    return start<GroupOffsets>(committedOffsetsPlan(groups, isShare), [=](const ReadPart& part, std::size_t index) {
        GroupOffsets offsets = committedOffsetsOf(part.node, isShare);
        offsets.group = groups[index];
        return offsets;
    });
}

PendingRead<GroupOffsets> ClusterClient::committedOffset(const std::vector<std::string>& groups,
                                                         const PartitionKey& partition) const {
    return start<GroupOffsets>(committedOffsetPlan(groups, partition),
                               [groups](const ReadPart& part, std::size_t index) {
                                   GroupOffsets offsets = committedOffsetsOf(part.node, false);
                                   offsets.group = groups[index];
                                   return offsets;
                               });
}

PendingRead<BatchAtOffset> ClusterClient::batches(const std::map<PartitionKey, std::int64_t>& offsets) const {
    return start<BatchAtOffset>(batchesPlan(offsets), [](const ReadPart& part, std::size_t) {
        const ByteView records = bytesField(part.node, "records");
        return BatchAtOffset{{records.begin(), records.end()}, integerField(part.node, "logStartOffset", -1)};
    });
}

QFuture<Result<std::vector<GroupOffsets>>> ClusterClient::lag(GroupOffsetsOptions options) const {
    return startJob<std::vector<GroupOffsets>, LagJob>(std::move(options));
}

PendingRead<NodeRef> ClusterClient::producers(const std::vector<PartitionKey>& partitions) const {
    return start<NodeRef>(producersPlan(partitions),
                          [](const ReadPart& part, std::size_t) { return bodyOf(part.sent->response); });
}

PendingRead<std::vector<DescribedAcl>> ClusterClient::acls(const std::vector<AclFields>& filters) const {
    const bool isWide = filters.size() > kMaxSeparateFilters;
    std::vector<std::string> bodies;
    if (isWide) {
        bodies.assign(filters.size(), describeAclsJson(commonAclFilter(filters)));
    } else {
        std::ranges::transform(filters, std::back_inserter(bodies), describeAclsJson);
    }
    const auto select = [filters, isWide, aclsOf = cachedByResponse(describedAcls)](const ReadPart& part,
                                                                                    std::size_t index) {
        std::vector<DescribedAcl> matching;
        std::ranges::copy_if(aclsOf(part), std::back_inserter(matching), [&](const DescribedAcl& acl) {
            return !isWide || aclMatches(filters[index], acl.fields);
        });
        return matching;
    };
    return start<std::vector<DescribedAcl>>(wholeResponsesPlan(api_key::kDescribeAcls, bodies), select);
}

PendingRead<Quotas> ClusterClient::quotas(const std::vector<QuotaSubject>& entities) const {
    std::vector<std::string> bodies(entities.size(), kAllQuotasJson);
    if (entities.size() <= kMaxSeparateFilters) {
        std::ranges::transform(entities, bodies.begin(), describeQuotasJson);
    }
    const auto select = [entities, quotasOf = cachedByResponse(describedQuotas)](const ReadPart& part,
                                                                                 std::size_t index) {
        const auto& all = quotasOf(part);
        const auto found = all.find(entities[index]);
        return found != all.end() ? found->second : Quotas();
    };
    return start<Quotas>(wholeResponsesPlan(api_key::kDescribeClientQuotas, bodies), select);
}

PendingRead<std::vector<std::int64_t>> ClusterClient::scramMechanisms(const std::vector<std::string>& users) const {
    return start<std::vector<std::int64_t>>(credentialsPlan(users), [](const ReadPart& part, std::size_t) {
        std::vector<std::int64_t> mechanisms;
        for (const NodeRef& credential : elementsField(part.node, "credentialInfos")) {
            mechanisms.push_back(integerField(credential, "mechanism", 0));
        }
        return mechanisms;
    });
}

PendingRead<std::map<std::string, std::int64_t>> ClusterClient::featureLevels() const {
    using Levels = std::map<std::string, std::int64_t>;
    const auto read = [](const ReadPart& part, std::size_t) -> ReadResult<Levels> {
        if (integerField(part.node, "finalizedFeaturesEpoch", -1) < 0) {
            return std::unexpected(
                ReadError{failure(MessageId::Other, {"the broker reports no feature levels"}).error()});
        }
        Levels levels;
        for (const NodeRef& feature : elementsField(part.node, "finalizedFeatures")) {
            levels[textField(feature, "name").value_or("")] = integerField(feature, "maxVersionLevel", 0);
        }
        return levels;
    };
    return start<Levels>(oneResponsePlan(api_key::kApiVersions, {}), read);
}

PendingRead<NodeRef> ClusterClient::reassignments() const {
    return start<NodeRef>(oneResponsePlan(kListReassignmentsApi, kAllTopicsJson, TargetKind::Controller), nodeOfPart);
}

PendingRead<SendResult> ClusterClient::quorum() const {
    return start<SendResult>(quorumPlan(), sentOfPart);
}

PendingRead<std::vector<GroupOnBroker>> ClusterClient::listGroups(std::int32_t brokerId) const {
    const auto read = [](const ReadPart& part, std::size_t) {
        std::vector<GroupOnBroker> groups;
        for (const NodeRef& group : elementsField(part.node, "groups")) {
            groups.push_back({textField(group, "groupId").value_or(""), textField(group, "groupType").value_or("")});
        }
        return groups;
    };
    return start<std::vector<GroupOnBroker>>(oneResponsePlan(api_key::kListGroups, "{}", TargetKind::Broker, brokerId),
                                             read);
}

PendingRead<std::vector<TransactionOnBroker>>
ClusterClient::listTransactions(std::int32_t brokerId, const std::vector<std::int64_t>& producerIds) const {
    const auto read = [](const ReadPart& part, std::size_t) {
        std::vector<TransactionOnBroker> transactions;
        for (const NodeRef& state : elementsField(part.node, "transactionStates")) {
            transactions.push_back(
                {textField(state, "transactionalId").value_or(""), integerField(state, "producerId", -1)});
        }
        return transactions;
    };
    return start<std::vector<TransactionOnBroker>>(
        oneResponsePlan(api_key::kListTransactions, listTransactionsJson(producerIds), TargetKind::Broker, brokerId),
        read);
}

PendingRead<NodeRef> ClusterClient::logDirs(std::int32_t brokerId) const {
    return start<NodeRef>(oneResponsePlan(kDescribeLogDirsApi, kAllTopicsJson, TargetKind::Broker, brokerId),
                          nodeOfPart);
}

PendingRead<SendResult> ClusterClient::composed(const ComposedRead& read) const {
    return start<SendResult>(wholeResponsesPlan(read.apiKey, {read.body}, read.target), sentOfPart);
}

QFuture<Result<SendResult>> ClusterClient::attempt(const ComposedRead& read) const {
    SendRequest request;
    request.apiKey = read.apiKey;
    request.body = JsonBody{read.body};
    request.target = read.target;
    request.timeout = read.timeout;
    request.isInternal = true;
    return startJob<SendResult, SendJob>(std::move(request));
}

}  // namespace brokerscope
