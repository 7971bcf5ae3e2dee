#include "core/groups/sources/followed_group.h"

#include "core/exchange/brokers/node_values.h"
#include "core/groups/sources/group_answer.h"
#include "core/groups/sources/heartbeat_steps.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope {
namespace {

// Errors after which the coordinator has no such member (any more). FENCED_MEMBER_EPOCH is none of them: the member may
// live on under its other epoch.
constexpr std::array<std::pair<std::int16_t, GroupReason>, 2> kEndingErrors{{
    {25, GroupReason::Unknown},  // UNKNOWN_MEMBER_ID
    {82, GroupReason::Fenced},   // FENCED_INSTANCE_ID
}};

std::string errorWords(const GroupExchange& exchange, std::int16_t errorCode) {
    if (exchange.registry == nullptr) {
        return {};
    }
    // With a message it is about something that the member asked for.
    const GroupType type = HeartbeatSteps::heartbeatType(exchange.apiKey);
    const bool isSwitchedOff =
        errorCode == error_code::kUnsupportedVersion && type != GroupType::Unknown && exchange.errorMessage.empty();
    return isSwitchedOff ? refusalText(*exchange.registry, errorCode, type) : exchange.registry->errorName(errorCode);
}

}  // namespace

void sayRefused(EventList& events, const GroupExchange& exchange, const std::string& memberId, std::int16_t errorCode) {
    if (errorCode == 0) {
        return;
    }
    events.at(exchange.endMs());
    std::string words = errorWords(exchange, errorCode);
    words += exchange.errorMessage.empty() ? "" : ": " + exchange.errorMessage;
    const bool isJoin = exchange.apiKey == api_key::kJoinGroup || exchange.apiKey == api_key::kSyncGroup ||
                        integerField(exchange.request, "memberEpoch", -1) == 0;
    events.say(MemberRefused{memberId, exchange.api, errorCode, words, exchange.clientId, isJoin});
    const auto ending = std::ranges::find(kEndingErrors, errorCode, &std::pair<std::int16_t, GroupReason>::first);
    if (ending != kEndingErrors.end() && !memberId.empty()) {
        events.say(MemberGone{memberId, ending->second, words, {}});
    }
}

}  // namespace brokerscope
