#include "ui/pages/groups/timeline/unread_lanes.h"

#include "core/groups/lag/group_activity.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

// Periods arrive ascending by their end, so a long one may cover several earlier ones.
void addToLine(UnreadLine& line, const UnreadPeriod& period) {
    if (period.fromMs >= period.toMs) {
        return;
    }
    std::vector<LaneSpan>& spans = period.isHarmful ? line.harmful : line.harmless;
    LaneSpan span{.fromMs = period.fromMs, .toMs = period.toMs};
    for (; !spans.empty() && spans.back().toMs >= span.fromMs; spans.pop_back()) {
        span.fromMs = std::min(span.fromMs, spans.back().fromMs);
    }
    spans.push_back(span);
}

}  // namespace

void UnreadLanes::setTimeline(SharedTimeline timeline) {
    m_timeline = std::move(timeline);
    m_isCurrent = false;
}

bool UnreadLanes::setLag(const GroupLag& lag) {
    if (lag.timeMs == m_lag.timeMs && lag.status == m_lag.status && lag.episodes == m_lag.episodes) {
        return false;
    }
    m_lag = lag;
    m_isCurrent = false;
    return true;
}

const UnreadTrack& UnreadLanes::track() {
    if (m_track && m_isCurrent) {
        return *m_track;
    }
    m_isCurrent = true;
    auto unread = unreadWithLag(*m_timeline, m_lag);
    if (m_track && &m_track->unread() == unread.get()) {
        return *m_track;
    }
    m_partitions.clear();
    m_bands.clear();
    return m_track.emplace(std::move(unread));
}

const UnreadLine& UnreadLanes::ofPartition(std::uint32_t lane) {
    const UnreadPartitions& unread = track().unread();
    const auto [entry, isNew] = m_partitions.try_emplace(lane);
    if (isNew) {
        for (const UnreadPeriod& period : unread.ofPartition(PartitionIndex{lane})) {
            addToLine(entry->second, period);
        }
    }
    return entry->second;
}

const std::vector<UnreadLine>& UnreadLanes::ofBand(const FoldedRows& rows, const TopicBand& band) {
    track();
    const std::pair key(band.lanes.front(), band.lanes.size());
    if (!m_bands.contains(key)) {
        buildBands(rows);
    }
    return m_bands[key];
}

void UnreadLanes::buildBands(const FoldedRows& rows) {
    m_bands.clear();
    std::vector<UnreadLine*> lineOfLane;
    for (const TopicBand& band : rows.bands()) {
        std::vector<UnreadLine>& lines = m_bands[{band.lanes.front(), band.lanes.size()}];
        lines.resize(std::min(band.lanes.size(), kMaxBandLines));
        lineOfLane.resize(std::max<std::size_t>(lineOfLane.size(), std::ranges::max(band.lanes) + 1));
        for (std::size_t at = 0; at < band.lanes.size(); ++at) {
            lineOfLane[band.lanes[at]] = &lines[at * lines.size() / band.lanes.size()];
        }
    }
    for (const UnreadPeriod& period : track().unread().endingIn(0, kStillGoing)) {
        const auto lane = static_cast<std::size_t>(period.partition);
        if (lane < lineOfLane.size() && lineOfLane[lane] != nullptr) {
            addToLine(*lineOfLane[lane], period);
        }
    }
}

}  // namespace brokerscope
