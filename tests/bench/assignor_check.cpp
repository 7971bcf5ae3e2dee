// Reads the lines of `scripts/conformance.sh assignors`, and compares our assignors' results and times with Kafka's.
#include "core/groups/assignors/assignors.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <iostream>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr int kTimedRounds = 200;

struct Agreement {
    int cases = 0;
    int owners = 0;
    int counts = 0;
    int moves = 0;
    int failures = 0;
};

AssignorGroup groupOfCase(const nlohmann::json& one) {
    AssignorGroup group;
    group.owners = one.at("before").get<OwnersByPartition>();
    group.topics.resize(group.owners.size());
    for (const auto& member : one.at("members")) {
        const auto id = member.at("id").get<std::string>();
        group.members.push_back({id, memberSortKey(id, member.at("instance").get<std::string>()),
                                 member.at("topics").get<std::vector<std::uint32_t>>()});
    }
    return group;
}

// Each subscribed partition is with a subscriber, and no other subscriber has two fewer.
bool isBalanced(const AssignorGroup& group, const OwnersByPartition& owners) {
    const std::vector<std::int64_t> counts = group.counts(owners);
    for (std::size_t member = 0; member < counts.size(); ++member) {
        for (const std::uint32_t topic : group.members[member].topics) {
            if (std::ranges::any_of(owners[topic], [&](std::uint32_t owner) {
                    return owner == kNoOwner || counts[owner] > counts[member] + 1 ||
                           !std::ranges::binary_search(group.members[owner].topics, topic);
                })) {
                return false;
            }
        }
    }
    return true;
}

double medianMs(Assignor assignor, const AssignorGroup& group) {
    std::vector<std::chrono::duration<double, std::milli>> times(kTimedRounds);
    for (auto& time : times) {
        const auto start = std::chrono::steady_clock::now();
        assignPartitions(assignor, group);
        time = std::chrono::steady_clock::now() - start;
    }
    std::ranges::sort(times);
    return times[times.size() / 2].count();
}

void compareCase(const nlohmann::json& one, std::map<std::string, Agreement>& agreements) {
    const AssignorInfo& info =
        *std::ranges::find(kAssignors, one.at("assignor").get<std::string>(), &AssignorInfo::name);
    const AssignorGroup group = groupOfCase(one);
    const OwnersByPartition ours = assignPartitions(info.assignor, group);
    const auto theirs = one.at("after").get<OwnersByPartition>();
    const bool countsAgree = std::ranges::is_permutation(group.counts(ours), group.counts(theirs));
    const bool movesAgree = movedPartitions(group.owners, ours) == movedPartitions(group.owners, theirs);
    const bool areEqual = group.hasEqualSubscriptions();
    const bool isRight =
        info.isSticky ? isBalanced(group, ours) && (!areEqual || (countsAgree && movesAgree)) : ours == theirs;
    const std::string name = fmt::format("{}, {} subscriptions", info.name, areEqual ? "equal" : "differing");
    Agreement& agreement = agreements[name];
    ++agreement.cases;
    agreement.owners += ours == theirs ? 1 : 0;
    agreement.counts += countsAgree ? 1 : 0;
    agreement.moves += movesAgree ? 1 : 0;
    if (!isRight && ++agreement.failures == 1) {
        fmt::print("differs: {:.2000}\n", one.dump());
    }
    if (const auto kafkaMs = one.at("ms").get<double>(); kafkaMs > 0) {
        const double ms = medianMs(info.assignor, group);
        fmt::print("{}: Kafka {:.2f} ms, Brokerscope {:.2f} ms, ratio {:.1f}\n", name, kafkaMs, ms, kafkaMs / ms);
    }
}

}  // namespace
}  // namespace brokerscope

int main() try {
    std::map<std::string, brokerscope::Agreement> agreements;
    constexpr std::size_t kUntimedKinds = 2;  // see AssignorCases.main()
    bool isTimed = false;
    for (std::string line; std::getline(std::cin, line);) {
        const auto one = nlohmann::json::parse(line);
        isTimed = one.at("ms").get<double>() > 0;
        compareCase(one, agreements);
    }
    bool isRight = agreements.size() == 2 * brokerscope::kAssignors.size() - (isTimed ? kUntimedKinds : 0);
    for (const auto& [name, one] : agreements) {
        fmt::print("{}: of {} cases, owners agree in {}, counts in {}, moves in {}; {} failed\n", name, one.cases,
                   one.owners, one.counts, one.moves, one.failures);
        isRight = isRight && one.failures == 0;
    }
    return isRight ? 0 : 1;
} catch (const std::exception& error) {
    std::cerr << error.what() << '\n';
    return 2;
}
