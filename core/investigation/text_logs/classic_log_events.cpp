#include "core/investigation/text_logs/classic_log_events.h"

#include "core/groups/sources/rebalance_mode.h"
#include "core/investigation/text_logs/logged_generations.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxRecordDelayMs = 1'000;

class ClassicLog {
public:
    ClassicLog(std::span<LogEntry> entries, const ObservedGroup& observed, LogEventWriter& writer)
        : m_generations(loggedGenerations(entries)), m_observed(observed), m_writer(writer) {
        for (const LogEntry& entry : entries) {
            if (entry.isOneOf({LogFact::Join, LogFact::IdWithdrawn})) {
                m_decidedOffers.insert(entry.member);
            }
            if (entry.fact == LogFact::Departure) {
                m_departuresMs[entry.member] = entry.timeMs;
                if (!entry.isOfBroker()) {
                    m_ownDepartures.emplace(entry.timeMs, entry.member);
                }
            }
            m_lastEpoch = std::max(m_lastEpoch, entry.epoch);
        }
        m_hasSyncs = std::ranges::any_of(
            m_generations, [](const auto& one) { return one.second.isSynced && one.second.members != 0; });
    }

    void add(const LogEntry& entry) {
        m_lineMs = entry.timeMs;
        m_writer.moveTo(entry);
        m_writer.writeCommon(entry);
        entry.isOfBroker() ? addOfBroker(entry) : addOfClient(entry);
    }

private:
    enum class Phase : std::uint8_t { Unknown, Preparing, Completing, Stable };

    bool isObserved(std::int32_t generation) const { return m_observed.epochs.contains(generation); }
    bool hasAllOwners(std::int32_t generation) {
        return isObserved(generation) || m_generations[generation].hasAllOwners();
    }

    void addOfBroker(const LogEntry& entry) {
        // Up to 3.9, a join during a rebalance has no line but this one.
        const bool isOnlyOffer = entry.fact == LogFact::IdOffered &&
                                 entry.text(LogField::State) == "PreparingRebalance" &&
                                 !m_decidedOffers.contains(entry.member);
        if (entry.fact == LogFact::Join || isOnlyOffer) {
            prepare(entry.epoch);
            m_writer.arrive(entry.member, true);
            addJoiner(entry.member);
        } else if (entry.fact == LogFact::Departure) {
            prepare(entry.epoch);
            m_writer.depart(entry);
        } else if (entry.fact == LogFact::Rejoin) {
            prepare(entry.epoch);
            writeRejoin(entry);
            addJoiner(entry.member);
        } else if (entry.fact == LogFact::Preparing) {
            prepare(entry.epoch);
            if (!entry.text(LogField::Reason).empty()) {
                m_writer.write(Unchanged(), {.reason = entry.text(LogField::Reason), .trigger = GroupReason::Unknown});
            }
        } else if (entry.isOneOf({LogFact::Completing, LogFact::Stable, LogFact::Empty})) {
            complete(entry, entry.fact == LogFact::Completing);
            if (entry.fact != LogFact::Completing) {
                stabilize(entry);
            }
        } else if (entry.fact == LogFact::Loaded && entry.number(LogField::Count) == 0 &&
                   (m_phase == Phase::Preparing || m_phase == Phase::Completing)) {
            m_phase = Phase::Stable;
            m_joiners.clear();
            m_writer.startMoment();
            writeState("Empty", {});
        }
        // Lines that were searched for, such as all expired sessions.
        if (m_lastEpoch < 0 && m_phase == Phase::Preparing) {
            endUnseen();
        }
    }

    void addOfClient(const LogEntry& entry) {
        const bool drives =
            entry.epoch >= 0 ? !m_generations[entry.epoch].isOfBroker : !m_writer.isKnownToCoordinator(entry.member);
        if (m_writer.hasGone(entry.member)) {
            return;
        }
        if (entry.isOneOf({LogFact::Notified, LogFact::Joining, LogFact::Rejoin})) {
            addStep(entry, drives);
        } else if (entry.isOneOf({LogFact::Joined, LogFact::Synced, LogFact::Assigned, LogFact::Added}) &&
                   (!entry.member.empty() || (entry.fact == LogFact::Synced && entry.epoch >= 0))) {
            addResult(entry, drives);
        } else if (entry.isOneOf({LogFact::Unknown, LogFact::Synced, LogFact::Added})) {
            endUnreadable();
        } else if (entry.isOneOf({LogFact::Revoked, LogFact::Cleared}) && entry.epoch == m_generation &&
                   !isAboutToLeave(entry)) {
            if (const auto own = m_writer.present().find(entry.member);
                own != m_writer.present().end() && own->second) {
                m_writer.assign(entry.member, ownedAfter(own->second, entry), entry);
            }
        } else if (entry.fact == LogFact::Departure && !entry.member.empty()) {
            addOwnDeparture(entry);
        } else if (entry.fact == LogFact::SessionEnded && !m_writer.isKnownToCoordinator(entry.member)) {
            m_writer.arrive(entry.member, false);
            if ((entry.epoch > m_generation || m_phase == Phase::Preparing) &&
                !m_generations[entry.epoch + 1].isOfBroker) {
                prepare(entry.epoch);
                endUnseen();
            }
        }
    }

    void addStep(const LogEntry& entry, bool drives) {
        const auto& causes = m_generations[entry.epoch].causes;
        const bool isCause = causes.contains(entry.member) && rejoinKind(entry.text(LogField::Reason)) != "routine";
        if ((entry.epoch >= 0 && entry.epoch <= m_generation) || (entry.fact == LogFact::Rejoin && !isCause) ||
            (entry.member.empty() && m_phase != Phase::Unknown) ||
            (isObserved(entry.epoch) && m_observed.epochs.at(entry.epoch) <= entry.timeMs)) {
            return;
        }
        if (drives) {
            const bool starts = m_phase != Phase::Preparing;
            prepare(entry.epoch - 1, entry.fact != LogFact::Rejoin && !entry.isNewMember);
            m_writer.arrive(entry.member, entry.isNewMember);
            if (entry.fact == LogFact::Rejoin && starts) {
                writeRejoin(entry);
            }
        }
        if (m_phase != Phase::Preparing || entry.fact == LogFact::Rejoin || isObserved(m_generation + 1) ||
            (entry.epoch >= 0 && entry.epoch != m_generation + 1)) {
            return;
        }
        if (!entry.isNewMember) {
            m_writer.arrive(entry.member, false);
        }
        if (entry.fact == LogFact::Notified || m_joiners.insert(entry.member).second) {
            writeStep(entry.member,
                      entry.fact == LogFact::Notified ? MemberStepKind::ToldToRejoin : MemberStepKind::JoinSent);
        }
    }

    void addResult(const LogEntry& entry, bool drives) {
        // Without generations, the first member to finish ends the rebalance for all.
        const bool isNext = entry.epoch > m_generation ||
                            (entry.epoch < 0 &&
                             (m_phase != Phase::Stable ||
                              (entry.isNewMember && entry.timeMs - entry.number(LogField::DurationMs) > m_stableMs)));
        if (drives && isObserved(entry.epoch)) {
            m_generation = std::max(m_generation, entry.epoch);
            m_phase = Phase::Stable;
            return;
        }
        if (drives && isNext) {
            complete(entry, entry.fact == LogFact::Joined);
        }
        if (drives && m_phase == Phase::Completing && entry.fact != LogFact::Joined && entry.epoch >= m_generation) {
            stabilize(entry);
        }
        if (entry.epoch == m_generation && !isObserved(entry.epoch)) {
            m_writer.arrive(entry.member, entry.isNewMember && m_writer.isStatic(entry.member));
            const auto& shares = m_generations[entry.epoch].shares;
            if (const auto share = shares.find(entry.member);
                m_phase == Phase::Stable && (entry.epoch < 0 || share != shares.end())) {
                m_writer.assign(entry.member, entry.epoch < 0 ? ownedAfter(nullptr, entry) : share->second.partitions,
                                entry);
            }
        }
    }

    // A static member stays in the group until its session expires, which only the coordinator sees.
    void addOwnDeparture(const LogEntry& entry) {
        // A member's own requests end with its leave, so they do not show what follows either.
        const bool endsWithLeave =
            std::abs(m_observed.watchedToMs - entry.timeMs) <= kMaxRecordDelayMs && !isObserved(m_generation + 1);
        const bool isSeen = m_observed.members.contains(entry.member) && !endsWithLeave;
        const bool starts = m_phase != Phase::Preparing && !m_writer.isStatic(entry.member) &&
                            entry.reason != GroupReason::SessionTimeout;
        m_ownDepartures.erase({entry.timeMs, entry.member});
        const bool isFollowed = isSeen || !m_generations[m_generation + 1].joiners.empty() || isAnotherLeaving(entry);
        if (starts) {
            prepare(m_generation);
        }
        m_writer.depart(entry);
        if (!isFollowed && m_phase == Phase::Preparing) {
            endUnseen();
        }
        if (!isFollowed) {
            m_writer.write(Unchanged(), {.hasUnknownOwners = true});
            for (const std::string& member : m_writer.assigned()) {
                m_writer.assign(member, nullptr, entry);
            }
        }
    }

    // A rebalance cannot end while a member has neither rejoined nor left, so the threads of a process close in one.
    bool isAnotherLeaving(const LogEntry& entry) const {
        constexpr std::int64_t kMaxShutdownMs = 30'000;
        const auto next = m_ownDepartures.lower_bound({entry.timeMs, {}});
        return next != m_ownDepartures.end() && next->first - entry.timeMs <= kMaxShutdownMs &&
               m_writer.present().contains(next->second);
    }

    // Only beside the waits that clients log: alone, it would look like a wait for an unknown member.
    void addJoiner(const std::string& member) {
        if (m_phase == Phase::Preparing && !m_generations[m_generation + 1].joiners.empty() &&
            !isObserved(m_generation + 1) && m_joiners.insert(member).second) {
            writeStep(member, MemberStepKind::JoinSent);
        }
    }

    // Its partitions then count as moved by the rebalance that follows.
    bool isAboutToLeave(const LogEntry& entry) const {
        const auto departure = m_departuresMs.find(entry.member);
        return departure != m_departuresMs.end() && departure->second - entry.timeMs <= kMaxRecordDelayMs;
    }

    void writeStep(const std::string& member, MemberStepKind kind) {
        if (m_writer.present().contains(member)) {
            m_writer.write(MemberStep{member, kind, -1, {}});
        }
    }

    void writeRejoin(const LogEntry& entry) {
        m_writer.arrive(entry.member, false);
        const LoggedGeneration& next = m_generations[m_generation + 1];
        const auto own = next.causes.find(entry.member);
        const LogEntry& cause = own != next.causes.end() ? *own->second : entry;
        const std::string& reason = cause.text(LogField::Reason);
        const std::string_view kind = rejoinKind(reason);
        LogDetails details{.memberId = entry.member,
                           .reason = kind == "routine" ? "" : reason.substr(0, reason.find(" from (")),
                           .trigger = entry.isOfBroker() ? entry.reason : GroupReason::Rejoined,
                           .cause = cause.evidence()};
        if (next.isSecondRound && m_awaitsSecondRound && kind == "secondRound") {
            return;
        }
        if (kind == "metadataChanged" || kind == "subscriptionChanged") {
            details.trigger =
                kind == "metadataChanged" ? GroupReason::MetadataChanged : GroupReason::SubscriptionChanged;
        } else if (kind == "routine" && next.isSecondRound) {
            details.reason = "second round of a cooperative rebalance";
            details.certainty = Certainty::Inferred;
        } else if (kind == "routine" && !cause.text(LogField::Topic).empty()) {
            details.trigger = GroupReason::MetadataChanged;
            details.reason = cause.text(LogField::Topic) + " got new partitions shortly before";
            details.certainty = Certainty::Inferred;
        }
        details.memberId = details.trigger == GroupReason::MetadataChanged ? "" : details.memberId;
        m_writer.write(Unchanged(), std::move(details));
    }

    void writeState(const char* state, LogDetails details) {
        GroupStatus status;
        status.state = state;
        status.epoch = m_generation;
        status.leader = m_leader;
        status.assignor = m_generations[m_generation + (m_phase == Phase::Preparing ? 1 : 0)].protocol;
        status.mode = rebalanceModeName(modeOfChosen(status.assignor, true));
        m_writer.write(std::move(status), std::move(details));
    }

    // `before`: the generation that ends; below 0 if the line has none.
    void prepare(std::int32_t before, bool startsUnseen = false) {
        if (m_phase == Phase::Preparing && before <= m_generation) {
            return;
        }
        const std::int32_t expected = m_generation + (m_phase == Phase::Stable || m_phase == Phase::Completing ? 0 : 1);
        if (m_generation >= 0 && before > expected && !isObserved(before)) {
            m_writer.writeGap(fmt::format("the logs lack generations {} to {}", expected + 1, before));
        }
        m_generation = before < 0 && m_generation >= 0 ? expected : std::max(m_generation, before);
        m_phase = Phase::Preparing;
        m_preparingMs = m_lineMs;
        m_writer.startMoment();
        writeState("PreparingRebalance",
                   {.epochBefore = m_generation,
                    .hasUnknownOwners = !hasAllOwners(m_generation) || !hasAllOwners(m_generation + 1),
                    .startsUnseen = startsUnseen});
        if (m_generation >= 0 && m_lastEpoch > m_generation + (m_generations[m_generation + 1].isOfBroker ? 0 : 1) &&
            !m_generations[m_generation + 1].isCompleted && !isObserved(m_generation + 1)) {
            endUnseen();
        }
    }

    // The client has gone on, but no line that can be read says how its rebalance ended.
    void endUnreadable() {
        const LoggedGeneration& next = m_generations[m_generation + 1];
        if (m_phase == Phase::Preparing && !next.isOfBroker && !next.isCompleted && !isObserved(m_generation + 1)) {
            endUnseen();
        }
    }

    void endUnseen() {
        m_writer.write(GroupStatus(), {.hasUnknownOwners = true, .endsUnseen = true});
        m_phase = Phase::Unknown;

        m_joiners.clear();
    }

    void complete(const LogEntry& entry, bool isLogged) {
        if (entry.epoch >= 0 && entry.epoch <= m_generation) {
            return;
        }
        if (m_phase != Phase::Preparing) {
            prepare(entry.epoch - 1, true);
        }
        m_generation = std::max(m_generation, entry.epoch);
        m_phase = Phase::Completing;
        if (isLogged && entry.isOfBroker()) {
            applyCount(entry);
        }
        if (isLogged) {
            m_writer.startMoment();
            writeState("CompletingRebalance", {.members = m_generations[m_generation].members});
        }
        m_writer.arrive(entry.member, entry.isNewMember);
        for (const std::string& member : m_joiners) {
            writeStep(member, MemberStepKind::JoinAnswered);
        }
        const bool isLost = m_lastEpoch > m_generation + 1 && !m_generations[m_generation + 1].isCompleted;
        const bool mayLackSync = isLost || (!m_hasSyncs && !expiresUnsynced(entry));
        if (isLogged && !m_generations[m_generation].isSynced && mayLackSync && !isObserved(m_generation)) {
            endUnseen();
            m_phase = Phase::Stable;
        }
    }

    // The members of a generation are those that are named again, or else those that have just joined.
    void applyCount(const LogEntry& entry) {
        const std::int32_t count = entry.number(LogField::Count);
        const std::string reason = fmt::format("generation {} began without it", m_generation);
        if (!m_writer.limitMembers(count, entry.timeMs, reason)) {
            m_writer.limitMembers(count, m_preparingMs, reason);
        }
        if (count == 1 && m_writer.present().size() == 1) {
            m_leader = m_writer.present().begin()->first;
        }
    }

    // A log without any SyncGroup may have been filtered. But a session that ends one default timeout after the join
    // had no later request.
    bool expiresUnsynced(const LogEntry& entry) const {
        constexpr std::array<std::int64_t, 4> kDefaultTimeoutsMs{10'000, 30'000, 45'000, 300'000};
        constexpr std::int64_t kMaxExpiryDelayMs = 250;
        const auto departure = m_departuresMs.find(m_leader);
        return entry.number(LogField::Count) == 1 && departure != m_departuresMs.end() &&
               std::ranges::any_of(kDefaultTimeoutsMs, [&](std::int64_t timeoutMs) {
                   return std::abs(departure->second - entry.timeMs - timeoutMs) <= kMaxExpiryDelayMs;
               });
    }

    void stabilize(const LogEntry& entry) {
        if (m_phase != Phase::Completing) {
            return;
        }
        m_phase = Phase::Stable;
        m_stableMs = entry.timeMs;
        m_leader = entry.text(LogField::Leader);
        // The rebalance must not end before the record or response with its assignments.
        m_writer.startMoment(isObserved(m_generation)
                                 ? std::min(m_observed.epochs.at(m_generation), entry.timeMs + kMaxRecordDelayMs)
                                 : 0);
        if (!isObserved(m_generation)) {
            writeShares(entry);
        }
        for (const std::string& member : std::exchange(m_joiners, {})) {
            writeStep(member, MemberStepKind::SyncAnswered);
        }
        m_awaitsSecondRound =
            m_generations[m_generation + 1].isSecondRound && m_generations[m_generation + 1].isCompleted;
        writeState(entry.fact == LogFact::Empty ? "Empty" : "Stable", {.hasSecondRound = m_awaitsSecondRound});
        m_writer.markStable();
        m_writer.arrive(entry.text(LogField::Leader), false);
    }

    void writeShares(const LogEntry& entry) {
        const LoggedGeneration& generation = m_generations[m_generation];
        for (const auto& [member, share] : generation.shares) {
            // A static member's successor has a share in the same generation.
            if (generation.hasRoster || !m_writer.isStatic(member)) {
                m_writer.arrive(member, generation.hasRoster && m_generations[m_generation - 1].hasAllOwners());
            }
            m_writer.assign(member, share.partitions, *share.source);
        }
        if (!generation.hasRoster && generation.members != 0) {
            for (const std::string& member : m_writer.assigned()) {
                if (!generation.shares.contains(member)) {
                    m_writer.assign(member, nullptr, entry);
                }
            }
            return;
        }
        for (auto next = m_writer.present().begin(); next != m_writer.present().end();) {
            const std::string& member = next++->first;
            if (!generation.shares.contains(member)) {
                m_writer.depart(
                    {member,
                     GroupReason::Unknown,
                     entry.isOfBroker() ? "the log lacks its departure" : "add the coordinator's log to see which",
                     {}});
            }
        }
    }

    std::map<std::int32_t, LoggedGeneration> m_generations;
    const ObservedGroup& m_observed;
    LogEventWriter& m_writer;
    std::map<std::string, std::int64_t> m_departuresMs;
    std::set<std::pair<std::int64_t, std::string>> m_ownDepartures;  // that clients log, and are still to come
    std::set<std::string> m_decidedOffers;
    std::set<std::string> m_joiners;  // whose JoinGroup is logged
    std::int32_t m_lastEpoch = -1;    // in any entry
    std::int32_t m_generation = -1;
    std::int64_t m_stableMs = 0;
    std::int64_t m_preparingMs = 0;
    std::int64_t m_lineMs = 0;
    std::string m_leader;  // of the last assignment; empty: unknown
    Phase m_phase = Phase::Unknown;
    bool m_hasSyncs = false;  // false: the lines were filtered

    bool m_awaitsSecondRound = false;
};

}  // namespace

void writeClassicEvents(std::span<LogEntry> entries, const ObservedGroup& observed, LogEventWriter& writer) {
    ClassicLog log(entries, observed, writer);
    for (const LogEntry& entry : entries) {
        log.add(entry);
    }
}

}  // namespace brokerscope
