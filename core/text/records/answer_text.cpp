#include "core/text/records/answer_text.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/base/strings/utc_time.h"
#include "core/storage/consumer_offsets/fact_list.h"
#include "core/text/formats/assignment_text.h"

#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

// In the order of the questions.
constexpr std::array<QuestionWords, std::variant_size_v<AnswerRow>> kQuestionWords{{
    {"hangingTransaction", "Hanging transactions",
     "open on the partition leader but unknown to any coordinator, so they will never complete (KIP-664)"},
    {"openTransaction", "Open transactions", "bold: still open past the transaction timeout"},
    {"pendingOffset", "Pending transactional offsets", "committed in a transaction that is still open"},
    {"largestGroup", "Largest groups", "by estimated coordinator memory use"},
    {"groupOfOffsetsAlone", "Groups with commits only",
     "no members or group metadata: committed manually, or left over"},
    {"offsetOfMissingTopic", "Offsets of deleted topics",
     "the topic no longer exists, or was recreated with the same name"},
    {"backwardCommit", "Backward commits",
     "the offset was reset, or two consumers are committing to the same partition"},
    {"hottestCommitter", "Top committers",
     "a commit writes one record for each partition; rates are since the last compaction"},
    {"recordType", "Size by record type", "including what compaction would retain"},
    {"controlRecords", {}, {}},
    {"reset", "Resets", "offsets that were moved while the group had no members"},
    {"offsetRemoval", "Removed offsets",
     "the latest removal of each group; the cause is inferred from the present offsets.retention.minutes"},
    {"compaction", "Compaction of each partition", "the records after the last one that the log cleaner removed"},
}};

constexpr AnswerColumn kGroupOfAnswer{"group", "Group", AnswerUnit::Text};
constexpr AnswerColumn kTopicOfAnswer{"topic", "Topic", AnswerUnit::Text};
constexpr AnswerColumn kPartitionOfAnswer{"part", "Part."};
constexpr AnswerColumn kPartitionsOfAnswer{"partitions", "Partitions"};
constexpr AnswerColumn kOffsetOfAnswer{"offset", "Offset"};
constexpr AnswerColumn kProducerOfAnswer{"producer", "Producer", AnswerUnit::Id};
constexpr AnswerColumn kTransactionOfAnswer{"transactional-id", "Transactional ID", AnswerUnit::Text};
constexpr AnswerColumn kTimeOfAnswer{"time", "Time", AnswerUnit::Time};

using AnswerFields = std::vector<AnswerField>;

std::int64_t signedCount(std::uint64_t count) {
    return static_cast<std::int64_t>(count);
}

std::vector<std::string> partitionNamesOf(const TransactionFact& fact) {
    std::vector<std::string> names;
    for (const TransactionPartitions& topic : fact.partitions) {
        for (const std::int32_t partition : topic.partitions) {
            names.push_back(fmt::format("{}-{}", topic.topic, partition));
        }
    }
    return names;
}

std::string typeNameOf(const RecordTypeSize& row) {
    if (!row.name.empty()) {
        return row.name;
    }
    return row.typeId < 0 ? "no record type" : fmt::format("unknown {}", row.typeId);
}

std::string compactionStateName(PartitionCompaction::State state) {
    constexpr std::array kNames{"unknown", "uncompacted", "compacted"};
    return kNames.at(static_cast<std::size_t>(state));
}

struct AnswerSentenceOf {
    std::string operator()(const HangingTransaction& row) const {
        const std::string ids = escapedName(fmt::to_string(fmt::join(row.transactionalIds, " ")));
        return fmt::format(
            "producer {} epoch {} blocks {} from offset {}, last write {}: the transaction is open on the "
            "leader, but no coordinator lists it{}",
            row.producerId, row.producerEpoch, escapedName(row.partitionName()), row.startOffset, utcTime(row.lastMs),
            ids.empty() ? "" : fmt::format(" (the log maps this producer to {})", ids));
    }
    std::string operator()(const OpenTransaction& row) const {
        const TransactionFact& fact = *row.fact;
        return fmt::format(
            "transaction {} of producer {} epoch {} ({}) blocks {}, open since {}, for {}{} ms, timeout {} ms{} ({})",
            escapedName(row.transactionalId), fact.producerId, fact.producerEpoch, transactionStatusName(fact.status),
            escapedName(fmt::to_string(fmt::join(partitionNamesOf(fact), " "))), utcTime(row.sinceMs),
            row.isLowerBound ? "at least " : "", row.openMs, fact.timeoutMs, row.isHanging ? ": hanging" : "",
            placeText(fact.record));
    }
    std::string operator()(const UndecidedCommit& row) const {
        return fmt::format(
            "group {}: offset {} of {}-{} is pending in a transaction of producer {} ({}); compaction of "
            "{}-{} stops at that transaction, which holds back {}",
            escapedName(row.group), row.offset, escapedName(row.topic), row.partition, row.transaction->producerId,
            placeText(row.record), kOffsetsTopic, row.record.partition, counted(row.transaction->blockedBytes, "byte"));
    }
    std::string operator()(const LargeGroup& row) const {
        return fmt::format("group {}: {}, {} with a committed offset, about {} of state", escapedName(row.group),
                           counted(row.members, "member"), counted(row.partitions, "partition"),
                           counted(row.bytes, "byte"));
    }
    std::string operator()(const SimpleGroup& row) const {
        return fmt::format("group {} is a simple (offset-only) group with {}: no group record, so no members",
                           escapedName(row.group), counted(row.partitions, "partition"));
    }
    std::string operator()(const MissingTopicCommit& row) const {
        return fmt::format("group {} has offset {} for {}-{}, whose topic does not exist ({})", escapedName(row.group),
                           row.offset, escapedName(row.topic), row.partition, placeText(row.record));
    }
    std::string operator()(const BackwardCommit& row) const {
        return fmt::format("group {} moved backwards on {}-{} from {} ({}) to {} ({})", escapedName(row.group),
                           escapedName(row.topic), row.partition, row.offsetBefore, placeText(row.before),
                           row.offsetAfter, placeText(row.after));
    }
    std::string operator()(const BusyGroup& row) const {
        return fmt::format(
            "group {} writes {:.2f} commit records per second over {} from {}; {} in all, {} in the busiest second",
            escapedName(row.group), row.roundedPerSecond(), roundedDuration(row.watchedMs), utcTime(row.sinceMs),
            counted(row.commits, "commit record"), row.mostInASecond);
    }
    std::string operator()(const RecordTypeSize& row) const {
        std::string text = fmt::format("{}: {}, {}", typeNameOf(row), counted(row.all.records, "record"),
                                       counted(row.all.bytes, "byte"));
        if (row.isCompacted) {
            text += fmt::format("; full compaction would keep {} ({}) and {}", counted(row.kept.records, "value"),
                                counted(row.kept.bytes, "byte"), counted(row.tombstones.records, "tombstone"));
        }
        return text;
    }
    std::string operator()(const RecordAmount& row) const {
        return fmt::format("control records: {}, {}", counted(row.records, "record"), counted(row.bytes, "byte"));
    }
    std::string operator()(const GroupReset& row) const {
        return fmt::format("group {} was reset at {}: {} ({})", escapedName(row.group), utcTime(row.timestampMs),
                           resetMoves(row), placeText(row.first));
    }
    std::string operator()(const OffsetRemoval& row) const {
        return fmt::format("group {} lost the offsets of {} at {} ({}); {}", escapedName(row.group),
                           counted(row.partitions, "partition"), utcTime(row.timestampMs), placeText(row.record),
                           removalReason(row));
    }
    std::string operator()(const PartitionCompaction& row) const {
        constexpr std::array kOpenings{"may have been compacted before", "has lost no record to compaction since",
                                       "was last compacted up to"};
        return fmt::format("partition {} {} {} ({}); from there on it has {}, {}", row.first.partition,
                           kOpenings.at(static_cast<std::size_t>(row.state)), utcTime(row.sinceMs),
                           placeText(row.first), counted(row.records, "record"), counted(row.bytes, "byte"));
    }
};

struct AnswerFieldsOf {
    AnswerFields operator()(const HangingTransaction& row) const {
        return {{"producerId", row.producerId, kProducerOfAnswer},
                {"producerEpoch", row.producerEpoch, {"epoch", "Epoch", AnswerUnit::Id}},
                {"topic", row.topic, kTopicOfAnswer},
                {"topicPartition", row.partition, kPartitionOfAnswer},
                {"startOffset", row.startOffset, {"start-offset", "Start offset"}},
                {"lastMs", row.lastMs, {"last-written", "Last written", AnswerUnit::Time}},
                {"coordinatorEpoch", row.coordinatorEpoch},
                {"transactionalIds", row.transactionalIds, kTransactionOfAnswer}};
    }
    AnswerFields operator()(const OpenTransaction& row) const {
        const TransactionFact& fact = *row.fact;
        return {{"transactionalId", row.transactionalId, kTransactionOfAnswer},
                {"state", std::string(transactionStatusName(fact.status)), {"state", "State", AnswerUnit::Text}},
                {"producerId", fact.producerId, kProducerOfAnswer},
                {"producerEpoch", fact.producerEpoch},
                {"openMs", row.openMs, {"open-for", "Open for", AnswerUnit::Duration}},
                {"timeoutMs", fact.timeoutMs, {"timeout", "Timeout", AnswerUnit::Duration}},
                {"hanging", row.isHanging},
                {"partitions", partitionNamesOf(fact), {"partitions", "Partitions", AnswerUnit::Text}},
                {"from", placeText(fact.record)},
                {"sinceMs", row.sinceMs},
                {"atLeast", row.isLowerBound}};
    }
    AnswerFields operator()(const UndecidedCommit& row) const {
        return {{"group", row.group, kGroupOfAnswer},
                {"topic", row.topic, kTopicOfAnswer},
                {"topicPartition", row.partition, kPartitionOfAnswer},
                {"producerId", row.transaction->producerId, kProducerOfAnswer},
                {"offset", row.offset, kOffsetOfAnswer},
                {"from", placeText(row.record)},
                {"blockedBytes", signedCount(row.transaction->blockedBytes)}};
    }
    AnswerFields operator()(const LargeGroup& row) const {
        return {{"group", row.group, kGroupOfAnswer},
                {"type", std::string(groupTypeName(row.type))},
                {"state", row.state},
                {"members", signedCount(row.members), {"members", "Members"}},
                {"partitions", signedCount(row.partitions), kPartitionsOfAnswer},
                {"bytes", signedCount(row.bytes), {"state-size", "State size", AnswerUnit::Bytes}}};
    }
    AnswerFields operator()(const SimpleGroup& row) const {
        return {{"group", row.group, kGroupOfAnswer},
                {"partitions", signedCount(row.partitions), kPartitionsOfAnswer},
                {"lastCommitMs", row.lastCommitMs, {"last-commit", "Last commit", AnswerUnit::Time}}};
    }
    AnswerFields operator()(const MissingTopicCommit& row) const {
        return {{"group", row.group, kGroupOfAnswer},
                {"topic", row.topic, kTopicOfAnswer},
                {"topicPartition", row.partition, kPartitionOfAnswer},
                {"offset", row.offset, kOffsetOfAnswer},
                {"from", placeText(row.record)},
                {"commitMs", row.commitMs, {"commit-time", "Commit time", AnswerUnit::Time}}};
    }
    AnswerFields operator()(const BackwardCommit& row) const {
        return {{"group", row.group, kGroupOfAnswer},
                {"topic", row.topic, kTopicOfAnswer},
                {"topicPartition", row.partition, kPartitionOfAnswer},
                {"before", row.offsetBefore, {"from", "From"}},
                {"after", row.offsetAfter, {"to", "To"}},
                {"from", placeText(row.before)},
                {"to", placeText(row.after)},
                {"timestamp", row.timestampMs, kTimeOfAnswer}};
    }
    AnswerFields operator()(const BusyGroup& row) const {
        return {{"group", row.group, kGroupOfAnswer},
                {"commits", signedCount(row.commits), {"commit-records", "Commit records"}},
                {"perSecond", row.roundedPerSecond(), {"records-s", "Records/s", AnswerUnit::Rate}},
                {"mostInASecond", signedCount(row.mostInASecond), {"peak-s", "Peak/s"}},
                {"firstMs", row.firstMs},
                {"lastMs", row.lastMs, {"last", "Last", AnswerUnit::Time}},
                {"sinceMs", row.sinceMs, {"rate-since", "Rate since", AnswerUnit::Time}},
                {"periodMs", row.watchedMs},
                {"records", signedCount(row.records)}};
    }
    AnswerFields operator()(const RecordTypeSize& row) const {
        AnswerFields fields{{"type", typeNameOf(row), {"record-type", "Record type", AnswerUnit::Text}},
                            {"typeId", row.typeId},
                            {"records", signedCount(row.all.records), {"records", "Records"}},
                            {"bytes", signedCount(row.all.bytes), {"size", "Size", AnswerUnit::Bytes}}};
        if (row.isCompacted) {
            fields.insert(
                fields.end(),
                {{"keptRecords", signedCount(row.kept.records), {"retained", "Retained"}},
                 {"keptBytes", signedCount(row.kept.bytes), {"retained-size", "Retained size", AnswerUnit::Bytes}},
                 {"tombstones", signedCount(row.tombstones.records), {"tombstones", "Tombstones"}},
                 {"tombstoneBytes",
                  signedCount(row.tombstones.bytes),
                  {"tombstone-size", "Tombstone size", AnswerUnit::Bytes}}});
        }
        return fields;
    }
    AnswerFields operator()(const RecordAmount& row) const {
        return {{"records", signedCount(row.records)}, {"bytes", signedCount(row.bytes)}};
    }
    AnswerFields operator()(const GroupReset& row) const {
        return {{"group", row.group, kGroupOfAnswer},
                {"partitionsBack", signedCount(row.partitionsBack), {"partitions-back", "Partitions back"}},
                {"offsetsBack", signedCount(row.offsetsBack), {"offsets-back", "Offsets back"}},
                {"partitionsForward", signedCount(row.partitionsForward), {"partitions-forward", "Partitions forward"}},
                {"offsetsForward", signedCount(row.offsetsForward), {"offsets-forward", "Offsets forward"}},
                {"from", placeText(row.first)},
                {"timestamp", row.timestampMs, kTimeOfAnswer}};
    }
    AnswerFields operator()(const OffsetRemoval& row) const {
        return {{"group", row.group, kGroupOfAnswer},
                {"cause", std::string(removalCauseName(row.cause)), {"cause", "Cause", AnswerUnit::Text}},
                {"partitions", signedCount(row.partitions), kPartitionsOfAnswer},
                {"unusedMs", row.minAgeMs, {"unused-for", "Unused for", AnswerUnit::Duration}},
                {"retentionMs", row.retentionMs, {"retention", "Retention", AnswerUnit::Duration}},
                {"from", placeText(row.record)},
                {"timestamp", row.timestampMs, kTimeOfAnswer}};
    }
    AnswerFields operator()(const PartitionCompaction& row) const {
        return {{"partition", row.first.partition, {"partition", "Partition"}},
                {"state", compactionStateName(row.state), {"state", "State", AnswerUnit::Text}},
                {"from", placeText(row.first)},
                {"sinceMs", row.sinceMs, {"uncompacted-since", "Uncompacted since", AnswerUnit::Time}},
                {"records", signedCount(row.records), {"records-since", "Records since"}},
                {"bytes", signedCount(row.bytes), {"size-since", "Size since", AnswerUnit::Bytes}}};
    }
};

struct AnswerLinkOf {
    template <class Row>
    AnswerLink operator()(const Row& row) const {
        return {row.group, row.record};
    }
    AnswerLink operator()(const HangingTransaction& row) const { return {.record = row.record, .isProblem = true}; }
    AnswerLink operator()(const OpenTransaction& row) const {
        return {.record = row.fact->record, .isProblem = row.isHanging};
    }
    AnswerLink operator()(const BackwardCommit& row) const { return {row.group, row.after}; }
    AnswerLink operator()(const BusyGroup& row) const { return {.group = row.group}; }
    AnswerLink operator()(const RecordTypeSize& row) const {
        return {.filter = row.typeId >= 0 ? fmt::format("type:{}", row.typeId) : std::string()};
    }
    AnswerLink operator()(const RecordAmount& /*row*/) const { return {.filter = "control:true"}; }
    AnswerLink operator()(const GroupReset& row) const { return {row.group, row.first}; }
    AnswerLink operator()(const PartitionCompaction& row) const { return {.record = row.first}; }
};

struct AnswerValueWriter {
    FactJson& json;

    void operator()(const std::string& text) const { json.text(text); }
    void operator()(std::int64_t number) const { json.number(number); }
    void operator()(double rate) const { json.real(rate); }
    void operator()(bool flag) const { json.flag(flag); }
    void operator()(const std::vector<std::string>& names) const { json.array(names, *this); }
};

std::string answerJson(std::string_view name, const AnswerFields& fields) {
    FactJson json;
    json.object([&] {
        json.key("answer").text(name);
        for (const AnswerField& field : fields) {
            std::visit(AnswerValueWriter{json.key(field.key)}, field.value);
        }
    });
    return json.take();
}

}  // namespace

const QuestionWords& questionWords(TopicQuestion question) {
    return kQuestionWords.at(static_cast<std::size_t>(question));
}

std::string answerSentence(const AnswerRow& row) {
    return std::visit(AnswerSentenceOf(), row);
}

std::string resetMoves(const RecordedReset& reset, const std::function<std::string(std::int64_t)>& numberText) {
    const auto count = [&numberText](std::uint64_t number, std::string_view noun) {
        return numberText && number != 1 ? fmt::format("{} {}s", numberText(signedCount(number)), noun)
                                         : counted(number, noun);
    };
    std::vector<std::string> moves;
    if (reset.partitionsBack > 0) {
        moves.push_back(count(reset.partitionsBack, "partition") + " moved back by " +
                        count(reset.offsetsBack, "offset"));
    }
    if (reset.partitionsForward > 0) {
        moves.push_back(count(reset.partitionsForward, "partition") + " moved forward by " +
                        count(reset.offsetsForward, "offset"));
    }
    return fmt::to_string(fmt::join(moves, ", "));
}

std::string_view removalCauseName(RemovalCause cause) {
    constexpr std::array kNames{"unknown", "expired", "deleted"};
    return kNames.at(static_cast<std::size_t>(cause));
}

std::string removalReason(const OffsetRemoval& removal) {
    constexpr std::int64_t kMsPerMinute = 60'000;
    const std::string unknown = "unknown whether expired or deleted: ";
    if (removal.retentionMs < 0) {
        return unknown + "offsets.retention.minutes is not known";
    }
    const auto evidence = [&removal](std::int64_t ageMs) {
        return fmt::format("unused for {}, and offsets.retention.minutes is now {}", roundedDuration(ageMs),
                           removal.retentionMs / kMsPerMinute);
    };
    if (removal.cause != RemovalCause::Unknown) {
        return fmt::format("{} (inferred): {}", removalCauseName(removal.cause), evidence(removal.minAgeMs));
    }
    if (removal.hasUnknownAge) {
        return unknown + "the records do not show when they were due to expire";
    }
    if (removal.hadMembers) {
        return unknown + "the group had members, so only the offsets of unsubscribed topics could expire";
    }
    return unknown + "removed later than expiry explains, " + evidence(removal.maxAgeMs);
}

std::vector<std::string> answerOutput(const TopicAnswer& answer, bool isJson) {
    const std::string name(questionWords(answer.question).name);
    std::vector<std::string> lines;
    lines.reserve(answer.rows.size() + 1);
    for (const AnswerRow& row : answer.rows) {
        lines.push_back(isJson ? answerJson(name, answerFields(row)) : name + ": " + answerSentence(row));
    }
    if (answer.left > 0 && isJson) {
        lines.push_back(answerJson("more", {{"of", name}, {"number", signedCount(answer.left)}}));
    } else if (answer.left > 0) {
        lines.push_back(fmt::format("more: {} more of type {}", answer.left, name));
    }
    return lines;
}

std::vector<AnswerField> answerFields(const AnswerRow& row) {
    return std::visit(AnswerFieldsOf(), row);
}

AnswerLink answerLink(const AnswerRow& row) {
    return std::visit(AnswerLinkOf(), row);
}

}  // namespace brokerscope
