#include "core/investigation/text_logs/logged_departures.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kLogSkewMs = 1'500;

void absorbEntry(LogEntry& kept, LogEntry& other) {
    kept.epoch = std::max(kept.epoch, other.epoch);
    kept.reason = other.reason == GroupReason::PollTimeout ? other.reason : kept.reason;
    kept.fill(LogField::Reason, other.text(LogField::Reason));
    other.fact = LogFact::Context;
}

// The lines about one member id.
class MemberDepartures {
public:
    void add(LogEntry& entry) {
        const std::string& client = entry.text(LogField::Client);
        const std::string prefix = memberIdPrefix(entry.member);
        m_isStatic = m_isStatic || !entry.text(LogField::Instance).empty() ||
                     (!client.empty() && !prefix.empty() && prefix != client);
        entry.isOfBroker() ? addOfBroker(entry) : addOfClient(entry);
    }

    void merge(std::span<const ObservedGroup::Departure> observed) {
        for (const Claim& claim : m_claims) {
            if (!mergeWithBroker(claim)) {
                mergeWithObserved(claim, observed);
            }
        }
        for (LogEntry* entry : m_ofBroker) {
            const auto same =
                std::ranges::lower_bound(observed, entry->timeMs - kLogSkewMs, {}, &ObservedGroup::Departure::timeMs);
            if (entry->fact != LogFact::Join && same != observed.end() && same->isExact &&
                same->timeMs <= entry->timeMs) {
                entry->timeMs = same->timeMs;
            }
        }
    }

private:
    // The client's account of a departure, and when it joined again with this id.
    struct Claim {
        LogEntry* entry;
        std::int64_t rejoinedMs = INT64_MAX - kLogSkewMs;
    };

    void addOfBroker(LogEntry& entry) {
        if (!entry.isOneOf({LogFact::Join, LogFact::Departure, LogFact::Replaced})) {
            return;
        }
        if (!m_ofBroker.empty() && m_ofBroker.back()->fact == entry.fact &&
            (entry.type == GroupType::Classic || entry.timeMs - m_ofBroker.back()->timeMs < kLogSkewMs)) {
            absorbEntry(*m_ofBroker.back(), entry);
        } else {
            m_ofBroker.push_back(&entry);
        }
    }

    void addOfClient(LogEntry& entry) {
        if (entry.isOneOf({LogFact::Join, LogFact::Joined}) && m_isClaimOpen) {
            m_claims.back().rejoinedMs = entry.timeMs;
            m_isClaimOpen = false;
        }
        if (!entry.isOneOf({LogFact::PollTimeout, LogFact::Departure})) {
            return;
        }
        entry.reason = entry.fact == LogFact::PollTimeout ? GroupReason::PollTimeout : entry.reason;
        entry.isInferred = entry.isInferred || entry.reason == GroupReason::SessionTimeout;
        entry.cause = entry.line;
        entry.causeMs = entry.timeMs;
        entry.fill(LogField::Reason, entry.statement->message);
        if (!m_isClaimOpen || entry.fact == LogFact::PollTimeout || entry.reason == GroupReason::SessionTimeout) {
            m_claims.push_back({&entry});
            m_isClaimOpen = true;
            return;
        }
        LogEntry& first = *m_claims.back().entry;
        if (first.fact == LogFact::PollTimeout) {
            first.fact = LogFact::Departure;
            first.timeMs = entry.timeMs;
        }
        entry.fact = LogFact::Context;
    }

    bool mergeWithBroker(const Claim& claim) {
        LogEntry& own = *claim.entry;
        auto next = std::ranges::lower_bound(m_ofBroker, own.causeMs - kLogSkewMs, {}, &LogEntry::timeMs);
        LogEntry* previous = next != m_ofBroker.begin() ? next[-1] : nullptr;
        const bool wasRemoved = previous != nullptr && previous->fact != LogFact::Join;
        next += next != m_ofBroker.end() && (*next)->fact == LogFact::Join ? 1 : 0;
        const bool isPoll = own.reason == GroupReason::PollTimeout;
        if (!wasRemoved && next == m_ofBroker.end()) {
            return false;
        }
        LogEntry& removal = wasRemoved ? *previous : **next;
        // A leave is the member's own doing, however late its line is: some bindings log only when they are polled.
        const bool isSame = removal.fact == LogFact::Departure && removal.timeMs <= claim.rejoinedMs + kLogSkewMs;
        const bool explains = removal.reason == own.reason ||
                              (isPoll && (removal.reason == GroupReason::Left ||
                                          (removal.reason == GroupReason::SessionTimeout && !wasRemoved)));
        own.fact = isPoll && !isSame ? LogFact::PollTimeout : LogFact::Context;
        if (isSame && explains && (!removal.cause || (removal.isInferred && !own.isInferred))) {
            removal.isInferred = own.isInferred && (removal.isInferred || removal.reason != own.reason);
            removal.reason = own.reason;
            removal.cause = own.cause;
            removal.causeMs = std::min(own.causeMs, removal.timeMs);
            std::erase(removal.fields, std::pair<LogField, std::string>(LogField::Reason, "not provided"));
            removal.fill(LogField::Reason, own.text(LogField::Reason));
        }
        return true;
    }

    void mergeWithObserved(const Claim& claim, std::span<const ObservedGroup::Departure> observed) const {
        LogEntry& own = *claim.entry;
        const auto next =
            std::ranges::lower_bound(observed, own.causeMs - kLogSkewMs, {}, &ObservedGroup::Departure::timeMs);
        const bool wasRemoved = next != observed.begin() && !memberIdPrefix(own.member).empty();
        // A static member that is closed stays in its group.
        own.fact = wasRemoved || (m_isStatic && own.reason == GroupReason::Left && own.type == GroupType::Unknown)
                       ? LogFact::Context
                       : LogFact::Departure;
        if (next != observed.end() && next->timeMs <= claim.rejoinedMs + kLogSkewMs &&
            (next->isExact || m_isStatic || next->timeMs < own.timeMs)) {
            own.timeMs = next->timeMs;
        }
    }

    std::vector<LogEntry*> m_ofBroker;
    std::vector<Claim> m_claims;
    bool m_isClaimOpen = false;
    bool m_isStatic = false;
};

// A client that wants to rejoin does so at its next poll, and only that starts a rebalance.
void delayRejoinRequests(std::span<LogEntry> entries) {
    std::map<std::string_view, LogEntry*> requests;  // by member
    for (LogEntry& entry : entries) {
        if (entry.isOfBroker() || entry.member.empty()) {
            continue;
        }
        if (entry.fact == LogFact::Rejoin) {
            requests.try_emplace(entry.member, &entry);
        } else if (entry.isOneOf({LogFact::Joining, LogFact::Revoked})) {
            if (const auto request = requests.extract(entry.member);
                request && entry.timeMs - request.mapped()->timeMs > kLogSkewMs) {
                request.mapped()->timeMs = entry.timeMs;
            }
        }
    }
}

// Up to 3.9, the leave that completes a rebalance is logged after that completion.
void moveLateLeaves(std::span<LogEntry> entries) {
    constexpr std::int64_t kMaxLeaveDelayMs = 1'000;
    auto completion = entries.end();
    for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
        if (!entry->isOfBroker() || entry->fact == LogFact::Context) {
            continue;
        }
        if (completion != entries.end() && entry->fact == LogFact::Departure && entry->epoch < 0 &&
            !entry->text(LogField::Host).empty() &&
            (entry->timeMs - completion->timeMs <= kMaxLeaveDelayMs || !entry->timeForm)) {
            entry->timeMs = completion->timeMs;
            std::rotate(completion, entry, std::next(entry));
        }
        completion = entry->isOneOf({LogFact::Empty, LogFact::Completing}) ? entry : entries.end();
    }
}

}  // namespace

void mergeDepartures(std::span<LogEntry> entries, const ObservedGroup& observed) {
    const bool namesMembers = !observed.members.empty() || std::ranges::any_of(entries, &LogEntry::isOfBroker);
    std::map<std::string, MemberDepartures> members;
    for (LogEntry& entry : entries) {
        if (!namesMembers && entry.isOneOf({LogFact::PollTimeout, LogFact::Departure})) {
            entry.fill(LogField::Member, entry.clientName().empty() ? "A consumer" : entry.clientName());
        }
        if (!entry.member.empty()) {
            members[entry.member].add(entry);
        }
    }
    for (auto& [id, member] : members) {
        const auto seen = observed.members.find(id);
        member.merge(seen != observed.members.end() ? std::span(seen->second.departures)
                                                    : std::span<const ObservedGroup::Departure>());
    }
    delayRejoinRequests(entries);
    std::ranges::stable_sort(entries, {}, &LogEntry::timeMs);
    moveLateLeaves(entries);
}

}  // namespace brokerscope
