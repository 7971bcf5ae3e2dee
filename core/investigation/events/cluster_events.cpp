#include "core/investigation/events/cluster_events.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace brokerscope {
namespace {

using EventsOfGroups = std::map<std::string, std::shared_ptr<const ConcludedEvents>>;

// A poll notices a missing broker some time after its partitions have moved, and a group shows its new coordinator
// with its next commit.
constexpr std::int64_t kMoveSpreadMs = 15'000;
// A member is removed a session after it fell silent.
constexpr std::int64_t kEffectSpreadMs = 60'000;

std::string outageCaption(const Finding& finding, const FindingEpisode& episode, bool isOngoing) {
    std::string broker = "A broker";
    if (finding.subject.broker) {
        broker = fmt::format("Broker {}", *finding.subject.broker);
    }
    if (finding.code == "BROKER_SHUTDOWN") {
        return broker + " shut down in an orderly way";
    }
    if (finding.code == "BELOW_MIN_ISR") {
        return "Too few replicas of the offsets topic in sync";
    }
    if (finding.code == "CLUSTER_DISRUPTED" && finding.cause == "moved") {
        return "Coordinators moved, and commits paused";
    }
    if (finding.code == "CLUSTER_DISRUPTED") {
        return "Several groups or clients failed together";
    }
    if (isOngoing) {
        return broker + " is away";
    }
    if (episode.toMs > episode.fromMs && !isUndated(episode.fromMs)) {
        return fmt::format("{} was away for {}", broker, roundedDuration(episode.toMs - episode.fromMs));
    }
    return broker + " was away";
}

// A trouble of the group's own that began well before stays its own.
bool isEffect(const InvestigationEvent& event, const Finding& cause, const OutagePeriod& outage) {
    const auto isWithin = [&](std::int64_t slackMs) {
        return event.toMs >= outage.fromMs - slackMs && event.fromMs - slackMs <= outage.toMs;
    };
    if (event.isCoordinatorMove) {
        return isWithin(kMoveSpreadMs);
    }
    const auto isExplained = [&cause](const SharedFinding& finding) { return finding->effectOf == cause.code; };
    const auto isOwnProblem = [](const SharedFinding& finding) {
        return finding->effectOf.empty() && finding->severity >= Severity::Warning;
    };
    const bool beganBefore = event.fromMs < outage.fromMs - kEffectSpreadMs;
    return isWithin(kEffectSpreadMs) && std::ranges::any_of(event.findings, isExplained) &&
           !(beganBefore && std::ranges::any_of(event.findings, isOwnProblem));
}

void addEffects(const Finding& finding, const EventsOfGroups& ofGroups, InvestigationEvent& cause) {
    std::set<std::string> disturbed;
    std::set<std::string> moved;
    // The finding does not say in which of its episodes a group stopped.
    if (finding.episodes.size() == 1) {
        disturbed.insert_range(finding.affectedGroups);
    }
    for (const auto& [group, events] : ofGroups) {
        for (const InvestigationEvent& event : *events) {
            if (!isEffect(event, finding, cause.outage)) {
                continue;
            }
            cause.effects.push_back({group, event.fromMs});
            if (event.isCoordinatorMove) {
                moved.insert(group);
                continue;
            }
            disturbed.insert(group);
            cause.fromMs = std::min(cause.fromMs, event.fromMs);
            cause.toMs = std::max(cause.toMs, event.toMs);
        }
    }
    std::ranges::sort(cause.effects);
    if (!disturbed.empty()) {
        cause.summary = counted(disturbed.size(), "group") + " stopped";
        cause.message += fmt::format(" {}.", cause.summary);
    }
    if (!moved.empty()) {
        cause.message += fmt::format(" {} got a new coordinator.", counted(moved.size(), "group"));
    }
    cause.stoppedGroups.assign_range(disturbed);
    std::ranges::set_union(disturbed, moved, std::back_inserter(cause.groups));
}

InvestigationEvent outageEvent(const SharedFinding& finding, const FindingEpisode& episode) {
    const bool isOngoing = finding->isOngoing == true && &episode == &finding->episodes.back();
    InvestigationEvent event{.fromMs = episode.fromMs,
                             .toMs = episode.toMs,
                             .severity = finding->severity,
                             .caption = outageCaption(*finding, episode, isOngoing),
                             .needsAttention = finding->severity >= Severity::Warning,
                             .findings = {finding}};
    if (isOngoing) {
        event.toMs = kStillGoing;
    }
    event.outage = {.fromMs = event.fromMs, .toMs = event.toMs};
    event.message = event.caption + '.';
    if (finding->certainty == Certainty::Inferred) {
        event.message = event.caption + " (inferred).";
    }
    return event;
}

void addCoordinatorMoves(const EventsOfGroups& ofGroups, ConcludedEvents& ofCluster) {
    std::multimap<std::int64_t, std::string> moves;
    for (const auto& [group, events] : ofGroups) {
        for (const InvestigationEvent& event : *events) {
            const auto explains = [&](const InvestigationEvent& outage) {
                return std::ranges::binary_search(outage.effects, EventPlace{group, event.fromMs});
            };
            if (event.isCoordinatorMove && std::ranges::none_of(ofCluster, explains)) {
                moves.emplace(event.fromMs, group);
            }
        }
    }
    for (auto next = moves.begin(); next != moves.end();) {
        InvestigationEvent event{.fromMs = next->first, .toMs = next->first};
        std::set<std::string> groups;
        for (; next != moves.end() && next->first <= event.fromMs + kMoveSpreadMs; ++next) {
            event.toMs = next->first;
            groups.insert(next->second);
        }
        if (groups.size() > 1) {
            event.caption = fmt::format("{} groups got a new coordinator", groups.size());
            event.message = event.caption + ", as when a broker stops or leaders are elected.";
            event.outage = {.fromMs = event.fromMs, .toMs = event.toMs};
            event.groups.assign_range(groups);
            ofCluster.push_back(std::move(event));
        }
    }
}

}  // namespace

bool isClusterFinding(const Finding& finding) {
    static const std::set<std::string_view> kCodes{"BROKER_SHUTDOWN", "BELOW_MIN_ISR", "CLUSTER_DISRUPTED",
                                                   "BROKER_UNRESPONSIVE"};
    return !finding.subject.clientId && !finding.subject.group && !finding.subject.topic &&
           kCodes.contains(finding.code);
}

ConcludedEvents concludeClusterEvents(std::span<const SharedFinding> findings, const EventsOfGroups& ofGroups) {
    ConcludedEvents events;
    for (const SharedFinding& finding : findings) {
        for (const FindingEpisode& episode : finding->episodes) {
            addEffects(*finding, ofGroups, events.emplace_back(outageEvent(finding, episode)));
        }
    }
    addCoordinatorMoves(ofGroups, events);
    sortNewestFirst(events);
    return events;
}

}  // namespace brokerscope
