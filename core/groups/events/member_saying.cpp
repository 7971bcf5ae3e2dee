#include "core/groups/events/member_saying.h"

#include "core/base/strings/ascii.h"

#include <algorithm>
#include <array>

namespace brokerscope {

GroupReason leaveReason(std::string_view reason) {
    constexpr std::string_view kPollTimeout = "poll timeout";
    const auto same = [](char left, char right) { return equalIgnoringCase(left, right); };
    return std::ranges::search(reason, kPollTimeout, same).empty() ? GroupReason::Left : GroupReason::PollTimeout;
}

std::string_view groupReasonName(GroupReason reason) {
    static constexpr std::array<std::string_view, 17> kNames = {"unknown",
                                                                "joined",
                                                                "left",
                                                                "sessionTimeout",
                                                                "pollTimeout",
                                                                "fenced",
                                                                "staticReplaced",
                                                                "subscriptionChanged",
                                                                "metadataChanged",
                                                                "configChanged",
                                                                "assignorChanged",
                                                                "coordinatorMoved",
                                                                "migration",
                                                                "leaderRejoined",
                                                                "rejoined",
                                                                "probing",
                                                                "unknown"};
    return kNames.at(static_cast<std::size_t>(reason));
}

}  // namespace brokerscope
