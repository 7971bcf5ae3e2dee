#include "core/groups/detail/lag_status.h"

#include <array>
#include <fmt/format.h>

namespace brokerscope {

std::string_view lagVerdict(LagState state) {
    static constexpr auto kVerdicts =
        std::to_array<std::string_view>({"unknown", "ok", "unknown", "unassigned", "growing", "blocked", "unassigned",
                                         "unassigned", "stuck", "expired"});
    return kVerdicts.at(static_cast<std::size_t>(state));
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

}  // namespace brokerscope
