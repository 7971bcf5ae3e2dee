#include "core/storage/coordinators/share_drafts.h"

#include <array>

namespace brokerscope {
namespace {

using ShareRow = FieldRow<ShareDraft>;

template <auto Field>
void setShareNumber(ShareDraft& draft, const FieldValue& value) {
    auto& field = draft.state.*Field;
    field = static_cast<std::remove_reference_t<decltype(field)>>(value.number);
}

template <auto Field>
void setBatchNumber(ShareDraft& draft, const FieldValue& value) {
    auto& field = draft.state.batches.back().*Field;
    field = static_cast<std::remove_reference_t<decltype(field)>>(value.number);
}

constexpr std::array kShareRows{
    ShareRow{"groupId", [](ShareDraft& draft, const FieldValue& value) { draft.key.group = value.text(); }},
    ShareRow{"topicId", [](ShareDraft& draft, const FieldValue& value) { draft.key.topicId = value.uuid(); }},
    ShareRow{"partition",
             [](ShareDraft& draft, const FieldValue& value) { draft.key.partition = static_cast<int>(value.number); }},
    ShareRow{"snapshotEpoch", setShareNumber<&SharePartitionState::snapshotEpoch>},
    ShareRow{"stateEpoch", setShareNumber<&SharePartitionState::stateEpoch>},
    ShareRow{"leaderEpoch", setShareNumber<&SharePartitionState::leaderEpoch>},
    ShareRow{"startOffset", setShareNumber<&SharePartitionState::startOffset>},
    ShareRow{"deliveryCompleteCount", setShareNumber<&SharePartitionState::deliveryCompleteCount>},
    ShareRow{"createTimestamp", setShareNumber<&SharePartitionState::createTimestampMs>},
    ShareRow{"writeTimestamp", setShareNumber<&SharePartitionState::writeTimestampMs>},
    ShareRow{"stateBatches", [](ShareDraft& draft, const FieldValue&) { draft.state.batches.emplace_back(); }},
    ShareRow{"stateBatches.firstOffset", setBatchNumber<&ShareBatch::firstOffset>},
    ShareRow{"stateBatches.lastOffset", setBatchNumber<&ShareBatch::lastOffset>},
    ShareRow{"stateBatches.deliveryState", setBatchNumber<&ShareBatch::deliveryState>},
    ShareRow{"stateBatches.deliveryCount", setBatchNumber<&ShareBatch::deliveryCount>},
};

}  // namespace

RecordDrafts<ShareDraft> shareDrafts(const TopicRecordReader& reader, const Limits& limits) {
    return {reader, *reader.topicByWord("share"), kShareRows, limits};
}

}  // namespace brokerscope
