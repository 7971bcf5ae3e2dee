#include "core/workbench/topics/topic_producer.h"

#include "core/base/base64.h"
#include "core/schema/api_keys.h"
#include "core/schema/error_codes.h"
#include "core/topology/node_values.h"
#include "core/value/json_text.h"

#include <QDeadlineTimer>
#include <QRandomGenerator>

#include <fmt/format.h>

namespace brokerscope {
namespace {

// Half of the brokers' default max.message.bytes. A larger record gets a batch of its own.
constexpr std::size_t kMaxUnsentBytes = 524'288;
constexpr unsigned long kLeaderRetryMs = 200;

bool isLeaderError(std::int16_t code) {
    return code == error_code::kNotLeaderOrFollower || code == error_code::kLeaderNotAvailable ||
           code == error_code::kUnknownTopicOrPartition;
}

void readProduceResult(const Result<SendResult>& sent, ProducedBatch& batch) {
    if (!sent) {
        batch.failure = sent.error();
        return;
    }
    if (const auto failed = failureOf(*sent->exchange)) {
        batch.failure = failed->error;
        return;
    }
    if (sent->exchange->noResponseByDesign) {
        return;
    }
    const auto partition = bodyOf(sent->response).find("responses[0].partitionResponses[0]");
    if (!partition) {
        batch.failure = {MessageId::Other, {"the Produce response does not list the partition"}, std::nullopt, {}};
        return;
    }
    batch.errorCode = static_cast<std::int16_t>(integerField(*partition, "errorCode", 0));
    batch.errorMessage = textField(*partition, "errorMessage").value_or("");
    batch.baseOffset = integerField(*partition, "baseOffset", -1);
}

}  // namespace

TopicProducer::TopicProducer(Workbench& workbench, const TopicInfo& topic, ProduceOptions options,
                             std::function<void(const ProducedBatch&)> onBatch)
    : m_workbench(workbench)
    , m_topic(topic.name)
    , m_partitionCount(static_cast<std::int32_t>(topic.partitions.size()))
    , m_options(options)
    , m_onBatch(std::move(onBatch))
    , m_stickyPartition(QRandomGenerator::global()->bounded(m_partitionCount)) {}

bool TopicProducer::add(NewRecord record) {
    if (m_hasFailed || (m_pendingBytes + record.maxSize() > kMaxUnsentBytes && !flush())) {
        return false;
    }
    m_pendingBytes += record.maxSize();
    const std::int32_t byKey = record.key ? partitionOfKey(*record.key, m_partitionCount) : m_stickyPartition;
    m_pending[m_options.partition.value_or(byKey)].push_back(std::move(record));
    return true;
}

bool TopicProducer::flush() {
    m_stickyPartition = (m_stickyPartition + (m_pending.empty() ? 0 : 1)) % m_partitionCount;
    const QDeadlineTimer deadline(m_workbench.settings().timeout);
    while (!m_pending.empty()) {
        sendPending(!deadline.hasExpired() && !m_hasFailed);
        if (!m_pending.empty()) {
            QThread::msleep(kLeaderRetryMs);
            m_workbench.refresh().waitForFinished();
        }
    }
    m_pendingBytes = 0;
    return !m_hasFailed;
}

SendRequest TopicProducer::requestFor(std::int32_t partition) const {
    std::string name;
    appendJsonString(name, m_topic);
    SendRequest request;
    request.apiKey = api_key::kProduce;
    request.body = JsonBody{fmt::format(
        R"({{"acks":{},"timeoutMs":{},"topicData":[{{"name":{},"partitionData":[{{"index":{},"records":"{}"}}]}}]}})",
        m_options.acks, std::min<std::int64_t>(m_workbench.settings().timeout.count(), INT32_MAX), name, partition,
        toBase64(batchOfRecords(m_pending.at(partition), m_options.compression)))};
    return request;
}

void TopicProducer::sendPending(bool mayRetry) {
    std::map<std::int32_t, QFuture<Result<SendResult>>> sending;
    for (const auto& [partition, records] : m_pending) {
        sending.emplace(partition, m_workbench.send(requestFor(partition)));
    }
    for (const auto& [partition, future] : sending) {
        const Result<SendResult> sent = future.result();
        ProducedBatch batch{partition, m_pending.at(partition).size()};
        readProduceResult(sent, batch);
        // An error of send() means that nothing went out: no leader is known, or it cannot be reached.
        if (!mayRetry || (sent && !isLeaderError(batch.errorCode))) {
            m_pending.erase(partition);
            m_hasFailed = m_hasFailed || !batch.isWritten();
            m_onBatch(batch);
        }
    }
}

}  // namespace brokerscope
