#pragma once

#include "core/net/cluster/denial_backoff.h"
#include "core/net/cluster/group_requests.h"
#include "core/net/polling/group_poll_options.h"
#include "core/value/node_ref.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace brokerscope {

// What a poll knows of one group. Times are steady-clock ns.
struct PolledGroup {
    std::optional<ListedGroup> listed;
    std::optional<Endpoint> coordinator;
    std::int64_t movedNs = 0;  // when `coordinator` was set
    std::int64_t dueNs = 0;
    std::int64_t configDueNs = 0;
    bool isAsking = false;
    bool isDescribedBusy = false;
    bool isToldBusy = false;
    bool isBlind = false;
    std::int64_t troubleSinceNs = -1;  // its coordinator is not ready since then; -1: no such trouble
    DenialBackoff denials = {};

    // What another coordinator was asked is not waited for.
    void setCoordinator(const Endpoint& broker, std::int64_t nowNs);
    // From its last description to the next, in a cluster with so many groups.
    std::int64_t intervalMs(const GroupPollOptions& options, std::size_t groupCount, bool isVisible) const;
    // Whether a known coordinator sets the session timeouts of its members. Classic members bring their own.
    bool hasSessions() const;
    // Whether a response is of a request from before the group moved to another broker.
    bool isStale(const Endpoint& broker, std::int64_t sentNs) const {
        return sentNs < movedNs && coordinator != broker;
    }
};
using PolledGroups = std::map<std::string, PolledGroup>;

// The groups to describe now, by coordinator and API: at most `max` of each.
using DueGroups = std::map<Endpoint, std::map<std::int16_t, std::vector<std::string>>>;
DueGroups dueGroups(const PolledGroups& groups, std::int64_t nowNs, std::size_t max);

// Those of the named groups that would be described later than `dueNs` are described then.
void describeBy(PolledGroups& groups, const std::set<std::string>& names, std::int64_t dueNs);

// The groups of this coordinator lose it; gives their names.
std::vector<std::string> orphanGroups(PolledGroups& groups, const Endpoint& coordinator);

// For the groups that this coordinator has listed before, and that are not among `listed` now.
void takeUnlisted(PolledGroups& groups, const Endpoint& coordinator, const std::set<std::string>& listed,
                  const GroupPollOptions& options, std::int64_t nowNs);

// At most `max` groups of this coordinator whose session timeouts are to be read now, and again after the interval.
std::vector<std::string> takeDueSessions(PolledGroups& groups, const Endpoint& coordinator, std::int64_t nowNs,
                                         std::int64_t intervalNs, std::size_t max);
// Puts off the groups that a DescribeConfigs response denies. False: the broker is older than 4.0 and has no settings
// of groups, so that each request for them is an error in its log.
bool takeSessionErrors(PolledGroups& groups, const NodeRef& response, std::int64_t nowNs);

// Whether each of these has a coordinator that can be asked about it.
bool areDescribed(const PolledGroups& groups, const std::set<std::string>& names);

}  // namespace brokerscope
