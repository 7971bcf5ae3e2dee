#include "core/findings/detail/broker_outages.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool mayBeOneOutage(const BrokerOutage& one, const BrokerOutage& other) {
    const bool areTwoBrokers = one.broker && other.broker
                                   ? one.broker != other.broker
                                   : !one.address.empty() && !other.address.empty() && one.address != other.address;
    const auto endOf = [](const BrokerOutage& outage) {
        return std::max(outage.reach.untilMs, outage.occurrence.values.untilMs);
    };
    // A shutdown or a shrunk ISR must not hide the fault of what may be another broker.
    const bool mayMerge = one.code == other.code || one.broker == other.broker;
    return mayMerge && !areTwoBrokers && one.fromMs <= endOf(other) && other.fromMs <= endOf(one);
}

}  // namespace

void BrokerOutages::add(BrokerOutage outage) {
    const auto same =
        std::ranges::find_if(m_outages, [&outage](const BrokerOutage& one) { return mayBeOneOutage(one, outage); });
    if (same != m_outages.end()) {
        OutageReach& reach = same->reach;
        if (!same->broker) {
            same->broker = outage.broker;
        }
        if (reach.isBrief || (outage.code == kShutdownCode && same->code == kOutageCode &&
                              outage.fromMs <= same->fromMs + kEpisodePartMs)) {
            same->code = outage.code;
            same->occurrence = outage.occurrence;
            reach.isBrief = outage.reach.isBrief;
        }
        same->fromMs = std::min(same->fromMs, outage.fromMs);
        reach.mayAffectAll = reach.mayAffectAll || outage.reach.mayAffectAll;
        reach.untilMs = std::max(reach.untilMs, outage.reach.untilMs);
        reach.groups.merge(outage.reach.groups);
        reach.clientIds.merge(outage.reach.clientIds);
    } else if (m_outages.size() < kMaxOutages) {
        m_outages.push_back(std::move(outage));
    }
}

void BrokerOutages::report(FindingTallies& tallies) const {
    for (BrokerOutage outage : m_outages) {
        OccurrenceValues& values = outage.occurrence.values;
        values.onsetMs = outage.fromMs;
        values.untilMs = std::max(values.untilMs, outage.reach.untilMs);
        outage.reach.isBrief =
            outage.reach.isBrief || !tallies.period().overlaps(outage.occurrence.timeMs, values.untilMs);
        values.reach = std::make_shared<const OutageReach>(std::move(outage.reach));
        outage.occurrence.cause = outage.broker ? std::string() : outage.address;
        tallies.hit(outage.code, {.broker = outage.broker}, outage.occurrence);
    }
}

}  // namespace brokerscope
