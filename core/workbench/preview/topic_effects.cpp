#include "core/workbench/preview/topic_effects.h"
#include "core/base/strings/counted.h"
#include "core/base/strings/text_scan.h"
#include "core/payloads/payload_framing.h"
#include "core/records/record_reader.h"

#include "core/workbench/preview/written_records.h"
#include <fmt/ranges.h>
#include <map>
#include <set>

namespace brokerscope {
namespace {

struct PreviewedLog {
    std::int64_t start = 0;
    std::int64_t end = 0;
};

// The current metadata of the topics that a request names.
class PreviewedTopics {
public:
    PreviewedTopics(PreviewBuilder& out, const std::vector<std::string>& names) : m_out(out) {
        auto topics = out.topics(names);
        for (std::size_t i = 0; i < names.size(); ++i) {
            if (isMissingTopic(topics[i])) {
                m_missing.insert(names[i]);
            } else if (out.isReadable(topics[i], "topic " + names[i])) {
                m_topics.emplace(names[i], std::move(*topics[i]));
            }
        }
    }

    const TopicInfo* find(const std::string& name) const {
        const auto found = m_topics.find(name);
        return found != m_topics.end() ? &found->second : nullptr;
    }

    const PartitionInfo* partition(const PartitionEntry& entry) const {
        const TopicInfo* topic = find(entry.topic);
        if (topic == nullptr) {
            return nullptr;
        }
        const auto found = std::ranges::lower_bound(topic->partitions, entry.partition, {}, &PartitionInfo::index);
        return found != topic->partitions.end() && found->index == entry.partition ? &*found : nullptr;
    }

    bool isMissing(const std::string& name) const { return m_missing.contains(name); }

    bool warnIfMissing(const std::string& name) const {
        return isMissing(name) && m_out.isRejected(fmt::format("Topic {} does not exist.", name));
    }

    bool warnIfMissing(const PartitionEntry& entry) const {
        if (find(entry.topic) != nullptr && partition(entry) == nullptr) {
            return m_out.isRejected(fmt::format("Partition {} does not exist.", entry.name()));
        }
        return warnIfMissing(entry.topic);
    }

    std::string partitionCount(const std::string& name) const {
        return find(name) != nullptr ? std::to_string(find(name)->partitions.size()) : kUnknownEffectValue;
    }

    // By PartitionEntry::name(), without those that cannot be read.
    std::map<std::string, PreviewedLog> logs(const std::vector<PartitionEntry>& entries) const {
        std::vector<const PartitionEntry*> led;
        std::vector<PartitionKey> keys;
        for (const PartitionEntry& entry : entries) {
            const PartitionInfo* info = partition(entry);
            if (info != nullptr && info->leader < 0) {
                m_out.addProblem(entry.name() + " has no leader");
            } else if (info != nullptr) {
                led.push_back(&entry);
                keys.push_back({entry.topic, info->index});
            }
        }
        const auto startsRead = m_out.client().offsets(keys, kEarliestOffset);
        const auto ends = m_out.client().offsets(keys, kLatestOffset).wait();
        const auto starts = startsRead.wait();
        std::map<std::string, PreviewedLog> found;
        for (std::size_t i = 0; i < keys.size(); ++i) {
            const std::string subject = "topic " + keys[i].name;
            if (!m_out.isReadable(starts[i], subject) || !m_out.isReadable(ends[i], subject)) {
                continue;
            }
            // A start that was read again after a fault may be the later of the two.
            if (starts[i]->offset >= 0 && ends[i]->offset >= 0) {
                found[led[i]->name()] = {starts[i]->offset, std::max(starts[i]->offset, ends[i]->offset)};
            } else {
                m_out.addProblem("ListOffsets returned no offset for a partition");
            }
        }
        return found;
    }

private:
    PreviewBuilder& m_out;
    std::map<std::string, TopicInfo> m_topics;
    std::set<std::string> m_missing;
};

// Compaction and transaction markers make the records fewer than the offsets.
std::string deletedRecordsText(std::uint64_t offsets) {
    return offsets == 0 ? "no records" : "up to " + counted(static_cast<std::int64_t>(offsets), "record");
}

std::string replicaListText(const std::vector<std::int32_t>& replicas) {
    return fmt::format("{}", fmt::join(replicas, ", "));
}

std::vector<std::string> topicsToDelete(PreviewBuilder& out, const NodeRef& request) {
    std::vector<std::string> names;
    std::ranges::transform(elementsField(request, "topicNames"), std::back_inserter(names), &NodeRef::text);
    for (const NodeRef& topic : elementsField(request, "topics")) {
        const Uuid id = uuidField(topic, "topicId");
        const std::string name = id.isZero() ? textField(topic, "name").value_or("") : out.cells().topics(id);
        if (name.empty()) {
            out.addProblem(fmt::format("topic ID {} is not in the metadata", id.toString()));
            out.add({"topic " + id.toString(), "partitions", kUnknownEffectValue, std::nullopt});
        } else {
            names.push_back(name);
        }
    }
    return names;
}

// What cancelling leaves, by PartitionEntry::name(). Nothing: it cannot be read.
std::optional<std::map<std::string, std::string>> replicasAfterCancelling(PreviewBuilder& out) {
    const auto response = out.client().reassignments().waitForOne();
    if (!out.isReadable(response)) {
        return std::nullopt;
    }
    std::map<std::string, std::string> remaining;
    for (const PartitionEntry& entry : out.entities(*response).partitions) {
        std::vector<std::int32_t> replicas = integersField(entry.node, "replicas");
        for (const std::int32_t added : integersField(entry.node, "addingReplicas")) {
            std::erase(replicas, added);
        }
        remaining[entry.name()] = replicaListText(replicas);
    }
    return remaining;
}

std::string previewedContent(const NullableBytes& content) {
    constexpr std::size_t kMaxPreviewedLetters = 60;
    if (content.isNull) {
        return "null";
    }
    if (!isPlainText(content.bytes)) {
        return fmt::format("of {} bytes", content.bytes.size());
    }
    const std::string start = fmt::format("{:.{}}", asText(content.bytes), kMaxPreviewedLetters);
    return fmt::format("\"{}{}\"", start, start.size() < content.bytes.size() ? "…" : "");
}

// The keys and values of the first records.
std::string previewedRecords(ByteView records) {
    constexpr std::size_t kMaxPreviewedRecords = 3;
    std::vector<std::string> texts;
    RecordReader reader;
    BatchIterator entries(records);
    for (BatchEntry entry; entries.next(entry);) {
        for (reader.open(entry); reader.next();) {
            if (texts.size() == kMaxPreviewedRecords) {
                return fmt::format("{}; …", fmt::join(texts, "; "));
            }
            const RecordView record =
                isConnectSecret(reader.record()) ? withMaskedValue(reader.record()) : reader.record();
            const std::string key = record.key.isNull ? std::string() : "key " + previewedContent(record.key) + ", ";
            texts.push_back(key + "value " + previewedContent(record.value));
        }
    }
    return fmt::format("{}", fmt::join(texts, "; "));
}

}  // namespace

void previewProduce(PreviewBuilder& out, const NodeRef& request) {
    const MessageEntities written = out.entities(request);
    if (written.topics.empty()) {
        out.warn("The request names no topic. Enter one in TopicId, or in Name before v13.");
    }
    if (textField(request, "transactionalId")) {
        out.addCaveat("From v12 on, the partitions also join the transaction, which starts it.");
    }
    for (const PartitionEntry& entry : written.partitions) {
        if (entry.topic == entry.topicId.toString()) {
            out.warn(fmt::format("Topic ID {} is not in the metadata of the destination.", entry.topic));
        }
        const std::int64_t count = writtenRecordCount(bytesField(entry.node, "records"), out.source().settings.limits);
        out.add({"partition " + entry.name(), "new records", std::nullopt,
                 count > 0 ? std::to_string(count) : kUnknownEffectValue,
                 previewedRecords(bytesField(entry.node, "records"))});
    }
}

void previewCreateTopics(PreviewBuilder& out, const NodeRef& request) {
    const PreviewedTopics topics(out, out.entities(request).topics);
    for (const NodeRef& topic : elementsField(request, "topics")) {
        const std::string name = out.cell(topic, "name");
        if (topics.find(name) != nullptr && out.isRejected(fmt::format("Topic {} exists already.", name))) {
            continue;
        }
        const EffectValue before = topics.isMissing(name) ? EffectValue() : kUnknownEffectValue;
        const std::int64_t assigned = std::ssize(elementsField(topic, "assignments"));
        const std::int64_t count = assigned > 0 ? assigned : integerField(topic, "numPartitions", -1);
        out.add({"topic " + name, "partitions", before, count < 0 ? "default" : std::to_string(count)});
        for (const NodeRef& setting : elementsField(topic, "configs")) {
            out.add({"topic " + name, out.cell(setting, "name"), before, out.cell(setting, "value")});
        }
    }
}

void addCreatedIfMissing(PreviewBuilder& out, const std::vector<std::string>& names, const std::string& note) {
    const PreviewedTopics topics(out, names);
    for (const std::string& name : names) {
        if (topics.find(name) == nullptr) {
            out.add({"topic " + name, "partitions", topics.isMissing(name) ? EffectValue() : kUnknownEffectValue,
                     "default", note});
        }
    }
}

void previewAutoCreation(PreviewBuilder& out, const NodeRef& request) {
    addCreatedIfMissing(out, out.entities(request).topics, "if auto.create.topics.enable");
}

void previewDeleteTopics(PreviewBuilder& out, const NodeRef& request) {
    const std::vector<std::string> names = topicsToDelete(out, request);
    const PreviewedTopics topics(out, names);
    std::vector<PartitionEntry> partitions;
    for (const std::string& name : names) {
        if (const TopicInfo* topic = topics.find(name)) {
            for (const PartitionInfo& partition : topic->partitions) {
                partitions.push_back({name, {}, partition.index, {}});
            }
        }
    }
    const auto logs = topics.logs(partitions);
    std::map<std::string, std::optional<std::uint64_t>> sizes;
    for (const PartitionEntry& entry : partitions) {
        auto& size = sizes.try_emplace(entry.topic, 0).first->second;
        if (const auto log = logs.find(entry.name()); size && log != logs.end()) {
            *size += static_cast<std::uint64_t>(log->second.end - log->second.start);
        } else {
            size.reset();
        }
    }
    for (const std::string& name : names) {
        if (!topics.warnIfMissing(name)) {
            const auto size = sizes[name];
            out.add({"topic " + name, "partitions", topics.partitionCount(name), std::nullopt,
                     size ? deletedRecordsText(*size) : "records unknown"});
        }
    }
}

void previewDeleteRecords(PreviewBuilder& out, const NodeRef& request) {
    const MessageEntities wanted = out.entities(request);
    const PreviewedTopics topics(out, wanted.topics);
    const auto logs = topics.logs(wanted.partitions);
    for (const PartitionEntry& entry : wanted.partitions) {
        if (topics.warnIfMissing(entry)) {
            continue;
        }
        const std::string name = entry.name();
        const std::int64_t offset = integerField(entry.node, "offset", 0);
        const bool isPending = out.isPending(entry.node, "offset");
        const bool deletesAll = offset == -1 && !isPending;
        if (deletesAll) {
            out.warn("Offset -1 also deletes the records that arrive until the request is sent.");
        }
        WriteEffect effect{"partition " + name, "log start offset", kUnknownEffectValue,
                           deletesAll ? "high watermark" : std::to_string(offset)};
        if (logs.contains(name)) {
            const auto [start, end] = logs.at(name);
            const std::int64_t after = deletesAll ? end : std::max(offset, start);
            effect.from = std::to_string(start);
            effect.to = std::to_string(after);
            effect.note = after > end ? fmt::format("rejected while the log ends at {}", end)
                                      : deletedRecordsText(static_cast<std::uint64_t>(after - start));
        }
        if (isPending) {
            effect.to = kUnknownEffectValue;
            effect.note.clear();
        }
        out.addIfChanged(std::move(effect));
    }
}

void previewCreatePartitions(PreviewBuilder& out, const NodeRef& request) {
    const PreviewedTopics topics(out, out.entities(request).topics);
    for (const NodeRef& topic : elementsField(request, "topics")) {
        const std::string name = out.cell(topic, "name");
        const std::int64_t count = integerField(topic, "count", 0);
        const TopicInfo* info = topics.find(name);
        const bool isTooFew = info != nullptr && count <= std::ssize(info->partitions) &&
                              out.isRejected(fmt::format("Topic {} has {} already. Count is the new total.", name,
                                                         counted(std::ssize(info->partitions), "partition")));
        if (!isTooFew && !topics.warnIfMissing(name)) {
            out.add({"topic " + name, "partitions", topics.partitionCount(name), std::to_string(count)});
        }
    }
}

void previewReassignments(PreviewBuilder& out, const NodeRef& request) {
    const MessageEntities wanted = out.entities(request);
    const PreviewedTopics topics(out, wanted.topics);
    const auto moving = replicasAfterCancelling(out);
    for (const PartitionEntry& entry : wanted.partitions) {
        if (topics.warnIfMissing(entry)) {
            continue;
        }
        WriteEffect effect{"partition " + entry.name(), "replicas"};
        if (const PartitionInfo* info = topics.partition(entry)) {
            effect.from = replicaListText(info->replicas);
        }
        const bool isMoving = moving && moving->contains(entry.name());
        if (const auto replicas = entry.node.findField("replicas"); replicas && !replicas->isNull()) {
            effect.to = replicaListText(integersField(entry.node, "replicas"));
        } else if (isMoving) {
            effect.to = moving->at(entry.name());
        } else if (moving && out.isRejected(fmt::format("Partition {} has no reassignment to cancel.", entry.name()))) {
            continue;
        }
        if (isMoving) {
            effect.note = effect.from == effect.to ? "a reassignment is in progress" : "ends the current reassignment";
            out.add(std::move(effect));
        } else {
            out.addIfChanged(std::move(effect));
        }
    }
}

}  // namespace brokerscope
