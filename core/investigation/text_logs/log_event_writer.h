#pragma once

#include "core/groups/events/log_details.h"
#include "core/investigation/text_logs/log_entry.h"
#include "core/investigation/text_logs/observed_group.h"

#include <deque>

namespace brokerscope {

// Writes the events that all group protocols share, for one life of one group, and knows who is in it. Borrows its
// arguments.
class LogEventWriter {
public:
    LogEventWriter(std::span<const LogEntry> entries, GroupType type, const ObservedGroup& observed,
                   std::deque<GroupEvent>& events);

    // The entry that the next events come from.
    void moveTo(const LogEntry& entry);
    // Call before a change of state: two in one millisecond would hide the first.
    void startMoment(std::int64_t notBeforeMs = 0);
    GroupEvent& write(GroupSaying said);
    GroupEvent& write(GroupSaying said, LogDetails details);
    // From the group's previous change of state until now.
    void writeGap(const std::string& reason);

    // False: it is present already, or its id cannot return. One that is not new was present at the last markStable().
    bool arrive(const std::string& member, bool isNew);
    void markStable() { m_stableMs = m_timeMs; }
    void depart(const LogEntry& entry);
    void depart(MemberGone gone, LogDetails details = {});
    // The coordinator has stated how many members the group has. If more are present, those leave that no line has
    // named since `sinceMs`, provided that the others make up the count. False: too many remain.
    bool limitMembers(std::int32_t count, std::int64_t sinceMs, const std::string& reason);
    // Null: unknown. `source`: the line that has it.
    void assign(const std::string& member, const SharedAssignment& partitions, const LogEntry& source);
    // Handles refusals, resets, static replacements and the like; ignores the rest.
    void writeCommon(const LogEntry& entry);

    const std::map<std::string, SharedAssignment>& present() const { return m_present; }
    // The present members whose partitions are known; a copy, so that the caller can assign() to them.
    std::vector<std::string> assigned() const { return {m_assigned.begin(), m_assigned.end()}; }
    bool isStatic(const std::string& member) const;
    bool hasGone(const std::string& member) const { return m_gone.contains(member) && !memberIdPrefix(member).empty(); }
    bool isKnownToCoordinator(const std::string& member) const {
        return m_ofCoordinator.contains(member) || m_observed.members.contains(member);
    }

private:
    MemberStatus& identity(const std::string& member);
    void learn(const LogEntry& entry);
    void removePredecessors(const std::string& member, const std::string& instance);
    void replace(const LogEntry& entry);
    void refuse(const LogEntry& entry);
    void reset(const LogEntry& entry);
    void writeIncident(GroupIncident::Kind kind, std::string details);

    GroupType m_type;
    const ObservedGroup& m_observed;
    std::deque<GroupEvent>& m_events;
    const LogEntry* m_entry = nullptr;
    std::int64_t m_timeMs = 0;
    std::int64_t m_momentMs = 0;
    std::int64_t m_stableMs = 0;
    std::map<std::string, MemberStatus> m_identities;
    std::set<std::string> m_instances;
    std::map<std::string, std::multimap<std::int64_t, std::string>>
        m_unjoined;  // ids without a join, by prefix and first mention
    std::set<std::string> m_ofCoordinator;
    std::map<std::string, SharedAssignment> m_present;
    std::set<std::string> m_assigned;
    std::map<std::string, std::set<std::string>> m_ofInstance;  // the ids that may be present with an instance id
    std::set<std::string> m_gone;
    std::map<std::string, std::int64_t> m_lastNamedMs;         // by member
    std::map<std::string, std::int64_t> m_refusedMs;           // by member and failure
    std::set<std::pair<std::uint32_t, std::string>> m_fenced;  // processes and their clients, until they depart
    bool m_hasCoordinator = false;
};

}  // namespace brokerscope
