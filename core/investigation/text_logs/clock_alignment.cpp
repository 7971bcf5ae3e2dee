#include "core/investigation/text_logs/clock_alignment.h"

#include "core/groups/events/undated_time.h"

#include <algorithm>
#include <fmt/format.h>
#include <unordered_map>
#include <unordered_set>

namespace brokerscope {
namespace {

// Further apart than anything that a timeline takes for one moment.
constexpr std::int64_t kUndatedStepMs = 10'000;
constexpr std::int64_t kMaxJoinMs = 120'000;
constexpr std::int64_t kMaxAgreementMs = 2'000;
constexpr std::int32_t kMaxFirstEpoch = 2;
constexpr std::uint32_t kOtherSources = UINT32_MAX;

std::string epochKey(char step, std::size_t life, std::int32_t epoch) {
    return fmt::format("{}{} {}", step, epoch, life);
}

// The same for both sides' lines of one step. 'j' is only near: a join may wait for a whole rebalance.
std::string stepKey(const LogEntry& entry, std::size_t life) {
    if (entry.epoch > 0 && entry.isOneOf({LogFact::Completing, LogFact::Joined})) {
        return epochKey('c', life, entry.epoch);
    }
    if (entry.epoch > 0 && entry.isOneOf({LogFact::Stable, LogFact::Synced, LogFact::Epoch})) {
        return epochKey('e', life, entry.epoch);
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
            const std::size_t life = m_lifeCount++;
            for (const auto& [epoch, timeMs] : group.epochs) {
                addStep(epochKey('e', life, epoch), timeMs, kOtherSources);
            }
            for (const auto& [id, member] : group.members) {
                m_lifeOfMember[id] = life;
                for (const auto& departure : member.departures) {
                    addStep(departure.isExact ? 'l' + id : "", departure.timeMs, kOtherSources);
                }
            }
        }
    }

    // Returns the clock that it now follows.
    std::uint32_t place(const Entries& entries, ClockShift& shift) {
        const std::vector<std::size_t> lives = livesOf(entries);
        const std::vector<Link> links = linksOf(entries, lives);
        shift.isLinked = !links.empty();
        if (!entries.front()->timeForm) {
            placeUndated(entries, links);
        } else if (shift.isLinked) {
            shift = shiftOf(entries, links);
        }
        const std::uint32_t root = shift.isLinked ? links.front().step.root : entries.front()->clock;
        for (std::size_t index = 0; index < entries.size(); ++index) {
            LogEntry& entry = *entries[index];
            entry.timeMs += shift.zoneMs + shift.skewMs;
            addStep(stepKey(entry, lives[index]), entry.timeMs, root);
        }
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
        bool mayRepeat;  // a member of KIP-848 joins and leaves with one id
    };

    // Member ids of KIP-848 come back, and so do generations.
    void addStep(const std::string& key, std::int64_t timeMs, std::uint32_t root) {
        Step& step = m_steps.try_emplace(key, Step{timeMs, root}).first->second;
        step.isRepeated = step.isRepeated || key.empty() || std::abs(step.timeMs - timeMs) > kUndatedStepMs;
    }

    // A group that is created again repeats its generations, so those count only within one life of it. Returns the
    // life of each entry; lives that share a member with an earlier source get that source's number.
    std::vector<std::size_t> livesOf(const Entries& entries) {
        struct Life {
            std::size_t number;
            std::int32_t epoch = -1;
        };
        std::unordered_map<std::string_view, Life> current;  // by group
        std::map<std::string_view, std::size_t> members;
        std::vector<std::size_t> lives;
        for (const LogEntry* entry : entries) {
            const auto [life, isFirst] = current.try_emplace(entry->group, Life{m_lifeCount});
            const bool isCounted =
                entry->epoch >= 0 && (entry->isOfBroker() ? entry->fact != LogFact::MemberState
                                                          : entry->isOneOf({LogFact::Joined, LogFact::Synced}));
            if (isFirst || entry->fact == LogFact::Deleted ||
                (isCounted && entry->epoch < life->second.epoch && entry->epoch <= kMaxFirstEpoch &&
                 (entry->isOfBroker() || entry->isNewMember))) {
                life->second = {m_lifeCount++};
            }
            life->second.epoch = std::max(life->second.epoch, isCounted ? entry->epoch : -1);
            lives.push_back(life->second.number);
            members[entry->member] = lives.back();
            members[entry->text(LogField::Leader)] = lives.back();
        }
        members.erase("");
        std::map<std::size_t, std::size_t> shared;
        for (const auto& [member, life] : members) {
            if (const auto known = m_lifeOfMember.find(std::string(member)); known != m_lifeOfMember.end()) {
                shared.try_emplace(life, known->second);
            }
        }
        const auto numberOf = [&shared](std::size_t life) { return shared.try_emplace(life, life).first->second; };
        for (const auto& [member, life] : members) {
            m_lifeOfMember.try_emplace(std::string(member), numberOf(life));
        }
        std::ranges::transform(lives, lives.begin(), numberOf);
        return lives;
    }

    std::vector<Link> linksOf(const Entries& entries, const std::vector<std::size_t>& lives) const {
        std::vector<Link> links;
        std::unordered_set<std::string> used;
        for (std::size_t index = 0; index < entries.size(); ++index) {
            const LogEntry& entry = *entries[index];
            const auto step = m_steps.find(stepKey(entry, lives[index]));
            if (step == m_steps.end() || step->second.isRepeated || !used.insert(step->first).second) {
                continue;
            }
            // A static member that restarts enters a generation that began long before.
            const bool mayBeLate =
                entry.isNewMember && entry.epoch > 0 && memberIdPrefix(entry.member) != entry.text(LogField::Client);
            if (mayBeLate) {
                used.insert(epochKey('e', lives[index], entry.epoch));
            }
            const bool mayRepeat =
                entry.isOneOf({LogFact::Join, LogFact::Departure}) && memberIdPrefix(entry.member).empty();
            links.push_back({index, step->second, step->first[0] != 'j' && !mayBeLate, mayRepeat});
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
        const auto agreeing = std::ranges::count_if(links, [&](const Link& link) {
            return std::abs(link.step.timeMs - entries[link.entry]->timeMs - medianMs) <= kMaxAgreementMs;
        });
        if (std::ranges::all_of(links, &Link::mayRepeat) &&
            (first.isOfBroker() || (agreeing < 2 && restMs > kMaxAgreementMs))) {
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
    std::unordered_map<std::string, std::size_t> m_lifeOfMember;
    std::size_t m_lifeCount = 0;
    std::int64_t m_undatedMs = 0;
};

}  // namespace

std::map<std::uint32_t, ClockShift> alignClocks(std::vector<LogEntry>& entries, const ObservedGroups& observed) {
    std::map<std::tuple<bool, bool, std::uint32_t>, ClockAligner::Entries> processes;
    std::set<std::uint32_t> ofBrokers;
    for (const LogEntry& entry : entries) {
        if (entry.isOfBroker()) {
            ofBrokers.insert(entry.clock);
        }
    }
    for (LogEntry& entry : entries) {
        processes[{!entry.timeForm, !ofBrokers.contains(entry.clock), entry.clock}].push_back(&entry);
    }
    ClockAligner aligner(observed);
    std::map<std::uint32_t, ClockShift> shifts;
    std::map<std::uint32_t, std::uint32_t> roots;
    // By root: the best timestamps among those that share its clock, and by how much they were moved.
    std::map<std::uint32_t, std::pair<std::optional<LogTime::Form>, std::int64_t>> best{
        {kOtherSources, {LogTime::Form::Complete, 0}}};
    for (const auto& [order, ofProcess] : processes) {
        const LogEntry& first = *ofProcess.front();
        auto& known = best[roots[first.clock] = aligner.place(ofProcess, shifts[first.clock])];
        known = first.timeForm > known.first ? std::pair(first.timeForm, shifts[first.clock].zoneMs) : known;
    }
    // The other brokers and rotated files of a cluster are in the zone that one of them turned out to have.
    std::int64_t brokerZoneMs = 0;
    for (const auto& [order, ofProcess] : processes) {
        const LogEntry& first = *ofProcess.front();
        const auto& [form, movedMs] = best[roots[first.clock]];
        if (ofBrokers.contains(first.clock) && first.timeForm == LogTime::Form::NoZone &&
            form == LogTime::Form::Complete) {
            brokerZoneMs = shifts[first.clock].zoneMs - movedMs;
        }
    }
    for (const auto& [order, ofProcess] : processes) {
        const LogEntry& first = *ofProcess.front();
        auto& [form, movedMs] = best[roots[first.clock]];
        movedMs = ofBrokers.contains(first.clock) && first.timeForm == LogTime::Form::NoZone && form == first.timeForm
                      ? -brokerZoneMs
                      : movedMs;
        shifts[first.clock].zoneMs -= movedMs;
        for (LogEntry* entry : ofProcess) {
            entry->timeMs -= movedMs;
        }
    }
    return shifts;
}

}  // namespace brokerscope
