#pragma once

#include "core/storage/coordinators/share_state_replay.h"
#include "core/storage/layouts/record_drafts.h"

namespace brokerscope {

inline constexpr std::string_view kShareStateTopic = "__share_group_state";

// ShareBatch::deliveryState, with the numbers that the broker writes (KIP-932).
enum class DeliveryState : std::int8_t { Available, Acquired, Acknowledged, Archiving, Archived };

// What one ShareSnapshot or ShareUpdate says.
struct ShareDraft {
    SharePartitionKey key;
    SharePartitionState state;
};

// Borrows `reader`.
RecordDrafts<ShareDraft> shareDrafts(const TopicRecordReader& reader, const Limits& limits);

}  // namespace brokerscope
