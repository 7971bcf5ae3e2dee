#include "app/cli/offsets/current_sentence.h"

#include "core/storage/consumer_offsets/fact_slot.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/text/formats/assignment_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

std::string nameOfTopic(const AssignedTopic& topic, const TopicNameOf& nameOf) {
    const auto name = nameOf && topic.name.empty() ? nameOf(topic.id) : std::nullopt;
    return escapedName(name.value_or(topicLabel(topic)));
}

std::string partitionsText(const SharedAssignment& assignment, bool isNamed, const TopicNameOf& nameOf) {
    std::string text;
    for (const AssignedTopic& topic : *assignment) {
        text += text.empty() ? "" : " ";
        text += isNamed ? nameOfTopic(topic, nameOf) + ' ' : std::string();
        text += fmt::format("[{}]", fmt::join(topic.partitions, ","));
    }
    return text.empty() ? "[]" : text;
}

}  // namespace

std::string CurrentSentence::of(const RecordView& view, const TopicNameOf& nameOf) {
    GroupRecord record;
    const bool isRead = m_records.read(view, 0, record) == RecordOutcome::Read && !record.isTombstone;
    if (!isRead || factSlotOf(record.key.type) != FactSlot::MemberCurrent) {
        return {};
    }
    bool isDoubtful = false;
    const GroupFact read = m_facts.read(record, nullptr, isDoubtful);
    const auto* fact = std::get_if<std::shared_ptr<const MemberCurrentFact>>(&read);
    if (fact == nullptr || isDoubtful) {
        return {};
    }
    const MemberCurrentFact& current = **fact;
    const GroupType type = groupTypeOfRecordType(record.key.type);
    const Reconciliation state = reconciliationOf(type, current.stateCode);
    constexpr std::int8_t kUnknownState = 127;
    const bool isListed = state != Reconciliation::Unknown || current.stateCode == kUnknownState;
    const std::string name =
        isListed ? std::string(reconciliationName(type, state)) : fmt::format("unknown ({})", int{current.stateCode});
    const bool isNamed = current.assigned->size() > 1 || current.pendingRevocation->size() > 1;
    std::string text = fmt::format("{} at epoch {} (previous {}), assigned {}", name, current.memberEpoch,
                                   current.previousMemberEpoch, partitionsText(current.assigned, isNamed, nameOf));
    if (!current.pendingRevocation->empty()) {
        text += fmt::format(", must revoke {} before its epoch can advance",
                            partitionsText(current.pendingRevocation, isNamed, nameOf));
    } else if (state == Reconciliation::Unreleased) {
        text += ", waiting for other members to release partitions";
    }
    return text;
}

}  // namespace brokerscope
