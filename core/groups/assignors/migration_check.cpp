#include "core/groups/assignors/migration_check.h"

#include "core/base/strings/ascii.h"
#include "core/groups/events/member_details.h"
#include "core/groups/sources/task_reading.h"
#include "core/groups/timeline/group_moment.h"
#include "core/groups/timeline/member_names.h"
#include "core/schema/schema_registry.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <utility>

namespace brokerscope {
namespace {

void checkMembers(const TimelineSnapshot& timeline, const std::vector<MemberAt>& members, const GroupSettings& settings,
                  MigrationCheck& check) {
    const std::string& assignor = timeline.lanes.states.back().assignor;
    if (timeline.protocolType != "consumer" && !timeline.protocolType.empty()) {
        check.obstacles.push_back(fmt::format("its protocol type is {}, not consumer", timeline.protocolType));
        return;
    }
    bool hasUserData = false;
    bool isUnknown = members.empty();
    std::string malformed;
    for (const MemberAt& at : members) {
        const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(at.member)];
        hasUserData = hasUserData || (lane.details != nullptr && lane.details->hasUserData);
        isUnknown = isUnknown || lane.details == nullptr;
        if (!lane.undecoded.empty()) {
            malformed = shortMemberName(timeline.lanes, at.member);
        }
    }
    if (assignor == kStreamsAssignor) {
        check.obstacles.emplace_back(
            "it is a Kafka Streams application, which can only move offline, to the streams protocol");
    } else if (hasUserData && !settings.ignoresUserData()) {
        check.obstacles.push_back(
            fmt::format("the assignor {} puts user data into its assignments, which would be lost", assignor));
    } else if (!malformed.empty()) {
        check.obstacles.push_back(fmt::format("the subscription or assignment of {} is malformed", malformed));
    } else if (isUnknown) {
        check.unknowns.emplace_back("the members' assignments");
    } else if (hasUserData) {
        check.loss = fmt::format("this broker would discard the user data in the assignments of {}", assignor);
    }
}

void checkOnlineSettings(const GroupSettings& settings, std::size_t members, MigrationCheck& check) {
    const auto policy = settings.ofBrokers(group_setting::kMigrationPolicy);
    const auto maxSize = settings.numberOfBrokers(group_setting::kMaxSize);
    if (policy && !equalIgnoringCase(*policy, "bidirectional") && !equalIgnoringCase(*policy, "upgrade")) {
        check.obstacles.push_back(fmt::format("{} is {}", group_setting::kMigrationPolicy, *policy));
    }
    // The member that joins counts too.
    if (maxSize && std::cmp_greater_equal(members, *maxSize)) {
        check.obstacles.push_back(
            fmt::format("it has {} members, and {} is {}", members, group_setting::kMaxSize, *maxSize));
    }
    if (!policy || !maxSize) {
        const std::int16_t error = settings.brokerError();
        check.unknowns.push_back(
            fmt::format("the broker's {} and {}{}", group_setting::kMigrationPolicy, group_setting::kMaxSize,
                        error == 0 ? "" : " (" + SchemaRegistry::embedded().errorName(error) + ')'));
    }
}

}  // namespace

std::optional<bool> MigrationCheck::isPossible() const {
    return obstacles.empty() && !unknowns.empty() ? std::nullopt : std::optional(obstacles.empty());
}

std::string MigrationCheck::text() const {
    constexpr std::string_view kSubject = "Online migration to the consumer protocol";
    if (!obstacles.empty()) {
        return fmt::format("{} is not possible: {}.", kSubject, fmt::join(obstacles, "; "));
    }
    if (!unknowns.empty()) {
        return fmt::format("{} is probably possible. Not checked: {}.", kSubject, fmt::join(unknowns, "; "));
    }
    return fmt::format("{} is possible{}{}.", kSubject, loss.empty() ? "" : ", but ", loss);
}

std::optional<MigrationCheck> checkMigration(const TimelineSnapshot& timeline, const GroupSettings* settings) {
    if (timeline.type != GroupType::Classic) {
        return std::nullopt;
    }
    static const GroupSettings kNone;
    const GroupSettings& known = settings != nullptr ? *settings : kNone;
    MigrationCheck check;
    const auto protocols = known.ofBrokers(group_setting::kProtocols);
    if (protocols && asciiLowered(*protocols).find("consumer") == std::string::npos) {
        check.obstacles.push_back(fmt::format("{} is {}", group_setting::kProtocols, *protocols));
    } else if (known.hasConsumerProtocol() == false) {
        check.obstacles.emplace_back("the broker lacks the consumer protocol, or its feature group.version is 0");
    }
    if (timeline.lanes.states.empty()) {
        check.unknowns.emplace_back("the group's members");
    } else if (timeline.lanes.states.back().state != "Empty") {
        const std::vector<MemberAt> members = membersAt(timeline, timeline.lastMs);
        checkMembers(timeline, members, known, check);
        checkOnlineSettings(known, members.size(), check);
    } else if (!known.hasConsumerProtocol()) {
        // A group without members is replaced, whatever the policy.
        check.unknowns.emplace_back("the broker's features");
    }
    return check;
}

}  // namespace brokerscope
