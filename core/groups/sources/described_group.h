#pragma once

#include "core/groups/events/event_list.h"
#include "core/groups/sources/group_answer.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace brokerscope {

// What the answers about one group said last, and what a new one adds: the memory of DescribeEvents. Adds events to the
// list it is given, whose group and time are set here. Times in ms since 1970. Not thread safe.
class DescribedGroup {
public:
    explicit DescribedGroup(std::string group) : m_group(std::move(group)) {}

    GroupType type() const { return m_type; }
    const OpenedMembers& opened() const { return m_opened; }

    // Bytes of an answer's entry for the group. True: they are those of the answer before, so that nothing is new.
    bool repeats(const std::shared_ptr<const ByteBuffer>& bytes, ByteView entry);

    void unchanged(EventList& events, std::int64_t nowMs, std::int32_t brokerId);
    void observed(EventList& events, std::int64_t nowMs, std::int32_t brokerId, GroupType type, GroupAnswer answer);
    void coordinatorSays(EventList& events, std::int64_t nowMs, std::int16_t errorCode, std::string why);
    // An error that does not pass by itself. The first one ends a blind time of another kind and begins its own, so
    // that a broker which is back and refuses is not said to be away.
    void refused(EventList& events, std::int64_t nowMs, std::string why);
    void blind(EventList& events, std::int64_t nowMs, std::string why);
    void gone(EventList& events, std::int64_t nowMs, std::string words);
    // There was no group at all then: who is shown first has joined since.
    void wasMissing(std::int64_t thenMs) { m_lookedMs = m_lookedMs.value_or(thenMs); }
    // It has another type than it was asked for as; a list tells which. Where none has by the next answer, it cannot be
    // seen.
    void hasOtherType(EventList& events, std::int64_t nowMs, std::string why);
    // A list names the group, with what is new in it. Type Unknown: the list has no types (before version 5).
    void listed(EventList& events, std::int64_t nowMs, GroupType type, std::string state, std::string protocolType);
    // What the answers said counts no more: the next one is told whole.
    void forget();

private:
    void endBlind(EventList& events, std::int64_t nowMs);
    void begin(EventList& events, std::int64_t nowMs, std::int32_t brokerId);
    bool tellMembers(EventList& events, std::vector<MemberStatus> members, bool isWhole);
    void becomes(GroupType type);

    std::string m_group;
    GroupType m_type = GroupType::Unknown;
    bool m_isDescribed = false;  // a describe answer showed it
    bool m_isGone = false;
    bool m_isOfOtherType = false;  // and no list has told which since
    std::int32_t m_coordinator = -1;
    std::optional<std::int64_t> m_lastMs;    // of the last answer that showed it
    std::optional<std::int64_t> m_lookedMs;  // of the last one that showed its members, or that there is no such group
    std::optional<std::int64_t> m_blindSinceMs;
    std::string m_blindReasons;  // all of the present blind time, in their order
    std::string m_blindWhy;
    bool m_wasRefused = false;  // in the present blind time
    GroupStatus m_status;
    std::map<std::string, MemberStatus, std::less<>> m_members;
    OpenedMembers m_opened;
    std::shared_ptr<const ByteBuffer> m_bytes;  // of the last answer
    ByteView m_entry;
};

}  // namespace brokerscope
