#include "core/groups/assignors/assignment_explanation.h"

#include "core/base/strings/counted.h"

#include <algorithm>
#include <fmt/format.h>
#include <numeric>

namespace brokerscope {
namespace {

constexpr double kMinUnevenTrafficRatio = 1.25;  // rates are samples
constexpr double kMinSevereRatio = 1.5;
// At low rates, a sticky partitioner makes any partition look busy for a while.
constexpr double kMinComparedPerHour = 3'600;
constexpr double kMinSeverePerHour = 50 * kMinComparedPerHour;

std::string assignorRule(Assignor assignor, const AssignorGroup& group) {
    const bool hasStatic = group.members.front().isStatic();
    const std::string order = hasStatic ? "in the order of the instance IDs." : "in the order of the member IDs.";
    if (assignorInfo(assignor).isSticky) {
        return fmt::format("The {} assignor evens out the number of partitions, and moves as few as it can.",
                           assignorInfo(assignor).name);
    }
    return (assignor == Assignor::RoundRobin ? "Round robin deals out all partitions in turn, "
                                             : "Range divides each topic separately, ") +
           order;
}

std::string countRangeText(const std::vector<std::int64_t>& counts) {
    const auto [fewest, most] = std::ranges::minmax(counts);
    return fewest == most ? std::to_string(most) : fmt::format("{} to {}", fewest, most);
}

// What holds for any assignor.
std::string checkedResult(const ObservedAssignment& observed) {
    if (observed.isShared) {
        return "The members of a share group may read the same partition, so its assignment is not predicted.";
    }
    const AssignorGroup& group = observed.group;
    std::uint64_t unowned = 0;
    std::uint64_t unsubscribed = 0;
    for (std::uint32_t topic = 0; topic < group.owners.size(); ++topic) {
        for (const std::uint32_t owner : group.owners[topic]) {
            if (owner == kNoOwner) {
                ++unowned;
            } else if (!std::ranges::binary_search(group.members[owner].topics, topic)) {
                ++unsubscribed;
            }
        }
    }
    std::string text = observed.assignorName.empty()
                           ? "The assignor is not known"
                           : fmt::format("The assignor \"{}\" has its own rules", observed.assignorName);
    text += fmt::format(", so its result is checked but not predicted. {} per member: {}.",
                        observed.isOfConsumers ? "Partitions" : "Partitions or tasks",
                        countRangeText(group.counts(group.owners)));
    for (const auto& [count, label] : {std::pair{unowned, "Without a known owner"},
                                       {observed.ownedTwice, "Assigned twice"},
                                       {unsubscribed, "Outside their owner's subscription"}}) {
        if (count > 0) {
            text += fmt::format(" {}: {}.", label, count);
        }
    }
    return unowned + unsubscribed + observed.ownedTwice == 0 ? text + " Each has one owner." : text;
}

std::string settingAdvice(const ObservedAssignment& observed, Assignor better) {
    std::string advice = observed.isOfBroker
                             ? fmt::format(" Set group.remote.assignor={}", assignorInfo(better).protocolName)
                             : " Change partition.assignment.strategy";
    if (assignorInfo(better).isEager != assignorInfo(observed.assignor.value_or(better)).isEager) {
        advice += " (eager and cooperative members cannot simply be mixed)";
    }
    return advice + (observed.assignorName == "range" && observed.group.topics.size() > 1
                         ? ", unless the application joins these topics by partition."
                         : ".");
}

void explainCounts(const ObservedAssignment& observed, const AssignorGroup& group, AssignmentExplanation& explanation) {
    const std::vector<std::int64_t> counts = group.counts(group.owners);
    const auto [fewest, most] = std::ranges::minmax(counts);
    if (most - fewest <= 1) {
        return;
    }
    const AssignorMember& busiest =
        group.members[static_cast<std::size_t>(std::ranges::max_element(counts) - counts.begin())];
    explanation.busiest = busiest.lane;
    explanation.imbalance =
        fmt::format("{} has {} partitions and another member {}, because {}.", busiest.name, most, fewest,
                    group.hasEqualSubscriptions() ? "range gives each topic's remainder to the same first members"
                                                  : "the members subscribe to different topics");
    std::pair best(most, -fewest);
    for (const Assignor other : {Assignor::RoundRobin, Assignor::CooperativeSticky, Assignor::Uniform}) {
        if (assignorInfo(other).isOfBroker != observed.isOfBroker) {
            continue;
        }
        const std::vector<std::int64_t> after = group.counts(assignPartitions(other, group));
        const auto [newFewest, newMost] = std::ranges::minmax(after);
        if (std::pair(newMost, -newFewest) < best) {
            best = {newMost, -newFewest};
            const bool isEstimate = assignorInfo(other).isSticky && !group.hasEqualSubscriptions();
            explanation.advice = fmt::format("With {}, each member would have {}{}.", assignorInfo(other).protocolName,
                                             isEstimate ? "about " : "", countRangeText(after)) +
                                 settingAdvice(observed, other);
            explanation.isSevere = static_cast<double>(most) >= kMinSevereRatio * static_cast<double>(newMost) ||
                                   (fewest == 0 && newFewest > 0);
        }
    }
}

std::vector<double> trafficByMember(const ObservedAssignment& observed, const OwnersByPartition& owners) {
    std::vector<double> traffic(observed.group.members.size());
    for (std::size_t topic = 0; topic < observed.writtenPerHour.size(); ++topic) {
        for (std::size_t at = 0; at < owners[topic].size(); ++at) {
            if (owners[topic][at] != kNoOwner) {
                traffic[owners[topic][at]] += static_cast<double>(observed.writtenPerHour[topic][at]);
            }
        }
    }
    return traffic;
}

// Only assignors whose exact result is known can promise a better share.
void explainTraffic(const ObservedAssignment& observed, const AssignorGroup& group,
                    AssignmentExplanation& explanation) {
    const std::vector<double> traffic = trafficByMember(observed, group.owners);
    const auto most = std::ranges::max_element(traffic);
    const double total = std::accumulate(traffic.begin(), traffic.end(), 0.0);
    const auto busiest = static_cast<std::size_t>(most - traffic.begin());
    const std::vector<std::int64_t> counts = group.counts(group.owners);
    const std::int64_t partitions = std::accumulate(counts.begin(), counts.end(), std::int64_t{0});
    if (*most < kMinComparedPerHour || *most * static_cast<double>(partitions) <
                                           kMinUnevenTrafficRatio * total * static_cast<double>(counts[busiest])) {
        return;
    }
    explanation.busiest = group.members[busiest].lane;
    explanation.imbalance = fmt::format(
        "{} gets {:.0f} % of the records with {} of {} partitions, because assignors count partitions, not traffic.",
        group.members[busiest].name, 100 * *most / total, counts[busiest], partitions);
    double best = *most / kMinUnevenTrafficRatio;
    for (const AssignorInfo& other : kAssignors) {
        if (other.isSticky || other.isOfBroker != observed.isOfBroker) {
            continue;
        }
        if (const double after = std::ranges::max(trafficByMember(observed, assignPartitions(other.assignor, group)));
            after < best) {
            best = after;
            explanation.advice = fmt::format("With {}, no member would get more than {:.0f} %.", other.protocolName,
                                             100 * after / total) +
                                 settingAdvice(observed, other.assignor);
            explanation.isSevere = *most >= kMinSevereRatio * after && *most >= kMinSeverePerHour;
        }
    }
}

}  // namespace

std::string AssignmentExplanation::text() const {
    return summary + (imbalance.empty() ? "" : ' ' + imbalance) + (advice.empty() ? "" : ' ' + advice);
}

AssignmentExplanation explainAssignment(const ObservedAssignment& observed) {
    if (!observed.assignor) {
        return {checkedResult(observed)};
    }
    // The assignor has not seen partitions that were added since.
    AssignorGroup group = observed.group;
    std::uint64_t assigned = 0;
    std::uint64_t added = 0;
    for (std::vector<std::uint32_t>& owners : group.owners) {
        for (; !owners.empty() && owners.back() == kNoOwner; owners.pop_back()) {
            ++added;
        }
        assigned += owners.size();
    }
    if (observed.ownedTwice > 0 || assignPartitions(*observed.assignor, group) != group.owners) {
        return {
            fmt::format("The assignment is not what Kafka's {} assignor gives for the members that this source shows.",
                        observed.assignorName)};
    }
    AssignmentExplanation explanation{.summary = assignorRule(*observed.assignor, group), .isAsExpected = true};
    explanation.summary += fmt::format(" The assignment of {} matches that.", counted(assigned, "partition"));
    if (added > 0) {
        explanation.summary += fmt::format(" It lacks {}: new ones are assigned at the next metadata refresh.",
                                           counted(added, "partition"));
        return explanation;
    }
    explainCounts(observed, group, explanation);
    AssignmentExplanation byTraffic{.summary = explanation.summary, .isAsExpected = true};
    explainTraffic(observed, group, byTraffic);
    return explanation.imbalance.empty() || (byTraffic.isSevere && !explanation.isSevere) ? byTraffic : explanation;
}

}  // namespace brokerscope
