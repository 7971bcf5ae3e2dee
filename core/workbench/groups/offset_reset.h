#pragma once

#include "core/base/cancel_token.h"
#include "core/groups/offsets/offset_file.h"
#include "core/workbench/groups/reset_plan.h"
#include "core/workbench/workbench.h"

#include <set>

namespace brokerscope {

struct PastOffsets;

enum class ResetTarget : std::uint8_t {
    Earliest,
    Latest,
    Offset,
    Shift,  // by a number of offsets, within the log
    Time,   // the first record at or after it
    AsOf,   // what was committed at that time
    Group,  // what another group has committed
    File
};

struct OffsetReset {
    std::string group;
    ResetTarget target = ResetTarget::Earliest;
    std::int64_t value = 0;  // times are ms since 1970
    // Partition -1: all of the topic. Empty: those that the group has offsets for, or had at that time; or
    // those of the other group or the file.
    std::set<std::pair<std::string, std::int32_t>> partitions = {};
    std::string otherGroup = {};
    FileOffsets fileOffsets = {};

    bool isCopy() const { return target == ResetTarget::Group || target == ResetTarget::File; }
};

// Plans and applies resets of a group's committed offsets. Both block the calling thread, which must not be the network
// thread. Borrows its arguments. Errors: Cancelled, those of sending a request, and Other with the reason.
class OffsetResetter {
public:
    OffsetResetter(Workbench& workbench, const SchemaRegistry& registry, CancelToken cancel = {})
        : m_workbench(workbench), m_registry(registry), m_cancel(std::move(cancel)) {}

    // Changes nothing in the cluster.
    Result<ResetPlan> plan(const OffsetReset& reset) const;
    // Refuses unless cluster and topics are still those of the plan, each offset is its old or its new one, and the
    // group has no members. A coordinator that is loading or has moved is retried for `retryTimeout`.
    ResetOutcome apply(const ResetPlan& plan, std::chrono::milliseconds retryTimeout) const;

private:
    using Partition = std::pair<std::string, std::int32_t>;
    struct Current;

    Result<Current> current(const std::string& group) const;
    Result<PastOffsets> givenOffsets(const OffsetReset& reset, const Current& now) const;
    std::optional<std::int64_t> coordinatorTime(const Current& now) const;

    Workbench& m_workbench;
    const SchemaRegistry& m_registry;
    CancelToken m_cancel;
};

}  // namespace brokerscope
