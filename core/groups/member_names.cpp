#include "core/groups/member_names.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMinSuffixLength = 4;

const std::string& givenName(const MemberLane& lane) {
    return lane.instanceId.empty() ? lane.clientId : lane.instanceId;
}

// Coordinators of classic groups put the client id before a UUID.
std::string_view distinctPart(const MemberLane& lane) {
    const std::string_view id = lane.memberId;
    const std::size_t prefix = lane.clientId.size();
    const bool hasPrefix = id.size() > prefix + 1 && id.starts_with(lane.clientId) && id[prefix] == '-';
    return hasPrefix ? id.substr(prefix + 1) : id;
}

// Kafka Streams: "app-1-StreamThread-2-consumer" is "app-1 #2".
std::string withoutStreamThread(const std::string& name) {
    constexpr std::string_view kThread = "-StreamThread-";
    constexpr std::string_view kEnd = "-consumer";
    const std::size_t at = name.rfind(kThread);
    const std::size_t number = at + kThread.size();
    if (at == std::string::npos || !name.ends_with(kEnd) || number + kEnd.size() >= name.size()) {
        return name;
    }
    return name.substr(0, at) + " #" + name.substr(number, name.size() - kEnd.size() - number);
}

}  // namespace

std::string shortMemberName(const GroupLanes& lanes, MemberIndex member) {
    if (static_cast<std::size_t>(member) >= lanes.members.size()) {
        return {};
    }
    const MemberLane& lane = lanes.members[static_cast<std::size_t>(member)];
    if (!lane.instanceId.empty() || lane.clientId.empty()) {
        return lane.instanceId.empty() ? lane.memberId : lane.instanceId;
    }
    const std::string_view own = distinctPart(lane);
    std::size_t length = 0;
    for (const MemberLane& other : lanes.members) {
        if (&other != &lane && givenName(other) == lane.clientId) {
            const auto shared = std::ranges::mismatch(own, distinctPart(other)).in1 - own.begin();
            length = std::max({length, kMinSuffixLength, static_cast<std::size_t>(shared) + 1});
        }
    }
    while (length < own.size() && (static_cast<unsigned char>(own[length]) & 0xc0U) == 0x80U) {
        ++length;  // to the end of a UTF-8 character
    }
    return withoutStreamThread(lane.clientId) + (length == 0 ? "" : "·" + std::string(own.substr(0, length)));
}

std::string shortMemberId(const std::string& memberId, const std::string& clientId) {
    constexpr std::size_t kUuidSuffix = 37;
    const bool endsWithUuid = memberId.size() > kUuidSuffix && memberId[memberId.size() - kUuidSuffix] == '-' &&
                              std::count(memberId.end() - kUuidSuffix, memberId.end(), '-') == 5;
    MemberLane lane;
    lane.memberId = memberId;
    lane.clientId = endsWithUuid ? memberId.substr(0, memberId.size() - kUuidSuffix) : clientId;
    if (lane.clientId.empty() || memberId.empty()) {
        return memberId + lane.clientId;
    }
    return withoutStreamThread(lane.clientId) + "·" + std::string(distinctPart(lane).substr(0, kMinSuffixLength));
}

MemberIndex findMember(const GroupLanes& lanes, std::string_view memberId) {
    for (std::size_t at = lanes.members.size(); at-- > 0;) {
        if (lanes.members[at].memberId == memberId) {
            return static_cast<MemberIndex>(at);
        }
    }
    return MemberIndex::None;
}

}  // namespace brokerscope
