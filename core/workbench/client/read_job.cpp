#include "core/workbench/client/read_job.h"

#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/workbench/transient_failure.h"

#include <algorithm>

namespace brokerscope {
namespace {

std::int16_t errorCodeOfPart(const NodeRef& part) {
    return static_cast<std::int16_t>(integerField(part, "errorCode", 0));
}

std::map<ReadKey, NodeRef> responseParts(const NodeRef& body, const ReadPlan::Path& path) {
    std::map<ReadKey, NodeRef> parts;
    for (const NodeRef& entry : elementsField(body, path.array)) {
        const std::string name = textField(entry, path.name).value_or("");
        for (const NodeRef& part : path.inner.empty() ? std::vector{entry} : elementsField(entry, path.inner)) {
            const std::int64_t number = path.number.empty() ? 0 : integerField(part, path.number, -1);
            parts.emplace(ReadKey{name, static_cast<std::int32_t>(number)}, part);
        }
    }
    return parts;
}

bool isCoordinatorTarget(TargetKind target) {
    return target == TargetKind::GroupCoordinator || target == TargetKind::TransactionCoordinator ||
           target == TargetKind::ShareCoordinator;
}

}  // namespace

ReadJob::ReadJob(WorkbenchSession& session, ReadPlan plan, ReadOptions options, std::shared_ptr<KnownRoutes> routes,
                 Done done)
    : SessionJob(session, std::move(done))
    , m_plan(std::move(plan))
    , m_options(std::move(options))
    , m_routes(std::move(routes))
    , m_api(SchemaRegistry::embedded().api(m_plan.apiKey)->name) {}

void ReadJob::run() {
    if (!begin()) {
        return;
    }
    if (!m_routes->attach(m_session.settings(), m_session.view())) {
        cancel();
        return;
    }
    const std::chrono::nanoseconds period = std::min(m_options.retryPeriod, m_session.settings().timeout / 2);
    m_retryUntilNs = m_routes->mayRetry() ? std::min(m_retryUntilNs, currentTime().steadyNs + period.count()) : 0;
    ReadItems distinct;
    std::ranges::copy_if(m_plan.items, std::back_inserter(distinct),
                         [this](const ReadItem& item) { return m_results.try_emplace(item.key).second; });
    m_openItems = distinct.size();
    dispatch(distinct, false);
}

void ReadJob::dispatch(const ReadItems& items, bool isLookedUp) {
    std::map<std::int32_t, ReadItems> byBroker;
    ReadItems unrouted;
    ReadItems toRetry;
    for (const ReadItem& item : items) {
        const auto broker = m_routes->brokerOf(item);
        if (broker) {
            ReadItems& chunk = byBroker[*broker];
            chunk.push_back(item);
            if (chunk.size() == m_plan.maxItems) {
                send(*broker, std::exchange(chunk, {}));
            }
        } else if (!isLookedUp) {
            unrouted.push_back(item);
        } else if (const std::int16_t code = broker.error();
                   record(item, std::unexpected(errorOf(code, item.brokerId)),
                          code != error_code::kUnknownTopicOrPartition && isRetriable(item, code))) {
            toRetry.push_back(item);
        }
    }
    for (const auto& [broker, chunk] : byBroker) {
        if (!chunk.empty()) {
            send(broker, chunk);
        }
    }
    if (!unrouted.empty()) {
        lookUp(unrouted);
    }
    proceed(std::move(toRetry));
}

// The items have one kind of target.
void ReadJob::lookUp(const ReadItems& items) {
    const TargetKind target = items.front().target;
    if (target == TargetKind::Any) {
        dispatch(items, true);
        return;
    }
    ReadPlan plan = metadataPlan({});
    if (target == TargetKind::PartitionLeader) {
        plan = topicsPlan(readNamesOf(items));
    } else if (isCoordinatorTarget(target)) {
        plan = coordinatorsPlan(target, readNamesOf(items));
    }
    const auto done = whileRunning(
        [this, items](const Result<ReadParts>& found) { found ? lookedUp(items, *found) : finish(found); });
    const auto job = std::make_shared<ReadJob>(m_session, std::move(plan), m_options, m_routes, done);
    job->m_retryUntilNs = m_retryUntilNs;
    job->m_sender = m_sender;
    m_children.push_back(job);
    job->run();
}

void ReadJob::lookedUp(const ReadItems& items, const ReadParts& found) {
    ReadItems located;
    for (std::size_t i = 0; i < items.size(); ++i) {
        const ReadItem& item = items[i];
        const bool isCoordinated = isCoordinatorTarget(item.target);
        // A broker's address from earlier metadata is still worth trying.
        const bool needsResult = isCoordinated || item.target == TargetKind::PartitionLeader;
        if (needsResult && !found[i]) {
            // If the look-up got no response either, the item's own error names the broker that matters.
            const ReadResult<ReadPart>& earlier = m_results.at(item.key);
            record(item, !earlier && isTransientFailure(found[i].error().error) ? earlier : found[i], false);
            continue;
        }
        if (isCoordinated) {
            m_routes->learnCoordinator(item, found[i]->node);
        }
        located.push_back(item);
    }
    dispatch(located, true);
}

void ReadJob::send(std::int32_t brokerId, const ReadItems& items) {
    SendRequest request;
    request.apiKey = m_plan.apiKey;
    request.body = JsonBody();
    request.target = m_routes->targetOf(brokerId);
    request.isInternal = true;
    request.mayChange = m_plan.mayChange;
    request.mayMakeTopics = false;
    request.timeout = m_options.timeout;
    request.hasOwnConnection = m_options.hasOwnConnection;
    if (brokerId >= 0 && request.target.kind == TargetKind::Address) {
        m_session.pool()->nameBroker(request.target.address, brokerId);
    }
    const auto sent = std::make_shared<ReadItems>(items);
    const auto composer = [self = shared_from_this(), sent](const BrokerVersions* versions, SendRequest& composed) {
        return self->compose(*sent, versions, composed);
    };
    const auto done =
        whileRunning([this, brokerId, sent](const Result<SendResult>& result) { received(brokerId, *sent, result); });
    if (m_sender) {
        m_sender(std::move(request), composer, done);
        return;
    }
    const auto job = std::make_shared<SendJob>(m_session, std::move(request), done);
    job->setComposer(composer);
    m_children.push_back(job);
    job->run();
}

// Leaves only the first of the items where the version takes no list, and sends the others.
Result<void> ReadJob::compose(ReadItems& items, const BrokerVersions* versions, SendRequest& request) {
    if (isOver()) {
        return failure(MessageId::Cancelled);
    }
    const SchemaRegistry& registry = m_session.registry();
    const std::int16_t version =
        std::min(ownRequestVersion(registry, versions, m_plan.apiKey, m_session.settings().schemas), m_plan.maxVersion);
    // A broker closes the connection on an API that it does not list, which would look like a fault worth retrying.
    if (version < m_plan.minVersion) {
        return failure(
            MessageId::NoCommonVersion,
            {m_api, version < 0 ? "" : " (this read needs v" + std::to_string(m_plan.minVersion) + " or later)"});
    }
    if (m_plan.takesLists != nullptr && !m_plan.takesLists(version) && items.size() > 1) {
        m_plan.maxItems = 1;
        dispatch({items.begin() + 1, items.end()}, true);
        items.resize(1);
    }
    request.version = version;
    return m_plan.body({registry, m_session.settings(), version}, items).transform([&request](ReadPlan::Body body) {
        request.body = std::move(body);
    });
}

void ReadJob::received(std::int32_t brokerId, const ReadItems& items, Result<SendResult> result) {
    if (result && m_options.isBackground) {
        m_session.addBackgroundBytes(result->exchange->requestBytes() + result->exchange->responseBytes());
    }
    const auto lost = result ? failureOf(*result->exchange, result->response.get()) : std::nullopt;
    if (result && !lost) {
        takeResponse(brokerId, items, std::make_shared<const SendResult>(std::move(*result)));
        return;
    }
    ReadError error{.error = lost ? lost->error : result.error(), .brokerId = brokerId, .api = m_api};
    if (error.error.id == MessageId::NoCommonVersion) {
        error.code = error_code::kUnsupportedVersion;
    }
    if (brokerId == kBootstrapNode) {
        m_routes->avoidAnyBroker();
    }
    const bool mayRetry = isTransientFailure(error.error) && (brokerId == kBootstrapNode || mayFailOver());
    ReadItems toRetry;
    std::ranges::copy_if(items, std::back_inserter(toRetry),
                         [&](const ReadItem& item) { return record(item, std::unexpected(error), mayRetry); });
    proceed(std::move(toRetry));
}

void ReadJob::takeResponse(std::int32_t brokerId, const ReadItems& items,
                           const std::shared_ptr<const SendResult>& sent) {
    const NodeRef body = bodyOf(sent->response);
    std::shared_ptr<const ClusterSnapshot> cluster;
    if (m_plan.apiKey == api_key::kMetadata) {
        cluster = std::make_shared<const ClusterSnapshot>(snapshotFromMetadata(body));
        m_routes->learn(*cluster);
    }
    std::int16_t codeOfAll = errorCodeOfPart(body);
    std::map<ReadKey, NodeRef> parts{{items.front().key, body}};
    if (m_plan.path.array.empty()) {
        const auto& errors = sent->exchange->errors.findings;
        const auto trouble = std::ranges::find_if(errors, isCoordinatorTrouble, &ErrorFinding::code);
        if (trouble != errors.end()) {
            codeOfAll = trouble->code;
        }
    } else if (m_plan.takesLists == nullptr || m_plan.takesLists(sent->exchange->apiVersion.value_or(0))) {
        parts = responseParts(body, m_plan.path);
    }
    ReadItems toRetry;
    for (const ReadItem& item : items) {
        const auto part = parts.find(item.key);
        const std::int16_t code = codeOfAll == 0 && part != parts.end() ? errorCodeOfPart(part->second) : codeOfAll;
        if (code != 0) {
            if (record(item, std::unexpected(errorOf(code, brokerId, sent)), isRetriable(item, code))) {
                toRetry.push_back(item);
            }
        } else if (part != parts.end()) {
            record(item, ReadPart{part->second, sent, cluster}, false);
        } else {
            const Error omitted = failure(MessageId::Other, {"the response omits " + item.key.name}).error();
            record(item, std::unexpected(ReadError{omitted, 0, brokerId, m_api, sent}), false);
        }
    }
    proceed(std::move(toRetry));
}

bool ReadJob::isRetriable(const ReadItem& item, std::int16_t code) const {
    // From a leader it may mean that the partition has moved. From any broker it is what the metadata says.
    if (code == error_code::kUnknownTopicOrPartition && item.target == TargetKind::Any &&
        (m_plan.apiKey == api_key::kMetadata || m_plan.apiKey == api_key::kDescribeConfigs)) {
        return false;
    }
    const ErrorCodeInfo* info = m_session.registry().errorCode(code);
    return (info != nullptr && info->retriable) || code == m_plan.retriableCode;
}

// Waiting does not help where no advertised address works. Until one is known to, all are tried to find that out.
bool ReadJob::mayFailOver() {
    const auto& identity = m_session.settings().identity;
    if (identity == nullptr) {
        return true;
    }
    const std::vector<BrokerInfo> brokers = identity->brokers();
    if (std::ranges::none_of(brokers,
                             [&](const BrokerInfo& broker) { return identity->wasReached(broker.endpoint); })) {
        for (const BrokerInfo& broker : brokers) {
            m_session.pool()->prepare(broker.endpoint, [](const PreparedResult&) {});
        }
    }
    return !identity->isEveryBrokerUnusable();
}

ReadError ReadJob::errorOf(std::int16_t code, std::int32_t brokerId, std::shared_ptr<const SendResult> sent) const {
    return {failure(MessageId::Other, {m_session.registry().errorName(code)}).error(), code, brokerId, m_api,
            std::move(sent)};
}

bool ReadJob::record(const ReadItem& item, ReadResult<ReadPart> result, bool isRetriable) {
    m_results.at(item.key) = std::move(result);
    if (isRetriable && currentTime().steadyNs < m_retryUntilNs) {
        return true;
    }
    if (isRetriable) {
        m_routes->giveUpRetries();
    }
    --m_openItems;
    return false;
}

void ReadJob::proceed(ReadItems toRetry) {
    if (!toRetry.empty()) {
        const std::int64_t nowNs = currentTime().steadyNs;
        const std::chrono::nanoseconds pause(m_backoff.failed(nowNs) - nowNs);
        QTimer::singleShot(std::chrono::ceil<std::chrono::milliseconds>(pause), m_session.pool(),
                           whileRunning([this, items = std::move(toRetry)] { lookUp(items); }));
    } else if (m_openItems == 0) {
        ReadParts parts;
        std::ranges::transform(m_plan.items, std::back_inserter(parts),
                               [this](const ReadItem& item) { return m_results.at(item.key); });
        finish(std::move(parts));
    }
}

void ReadJob::release(const Result<ReadParts>& result) {
    // Giving up a request costs its connection, so that happens only if the read is cancelled.
    if (!result) {
        for (const std::weak_ptr<Job>& child : m_children) {
            if (const auto running = child.lock()) {
                running->cancel();
            }
        }
    }
}

}  // namespace brokerscope
