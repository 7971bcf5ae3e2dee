#include "core/workbench/groups/detail/lag_poller.h"

#include "core/workbench/workbench.h"

#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kGroupsPerTurn = 20;             // beside those on the screen
constexpr std::chrono::seconds kEmptyGroupDelay{120};  // groups with members go first
// Looking into the logs costs the brokers more than listing offsets.
constexpr std::chrono::seconds kProbeInterval{60};

}  // namespace

void LagPoller::poll(const InvestigationSnapshot& latest, const GroupAttention& attention, std::int64_t nowMs,
                     ClusterNews& news) {
    takeResponse(news);
    const bool isDue =
        Clock::now() >= m_due || attention.selected != m_attention.selected || latest.cluster.isCurrent != m_wasCurrent;
    if (!isDue || !m_asked.empty()) {
        return;
    }
    m_attention = attention;
    if (std::exchange(m_wasCurrent, latest.cluster.isCurrent) != latest.cluster.isCurrent) {
        m_turns.clear();  // verdicts need a current timeline
    }
    m_due = Clock::now() + kInterval;
    LagQuery query(nowMs, kPollBudget);
    for (const std::string& group : nextTurn(*latest.groups)) {
        if (const auto timeline = std::ranges::find(latest.timelines, group, &TimelineSnapshot::group);
            timeline != latest.timelines.end()) {
            query.add(**timeline);
            if (latest.cluster.isCurrent) {
                addProbes(**timeline, query);
            }
        }
    }
    ask(query, nowMs);
}

// After the first probe, the polls themselves supply the log ends for the rates.
void LagPoller::addProbes(const TimelineSnapshot& group, LagQuery& query) {
    const bool isSelected = group.group == m_attention.selected;
    const auto [probed, isFirst] = m_probed.try_emplace(group.group);
    if (isFirst || Clock::now() - probed->second >= kProbeInterval) {
        probed->second = Clock::now();
        query.probeDepartures(group);
    } else if (isSelected) {
        query.probe(group.group);
    }
    if (isFirst) {
        query.probeRates(group.group);
    }
    if (isSelected && m_rebuilt.insert(group.group).second) {
        query.probePastLag(group);
    }
}

bool LagPoller::readAll(const InvestigationSnapshot& latest, std::int64_t nowMs, ClusterNews& news) {
    takeResponse(news);
    if (m_asked.empty() && !std::exchange(m_hasAskedAll, true)) {
        LagQuery query(nowMs, kOneOffBudget);
        for (const SharedTimeline& group : latest.timelines) {
            if (!isDeletedGroup(*group) && (hasGroupData(*group) || !group->lanes.blind.empty())) {
                query.add(*group);
                query.probeDepartures(*group);
                query.probeRates(group->group);
            }
        }
        ask(query, nowMs);
    }
    return m_hasAskedAll && m_asked.empty();
}

void LagPoller::ask(const LagQuery& query, std::int64_t nowMs) {
    GroupOffsetsOptions options = query.options();
    m_asked = options.groups;
    m_askedMs = nowMs;
    if (!m_asked.empty()) {
        m_response = m_workbench.groupOffsets(std::move(options));
    }
}

void LagPoller::takeResponse(ClusterNews& news) {
    if (m_asked.empty() || !m_response.isFinished()) {
        return;
    }
    const std::vector<std::string> asked = std::exchange(m_asked, {});
    if (m_response.resultCount() == 0) {
        return;
    }
    auto response = m_response.result();
    if (!response) {
        for (const std::string& group : asked) {
            news.offsets.push_back({m_askedMs, {group, 0, response.error().text(), {}}});
        }
        return;
    }
    m_known.insert(asked.begin(), asked.end());
    for (GroupOffsets& offsets : *response) {
        news.offsets.push_back({m_askedMs, std::move(offsets)});
    }
}

std::vector<std::string> LagPoller::nextTurn(const std::vector<GroupListing>& groups) {
    std::vector<std::string> turn;
    std::multimap<Clock::time_point, const std::string*> waiting;
    std::map<std::string, Clock::time_point> turns;
    for (const GroupListing& listing : groups) {
        if (listing.row.state == kDeletedGroup || listing.group == m_attention.selected) {
            continue;
        }
        const Clock::time_point last = turns[listing.group] = m_turns[listing.group];
        if (m_attention.visible.contains(listing.group)) {
            turn.push_back(listing.group);
        } else {
            waiting.emplace(listing.row.state == "Empty" ? last + kEmptyGroupDelay : last, &listing.group);
        }
    }
    const std::size_t maxGroups = turn.size() + kGroupsPerTurn;
    for (auto next = waiting.begin(); next != waiting.end() && turn.size() < maxGroups; ++next) {
        turn.push_back(*next->second);
    }
    m_turns = std::move(turns);
    for (const std::string& group : turn) {
        m_turns[group] = Clock::now();
    }
    if (!m_attention.selected.empty()) {
        turn.insert(turn.begin(), m_attention.selected);
    }
    return turn;
}

void LagPoller::stop(std::int64_t nowMs, ClusterNews& news) {
    m_asked.clear();
    m_probed.clear();
    m_due = {};
    for (const std::string& group : std::exchange(m_known, {})) {
        news.gaps.push_back({nowMs, {group, 0, "Watching is stopped.", {}}});
    }
}

}  // namespace brokerscope
