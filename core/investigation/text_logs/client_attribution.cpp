#include "core/investigation/text_logs/client_attribution.h"
#include "core/investigation/text_logs/unlogged_members.h"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace brokerscope {
namespace {

using ConsumerEntries = std::vector<LogEntry*>;

// A consumer never returns to an earlier member id, and a dynamic one has one id per generation.
bool areInterleaved(const ConsumerEntries& entries) {
    std::set<std::string_view> members;
    const LogEntry* previous = nullptr;
    for (const LogEntry* entry : entries) {
        if (entry->member.empty() || entry->isOneOf({LogFact::Refused, LogFact::IdOffered})) {
            continue;
        }
        const bool isNew = members.insert(entry->member).second;
        if (previous != nullptr && previous->member != entry->member &&
            (!isNew || (entry->epoch > 1 && entry->epoch == previous->epoch &&
                        memberIdPrefix(entry->member) == entry->text(LogField::Client)))) {
            return true;
        }
        previous = entry;
    }
    return false;
}

class ConsumerFollower {
public:
    void add(LogEntry& entry) {
        if (entry.isOneOf({LogFact::Started, LogFact::IdOffered})) {
            entry.fill(LogField::Member, m_member);
            m_isStarting = true;
            return;
        }
        if (entry.isOneOf(
                {LogFact::Joined, LogFact::Synced, LogFact::MemberEpoch, LogFact::Join, LogFact::SessionEnded}) &&
            !entry.member.empty()) {
            enter(entry);
        } else if (entry.isOneOf({LogFact::Notified, LogFact::Joining, LogFact::Rejoin})) {
            m_steps.push_back(&entry);
            entry.epoch = m_epoch < 0 ? -1 : m_epoch + 1;
        } else if (entry.isOneOf({LogFact::Departure, LogFact::PollTimeout, LogFact::Refused})) {
            depart(entry);
        } else if (entry.epoch < 0) {
            entry.epoch = m_epoch;
        }
        entry.fill(LogField::Member, m_member);
        addReason(entry);
        followSilence(entry);
    }

private:
    void enter(LogEntry& entry) {
        entry.isNewMember = entry.member != m_member &&
                            (m_isStarting || !m_member.empty() || (entry.epoch == 1 && entry.fact == LogFact::Synced));
        for (LogEntry* step : std::exchange(m_steps, {})) {
            if (!entry.isNewMember || step->fact == LogFact::Joining) {
                step->member = entry.member;
                step->epoch = entry.epoch + (entry.fact == LogFact::SessionEnded ? 1 : 0);
            }
            step->isNewMember = entry.isNewMember;
        }
        m_member = entry.member;
        m_epoch = entry.epoch;
        m_isStarting = false;
        m_closing.clear();
    }

    void depart(LogEntry& entry) {

        m_member = m_member.empty() ? entry.member : m_member;

        if (entry.fact != LogFact::Refused || loggedError(entry.text(LogField::Error)).code != 0) {
            m_steps.clear();
        }
    }

    // The coordinator's silence ended the session only if it no longer knows the member afterwards.
    void followSilence(LogEntry& entry) {
        constexpr std::int64_t kMaxSilenceMs = 300'000;
        if (m_silence != nullptr &&
            (entry.timeMs - m_silence->timeMs > kMaxSilenceMs ||
             entry.isOneOf({LogFact::Joined, LogFact::Synced, LogFact::PollTimeout, LogFact::Departure}))) {
            m_silence = nullptr;
        }
        if (entry.fact == LogFact::CoordinatorSilent && m_silence == nullptr) {
            m_silence = &entry;
        } else if (m_silence != nullptr && entry.isUnknownToCoordinator()) {
            std::exchange(m_silence, nullptr)->fact = LogFact::Departure;
        }
    }

    void addReason(LogEntry& entry) {
        const std::string& partition = entry.text(LogField::Partitions);
        if (entry.fact == LogFact::Closing && m_closing.empty()) {
            m_closing = entry.statement->message.empty() ? "it crashed: " + entry.text(LogField::Reason)
                                                         : entry.statement->message;
        } else if (entry.fact == LogFact::Departure) {
            entry.fill(LogField::Reason, m_closing);
        } else if (entry.isOneOf({LogFact::ResetCause, LogFact::OutOfRange, LogFact::Seek})) {
            m_resetCauses[firstPartitionName(partition)] = &entry;
        } else if (entry.fact == LogFact::Reset) {
            if (const auto cause = m_resetCauses.extract(firstPartitionName(partition));
                cause && cause.mapped()->fact == LogFact::OutOfRange) {
                cause.mapped()->fill(LogField::NewOffset, entry.text(LogField::Offset));
                entry.fact = LogFact::Context;
            } else if (cause && cause.mapped()->fact == LogFact::Seek) {
                entry.fact = LogFact::Context;
            } else if (cause) {
                entry.fill(LogField::Reason, cause.mapped()->statement->message);
            }
        }
    }

    std::string m_member;
    std::int32_t m_epoch = -1;
    bool m_isStarting = false;
    std::string m_closing;
    LogEntry* m_silence = nullptr;
    ConsumerEntries m_steps;  // towards the next generation

    std::map<std::string, LogEntry*> m_resetCauses;
};

// Entries of one client id, which consumers of several groups or instances may share.
void attributeClient(const ConsumerEntries& entries) {
    std::set<std::string> groups;
    LogEntry* timeout = nullptr;
    for (LogEntry* entry : entries) {
        // Only the leave that follows a poll timeout at once says whose it is.
        if (timeout != nullptr && entry->fact == LogFact::Departure && entry->timeMs - timeout->timeMs < 100 &&
            (timeout->group.empty() || timeout->group == entry->group)) {
            timeout->group = entry->group;
            std::exchange(timeout, nullptr)->fill(LogField::Member, entry->member);
        }
        timeout = entry->fact == LogFact::PollTimeout ? entry : timeout;
        groups.insert(entry->group);
    }
    groups.erase("");
    std::map<std::pair<std::string, std::string>, ConsumerEntries> consumers;
    std::string pollMs;
    for (LogEntry* entry : entries) {
        entry->fill(LogField::Group, groups.size() == 1 ? *groups.begin() : "");
        pollMs = entry->text(LogField::PollMs).empty() ? pollMs : entry->text(LogField::PollMs);
        entry->fill(LogField::PollMs, pollMs);
        consumers[{entry->group, entry->statement->writer->needsGroup ? entry->text(LogField::Instance) : ""}]
            .push_back(entry);
    }
    for (const auto& [key, ofConsumer] : consumers) {
        nameUnloggedMembers(ofConsumer);
        if (areInterleaved(ofConsumer)) {
            continue;
        }
        ConsumerFollower follower;
        for (LogEntry* entry : ofConsumer) {
            follower.add(*entry);
        }
    }
}

}  // namespace

void attributeClientEntries(std::vector<LogEntry>& entries) {
    std::map<std::tuple<std::uint32_t, std::string, std::string>, ConsumerEntries> clients;
    std::set<std::pair<std::uint32_t, const LogStatement*>> named;
    for (LogEntry& entry : entries) {
        // Applications print librdkafka's errors again, without the client's name.
        if (!entry.text(LogField::Handle).empty()) {
            named.emplace(entry.process, entry.statement);
        } else if (entry.fact != LogFact::Error && named.contains({entry.process, entry.statement})) {
            entry.fact = LogFact::Context;
        }

        if (!entry.isOfBroker() && !entry.isOneOf({LogFact::Connected, LogFact::Finding, LogFact::Error})) {
            clients[{entry.process, entry.text(LogField::Client), entry.text(LogField::Handle)}].push_back(&entry);
        }
    }
    for (const auto& [key, ofClient] : clients) {
        attributeClient(ofClient);
    }
}

}  // namespace brokerscope
