#include "core/findings/detail/simultaneous_failures.h"

#include "core/findings/detail/broker_outages.h"
#include "core/findings/detail/episode_relations.h"
#include "core/findings/detail/member_lifetimes.h"
#include "core/findings/finding_catalog.h"
#include "core/groups/group_moment.h"
#include "core/groups/undated_time.h"
#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMinFailedParties = 3;
constexpr std::uint64_t kMinSymptomRepeats = 3;      // once may be a seek or a failover
constexpr std::int64_t kMaxOnsetSpreadMs = 6'000;    // a default commit or heartbeat interval
constexpr std::int64_t kMaxSymptomPauseMs = 75'000;  // a session, and a failover

// Nothing: they are too few to rule out a coincidence, or may be one process that died.
std::optional<BrokerOutage> simultaneousFailure(std::span<const Episode> failures,
                                                const std::map<std::string, SharedTimeline>& timelines) {
    const EpisodePart& first = *failures.front().parts.front();
    OutageReach reach{.mayAffectAll = true};
    std::set<std::string> applications;
    std::vector<std::int64_t> ends;
    Occurrence occurrence{.timeMs = first.span.fromMs, .evidence = {}};
    for (const Episode& failure : failures) {
        const EpisodePart& part = *failure.parts.front();
        const std::string client = part.subject.clientId.value_or("");
        (part.subject.group ? reach.groups : reach.clientIds).insert(part.subject.group.value_or(client));
        const auto group = timelines.find(part.subject.group.value_or(""));
        const bool hasMembers = group != timelines.end() && !group->second->lanes.members.empty();
        applications.insert(hasMembers ? applicationOf(group->second->lanes.members.back()) : client);
        ends.push_back(failure.span.toMs);
        std::ranges::copy(part.latest.events, std::back_inserter(occurrence.events));
        std::ranges::copy(part.latest.evidence, std::back_inserter(occurrence.evidence));
    }
    const std::size_t parties = reach.groups.size() + reach.clientIds.size();
    const bool mayBeProcess = isInRelationSet(first, "processSymptoms");
    if (parties < kMinFailedParties || (mayBeProcess && applications.size() < kMinFailedParties)) {
        return std::nullopt;
    }
    const auto active = std::ranges::count_if(
        timelines, [&first](const auto& one) { return !membersAt(*one.second, first.onsetMs - 1).empty(); });
    const double minShare = mayBeProcess ? 0.5 : 0.25;
    if (static_cast<double>(parties) < minShare * static_cast<double>(active)) {
        return std::nullopt;
    }
    std::ranges::sort(ends, std::greater());
    reach.untilMs = ends[kMinFailedParties - 1];
    const std::string& error = first.latest.values.error;
    const std::string& symptom = error.empty() ? findingCatalog().at(std::string(first.code())).title : error;
    occurrence.detail = fmt::format("{} {} began to fail together ({})", parties,
                                    reach.clientIds.empty() ? "groups" : "clients", symptom);
    return BrokerOutage{.code = "CLUSTER_DISRUPTED", .fromMs = first.onsetMs, .reach = reach, .occurrence = occurrence};
}

}  // namespace

std::vector<EpisodePart> simultaneousFailures(std::vector<EpisodePart>& parts,
                                              const std::map<std::string, SharedTimeline>& timelines) {
    std::map<std::string_view, std::vector<Episode>> bySymptom;
    for (Episode& episode : joinEpisodes(parts)) {
        const EpisodePart& part = *episode.parts.front();
        const bool isSymptom =
            isInRelationSet(part, "clusterSymptoms")
                ? episode.span.count >= kMinSymptomRepeats &&
                      (part.severity != Severity::Note || !part.kind->isLoggedError)
                : isInRelationSet(part, "processSymptoms") && (part.severity != Severity::Note || part.kind->isState);
        if (isSymptom && part.effectOf.empty() && part.altered == 0 && !isUndated(part.onsetMs)) {
            bySymptom[part.code()].push_back(std::move(episode));
        }
    }
    std::multimap<std::int64_t, BrokerOutage> found;
    const auto startOf = [](const Episode& episode) { return episode.span.fromMs; };
    for (auto& [code, episodes] : bySymptom) {
        std::ranges::stable_sort(episodes, {}, startOf);
        for (auto first = episodes.begin(); first != episodes.end();) {
            const auto end = std::ranges::upper_bound(episodes, startOf(*first) + kMaxOnsetSpreadMs, {}, startOf);
            const auto failure = simultaneousFailure({first, end}, timelines);
            if (failure) {
                found.emplace(failure->fromMs, *failure);
            }
            first += failure ? end - first : (end - first + 1) / 2;
        }
    }
    BrokerOutages outages;
    std::int64_t untilMs = 0;
    for (auto& [fromMs, failure] : found) {
        if (fromMs - untilMs <= kMaxSymptomPauseMs) {
            failure.fromMs = std::min(fromMs, untilMs);
        }
        untilMs = std::max(untilMs, failure.reach.untilMs);
        outages.add(std::move(failure));
    }
    FindingTallies tallies;
    outages.report(tallies, timelines);
    return tallies.episodeParts();
}

}  // namespace brokerscope
