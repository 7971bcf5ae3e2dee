#pragma once

#include "core/groups/events/group_lanes.h"
#include "ui/pages/groups/timeline/lane_layout.h"
#include "ui/widgets/status_kind.h"

#include <QStringList>

#include <span>

namespace brokerscope {

// A period with a problem, drawn along a row. Times are ms since 1970.
struct LaneProblem {
    std::int64_t fromMs = 0;
    std::int64_t toMs = kStillGoing;
    StatusKind kind = StatusKind::Error;
    QString caption = {};  // of an episode, in the heading of the partitions
};

// How one row of a timeline is at present.
struct LaneStatus {
    QStringList texts = {};  // alternatives, the longest first
    StatusKind kind = StatusKind::Neutral;
    QString lag = {};
    QString age = {};
};

// The content of the Now column, for the lanes of one snapshot. Times are ms since 1970.
class LaneStatuses {
public:
    LaneStatuses() = default;
    Q_DISABLE_COPY_MOVE(LaneStatuses)
    virtual ~LaneStatuses() = default;

    virtual QString title() const = 0;
    virtual LaneStatus ofRow(LaneRow row, std::int64_t nowMs) const = 0;
    virtual LaneStatus ofMembers(std::span<const std::uint32_t> members, std::int64_t nowMs) const = 0;
    virtual LaneStatus ofPartitions(std::span<const std::uint32_t> lanes) const = 0;
    virtual std::span<const LaneProblem> problemsOf(LaneRow row) const = 0;  // past and present
    // Since when a member that is still in the group has missed its commits; -1: it has not.
    virtual std::int64_t silentSinceMs(MemberIndex member) const = 0;
    virtual QString silenceText(MemberIndex member, std::int64_t nowMs) const = 0;  // empty: it is not silent
    // The partitions that need attention, the worst first.
    virtual const std::vector<std::uint32_t>& problems() const = 0;
};

}  // namespace brokerscope
