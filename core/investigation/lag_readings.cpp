#include "core/investigation/lag_readings.h"

#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/partial_lag.h"
#include "core/groups/lag/partition_owners.h"
#include "core/investigation/lag_histories.h"
#include "core/storage/consumer_offsets/group_type.h"

#include <algorithm>
#include <utility>

namespace brokerscope {

std::int64_t LagReadings::commitsSinceMs(const std::string& group) const {
    const PastRecordsStatus& history = m_next.cluster.history;
    if (history.partitions == 0) {
        return m_next.cluster.commitsSinceMs;
    }
    const auto since = history.commitsSinceMs.find(groupPartition(group, history.partitions));
    return since != history.commitsSinceMs.end() ? since->second : -1;
}

void LagReadings::addReading(const TimedOffsets& reading, std::vector<GroupLag>& superseded) {
    const std::string& group = reading.offsets.group;
    m_analysis.observeBrokers(reading);
    m_readingPeriods.add(reading);
    // Half of the commits would date the others wrongly.
    if (!m_next.cluster.isCatchingUp) {
        m_lag.addReading(reading, commitsSinceMs(group));
    }
    if (m_infersPastLags) {
        if (std::vector<GroupLag> past = m_lag.pastLags(reading); !past.empty()) {
            m_pastLags[group] = std::move(past);
        }
    }
    if (const auto [known, isFirst] = m_readings.try_emplace(group, reading); !isFirst) {
        superseded.push_back(lagOf(std::exchange(known->second, reading), m_registry));
    }
}

void LagReadings::addOffsets(const std::vector<TimedOffsets>& readings) {
    std::vector<GroupLag> superseded;
    for (const TimedOffsets& reading : readings) {
        addReading(reading, superseded);
    }
    addLags(std::move(superseded));
}

void LagReadings::addGaps(const std::vector<TimedOffsets>& gaps) {
    std::vector<GroupLag> lags;
    for (const TimedOffsets& gap : gaps) {
        m_readingPeriods.add(gap);
        m_readings.erase(gap.offsets.group);
        m_lag.addEpisodes(lags.emplace_back(lagOf(gap, m_registry)));
    }
    addLags(std::move(lags));
}

void LagReadings::replay(std::vector<GroupEvent> events, const std::vector<TimedOffsets>& readings,
                         const TimelineSet& timelines, const Fold& fold) {
    std::map<std::string_view, const TimedOffsets*> latest;
    for (const TimedOffsets& reading : readings) {
        latest[reading.offsets.group] = &reading;
    }
    auto next = events.begin();
    std::vector<GroupLag> superseded;
    for (const TimedOffsets& reading : readings) {
        const auto end =
            std::find_if(next, events.end(), [&](const GroupEvent& event) { return event.timeMs > reading.timeMs; });
        fold({std::make_move_iterator(std::exchange(next, end)), std::make_move_iterator(end)});
        const auto found = timelines.timelines().find(reading.offsets.group);
        if (found == timelines.timelines().end()) {
            addReading(reading, superseded);
            continue;
        }
        const SharedTimeline timeline = found->second.snapshot();
        const TimedOffsets complete = withListedTopics(reading, partitionOwners(*timeline, reading.timeMs).topics);
        addReading(complete, superseded);
        if (latest.at(reading.offsets.group) != &reading) {
            GroupLag lag = lagOf(complete, m_registry);
            lag.status = m_lag.judge(complete, *timeline);
            m_lag.addEpisodes(lag);
        }
    }
    events.erase(events.begin(), next);
    fold(std::move(events));
    addLags(std::move(superseded));
}

std::vector<SharedTimeline> LagReadings::judge(const std::map<std::string, std::size_t>& positions) {
    static const auto kUnknownGroup = std::make_shared<const TimelineSnapshot>();
    std::vector<SharedTimeline> judged;
    std::vector<GroupLag> lags;
    for (const auto& [group, reading] : std::exchange(m_readings, {})) {
        GroupLag& lag = lags.emplace_back(lagOf(reading, m_registry));
        if (m_next.cluster.isCatchingUp) {
            continue;
        }
        const auto position = positions.find(group);
        const SharedTimeline timeline =
            position != positions.end() ? m_next.timelines[position->second] : kUnknownGroup;
        lag.status = m_lag.judge(reading, *timeline);
        if (timeline->type == GroupType::Share) {
            m_analysis.addShareDrops(lag, m_next.cluster.shareStateProblem);
        }
        sumUpLag(lag, timeline.get());
        m_lag.addEpisodes(lag);
        m_analysis.setLag(lag);
        judged.push_back(timeline);
    }
    addLags(std::move(lags));
    return judged;
}

void LagReadings::addLags(std::vector<GroupLag> lags) {
    if (lags.empty()) {
        return;
    }
    m_next.brokersKnown = m_readingPeriods.periods();
    auto histories = m_next.lags ? *m_next.lags : std::map<std::string, LagHistory>();
    for (GroupLag& lag : lags) {
        addLag(histories, lag);
        if (auto past = m_pastLags.extract(lag.group)) {
            std::ranges::move(addPastLags(histories[lag.group], std::move(past.mapped())),
                              std::back_inserter(m_next.newLags));
        }
        m_next.newLags.push_back(std::move(lag));
    }
    m_next.lags = std::make_shared<const std::map<std::string, LagHistory>>(std::move(histories));
}

}  // namespace brokerscope
