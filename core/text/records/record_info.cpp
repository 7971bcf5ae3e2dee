#include "core/text/records/record_info.h"
#include "core/value/verbatim_text.h"

#include "core/exchange/summary/info_template.h"
#include "core/records/control_record.h"
#include "core/storage/consumer_offsets/fact_slot.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/text/record_texts.h"

#include <algorithm>

namespace brokerscope {

RecordInfoWriter::RecordInfoWriter(RecordInfoContext context)
    : m_context(std::move(context))
    , m_groupRecords(m_context.reader, m_context.limits)
    , m_facts(m_context.reader, m_context.limits)
    , m_opener(m_context.reader.registry(), {}, m_context.limits)
    , m_hasCommits(m_context.topic.topic == kOffsetsTopic) {}

void RecordInfoWriter::beginBatch(std::int32_t partition, bool isAtLogStart) {
    if (m_begunPartitions.insert(partition).second) {
        m_partitions[partition].commits = CommitInfo(isAtLogStart);
    }
}

const RecordInfo& RecordInfoWriter::describe(std::int32_t partition, const BatchHeader& batch,
                                             const RecordView& record) {
    constexpr std::size_t kMaxFootprint = std::size_t{48} << 20;
    constexpr std::size_t kMaxUntakenResets = 100'000;
    if (m_footprint > kMaxFootprint) {
        m_partitions.clear();
        m_footprint = 0;
    }
    if (m_resets.size() > kMaxUntakenResets) {
        m_resets.clear();
    }
    Partition& state = m_partitions[partition];
    m_footprint -= state.footprint();
    if (record.offset <= 0 || record.offset <= state.lastOffset) {
        state.commits = CommitInfo(record.offset == 0);
    }
    if (record.offset <= 0 || record.offset - 1 != state.lastOffset) {
        state.commits.noteGapBefore(std::max<std::int64_t>(record.offset, 0));
        state.members.ofClassicGroups.clear();
        state.owners = {};
    }
    state.lastOffset = record.offset;
    m_info.text.clear();
    m_info.markerGroup.clear();
    m_info.memberNames.clear();
    m_info.isOrdinaryCommit = m_info.isBackwardCommit = false;
    m_info.roundOffset = -1;
    if (batch.isControl()) {
        describeControl(state, batch, record);
    } else {
        describeData(state, partition, batch, record);
    }
    m_footprint += state.footprint();
    return m_info;
}

void RecordInfoWriter::describeControl(Partition& state, const BatchHeader& batch, const RecordView& record) {
    if (const auto control = readControlRecord(record); control && control->isMarker()) {
        state.commits.describeMarker(batch.producerId, control->type == ControlRecord::kCommit, record.offset, m_info);
        return;
    }
    state.commits = CommitInfo();  // it may be a damaged marker
    m_info.text = boundedInfo(controlText(m_context.reader.registry(), record, m_context.limits).line());
}

void RecordInfoWriter::takeGroupRecord(Partition& state, const GroupRecord& record, bool isDecoded) {
    const bool showsOwners = CommitOwners::follows(record.key.type);
    GroupFact value;
    if (isDecoded && (showsOwners || GroupRecordTracker::needsValue(record.key.type))) {
        bool isDoubtful = false;
        GroupFact fact = m_facts.read(record, nullptr, isDoubtful);
        if (!isDoubtful) {
            value = std::move(fact);
        }
    }
    if (showsOwners) {
        state.owners.take(record, value, MemberData(m_opener), state.members, m_context.nameOf);
    }
    state.commits.takeGroupRecord(record, value, m_info);
}

void RecordInfoWriter::describeData(Partition& state, std::int32_t partition, const BatchHeader& batch,
                                    const RecordView& record) {
    constexpr std::size_t kMaxTopicLength = 249;
    GroupRecord commit;
    const RecordOutcome outcome =
        m_hasCommits ? m_groupRecords.read(record, partition, commit) : RecordOutcome::UnknownType;
    if (outcome == RecordOutcome::NoSubject) {
        state.commits = CommitInfo();  // it may have changed any offset
        state.owners = {};
    }
    if (outcome == RecordOutcome::NoSubject || outcome == RecordOutcome::UnknownType ||
        !isOffsetCommit(commit.key.type)) {
        m_info.text = boundedInfo(templatedInfo(m_context, record, state.members));
        m_info.memberNames = std::exchange(state.members.namesInLastRecord, {});
        if (outcome != RecordOutcome::NoSubject && outcome != RecordOutcome::UnknownType) {
            takeGroupRecord(state, commit, outcome == RecordOutcome::Read);
        }
        return;
    }
    commit.isTransactional = batch.isTransactional();
    commit.producerId = batch.producerId;
    state.commits.describeCommit(commit, m_info, m_resets);
    if (const std::string* owner = commit.isTombstone ? nullptr : state.owners.ownerOf(commit)) {
        m_info.text.append(", owner ").append(*owner);
    }
    // A legal topic name needs no second pass.
    if (commit.key.topic.size() > kMaxTopicLength || !isVerbatimJson(commit.key.topic)) {
        m_info.text = boundedInfo(m_info.text);
    }
}

}  // namespace brokerscope
