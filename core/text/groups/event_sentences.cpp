#include "core/text/groups/event_sentences.h"

#include "core/base/saturated.h"
#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/lag/group_activity.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/timeline/departures.h"
#include "core/text/groups/cause_events.h"
#include "core/text/groups/group_labels.h"
#include "core/text/groups/group_report.h"
#include "core/text/groups/run_events.h"

#include <fmt/format.h>
#include <map>
#include <numeric>
#include <set>

namespace brokerscope {
namespace {

// A poll notices a missing broker some time after its partitions have moved.
constexpr std::int64_t kOutageLeadMs = 15'000;
// A group shows its new coordinator with its next commit.
constexpr std::int64_t kMaxMoveSpreadMs = 15'000;
// A session runs from the last heartbeat, which may follow the last commit.
constexpr std::int64_t kExpiryToleranceMs = 10'000;
// The first commit after a pause comes within this time.
constexpr std::int64_t kMaxLagDelayMs = 5'000;
// Readings that are further apart may have missed the peak.
constexpr std::int64_t kMaxLagGapMs = 20'000;

void addRunEvents(RunEvents& runs, const EventQuery& query, std::vector<EventSentence>& events) {
    for (std::size_t at = runs.runs().size(); at-- > 0 && events.size() < query.max;) {
        const RebalanceRun& run = runs.runs()[at];
        // The lag may show that a loop is no routine.
        if (run.fromMs <= query.untilMs && (!query.omitsRoutine || run.isLoop || !runs.outline(at).isRoutine)) {
            events.push_back(runs.event(at));
        }
    }
}

// Nothing: it is no event of its own. `lastMove` is the previous move of the coordinator, or null.
std::optional<EventSentence> markEvent(const TimelineSnapshot& timeline, const LaneMark& mark,
                                       const LaneMark* lastMove) {
    EventSentence event{.fromMs = mark.timeMs, .toMs = mark.timeMs, .message = {}};
    const std::int32_t coordinator = lastMove != nullptr ? lastMove->broker : -1;
    const bool isBackwards = mark.kind == LaneMark::Kind::BackwardCommit || mark.kind == LaneMark::Kind::OffsetReset;
    // Clients retry the commits that failed during the move, and those may arrive out of order.
    if (isBackwards && lastMove != nullptr && mark.timeMs - lastMove->timeMs <= kMaxMoveSpreadMs) {
        event.message = fmt::format("A commit went backwards just after the coordinator moved: {}.", mark.words);
        event.isRoutine = true;
        return event;
    }
    switch (mark.kind) {
        case LaneMark::Kind::CoordinatorMoved:
            event.isRoutine = true;
            event.isCoordinatorMove = true;
            event.message = "A coordinator loaded the group again.";
            if (mark.evidence.source == EventSource::Offsets) {
                event.message = "The coordinator moved (inferred).";
            } else if (mark.broker >= 0 && mark.evidence.source == EventSource::BrokerLog && !mark.words.empty()) {
                event.message = fmt::format("Broker {} loaded the group {}.", mark.broker, mark.words);
            } else if (mark.broker >= 0) {
                const bool hasOrigin = coordinator >= 0 && coordinator != mark.broker;
                event.message = fmt::format("The coordinator moved{} to broker {}.",
                                            hasOrigin ? fmt::format(" from broker {}", coordinator) : "", mark.broker);
            }
            return event;
        case LaneMark::Kind::Deleted:
            event.message = wasDeletedOnRequest(timeline, mark.timeMs) ? "The group was deleted."
                                                                       : "The group was deleted, or it expired.";
            return event;
        case LaneMark::Kind::TopicChanged:
            event.message = fmt::format("The topic {}.", mark.words);
            return event;
        case LaneMark::Kind::BackwardCommit:
            event.message = fmt::format("A commit went backwards: {}.", mark.words);
            event.memberId = memberName(timeline.lanes, mark.member);
            event.isRoutine = true;  // mostly a retry that its successor overtook; a reset has a mark of its own
            return event;
        case LaneMark::Kind::OffsetReset:
        case LaneMark::Kind::OffsetsSet:
            event.message = resetSentence(mark);
            event.kind = EventKind::Reset;
            event.caption = "Reset";
            return event;
        default:
            return std::nullopt;
    }
}

void addMarkEvents(const TimelineSnapshot& timeline, const RunEvents& runs, std::vector<EventSentence>& events) {
    const LaneMark* lastMove = nullptr;
    for (const LaneMark& mark : timeline.lanes.marks) {
        if (mark.kind == LaneMark::Kind::Committed || runs.includes(mark)) {
            continue;
        }
        if (auto event = markEvent(timeline, mark, lastMove)) {
            events.push_back(std::move(*event));
        }
        if (mark.kind == LaneMark::Kind::CoordinatorMoved) {
            lastMove = &mark;
        }
    }
}

void addIncidentEvents(const TimelineSnapshot& timeline, std::vector<EventSentence>& events) {
    for (const GroupIncident& incident : timeline.incidents) {
        if (incident.kind == GroupIncident::Kind::OffsetsLost) {
            events.push_back({.fromMs = incident.timeMs,
                              .toMs = incident.timeMs,
                              .message = "The group returned without its offsets.",
                              .severity = Severity::Warning});
        }
    }
}

std::string ongoingSentence(const LagEpisode& episode) {
    const LagEpisode::Part& worst = episode.longestPart();
    const std::string name = worst.name();
    const auto count = static_cast<std::size_t>(std::ranges::count_if(episode.parts, &LagEpisode::Part::isConfirmed));
    const std::string others = count > 1 ? fmt::format(" So far this affects {} partitions.", count) : "";
    switch (episode.state) {
        case LagState::Stuck:
            return fmt::format("{} has been stuck at offset {} for {}{}.{}", name, worst.unreadOffset,
                               worst.isLowerBound ? "at least " : "", roundedDuration(worst.lengthMs()), others);
        case LagState::Blocked:
            return fmt::format("{} is blocked by an open transaction.{}", name, others);
        case LagState::Stopped:
            return fmt::format("The group has stopped, and records wait in {}.", counted(count, "partition"));
        case LagState::Unassigned:
            return fmt::format("{} has no owner.{}", name, others);
        case LagState::Expired:
            return fmt::format("Records of {} were deleted before they were committed.{}", name, others);
        default:
            return fmt::format("The lag of {} is growing.{}", name, others);
    }
}

// "orders-3 stuck at offset 50", "Lag grew in 6 partitions"
std::string episodeSummary(const LagEpisode& episode) {
    if (episode.state == LagState::Stopped) {
        return "Stopped while records waited";
    }
    const std::size_t count = episode.partitionCount();
    const LagEpisode::Part& longest = episode.longestPart();
    const std::string where = count == 1 ? longest.name() : counted(count, "partition");
    if (episode.state == LagState::Stuck && count == 1) {
        return fmt::format("{} stuck at offset {}", where, longest.unreadOffset);
    }
    if (episode.state == LagState::Growing) {
        return fmt::format("Lag {} in {}", episode.isOngoing() ? "growing" : "grew", where);
    }
    return fmt::format("{} {}", where, lagVerdict(episode.state));
}

// Sets its cost, and moves its start to where its partitions were last read.
void addEpisodeCost(const TimelineSnapshot& timeline, const GroupLag& lag, const LagEpisode& episode,
                    EventSentence& event) {
    UnreadSum sum;
    const std::vector<UnreadPeriod> periods = unreadInEpisode(timeline, episode);
    for (const UnreadPeriod& period : periods) {
        sum.add(period, 0, std::max(lag.timeMs, timeline.lastMs));
        event.fromMs = std::min(event.fromMs, period.fromMs);
    }
    if (episode.isOpen()) {
        sum.markIncomplete();
    }
    if (!periods.empty()) {
        event.cost = sum.cost();
    }
    event.summary = episodeSummary(episode);
    event.condition = lagCondition(episode.state);
    if (episode.state == LagState::Stopped) {
        event.kind = EventKind::Outage;
        event.caption = "Outage";
    }
    if (const LagEpisode::Part& part = episode.longestPart();
        episode.state == LagState::Stuck && part.unreadOffset >= 0) {
        event.blockingRecord = {part.topic, part.partition, part.unreadOffset};
        if (const OddRecord odd = lag.oddRecordAt({part.topic, part.partition, part.committed}); odd.offset >= 0) {
            event.blockingRecord->offset = odd.offset;
            event.message += fmt::format(" Offset {} of {} {}.", odd.offset, part.name(), odd.oddity);
        }
    }
}

// Whether the timeline has a harmful pause in the middle of each part of the episode, which explains its lag.
bool isExplainedByPauses(const TimelineSnapshot& timeline, const LagEpisode& episode) {
    const auto unread = unreadPartitions(timeline);
    const std::vector<UnreadPeriod> parts = unreadInEpisode(timeline, episode);
    return std::ranges::all_of(parts, [&](const UnreadPeriod& part) {
        const std::int64_t lengthMs = std::min(part.toMs, timeline.lastMs) - part.fromMs;
        const UnreadPeriod* pause = unreadPeriodAt(*unread, part.partition, part.fromMs + lengthMs / 2);
        return pause != nullptr && pause->isHarmful &&
               2 * (std::min(pause->toMs, timeline.lastMs) - pause->fromMs) >= lengthMs;
    });
}

// A run of rebalances that paused the partitions says more than their lag does. False: there is none.
bool joinRun(const TimelineSnapshot& timeline, const LagEpisode& episode, const EventSentence& ofLag,
             std::span<EventSentence> ofTimeline) {
    const bool isOwnerless = episode.state == LagState::Stopped || episode.state == LagState::Unassigned;
    const bool isGrowth = episode.state == LagState::Growing && !episode.isOpen();
    if (!isOwnerless && !isGrowth && !(episode.state == LagState::Stuck && isExplainedByPauses(timeline, episode))) {
        return false;
    }
    const std::int64_t middleMs = episode.fromMs() + (episode.toMs() - episode.fromMs()) / 2;
    const auto run = std::ranges::find_if(ofTimeline, [&](const EventSentence& event) {
        if (event.rebalances == 0 || event.fromMs > middleMs) {
            return false;
        }
        if (isGrowth) {
            return event.cost.isHarmful && event.fromMs <= ofLag.fromMs && ofLag.toMs - kMaxLagGapMs <= event.toMs;
        }
        return event.toMs >= middleMs || (event.kind == EventKind::Outage && event.fromMs == ofLag.fromMs);
    });
    if (run == ofTimeline.end()) {
        return false;
    }
    run->severity = std::max(run->severity, ofLag.severity);
    run->isRoutine = false;
    run->cost.isHarmful = true;
    if (ofLag.toMs == kStillGoing) {
        run->toMs = kStillGoing;
        run->cause += ' ' + ofLag.message;
        run->message += ' ' + ofLag.message;
    }
    if (episode.state == LagState::Stopped && run->kind == EventKind::Restart) {
        run->kind = EventKind::Outage;
        run->caption = ofLag.caption;
        run->previous.reset();
        run->lastHarmless.reset();
    }
    return true;
}

bool isEffectOfLoop(const LagEpisode& episode, std::span<const LaneSpan> crashLoops) {
    const bool isSymptom =
        episode.state == LagState::Stuck || episode.state == LagState::Growing || episode.state == LagState::Stopped;
    return isSymptom && std::ranges::any_of(crashLoops, [&episode](const LaneSpan& loop) {
               return loop.contains(std::midpoint(episode.fromMs(), episode.toMs())) &&
                      (loop.toMs == kStillGoing || !episode.isOngoing());
           });
}

void addEpisodeEvents(const TimelineSnapshot& timeline, const GroupLag& lag, std::span<EventSentence> ofTimeline,
                      std::vector<EventSentence>& events) {
    const std::vector<LaneSpan> crashLoops = addFatalPartitions(timeline, lag, ofTimeline);
    for (const LagEpisode& episode : episodesOf(lag)) {
        if (isEffectOfLoop(episode, crashLoops)) {
            continue;
        }
        EventSentence event{.fromMs = episode.fromMs(),
                            .toMs = episode.toMs(),
                            .message = episode.pastText() + '.',
                            .severity = Severity::Warning};
        if (episode.isOngoing()) {
            event.toMs = kStillGoing;
            event.message = ongoingSentence(episode);
            event.severity = isLagUrgent(episode.state) ? Severity::Error : Severity::Warning;
        } else if (episode.isOpen()) {
            event.message += " Its end has not been seen.";
        }
        addEpisodeCost(timeline, lag, episode, event);
        if (!joinRun(timeline, episode, event, ofTimeline)) {
            addSharedOwner(timeline, lag, episode, event);
            events.push_back(std::move(event));
        }
    }
    if (!events.empty() && lag.episodes->omitted > 0) {
        const std::int64_t firstMs = std::ranges::min(events, {}, &EventSentence::fromMs).fromMs;
        events.push_back({.fromMs = firstMs,
                          .toMs = firstMs,
                          .message = fmt::format("Earlier problems of its lag that are no longer stored: {}.",
                                                 lag.episodes->omitted),
                          .isTransient = true});
    }
}

// The verdicts that have no episodes.
void addPresentEvents(const GroupLag& lag, std::vector<EventSentence>& events) {
    const std::vector<PartitionVerdict>& verdicts = lag.status->partitions;
    for (const LagState state : {LagState::Restoring, LagState::Dropping}) {
        const auto count = std::ranges::count(verdicts, state, &PartitionVerdict::state);
        if (count == 0) {
            continue;
        }
        const auto worst = std::ranges::max_element(verdicts, {}, [state](const PartitionVerdict& one) {
            return std::pair(one.state == state, one.stalledMs);
        });
        EventSentence event{.fromMs = lag.timeMs, .toMs = kStillGoing, .message = {}, .isTransient = true};
        if (state == LagState::Restoring) {
            event.fromMs = saturatedDifference(lag.timeMs, std::max<std::int64_t>(worst->stalledMs, 0));
            event.message = worst->reason + (count > 1 ? ". Other tasks are restoring too." : ".");
        } else {
            event.severity = Severity::Warning;
            event.message =
                fmt::format("Records of {} are dropped at the delivery limit.{}",
                            partitionOfLag((*lag.partitions)[static_cast<std::size_t>(worst - verdicts.begin())]),
                            count > 1 ? fmt::format(" So far this affects {} partitions.", count) : "");
        }
        events.push_back(std::move(event));
    }
}

// Empty: it is no event of a broker.
std::string brokerCaption(const Finding& finding, const FindingEpisode& episode, bool isOngoing) {
    if (finding.subject.clientId || finding.subject.group || finding.subject.topic) {
        return {};
    }
    const std::string broker = finding.subject.broker ? fmt::format("Broker {}", *finding.subject.broker) : "A broker";
    if (finding.code == "BROKER_SHUTDOWN") {
        return broker + " shut down in an orderly way";
    }
    if (finding.code == "BELOW_MIN_ISR") {
        return fmt::format("The offsets topic {} too few replicas in sync", isOngoing ? "has" : "had");
    }
    if (finding.code == "CLUSTER_DISRUPTED") {
        return finding.cause == "moved" ? "Coordinators moved, and commits paused"
                                        : "Several groups or clients failed together";
    }
    if (finding.code != "BROKER_UNRESPONSIVE") {
        return {};
    }
    if (isOngoing) {
        return broker + " is away";
    }
    const bool hasLength = episode.toMs > episode.fromMs && !isUndated(episode.fromMs);
    return broker + " was away" + (hasLength ? " for " + roundedDuration(episode.toMs - episode.fromMs) : "");
}

// Empty: nothing is known to have happened.
std::string meanwhileSentence(const EventSentence& outage, std::span<const SharedTimeline> timelines) {
    const std::int64_t fromMs = outage.fromMs - kOutageLeadMs;
    std::size_t moved = 0;
    std::size_t rebalanced = 0;
    for (const SharedTimeline& timeline : timelines) {
        const auto& marks = timeline->lanes.marks;
        const auto first = std::ranges::lower_bound(marks, fromMs, {}, &LaneMark::timeMs);
        const auto end = std::ranges::upper_bound(first, marks.end(), outage.toMs, {}, &LaneMark::timeMs);
        moved += std::ranges::find(first, end, LaneMark::Kind::CoordinatorMoved, &LaneMark::kind) != end ? 1 : 0;
        const std::size_t next = firstEndingAfter(timeline->rebalances, outage.fromMs);
        rebalanced +=
            next < timeline->rebalances.size() && timeline->rebalances[next].span.fromMs <= outage.toMs ? 1 : 0;
    }
    const std::string moves = counted(moved, "group") + " got a new coordinator";
    if (rebalanced == 0) {
        return moved > 0 ? fmt::format(" {}.", moves) : "";
    }
    return fmt::format(" {}{} rebalanced meanwhile.", moved > 0 ? moves + ", and " : "", counted(rebalanced, "group"));
}

}  // namespace

void sortNewestFirst(std::vector<EventSentence>& events, std::size_t max) {
    std::ranges::stable_sort(events, std::greater(), &EventSentence::fromMs);
    events.resize(std::min(events.size(), max));
}

std::vector<EventSentence> timelineEvents(const TimelineSnapshot& timeline, const EventQuery& query) {
    std::vector<EventSentence> events;
    RunEvents runs(timeline);
    addRunEvents(runs, query, events);
    addMarkEvents(timeline, runs, events);
    addIncidentEvents(timeline, events);
    std::erase_if(events, [&query](const EventSentence& event) {
        const bool isRoutineMark = event.kind == EventKind::Other && event.isRoutine && !event.isCoordinatorMove;
        return event.fromMs > query.untilMs || (query.omitsRoutine && isRoutineMark);
    });
    sortNewestFirst(events, query.max);
    std::ranges::for_each(events, [&timeline](EventSentence& event) { event.group = timeline.group; });
    return events;
}

Figure peakLag(const LagHistory& lags, std::int64_t fromMs, std::int64_t toMs) {
    const auto first = std::ranges::lower_bound(lags, fromMs, {}, &GroupLag::timeMs);
    auto end = std::ranges::upper_bound(first, lags.end(), toMs, {}, &GroupLag::timeMs);
    end += end != lags.end() && end->timeMs - toMs <= kMaxLagDelayMs ? 1 : 0;
    Figure peak;
    bool isPartial = false;
    std::int64_t previousMs = fromMs;
    for (const GroupLag& lag : std::ranges::subrange(first, end)) {
        isPartial = isPartial || lag.lag < 0 || lag.isPartial() ||
                    lag.timeMs - std::exchange(previousMs, lag.timeMs) > kMaxLagGapMs;
        if (lag.lag >= peak.value) {
            peak = {lag.lag, Figure::Bound::About};
        }
    }
    if (peak.isKnown() && (isPartial || (toMs != kStillGoing && toMs - previousMs > kMaxLagGapMs))) {
        peak.bound = Figure::Bound::AtLeast;
    }
    return peak;
}

void addLagEvents(std::vector<EventSentence>& ofTimeline, const TimelineSnapshot& timeline, const LagHistory& lags) {
    if (lags.empty()) {
        addFatalPartitions(timeline, {}, ofTimeline);
        return;
    }
    const GroupLag& lag = lags.back();
    std::vector<EventSentence> events;
    addEpisodeEvents(timeline, lag, ofTimeline, events);
    if (lag.status != nullptr && lag.partitions != nullptr) {
        addPresentEvents(lag, events);
    }
    const bool isInCrashLoop = std::ranges::any_of(ofTimeline, [](const EventSentence& event) {
        return event.kind == EventKind::CrashLoop && event.toMs == kStillGoing;
    });
    for (const SilentMember& silent : stillSilentMembers(timeline, lag)) {
        if (!silent.isStuck && !isInCrashLoop) {
            events.push_back({.fromMs = silent.sinceMs,
                              .toMs = kStillGoing,
                              .message = fmt::format("{} stopped committing. It holds {}, where records wait.",
                                                     silent.name, counted(silent.partitions, "partition")),
                              .severity = Severity::Warning,
                              .memberId = silent.memberId,
                              .isTransient = true});
        }
    }
    std::ranges::for_each(events, [&timeline](EventSentence& event) { event.group = timeline.group; });
    ofTimeline.insert(ofTimeline.begin(), events.begin(), events.end());
    for (EventSentence& event : ofTimeline) {
        if (event.toMs > event.fromMs || event.rebalances > 0) {
            event.peakLag = peakLag(lags, event.fromMs, event.toMs);
        }
    }
    sortNewestFirst(ofTimeline);
}

std::vector<EventSentence> groupEvents(const TimelineSnapshot& timeline, const LagHistory& lags, std::size_t max) {
    std::vector<EventSentence> events = timelineEvents(timeline, {.max = max});
    addLagEvents(events, timeline, lags);
    sortNewestFirst(events, max);
    return events;
}

std::vector<EventSentence> brokerEvents(std::span<const Finding> findings, std::span<const SharedTimeline> timelines) {
    std::vector<EventSentence> events;
    for (const Finding& finding : findings) {
        for (const FindingEpisode& episode : finding.episodes) {
            const bool isOngoing = finding.isOngoing == true && &episode == &finding.episodes.back();
            EventSentence event{.fromMs = episode.fromMs,
                                .toMs = isOngoing ? kStillGoing : episode.toMs,
                                .message = {},
                                .severity = finding.severity,
                                .caption = brokerCaption(finding, episode, isOngoing)};
            if (event.caption.empty()) {
                break;
            }
            event.message = event.caption + (finding.certainty == Certainty::Inferred ? " (inferred)." : ".");
            // The finding does not say in which of its episodes a group stopped.
            if (!finding.affectedGroups.empty() && finding.episodes.size() == 1) {
                event.message += fmt::format(" {} stopped.", counted(finding.affectedGroups.size(), "group"));
            }
            event.message += meanwhileSentence(event, timelines);
            events.push_back(std::move(event));
        }
    }
    sortNewestFirst(events);
    return events;
}

void addCoordinatorMoves(std::vector<EventSentence>& ofBrokers, std::span<const EventSentence> ofGroups) {
    std::multimap<std::int64_t, std::string_view> moves;
    for (const EventSentence& event : ofGroups) {
        const auto covers = [&event](const EventSentence& outage) {
            return event.fromMs >= outage.fromMs - kOutageLeadMs && event.fromMs <= outage.toMs;
        };
        if (event.isCoordinatorMove && std::ranges::none_of(ofBrokers, covers)) {
            moves.emplace(event.fromMs, event.group);
        }
    }
    for (auto next = moves.begin(); next != moves.end();) {
        EventSentence event{.fromMs = next->first, .toMs = next->first, .message = {}};
        std::set<std::string_view> groups;
        for (; next != moves.end() && next->first <= event.fromMs + kMaxMoveSpreadMs; ++next) {
            event.toMs = next->first;
            groups.insert(next->second);
        }
        if (groups.size() > 1) {
            event.caption = fmt::format("{} groups got a new coordinator", groups.size());
            event.message = event.caption + ", as when a broker stops or leaders are elected.";
            ofBrokers.push_back(std::move(event));
        }
    }
    sortNewestFirst(ofBrokers);
}

std::string silenceSentence(const SilentMember& member, std::int64_t nowMs) {
    const std::string fact = fmt::format("{} has not committed for {}; it usually does every {}.", member.name,
                                         roundedDuration(nowMs - member.sinceMs), roundedDuration(member.usualMs));
    if (member.expiresMs < 0) {
        return fact;
    }
    if (nowMs > member.expiresMs + kExpiryToleranceMs) {
        return fact + " Its session has not expired, so it is still running.";
    }
    constexpr std::int64_t kSecondMs = 1'000;
    const std::int64_t seconds = (member.expiresMs - nowMs) / kSecondMs;
    return fmt::format("{} If it has died, the broker removes it {}.", fact,
                       seconds > 1 ? fmt::format("in about {} s", seconds) : "about now");
}

}  // namespace brokerscope
