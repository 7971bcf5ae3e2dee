#include "core/text/groups/run_sentences.h"

#include "core/base/strings/counted.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/shared_host.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/rebalance_sentences.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <map>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxNamedNewTopics = 3;

using Departure = RebalanceRun::Departure;

std::size_t departuresFor(const RebalanceRun& run, GroupReason reason) {
    return static_cast<std::size_t>(std::ranges::count(run.departures, reason, &Departure::reason));
}

std::string_view failureVerb(const RebalanceRun& run) {
    if (departuresFor(run, GroupReason::PollTimeout) == run.failures()) {
        return "stopped polling";
    }
    return departuresFor(run, GroupReason::Fenced) == run.failures() ? "were fenced" : "timed out";
}

// How the members went: "the old members timed out", "3 timed out". Empty: they left.
std::string departureClause(const RebalanceRun& run, std::string_view all) {
    const bool hasFailures = run.failures() > 0;
    const std::size_t count = hasFailures ? run.failures() : departuresFor(run, GroupReason::Unknown);
    if (count == 0) {
        return {};
    }
    return fmt::format("{} {}", count == run.departures.size() ? std::string(all) : std::to_string(count),
                       hasFailures ? failureVerb(run) : "left or timed out");
}

std::string_view inferredMark(const RebalanceRun& run) {
    const bool isInferred = std::ranges::any_of(run.departures, [](const Departure& departure) {
        return isFailure(departure.reason) && departure.certainty != Certainty::Observed;
    });
    return isInferred ? " (inferred)" : "";
}

// Of members that went and others that came.
std::string replacementSentence(const TimelineSnapshot& timeline, const RebalanceRun& run,
                                const std::string& duration) {
    const std::size_t departed = run.departures.size();
    std::string who = counted(departed, "member");
    if (departed == 1) {
        who = shortMemberName(timeline.lanes, run.departures.front().member);
    }
    if (run.isOfStaticMembers() && run.joined.size() == departed) {
        if (departed > 1) {
            who = fmt::format("{} static members", departed);
        }
        return fmt::format("{} restarted{}{}.", who, departed > 1 ? duration : "",
                           run.rebalances == 0 ? ", without a rebalance" : "");
    }
    if (run.haveReturned) {
        return fmt::format("{} {}{}, and joined again under the same name.", who, failureVerb(run), inferredMark(run));
    }
    std::string text =
        fmt::format("{} joined and {} departed{}", counted(run.joined.size(), "member"), departed, duration);
    if (run.joined.size() == departed) {
        const bool isOneByOne = departed > 1 && run.isOneByOne && run.rebalances >= departed;
        text = fmt::format("{} {} replaced{}{}", counted(departed, "member"), departed == 1 ? "was" : "were",
                           isOneByOne ? " one by one" : "", duration);
    }
    if (!run.earlierStem.empty()) {
        text += fmt::format(", the last by members of {}, as before", run.earlierStem);
    }
    if (hasTrigger(timeline, run, GroupReason::Migration)) {
        text += ", and the group protocol changed";
    }
    const std::string how = departureClause(run, departed == 1 ? "the old member" : "the old members");
    if (how.empty()) {
        return fmt::format("{}. That took {}.", text, counted(run.rebalances, "rebalance"));
    }
    return fmt::format("{}; {}{}.", text, how, inferredMark(run));
}

std::string loopSentence(const RebalanceRun& run, const std::string& duration) {
    const std::string how = departureClause(run, "all");
    const std::string text = fmt::format("Members came and went {} times{}", run.departures.size(), duration);
    if (how.empty()) {
        return text + '.';
    }
    return fmt::format("{}; {}{}.", text, how, inferredMark(run));
}

std::string stopSentence(const TimelineSnapshot& timeline, const RebalanceRun& run) {
    std::string who = allLabel(run.departures.size(), "member");
    if (run.departures.size() == 1) {
        who = shortMemberName(timeline.lanes, run.departures.front().member);
    }
    std::string went = departureClause(run, who);
    if (went.empty()) {
        went = who + " left";
    } else if (!went.starts_with(who)) {
        went = fmt::format("{} departed, of which {}", who, went);
    }
    if (run.joined.empty()) {
        return fmt::format("{}{}. The group became empty.", went, inferredMark(run));
    }
    return fmt::format("{}{}. Nobody read until {} joined.", went, inferredMark(run),
                       counted(run.joined.size(), "member"));
}

std::string membershipSentence(const TimelineSnapshot& timeline, const RebalanceRun& run) {
    std::string duration;
    if (run.toMs != kStillGoing && !isUndated(run.fromMs)) {
        duration = " in " + pauseLabel({run.toMs - run.fromMs, Figure::Bound::About});
    }
    if (run.isLoop) {
        return loopSentence(run, duration);
    }
    if ((run.wasEmpty || run.kind == EventKind::Outage) && !run.departures.empty()) {
        return stopSentence(timeline, run);
    }
    const bool isReplacement = !run.joined.empty() && !run.departures.empty();
    if (isReplacement && (run.rebalances != 1 || run.kind == EventKind::Deployment || run.haveReturned)) {
        return replacementSentence(timeline, run, duration);
    }
    const std::string count = counted(run.rebalances, "rebalance");
    // The triggers do not name that many members.
    if (run.joined.size() + run.departures.size() >= kMaxRebalanceTriggers && !isReplacement && run.failures() == 0) {
        if (run.departures.empty()) {
            return fmt::format("{} members joined. That took {}.", run.joined.size(), count);
        }
        return fmt::format("{} members departed. That took {}.", run.departures.size(), count);
    }
    if (run.rebalances == 1) {
        return rebalanceSentence(timeline, run.firstRebalance);
    }
    const std::size_t last = run.firstRebalance + run.rebalances - 1;
    return fmt::format("{}. That took {}.", triggerSentence(timeline, run.firstRebalance, last), count);
}

// The latest that is known by then; empty: none.
std::string_view assignorAt(const GroupLanes& lanes, std::int64_t timeMs) {
    for (std::size_t at = std::min(firstEndingAfter(lanes.states, timeMs) + 1, lanes.states.size()); at-- > 0;) {
        if (lanes.states[at].span.fromMs <= timeMs && !lanes.states[at].assignor.empty()) {
            return lanes.states[at].assignor;
        }
    }
    return {};
}

std::string assignorSentence(const GroupLanes& lanes, const RebalanceRun& run) {
    const std::string_view before = assignorAt(lanes, run.fromMs - 1);
    const std::string_view after = assignorAt(lanes, run.toMs);
    if (before.empty() || before == after) {
        return {};
    }
    return fmt::format(" The assignor changed from {} to {}.", before, after);
}

// The topics that first had an owner in the run, if the group had others before.
std::string newTopicsSentence(const GroupLanes& lanes, const RebalanceRun& run) {
    std::map<std::string_view, std::int64_t> firstOwnedMs;
    for (const PartitionLane& lane : lanes.partitions) {
        const auto owned =
            std::ranges::find_if(lane.intervals, [](const auto& one) { return one.owner != MemberIndex::None; });
        if (owned != lane.intervals.end() && !lane.topic.empty()) {
            std::int64_t& firstMs = firstOwnedMs.try_emplace(lane.topic, kStillGoing).first->second;
            firstMs = std::min(firstMs, owned->span.fromMs);
        }
    }
    std::vector<std::string_view> topics;
    bool hadOthers = false;
    for (const auto& [topic, firstMs] : firstOwnedMs) {
        hadOthers = hadOthers || firstMs < run.fromMs;
        if (firstMs >= run.fromMs && firstMs <= run.toMs) {
            topics.push_back(topic);
        }
    }
    if (!hadOthers || topics.empty()) {
        return {};
    }
    if (topics.size() > kMaxNamedNewTopics) {
        return fmt::format(" The group now also reads {} more topics.", topics.size());
    }
    return fmt::format(" The group now also reads {}.", fmt::join(topics, ", "));
}

}  // namespace

std::string runSentences(const TimelineSnapshot& timeline, std::size_t position) {
    const auto runs = rebalanceRuns(timeline);
    const RebalanceRun& run = runs->list[position];
    std::string text = membershipSentence(timeline, run);
    if (const std::string host = sharedHostText(timeline, position); !host.empty()) {
        text += ' ' + host + '.';
    }
    text += assignorSentence(timeline.lanes, run);
    // Where members join, their first assignments may merely be the first that a source shows.
    const bool keepsMembers = run.joined.empty() && run.departures.empty();
    if ((keepsMembers || run.kind == EventKind::Deployment) && timeline.protocolType != "connect" &&
        !GroupTasks(timeline).hasTasks()) {
        text += newTopicsSentence(timeline.lanes, run);
    }
    return text;
}

}  // namespace brokerscope
