#include "core/groups/lag/lag_status.h"

#include "core/base/strings/rounded_duration.h"

#include <array>
#include <fmt/format.h>

namespace brokerscope {

std::string_view lagVerdict(LagState state) {
    static constexpr auto kVerdicts =
        std::to_array<std::string_view>({"unknown", "ok", "unknown", "unknown", "unassigned", "unknown", "growing",
                                         "unknown", "blocked", "unassigned", "unassigned", "stuck", "expired"});
    static_assert(kVerdicts.size() == static_cast<std::size_t>(LagState::Expired) + 1);
    return kVerdicts.at(static_cast<std::size_t>(state));
}

std::string_view lagCondition(LagState state) {
    if (state == LagState::Restoring) {
        return "restoring";
    }
    return state == LagState::Dropping ? "dropping" : lagVerdict(state);
}

std::string partitionOfLag(const PartitionLag& partition) {
    return fmt::format("{}-{}", partition.topic, partition.partition);
}

std::string hourlyRateText(std::int64_t perHour) {
    constexpr double kSecondsPerHour = 3600;
    constexpr double kMinWholeRate = 10;
    if (perHour < 0) {
        return "-";
    }
    const double rate = static_cast<double>(perHour) / kSecondsPerHour;
    return rate >= kMinWholeRate ? fmt::format("{:.0f}/s", rate) : fmt::format("{:.2g}/s", rate);
}

bool isLagProblem(LagState state) {
    return state >= LagState::Growing;
}

bool isLagUrgent(LagState state) {
    return state >= LagState::Stuck;
}

std::string producerText(const std::string& transactionalId, std::int64_t producerId) {
    return transactionalId.empty() ? fmt::format("producer id {}", producerId)
                                   : fmt::format("{} (producer id {})", transactionalId, producerId);
}

std::string markerText(std::int64_t offset, std::string_view marker) {
    return marker.empty() ? "" : fmt::format("; offset {} is {}, on which some clients stall", offset, marker);
}

std::string stallDurationText(const PartitionVerdict& verdict) {
    return (verdict.isStallOlder ? "at least " : "") + roundedDuration(verdict.stalledMs);
}

std::string clockOffsetText(std::int64_t aheadMs) {
    constexpr std::int64_t kMinReportedMs = 10'000;
    if (std::abs(aheadMs) < kMinReportedMs) {
        return {};
    }
    return fmt::format("The local clock is {} {} the cluster's", roundedDuration(std::abs(aheadMs)),
                       aheadMs > 0 ? "ahead of" : "behind");
}

}  // namespace brokerscope
