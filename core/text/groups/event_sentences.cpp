#include "core/text/groups/event_sentences.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/timeline/unread_partitions.h"
#include "core/text/groups/cost_text.h"
#include "core/text/groups/run_sentences.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <ranges>

namespace brokerscope {
namespace {

// A session runs from the last heartbeat, which may follow the last commit.
constexpr std::int64_t kExpiryToleranceMs = 10'000;
constexpr std::size_t kMaxDescribedRuns = 3;

// Empty: the timeline has changed, and no longer has a run with that start.
std::string sentencesOfRunAt(const TimelineSnapshot& timeline, std::int64_t fromMs) {
    const auto runs = rebalanceRuns(timeline);
    for (std::size_t at = runs->positionAt(fromMs); at < runs->list.size(); ++at) {
        if (runs->list[at].fromMs == fromMs) {
            return runSentences(timeline, at);
        }
    }
    return {};
}

}  // namespace

std::string eventMessage(const InvestigationEvent& event, const TimelineSnapshot* timeline) {
    if (timeline == nullptr || event.runStartsMs.empty()) {
        return event.message.empty() ? event.title() + '.' : event.message;
    }
    std::vector<std::string> sentences{event.message};
    // The conclusion about a loop has counted its members.
    if (event.kind != EventKind::CrashLoop || event.message.empty()) {
        for (const std::int64_t fromMs : event.runStartsMs | std::views::take(kMaxDescribedRuns)) {
            sentences.push_back(sentencesOfRunAt(*timeline, fromMs));
        }
        if (event.runStartsMs.size() > kMaxDescribedRuns) {
            sentences.push_back(fmt::format("In all there were {} rebalances.", event.rebalances));
        }
    }
    if (sentences.size() > 1 && sentences[1].contains(event.message)) {
        sentences.front().clear();
    }
    // What the lag adds to an outage or a deployment comes after their own sentences.
    if (event.condition.empty() && (event.kind == EventKind::Outage || event.kind == EventKind::Deployment)) {
        std::ranges::rotate(sentences, sentences.begin() + 1);
    }
    const std::size_t peak = unreadPartitions(*timeline)->peakWithin(event.fromMs, event.toMs);
    // Connect's sentences say what had no worker.
    if (const std::string pause = pauseHeadline(*timeline, event.cost, peak);
        !pause.empty() && timeline->protocolType != "connect") {
        sentences.push_back(pause + '.');
    }
    std::erase(sentences, std::string());
    return fmt::format("{}", fmt::join(sentences, " "));
}

ConcludedEvents withWholeMessages(ConcludedEvents events, const TimelineSnapshot& timeline) {
    for (InvestigationEvent& event : events) {
        event.message = eventMessage(event, &timeline);
        event.runStartsMs.clear();
    }
    return events;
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
