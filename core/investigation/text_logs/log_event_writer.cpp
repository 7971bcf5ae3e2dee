#include "core/investigation/text_logs/log_event_writer.h"

#include "core/groups/events/undated_time.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

bool isUnexplainedLeave(const LogEntry& entry) {
    const std::string& reason = entry.text(LogField::Reason);
    return entry.reason == GroupReason::Left && !entry.cause && (reason.empty() || reason == "not provided");
}

std::string departureMessage(const LogEntry& entry, std::int32_t pollMs) {
    const std::string& reason = entry.text(LogField::Reason);
    if (entry.reason == GroupReason::PollTimeout) {
        return pollMs > 0 ? fmt::format("no poll for {} ms", pollMs) : reason;
    }
    if (!reason.empty() && reason != "not provided") {
        return reason;
    }
    return isUnexplainedLeave(entry) ? "closed or stopped polling; add this member's log to see which"
                                     : entry.statement->message;
}

}  // namespace

LogEventWriter::LogEventWriter(std::span<const LogEntry> entries, GroupType type, const ObservedGroup& observed,
                               std::deque<GroupEvent>& events)
    : m_type(type), m_observed(observed), m_events(events) {
    std::set<std::string> mentioned;
    for (const LogEntry& entry : entries) {
        learn(entry);
        if (entry.fact == LogFact::Join) {
            mentioned.insert(entry.member);
        }
    }
    const auto mention = [&](const std::string& id, std::int64_t timeMs) {
        m_lastNamedMs[id] = std::max(m_lastNamedMs[id], timeMs);
        if (mentioned.insert(id).second) {
            m_unjoined[memberIdPrefix(id)].emplace(timeMs, id);
        }
    };
    for (const auto& [id, member] : observed.members) {
        mention(id, member.firstMs);
    }
    for (const LogEntry& entry : entries) {
        mention(entry.fact == LogFact::Joining ? "" : entry.member, entry.timeMs);
        mention(entry.text(LogField::Leader), entry.timeMs);
        for (const auto& [id, partitions] :
             loggedAssignments(entry.fact == LogFact::Roster ? entry.text(LogField::Partitions) : "")) {
            mention(id, entry.timeMs);
        }
    }
}

void LogEventWriter::learn(const LogEntry& entry) {
    if (entry.isOfBroker()) {
        m_ofCoordinator.insert({entry.member, entry.text(LogField::Leader), entry.text(LogField::Successor)});
    }
    MemberStatus& member = m_identities[entry.member];
    member.clientId = member.clientId.empty() ? entry.text(LogField::Client) : member.clientId;
    member.host = member.host.empty() ? entry.text(LogField::Host) : member.host;
    member.sessionTimeoutMs = std::max(member.sessionTimeoutMs, entry.number(LogField::SessionMs));
    member.rebalanceTimeoutMs = std::max(member.rebalanceTimeoutMs, entry.number(LogField::PollMs));
    const std::string prefix = memberIdPrefix(entry.member);
    const std::string& instance = !prefix.empty() && !member.clientId.empty() && prefix != member.clientId
                                      ? prefix
                                      : entry.text(LogField::Instance);
    if (!instance.empty()) {
        member.instanceId = instance;
        m_instances.insert(instance);
    }
}

bool LogEventWriter::isStatic(const std::string& member) const {
    const auto known = m_identities.find(member);
    return (known != m_identities.end() && known->second.instanceId) || m_instances.contains(memberIdPrefix(member));
}

MemberStatus& LogEventWriter::identity(const std::string& member) {
    MemberStatus& status = m_identities[member];
    status.memberId = member;
    const std::string prefix = memberIdPrefix(member);
    if (m_instances.contains(prefix)) {
        status.instanceId = prefix;
    }
    if (const auto seen = m_observed.members.find(member);
        seen != m_observed.members.end() && !seen->second.clientId.empty()) {
        status.clientId = seen->second.clientId;
    } else if (status.clientId.empty() && !status.instanceId) {
        status.clientId = prefix;
    }
    return status;
}

void LogEventWriter::moveTo(const LogEntry& entry) {
    m_entry = &entry;
    m_timeMs = std::max(m_timeMs, entry.timeMs);
}

void LogEventWriter::startMoment(std::int64_t notBeforeMs) {
    m_momentMs = m_timeMs = std::max({m_timeMs, m_momentMs + 1, notBeforeMs});
}

GroupEvent& LogEventWriter::write(GroupSaying said) {
    return m_events.emplace_back(
        GroupEvent{m_entry->group, m_type, m_entry->evidence(), m_timeMs, m_timeMs, std::move(said)});
}

GroupEvent& LogEventWriter::write(GroupSaying said, LogDetails details) {
    GroupEvent& event = write(std::move(said));
    event.log = std::make_shared<const LogDetails>(std::move(details));
    return event;
}

void LogEventWriter::writeGap(const std::string& reason) {
    if (m_momentMs > 0 && m_momentMs + 2 < m_timeMs) {
        GroupEvent& event = write(SourceBlind{reason});
        event.earliestMs = m_momentMs + 1;
        --event.timeMs;
    }
    m_stableMs = 0;
}

void LogEventWriter::removePredecessors(const std::string& member, const std::string& instance) {
    std::set<std::string>& ids = m_ofInstance[instance];
    for (const std::string& other : ids) {
        if (other != member && m_present.contains(other) && m_identities[other].instanceId == instance &&
            m_gone.insert(other).second) {
            m_present.erase(other);
            m_assigned.erase(other);
        }
    }
    std::erase_if(ids, [this](const std::string& id) { return !m_present.contains(id); });
    ids.insert(member);
}

bool LogEventWriter::arrive(const std::string& member, bool isNew) {
    if (member.empty() || hasGone(member) || !m_present.try_emplace(member).second) {
        return false;
    }
    const MemberStatus& status = identity(member);
    if (status.instanceId) {
        removePredecessors(member, *status.instanceId);
    }
    const auto seen = m_observed.members.find(member);
    if (isNew) {
        write(status);
    } else if (seen == m_observed.members.end() || seen->second.firstMs == 0 || seen->second.firstMs > m_timeMs) {
        GroupEvent& event = write(status);
        event.timeMs = m_stableMs > 0 && !m_gone.contains(member) && !status.instanceId ? m_stableMs : m_timeMs - 1;
        event.earliestMs = 0;
    }
    return true;
}

void LogEventWriter::depart(const LogEntry& entry) {
    arrive(entry.member, false);
    const MemberStatus& member = identity(entry.member);
    LogDetails details;
    details.certainty = entry.isInferred ? Certainty::Inferred : Certainty::Observed;
    details.mayHidePollTimeout =
        isUnexplainedLeave(entry) || (entry.reason == GroupReason::SessionTimeout && member.instanceId);
    details.cause = {EventSource::ClientLog, 0, ExchangeId::None, {}, 0, entry.cause};
    // librdkafka stops its heartbeats when it is fenced, and later reports that as a timeout.
    if (m_fenced.erase({entry.process, entry.text(LogField::Client)}) > 0 &&
        entry.reason == GroupReason::SessionTimeout) {
        depart({entry.member, GroupReason::StaticReplaced, "another member has its group.instance.id", {}},
               {.certainty = Certainty::Inferred});
        return;
    }
    if (entry.reason == GroupReason::PollTimeout && member.rebalanceTimeoutMs > 0 && !isUndated(m_timeMs)) {
        details.silentSinceMs = (entry.cause ? entry.causeMs : m_timeMs) - member.rebalanceTimeoutMs;
    }
    depart({entry.member, entry.reason, departureMessage(entry, member.rebalanceTimeoutMs), {}}, std::move(details));
}

void LogEventWriter::depart(MemberGone gone, LogDetails details) {
    if (m_present.erase(gone.memberId) > 0) {
        m_assigned.erase(gone.memberId);
        m_gone.insert(details.memberId = gone.memberId);
        write(std::move(gone), std::move(details));
    }
}

bool LogEventWriter::limitMembers(std::int32_t count, std::int64_t sinceMs, const std::string& reason) {
    if (count < 0 || std::ssize(m_present) <= count) {
        return true;
    }
    std::vector<std::string> unnamed;
    for (const auto& [member, partitions] : m_present) {
        if (count == 0 || m_lastNamedMs[member] < sinceMs) {
            unnamed.push_back(member);
        }
    }
    if (std::ssize(m_present) - std::ssize(unnamed) != count) {
        return false;
    }
    for (const std::string& member : unnamed) {
        // Records and responses show when and why.
        if (!m_observed.members.contains(member)) {
            depart({member, GroupReason::Unknown, reason, {}}, {.certainty = Certainty::Inferred});
        }
    }
    return true;
}

void LogEventWriter::assign(const std::string& member, const SharedAssignment& partitions, const LogEntry& source) {
    const auto known = m_present.find(member);
    if (known == m_present.end() || std::exchange(known->second, partitions) == partitions) {
        return;
    }
    if (partitions) {
        m_assigned.insert(member);
    } else {
        m_assigned.erase(member);
    }
    MemberStatus status;
    status.memberId = member;
    status.assigned = partitions;
    (partitions ? write(std::move(status)) : write(Unchanged(), {.memberId = member, .forgetsAssignment = true}))
        .evidence = source.evidence();
}

// Since 3.9 the line of a classic group has the old id only; the new one is the next that appears for the instance.
void LogEventWriter::replace(const LogEntry& entry) {
    if (hasGone(entry.member)) {
        return;
    }
    arrive(entry.member, false);
    std::string successor = entry.text(LogField::Successor);
    const std::string& instance = entry.text(LogField::Instance);
    auto& later = m_unjoined[instance];
    for (auto next = later.lower_bound(m_timeMs - 1000); successor.empty() && next != later.end();
         next = later.erase(next)) {
        successor = next->second == entry.member || m_gone.contains(next->second) ? "" : next->second;
    }
    successor =
        successor.empty() ? fmt::format("{} (member id not logged, line {})", instance, entry.line->number) : successor;
    const auto old = m_present.find(entry.member);
    const SharedAssignment partitions = old != m_present.end() ? old->second : nullptr;
    m_identities[successor].instanceId = instance;
    m_ofInstance[instance].insert(successor);
    m_ofCoordinator.insert(successor);
    arrive(successor, true);
    assign(successor, partitions, entry);
}

void LogEventWriter::writeIncident(GroupIncident::Kind kind, std::string details) {
    write(IncidentLogged{kind, m_entry->member, std::move(details)});
}

void LogEventWriter::refuse(const LogEntry& entry) {
    const bool isCommit = entry.fact != LogFact::Refused;
    const std::string api = isCommit ? "OffsetCommit" : entry.statement->message;
    LoggedError error = loggedError(entry.text(LogField::Error));
    if (entry.fact == LogFact::CommitSkipped && m_gone.contains(entry.member) && !m_present.contains(entry.member)) {
        error.name = "the consumer is not in the group any more";
    }
    if (error.code == error_code::kFencedInstanceId && !entry.isOfBroker()) {
        m_fenced.emplace(entry.process, entry.text(LogField::Client));
    }
    // Several lines, and both sides, log one failure.
    if (error.name.empty() ||
        m_timeMs - std::exchange(m_refusedMs[entry.member + (isCommit ? api : error.name)], m_timeMs) < 1000) {
        return;
    }
    if (error.code == error_code::kUnknownMemberId && m_observed.members.empty() &&
        (!isCommit || m_type == GroupType::Classic)) {
        depart({entry.member, GroupReason::Unknown, "the coordinator had removed it", {}},
               {.certainty = Certainty::Inferred});
    }
    const std::string& client = entry.member.empty() ? entry.text(LogField::Client) : identity(entry.member).clientId;
    write(MemberRefused{entry.member, api, error.code, error.name, client});
    if (isCommit) {
        writeIncident(GroupIncident::Kind::CommitRejected, error.name);
    }
}

void LogEventWriter::reset(const LogEntry& entry) {
    const std::string& topic = entry.text(LogField::Topic);
    std::string text = topic.empty() ? firstPartitionName(entry.text(LogField::Partitions))
                                     : topic + '-' + entry.text(LogField::Count);
    const auto add = [&](const char* label, LogField field) {
        text += entry.text(field).empty() ? "" : label + entry.text(field);
    };
    if (entry.fact == LogFact::Reset) {
        add(" to offset ", LogField::Offset);
        add(": ", LogField::Reason);
        writeIncident(GroupIncident::Kind::PositionReset, text);
    } else {
        add(" from offset ", LogField::Offset);
        add(" to ", LogField::NewOffset);
        writeIncident(GroupIncident::Kind::OutOfRange,
                      text + ": " +
                          (entry.statement->message.empty() ? "OFFSET_OUT_OF_RANGE" : entry.statement->message));
    }
}

void LogEventWriter::writeCommon(const LogEntry& entry) {
    if (entry.number(LogField::Broker) >= 0 &&
        (!std::exchange(m_hasCoordinator, true) || entry.fact == LogFact::Loaded)) {
        write(CoordinatorSeen{entry.number(LogField::Broker), 0});
        if (entry.fact == LogFact::Loaded) {
            write(GroupReloaded());
        }
    }
    if (entry.fact == LogFact::Loaded) {
        limitMembers(entry.number(LogField::Count), entry.timeMs, "the coordinator loaded the group without it");
    } else if (entry.fact == LogFact::Replaced) {
        replace(entry);
    } else if (entry.isOneOf({LogFact::Refused, LogFact::CommitFailed, LogFact::CommitSkipped})) {
        refuse(entry);
    } else if (entry.isOneOf({LogFact::Reset, LogFact::OutOfRange})) {
        reset(entry);
    } else if (entry.fact == LogFact::PollTimeout ||
               (entry.fact == LogFact::Departure && entry.reason == GroupReason::PollTimeout &&
                hasGone(entry.member))) {
        writeIncident(GroupIncident::Kind::PollTimeout, entry.clientName().empty() ? "A consumer" : entry.clientName());
    } else if (entry.fact == LogFact::Deleted) {
        write(GroupGone());
    } else if (entry.fact == LogFact::Away) {
        arrive(entry.member, false);
        MemberStatus status = identity(entry.member);
        status.isAway = true;
        write(std::move(status));
    }
}

}  // namespace brokerscope
