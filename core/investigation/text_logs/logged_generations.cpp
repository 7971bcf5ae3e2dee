#include "core/investigation/text_logs/logged_generations.h"

#include "core/groups/sources/rebalance_mode.h"

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope {
namespace {

// A member that has revoked partitions rejoins at once.
constexpr std::int64_t kMaxSecondRoundMs = 1'500;

class GenerationCollector {
public:
    void addOfBroker(const LogEntry& entry) {
        if (entry.isOneOf({LogFact::Completing, LogFact::Stable, LogFact::Empty})) {
            LoggedGeneration& generation = generations[m_latest = entry.epoch];
            generation.isOfBroker = generation.isCompleted = true;
            generation.isSynced = generation.isSynced || entry.fact != LogFact::Completing;
            generation.members =
                std::max(generation.members, entry.fact == LogFact::Empty ? 0 : entry.number(LogField::Count));
            m_latestMs = entry.timeMs;
        } else if (entry.fact == LogFact::Join) {
            m_joined = std::max(m_latest, entry.epoch) + 1;
        }
        if (entry.epoch < 0 ||
            !entry.isOneOf({LogFact::Join, LogFact::Departure, LogFact::Rejoin, LogFact::Preparing})) {
            return;
        }
        LoggedGeneration& next = generations[entry.epoch + 1];
        next.isOfBroker = true;
        const std::string_view kind = rejoinKind(entry.text(LogField::Reason));
        const LoggedGeneration& last = generations[entry.epoch];
        const bool isLikely = kind == "routine" && m_joined == entry.epoch && last.members != 1 &&
                              entry.timeMs - m_latestMs <= kMaxSecondRoundMs && next.causes.empty() &&
                              modeOfChosen(last.protocol, true) != RebalanceMode::Eager;
        next.isSecondRound =
            next.isSecondRound || (entry.fact == LogFact::Rejoin && (kind == "secondRound" || isLikely));
    }

    void addOfClient(const LogEntry& entry) {
        LoggedGeneration& generation = generations[entry.epoch];
        generation.protocol = generation.protocol.empty() ? entry.text(LogField::Protocol) : generation.protocol;
        generation.isCompleted = generation.isCompleted || entry.isOneOf({LogFact::Joined, LogFact::Synced});
        generation.isSynced =
            generation.isSynced || entry.isOneOf({LogFact::Synced, LogFact::Assigned, LogFact::Added});
        const std::string_view kind =
            entry.fact == LogFact::Rejoin ? rejoinKind(entry.text(LogField::Reason)) : "routine";
        if (entry.fact == LogFact::Roster) {
            for (auto& [member, partitions] : loggedAssignments(entry.text(LogField::Partitions))) {
                generation.shares[member] = {std::make_shared<const Assignment>(std::move(partitions)), &entry};
                generation.hasRoster = true;
            }
        } else if (entry.isOneOf({LogFact::Joined, LogFact::Synced})) {
            // Some clients log both steps, and only the first shows that a member is new.
            const bool isFirstStep = std::exchange(m_joinedEpochs[entry.member], entry.epoch) != entry.epoch;
            if ((isFirstStep || entry.epoch < 0) && !entry.isNewMember) {
                generation.joiners.push_back(entry.member);
            }
        } else if (entry.fact == LogFact::PartitionAdded) {
            generations[std::max(m_latest, entry.epoch) + 1].causes.try_emplace(entry.member, &entry);
        } else if (kind != "routine" && !entry.isNewMember && !m_leaving.contains(entry.member)) {
            generation.causes.try_emplace(entry.member, &entry);
            generation.isSecondRound =
                generation.isSecondRound || (kind == "secondRound" && generation.causes.size() == 1);
        }
        followPartitions(entry, generation);
    }

    std::map<std::int32_t, LoggedGeneration> generations;

private:
    void followPartitions(const LogEntry& entry, LoggedGeneration& generation) {
        SharedAssignment& owned = m_owned[entry.member];
        owned = ownedAfter(owned, entry);
        if (entry.fact == LogFact::Closing || entry.cause) {
            m_leaving.insert(entry.member);
        }
        if (owned && !entry.member.empty() && !generation.hasRoster && !m_leaving.contains(entry.member) &&
            entry.isOneOf({LogFact::Synced, LogFact::Assigned, LogFact::Added})) {
            generation.shares[entry.member] = {owned, &entry};
        }
    }

    std::map<std::string, SharedAssignment> m_owned;
    std::map<std::string, std::int32_t> m_joinedEpochs;  // by member
    std::set<std::string> m_leaving;
    std::int32_t m_latest = -1;
    std::int64_t m_latestMs = 0;
    std::int32_t m_joined = -1;  // the latest generation with a new member
};

void addMissingGenerations(std::span<LogEntry> entries) {
    std::map<std::int64_t, std::int32_t> stable;
    for (const LogEntry& entry : entries) {
        if (entry.fact == LogFact::Stable) {
            stable[entry.timeMs] = entry.epoch;
        }
    }
    for (LogEntry& entry : entries) {
        auto near = stable.upper_bound(entry.timeMs + 100);
        if (entry.fact == LogFact::Synced && entry.epoch < 0 && near != stable.begin() &&
            (--near)->first >= entry.timeMs - kMaxSecondRoundMs) {
            entry.epoch = near->second;
        }
    }
}

}  // namespace

SharedAssignment ownedAfter(const SharedAssignment& owned, const LogEntry& entry) {
    const std::string& text = entry.text(LogField::Partitions);
    if (!entry.isOneOf({LogFact::Assigned, LogFact::Added, LogFact::Cleared}) &&
        (entry.fact != LogFact::Revoked || !owned) && (entry.fact != LogFact::Synced || text.empty())) {
        return owned;
    }
    Assignment partitions = loggedPartitions(text);
    if (entry.fact == LogFact::Added && owned) {
        const Assignment retained = assignmentMinus(*owned, loggedPartitions(entry.text(LogField::Pending)));
        partitions.insert(partitions.end(), retained.begin(), retained.end());
    }
    partitions =
        entry.fact == LogFact::Revoked ? assignmentMinus(*owned, partitions) : normalized(std::move(partitions));
    return owned && *owned == partitions ? owned : std::make_shared<const Assignment>(std::move(partitions));
}

std::map<std::int32_t, LoggedGeneration> loggedGenerations(std::span<LogEntry> entries) {
    addMissingGenerations(entries);
    GenerationCollector collector;
    for (const LogEntry& entry : entries) {
        entry.isOfBroker() ? collector.addOfBroker(entry) : collector.addOfClient(entry);
    }
    collector.generations.erase(-1);
    collector.generations[0].members = 0;
    return std::move(collector.generations);
}

}  // namespace brokerscope
