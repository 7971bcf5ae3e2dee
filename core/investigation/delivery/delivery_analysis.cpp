#include "core/investigation/delivery/delivery_analysis.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/experiment.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/investigation/findings/evidence_key.h"
#include "core/schema/definitions/api_keys.h"
#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxLedgers = 20'000;
constexpr std::size_t kMaxDeliveryRows = 5'000;
constexpr std::size_t kMaxLedgerEntries = 100'000;
constexpr std::size_t kLedgerCheckInterval = 10'000;
constexpr std::int64_t kMaxLedgerOffset = INT64_MAX / 2;  // sums must not overflow
// A timestamp outside these ages is an event time, or comes from a clock that is off.
constexpr double kMinRecordAgeMs = -50;
constexpr double kMaxRecordAgeMs = 300'000;  // the longest default delivery timeout

bool hasNoteWithCode(const Exchange& exchange, std::string_view code) {
    return std::ranges::any_of(exchange.notes, [code](const Diagnostic& note) { return messageCode(note.id) == code; });
}

void addStageTime(DeliveryStage& stage, double ms, const BatchAttempt& batch, std::uint64_t fetch) {
    ms = std::max(0.0, ms);
    stage.sumMs += ms * batch.sequence.count;
    stage.records += static_cast<std::uint64_t>(batch.sequence.count);
    if (ms > stage.maxMs) {
        stage.maxMs = ms;
        stage.slowest = {evidenceOfKey(batch.number).exchange, evidenceOfKey(fetch).exchange};
    }
}

void addProducerTimes(DeliveryRow& row, const BatchAttempt& batch, std::int64_t writtenMs, std::uint64_t fetch) {
    if (batch.meanAgeMs) {
        addStageTime(row.stages[DeliveryRow::Producer], *batch.meanAgeMs, batch, fetch);
    }
    addStageTime(row.stages[DeliveryRow::Write], static_cast<double>(writtenMs - batch.sentMs), batch, fetch);
}

std::optional<double> meanRecordAgeMs(const BatchContent& content, std::int64_t sentMs) {
    double sum = 0;
    for (const BatchContent::Record& record : content.records) {
        const double age = static_cast<double>(sentMs) - static_cast<double>(record.timestamp);
        if (age < kMinRecordAgeMs || age > kMaxRecordAgeMs) {
            return std::nullopt;
        }
        sum += age;
    }
    return sum / static_cast<double>(content.records.size());
}

// `response` is that of its partition; invalid: there is none.
void setBatchOutcome(BatchAttempt& batch, const NodeRef& response) {
    batch.hasResponse = response.isValid();
    batch.errorCode = static_cast<std::int16_t>(integerField(response, "errorCode", 0));
    batch.outcome = batch.hasResponse ? outcomeOfProduceError(batch.errorCode) : BatchAttempt::Outcome::Unconfirmed;
    const ErrorCodeInfo* error = SchemaRegistry::embedded().errorCode(batch.errorCode);
    batch.isRetriable =
        batch.errorCode == 0 || error == nullptr || error->retriable || isSequenceError(batch.errorCode);
    const std::int64_t offset = integerField(response, "baseOffset", -1);
    batch.offset = batch.errorCode == 0 && offset >= 0 && offset < kMaxLedgerOffset ? offset : -1;
}

}  // namespace

bool isBrokerSideProduce(const Exchange& exchange) {
    return exchange.internal && exchange.apiKey == api_key::kProduce && hasNoteWithCode(exchange, "PROXY_BROKER_SIDE");
}

void DeliveryAnalysis::observe(const ObservedExchange& seen) {
    const std::int16_t api = seen.exchange.apiKey.value_or(-1);
    if (api == api_key::kProduce && !isRebuilt(seen.exchange)) {
        observeProduce(seen);
    } else if ((api == api_key::kFetch || api == api_key::kShareFetch) && seen.request.isValid() &&
               seen.response.isValid()) {
        observeFetch(seen);
    } else if (api == api_key::kMetadata && seen.response.isValid()) {
        m_logs.observeMetadata(seen);
    }
}

PartitionLedger* DeliveryAnalysis::ledgerOf(const PartitionKey& key) {
    return m_ledgers.size() < kMaxLedgers || m_ledgers.contains(key)
               ? &m_ledgers.try_emplace(key, m_retries[key.log]).first->second
               : nullptr;
}

void DeliveryAnalysis::observeProduce(const ObservedExchange& seen) {
    const Exchange& exchange = seen.exchange;
    std::map<std::pair<std::string, std::int32_t>, NodeRef> responses;
    for (const NodeRef& topic : elementsField(seen.response, "responses")) {
        const std::string name = seen.topicOf(topic).value_or("");
        for (const NodeRef& partition : elementsField(topic, "partitionResponses")) {
            responses[{name, static_cast<std::int32_t>(integerField(partition, "index", -1))}] = partition;
        }
    }
    // The libraries that name themselves in ApiVersions keep the timestamps of a retry.
    BatchAttempt batch{.number = seen.number,
                       .brokerHash = std::hash<std::string>()(exchange.broker.host) + exchange.broker.port,
                       .connection = exchange.connection,
                       .correlationId = exchange.correlationId.value_or(0),
                       .sentMs = seen.sentMs,
                       .doneMs = seen.doneMs,
                       .mayRestamp = exchange.clientSoftware == nullptr,
                       .isAltered = hasNoteWithCode(exchange, "PROXY_ALTERED"),
                       .isExperiment = isExperiment(exchange)};
    for (const NodeRef& topic : elementsField(seen.request, "topicData")) {
        PartitionKey key{seen.topicOf(topic).value_or("")};
        batch.topicId = uuidField(topic, "topicId");
        key.log = m_logs.numberOf(exchange, key.topic, batch.topicId);
        batch.topicIndex = static_cast<std::uint32_t>(topic.elementIndex());
        for (const NodeRef& partition : elementsField(topic, "partitionData")) {
            key.partition = static_cast<std::int32_t>(integerField(partition, "index", -1));
            batch.partitionIndex = static_cast<std::uint32_t>(partition.elementIndex());
            setBatchOutcome(batch, responses[{key.topic, key.partition}]);
            // From Produce v3 on there is one batch per partition.
            if (BatchEntry entry; BatchIterator(bytesField(partition, "records")).next(entry)) {
                observeBatch(seen, key, batch, entry);
            }
        }
    }
}

void DeliveryAnalysis::observeBatch(const ObservedExchange& seen, const PartitionKey& key, BatchAttempt batch,
                                    const BatchEntry& entry) {
    const std::pair producer(key.topic, seen.clientId.value_or(""));
    PartitionLedger* ledger = ledgerOf(key);
    const bool hasRoom = ledger != nullptr && (m_producers.size() < kMaxDeliveryRows || m_producers.contains(producer));
    if (!hasRoom || entry.kind != EntryKind::Batch || !readBatchContent(*m_reader, entry, m_content)) {
        ++m_settled.skippedBatches;
        return;
    }
    const BatchHeader& header = m_reader->header();
    batch.serial = ++m_serial;
    batch.partition = key.partition;
    batch.maxTimestamp = header.maxTimestamp;
    batch.sequence = {header.producerId, header.producerEpoch, header.baseSequence, header.recordsCount};
    batch.crc = header.crc;
    batch.contentHash = m_content.hash;
    batch.isTransactional = header.isTransactional();
    batch.meanAgeMs = meanRecordAgeMs(m_content, batch.sentMs);
    if (seen.exchange.internal) {
        ledger->addBrokerSide(batch);
        return;
    }
    batch.producer = m_producers.try_emplace(producer, m_producers.size()).first->second;
    if (batch.producer == m_settled.rows.size()) {
        m_settled.rows.push_back({producer.first, producer.second});
    }
    DeliveryRow& row = m_settled.rows[batch.producer];
    row.acks = integerField(seen.request, "acks", -1);
    if (isCounted(batch)) {
        m_countedProducers.insert(batch.producer);
    }
    if (row.acks != 0) {
        addBatch(*ledger, std::make_shared<BatchAttempt>(batch));
    } else if (isCounted(batch)) {
        row.unknown.proven += m_content.records.size();
        for (DeliveryCount* open : {&row.lost, &row.duplicated, &row.reordered}) {
            open->possible += m_content.records.size();
        }
    }
}

bool DeliveryAnalysis::isCounted(const BatchAttempt& batch) const {
    return m_tallies.period().overlaps(batch.sentMs, batch.sentMs);
}

void DeliveryAnalysis::addBatch(PartitionLedger& ledger, const SharedBatch& batch) {
    DeliveryRow& row = m_settled.rows[batch->producer];
    const PartitionLedger::Added added = ledger.addProduced(batch, m_content);
    const bool isAcknowledged = batch->outcome == BatchAttempt::Outcome::Acknowledged;
    if (isAcknowledged && !added.isRepeatedAck && isCounted(*batch)) {
        row.acknowledged += m_content.records.size();
        addProducerTimes(row, *batch, batch->doneMs, 0);
        if (batch->meanAgeMs) {
            addStageTime(row.oldestRecord, static_cast<double>(batch->sentMs - m_content.records.front().timestamp),
                         *batch, 0);
        }
    }
    for (const BatchDelivery& delivery : added.deliveries) {
        measure(*batch, delivery);
    }
    if (const SharedBatch& first = added.retried;
        first != nullptr && !batch->isExperiment && (!batch->isIdempotent() || batch->hasSequenceOf(*first))) {
        const std::string_view plainCode =
            added.isHarmless ? "RETRY_WITHOUT_IDEMPOTENCE/harmless" : "RETRY_WITHOUT_IDEMPOTENCE";
        m_tallies.hit(batch->isIdempotent() ? "DUPLICATE_BATCH" : plainCode, {row.producer, {}, row.topic},
                      {.timeMs = batch->sentMs,
                       .evidence = {first->number, batch->number},
                       .fields = {first->field(), batch->field()}});
    }
    limitMemory(isAcknowledged ? 1 : m_content.records.size());
}

void DeliveryAnalysis::observeFetch(const ObservedExchange& seen) {
    // A follower reads beyond the high watermark, which proves nothing.
    if (integerField(seen.request.findField("replicaState").value_or(seen.request), "replicaId", -1) >= 0) {
        return;
    }
    BatchDelivery delivery{seen.clientId.value_or(""),
                           seen.number,
                           seen.sentMs,
                           seen.doneMs,
                           integerField(seen.request, "minBytes", -1),
                           integerField(seen.request, "maxWaitMs", -1),
                           integerField(seen.request, "isolationLevel", 0) == 1};
    // Brokerscope looks at single records without waiting, such as for the age of a lag. That is no consumer.
    const auto& software = seen.exchange.clientSoftware;
    delivery.isProbe = delivery.maxWaitMs == 0 && software != nullptr && software->starts_with("brokerscope ");
    for (const NodeRef& topic : elementsField(seen.response, "responses")) {
        const std::string name = seen.topicOf(topic).value_or("");
        const Uuid id = hasNoteWithCode(seen.exchange, "PROXY_ALTERED") ? Uuid() : uuidField(topic, "topicId");
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            const ByteView set = bytesField(partition, "records");
            if (set.empty()) {
                continue;
            }
            if (PartitionLedger* ledger =
                    ledgerOf({name, m_logs.numberOf(seen.exchange, name, id),
                              static_cast<std::int32_t>(integerField(partition, "partitionIndex", -1))})) {
                observeFetched(*ledger, set, id, delivery);
            }
        }
    }
}

void DeliveryAnalysis::observeFetched(PartitionLedger& ledger, ByteView set, const Uuid& topicId,
                                      const BatchDelivery& delivery) {
    BatchIterator entries(set);
    for (BatchEntry entry; entries.next(entry) && entry.kind == EntryKind::Batch;) {
        const BatchHeader header = BatchHeader::read(entry.bytes);
        if (entry.offset < 0 || entry.offset > kMaxLedgerOffset || header.lastOffsetDelta < 0 ||
            header.lastOffsetDelta == INT32_MAX) {
            return;
        }
        FetchedBatch fetched{delivery.number, entry.offset, header.lastOffsetDelta + 1, header.crc, topicId};
        fetched.maxTimestamp = header.maxTimestamp;
        fetched.hasAppendTime = header.timestampType() == TimestampType::LogAppendTime;
        if (header.recordsCount == fetched.count && ledger.needsContent(fetched) &&
            readBatchContent(*m_reader, entry, m_content)) {
            fetched.contentHash = m_content.hash;
        }
        if (!delivery.isProbe && ledger.advanceConsumer(delivery.consumer, entry.offset)) {
            fetched.deliveries = {delivery};
        }
        if (const SharedBatch batch = ledger.addFetched(fetched); batch != nullptr && !fetched.deliveries.empty()) {
            measure(*batch, delivery);
        }
        limitMemory(1);
    }
}

void DeliveryAnalysis::measure(const BatchAttempt& batch, const BatchDelivery& delivery) {
    if (!isCounted(batch)) {
        return;
    }
    const std::pair key(batch.producer, delivery.consumer);
    if (m_consumers.size() >= kMaxDeliveryRows && !m_consumers.contains(key)) {
        ++m_settled.skippedBatches;
        return;
    }
    DeliveryRow& row = m_consumers[key];
    // The consumer may have a record before its producer has the response.
    const std::int64_t writtenMs = std::min(batch.doneMs, delivery.doneMs);
    addProducerTimes(row, batch, writtenMs, delivery.number);
    addStageTime(row.stages[DeliveryRow::NoFetch], static_cast<double>(delivery.sentMs - writtenMs), batch,
                 delivery.number);
    addStageTime(row.stages[DeliveryRow::FetchHeld],
                 static_cast<double>(delivery.doneMs - std::max(delivery.sentMs, writtenMs)), batch, delivery.number);
    row.fetchMinBytes = delivery.minBytes;
    row.fetchMaxWaitMs = delivery.maxWaitMs;
    row.readsCommitted = delivery.readsCommitted;
}

void DeliveryAnalysis::count(const BatchVerdict& verdict, DeliveryReport& report) const {
    if (isCounted(*verdict.batch)) {
        countVerdict(verdict, report);
    }
}

void DeliveryAnalysis::limitMemory(std::size_t added) {
    m_addedSinceCheck += added;
    if (m_addedSinceCheck < kLedgerCheckInterval) {
        return;
    }
    m_addedSinceCheck = 0;
    std::size_t total = 0;
    for (const auto& [key, ledger] : m_ledgers) {
        total += ledger.size();
    }
    for (auto& [key, ledger] : m_ledgers) {
        if (total > kMaxLedgerEntries && ledger.size() > kMaxLedgerEntries / 2 / m_ledgers.size()) {
            for (const BatchVerdict& verdict : ledger.trim()) {
                count(verdict, m_settled);
                tallyVerdict(verdict, m_settled.rows[verdict.batch->producer], m_tallies);
            }
        }
    }
}

void DeliveryAnalysis::tally(FindingTallies& tallies) const {
    std::multimap<std::uint64_t, BatchVerdict> inOrder;
    for (const auto& [key, ledger] : m_ledgers) {
        for (const BatchVerdict& verdict : ledger.verdicts()) {
            inOrder.emplace(verdict.batch->serial, verdict);
        }
    }
    for (const auto& [serial, one] : inOrder) {
        tallyVerdict(one, m_settled.rows[one.batch->producer], tallies);
    }
}

DeliveryReport DeliveryAnalysis::report() const {
    DeliveryReport report = m_settled;
    for (const auto& [key, ledger] : m_ledgers) {
        for (const BatchVerdict& verdict : ledger.verdicts()) {
            count(verdict, report);
        }
    }
    const std::vector<DeliveryRow> producers = std::exchange(report.rows, {});
    for (const auto& [name, index] : m_producers) {
        auto consumer = m_consumers.lower_bound({index, ""});
        const auto end = m_consumers.lower_bound({index + 1, ""});
        if (consumer == end && m_countedProducers.contains(index)) {
            report.rows.push_back(producers[index]);
        }
        for (; consumer != end; ++consumer) {
            DeliveryRow& row = report.rows.emplace_back(producers[index]);
            row.consumer = consumer->first.second;
            row.stages = consumer->second.stages;
            row.fetchMinBytes = consumer->second.fetchMinBytes;
            row.fetchMaxWaitMs = consumer->second.fetchMaxWaitMs;
            row.readsCommitted = consumer->second.readsCommitted;
        }
    }
    // If most timestamps are implausible, the others are no better.
    for (DeliveryRow& row : report.rows) {
        if (2 * row.stages[DeliveryRow::Producer].records < row.stages[DeliveryRow::Write].records) {
            row.stages[DeliveryRow::Producer] = {};
        }
    }
    return report;
}

}  // namespace brokerscope
