#pragma once

#include "core/groups/events/group_event.h"

#include <cstdint>
#include <deque>
#include <map>
#include <span>
#include <string>
#include <string_view>

namespace brokerscope {

// In the place of a state: no protocol has a word for it.
inline constexpr std::string_view kDeletedGroup = "deleted";

// What a list of groups shows of one. What is empty, Unknown or -1 was not told.
struct GroupRow {
    GroupType type = GroupType::Unknown;
    std::string protocolType;
    std::string state;
    std::int32_t members = -1;
    std::int32_t coordinator = -1;
    std::string problem;  // why describe answers tell nothing at present

    bool operator==(const GroupRow&) const = default;
};

// The present rows of all groups that events speak of, without a timeline each: what a source told last counts. Groups
// that were deleted keep theirs, so that their story can be looked at. A value; not thread safe.
class GroupRows {
public:
    // Of more deleted groups than that, those that went first have no row.
    explicit GroupRows(std::size_t mostDeleted = SIZE_MAX) : m_mostDeleted(mostDeleted) {}

    // Events in the order in which they came. True: a row changed, came or went.
    bool take(std::span<const GroupEvent> events);
    const std::map<std::string, GroupRow>& rows() const { return m_rows; }

private:
    struct Deleted {
        std::string group;
        std::int64_t timeMs = 0;
    };

    bool markDeleted(const GroupEvent& event);
    void followLeaves(const GroupEvent& event, GroupRow& row);

    std::size_t m_mostDeleted;
    std::map<std::string, GroupRow> m_rows;
    std::deque<Deleted> m_deleted;  // in the order in which they went
    // Of the groups whose latest roster is from a JoinGroup response.
    std::map<std::string, std::vector<std::string>> m_wireRosters;
};

}  // namespace brokerscope
