#include "core/workbench/produce/topic_producer.h"

#include "core/workbench/await_result.h"
#include "core/workbench/produce/produce_sender.h"

#include <QRandomGenerator>
#include <QThread>

namespace brokerscope {
namespace {

// Half of the brokers' default max.message.bytes. A larger record gets a batch of its own.
constexpr std::size_t kMaxWaitingBytes = 524'288;
// A broker's work grows with the number of batches, so thousands of partitions need room to fill theirs. Half of it is
// in flight while the other half is collected.
constexpr std::size_t kMaxBufferedBytes = 8'388'608;
// How long a record waits for the partition count that its key is hashed with.
constexpr std::chrono::milliseconds kMaxMetadataWait{2000};
// The pause between two polls grows with the time already waited.
constexpr std::chrono::microseconds kMinPollPause{100};
constexpr std::chrono::microseconds kMaxPollPause{5000};
constexpr int kWaitedPerPause = 16;

}  // namespace

TopicProducer::TopicProducer(Workbench& workbench, const TopicInfo& topic, ProduceOptions options,
                             std::function<void(const ProducedBatch&)> onBatch)
    : m_options(std::move(options))
    , m_sender(std::make_shared<ProduceSender>(workbench, topic, m_options, std::move(onBatch)))
    , m_stickyPartition(QRandomGenerator::global()->bounded(partitionCount())) {}

std::int32_t TopicProducer::partitionCount() const {
    return m_sender->partitionCount();
}

void TopicProducer::setThrottleHandler(ThrottleHandler handler) {
    m_sender->setThrottleHandler(std::move(handler));
}

bool TopicProducer::hasPartition(std::int32_t partition) {
    if (partition >= partitionCount()) {
        m_sender->refreshMetadata(kMaxMetadataWait);
    }
    return partition >= 0 && partition < partitionCount();
}

bool TopicProducer::add(NewRecord record, std::optional<std::int32_t> partition, std::uint64_t line) {
    m_sender->start();
    // The clock is read once per poll, not once per record.
    if (m_bytesSincePoll == 0 && m_sender->isMetadataStale()) {
        m_sender->refreshMetadata(kMaxMetadataWait);
    }
    if (!partition) {
        partition = m_options.partition;
    }
    const std::size_t size = record.maxSize();
    std::int32_t index = partition ? *partition : choosePartition(record);
    const auto isRefused = [this] { return m_sender->hasFailed() || m_options.cancel.isCancelled(); };
    const auto hasRoom = [&] {
        const auto fits = [size](std::size_t used, std::size_t max) { return used == 0 || used + size <= max; };
        return fits(m_sender->waitingBytes(index), kMaxWaitingBytes) &&
               fits(m_sender->bufferedBytes(), kMaxBufferedBytes);
    };
    if (!hasRoom() || m_bytesSincePoll >= kMaxBufferedBytes / 2) {
        pollUntil([&] { return isRefused() || hasRoom(); });
        if (!partition && !record.key) {
            index = choosePartition(record);
        }
    }
    if (isRefused()) {
        return false;
    }
    m_bytesSincePoll += size;
    m_sender->add(std::move(record), index, line);
    return true;
}

std::int32_t TopicProducer::choosePartition(const NewRecord& record) {
    const std::int32_t count = partitionCount();
    if (const auto ofKey = m_options.partitioner.partitionOf(record.key, count)) {
        return *ofKey;
    }
    if (m_sender->waitingBytes(m_stickyPartition) > 0 && m_sender->isAvailable(m_stickyPartition)) {
        return m_stickyPartition;
    }
    // Without an available partition it stays, and the records wait for a leader.
    for (std::int32_t step = 1; step <= count; ++step) {
        if (const std::int32_t next = (m_stickyPartition + step) % count; m_sender->isAvailable(next)) {
            m_stickyPartition = next;
            break;
        }
    }
    return m_stickyPartition;
}

bool TopicProducer::flush() {
    return flushUntil([] { return false; });
}

bool TopicProducer::flushUntil(const std::function<bool()>& hasInput) {
    pollUntil([&] { return m_sender->bufferedBytes() == 0 || (!m_options.cancel.isCancelled() && hasInput()); });
    return !m_sender->hasFailed();
}

void TopicProducer::pollUntil(const std::function<bool()>& isDone) {
    using Clock = std::chrono::steady_clock;
    m_bytesSincePoll = 0;
    const Clock::time_point began = Clock::now();
    std::optional<QDeadlineTimer> grace;
    for (m_sender->poll(); !isDone(); m_sender->poll()) {
        if (m_options.cancel.isCancelled() && !grace) {
            grace.emplace(kWriteGracePeriod);
        }
        if (grace && grace->hasExpired()) {
            m_sender->abandon({MessageId::Cancelled, {}, std::nullopt, {}});
            return;
        }
        const auto waited = std::chrono::duration_cast<std::chrono::microseconds>(Clock::now() - began);
        QThread::usleep(std::clamp(waited / kWaitedPerPause, kMinPollPause, kMaxPollPause).count());
    }
}

}  // namespace brokerscope
