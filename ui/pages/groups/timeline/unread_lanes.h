#pragma once

#include "core/groups/lag/group_lag.h"
#include "ui/pages/groups/timeline/folded_rows.h"
#include "ui/pages/groups/timeline/unread_track.h"

#include <map>
#include <optional>
#include <unordered_map>

namespace brokerscope {

// When some partition of a line was not read. Each list is ascending, without overlaps.
struct UnreadLine {
    std::vector<LaneSpan> harmless;
    std::vector<LaneSpan> harmful;
};

// The measure of one group, prepared for painting. Each part is built on first use, and cached until the measure
// changes. References are valid until then. All but the setters need a timeline.
class UnreadLanes {
public:
    static constexpr std::size_t kMaxBandLines = 40;

    void setTimeline(SharedTimeline timeline);  // also after the bands have changed
    bool setLag(const GroupLag& lag);           // false: it is the same reading
    const GroupLag& lag() const { return m_lag; }

    const UnreadTrack& track();
    const UnreadLine& ofPartition(std::uint32_t lane);
    // From top to bottom. In a band of many partitions, neighbours share a line. `band` is one of `rows`.
    const std::vector<UnreadLine>& ofBand(const FoldedRows& rows, const TopicBand& band);

private:
    void buildBands(const FoldedRows& rows);

    SharedTimeline m_timeline;
    GroupLag m_lag;
    bool m_isCurrent = false;
    std::optional<UnreadTrack> m_track;
    std::unordered_map<std::uint32_t, UnreadLine> m_partitions;
    std::map<std::pair<std::uint32_t, std::size_t>, std::vector<UnreadLine>> m_bands;  // by first lane and size
};

}  // namespace brokerscope
