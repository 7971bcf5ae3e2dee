#pragma once

#include "core/groups/assignors/observed_assignment.h"

namespace brokerscope {

// What would be different. What is absent stays as it is.
struct AssignmentChange {
    std::optional<Assignor> assignor = {};
    std::optional<std::uint32_t> members = {};             // the last ones in the assignors' order leave
    std::map<std::string, std::uint32_t> partitions = {};  // all members subscribe to a new topic
    // The member ids of those that join, or their start; in a group of static members, their instance ids.
    std::vector<std::string> newMembers = {};

    bool operator==(const AssignmentChange&) const = default;
};

struct AssignmentPrediction {
    enum class Precision : std::uint8_t { Exact, Counts, Estimate };
    struct Member {
        std::string id;
        std::string name;
        MemberIndex lane = MemberIndex::None;  // None: it is new
        SharedAssignment partitions;
        std::size_t gained = 0;
        std::size_t lost = 0;

        std::string changeText() const;  // "+2 -1", "unchanged"
    };

    Assignor assignor = Assignor::Range;
    std::vector<Member> members;  // in the assignor's order
    std::uint64_t owned = 0;      // before
    std::uint64_t moved = 0;      // of those
    std::uint64_t paused = 0;     // likewise
    std::uint64_t abandoned = 0;  // of the paused ones: their last subscriber has left
    Precision precision = Precision::Exact;
    std::vector<std::string> notes;  // sentences on what is assumed or uncertain

    std::string movesText() const;   // "2 of 6 partitions move."
    std::string pausesText() const;  // empty: nothing was owned
};

// `observed` may be empty, for a group that does not exist. Errors: Other, as a sentence.
Result<AssignmentPrediction> predictAssignment(const ObservedAssignment& observed, const AssignmentChange& change);

}  // namespace brokerscope
