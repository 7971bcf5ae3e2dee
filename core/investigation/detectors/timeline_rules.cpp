#include "core/investigation/detectors/timeline_rules.h"
#include "core/base/strings/counted.h"
#include "core/groups/lag/lag_status.h"

#include "core/base/strings/rounded_duration.h"
#include "core/base/strings/utc_time.h"
#include "core/groups/assignors/assignment_explanation.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/connect_delay.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/group_moment.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/unread_partitions.h"
#include "core/investigation/detectors/added_partitions.h"
#include "core/investigation/detectors/owner_findings.h"
#include "core/investigation/detectors/rebalance_loops.h"
#include "core/investigation/detectors/restart_findings.h"
#include "core/investigation/detectors/run_findings.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <utility>

namespace brokerscope {
namespace {

// The last member to join an empty group waits up to twice group.initial.rebalance.delay.ms.
constexpr std::int64_t kMinUnseenWaitMs = 6'500;
// A new member of a consumer group waits for a target, a revocation and its own next heartbeat.
constexpr std::int64_t kMaxReconciliationMs = 20'000;
constexpr std::size_t kMaxComparedRebalances = 50;
constexpr std::int64_t kMaxFencingDelayMs = 10'000;  // a replaced member notices that at its next request
constexpr std::int64_t kMaxHeartbeatIntervalMs = 5'000;

// By the start of each member interval: the latest end of all that have started by then.
std::map<std::int64_t, std::int64_t> occupiedUntil(const GroupLanes& lanes) {
    std::map<std::int64_t, std::int64_t> ends;
    for (const MemberLane& lane : lanes.members) {
        for (const MemberInterval& interval : lane.intervals) {
            std::int64_t& toMs = ends.try_emplace(interval.span.fromMs, interval.span.toMs).first->second;
            toMs = std::max(toMs, interval.span.toMs);
        }
    }
    std::int64_t latestMs = INT64_MIN;
    for (auto& [fromMs, toMs] : ends) {
        latestMs = std::max(latestMs, toMs);
        toMs = latestMs;
    }
    return ends;
}

void reportConnectDelays(const TimelineSnapshot& timeline, FindingTallies& tallies) {
    for (std::size_t at = 0; at < timeline.rebalances.size(); ++at) {
        const auto delay = connectDelayAfter(timeline, at);
        if (!delay || std::min(delay->toMs, timeline.lastMs) - delay->fromMs < kMinHarmfulPauseMs) {
            continue;
        }
        const bool isOngoing = delay->toMs == kStillGoing;
        const std::int64_t endMs = std::min(delay->toMs, timeline.lastMs);
        Occurrence one{.timeMs = delay->fromMs,
                       .evidence = {},
                       .detail = isOngoing ? delay->ongoingText(utcTime(delay->dueMs)) : delay->pastText(),
                       .events = {timeline.rebalances[at].triggers.front().evidence},
                       .values = {.untilMs = endMs, .isOngoing = isOngoing}};
        tallies.hit(isOngoing ? "PARTITION_UNASSIGNED/connect" : "PARTITION_UNASSIGNED/connectOver",
                    {{}, timeline.group}, one);
    }
}

// Empty unless the member was the leader, and the group has waited for its assignment since its last generation began.
std::string missingAssignmentText(const TimelineSnapshot& timeline, const GroupIncident& departure) {
    const auto& states = timeline.lanes.states;
    const std::string& member = timeline.lanes.members[static_cast<std::size_t>(departure.member)].memberId;
    for (std::size_t at = std::min(firstEndingAfter(states, departure.timeMs - 1) + 1, states.size()); at-- > 0;) {
        const StateInterval& state = states[at];
        const std::int64_t waitedMs = departure.timeMs - state.span.fromMs;
        if (state.state == "CompletingRebalance" && state.leader == member && waitedMs >= kMinHarmfulPauseMs &&
            state.evidence.source == EventSource::BrokerLog) {
            return fmt::format(". It was the leader, and sent no assignment for generation {} in {}", state.epoch,
                               roundedDuration(waitedMs));
        }
        if (state.state != "PreparingRebalance") {
            break;
        }
    }
    return {};
}

class TimelineRules {
public:
    TimelineRules(const TimelineSnapshot& timeline, FindingTallies& tallies, const FetchedPartitions& fetched)
        : m_timeline(timeline), m_tallies(tallies), m_fetched(fetched) {}

    void apply(const GroupLag& lag) {
        indexTimeline();
        for (const GroupIncident& incident : m_timeline.incidents) {
            checkIncident(incident);
        }
        reportFailures(m_timeline, m_failures, m_tallies);
        const bool isDated = !isUndated(m_timeline.firstMs);
        if (isDated) {
            m_churning = reportRestarts(m_timeline, lag, {m_isStreams, m_duplicates}, m_tallies);
        }
        for (const Rebalance& rebalance : m_timeline.rebalances) {
            checkStorm(rebalance);
        }
        reportRebalanceLoops(m_timeline, m_stormSteps, m_tallies);
        if (!isDated) {
            return;
        }
        for (const StormStep& step : m_stormSteps) {
            constexpr std::uint32_t kMaxCountedEpochs = 10'000;  // a saved file may claim any number
            for (std::uint32_t epoch = 0; epoch <= std::min(step.rebalance->foldedEpochs, kMaxCountedEpochs); ++epoch) {
                m_tallies.hit(step.code, subject(), step.occurrence);
            }
        }
        for (const Rebalance& rebalance : m_timeline.rebalances) {
            checkWaits(rebalance);
            reportRepeatedGenerations(m_timeline, rebalance, m_tallies);
        }
        reportStalls(m_timeline, lag, m_tallies);
        reportConnectDelays(m_timeline, m_tallies);
        reportSharedOwners(m_timeline, lag, m_tallies);
        if (lag.status == nullptr || std::ranges::none_of(lag.status->partitions, &PartitionVerdict::lacksSubscriber)) {
            checkSubscriptions();
        }
        for (std::uint32_t index = 0; index < m_timeline.lanes.members.size() && !m_isStreams; ++index) {
            checkIdle(MemberIndex{index});
        }
        reportIdle();
        checkAssignment(lag);
    }

private:
    using Kind = GroupIncident::Kind;

    const MemberLane& lane(MemberIndex member) const {
        static const MemberLane kNobody;
        return member == MemberIndex::None ? kNobody : m_timeline.lanes.members[static_cast<std::size_t>(member)];
    }

    const std::string& name(MemberIndex member) const {
        const MemberLane& one = lane(member);
        return !one.instanceId.empty() ? one.instanceId : !one.clientId.empty() ? one.clientId : one.memberId;
    }

    std::string shortName(MemberIndex member) const { return shortMemberName(m_timeline.lanes, member); }

    FindingSubject subject(MemberIndex member = MemberIndex::None) const {
        const std::string& clientId = lane(member).clientId;
        return {clientId.empty() ? std::nullopt : std::optional(clientId), m_timeline.group};
    }

    Occurrence occurrence(std::int64_t timeMs, MemberIndex member, const std::vector<EventEvidence>& evidence,
                          std::string detail, std::int64_t value = 0) const {
        Occurrence one{timeMs, {}, std::move(detail), static_cast<double>(value), {}, lane(member).memberId};
        one.events = evidence;
        return one;
    }

    Occurrence occurrence(const GroupIncident& incident, std::string detail, std::int64_t value = 0) const {
        Occurrence one = occurrence(incident.timeMs, incident.member, incident.evidence, std::move(detail), value);
        one.isInferred = incident.certainty != Certainty::Observed;
        one.values.onsetMs = incident.silentSinceMs;
        if (incident.kind == Kind::CommitRejected) {
            one.values.error = incident.details;
        } else if (incident.kind == Kind::DuplicateInstance) {
            one.values.onsetMs = incident.timeMs - kMaxFencingDelayMs;
        } else if (incident.kind == Kind::BackwardCommit) {
            one.isMinor = m_fetched.empty() || std::ranges::any_of(m_fetched, [&incident](const auto& partition) {
                              return partition.second->mayHaveSoughtBack(incident.timeMs);
                          });
        }
        return one;
    }

    void indexTimeline() {
        m_isStreams = std::ranges::count(m_timeline.lanes.states, "stream", &StateInterval::assignor) > 0;
        for (const GroupIncident& incident : m_timeline.incidents) {
            if (incident.kind == Kind::RemovedMemberAlive) {
                m_survivors.insert(incident.member);
            } else if (incident.kind == Kind::DuplicateInstance) {
                m_duplicates.insert(name(incident.member));
            } else if (incident.reason == GroupReason::StaticReplaced) {
                m_replaced.insert(incident.member);
            }
        }
    }

    void checkIncident(const GroupIncident& incident) {
        static const std::map<Kind, std::string_view> kCodes{
            {Kind::BackwardCommit, "COMMIT_BACKWARDS"}, {Kind::OffsetsReset, "COMMIT_BACKWARDS/reset"},
            {Kind::OffsetsLost, "OFFSETS_LOST"},        {Kind::CommitRejected, "COMMIT_REJECTED/logged"},
            {Kind::PositionReset, "OFFSET_RESET"},      {Kind::OutOfRange, "OFFSET_OUT_OF_RANGE/logged"}};
        if (incident.kind == Kind::Departure) {
            checkTimeout(incident);
        } else if (incident.kind == Kind::PollTimeout) {
            m_tallies.hit("POLL_TIMEOUT", subject(incident.member),
                          occurrence(incident, incident.details + " stopped polling"));
        } else if (incident.kind == Kind::DuplicateInstance) {
            const std::string& instance = lane(incident.member).instanceId;
            // The fenced member's own log does not show a second process.
            const bool isAlone =
                incident.details == "FENCED_INSTANCE_ID" && !m_replaced.contains(incident.member) &&
                std::ranges::count(incident.evidence, EventSource::ClientLog, &EventEvidence::source) > 0;
            const std::string unnamed = isAlone ? "A static member" : "one";
            m_tallies.hit(isAlone ? "DUPLICATE_INSTANCE_ID/alone" : "DUPLICATE_INSTANCE_ID", subject(),
                          occurrence(incident, (instance.empty() ? unnamed : instance) + " got " + incident.details));
        } else if (incident.kind == Kind::CommitRejected &&
                   std::ranges::count(findingKinds().at("COMMIT_REJECTED/size").errors, incident.details) > 0) {
            Occurrence rejection = occurrence(incident, incident.details);
            rejection.advice = findingKinds().at("COMMIT_REJECTED/size").advice;
            m_tallies.hit(kCodes.at(incident.kind), subject(), rejection);
        } else if (incident.kind == Kind::OutOfRange && !incident.details.ends_with("OFFSET_OUT_OF_RANGE")) {
            m_tallies.hit("OFFSET_OUT_OF_RANGE/diverged", subject(), occurrence(incident, incident.details));
        } else if (incident.kind == Kind::BackwardCommit && m_timeline.lanes.members.empty() &&
                   !m_timeline.lanes.states.empty() && m_timeline.lanes.states.back().state == "Empty") {
            m_tallies.hit(kCodes.at(Kind::OffsetsReset), subject(), occurrence(incident, incident.details));
        } else if (incident.kind == Kind::OffsetsLost && followsRequestedDeletion(incident)) {
            m_tallies.hit("OFFSETS_LOST/deleted", subject(), occurrence(incident, {}));
        } else if (const auto code = kCodes.find(incident.kind); code != kCodes.end()) {
            m_tallies.hit(code->second, subject(), occurrence(incident, incident.details));
        }
    }

    bool followsRequestedDeletion(const GroupIncident& incident) const {
        const auto& marks = m_timeline.lanes.marks;
        const auto later =
            std::make_reverse_iterator(std::ranges::upper_bound(marks, incident.timeMs, {}, &LaneMark::timeMs));
        const auto oldest = std::make_reverse_iterator(marks.begin());
        const auto deletion = std::ranges::find(later, oldest, LaneMark::Kind::Deleted, &LaneMark::kind);
        return deletion != oldest && wasDeletedOnRequest(m_timeline, deletion->timeMs);
    }

    // For how long it went on fetching without heartbeats; 0: it did not, as far as is known.
    std::int64_t fetchedInSilenceMs(const GroupIncident& departure) const {
        const auto& intervals = lane(departure.member).intervals;
        const std::size_t at = firstEndingAfter(intervals, departure.silentSinceMs);
        if (at == intervals.size() || !intervals[at].assigned || departure.reason == GroupReason::PollTimeout) {
            return 0;
        }
        std::int64_t lastMs = -1;
        for (const AssignedTopic& topic : *intervals[at].assigned) {
            for (const std::int32_t partition : topic.partitions) {
                if (const auto one = m_fetched.find({topic.name, partition}); one != m_fetched.end()) {
                    lastMs = std::max(lastMs, one->second->lastFetchBefore(departure.timeMs));
                }
            }
        }
        return lastMs - departure.silentSinceMs > kMaxHeartbeatIntervalMs ? lastMs - departure.silentSinceMs : 0;
    }

    // Until its partitions had a new owner, or else until it was removed.
    std::string costOf(const GroupIncident& departure) {
        if (departure.silentSinceMs < 0) {
            return {};
        }
        std::int64_t unreadMs = departure.timeMs - departure.silentSinceMs;
        if (departure.partitions == 0 || m_timeline.type == GroupType::Share || m_timeline.protocolType == "connect") {
            if (departure.isLogged && departure.reason == GroupReason::PollTimeout) {
                return fmt::format(": no poll for at least {}", roundedDuration(unreadMs));
            }
            return fmt::format(" after {} of silence", roundedDuration(unreadMs));
        }
        UnreadSum unread;
        addDeparture(unread, m_timeline, departure);
        const UnreadCost cost = unread.cost();
        const std::int64_t fetchedMs = fetchedInSilenceMs(departure);
        if (fetchedMs > 0 && fetchedMs == unreadMs) {
            return fmt::format(" after {} without a heartbeat, in which it kept fetching", roundedDuration(fetchedMs));
        }
        unreadMs = (cost.longestMs.value > 0 ? cost.longestMs.value : unreadMs) - fetchedMs;
        return fmt::format(
            ", leaving {} unread for {} {}", counted(departure.partitions, GroupTasks(m_timeline).noun()),
            cost.longestMs.bound == Figure::Bound::About ? "about" : "at least", roundedDuration(unreadMs));
    }

    void checkTimeout(const GroupIncident& departure) {
        std::string_view code = "SESSION_TIMEOUT";
        std::string_view what = "timed out";
        if (departure.reason == GroupReason::PollTimeout) {
            code = "POLL_TIMEOUT";
            what = "stopped polling";
        } else if (departure.isLogged && departure.reason == GroupReason::Fenced) {
            code = "POLL_TIMEOUT/rebalance";
            what = "was removed for not completing a rebalance in time";
        } else if (!isSilence(departure.reason) && !(departure.isLogged && departure.reason == GroupReason::Unknown &&
                                                     m_survivors.contains(departure.member))) {
            checkUnexplained(departure);
            return;
        } else if (departure.reason == GroupReason::SessionTimeout &&
                   std::ranges::any_of(departure.evidence, [](const EventEvidence& one) {
                       return one.line && one.source == EventSource::ClientLog;
                   })) {
            code = "SESSION_TIMEOUT/noResponse";
        } else if (m_survivors.contains(departure.member)) {
            code = "SESSION_TIMEOUT/stillRunning";
        } else if (m_isStreams || (m_timeline.type == GroupType::Classic &&
                                   name(departure.member).find("-StreamThread-") != std::string::npos)) {
            code = "SESSION_TIMEOUT/streams";
        } else if (!lane(departure.member).instanceId.empty()) {
            code = "SESSION_TIMEOUT/static";
        } else if (departure.reason == GroupReason::EitherTimeout || departure.reason == GroupReason::Unknown) {
            code = "SESSION_TIMEOUT/sessionOrPoll";
        } else if (m_timeline.type != GroupType::Classic) {
            code = "SESSION_TIMEOUT/brokerSession";
        }
        Occurrence timeout =
            occurrence(departure, fmt::format("{} {}{}", shortName(departure.member), what, costOf(departure)));
        if (code != "SESSION_TIMEOUT/noResponse" && mayHaveEndedCleanly(departure)) {
            code = departure.reason == GroupReason::PollTimeout ? "POLL_TIMEOUT/last" : "SESSION_TIMEOUT/last";
        }
        timeout.detail += missingAssignmentText(m_timeline, departure);
        m_failures.push_back({code, &departure, subject(departure.member), std::move(timeout)});
    }

    // An inferred one is known to have been harmless.
    void checkUnexplained(const GroupIncident& departure) {
        if (departure.reason == GroupReason::Unknown && departure.certainty == Certainty::Observed) {
            m_tallies.hit("MEMBER_DEPARTED", subject(), occurrence(departure, shortName(departure.member)));
        }
    }

    // The last member may have closed on a quiet topic, or be a static one, which never leaves.
    bool mayHaveEndedCleanly(const GroupIncident& departure) {
        const bool isGuess = departure.certainty != Certainty::Observed &&
                             std::ranges::count(departure.evidence, EventSource::Exchange, &EventEvidence::source) == 0;
        const bool isAmbiguous = departure.reason == GroupReason::PollTimeout
                                     ? isGuess && !hasMembersAt(m_timeline.lastMs)
                                     : !lane(departure.member).instanceId.empty();
        return isAmbiguous && !m_survivors.contains(departure.member) && !hasMembersAt(departure.timeMs + 1);
    }

    // Members that join or leave once are a deployment. Streams and Connect rejoin to move work in steps.
    void checkStorm(const Rebalance& rebalance) {
        for (const RebalanceTrigger& trigger : rebalance.triggers) {
            const GroupReason reason = trigger.reason;
            const bool isRejoin =
                reason == GroupReason::LeaderRejoined || reason == GroupReason::Rejoined ||
                reason == GroupReason::AssignorChanged ||
                (reason == GroupReason::SubscriptionChanged && !m_resubscribed.insert(trigger.member).second);
            const bool isUnknown = reason == GroupReason::Unknown && trigger.member == MemberIndex::None;
            const bool movesWork =
                m_isStreams || m_timeline.type == GroupType::Streams || m_timeline.protocolType == "connect";
            std::string_view code;
            if (m_churning.contains(trigger.member) || reason == GroupReason::PollTimeout) {
                code = "REBALANCE_STORM";
            } else if ((isRejoin || isUnknown) && !movesWork &&
                       (!trigger.evidence.line || &trigger == &rebalance.triggers.front())) {
                const EventSource source = stateEvidenceAt(rebalance.span.fromMs).source;
                const bool seesAllMembers = source != EventSource::Exchange && source != EventSource::ClientLog;
                code = isRejoin || seesAllMembers ? "REBALANCE_STORM/rejoins" : "REBALANCE_STORM/unseen";
            } else {
                continue;
            }
            m_stormSteps.push_back({&rebalance, code,
                                    occurrence(rebalance.span.fromMs, trigger.member,
                                               {trigger.evidence, stateEvidenceAt(rebalance.span.toMs)}, {})});
            m_stormSteps.back().occurrence.isMinor = m_churning.contains(trigger.member) && !m_churning[trigger.member];
            return;
        }
    }

    EventEvidence stateEvidenceAt(std::int64_t timeMs) const {
        const auto& states = m_timeline.lanes.states;
        return states.empty() ? EventEvidence()
                              : states[std::min(firstEndingAfter(states, timeMs), states.size() - 1)].evidence;
    }

    bool hasMembersAt(std::int64_t timeMs) {
        if (!m_occupiedUntil) {
            m_occupiedUntil = occupiedUntil(m_timeline.lanes);
        }
        const auto later = m_occupiedUntil->upper_bound(timeMs);
        return later != m_occupiedUntil->begin() && std::prev(later)->second > timeMs && !isBlindAt(m_timeline, timeMs);
    }

    void checkWaits(const Rebalance& rebalance) {
        const RebalancePhase* previous = nullptr;
        for (const RebalancePhase& phase : rebalance.phases) {
            if (phase.kind != RebalancePhaseKind::JoinWait || phase.member == MemberIndex::None) {
                continue;
            }
            const auto& intervals = lane(phase.member).intervals;
            const std::size_t at = firstEndingAfter(intervals, phase.span.fromMs);
            // Nobody waits for a new member.
            if (previous != nullptr && previous->span.toMs >= phase.span.fromMs && at > 0 && at < intervals.size()) {
                m_tallies.hit("SLOW_REJOIN", subject(phase.member),
                              occurrence(phase.span.fromMs, phase.member, {intervals[at].evidence},
                                         shortName(phase.member), phase.span.fromMs - previous->span.fromMs));
            }
            previous = &phase;
        }
        const bool hasTimeout = std::ranges::any_of(rebalance.triggers, [](const RebalanceTrigger& one) {
            return one.reason == GroupReason::SessionTimeout ||
                   (one.evidence.line && one.member != MemberIndex::None &&
                    (one.reason == GroupReason::Fenced || one.reason == GroupReason::Unknown));
        });
        if (rebalance.unseenWaitMs >= kMinUnseenWaitMs && rebalance.epochAfter > 1 && !hasTimeout) {
            // An empty group is at generation 0, or at 2 and above.
            const bool hadMembers = rebalance.epochAfter == 2 || hasMembersAt(rebalance.span.fromMs - 1);
            m_tallies.hit(hadMembers ? "SLOW_REJOIN/unseen" : "SLOW_REJOIN/unseenOrDelay", subject(),
                          occurrence(rebalance.span.fromMs, MemberIndex::None,
                                     {stateEvidenceAt(rebalance.span.toMs - 1), stateEvidenceAt(rebalance.span.toMs)},
                                     fmt::format("{} for generation {}", roundedDuration(rebalance.unseenWaitMs),
                                                 rebalance.epochAfter)));
        }
    }

    // A rollout that changes the topics ends with as many members, which agree.
    void checkSubscriptions() {
        const RebalanceList& all = m_timeline.rebalances;
        std::vector<std::int64_t> moments;
        for (std::size_t at = all.size() - std::min(all.size(), kMaxComparedRebalances); at < all.size(); ++at) {
            moments.push_back(std::min(all[at].span.toMs, m_timeline.lastMs));
        }
        moments.push_back(m_timeline.lastMs);
        std::optional<Occurrence> difference;
        std::size_t size = 0;
        for (const std::int64_t timeMs : moments) {
            std::vector<MemberAt> members = membersAt(m_timeline, timeMs);
            const auto state = [this](const MemberAt& one) -> const MemberInterval& {
                return lane(one.member).intervals[one.interval];
            };
            std::erase_if(members,
                          [&](const MemberAt& one) { return !state(one).topics || state(one).topics->empty(); });
            const auto other = std::ranges::find_if(
                members, [&](const MemberAt& one) { return *state(one).topics != *state(members[0]).topics; });
            if (other != members.end() && !difference) {
                difference = occurrence(timeMs, other->member, {state(*other).evidence},
                                        fmt::format("{} subscribes to {}, but {} to {}",
                                                    shortMemberName(m_timeline.lanes, other->member),
                                                    fmt::join(*state(*other).topics, ","),
                                                    shortMemberName(m_timeline.lanes, members[0].member),
                                                    fmt::join(*state(members[0]).topics, ",")));
                size = members.size();
            } else if (other == members.end() && members.size() >= size) {
                difference.reset();
            }
        }
        if (difference) {
            m_tallies.hit("SUBSCRIPTIONS_DIFFER", subject(), *difference);
        }
    }

    void checkAssignment(const GroupLag& lag) {
        if (m_timeline.lanes.members.size() < 2 || m_timeline.lanes.partitions.size() < 2) {
            return;
        }
        const std::int64_t timeMs = settledMoment(m_timeline, m_timeline.lastMs);
        const auto explanation = observedAssignment(m_timeline, timeMs, lag).transform(explainAssignment);
        if (explanation && explanation->isSevere) {
            const auto& intervals = lane(explanation->busiest).intervals;
            const MemberInterval& state = intervals[firstEndingAfter(intervals, timeMs)];
            const std::string& sentence = explanation->imbalance;
            const std::int64_t untilMs = state.span.toMs == kStillGoing ? std::max(timeMs, lag.timeMs) : timeMs;
            Occurrence uneven =
                occurrence(untilMs, explanation->busiest, {state.evidence}, sentence.substr(0, sentence.size() - 1));
            uneven.advice = explanation->advice;
            uneven.isMinor = lag.status == nullptr || std::ranges::count(lag.status->partitions, LagState::Growing,
                                                                         &PartitionVerdict::state) == 0;
            uneven.values = {.onsetMs = state.span.fromMs - kEpisodeGapMs, .isOngoing = state.span.toMs == kStillGoing};
            uneven.lastedMs = untilMs - state.span.fromMs;
            m_tallies.hit("UNEVEN_ASSIGNMENT", subject(), uneven);
        }
    }

    // More partitions are no remedy if the assignor leaves members idle.
    void reportIdle() {
        if (!m_idle.empty()) {
            Occurrence& latest = m_idle.back();
            if (const auto explanation = observedAssignment(m_timeline, latest.timeMs).transform(explainAssignment)) {
                latest.advice = explanation->advice;
            }
        }
        for (const Occurrence& idle : m_idle) {
            m_tallies.hit("IDLE_MEMBERS", subject(), idle);
        }
    }

    void checkIdle(MemberIndex member) {
        const RebalanceList& all = m_timeline.rebalances;
        const auto minMs = m_timeline.type == GroupType::Classic
                               ? static_cast<std::int64_t>(findingKinds().at("IDLE_MEMBERS").minValue)
                               : kMaxReconciliationMs;
        for (const MemberInterval& state : lane(member).intervals) {
            if (!state.assigned || !state.assigned->empty() || !state.topics || state.topics->empty() ||
                (state.target && !state.target->empty())) {
                continue;
            }
            std::int64_t fromMs = state.span.fromMs;
            if (const std::size_t at = firstEndingAfter(all, fromMs);
                at < all.size() && all[at].span.fromMs <= fromMs) {
                fromMs = std::min(all[at].span.toMs, m_timeline.lastMs);
            }
            if (const std::int64_t idleMs = std::min(state.span.toMs, m_timeline.lastMs) - fromMs; idleMs >= minMs) {
                m_idle.push_back(occurrence(fromMs, member, {state.evidence}, shortName(member), idleMs));
                return;
            }
        }
    }

    const TimelineSnapshot& m_timeline;
    FindingTallies& m_tallies;
    const FetchedPartitions& m_fetched;
    bool m_isStreams = false;  // with the classic protocol
    std::set<MemberIndex> m_survivors;
    std::map<MemberIndex, bool> m_churning;  // whether that did harm
    std::set<MemberIndex> m_resubscribed;
    std::set<std::string> m_duplicates;
    std::set<MemberIndex> m_replaced;
    std::vector<StormStep> m_stormSteps;
    std::vector<Occurrence> m_idle;
    std::vector<MemberFailure> m_failures;
    std::optional<std::map<std::int64_t, std::int64_t>> m_occupiedUntil;
};

}  // namespace

void applyTimelineRules(const TimelineSnapshot& timeline, FindingTallies& tallies, const FetchedPartitions& fetched,
                        const GroupLag& lag) {
    TimelineRules(timeline, tallies, fetched).apply(lag);
    reportAddedPartitions(timeline, fetched, lag, tallies);
}

}  // namespace brokerscope
