#pragma once

#include "core/groups/assignors/observed_assignment.h"

namespace brokerscope {

// Why a group's partitions are where they are. The texts are sentences, and may hold peers' names.
struct AssignmentExplanation {
    std::string summary;
    bool isAsExpected = false;  // the named assignor gives it
    // These are empty unless it is as expected, and uneven.
    std::string imbalance = {};  // who has how much, and why
    std::string advice = {};     // the assignor that does better; empty: none does
    bool isSevere = false;       // it does much better
    MemberIndex busiest = MemberIndex::None;

    std::string text() const;  // all of them
};

AssignmentExplanation explainAssignment(const ObservedAssignment& observed);

}  // namespace brokerscope
