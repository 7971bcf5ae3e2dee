#include "core/groups/group_rows.h"

#include "core/groups/events/log_details.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

// Puts what one observation says into the row of its group; what it does not tell stays.
class RowUpdate {
public:
    RowUpdate(const GroupEvent& event, GroupRow& row) : m_event(event), m_row(row) {}

    void operator()(const GroupStatus& status) const {
        if (status.isOfRecordedMembers && status.state == "Empty" && m_row.members > 1) {
            return;  // others are known to be in it
        }
        const bool isInOwnWords = !m_event.isOfClassicApi || m_row.type == GroupType::Classic;
        m_row.state = isInOwnWords && !status.state.empty() ? status.state : m_row.state;
        m_row.protocolType = status.protocolType.empty() ? m_row.protocolType : status.protocolType;
        m_row.members = status.state == "Empty" ? 0 : m_row.members;
        if (const auto& log = m_event.log) {
            m_row.members = log->members >= 0 ? log->members : m_row.members;
            m_row.state = log->endsUnseen && status.state != "Empty" ? std::string() : m_row.state;
        }
        seen();
    }
    void operator()(const MemberRoster& roster) const {
        m_row.members =
            roster.memberIds != nullptr ? static_cast<std::int32_t>(roster.memberIds->size()) : m_row.members;
        seen();
    }
    void operator()(const CoordinatorSeen& seenAt) const {
        m_row.coordinator = seenAt.brokerId >= 0 ? seenAt.brokerId : m_row.coordinator;
    }
    void operator()(const SourceBlind& blind) const {
        if (m_event.evidence.source == EventSource::Describe) {
            m_row.problem = blind.isOver ? std::string() : blind.why;
        }
    }
    void operator()(const Unchanged&) const { seen(); }
    template <class Other>
    void operator()(const Other&) const {}

private:
    void seen() const {
        if (m_event.evidence.source == EventSource::Describe) {
            m_row.problem.clear();
        }
    }

    const GroupEvent& m_event;
    GroupRow& m_row;
};

// A group of offsets alone is made anew by a commit, unless that is of before and was read late.
bool showsGroup(const GroupEvent& event, std::int64_t deletedMs) {
    const auto* commit = std::get_if<OffsetsCommitted>(&event.said);
    return std::holds_alternative<GroupStatus>(event.said) ||
           (commit != nullptr && commit->errorCode == 0 && event.timeMs > deletedMs);
}

}  // namespace

bool GroupRows::markDeleted(const GroupEvent& event) {
    const auto found = m_rows.find(event.group);
    if (found == m_rows.end() || std::exchange(found->second.state, kDeletedGroup) == kDeletedGroup) {
        return false;
    }
    found->second.members = 0;
    m_wireRosters.erase(event.group);
    found->second.problem.clear();
    m_deleted.push_back({event.group, event.timeMs});
    if (m_deleted.size() > m_mostDeleted) {
        m_rows.erase(m_deleted.front().group);
        m_deleted.pop_front();
    }
    return true;
}

// In a capture no later roster says that the last member has left.
void GroupRows::followLeaves(const GroupEvent& event, GroupRow& row) {
    const bool isOfWire = event.evidence.source == EventSource::Exchange;
    if (const auto* roster = std::get_if<MemberRoster>(&event.said)) {
        m_wireRosters.erase(event.group);
        if (isOfWire && roster->memberIds != nullptr) {
            m_wireRosters.emplace(event.group, *roster->memberIds);
        }
        return;
    }
    const auto* gone = std::get_if<MemberGone>(&event.said);
    const auto roster = gone != nullptr && isOfWire ? m_wireRosters.find(event.group) : m_wireRosters.end();
    if (roster == m_wireRosters.end()) {
        return;
    }
    if (!gone->replacedBy.empty()) {
        std::ranges::replace(roster->second, gone->memberId, gone->replacedBy);
    } else if (std::erase(roster->second, gone->memberId) > 0) {
        row.members = static_cast<std::int32_t>(roster->second.size());
        row.state = row.members == 0 ? "Empty" : row.state;
    }
}

bool GroupRows::take(std::span<const GroupEvent> events) {
    bool hasChanged = false;
    for (const GroupEvent& event : events) {
        if (std::holds_alternative<GroupGone>(event.said)) {
            hasChanged = markDeleted(event) || hasChanged;
            continue;
        }
        const auto [found, isNew] = m_rows.try_emplace(event.group);
        const GroupRow before = found->second;
        if (before.state == kDeletedGroup) {
            const auto deleted = std::ranges::find(m_deleted, event.group, &Deleted::group);
            if (!showsGroup(event, deleted != m_deleted.end() ? deleted->timeMs : 0)) {
                continue;
            }
            std::erase_if(m_deleted, [&event](const Deleted& one) { return one.group == event.group; });
            found->second.state.clear();
            found->second.members = -1;
        }
        if (event.type != GroupType::Unknown &&
            (event.evidence.source != EventSource::ClientLog || found->second.type == GroupType::Unknown)) {
            found->second.type = event.type;
        }
        std::visit(RowUpdate(event, found->second), event.said);
        followLeaves(event, found->second);
        hasChanged = hasChanged || isNew || found->second != before;
    }
    return hasChanged;
}

}  // namespace brokerscope
