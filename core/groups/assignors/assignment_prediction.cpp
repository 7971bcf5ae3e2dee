#include "core/groups/assignors/assignment_prediction.h"

#include "core/base/strings/counted.h"
#include "core/groups/assignors/assignment_explanation.h"

#include <algorithm>
#include <fmt/format.h>
#include <numeric>

namespace brokerscope {
namespace {

using PredictionPrecision = AssignmentPrediction::Precision;

// Trying each place of a new member costs one assignment.
constexpr std::size_t kMaxTriedPlaces = 100;

Result<void> checkChange(const AssignorGroup& group, const AssignmentChange& change, std::size_t members) {
    std::map<std::string, std::uint64_t> counts(change.partitions.begin(), change.partitions.end());
    for (std::size_t topic = 0; topic < group.topics.size(); ++topic) {
        const std::size_t present = group.owners[topic].size();
        if (counts.try_emplace(group.topics[topic], present).first->second < present) {
            return failure(MessageId::Other, {fmt::format("{} has {}, and Kafka cannot remove any", group.topics[topic],
                                                          counted(present, "partition"))});
        }
    }
    if (members == 0) {
        return failure(MessageId::Other, {"A group needs at least one member"});
    }
    if (!change.newMembers.empty() && members < group.members.size() + change.newMembers.size()) {
        return failure(MessageId::Other, {"The number of members must include the present and the named new ones"});
    }
    for (const std::string& id : change.newMembers) {
        if (std::ranges::count(group.members, memberSortKey({}, id), &AssignorMember::sortKey) > 0) {
            return failure(MessageId::Other,
                           {"A member with the instance ID " + id + " would replace the present one"});
        }
    }
    std::uint64_t total = 0;
    for (const auto& [topic, count] : counts) {
        total += count;
    }
    return checkAssignorLimits(members, counts.size(), total);
}

void setPartitionCount(AssignorGroup& group, const std::string& topic, std::uint32_t count) {
    const std::uint32_t index = group.topicIndex(topic);
    if (index == group.topics.size() || group.topics[index] != topic) {
        group.topics.insert(group.topics.begin() + index, topic);
        group.owners.emplace(group.owners.begin() + index);
        for (AssignorMember& member : group.members) {
            const auto later = std::ranges::lower_bound(member.topics, index);
            std::for_each(later, member.topics.end(), [](std::uint32_t& one) { ++one; });
            member.topics.insert(later, index);
        }
    }
    group.owners[index].resize(count, kNoOwner);
}

// Returns whether the place of each in the order is known.
bool addNewMembers(AssignorGroup& group, const std::vector<std::string>& names, std::size_t count) {
    const std::size_t present = group.members.size();
    const bool areStatic = present > 0 && group.members.back().isStatic();
    std::vector<std::uint32_t> topics(group.topics.size());
    std::iota(topics.begin(), topics.end(), 0);
    bool arePlaced = true;
    for (std::size_t at = 0; present + at < count; ++at) {
        const bool isNamed = at < names.size();
        const std::string id = isNamed ? names[at] : fmt::format("{}member-{}", present > 0 ? "new-" : "", at + 1);
        // A classic member's id is its client id, a hyphen and a random part.
        const std::string key = memberSortKey(id + '-', areStatic ? id : "");
        const bool isPlaced = isNamed && std::ranges::none_of(group.members, [&](const AssignorMember& other) {
                                  return areStatic ? other.sortKey == key : other.sortKey.starts_with(key);
                              });
        group.members.push_back({id, isPlaced ? key : fmt::format("2{:010}", at), topics, id});
        arePlaced = arePlaced && (isPlaced || present == 0);
    }
    return arePlaced;
}

// The new member is the last one.
std::string placeNote(Assignor assignor, AssignorGroup group, std::size_t present) {
    std::string note =
        "A new member is shown last, but its ID decides its place, and so who gets what and how many move";
    if (group.members.size() != present + 1 || present > kMaxTriedPlaces) {
        return note + '.';
    }
    std::vector<std::uint64_t> moves;
    for (std::size_t place = 0; place <= present; ++place) {
        group.members.back().sortKey = place == 0 ? "0" : group.members[place - 1].sortKey + '\0';
        moves.push_back(movedPartitions(group.owners, assignPartitions(assignor, group)));
    }
    const auto [fewest, most] = std::ranges::minmax(moves);
    return fewest == most ? "A new member is shown last, but its ID decides who gets what."
                          : fmt::format("{}: {} to {}.", note, fewest, most);
}

void addPredictionNotes(AssignmentPrediction& prediction, const ObservedAssignment& observed,
                        const AssignorGroup& group, bool arePlaced) {
    const auto note = [&prediction](bool applies, PredictionPrecision precision, std::string text) {
        if (applies) {
            prediction.precision = std::max(prediction.precision, precision);
            prediction.notes.push_back(std::move(text));
        }
    };
    using enum AssignmentPrediction::Precision;
    const std::size_t present = observed.group.members.size();
    const bool isSticky = assignorInfo(prediction.assignor).isSticky;
    const bool areEqual = group.hasEqualSubscriptions();
    note(isSticky && areEqual, Counts, "Only the counts are certain, not who gets which partition.");
    note(isSticky && !areEqual, Estimate, "The subscriptions differ, so even the counts are an estimate.");
    if (!isSticky && !arePlaced) {
        note(true, areEqual ? Counts : Estimate, placeNote(prediction.assignor, group, present));
    }
    note(observed.assignor == prediction.assignor && !explainAssignment(observed).isAsExpected, Estimate,
         "This is the result of Kafka's assignor; the group's own may differ again.");
    note(group.members.size() < present, Exact, "The last members in the assignor's order are the ones that leave.");
    note(group.members.size() > present && !areEqual, Exact, "New members subscribe to all of the group's topics.");
    note(observed.areSubscriptionsAssumed && group.topics.size() > 1, Exact,
         "All members are assumed to subscribe to all assigned topics.");
    note(observed.areCountsAssumed, Exact, "Only the members and partitions in this source are counted.");
}

}  // namespace

std::string AssignmentPrediction::Member::changeText() const {
    if (gained > 0 && lost > 0) {
        return fmt::format("+{} -{}", gained, lost);
    }
    if (gained + lost == 0) {
        return partitions->empty() ? "idle" : "unchanged";
    }
    return fmt::format("{}{}", gained > 0 ? '+' : '-', gained + lost);
}

std::string AssignmentPrediction::movesText() const {
    const std::string text =
        moved == 0 ? "No partition moves."
                   : fmt::format("{} of {} {}.", moved, counted(owned, "partition"), moved == 1 ? "moves" : "move");
    return abandoned == 0 ? text
                          : fmt::format("{} No subscriber is left for {}.", text, counted(abandoned, "partition"));
}

std::string AssignmentPrediction::pausesText() const {
    if (owned == 0) {
        return {};
    }
    if (assignorInfo(assignor).isEager) {
        return fmt::format("A rebalance with {} pauses every partition ({}).", assignorInfo(assignor).name, paused);
    }
    return paused == 0 ? "None pauses." : "Only those pause.";
}

Result<AssignmentPrediction> predictAssignment(const ObservedAssignment& observed, const AssignmentChange& change) {
    const std::optional<Assignor> assignor = change.assignor ? change.assignor : observed.assignor;
    if (!observed.isOfConsumers) {
        return failure(MessageId::Other, {"Nothing is predicted for Streams, Connect and share groups"});
    }
    if (!assignor) {
        return failure(MessageId::Other, {"Select one of Kafka's assignors to compare it with"});
    }
    AssignorGroup group = observed.group;
    const std::size_t members = change.members ? *change.members : group.members.size() + change.newMembers.size();
    if (const auto checked = checkChange(group, change, members); !checked) {
        return std::unexpected(checked.error());
    }
    for (const auto& [topic, count] : change.partitions) {
        setPartitionCount(group, topic, count);
    }
    group.members.resize(std::min(members, group.members.size()));
    const bool arePlaced = addNewMembers(group, change.newMembers, members);
    const OwnersByPartition owners = assignPartitions(*assignor, group);
    const std::vector<std::int64_t> owned = observed.group.counts(observed.group.owners);
    AssignmentPrediction prediction;
    prediction.assignor = *assignor;
    prediction.owned = static_cast<std::uint64_t>(std::accumulate(owned.begin(), owned.end(), std::int64_t{0}));
    prediction.moved = movedPartitions(group.owners, owners);
    for (std::size_t topic = 0; topic < owners.size(); ++topic) {
        if (!owners[topic].empty() && owners[topic].front() == kNoOwner) {
            prediction.abandoned +=
                owners[topic].size() - static_cast<std::size_t>(std::ranges::count(group.owners[topic], kNoOwner));
        }
    }
    prediction.paused = assignorInfo(*assignor).isEager ? prediction.owned : prediction.moved + prediction.abandoned;
    const std::vector<Assignment> before = group.assignments(group.owners);
    const std::vector<Assignment> after = group.assignments(owners);
    for (const std::uint32_t at : group.memberOrder()) {
        const AssignorMember& member = group.members[at];
        const std::size_t retained = partitionCount(assignmentOverlap(before[at], after[at]));
        prediction.members.push_back({member.id, member.name, member.lane,
                                      std::make_shared<const Assignment>(after[at]),
                                      partitionCount(after[at]) - retained, partitionCount(before[at]) - retained});
    }
    addPredictionNotes(prediction, observed, group, arePlaced);
    return prediction;
}

}  // namespace brokerscope
