#include "core/workbench/groups/lag_poller.h"

#include "core/groups/lag/cluster_clock.h"
#include "core/groups/lag/progress_verdicts.h"
#include "core/groups/lag/silent_members.h"
#include "core/groups/lag/waiting_records.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/workbench.h"

#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kGroupsPerTurn = 20;  // beside those on the screen, and as many with an open verdict
constexpr std::size_t kMaxNewGroupsPerTurn = 500;
constexpr std::chrono::seconds kDormantGroupDelay{120};  // groups that consume go first
constexpr std::int64_t kMinDormantMs = 900'000;
// Looking into the logs costs the brokers more than listing offsets.
constexpr std::chrono::seconds kProbeInterval{60};
constexpr std::chrono::seconds kMaxPollInterval{30};
// While it is idle, a starred group that may have stopped is read this often, until its verdict is due.
constexpr std::chrono::seconds kDoubtInterval{5};
constexpr std::int64_t kMaxDoubtMs = 2 * kMinSilentOwnerMs;
constexpr std::chrono::milliseconds kUrgencyInterval{250};
constexpr std::chrono::seconds kObservationInterval{1};
constexpr std::chrono::minutes kClockInterval{10};
constexpr std::chrono::seconds kClockTimeout{3};
constexpr int kMaxClosingReadings = 2;  // the first may show that a record is needed

constexpr std::size_t kMaxPollLookups = 6'000;
constexpr std::size_t kMaxSurveyLookups = 30'000;
constexpr std::size_t kSmallClusterPartitions = 1'000;  // all their oldest unread records fit the budget
constexpr std::size_t kPolledBytesPerPartition = 100;
constexpr std::uint64_t kMinPollRecordBytes = 65'536;  // even beyond the budget
constexpr std::uint64_t kMaxPollRecordBytes = 2'097'152;
constexpr std::uint64_t kMinSurveyRecordBytes = 1'100'000;  // one batch of the default maximum
constexpr std::uint64_t kDetailedRecordBytes = 67'108'864;

const LagStatus* latestStatus(const InvestigationSnapshot& latest, const std::string& group) {
    if (latest.lags == nullptr) {
        return nullptr;
    }
    const auto lags = latest.lags->find(group);
    return lags != latest.lags->end() ? lags->second.back().status.get() : nullptr;
}

bool needsReadings(const InvestigationSnapshot& latest, const std::string& group) {
    const LagStatus* status = latestStatus(latest, group);
    return status != nullptr && status->needs.readings;
}

// Only a reading shows whether records wait for a member whose commits have stopped.
bool hasOverdueMember(const TimelineSnapshot& group, std::int64_t nowMs) {
    return !overdueMembers(group, nowMs, kMinSilentOwnerMs).empty();
}

// Without usable timestamps, even a healthy group needs a few to get its verdict.
bool hasFewReadings(const InvestigationSnapshot& latest, const std::string& group) {
    constexpr std::size_t kFewReadings = 4;
    return latestStatus(latest, group) != nullptr && latest.lags->at(group).size() <= kFewReadings;
}

// One that has just lost its members may be at the start of an outage.
bool isDormant(const InvestigationSnapshot& latest, const TimelineSnapshot& group, std::int64_t nowMs) {
    const auto& states = group.lanes.states;
    if (states.empty() || states.back().state != "Empty") {
        return false;
    }
    const LagStatus* status = latestStatus(latest, group.group);
    const bool hasJustEmptied = !group.lanes.members.empty() && nowMs - states.back().span.fromMs < kMinDormantMs;
    return !hasJustEmptied && (status == nullptr || !status->commitsOnly);
}

std::vector<SharedTimeline> existingGroups(const InvestigationSnapshot& latest) {
    std::vector<SharedTimeline> groups;
    std::ranges::copy_if(latest.timelines, std::back_inserter(groups), [](const SharedTimeline& group) {
        return !isDeletedGroup(*group) &&
               (hasGroupData(*group) || !group->lanes.blind.empty() || group->type != GroupType::Unknown);
    });
    return groups;
}

bool isSmallCluster(const InvestigationSnapshot& latest) {
    std::size_t partitions = 0;
    for (const SharedTimeline& group : latest.timelines) {
        const LagStatus* status = latestStatus(latest, group->group);
        partitions += status != nullptr ? status->partitions.size() : 1 + group->lanes.partitions.size();
    }
    return partitions <= kSmallClusterPartitions;
}

}  // namespace

void LagPoller::poll(const InvestigationSnapshot& latest, const GroupAttention& attention, std::int64_t nowMs,
                     ClusterNews& news) {
    if (awaitsResponse(latest, news) || Clock::now() - m_checked < kUrgencyInterval) {
        return;
    }
    m_checked = Clock::now();
    if (std::exchange(m_attention, attention).selected != attention.selected) {
        m_groups[attention.selected].isStale = true;
    }
    const std::chrono::seconds affordable(m_readPartitions * kPolledBytesPerPartition / ByteBudget::kLagBytesPerSecond);
    const bool isDue = m_checked - m_polled >=
                       (attention.isIdle ? kMaxPollInterval : std::clamp(affordable, kInterval, kMaxPollInterval));
    const std::vector<SharedTimeline> turn = nextTurn(latest, isDue, nowMs);
    if (turn.empty()) {
        return;
    }
    if (isDue) {
        m_polled = m_checked;
        m_readPartitions = 0;
    }
    const bool isSmall = isSmallCluster(latest);
    const bool readsAllAges = m_budget.left() > kMinPollRecordBytes && !attention.isIdle && isSmall;
    LagQuery query(nowMs, {.maxBytes = std::clamp(m_budget.left(), kMinPollRecordBytes, kMaxPollRecordBytes),
                           .maxLookups = kMaxPollLookups,
                           .maxOtherRecords = readsAllAges ? kSmallClusterPartitions : 0,
                           .isThrottled = m_isThrottled,
                           .memory = m_memory});
    for (const SharedTimeline& group : turn) {
        GroupState& state = m_groups[group->group];
        const LagStatus* status = latestStatus(latest, group->group);
        m_readPartitions +=
            isDue && status != nullptr && !hasFewReadings(latest, group->group) ? status->partitions.size() : 0;
        query.add(*group);
        if (!latest.cluster.isCurrent) {
            continue;
        }
        if ((group->group == attention.selected && !attention.isIdle) || isInDoubt(latest, *group, nowMs)) {
            query.probeRecords(group->group, {});
        }
        addPastLag(latest, *group, isSmall, query);
        const bool showsAge = status != nullptr && attention.visible.contains(group->group) &&
                              std::ranges::any_of(status->partitions, &PartitionVerdict::mayBeOld);
        if (showsAge) {
            query.probe(group->group);
        }
        if (!state.probed || m_checked - *state.probed >= kProbeInterval || hasNewNeeds(latest, group->group) ||
            departureProbeTimes(*group) != state.departureTimes) {
            addProbes(latest, *group, query);
        }
    }
    ask(query, nowMs);
}

// The regular readings of an idle watch are too rare to date the stop of a starred group.
bool LagPoller::isInDoubt(const InvestigationSnapshot& latest, const TimelineSnapshot& group,
                          std::int64_t nowMs) const {
    const LagStatus* status = latestStatus(latest, group.group);
    if (!m_attention.isIdle || !m_attention.starred.contains(group.group) || status == nullptr ||
        isLagProblem(status->worst)) {
        return false;
    }
    const auto& states = group.lanes.states;
    const bool hasJustEmptied = !states.empty() && states.back().state == "Empty" && !group.lanes.members.empty() &&
                                nowMs - states.back().span.fromMs < kMaxDoubtMs;
    const auto standsStill = [](const PartitionVerdict& partition) {
        return partition.state > LagState::Ok && partition.stalledMs >= kMinBehindMs &&
               partition.stalledMs < kMaxDoubtMs;
    };
    return hasJustEmptied || std::ranges::any_of(status->partitions, standsStill);
}

void LagPoller::addPastLag(const InvestigationSnapshot& latest, const TimelineSnapshot& group, bool isSmall,
                           LagQuery& query) {
    GroupState& state = m_groups[group.group];
    if (state.hasPastLag || m_attention.isIdle) {
        return;
    }
    const LagStatus* status = latestStatus(latest, group.group);
    const bool isOfInterest =
        isSmall || m_attention.visible.contains(group.group) || (status != nullptr && isLagProblem(status->worst));
    const bool hasCommits = !group.lanes.marks.empty() && !latest.cluster.history.lacksPastOf(group.group);
    if (group.group == m_attention.selected || (m_attention.wantsPast && isOfInterest && hasCommits)) {
        state.hasPastLag = query.probePastLag(group);
    }
}

// Between the regular turns, only groups about which something is new are read.
std::vector<SharedTimeline> LagPoller::nextTurn(const InvestigationSnapshot& latest, bool isDue, std::int64_t nowMs) {
    std::vector<SharedTimeline> turn;
    std::multimap<Clock::time_point, SharedTimeline> open;
    std::multimap<Clock::time_point, SharedTimeline> others;
    const std::size_t maxNew = m_budget.left() > kMinSurveyRecordBytes ? kMaxNewGroupsPerTurn : 0;
    for (const SharedTimeline& group : existingGroups(latest)) {
        const GroupState& state = m_groups[group->group];
        const bool isNew = !state.read || state.isStale || (latest.cluster.isCurrent && !state.probed);
        const bool isYoung = isDue && hasFewReadings(latest, group->group) && needsReadings(latest, group->group);
        const bool isVisible = m_attention.visible.contains(group->group);
        const Clock::time_point read = state.read.value_or(Clock::time_point());
        const bool isUrgent = m_checked - read >= kDoubtInterval && isInDoubt(latest, *group, nowMs);
        if (group->group == m_attention.selected && (isDue || isNew)) {
            turn.insert(turn.begin(), group);
        } else if (isVisible ? isDue || isNew || isUrgent : (isNew || isYoung) && turn.size() < maxNew) {
            turn.push_back(group);
        } else if (isDue && (state.isStale || needsReadings(latest, group->group) ||
                             hasNewNeeds(latest, group->group) || hasOverdueMember(*group, nowMs))) {
            open.emplace(read, group);
        } else if (isDue) {
            others.emplace(isDormant(latest, *group, nowMs) ? read + kDormantGroupDelay : read, group);
        }
    }
    // Rarer turns are larger, which costs the same bytes and no further requests.
    const bool isRare = m_attention.isIdle && !m_attention.isMetered;
    const std::size_t groupsPerTurn =
        kGroupsPerTurn * static_cast<std::size_t>(isRare ? kMaxPollInterval / kInterval : 1);
    for (const auto* waiting : {&open, &others}) {
        const std::size_t maxGroups = turn.size() + groupsPerTurn;
        for (auto next = waiting->begin(); next != waiting->end() && turn.size() < maxGroups; ++next) {
            turn.push_back(next->second);
        }
    }
    return turn;
}

bool LagPoller::hasNewNeeds(const InvestigationSnapshot& latest, const std::string& group) {
    const LagStatus* status = latestStatus(latest, group);
    const LagNeeds& served = m_groups[group].served;
    return status != nullptr && !(std::ranges::includes(served.records, status->needs.records) &&
                                  std::ranges::includes(served.pastEnds, status->needs.pastEnds) &&
                                  std::ranges::includes(served.inspections, status->needs.inspections));
}

// After the first probe, the readings themselves supply the log ends for the rates.
void LagPoller::addProbes(const InvestigationSnapshot& latest, const TimelineSnapshot& group, LagQuery& query) {
    GroupState& state = m_groups[group.group];
    state.probed = Clock::now();
    state.departureTimes = departureProbeTimes(group);
    query.probeDepartures(group);
    if (!std::exchange(state.hasRates, true)) {
        query.probeRates(group.group);
    }
    if (const LagStatus* status = latestStatus(latest, group.group)) {
        if (state.served.pastEnds != status->needs.pastEnds) {
            query.probe(group.group, status->needs.pastEnds);
        }
        if (!status->needs.records.empty()) {
            query.probeRecords(group.group, status->needs.records);
        }
        query.inspect(group.group, status->needs.inspections);
        state.served = status->needs;
    }
}

bool LagPoller::readAll(const InvestigationSnapshot& latest, const LagSurveyOptions& options, std::int64_t nowMs,
                        ClusterNews& news) {
    if (awaitsResponse(latest, news)) {
        return false;
    }
    if (!m_surveyBegan) {
        m_surveyBegan = Clock::now();
        m_polled = *m_surveyBegan;
        probeGroups(latest, existingGroups(latest), options.isDetailed, nowMs);
        return false;
    }
    if (m_failure && !options.observation) {
        return true;
    }
    if (m_closingReadings == 0 &&
        (observe(latest, options, nowMs) || m_clockResponse || latest.cluster.history.isLoading)) {
        return false;
    }
    // The ages of the partitions that have moved meanwhile, and what the verdicts have come to need.
    std::vector<SharedTimeline> groups = existingGroups(latest);
    std::erase_if(groups, [&](const SharedTimeline& group) {
        const GroupState& state = m_groups[group->group];
        const bool isOutdated =
            state.isStale || (m_closingReadings == 0 && state.read > *m_surveyBegan + kObservationInterval / 2);
        return !isOutdated && !hasNewNeeds(latest, group->group);
    });
    if (++m_closingReadings <= kMaxClosingReadings) {
        probeGroups(latest, groups, options.isDetailed, nowMs);
    }
    return m_asked.empty();
}

// False: the observation is over.
bool LagPoller::observe(const InvestigationSnapshot& latest, const LagSurveyOptions& options, std::int64_t nowMs) {
    const auto observed = Clock::now() - m_surveyBegan.value_or(Clock::now());
    if (observed >= options.observation.value_or(kMaxObservation)) {
        return false;
    }
    const bool isDue = Clock::now() - m_polled >= (observed < kMaxObservation ? kObservationInterval : kInterval);
    LagQuery query(nowMs, {.isThrottled = m_isThrottled, .memory = m_memory});
    bool isOpen = options.observation.has_value();
    for (const SharedTimeline& group : existingGroups(latest)) {
        const GroupState& state = m_groups[group->group];
        const bool isWanted = needsReadings(latest, group->group);
        const bool isInTurn = state.read <= Clock::now() - kInterval;
        isOpen = isOpen || isWanted;
        if (isDue && (isInTurn ? isWanted || options.observation : isWanted && m_budget.left() > 0)) {
            query.add(*group);
        }
    }
    if (isDue) {
        m_polled = Clock::now();
        ask(query, nowMs);
    }
    return isOpen;
}

void LagPoller::probeGroups(const InvestigationSnapshot& latest, const std::vector<SharedTimeline>& groups,
                            bool isDetailed, std::int64_t nowMs) {
    const bool mayBeSmall = latest.lags == nullptr || isSmallCluster(latest);
    LagQuery query(
        nowMs, {.maxBytes = isDetailed ? kDetailedRecordBytes : std::max(m_budget.left() / 2, kMinSurveyRecordBytes),
                .maxLookups = kMaxSurveyLookups,
                .maxOtherRecords = mayBeSmall ? kSmallClusterPartitions : 0,
                .isThrottled = m_isThrottled,
                .memory = m_memory});
    for (const SharedTimeline& group : groups) {
        query.add(*group);
        if (isDetailed) {
            query.probeRecords(group->group, {});
        }
        addProbes(latest, *group, query);
    }
    ask(query, nowMs);
}

void LagPoller::ask(const LagQuery& query, std::int64_t nowMs) {
    GroupOffsetsOptions options = query.options();
    m_asked = options.groups;
    m_askedMs = nowMs;
    for (const std::string& group : m_asked) {
        m_groups[group].read = Clock::now();
        m_groups[group].isStale = false;
    }
    if (!m_asked.empty()) {
        m_response = ClusterClient(m_workbench).lag(std::move(options));
    }
}

// Also true in the call that takes the response, because `latest` lacks its verdicts.
bool LagPoller::awaitsResponse(const InvestigationSnapshot& latest, ClusterNews& news) {
    for (const std::string& group : latest.rebuiltGroups) {
        GroupState& state = m_groups[group];
        state.isStale = true;
        state.hasPastLag = false;
        state.probed.reset();
    }
    noticeClockChange();
    measureClock(latest);
    if (m_asked.empty()) {
        return m_isClockInDoubt || !news.history.empty();
    }
    if (m_response.isFinished()) {
        takeResponse(news);
    }
    return true;
}

void LagPoller::takeResponse(ClusterNews& news) {
    const std::vector<std::string> asked = std::exchange(m_asked, {});
    if (m_response.resultCount() == 0) {
        return;
    }
    auto response = m_response.result();
    m_failure = response ? std::nullopt : std::optional(response.error());
    if (!response) {
        for (const std::string& group : asked) {
            news.offsets.push_back({m_askedMs, {group, 0, response.error().text(), {}}});
        }
        return;
    }
    for (GroupOffsets& offsets : *response) {
        GroupState& state = m_groups[offsets.group];
        state.isKnown = true;
        state.hasRates = state.hasRates && offsets.problem.empty();
        state.hasPastLag = state.hasPastLag && offsets.problem.empty();
        news.offsets.push_back({m_askedMs, std::move(offsets), m_clockAheadMs});
    }
}

// The machine may have slept, and a virtual one does not count that. The commits and the log ends of a reading that is
// under way may then lie far apart.
void LagPoller::noticeClockChange() {
    const std::int64_t offsetMs = systemClockOffsetMs();
    if (std::abs(offsetMs - std::exchange(m_systemOffsetMs, offsetMs)) < kTimestampToleranceMs) {
        return;
    }
    for (const std::string& group : std::exchange(m_asked, {})) {
        m_groups[group] = {.isKnown = m_groups[group].isKnown, .isStale = true};
    }
    m_closingReadings = 0;
    m_clockResponse.reset();
    m_clockAsked.reset();
    m_isClockInDoubt = true;
}

// On a connection of its own, because the broker forwards it to a controller that may hang.
void LagPoller::measureClock(const InvestigationSnapshot& latest) {
    if (m_clockResponse && m_clockResponse->future.isFinished()) {
        if (const auto quorum = m_clockResponse->waitForOne()) {
            const auto aheadMs = measuredClockOffset(m_registry, *quorum->exchange, {});
            m_clockAheadMs = aheadMs ? aheadMs : m_clockAheadMs;
        }
        for (auto& [group, state] : m_groups) {
            const LagStatus* status = latestStatus(latest, group);
            state.isStale = state.isStale || (m_clockAheadMs && status != nullptr && status->needs.clock);
        }
        m_clockResponse.reset();
        m_isClockInDoubt = false;
    }
    const auto needsClock = [this](const GroupLag& lag) {
        return lag.status != nullptr && lag.status->needs.clock && m_groups[lag.group].hasRates;
    };
    if ((m_clockAsked && Clock::now() - *m_clockAsked < kClockInterval) ||
        (!m_isClockInDoubt && !m_clockAheadMs && std::ranges::none_of(latest.newLags, needsClock))) {
        return;
    }
    // Not retried, because a command waits for it and can do without.
    const ClusterClient client(
        m_workbench, {.retryPeriod = {}, .timeout = kClockTimeout, .isBackground = true, .hasOwnConnection = true});
    m_clockAsked = Clock::now();
    m_clockResponse = client.quorum();
}

void LagPoller::stop(std::int64_t nowMs, ClusterNews& news) {
    m_asked.clear();
    m_polled = {};
    for (auto& [group, state] : m_groups) {
        state.probed.reset();
        state.hasRates = false;
        state.hasPastLag = false;
        if (std::exchange(state.isKnown, false)) {
            news.gaps.push_back({nowMs, {group, 0, "The watch is paused.", {}}});
        }
    }
}

}  // namespace brokerscope
