#include "core/investigation/detectors/simultaneous_failures.h"

#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/group_moment.h"
#include "core/groups/timeline/member_lifetimes.h"
#include "core/investigation/detectors/broker_outages.h"
#include "core/investigation/findings/episode_relations.h"
#include "core/investigation/findings/finding_catalog.h"
#include <algorithm>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMinFailedParties = 3;
constexpr std::uint64_t kMinSymptomRepeats = 3;      // once may be a seek or a failover
constexpr std::int64_t kMaxOnsetSpreadMs = 6'000;    // a default commit or heartbeat interval
constexpr std::int64_t kMaxSymptomPauseMs = 75'000;  // a session, and a failover

using Timelines = std::map<std::string, SharedTimeline>;

// What some members have in common; empty: they differ in it.
struct Origin {
    std::string host;
    std::string clientId;
};

Origin sharedOrigin(std::span<const MemberLane* const> members) {
    Origin origin = members.empty() ? Origin() : Origin{members.front()->host, members.front()->clientId};
    for (const MemberLane* member : members) {
        if (member->host != origin.host) {
            origin.host.clear();
        }
        if (member->clientId != origin.clientId) {
            origin.clientId.clear();
        }
    }
    return origin;
}

std::int64_t startOf(const Episode& episode) {
    return episode.span.fromMs;
}

// Members that fall silent together are removed at different times if their sessions differ.
std::int64_t onsetOf(const Episode& episode) {
    return episode.parts.front()->onsetMs;
}

// The groups and clients of some failures.
struct FailedParties {
    FailedParties(std::span<const Episode> failures, const Timelines& timelines) {
        static const MemberLane kUnknownMember;
        for (const Episode& failure : failures) {
            const EpisodePart& part = *failure.parts.front();
            const std::string client = part.subject.clientId.value_or("");
            (part.subject.group ? reach.groups : reach.clientIds).insert(part.subject.group.value_or(client));
            const auto group = timelines.find(part.subject.group.value_or(""));
            if (group == timelines.end() || group->second->lanes.members.empty()) {
                applications.insert(client);
                members.push_back(&kUnknownMember);
                continue;
            }
            const GroupLanes& lanes = group->second->lanes;
            applications.insert(applicationOf(lanes.members.back()));
            if (const auto failed = std::ranges::find(lanes.members, part.latest.memberId, &MemberLane::memberId);
                failed != lanes.members.end()) {
                members.push_back(&*failed);
                continue;
            }
            for (const MemberAt& at : membersAt(*group->second, part.onsetMs - 1)) {
                members.push_back(&lanes.members[static_cast<std::size_t>(at.member)]);
            }
        }
    }

    std::size_t count() const { return reach.groups.size() + reach.clientIds.size(); }

    OutageReach reach;
    std::set<std::string> applications;
    std::vector<const MemberLane*> members;
};

enum class Extent : std::uint8_t {
    Coincidence,  // they are too few to rule that out
    OneOrigin,    // a host or client id sets them apart, which one that most groups have does not, as behind a proxy
    Widespread
};

Extent extentOf(std::span<const Episode> failures, const Timelines& timelines) {
    const EpisodePart& first = *failures.front().parts.front();
    const FailedParties parties(failures, timelines);
    if (parties.count() < kMinFailedParties) {
        return Extent::Coincidence;
    }
    const Origin origin = sharedOrigin(parties.members);
    std::size_t active = 0;
    std::size_t others = 0;
    std::size_t withHost = 0;
    std::size_t withClientId = 0;
    for (const auto& [group, timeline] : timelines) {
        const std::vector<MemberAt> members = membersAt(*timeline, first.onsetMs - 1);
        const auto has = [&members, &lanes = timeline->lanes](const std::string& value,
                                                              std::string MemberLane::*field) {
            return value.empty() || std::ranges::any_of(members, [&](const MemberAt& at) {
                       const std::string& own = lanes.members[static_cast<std::size_t>(at.member)].*field;
                       return own == value || own.empty();
                   });
        };
        active += members.empty() ? 0 : 1;
        if (!members.empty() && !parties.reach.groups.contains(group)) {
            ++others;
            withHost += has(origin.host, &MemberLane::host) ? 1 : 0;
            withClientId += has(origin.clientId, &MemberLane::clientId) ? 1 : 0;
        }
    }
    const bool mayBeProcess = isInRelationSet(first, "processSymptoms");
    const bool sharesNothing = origin.host.empty() && origin.clientId.empty();
    const double minShare = mayBeProcess ? 0.5 : 0.25;
    if (static_cast<double>(parties.count()) >= minShare * static_cast<double>(active) &&
        !(mayBeProcess && sharesNothing && parties.applications.size() < kMinFailedParties)) {
        return Extent::Widespread;
    }
    return 2 * std::min(withHost, withClientId) < others ? Extent::OneOrigin : Extent::Coincidence;
}

// `failures`, and those of `all` that lead up to them without a pause. `all` and the result ascend by their start.
std::vector<Episode> burstOf(std::span<const Episode> failures, std::span<const Episode> all) {
    const std::int64_t startMs = startOf(std::ranges::min(failures, {}, startOf));
    std::vector<Episode> burst;
    std::int64_t firstMs = startMs;
    for (auto next = std::ranges::lower_bound(all, startMs, {}, startOf); next != all.begin();) {
        const std::int64_t earlierMs = startOf(*--next);
        if (firstMs - earlierMs > kMaxOnsetSpreadMs || startMs - earlierMs > kMaxSymptomPauseMs) {
            break;
        }
        firstMs = earlierMs;
        burst.push_back(*next);
    }
    burst.insert(burst.end(), failures.begin(), failures.end());
    std::ranges::stable_sort(burst, {}, startOf);
    return burst;
}

BrokerOutage disruptionOf(std::span<const Episode> burst, const Timelines& timelines) {
    const FailedParties parties(burst, timelines);
    BrokerOutage outage{.code = kDisruptionCode,
                        .fromMs = burst.front().parts.front()->onsetMs,
                        .reach = parties.reach,
                        .occurrence = {.timeMs = startOf(burst.front()), .evidence = {}}};
    Occurrence& occurrence = outage.occurrence;
    std::vector<std::int64_t> ends;
    std::set<std::string> symptoms;
    for (const Episode& failure : burst) {
        const EpisodePart& part = *failure.parts.front();
        outage.fromMs = std::min(outage.fromMs, std::max(part.onsetMs, occurrence.timeMs - kMaxSymptomPauseMs));
        ends.push_back(failure.span.toMs);
        const std::string& error = part.latest.values.error;
        symptoms.insert(error.empty() ? findingCatalog().at(std::string(part.code())).title : error);
        std::ranges::copy(part.latest.events, std::back_inserter(occurrence.events));
        std::ranges::copy(part.latest.evidence, std::back_inserter(occurrence.evidence));
    }
    std::ranges::sort(ends, std::greater());
    outage.reach.untilMs = ends[kMinFailedParties - 1];
    occurrence.detail = fmt::format("{} {} began to fail together ({}){}", parties.count(),
                                    parties.reach.clientIds.empty() ? "groups" : "clients", fmt::join(symptoms, ", "),
                                    sharedOriginText(parties.members));
    return outage;
}

// Adds those of one symptom that are close by `timeOf`.
void addDisruptions(std::vector<Episode>& episodes, std::int64_t (*timeOf)(const Episode&),
                    std::span<const Episode> all, const Timelines& timelines,
                    std::multimap<std::int64_t, BrokerOutage>& found) {
    std::ranges::stable_sort(episodes, {}, timeOf);
    for (auto first = episodes.begin(); first != episodes.end();) {
        const auto end = std::ranges::upper_bound(episodes, timeOf(*first) + kMaxOnsetSpreadMs, {}, timeOf);
        const Extent extent = extentOf({first, end}, timelines);
        // A silence is dated only roughly, so it takes several applications to rule out a coincidence.
        if (extent == Extent::Coincidence ||
            (timeOf == onsetOf && FailedParties({first, end}, timelines).applications.size() < kMinFailedParties)) {
            first += (end - first + 1) / 2;
            continue;
        }
        const bool isWidespread = extent == Extent::Widespread;
        BrokerOutage disruption = disruptionOf(burstOf({first, end}, isWidespread ? all : all.first(0)), timelines);
        disruption.reach.mayAffectAll = isWidespread;
        found.emplace(disruption.fromMs, disruption);
        first = end;
    }
}

}  // namespace

std::string sharedOriginText(std::span<const MemberLane* const> members) {
    const auto [host, clientId] = sharedOrigin(members);
    std::vector<std::string> shared;
    if (!host.empty()) {
        shared.push_back("the host " + host.substr(host.starts_with('/') ? 1 : 0));
    }
    if (!clientId.empty()) {
        shared.push_back("the client id " + clientId);
    }
    return shared.empty() ? "" : fmt::format(". They share {}", fmt::join(shared, " and "));
}

std::vector<EpisodePart> simultaneousFailures(std::vector<EpisodePart>& parts,
                                              const std::map<std::string, SharedTimeline>& timelines) {
    std::map<std::string_view, std::vector<Episode>> bySymptom;
    std::vector<Episode> all;
    for (Episode& episode : joinEpisodes(parts)) {
        const EpisodePart& part = *episode.parts.front();
        const bool isSymptom =
            isInRelationSet(part, "clusterSymptoms")
                ? episode.span.count >= kMinSymptomRepeats &&
                      (part.severity != Severity::Note || !part.kind->isLoggedError)
                : isInRelationSet(part, "processSymptoms") && (part.severity != Severity::Note || part.kind->isState);
        if (isSymptom && part.effectOf.empty() && part.altered == 0 && !isUndated(part.onsetMs)) {
            all.push_back(episode);
            bySymptom[part.code()].push_back(std::move(episode));
        }
    }
    std::multimap<std::int64_t, BrokerOutage> found;
    std::ranges::stable_sort(all, {}, startOf);
    for (auto& [code, episodes] : bySymptom) {
        addDisruptions(episodes, onsetOf, all, timelines, found);
        addDisruptions(episodes, startOf, all, timelines, found);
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
