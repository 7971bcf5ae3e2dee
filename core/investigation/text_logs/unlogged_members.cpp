#include "core/investigation/text_logs/unlogged_members.h"

#include <algorithm>
#include <set>

namespace brokerscope {
namespace {

constexpr std::string_view kStandInMark = "(member id not logged, ";
constexpr std::int64_t kMaxJoinDelayMs = 2'000;  // between the two sides' lines

bool lacksMemberId(const LogEntry* entry) {
    return entry->fact == LogFact::Synced && entry->member.empty();
}

void nameMembership(std::span<LogEntry* const> entries) {
    const auto first = std::ranges::find_if(entries, lacksMemberId);
    if (first == entries.end()) {
        return;
    }
    std::string id = entries.back()->fact == LogFact::Departure ? entries.back()->member : std::string();
    if (id.empty()) {
        const std::string& name = (*first)->clientName();
        const std::string place = (*first)->line->toString();
        id = (name.empty() ? "consumer" : name) + ' ' + std::string(kStandInMark) +
             place.substr(place.find_last_of("/\\") + 1) + ')';
    }
    for (LogEntry* entry : entries) {
        // The line with the partitions follows the one with the generation.
        const bool isJoin = lacksMemberId(entry) && (entry->epoch >= 0 || (*first)->epoch < 0);
        entry->fill(LogField::Member, isJoin ? id : "");
    }
}

// The ids that others logged for one group.
struct LoggedIds {
    std::multimap<std::int64_t, std::string> joins;         // by time
    std::map<std::int32_t, std::set<std::string>> rosters;  // by generation
    std::set<std::string> taken;                            // by clients' own lines
    bool isListed = false;
};

struct StandIn {
    std::vector<LogEntry*> entries;

    std::set<std::string> candidates(const LoggedIds& ids) const {
        std::set<std::string> found;
        for (const LogEntry* entry : entries) {
            if (entry->fact == LogFact::Joining && entry->isNewMember) {
                for (auto join = ids.joins.lower_bound(entry->timeMs - kMaxJoinDelayMs);
                     join != ids.joins.end() && join->first <= entry->timeMs + kMaxJoinDelayMs; ++join) {
                    found.insert(join->second);
                }
            } else if (const auto roster = ids.rosters.find(entry->epoch);
                       entry->fact == LogFact::Synced && found.empty() && roster != ids.rosters.end()) {
                found = roster->second;
            }
        }
        const std::string& name = entries.front()->clientName();
        std::erase_if(found, [&](const std::string& id) {
            return ids.taken.contains(id) || (!name.empty() && memberIdPrefix(id) != name);
        });
        return found;
    }
};

void addLoggedIds(LoggedIds& ids, const LogEntry& entry) {
    ids.isListed = ids.isListed || entry.isOfBroker() || entry.fact == LogFact::Roster;
    if (entry.isOfBroker() && entry.isOneOf({LogFact::Join, LogFact::IdOffered})) {
        ids.joins.emplace(entry.timeMs, entry.member);
    } else if (entry.fact == LogFact::Roster) {
        for (const auto& [id, partitions] : loggedAssignments(entry.text(LogField::Partitions))) {
            ids.rosters[entry.epoch].insert(id);
        }
    } else if (!entry.isOfBroker()) {
        ids.taken.insert(entry.member);
    }
}

}  // namespace

void nameUnloggedMembers(std::span<LogEntry* const> entries) {
    std::int32_t generation = -1;
    for (const LogEntry* entry : entries) {
        // Two consumers write under one name if a generation is joined twice.
        const bool isSynced = entry->fact == LogFact::Synced;
        if (entry->fact == LogFact::Joined ||
            (isSynced && (!entry->member.empty() || (entry->epoch > 1 && entry->epoch == generation)))) {
            return;
        }
        if (isSynced && entry->epoch >= 0) {
            generation = entry->epoch;
        }
    }
    const auto endsMembership = [](const LogEntry* entry) {
        return entry->isOneOf({LogFact::Departure, LogFact::Started}) || entry->isUnknownToCoordinator();
    };
    while (!entries.empty()) {
        const auto last = std::ranges::find_if(entries, endsMembership);
        const std::size_t count = std::min(static_cast<std::size_t>(last - entries.begin()) + 1, entries.size());
        nameMembership(entries.first(count));
        entries = entries.subspan(count);
    }
}

void resolveUnloggedMembers(std::vector<LogEntry>& entries, const ObservedGroups& observed) {
    std::vector<StandIn> standIns;
    std::map<std::pair<std::uint32_t, std::string>, std::size_t> positions;
    std::map<std::string, LoggedIds> groups;
    for (LogEntry& entry : entries) {
        if (!entry.isOfBroker() && entry.member.find(kStandInMark) != std::string::npos) {
            const std::size_t position =
                positions.try_emplace({entry.process, entry.member}, positions.size()).first->second;
            standIns.resize(positions.size());
            standIns[position].entries.push_back(&entry);
            groups[entry.group].isListed = observed.contains(entry.group);
        }
    }
    for (const LogEntry& entry : entries) {
        if (const auto ids = groups.find(entry.group); ids != groups.end()) {
            addLoggedIds(ids->second, entry);
        }
    }
    for (const StandIn& standIn : standIns) {
        LoggedIds& ids = groups[standIn.entries.front()->group];
        if (!ids.isListed) {
            continue;
        }
        const std::set<std::string> found = standIn.candidates(ids);
        const std::string id = found.size() == 1 ? *found.begin() : std::string();
        ids.taken.insert(id);
        for (LogEntry* entry : standIn.entries) {
            entry->member = id;
            entry->isInferred = !id.empty();
        }
    }
}

}  // namespace brokerscope
