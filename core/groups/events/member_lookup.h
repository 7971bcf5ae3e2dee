#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>

namespace brokerscope {

struct GroupLanes;
struct MemberTable;

// Caches an index of the members of the GroupLanes that holds it, for the functions of member_names.h. The index is
// built once the same members have been searched often enough to pay for it. A copy starts empty. Thread safe.
class MemberLookup {
public:
    // Building the index costs about as much as this many passes over the members.
    static constexpr std::size_t kScansBeforeIndex = 16;

    MemberLookup() = default;
    MemberLookup(const MemberLookup& /*other*/) noexcept {}
    MemberLookup& operator=(const MemberLookup& /*other*/) noexcept { return *this; }  // the members get a new revision
    ~MemberLookup() = default;

    // Counts a search. Null: the caller scans the members.
    std::shared_ptr<const MemberTable> table(const GroupLanes& holder) const;

private:
    mutable std::mutex m_mutex;
    mutable std::uint64_t m_revision = 0;
    mutable std::size_t m_scans = 0;
    mutable std::shared_ptr<const MemberTable> m_table;
};

}  // namespace brokerscope
