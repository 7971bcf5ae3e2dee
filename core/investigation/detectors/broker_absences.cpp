#include "core/investigation/detectors/broker_absences.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/lag/cluster_clock.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxAbsencesPerBroker = 50;
// Brokers learn of a change at different times, and a deleted topic hides its replicas.
constexpr std::int64_t kMinPresenceMs = 20'000;
constexpr std::int64_t kMinOfflineMs = 9'000;        // less may be the election of a leader
constexpr std::int64_t kMaxDisturbanceMs = 120'000;  // clients have failed over by then

}  // namespace

void BrokerAbsences::observe(const TimedOffsets& reading) {
    const GroupOffsets& offsets = reading.offsets;
    if (!offsets.problem.empty() || offsets.errorCode != 0 || !isPlausibleTime(reading.timeMs)) {
        return;
    }
    for (auto& [broker, absences] : m_absences) {
        Absence& last = absences.back();
        const bool isBack = reading.timeMs > last.lastMs && last.offlineSinceMs.contains(offsets.group) &&
                            !offsets.offlineBrokers.contains(broker);
        if (isBack && (last.backMs < 0 || reading.timeMs < last.backMs)) {
            last.backMs = reading.timeMs;
        }
    }
    for (const std::int32_t broker : offsets.offlineBrokers) {
        noteMissing(broker, reading);
    }
}

void BrokerAbsences::noteMissing(std::int32_t broker, const TimedOffsets& reading) {
    std::deque<Absence>& absences = boundedEntry(m_absences, broker);
    if (absences.empty() || (absences.back().backMs >= 0 && reading.timeMs > absences.back().backMs + kMinPresenceMs)) {
        absences.push_back({.firstMs = reading.timeMs});
    }
    if (absences.size() > kMaxAbsencesPerBroker) {
        absences.pop_front();
    }
    Absence& absence = absences.back();
    absence.firstMs = std::min(absence.firstMs, reading.timeMs);
    absence.lastMs = std::max(absence.lastMs, reading.timeMs);
    if (absence.backMs <= absence.lastMs) {
        absence.backMs = -1;
    }
    const bool isOffline = std::ranges::any_of(reading.offsets.partitions, [](const PartitionOffsets& partition) {
        return partition.committed >= 0 && partition.logEnd < 0;
    });
    std::int64_t& sinceMs = absence.offlineSinceMs.try_emplace(reading.offsets.group, -1).first->second;
    if (!isOffline) {
        sinceMs = -1;
    } else if (sinceMs < 0) {
        sinceMs = reading.timeMs;
    } else if (reading.timeMs - sinceMs >= kMinOfflineMs) {
        absence.offlineGroups.insert(reading.offsets.group);
    }
}

void BrokerAbsences::addOutages(BrokerOutages& outages) const {
    for (const auto& [broker, absences] : m_absences) {
        for (const Absence& absence : absences) {
            const bool isOngoing = absence.backMs < 0;
            const std::int64_t untilMs = std::max(absence.lastMs, absence.backMs);
            std::string detail = fmt::format("Broker {} holds partitions, but is missing from Metadata", broker);
            if (!isOngoing) {
                detail = fmt::format("Broker {} was missing from Metadata for about {}", broker,
                                     roundedDuration(untilMs - absence.firstMs));
            }
            outages.add({.broker = broker,
                         .fromMs = absence.firstMs,
                         .reach = {.untilMs = std::min(absence.lastMs, absence.firstMs + kMaxDisturbanceMs),
                                   .groups = absence.offlineGroups},
                         .occurrence = {.timeMs = absence.firstMs,
                                        .evidence = {},
                                        .detail = std::move(detail),
                                        .values = {.untilMs = untilMs, .isOngoing = isOngoing}},
                         .mayBeOrderly = true,
                         .offlineGroups = absence.offlineGroups});
        }
    }
}

}  // namespace brokerscope
