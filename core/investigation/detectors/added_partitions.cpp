#include "core/investigation/detectors/added_partitions.h"

#include "core/base/strings/parse_integer.h"
#include "core/capture/log_lines/keyed_values.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// A member of a consumer group takes its partitions with a heartbeat after the rebalance of the others.
constexpr std::int64_t kMaxTakeDelayMs = 10'000;

struct FirstAssignment {
    const PartitionLane* lane = nullptr;
    const OwnershipInterval* owned = nullptr;
};

// By topic and partition.
using FirstAssignments = std::map<std::string_view, std::map<std::int32_t, FirstAssignment>>;

FirstAssignments firstAssignments(const GroupLanes& lanes) {
    FirstAssignments topics;
    for (const PartitionLane& lane : lanes.partitions) {
        const auto owned = std::ranges::find(lane.intervals, Ownership::Owned, &OwnershipInterval::ownership);
        if (owned != lane.intervals.end() && !lane.isTask && !lane.topic.empty()) {
            topics[lane.topic].try_emplace(lane.partition, FirstAssignment{&lane, &*owned});
        }
    }
    return topics;
}

// Those that were first assigned by this rebalance, above all that the group had before.
std::vector<FirstAssignment> addedBy(const Rebalance& rebalance, const std::map<std::int32_t, FirstAssignment>& topic) {
    std::vector<FirstAssignment> added;
    bool wasRead = false;
    for (const auto& [partition, first] : topic) {
        const std::int64_t ownedMs = first.owned->span.fromMs;
        if (ownedMs < rebalance.span.fromMs) {
            wasRead = true;
            added.clear();
        } else if (wasRead && ownedMs - kMaxTakeDelayMs <= rebalance.span.toMs) {
            added.push_back(first);
        }
    }
    return added;
}

bool isStillEmpty(const GroupLag& lag, const PartitionLane& lane) {
    return lag.partitions != nullptr && std::ranges::any_of(*lag.partitions, [&lane](const PartitionLag& row) {
               return row.logEnd == 0 && row.partition == lane.partition && row.topic == lane.topic;
           });
}

// False: no log shows where the consumer started.
bool reportLoggedStart(const TimelineSnapshot& timeline, const PartitionLane& lane, FindingTallies& tallies) {
    const std::string name = fmt::format("{}-{}", lane.topic, lane.partition);
    const std::string prefix = name + " to offset ";
    for (const GroupIncident& incident : timeline.incidents) {
        if (incident.kind != GroupIncident::Kind::PositionReset || !incident.details.starts_with(prefix)) {
            continue;
        }
        const std::string_view rest = std::string_view(incident.details).substr(prefix.size());
        if (const std::int64_t offset = parseInteger<std::int64_t>(rest.substr(0, rest.find(':'))).value_or(0);
            offset > 0) {
            tallies.hit("RECORDS_SKIPPED/newPartition", {{}, timeline.group, lane.topic},
                        {.timeMs = incident.timeMs,
                         .evidence = {},
                         .detail = fmt::format("{} offsets 0 to {}", name, offset - 1),
                         .value = static_cast<double>(offset),
                         .events = incident.evidence});
        }
        return true;
    }
    return false;
}

}  // namespace

void reportAddedPartitions(const TimelineSnapshot& timeline, const FetchedPartitions& fetched, const GroupLag& lag,
                           FindingTallies& tallies) {
    // Kafka Streams starts at the beginning by default, and so do share groups in a new partition.
    if (timeline.type == GroupType::Share || timeline.type == GroupType::Streams ||
        std::ranges::count(timeline.lanes.states, "stream", &StateInterval::assignor) > 0) {
        return;
    }
    std::optional<FirstAssignments> topics;
    std::map<std::pair<std::string_view, std::int32_t>, FirstAssignment> added;
    for (const Rebalance& rebalance : timeline.rebalances) {
        if (std::ranges::count(rebalance.triggers, GroupReason::MetadataChanged, &RebalanceTrigger::reason) == 0) {
            continue;
        }
        if (!topics) {
            topics = firstAssignments(timeline.lanes);
        }
        for (const auto& [topic, partitions] : *topics) {
            for (const FirstAssignment& first : addedBy(rebalance, partitions)) {
                added.try_emplace({topic, first.lane->partition}, first);
            }
        }
    }
    for (const auto& [partition, first] : added) {
        const PartitionLane& lane = *first.lane;
        if (fetched.contains({lane.topic, lane.partition}) || isStillEmpty(lag, lane) ||
            reportLoggedStart(timeline, lane, tallies)) {
            continue;
        }
        tallies.hit("RECORDS_SKIPPED/added", {{}, timeline.group, lane.topic},
                    {.timeMs = first.owned->span.fromMs,
                     .evidence = {},
                     .detail = fmt::format("{}-{}", lane.topic, lane.partition),
                     .events = {first.owned->evidence},
                     .values = {.isOngoing = false}});
    }
}

}  // namespace brokerscope
