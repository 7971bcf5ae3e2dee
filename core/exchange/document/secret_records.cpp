#include "core/exchange/document/secret_records.h"

#include "core/payloads/payload_framing.h"
#include "core/records/masked_batch.h"
#include "core/records/record_reader.h"
#include "core/records/record_trees.h"
#include "core/value/overlay_values.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool hasSecretField(const TopicRecordReader& topics, const InternalTopicFacts& topic, RecordReader& reader,
                    const BatchEntry& entry, const Limits& limits) {
    if (entry.kind == EntryKind::Partial || !reader.open(entry)) {
        return true;
    }
    while (!reader.header().isControl() && reader.next()) {
        const RecordView& view = reader.record();
        const TopicRecord record = topics.read(topic, view.key, view.value);
        if (!secretSpans(record.key, view.key, false, limits).empty() ||
            !secretSpans(record.value, view.value, topics.mayHideSecrets(record), limits).empty()) {
            return true;
        }
    }
    return std::ranges::count(reader.takeRemarks(), Severity::Error, &Diagnostic::severity) > 0;
}

bool hasConnectSecretRecord(RecordReader& reader, const BatchEntry& entry, CompressedSearch search) {
    if (mayHoldConnectSecret(entry.bytes)) {
        return true;
    }
    if (entry.kind == EntryKind::Batch) {
        const BatchHeader header = BatchHeader::read(entry.bytes);
        if (header.compression() == CompressionType::None ||
            (search == CompressedSearch::SingleRecords && header.recordsCount > 1)) {
            return false;
        }
    }
    for (const bool isOpen = reader.open(entry); isOpen && reader.next();) {
        if (isConnectSecret(reader.record())) {
            return true;
        }
    }
    return false;
}

}  // namespace

std::vector<ByteSpan> secretSpans(const TopicRecordPart& part, const NullableBytes& content, bool isHidden,
                                  const Limits& limits) {
    if (content.isNull) {
        return {};
    }
    const ByteSpan fields{BufferId::Main, part.fieldsAt, content.bytes.size() - part.fieldsAt};
    if (isHidden) {
        return {fields};
    }
    if (part.layout == nullptr || !mayHoldSecrets(*part.layout->spec)) {
        return {};
    }
    const auto bytes = std::make_shared<const ByteBuffer>(content.bytes.begin(), content.bytes.end());
    const auto tree = decodeWithin(part.layout, bytes, fields, limits);
    if (tree->unread > 0 || tree->hasErrors()) {
        return {fields};
    }
    return hiddenSpans(NodeRef::root(tree));
}

std::vector<BatchEntry> batchesWithSecrets(const SchemaRegistry& registry, const TopicRecordReader& topics,
                                           const NodeRef& records, CompressedSearch search, const Limits& limits) {
    std::vector<BatchEntry> found;
    if (records.content().empty()) {
        return found;
    }
    const InternalTopicFacts* topic = topicOfRecords(registry, topics, records, {});
    const bool hasSecretFields = topic != nullptr && recordsMayHoldSecrets(registry, *topic);
    RecordReader reader(limits);
    BatchIterator entries(records.content());
    for (BatchEntry entry; entries.next(entry);) {
        if (maskedBatchNote(entry.bytes, 0)) {
            continue;
        }
        if (hasSecretFields ? hasSecretField(topics, *topic, reader, entry, limits)
                            : hasConnectSecretRecord(reader, entry, search)) {
            found.push_back(entry);
        }
    }
    return found;
}

}  // namespace brokerscope
