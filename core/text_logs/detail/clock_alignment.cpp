#include "core/text_logs/detail/clock_alignment.h"

#include "core/groups/undated_time.h"

#include <algorithm>
#include <fmt/format.h>
#include <unordered_map>
#include <unordered_set>

namespace brokerscope {
namespace {

// Further apart than anything that a timeline takes for one moment.
constexpr std::int64_t kUndatedStepMs = 10'000;
constexpr std::int64_t kMaxJoinMs = 120'000;
constexpr std::uint32_t kOtherSources = UINT32_MAX;

std::string epochKey(char step, const std::string& group, std::int32_t epoch) {
    return fmt::format("{}{} {}", step, epoch, group);
}

// The same for both sides' lines of one step. 'j' is only near: a join may wait for a whole rebalance.
std::string stepKey(const LogEntry& entry) {
    if (entry.epoch > 0 && entry.isOneOf({LogFact::Completing, LogFact::Joined})) {
        return epochKey('c', entry.group, entry.epoch);
    }
    if (entry.epoch > 0 && entry.isOneOf({LogFact::Stable, LogFact::Synced, LogFact::Epoch})) {
        return epochKey('e', entry.group, entry.epoch);
    }
    if (entry.member.empty()) {
        return {};
    }
    if (entry.fact == LogFact::Departure &&
        (entry.reason == GroupReason::Left || entry.reason == GroupReason::PollTimeout)) {
        return 'l' + entry.member;
    }
    return entry.fact == LogFact::IdOffered                                                      ? 'o' + entry.member
           : entry.fact == LogFact::Join || (entry.fact == LogFact::Synced && entry.isNewMember) ? 'j' + entry.member
                                                                                                 : std::string();
}

class ClockAligner {
public:
    using Entries = std::vector<LogEntry*>;

    explicit ClockAligner(const ObservedGroups& observed) {
        for (const auto& [name, group] : observed) {
            for (const auto& [epoch, timeMs] : group.epochs) {
                addStep(epochKey('e', name, epoch), timeMs, kOtherSources);
            }
            for (const auto& [id, member] : group.members) {
                m_members.insert(id);
                for (const auto& departure : member.departures) {
                    addStep(departure.isExact ? 'l' + id : "", departure.timeMs, kOtherSources);
                }
            }
        }
    }

    // Returns the process whose clock it now has.
    std::uint32_t place(const Entries& entries, ClockShift& shift) {
        const std::vector<Link> links = linksOf(entries);
        shift.isLinked = !links.empty();
        if (!entries.front()->timeForm) {
            placeUndated(entries, links);
        } else if (shift.isLinked) {
            shift = shiftOf(entries, links);
        }
        const std::uint32_t root = shift.isLinked ? links.front().step.root : entries.front()->process;
        for (LogEntry* entry : entries) {
            entry->timeMs += shift.zoneMs + shift.skewMs;
            addStep(stepKey(*entry), entry->timeMs, root);
            m_members.insert({entry->member, entry->text(LogField::Leader)});
        }
        m_members.erase("");
        return root;
    }

private:
    struct Step {
        std::int64_t timeMs;
        std::uint32_t root;
        bool isRepeated = false;
    };
    struct Link {
        std::size_t entry;
        Step step;
        bool isExact;
    };

    // Member ids of KIP-848 come back, and so do generations.
    void addStep(const std::string& key, std::int64_t timeMs, std::uint32_t root) {
        Step& step = m_steps.try_emplace(key, Step{timeMs, root}).first->second;
        step.isRepeated = step.isRepeated || key.empty() || std::abs(step.timeMs - timeMs) > kUndatedStepMs;
    }

    std::vector<Link> linksOf(const Entries& entries) const {
        std::set<std::string_view> groups;
        for (const LogEntry* entry : entries) {
            if (m_members.contains(entry->member) || m_members.contains(entry->text(LogField::Leader))) {
                groups.insert(entry->group);
            }
        }
        std::vector<Link> links;
        std::unordered_set<std::string> used;
        for (std::size_t index = 0; index < entries.size(); ++index) {
            const LogEntry& entry = *entries[index];
            const auto step = groups.contains(entry.group) ? m_steps.find(stepKey(entry)) : m_steps.end();
            if (step == m_steps.end() || step->second.isRepeated || !used.insert(step->first).second) {
                continue;
            }
            // A static member that restarts enters a generation that began long before.
            const bool mayBeLate =
                entry.isNewMember && entry.epoch > 0 && memberIdPrefix(entry.member) != entry.text(LogField::Client);
            if (mayBeLate) {
                used.insert(epochKey('e', entry.group, entry.epoch));
            }
            links.push_back({index, step->second, step->first[0] != 'j' && !mayBeLate});
        }
        return links;
    }

    static ClockShift shiftOf(const Entries& entries, const std::vector<Link>& links) {
        const LogEntry& first = *entries[links.front().entry];
        const bool isExact = std::ranges::any_of(links, &Link::isExact);
        std::vector<std::int64_t> differences;
        for (const Link& link : links) {
            if (link.isExact == isExact) {
                differences.push_back(link.step.timeMs - entries[link.entry]->timeMs);
            }
        }
        std::ranges::sort(differences);
        const std::int64_t medianMs = differences[differences.size() / 2];
        const std::int64_t zoneMs = nearestZoneOffset(medianMs);
        const std::int64_t restMs = std::abs(medianMs - zoneMs);
        if (isUndated(links.front().step.timeMs) || (restMs > kMaxJoinMs && (!isExact || differences.size() == 1))) {
            return {};
        }
        // A busy client logs late, and a step of a broker may just be its next one in another file.
        const bool isSkewed =
            isExact && restMs > (first.isOfBroker() ? 250 : 1000) && (!first.isOfBroker() || differences.size() > 1);
        return {zoneMs, isSkewed ? medianMs - zoneMs : 0, true};
    }

    // What leads up to a shared step goes just before it; all else follows the step before.
    void placeUndated(const Entries& entries, const std::vector<Link>& links) {
        auto next = links.begin();
        std::int64_t timeMs = links.empty() ? 0 : next->step.timeMs - 1;
        for (std::size_t index = 0; index < entries.size(); ++index) {
            const bool leadsUp = entries[index]->isOfBroker() ||
                                 entries[index]->isOneOf({LogFact::PollTimeout, LogFact::Notified, LogFact::Rejoin,
                                                          LogFact::Joining, LogFact::Revoked});
            if (links.empty()) {
                timeMs = undatedTime(m_undatedMs += kUndatedStepMs);
            } else if (next != links.end() && next->entry == index) {
                timeMs = std::max(timeMs, next++->step.timeMs);
            } else if (next != links.end() && leadsUp) {
                timeMs = std::max(timeMs, next->step.timeMs - 1);
            }
            entries[index]->timeMs = timeMs;
        }
    }

    std::unordered_map<std::string, Step> m_steps;
    std::unordered_set<std::string> m_members;
    std::int64_t m_undatedMs = 0;
};

}  // namespace

std::map<std::uint32_t, ClockShift> alignClocks(std::vector<LogEntry>& entries, const ObservedGroups& observed) {
    std::map<std::tuple<bool, bool, std::uint32_t>, ClockAligner::Entries> processes;
    for (LogEntry& entry : entries) {
        processes[{!entry.timeForm, !entry.isOfBroker(), entry.process}].push_back(&entry);
    }
    ClockAligner aligner(observed);
    std::map<std::uint32_t, ClockShift> shifts;
    std::map<std::uint32_t, std::uint32_t> roots;
    // By root: the best timestamps among those that share its clock, and by how much they were moved.
    std::map<std::uint32_t, std::pair<std::optional<LogTime::Form>, std::int64_t>> best{
        {kOtherSources, {LogTime::Form::Complete, 0}}};
    for (const auto& [order, ofProcess] : processes) {
        const LogEntry& first = *ofProcess.front();
        auto& known = best[roots[first.process] = aligner.place(ofProcess, shifts[first.process])];
        known = first.timeForm > known.first ? std::pair(first.timeForm, shifts[first.process].zoneMs) : known;
    }
    // The other brokers and rotated files of a cluster are in the zone that one of them turned out to have.
    std::int64_t brokerZoneMs = 0;
    for (const auto& [order, ofProcess] : processes) {
        const LogEntry& first = *ofProcess.front();
        const auto& [form, movedMs] = best[roots[first.process]];
        if (first.isOfBroker() && first.timeForm == LogTime::Form::NoZone && form == LogTime::Form::Complete) {
            brokerZoneMs = shifts[first.process].zoneMs - movedMs;
        }
    }
    for (const auto& [order, ofProcess] : processes) {
        const LogEntry& first = *ofProcess.front();
        auto& [form, movedMs] = best[roots[first.process]];
        movedMs = first.isOfBroker() && first.timeForm == LogTime::Form::NoZone && form == first.timeForm
                      ? -brokerZoneMs
                      : movedMs;
        shifts[first.process].zoneMs -= movedMs;
        for (LogEntry* entry : ofProcess) {
            entry->timeMs -= movedMs;
        }
    }
    return shifts;
}

}  // namespace brokerscope
