#include "core/workbench/produce/produce_sender.h"

#include "core/exchange/brokers/cluster_identity.h"
#include "core/schema/definitions/error_codes.h"
#include "core/workbench/client/write_outcome.h"

#include "core/records/batch_header.h"
#include <fmt/format.h>

namespace brokerscope {
namespace {

// Around each batch in a request: the partition, the length and the tagged fields.
constexpr std::size_t kPartitionEntryBytes = 10;
constexpr std::int16_t kMessageTooLarge = 10;
// A broker remembers five batches of a producer in each partition.
constexpr std::size_t kMaxProducesInFlight = 5;
// Requests behind a throttled one may time out, so their number starts at one and grows by this.
constexpr std::size_t kInFlightGrowth = 2;
constexpr std::size_t kMinPipelinedBytes = 262'144;
// Before this version the broker delays the response itself (KIP-219).
constexpr std::int16_t kFirstClientThrottledProduce = 6;

bool mayFailOver(Workbench& workbench) {
    const auto& cluster = workbench.settings().identity;
    if (cluster == nullptr || cluster->problems().empty()) {
        return true;
    }
    workbench.brokerVersions();  // tries the other addresses, for the next call
    return !cluster->isEveryBrokerUnusable();
}

}  // namespace

ProduceSender::ProduceSender(Workbench& workbench, const TopicInfo& topic, ProduceOptions options,
                             std::function<void(const ProducedBatch&)> onBatch)
    : m_workbench(workbench)
    , m_topic(topic.name)
    , m_options(std::move(options))
    , m_onBatch(std::move(onBatch))
    , m_metadataExpiry(m_options.metadataMaxAge) {
    adopt(&topic);
}

bool ProduceSender::isAvailable(std::int32_t partition) const {
    const Partition& one = m_partitions[partition];
    return one.leader >= 0 && !(one.queue && one.queue->isRetrying());
}

std::size_t ProduceSender::waitingBytes(std::int32_t partition) const {
    const auto& queue = m_partitions[partition].queue;
    return queue ? queue->addedBytes() : 0;
}

void ProduceSender::start() {
    if (m_identity) {
        return;
    }
    m_identity = requestProducerId(m_workbench, m_options);
    // Without responses, a batch that is too large would be lost unnoticed.
    if (m_options.acks == 0) {
        m_maxBatchBytes = requestMaxMessageBytes(m_workbench, m_options, m_topic).value_or(m_maxBatchBytes);
    }
}

void ProduceSender::add(NewRecord&& record, std::int32_t partition, std::uint64_t line) {
    auto& queue = m_partitions[partition].queue;
    if (!queue) {
        queue.emplace(*m_identity, std::min(m_maxBatchBytes, m_options.maxRequestBytes), m_workbench.settings().timeout,
                      [this, partition] { return producerExpiration(m_partitions[partition].sentTo); });
    }
    m_bufferedBytes += queue->add(std::move(record), line);
    m_mayHaveReady = true;
}

std::optional<std::chrono::milliseconds> ProduceSender::producerExpiration(std::int32_t brokerId) {
    const auto [entry, isNew] = m_expirations.try_emplace(brokerId);
    if (isNew) {
        entry->second = requestProducerExpiration(m_workbench, m_options, brokerId);
    }
    return entry->second;
}

void ProduceSender::poll() {
    takeResponses();
    takeRefresh();
    // Only metadata that was requested after a failure can name the new leader.
    if (m_backoff && m_backoff->hasExpired() && !m_refresh) {
        m_backoff.reset();
        for (Partition& partition : m_partitions) {
            if (partition.state == State::BackingOff) {
                partition.state = State::AwaitingMetadata;
            }
        }
        startRefresh();
    }
    if (std::exchange(m_mayHaveReady, false)) {
        sendReady();
    }
}

void ProduceSender::abandon(const Error& reason) {
    takeResponses();
    for (auto& [id, broker] : m_brokers) {
        for (Request& request : broker.requests) {
            giveUp(request, reason);
            request.isFinal = true;
        }
        completeEnded(broker);
    }
    for (std::int32_t index = 0; index < partitionCount(); ++index) {
        Partition& partition = m_partitions[index];
        if (!partition.queue || partition.queue->bytes() == 0) {
            continue;
        }
        if (partition.queue->isEmpty()) {
            partition.queue->release();
        }
        partition.queue->stopRetrying();
        complete({.partition = index, .failure = reason}, false);
    }
}

// A broker that lags may list fewer partitions than another did. A topic never loses any, so the count stays.
void ProduceSender::adopt(const TopicInfo* topic) {
    m_isTopicListed = topic != nullptr && !topic->partitions.empty();
    for (Partition& partition : m_partitions) {
        partition.leader = -1;
    }
    if (!m_isTopicListed) {
        return;
    }
    m_partitions.resize(std::max(m_partitions.size(), topic->partitions.size()));
    for (const PartitionInfo& partition : topic->partitions) {
        if (partition.index >= 0 && partition.index < partitionCount()) {
            m_partitions[partition.index].leader = partition.leader;
        }
    }
}

void ProduceSender::startRefresh() {
    m_refresh = m_workbench.refresh();
    m_refreshWaiter.emplace(QFuture<void>(*m_refresh));
    m_metadataExpiry.setRemainingTime(m_options.metadataMaxAge);
}

void ProduceSender::refreshMetadata(std::chrono::milliseconds maxWait) {
    if (!m_refresh) {
        startRefresh();
    }
    m_refreshWaiter->wait(QDeadlineTimer(maxWait), m_options.cancel);
    takeRefresh();
}

void ProduceSender::takeRefresh() {
    if (!m_refresh || !m_refresh->isFinished()) {
        return;
    }
    // If no broker responded, the leaders that are known are tried again.
    if (m_refresh->resultCount() > 0) {
        if (const Result<ClusterView> view = m_refresh->result(); view && view->snapshot != nullptr) {
            adopt(view->snapshot->topic(m_topic));
        }
    }
    m_refresh.reset();
    for (Partition& partition : m_partitions) {
        if (partition.state == State::AwaitingMetadata) {
            partition.state = State::Ready;
        }
    }
    m_mayHaveReady = true;
}

// A request that has ended is still there only if a failure is being handled.
bool ProduceSender::Broker::hasRoom() const {
    return !throttle && requests.size() < maxRequests && std::ranges::none_of(requests, &Request::hasEnded);
}

void ProduceSender::takeResponses() {
    for (auto& [id, broker] : m_brokers) {
        for (Request& request : broker.requests) {
            if (!request.hasEnded && request.result.isFinished()) {
                readResponse(id, request);
            }
        }
        completeEnded(broker);
        if (broker.throttle && broker.throttle->hasExpired()) {
            broker.throttle.reset();
            m_mayHaveReady = true;
        }
    }
}

void ProduceSender::readResponse(std::int32_t brokerId, Request& request) {
    const Result<SendResult> sent = request.result.result();
    request.hasEnded = true;
    request.isFinal = !sent && !mayFailOver(m_workbench);
    request.wasSent = sent.has_value() || mayHaveBeenSent(request.result);
    for (const ProducedBatch& result : produceResults(sent, request.partitions)) {
        request.batches.emplace(result.partition, result);
    }
    Broker& broker = m_brokers[brokerId];
    if (!sent || sent->exchange->failure) {
        broker.maxRequests = 1;
        return;
    }
    const std::chrono::milliseconds throttle(sent->exchange->throttleMs.value_or(0));
    if (throttle.count() <= 0) {
        broker.maxRequests = std::min(broker.maxRequests + kInFlightGrowth, kMaxProducesInFlight);
        return;
    }
    broker.maxRequests = 1;
    if (sent->exchange->apiVersion >= kFirstClientThrottledProduce) {
        broker.throttle.emplace(throttle);
    }
    if (m_onThrottle) {
        m_onThrottle(brokerId, throttle);
    }
}

void ProduceSender::giveUp(Request& request, const Error& reason) {
    if (std::exchange(request.hasEnded, true)) {
        return;
    }
    request.result.cancel();
    request.wasSent = mayHaveBeenSent(request.result);
    for (const std::int32_t partition : request.partitions) {
        request.batches.emplace(partition, ProducedBatch{.partition = partition, .failure = reason});
    }
}

// What follows a failed batch depends on the results of those behind it, so it waits for them.
void ProduceSender::completeEnded(Broker& broker) {
    while (!broker.requests.empty() && broker.requests.front().hasEnded) {
        bool hasFailure = false;
        const Error* timeout = nullptr;
        for (const auto& [partition, result] : broker.requests.front().batches) {
            hasFailure = hasFailure || !result.isWritten();
            if (result.failure && result.failure->id == MessageId::TimedOut) {
                timeout = &*result.failure;
            }
        }
        if (timeout != nullptr) {
            for (Request& later : broker.requests) {
                giveUp(later, *timeout);
            }
        }
        if (hasFailure && !std::ranges::all_of(broker.requests, &Request::hasEnded)) {
            return;
        }
        completeFirst(broker);
    }
}

void ProduceSender::completeFirst(Broker& broker) {
    Request request = std::move(broker.requests.front());
    broker.requests.pop_front();
    std::optional<ProducerIdentity> renewed;
    for (auto& [partition, result] : request.batches) {
        PartitionQueue& queue = *m_partitions[partition].queue;
        if (request.isFinal) {
            queue.stopRetrying();
        }
        for (Request& later : broker.requests) {
            if (!result.isWritten() && later.batches.contains(partition)) {
                queue.settleFollower(later.batches.extract(partition).mapped(), later.wasSent);
            }
        }
        if (complete(std::move(result), request.wasSent) == ProduceStep::RenewProducerId) {
            if (!renewed) {
                renewed = requestProducerId(m_workbench, m_options);
            }
            queue.setIdentity(*renewed);
        }
        if (queue.promoteFollower()) {
            m_partitions[partition].state = State::InFlight;
        }
    }
}

std::size_t ProduceSender::sendableBytes(std::int32_t partition) const {
    const Partition& one = m_partitions[partition];
    if (!one.queue) {
        return 0;
    }
    if (one.state == State::InFlight && one.sentTo == one.leader && one.queue->mayAddFollower()) {
        return one.queue->addedBytes();
    }
    return one.state == State::Ready ? one.queue->nextBatchBytes() : 0;
}

void ProduceSender::sendReady() {
    std::map<std::int32_t, std::vector<std::int32_t>> byLeader;
    for (std::int32_t index = 0; index < partitionCount(); ++index) {
        Partition& partition = m_partitions[index];
        if (sendableBytes(index) == 0) {
            continue;
        }
        if (partition.leader >= 0) {
            byLeader[partition.leader].push_back(index);
            continue;
        }
        if (partition.queue->isEmpty()) {
            partition.queue->release();
        }
        if (m_isTopicListed) {
            refuse(index, error_code::kLeaderNotAvailable, "the partition has no leader");
        } else {
            refuse(index, error_code::kUnknownTopicOrPartition, "the metadata no longer lists the topic");
        }
    }
    for (auto& [broker, partitions] : byLeader) {
        sendTo(broker, std::move(partitions));
    }
}

void ProduceSender::sendTo(std::int32_t brokerId, std::vector<std::int32_t> partitions) {
    Broker& broker = m_brokers[brokerId];
    std::size_t waiting = 0;
    for (const std::int32_t index : partitions) {
        waiting += sendableBytes(index);
    }
    if (!broker.requests.empty() && waiting < kMinPipelinedBytes) {
        return;
    }
    std::ranges::rotate(partitions, std::ranges::lower_bound(partitions, broker.nextPartition));
    std::vector<PartitionBatch> batches;
    std::size_t requestBytes = 0;
    const auto send = [&] {
        std::vector<std::int32_t> indexes;
        std::ranges::transform(batches, std::back_inserter(indexes), &PartitionBatch::partition);
        const int ahead = static_cast<int>(broker.requests.size());
        broker.requests.push_back({std::move(indexes), sendProduce(m_workbench, m_options, m_topic, brokerId,
                                                                   std::exchange(batches, {}), ahead)});
        requestBytes = 0;
    };
    for (const std::int32_t index : partitions) {
        if (!batches.empty() && requestBytes + sendableBytes(index) + BatchHeader::kSize > m_options.maxRequestBytes) {
            send();
        }
        if (!broker.hasRoom()) {
            broker.nextPartition = index;
            return;
        }
        Partition& partition = m_partitions[index];
        PartitionQueue& queue = *partition.queue;
        if (queue.isEmpty()) {
            queue.release();
        }
        ByteBuffer bytes = partition.state == State::InFlight ? queue.addFollower(m_options.compression)
                                                              : queue.batch(m_options.compression);
        // The broker would close the connection without a response, and drop the batches behind this one too.
        if (bytes.size() > m_maxBatchBytes) {
            refuse(index, kMessageTooLarge, fmt::format("max.message.bytes is {}", m_maxBatchBytes));
            continue;
        }
        requestBytes += bytes.size() + kPartitionEntryBytes;
        batches.push_back({index, std::move(bytes)});
        partition.state = State::InFlight;
        partition.sentTo = brokerId;
    }
    if (!batches.empty()) {
        send();
    }
}

// Treats the batch as the broker would, without sending it.
void ProduceSender::refuse(std::int32_t partition, std::int16_t errorCode, const std::string& reason) {
    complete({.partition = partition, .errorCode = errorCode, .errorMessage = "not sent, since " + reason}, false);
}

ProduceStep ProduceSender::complete(ProducedBatch result, bool wasSent) {
    Partition& partition = m_partitions[result.partition];
    const std::size_t bytesBefore = partition.queue->bytes();
    const ProduceStep step = partition.queue->complete(result, wasSent);
    m_bufferedBytes -= bytesBefore - partition.queue->bytes();
    m_mayHaveReady = true;
    partition.state = State::Ready;
    if (step == ProduceStep::Report) {
        m_hasFailed = m_hasFailed || !result.isWritten();
        m_onBatch(result);
    } else if (step != ProduceStep::Resend) {
        partition.state = State::BackingOff;
        if (!m_backoff) {
            m_backoff.emplace(kProducerBackoff);
        }
    }
    return step;
}

}  // namespace brokerscope
