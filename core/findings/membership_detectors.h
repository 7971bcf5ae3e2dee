#pragma once

#include "core/document/nested_opener.h"
#include "core/findings/observed_exchange.h"

#include <functional>

namespace brokerscope {

// Findings about the members of classic and consumer (KIP-848) groups, from their own requests: timeouts, rebalances,
// subscriptions and assignments. Borrows its arguments. Not thread safe.
class MembershipDetectors {
public:
    MembershipDetectors(const NestedOpener& opener, FindingTallies& tallies) : m_opener(opener), m_tallies(tallies) {}

    void observe(const ObservedExchange& seen);

private:
    using Partitions = std::set<std::pair<std::string, std::int32_t>>;
    struct Member {
        std::optional<std::string> clientId;
        std::int64_t joinedMs = 0;
        std::int64_t heardMs = 0;  // of its last request that the coordinator responded to
        std::uint64_t heard = 0;
        std::uint64_t firstUnanswered = 0;  // heartbeat since then; 0: none
        std::int64_t sessionMs = 0;         // the least silence that can be a timeout; 0: not known
        std::int64_t maxPollMs = 0;
        std::vector<std::string> topics;
        Partitions owned;  // KIP-848
        std::optional<std::int64_t> idleSinceMs;
        std::uint64_t assigned = 0;  // the exchange with its empty assignment
    };
    struct Join {
        std::int64_t sentMs = 0;
        std::uint64_t number = 0;
        std::optional<std::string> clientId;
        bool wasMember = false;
    };
    struct Group {
        std::string id;
        std::map<std::string, Member> members;
        std::int64_t epoch = 0;
        std::string protocolType;
        std::size_t size = 0;     // of the generation, by the leader's response
        std::vector<Join> joins;  // of that generation
        std::map<ConnectionId, std::uint64_t>
            leftLate;  // LeaveGroup without a reason after more than max.poll.interval.ms
    };

    void observeJoin(const ObservedExchange& seen, Group& group, const std::string& memberId);
    void observeGeneration(const ObservedExchange& seen, Group& group, bool wasMember);
    void observeLeave(const ObservedExchange& seen, Group& group);
    void observeConsumerHeartbeat(const ObservedExchange& seen, Group& group, const std::string& memberId);
    void observeAssignment(const ObservedExchange& seen, Group& group, Member& member, const NodeRef& assignment);
    void observeSubscription(const ObservedExchange& seen, Group& group, Member& member,
                             std::vector<std::string> topics);
    Member& heardFrom(const ObservedExchange& seen, Group& group, const std::string& memberId);
    bool advanceEpoch(const ObservedExchange& seen, Group& group, std::int64_t epoch);
    void removeMissing(const ObservedExchange& seen, Group& group,
                       const std::function<bool(const std::string&)>& isGone);

    const NestedOpener& m_opener;
    FindingTallies& m_tallies;
    std::map<std::string, Group> m_groups;
};

}  // namespace brokerscope
