#include "core/investigation/text_logs/member_matching.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::int64_t kSameStepMs = 1'000;
constexpr std::int64_t kMaxNoticeMs = 600'000;  // between a departure and the member's own line about it
constexpr std::int64_t kMaxLoggedRejoinMs = 5'000;
constexpr std::ptrdiff_t kMaxCandidates = 1000;

struct Membership {
    std::string group;
    std::string member;
    std::int64_t fromMs = 0;
    std::int64_t toMs = INT64_MAX;
    GroupReason reason = GroupReason::Unknown;  // Unknown: no broker logged it
    bool returnsAtOnce = false;
};

class MemberMatcher {
public:
    MemberMatcher(const std::vector<LogEntry>& entries, const ObservedGroups& observed) {
        std::map<std::string, std::vector<Membership>> members;
        std::map<std::string, std::string> names;
        for (const LogEntry& entry : entries) {
            const std::string& id = entry.member.empty() ? entry.text(LogField::Leader) : entry.member;
            if (entry.isOfBroker() && !id.empty()) {
                extend(members[id], entry, id);
            } else if (!entry.clientName().empty()) {
                names[entry.member] = entry.clientName();
                m_withOwnLog.insert(entry.member);
            }
        }
        for (const auto& [group, seen] : observed) {
            for (const auto& [id, member] : seen.members) {
                names[id] = member.clientId;
                if (!members.contains(id)) {
                    members[id] = observedMemberships(group, id, seen);
                }
            }
        }
        for (const auto& [id, memberships] : members) {
            const std::string prefix = memberIdPrefix(id);
            for (const std::string& name :
                 std::set{names[id].empty() ? prefix : names[id], prefix.empty() ? names[id] : prefix,
                          memberships.empty() ? "" : '\n' + memberships.front().group}) {
                std::ranges::copy(memberships, std::back_inserter(m_byName[name]));
            }
        }
        for (auto& [name, memberships] : m_byName) {
            std::ranges::stable_sort(memberships, {}, &Membership::toMs);
        }
    }

    const Membership* find(const LogEntry& entry) const {
        const std::int64_t atMs = entry.timeMs;
        const std::string name = entry.clientName().empty() ? '\n' + entry.group : entry.clientName();
        if (entry.reason == GroupReason::SessionTimeout) {
            return single(entry, name, [&](const Membership& one) {
                return one.toMs < atMs + kMaxNoticeMs / 10 && one.reason != GroupReason::Left;
            });
        }
        if (!entry.isOneOf({LogFact::PollTimeout, LogFact::Departure}) || !entry.text(LogField::Instance).empty()) {
            // A member that is refused may be gone already.
            const bool mayBeGone = entry.isOneOf({LogFact::Refused, LogFact::CommitFailed});
            return single(entry, name, [&](const Membership& one) { return mayBeGone || one.toMs > atMs; });
        }
        const Membership* found = nearestLeave(entry, name);
        found = found == nullptr && entry.fact == LogFact::PollTimeout ? leaveBeforeRejoin(entry, name) : found;
        // With KIP-848, librdkafka leaves only at its next poll, and joins again at once.
        for (const std::string& key : {name, std::string()}) {
            if (found == nullptr && entry.fact == LogFact::PollTimeout && !entry.clientName().empty()) {
                found = single(entry, key, [&](const Membership& one) {
                    return one.toMs >= atMs && one.fromMs <= atMs - entry.number(LogField::PollMs) + kSameStepMs &&
                           one.returnsAtOnce;
                });
            }
        }
        return found;
    }

private:
    static void extend(std::vector<Membership>& all, const LogEntry& entry, const std::string& id) {
        const bool isJoin = entry.isOneOf({LogFact::Join, LogFact::IdOffered});
        if (all.empty() || (isJoin && all.back().toMs != INT64_MAX)) {
            if (!all.empty()) {
                all.back().returnsAtOnce =
                    all.back().reason == GroupReason::Left && entry.timeMs - all.back().toMs <= kMaxLoggedRejoinMs;
            }
            all.push_back({entry.group, id, isJoin ? entry.timeMs : 0});
        }
        if (entry.isOneOf({LogFact::Departure, LogFact::Replaced}) && all.back().toMs == INT64_MAX) {
            all.back().toMs = entry.timeMs;
            all.back().reason = entry.reason;
        }
    }

    static std::vector<Membership> observedMemberships(const std::string& group, const std::string& id,
                                                       const ObservedGroup& seen) {
        std::vector<Membership> all{{group, id, seen.members.at(id).firstMs}};
        for (const auto& departure : seen.members.at(id).departures) {
            all.back().toMs = departure.timeMs;
            all.back().returnsAtOnce = seen.present.contains(id);
            all.push_back({group, id, departure.timeMs});
        }
        all.resize(all.size() - (seen.present.contains(id) ? 0 : 1));
        return all;
    }

    template <typename Predicate>
    std::vector<const Membership*> candidates(const LogEntry& entry, const std::string& name, Predicate fits) const {
        std::vector<const Membership*> found;
        if (const auto named = m_byName.find(name); named != m_byName.end()) {
            const auto first =
                std::ranges::lower_bound(named->second, entry.timeMs - kMaxNoticeMs, {}, &Membership::toMs);
            for (auto one = first; one != named->second.end() && one - first < kMaxCandidates; ++one) {
                if (one->fromMs <= entry.timeMs &&
                    (entry.group.empty() ? !m_withOwnLog.contains(one->member) : entry.group == one->group) &&
                    fits(*one)) {
                    found.push_back(&*one);
                }
            }
        }
        return found;
    }

    template <typename Predicate>
    const Membership* single(const LogEntry& entry, const std::string& name, Predicate fits) const {
        const auto found = candidates(entry, name, fits);
        return found.size() == 1 ? found.front() : nullptr;
    }

    // Python's binding logs at the next poll, just before the member's successor joins.
    const Membership* leaveBeforeRejoin(LogEntry entry, const std::string& name) const {
        constexpr std::int64_t kRejoinMs = 500;
        const std::int64_t atMs = std::exchange(entry.timeMs, entry.timeMs + kRejoinMs);
        const Membership* successor =
            single(entry, name, [&](const Membership& one) { return one.fromMs >= atMs - kRejoinMs / 10; });
        if (successor == nullptr) {
            return nullptr;
        }
        entry.group = successor->group;
        const auto gone = candidates(entry, name, [&](const Membership& one) { return one.toMs < successor->fromMs; });
        return !gone.empty() && gone.back()->reason == GroupReason::Left ? gone.back() : nullptr;
    }

    // The record of a classic generation follows a leave by a heartbeat interval.
    const Membership* nearestLeave(const LogEntry& entry, const std::string& name) const {
        const auto distance = [&entry](const Membership* one) { return std::abs(one->toMs - entry.timeMs); };
        const auto isOpen = [](GroupReason reason) {
            return reason == GroupReason::Unknown || reason == GroupReason::EitherTimeout;
        };
        auto found = candidates(entry, name, [&](const Membership& one) {
            return one.reason != GroupReason::SessionTimeout && one.toMs >= entry.timeMs - kSameStepMs &&
                   distance(&one) <= (isOpen(one.reason) ? kMaxLoggedRejoinMs : kSameStepMs);
        });
        std::ranges::sort(found, {}, distance);
        return found.size() == 1 || (found.size() > 1 && !isOpen(found[0]->reason) &&
                                     distance(found[1]) > 3 * distance(found[0]) + 20)
                   ? found.front()
                   : nullptr;
    }

    std::map<std::string, std::vector<Membership>>
        m_byName;  // by client id, instance id, and "\n" + group; "": no id is known
    std::set<std::string> m_withOwnLog;
};

}  // namespace

void matchUnnamedMembers(std::vector<LogEntry>& entries, const ObservedGroups& observed) {
    std::vector<LogEntry*> unnamed;
    for (LogEntry& entry : entries) {
        if (!entry.isOfBroker() && entry.member.empty() &&
            entry.isOneOf({LogFact::PollTimeout, LogFact::Departure, LogFact::PartitionAdded, LogFact::Refused,
                           LogFact::CommitFailed, LogFact::OutOfRange})) {
            unnamed.push_back(&entry);
        }
    }
    if (unnamed.empty()) {
        return;
    }
    // Departures match best, and give the consumer's other lines their group.
    std::ranges::stable_partition(unnamed, [](const LogEntry* entry) {
        return entry->isOneOf({LogFact::PollTimeout, LogFact::Departure});
    });
    const MemberMatcher matcher(entries, observed);
    std::map<std::tuple<std::uint32_t, std::string, std::string>, std::string> groups;
    for (LogEntry* entry : unnamed) {
        std::string& group = groups[{entry->process, entry->clientName(), entry->text(LogField::Handle)}];
        entry->fill(LogField::Group, group);
        if (const Membership* found = matcher.find(*entry)) {
            entry->group = group = found->group;
            entry->member = found->member;
            entry->isInferred = true;
        }
    }
}

}  // namespace brokerscope
