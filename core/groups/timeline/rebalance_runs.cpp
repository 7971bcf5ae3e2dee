#include "core/groups/timeline/rebalance_runs.h"

#include "core/groups/timeline/connect_delay.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/membership_steps.h"
#include "core/groups/timeline/partition_tenures.h"
#include "core/groups/timeline/returning_members.h"
#include "core/groups/timeline/unread_partitions.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace brokerscope {
namespace {

using Steps = std::span<const MembershipStep>;

// Steps of one direction that are this close are one event, whatever follows.
constexpr std::int64_t kMaxCloseGapMs = 30'000;
// A rollout may wait this long for a new instance to be ready.
constexpr std::int64_t kMaxRolloutGapMs = 180'000;
// Kafka Streams and cooperative members rejoin this soon to finish a move.
constexpr std::int64_t kMaxFollowUpGapMs = 10'000;
// A gap that is this many times as long as all others separates two events.
constexpr std::int64_t kOutstandingGapFactor = 4;
constexpr std::size_t kMaxRolloutSteps = 5'000;
// Members with ever new names are a loop only if they stay for less than this, unlike those of quick deployments.
constexpr std::int64_t kMaxNamelessLifeMs = 30'000;
// A deployment, its fix and a rollback may follow each other at once. More rounds than that are churn.
constexpr std::size_t kMinChurnRounds = 4;

std::int64_t gapBefore(Steps steps, std::size_t at) {
    return steps[at - 1].toMs == kStillGoing ? 0 : std::max<std::int64_t>(0, steps[at].fromMs - steps[at - 1].toMs);
}

// It is a problem of that member, whatever else goes on.
bool hasPollTimeout(const MembershipStep& step) {
    return std::ranges::count(step.departures, GroupReason::PollTimeout, &RebalanceRun::Departure::reason) > 0;
}

// Whether a member was there before the step and after it. One that departs may have joined in the same step.
bool hasSurvivor(const MembershipStep& step) {
    const std::set<MemberIndex> joined(step.joined.begin(), step.joined.end());
    const auto wasThere = [&joined](const RebalanceRun::Departure& one) { return !joined.contains(one.member); };
    return !step.endsEmpty && std::cmp_greater(step.membersBefore, std::ranges::count_if(step.departures, wasThere));
}

// The periods in which members kept leaving and coming back, ascending by their start.
std::vector<LaneSpan> loopPeriods(const TimelineSnapshot& timeline) {
    std::vector<LaneSpan> periods = partitionLoops(timeline);
    const auto add = [&periods](const Departures& run) {
        if (run.size() >= kMinLoopLifetimes) {
            periods.push_back({.fromMs = run.front()->timeMs, .toMs = run.back()->timeMs});
        }
    };
    for (const auto& [identity, run] : successiveLifetimes(timeline, clientIdentity)) {
        add(run);
    }
    for (auto& [everyone, run] : successiveLifetimes(timeline, [](const MemberLane&) { return std::string(); })) {
        std::erase_if(run, [](const GroupIncident* departure) {
            const std::int64_t endMs = departure->silentSinceMs >= 0 ? departure->silentSinceMs : departure->timeMs;
            return endMs - departure->joinedMs > kMaxNamelessLifeMs;
        });
        add(run);
    }
    std::ranges::sort(periods, {}, &LaneSpan::fromMs);
    return periods;
}

// Each of these gives the number of steps at the front that belong together; 0: they are not of that kind.

// Members only join, or only depart in the same way.
std::size_t scalingLength(Steps steps) {
    const auto direction = [](const MembershipStep& step) {
        return std::tuple(step.joined.empty(), step.departures.empty(), step.hasFailure(), hasPollTimeout(step));
    };
    std::size_t length = 1;
    for (std::size_t at = 1; at < steps.size() && gapBefore(steps, at) <= kMaxCloseGapMs; ++at) {
        const bool isMixed = !steps[at].joined.empty() && !steps[at].departures.empty();
        if (direction(steps[at]) == direction(steps.front()) && !isMixed) {
            length = at + 1;
        } else if (steps[at].changesMembers() || !steps.front().changesMembers()) {
            break;
        }
    }
    return length;
}

// All members depart, and others come.
std::size_t outageLength(Steps steps) {
    bool hasFailure = false;
    for (std::size_t at = 0; at < steps.size() && steps[at].joined.empty() && !steps.front().departures.empty(); ++at) {
        if (at > 0 && gapBefore(steps, at) > kMaxCloseGapMs) {
            break;
        }
        hasFailure = hasFailure || steps[at].hasFailure();
        if (!steps[at].endsEmpty) {
            continue;
        }
        const std::size_t next = at + 1;
        const bool returns = next < steps.size() && !steps[next].joined.empty() &&
                             (hasFailure || gapBefore(steps, next) <= kMaxRolloutGapMs);
        return returns ? next + scalingLength(steps.subspan(next)) : next;
    }
    return 0;
}

// Where a gap stands out, the steps before it are an event of their own.
bool hasOutstandingGap(Steps steps) {
    std::vector<std::int64_t> gapsMs;
    for (std::size_t at = 1; at < steps.size(); ++at) {
        gapsMs.push_back(gapBefore(steps, at));
    }
    std::ranges::sort(gapsMs, std::greater());
    return gapsMs.size() > 2 && gapBefore(steps, 1) == gapsMs[0] && gapsMs[0] > kMaxCloseGapMs &&
           gapsMs[0] > kOutstandingGapFactor * gapsMs[1];
}

// As many members join as depart. It ends when all old members are replaced, or when a new one departs. An unfinished
// one includes the steps that keep its pace.
std::size_t replacementLength(Steps steps) {
    const std::size_t oldMembers = steps.front().membersBefore;
    std::set<MemberIndex> newcomers;
    std::size_t departed = 0;
    std::size_t replaced = 0;
    std::size_t balances = 0;
    std::size_t length = 0;
    std::int64_t longestGapMs = 0;
    bool isPolling = false;  // the members that departed had stopped polling
    const auto isNewcomer = [&newcomers](const RebalanceRun::Departure& one) { return newcomers.contains(one.member); };
    for (std::size_t at = 0; at < std::min(steps.size(), kMaxRolloutSteps) && oldMembers > 0; ++at) {
        const MembershipStep& step = steps[at];
        const std::int64_t gapMs = at > 0 ? gapBefore(steps, at) : 0;
        const bool keepsPace = replaced > 1 && gapMs <= std::max(kMaxCloseGapMs, longestGapMs * 3 / 2);
        const bool isOtherProblem = !step.departures.empty() && departed > 0 && hasPollTimeout(step) != isPolling;
        isPolling = isPolling || hasPollTimeout(step);
        if (gapMs > kMaxRolloutGapMs || step.endsEmpty || isOtherProblem ||
            (std::ranges::any_of(step.departures, isNewcomer) && !(keepsPace && departed < oldMembers))) {
            break;
        }
        longestGapMs = std::max(longestGapMs, gapMs);
        for (const RebalanceRun::Departure& departure : step.departures) {
            departed += newcomers.erase(departure.member) == 0 ? 1 : 0;
        }
        newcomers.insert(step.joined.begin(), step.joined.end());
        if (!step.changesMembers()) {
            length += keepsPace && length == at ? 1 : 0;
        } else if (departed > 0 && newcomers.size() == departed) {
            if (++balances > 1 || longestGapMs <= kMaxCloseGapMs || departed >= oldMembers) {
                length = at + 1;
                replaced = departed;
            }
        } else if (length == at && keepsPace) {
            length = at + 1;
        }
        if (departed >= oldMembers && newcomers.size() >= departed) {
            // The group may have grown meanwhile.
            length = longestGapMs <= kMaxCloseGapMs && departed > 1 ? at + 1 : length;
            break;
        }
    }
    return hasOutstandingGap(steps.first(length)) ? 0 : length;
}

std::int64_t longestGapIn(Steps steps) {
    std::int64_t longestMs = 0;
    for (std::size_t at = 1; at < steps.size(); ++at) {
        longestMs = std::max(longestMs, gapBefore(steps, at));
    }
    return longestMs;
}

// A run that looks like a deployment: its position, and those of its first and last steps.
struct Round {
    std::size_t run = 0;
    std::size_t firstStep = 0;
    std::size_t lastStep = 0;
};

bool followsWithoutPause(Steps steps, const Round& earlier, const Round& later) {
    const auto longestGap = [steps](std::size_t first, std::size_t last) {
        return longestGapIn(steps.subspan(first, last - first + 1));
    };
    const std::int64_t paceMs =
        std::max(longestGap(earlier.firstStep, earlier.lastStep), longestGap(later.firstStep, later.lastStep));
    return longestGap(earlier.lastStep, later.firstStep) <= paceMs * 3 / 2;
}

// A deployment has an end. Steady churn has none, and is reported as restarts.
void relabelChurn(Steps steps, const std::vector<Round>& rounds, RebalanceRuns& runs) {
    for (std::size_t first = 0, end = 0; first < rounds.size(); first = end) {
        for (++end; end < rounds.size() && followsWithoutPause(steps, rounds[end - 1], rounds[end]);) {
            ++end;
        }
        for (std::size_t at = first; at < end && end - first >= kMinChurnRounds; ++at) {
            runs.list[rounds[at].run].kind = EventKind::Restart;
        }
    }
}

class RunFinder {
public:
    explicit RunFinder(const TimelineSnapshot& timeline)
        : m_timeline(timeline), m_steps(membershipSteps(timeline)), m_loops(loopPeriods(timeline)) {}

    RebalanceRuns find() {
        RebalanceRuns runs;
        std::vector<Round> rounds;
        for (std::size_t first = 0; first < m_steps.size();) {
            const std::size_t loopLength = lengthOfLoop(first);
            const std::size_t length = loopLength > 0 ? loopLength : lengthOfRun(first);
            const Steps steps = Steps(m_steps).subspan(first, length);
            RebalanceRun run = runOf(steps);
            run.isLoop = loopLength > 0;
            run.haveReturned = !run.isLoop && haveSameNamesReturned(m_timeline.lanes, run);
            run.kind = run.isLoop ? loopKind(run) : kindOf(run, steps);
            if (run.kind == EventKind::Deployment) {
                rounds.push_back({.run = runs.list.size(), .firstStep = first, .lastStep = first + length - 1});
            }
            runs.list.push_back(std::move(run));
            first += length;
        }
        relabelChurn(m_steps, rounds, runs);
        markRollbacks(m_timeline.lanes, runs.list);
        return runs;
    }

private:
    // The first crash of a member that had been running for long comes just before the loop of its successors.
    bool isInLoop(const MembershipStep& step) const {
        const std::int64_t leadMs = step.departures.empty() ? 0 : kMaxCloseGapMs;
        return std::ranges::any_of(m_loops, [&](const LaneSpan& loop) {
            return step.toMs >= loop.fromMs - leadMs && step.fromMs <= loop.toMs;
        });
    }

    std::size_t lengthOfLoop(std::size_t first) const {
        std::size_t end = first;
        const auto isNextJoin = [&] {
            return end > first && m_steps[end].departures.empty() && gapBefore(m_steps, end) <= kMaxCloseGapMs;
        };
        while (end < m_steps.size() && (isInLoop(m_steps[end]) || isNextJoin())) {
            ++end;
        }
        return end - first;
    }

    // Kafka Connect's delays have sentences of their own.
    bool standsAlone(const MembershipStep& step) const {
        return step.isRebalance && (connectDelayAfter(m_timeline, step.rebalance) ||
                                    (step.rebalance > 0 && connectDelayAfter(m_timeline, step.rebalance - 1)));
    }

    std::size_t lengthOfRun(std::size_t first) {
        if (standsAlone(m_steps[first])) {
            return 1;
        }
        m_boundary = std::max(m_boundary, first + 1);
        while (m_boundary < m_steps.size() && !standsAlone(m_steps[m_boundary]) && !isInLoop(m_steps[m_boundary])) {
            ++m_boundary;
        }
        const Steps steps = Steps(m_steps).subspan(first, m_boundary - first);
        std::size_t length = outageLength(steps);
        if (length == 0 && steps.front().changesMembers()) {
            length = replacementLength(steps);
        }
        if (length == 0) {
            length = scalingLength(steps);
        }
        while (length < steps.size() && !steps[length].changesMembers() && isFollowUp(steps[length]) &&
               gapBefore(steps, length) <= kMaxFollowUpGapMs) {
            ++length;
        }
        return length;
    }

    bool isFollowUp(const MembershipStep& step) const {
        return std::ranges::all_of(m_timeline.rebalances[step.rebalance].triggers, [](const RebalanceTrigger& trigger) {
            return trigger.reason == GroupReason::Unknown || trigger.reason == GroupReason::Rejoined ||
                   trigger.reason == GroupReason::LeaderRejoined;
        });
    }

    static RebalanceRun runOf(Steps steps) {
        RebalanceRun run{.fromMs = steps.front().fromMs,
                         .toMs = steps.back().toMs,
                         .firstRebalance = steps.front().rebalance,
                         .isOneByOne = true,
                         .endsEmpty = steps.back().endsEmpty};
        std::size_t interruptions = 0;
        for (const MembershipStep& step : steps) {
            if (hasSurvivor(step)) {
                interruptions += step.departures.size();
            }
            run.fromMs = std::min(run.fromMs, step.fromMs);
            run.rebalances += step.isRebalance ? 1 : 0;
            run.joined.append_range(step.joined);
            run.departures.insert(run.departures.end(), step.departures.begin(), step.departures.end());
            run.wasEmpty = run.wasEmpty || step.endsEmpty;
            run.isOneByOne = run.isOneByOne && step.joined.size() <= 1 &&
                             run.joined.size() <= run.departures.size() + 1 &&
                             run.departures.size() <= run.joined.size() + 1;
        }
        run.interruptsOthers = 2 * interruptions > run.departures.size();
        return run;
    }

    // Cron starts a job at most once a minute, and it ends by leaving.
    static EventKind loopKind(const RebalanceRun& run) {
        const bool isFrequent =
            run.toMs == kStillGoing || run.toMs - run.fromMs < kMinJobPeriodMs * (std::ssize(run.departures) - 1);
        const bool isStatic = run.departures.empty() || run.isOfStaticMembers();
        const bool hasCrashes = 2 * run.failures() > run.departures.size();
        return hasCrashes || (isFrequent && run.interruptsOthers && !isStatic) ? EventKind::CrashLoop
                                                                               : EventKind::Restart;
    }

    // The members' own traffic never shows that their group is empty.
    static bool diedBeforeAnyJoined(const RebalanceRun& run, Steps steps) {
        const auto firstJoin =
            std::ranges::find_if(steps, [](const MembershipStep& step) { return !step.joined.empty(); });
        const std::int64_t lastSignMs = std::ranges::max_element(steps, {}, &MembershipStep::lastSignMs)->lastSignMs;
        return firstJoin != steps.end() && run.failures() > 0 && run.failures() >= steps.front().membersBefore &&
               firstJoin->firstChangeMs - lastSignMs >= kMinHarmfulPauseMs;
    }

    static EventKind kindOf(const RebalanceRun& run, Steps steps) {
        const MembershipStep& first = steps.front();
        const std::size_t replaced = std::min(run.joined.size(), run.departures.size());
        if ((run.wasEmpty && run.failures() > 0) || diedBeforeAnyJoined(run, steps)) {
            return EventKind::Outage;
        }
        if (run.haveReturned) {
            return EventKind::Rebalance;
        }
        if (replaced > 0) {
            return replaced == 1 || run.wasEmpty ? EventKind::Restart : EventKind::Deployment;
        }
        if (!run.joined.empty()) {
            return first.membersBefore == 0 ? EventKind::Start : EventKind::Scaling;
        }
        const bool areAllLeaving = std::ranges::all_of(
            run.departures, [](const RebalanceRun::Departure& departure) { return !isFailure(departure.reason); });
        return !run.departures.empty() && areAllLeaving ? EventKind::Scaling : EventKind::Rebalance;
    }

    const TimelineSnapshot& m_timeline;
    std::vector<MembershipStep> m_steps;
    std::vector<LaneSpan> m_loops;
    std::size_t m_boundary = 0;  // the next step that no run may include
};

}  // namespace

std::string_view eventKindName(EventKind kind) {
    constexpr auto kNames = std::to_array<std::string_view>(
        {"start", "deployment", "scaling", "restart", "crashLoop", "outage", "reset", "rebalance", "other"});
    return kNames.at(static_cast<std::size_t>(kind));
}

std::size_t RebalanceRun::failures() const {
    return static_cast<std::size_t>(std::ranges::count_if(departures, isFailure, &Departure::reason));
}

bool RebalanceRun::isOfStaticMembers() const {
    const auto isRestart = [](const Departure& one) { return one.reason == GroupReason::StaticReplaced; };
    return !departures.empty() && std::ranges::all_of(departures, isRestart);
}

std::size_t RebalanceRuns::positionAt(std::int64_t timeMs) const {
    return static_cast<std::size_t>(std::ranges::lower_bound(list, timeMs, {}, &RebalanceRun::toMs) - list.begin());
}

std::shared_ptr<const RebalanceRuns> rebalanceRuns(const TimelineSnapshot& timeline) {
    return timeline.runs.get([&timeline] { return RunFinder(timeline).find(); });
}

Departures runDepartures(const TimelineSnapshot& timeline, std::size_t position) {
    const auto runs = rebalanceRuns(timeline);
    const std::int64_t fromMs = position > 0 ? runs->list[position - 1].toMs : -1;
    return fromMs == kStillGoing ? Departures()
                                 : departuresIn(timeline, {.fromMs = fromMs + 1, .toMs = runs->list[position].toMs});
}

}  // namespace brokerscope
