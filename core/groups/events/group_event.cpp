#include "core/groups/events/group_event.h"

namespace brokerscope {

SessionLength GroupSessions::of(GroupType type) const {
    switch (type) {
        case GroupType::Consumer:
            return consumer;
        case GroupType::Share:
            return share;
        case GroupType::Streams:
            return streams;
        case GroupType::Unknown:
        case GroupType::Classic:
            break;
    }
    return {};
}

bool isBefore(const GroupEvent& left, const GroupEvent& right) {
    if (left.timeMs != right.timeMs) {
        return left.timeMs < right.timeMs;
    }
    // The events of all logs are numbered together.
    return left.evidence.line && right.evidence.line ? left.evidence.index < right.evidence.index
                                                     : left.evidence < right.evidence;
}

bool endsLostRecords(const GroupEvent& event) {
    const auto* gap = std::get_if<SourceBlind>(&event.said);
    return gap != nullptr && event.evidence.source == EventSource::Offsets && gap->isOver && !gap->isRecoverable;
}

}  // namespace brokerscope
