#include "core/investigation/event_analysis.h"

#include "core/groups/timeline/unread_partitions.h"
#include "core/investigation/events/cluster_events.h"
#include "core/investigation/events/group_events.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kEventPauseFactor = 10;

// False: they are the same, and `known` stays as it is.
bool takeFindings(std::vector<SharedFinding>& known, const std::vector<const Finding*>& present) {
    const auto isSame = [](const SharedFinding& one, const Finding* other) { return *one == *other; };
    if (std::ranges::equal(known, present, isSame)) {
        return false;
    }
    known.clear();
    for (const Finding* finding : present) {
        auto copy = std::make_shared<Finding>(*finding);
        if (copy->spans.list.empty()) {
            copy->spans.list = spansOfEpisodes(*copy);
        }
        known.push_back(std::move(copy));
    }
    return true;
}

}  // namespace

void EventAnalysis::concludeAll(InvestigationSnapshot& snapshot) {
    std::map<std::string_view, std::vector<const Finding*>> ofGroups;
    std::vector<const Finding*> ofCluster;
    for (std::size_t at = 0; snapshot.findings != nullptr && at < snapshot.findings->size(); ++at) {
        const Finding& finding = (*snapshot.findings)[at];
        if (finding.subject.group) {
            ofGroups[*finding.subject.group].push_back(&finding);
            m_groups.try_emplace(*finding.subject.group);
        } else if (isClusterFinding(finding)) {
            ofCluster.push_back(&finding);
        }
    }
    m_hasChanged = takeFindings(m_clusterFindings, ofCluster) || m_hasChanged;
    m_pending.clear();
    std::set<const Basis*> changed;
    for (const SharedTimeline& timeline : snapshot.timelines) {
        Basis& basis = m_groups[timeline->group];
        if (std::exchange(basis.timeline, timeline) != timeline) {
            changed.insert(&basis);
        }
    }
    for (auto& [group, basis] : m_groups) {
        const bool hasNewFindings = takeFindings(basis.findings, ofGroups[group]);
        if (hasNewFindings || changed.contains(&basis) || snapshot.latestLag(group).timeMs != basis.lagMs) {
            conclude(group, basis, snapshot);
        }
    }
    publish(snapshot);
}

void EventAnalysis::concludeNews(InvestigationSnapshot& snapshot) {
    for (const GroupLag& lag : snapshot.newLags) {
        if (const auto known = m_groups.find(lag.group); known != m_groups.end() && known->second.timeline) {
            m_pending.try_emplace(lag.group, known->second.timeline);
        }
    }
    for (const SharedTimeline& timeline : snapshot.news.changed) {
        m_pending[timeline->group] = timeline;
    }
    const Clock::time_point began = Clock::now();
    if (began < m_nextNews) {
        return;
    }
    for (const auto& [group, timeline] : std::exchange(m_pending, {})) {
        Basis& basis = m_groups[group];
        if (unreadPartitions(*timeline) != basis.unread || snapshot.latestLag(group).episodes != basis.episodes) {
            basis.timeline = timeline;
            conclude(group, basis, snapshot);
        }
    }
    publish(snapshot);
    const Clock::time_point ended = Clock::now();
    m_nextNews = ended + kEventPauseFactor * (ended - began);
}

void EventAnalysis::conclude(const std::string& group, Basis& basis, const InvestigationSnapshot& snapshot) {
    if (basis.timeline == nullptr) {
        auto empty = std::make_shared<TimelineSnapshot>();
        empty->group = group;
        basis.timeline = std::move(empty);
    }
    const GroupLag lag = snapshot.latestLag(group);
    basis.unread = unreadPartitions(*basis.timeline);
    basis.lagMs = lag.timeMs;
    basis.episodes = lag.episodes;
    ConcludedEvents events = concludeGroupEvents(*basis.timeline, snapshot.lagOf(group), basis.findings);
    if (events != m_events.of(group)) {
        m_events.ofGroups[group] = std::make_shared<const ConcludedEvents>(std::move(events));
        m_hasChanged = true;
    }
}

void EventAnalysis::publish(InvestigationSnapshot& snapshot) {
    if (std::exchange(m_hasChanged, false)) {
        m_events.ofCluster = concludeClusterEvents(m_clusterFindings, m_events.ofGroups);
        snapshot.events = std::make_shared<const InvestigationEvents>(m_events);
    }
}

}  // namespace brokerscope
