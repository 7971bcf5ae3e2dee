#include "ui/pages/topics/models/log_gaps.h"

namespace brokerscope {

void LogGaps::take(const TopicEntry& entry) {
    const std::scoped_lock lock(m_mutex);
    if (entry.segment != nullptr) {
        m_segments.take(*entry.segment, entry.entry);
    }
    m_horizons.try_emplace(entry.partition, entry.partition, m_limits).first->second.take(entry.entry);
}

bool LogGaps::isThinnedAt(const StateMoment& moment) const {
    const std::scoped_lock lock(m_mutex);
    const auto horizon = m_horizons.find(*moment.partition);
    return horizon != m_horizons.end() && horizon->second.thinnedAt(moment);
}

void LogGaps::addDoubts(StateObject& object, const StateMoment& moment) const {
    const std::scoped_lock lock(m_mutex);
    if (const auto horizon = m_horizons.find(*moment.partition); horizon != m_horizons.end()) {
        horizon->second.addDoubts(object, moment);
    }
}

std::vector<MissingRecords> LogGaps::missingSegments(std::int32_t partition) const {
    const std::scoped_lock lock(m_mutex);
    std::vector<MissingRecords> missing = m_segments.missing();
    std::erase_if(missing, [partition](const MissingRecords& each) { return each.partition != partition; });
    return missing;
}

}  // namespace brokerscope
