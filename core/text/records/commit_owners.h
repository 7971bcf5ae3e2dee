#pragma once

#include "core/groups/sources/member_data.h"
#include "core/storage/consumer_offsets/group_fact.h"
#include "core/storage/consumer_offsets/group_record.h"
#include "core/text/records/templated_info.h"

namespace brokerscope {

// Follows who owns each partition, through consecutive records of one partition of __consumer_offsets. A commit's
// record names no member. Not thread safe.
class CommitOwners {
public:
    // Whether take() uses records of that type, so that others need not be decoded.
    static bool follows(std::int16_t recordType);
    // Such a record, with its value. `seen` has the members' client ids.
    void take(const GroupRecord& record, const GroupFact& fact, const MemberData& data, const SeenMembers& seen,
              const TopicNameOf& nameOf);
    // The short name of the member that owned the commit's partition. Null: none is known to.
    const std::string* ownerOf(const GroupRecord& commit) const;
    std::size_t footprint() const { return m_footprint; }  // approximate bytes ever added

private:
    struct Owner {
        std::string memberId;
        std::string name;
    };
    struct Group {
        // By a topic's name, the bytes of its id, or a subtopology.
        std::map<std::string, std::map<std::int32_t, Owner>, std::less<>> owners;
        std::map<std::string, std::string, std::less<>> subtopologies;  // by topic
    };

    Group& groupOf(std::string_view name);
    void assign(Group& group, const Owner& owner, const SharedAssignment& assignment, const TopicNameOf& nameOf);

    std::map<std::string, Group, std::less<>> m_groups;
    std::size_t m_footprint = 0;
};

}  // namespace brokerscope
