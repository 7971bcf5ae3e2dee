#include "core/groups/timeline/member_names.h"

#include <algorithm>
#include <tuple>
#include <unordered_map>

namespace brokerscope {
namespace {

constexpr std::size_t kMinSuffixLength = 4;
constexpr std::size_t kUuidSuffix = 37;  // with the dash before it
constexpr std::ptrdiff_t kUuidDashes = 5;
constexpr std::size_t kUuidBlock = 8;
constexpr std::string_view kStreamThread = "-StreamThread-";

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

bool endsWithUuid(std::string_view name) {
    return name.size() > kUuidSuffix && name[name.size() - kUuidSuffix] == '-' &&
           std::count(name.end() - kUuidSuffix, name.end(), '-') == kUuidDashes;
}

// Kafka Streams: "app-1-StreamThread-2-consumer" is "app-1 #2". Without a client.id, it puts the application id and a
// UUID before that, of which the first block remains.
std::string withoutStreamThread(const std::string& name) {
    constexpr std::string_view kEnd = "-consumer";
    const std::size_t at = name.rfind(kStreamThread);
    const std::size_t number = at + kStreamThread.size();
    if (at == std::string::npos || !name.ends_with(kEnd) || number + kEnd.size() >= name.size()) {
        return name;
    }
    std::string process = name.substr(0, at);
    if (endsWithUuid(process)) {
        process = process.substr(at - kUuidSuffix + 1, kUuidBlock);
    }
    return process + " #" + name.substr(number, name.size() - kEnd.size() - number);
}

// How much of `own` tells it from the distinct part of another member with the same name.
std::size_t lengthToDiffer(std::string_view own, std::string_view other) {
    const auto shared = std::ranges::mismatch(own, other).in1 - own.begin();
    return std::max(kMinSuffixLength, static_cast<std::size_t>(shared) + 1);
}

// 0: no other member has its name.
std::size_t scanSuffixLength(const GroupLanes& lanes, const MemberLane& lane) {
    std::size_t length = 0;
    for (const MemberLane& other : lanes.members) {
        if (&other != &lane && givenName(other) == lane.clientId) {
            length = std::max(length, lengthToDiffer(distinctPart(lane), distinctPart(other)));
        }
    }
    return length;
}

// The same for all members: in sorted order, a neighbour has the longest common prefix.
std::vector<std::size_t> allSuffixLengths(const GroupLanes& lanes) {
    std::vector<std::tuple<std::string_view, std::string_view, std::size_t>> sorted;
    sorted.reserve(lanes.members.size());
    for (const MemberLane& lane : lanes.members) {
        sorted.emplace_back(givenName(lane), distinctPart(lane), sorted.size());
    }
    std::ranges::sort(sorted);
    std::vector<std::size_t> lengths(sorted.size());
    for (std::size_t at = 1; at < sorted.size(); ++at) {
        const auto& [previousName, previousPart, previous] = sorted[at - 1];
        const auto& [name, part, member] = sorted[at];
        if (name == previousName) {
            lengths[member] = lengthToDiffer(part, previousPart);
            lengths[previous] = std::max(lengths[previous], lengths[member]);
        }
    }
    return lengths;
}

}  // namespace

struct MemberTable {
    std::vector<std::size_t> suffixLengths;                  // by MemberIndex
    std::unordered_map<std::string_view, MemberIndex> byId;  // the keys point into the lanes
};

std::shared_ptr<const MemberTable> MemberLookup::table(const GroupLanes& holder) const {
    if (holder.members.size() <= kScansBeforeIndex) {
        return nullptr;
    }
    const std::scoped_lock lock(m_mutex);
    if (m_revision != holder.members.revision()) {
        m_revision = holder.members.revision();
        m_scans = 0;
        m_table = nullptr;
    }
    if (m_table == nullptr && ++m_scans > kScansBeforeIndex) {
        MemberTable table{.suffixLengths = allSuffixLengths(holder), .byId = {}};
        table.byId.reserve(holder.members.size());
        for (std::uint32_t index = 0; index < holder.members.size(); ++index) {
            table.byId[holder.members[index].memberId] = MemberIndex{index};
        }
        m_table = std::make_shared<const MemberTable>(std::move(table));
    }
    return m_table;
}

std::string shortMemberName(const GroupLanes& lanes, MemberIndex member) {
    if (static_cast<std::size_t>(member) >= lanes.members.size()) {
        return {};
    }
    const MemberLane& lane = lanes.members[static_cast<std::size_t>(member)];
    if (!lane.instanceId.empty() || lane.clientId.empty()) {
        return lane.instanceId.empty() ? lane.memberId : lane.instanceId;
    }
    const std::string_view own = distinctPart(lane);
    const auto table = lanes.lookup.table(lanes);
    std::size_t length = table ? table->suffixLengths[static_cast<std::size_t>(member)] : scanSuffixLength(lanes, lane);
    while (length < own.size() && (static_cast<unsigned char>(own[length]) & 0xc0U) == 0x80U) {
        ++length;  // to the end of a UTF-8 character
    }
    return withoutStreamThread(lane.clientId) + (length == 0 ? "" : "·" + std::string(own.substr(0, length)));
}

std::string shortMemberId(const std::string& memberId, const std::string& clientId) {
    MemberLane lane;
    lane.memberId = memberId;
    lane.clientId = endsWithUuid(memberId) ? memberId.substr(0, memberId.size() - kUuidSuffix) : clientId;
    if (lane.clientId.empty() || memberId.empty()) {
        return memberId + lane.clientId;
    }
    // The UUID of a Streams process already distinguishes its members.
    if (const std::size_t thread = lane.clientId.rfind(kStreamThread);
        thread != std::string::npos && endsWithUuid(std::string_view(lane.clientId).substr(0, thread))) {
        return withoutStreamThread(lane.clientId);
    }
    return withoutStreamThread(lane.clientId) + "·" + std::string(distinctPart(lane).substr(0, kMinSuffixLength));
}

std::string_view memberNameStem(const MemberLane& member, int droppedSegments) {
    std::string_view name = member.instanceId;
    if (name.empty()) {
        name = member.clientId;
    }
    for (; droppedSegments > 0; --droppedSegments) {
        name = name.substr(0, name.find_last_of(kNameSeparators));
    }
    return name;
}

MemberIndex findMember(const GroupLanes& lanes, std::string_view memberId) {
    if (const auto table = lanes.lookup.table(lanes)) {
        const auto found = table->byId.find(memberId);
        return found == table->byId.end() ? MemberIndex::None : found->second;
    }
    for (std::size_t at = lanes.members.size(); at-- > 0;) {
        if (lanes.members[at].memberId == memberId) {
            return static_cast<MemberIndex>(at);
        }
    }
    return MemberIndex::None;
}

}  // namespace brokerscope
