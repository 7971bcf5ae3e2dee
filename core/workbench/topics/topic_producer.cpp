#include "core/workbench/topics/topic_producer.h"

#include "core/topology/detail/cluster_identity.h"
#include "core/workbench/topics/detail/partition_queue.h"

#include <QRandomGenerator>

namespace brokerscope {
namespace {

// Half of the brokers' default max.message.bytes. A larger record gets a batch of its own.
constexpr std::size_t kMaxUnsentBytes = 524'288;
constexpr std::int16_t kMessageTooLarge = 10;

bool mayFailOver(Workbench& workbench) {
    const auto& cluster = workbench.settings().identity;
    if (cluster == nullptr || cluster->problems().empty()) {
        return true;
    }
    workbench.brokerVersions();  // tries the other addresses, for the next call
    return !cluster->isEveryBrokerUnusable();
}

}  // namespace

TopicProducer::TopicProducer(Workbench& workbench, const TopicInfo& topic, ProduceOptions options,
                             std::function<void(const ProducedBatch&)> onBatch)
    : m_workbench(workbench)
    , m_topic(topic.name)
    , m_partitionCount(static_cast<std::int32_t>(topic.partitions.size()))
    , m_options(std::move(options))
    , m_onBatch(std::move(onBatch))
    , m_stickyPartition(QRandomGenerator::global()->bounded(m_partitionCount)) {}

void TopicProducer::start() {
    m_identity = std::make_shared<const ProducerIdentity>(requestProducerId(m_workbench, m_options));
    // Without responses, a batch that is too large would be lost unnoticed.
    if (m_options.acks == 0) {
        m_maxBatchBytes = requestMaxMessageBytes(m_workbench, m_options, m_topic).value_or(m_maxBatchBytes);
    }
}

bool TopicProducer::add(NewRecord record) {
    return addLine(std::move(record), std::nullopt, 0);
}

bool TopicProducer::addLine(NewRecord record, std::optional<std::int32_t> partition, std::uint64_t line) {
    const std::size_t size = record.maxSize();
    if (!m_hasFailed && m_pendingBytes + size > kMaxUnsentBytes && finishSending()) {
        release();
    }
    if (m_hasFailed) {
        return false;
    }
    if (m_identity == nullptr) {
        start();
    }
    m_pendingBytes += size;
    const std::int32_t byKey = record.key ? partitionOfKey(*record.key, m_partitionCount) : m_stickyPartition;
    const std::int32_t index = partition.value_or(m_options.partition.value_or(byKey));
    auto& queue = m_queues[index];
    if (queue == nullptr) {
        queue = std::make_shared<PartitionQueue>(*m_identity, m_maxBatchBytes, m_workbench.settings().timeout);
    }
    queue->add(std::move(record), line);
    return true;
}

bool TopicProducer::flush() {
    finishSending();
    release();
    return finishSending();
}

void TopicProducer::release() {
    m_stickyPartition = (m_stickyPartition + (m_pendingBytes == 0 ? 0 : 1)) % m_partitionCount;
    m_pendingBytes = 0;
    for (const auto& [partition, queue] : m_queues) {
        queue->release();
    }
    sendPending();
}

bool TopicProducer::finishSending() {
    takeResults();
    while (std::ranges::any_of(m_queues, [](const auto& entry) { return !entry.second->isEmpty(); })) {
        sendPending();
        takeResults();
    }
    return !m_hasFailed;
}

void TopicProducer::sendPending() {
    for (const auto& [partition, queue] : m_queues) {
        if (queue->isEmpty()) {
            continue;
        }
        const ByteBuffer bytes = queue->batch(m_options.compression);
        if (bytes.size() <= m_maxBatchBytes) {
            m_sending.emplace(partition, sendProduce(m_workbench, m_options, m_topic, partition, bytes));
            continue;
        }
        // The broker would close the connection without a response, and drop the batches behind this one too.
        ProducedBatch refused{.partition = partition, .errorCode = kMessageTooLarge};
        refused.errorMessage = "not sent, since max.message.bytes is " + std::to_string(m_maxBatchBytes);
        if (queue->complete(refused, false) == ProduceStep::Report) {
            m_hasFailed = true;
            m_onBatch(refused);
        }
    }
}

void TopicProducer::takeResults() {
    bool needsBackoff = false;
    for (const auto& [partition, future] : std::exchange(m_sending, {})) {
        PartitionQueue& queue = *m_queues.at(partition);
        const Result<SendResult> sent = future.result();
        ProducedBatch batch = produceResult(sent, partition);
        if (!sent && !mayFailOver(m_workbench)) {
            queue.stopRetrying();
        }
        const ProduceStep step = queue.complete(batch, sent.has_value());
        if (step == ProduceStep::Report) {
            m_hasFailed = m_hasFailed || !batch.isWritten();
            m_onBatch(batch);
        } else if (step == ProduceStep::RenewProducerId) {
            queue.setIdentity(requestProducerId(m_workbench, m_options));
        }
        needsBackoff = needsBackoff || step == ProduceStep::Retry || step == ProduceStep::RenewProducerId;
    }
    if (needsBackoff) {
        backOffAndRefresh(m_workbench);
    }
}

}  // namespace brokerscope
