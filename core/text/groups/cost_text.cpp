#include "core/text/groups/cost_text.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/unread_partitions.h"
#include "core/text/groups/group_labels.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <array>

namespace brokerscope {
namespace {

constexpr std::int64_t kWholeSecondMs = 1'000;

std::string marked(const Figure& figure, const std::string& number) {
    switch (figure.bound) {
        case Figure::Bound::About:
            return number;
        case Figure::Bound::AtLeast:
            return "≥ " + number;
        case Figure::Bound::AtMost:
            return "≤ " + number;
        case Figure::Bound::Unknown:
            break;
    }
    return {};
}

std::string groupedDigits(std::int64_t number) {
    return fmt::format("{}", fmt::group_digits(number));
}

// In whole seconds below two minutes, so that a column can be compared at a glance.
std::string pauseDuration(std::int64_t ms) {
    constexpr std::int64_t kMinuteMs = 60'000;
    if (ms >= kMinuteMs - kWholeSecondMs / 2 && ms < 2 * kMinuteMs) {
        return fmt::format("{} s", (ms + kWholeSecondMs / 2) / kWholeSecondMs);
    }
    return roundedDuration(ms);
}

std::string_view kindNoun(EventKind kind) {
    constexpr auto kNouns = std::to_array<std::string_view>(
        {"start", "deployment", "scaling", "restart", "crash loop", "outage", "reset", "rebalance", "event"});
    return kNouns.at(static_cast<std::size_t>(kind));
}

bool isSurelyLess(const Figure& one, const Figure& other) {
    return one.isKnown() && other.isKnown() && one.bound != Figure::Bound::AtLeast &&
           other.bound != Figure::Bound::AtMost && one.value < other.value;
}

// A ratio needs two figures that are no bounds. Empty: the bounds leave open which cost more.
std::string comparisonWith(const InvestigationEvent& event, const ComparedEvent& other, std::string_view remark,
                           const EventTextOptions& options) {
    constexpr double kMinDistinctRatio = 1.25;
    const auto dayOf = [&options](std::int64_t timeMs) {
        const std::string text = dateTimeText(timeMs, options);
        return text.substr(0, text.find(' '));
    };
    const std::string day = dayOf(other.fromMs) == dayOf(event.fromMs) ? "" : dayOf(other.fromMs) + ' ';
    const std::string name =
        fmt::format("{} of {}{}{}", kindNoun(event.kind), day, secondsText(other.fromMs, options), remark);
    const Figure& own = event.cost.partitionMs;
    if (own.bound != Figure::Bound::About || other.partitionMs.bound != Figure::Bound::About ||
        std::min(own.value, other.partitionMs.value) < kWholeSecondMs) {
        if (!isSurelyLess(own, other.partitionMs) && !isSurelyLess(other.partitionMs, own)) {
            return {};
        }
        return fmt::format("The {}{} had a total pause of {}.", name, remark.empty() ? "" : ",",
                           pauseLabel(other.partitionMs));
    }
    const double ratio = static_cast<double>(own.value) / static_cast<double>(other.partitionMs.value);
    if (ratio >= kMinDistinctRatio) {
        return fmt::format("It cost {:.1f} times as much as the {}.", ratio, name);
    }
    if (1 / ratio >= kMinDistinctRatio) {
        return fmt::format("The {}{} cost {:.1f} times as much.", name, remark.empty() ? "" : ",", 1 / ratio);
    }
    return fmt::format("It cost about as much as the {}.", name);
}

}  // namespace

std::string allLabel(std::size_t count, std::string_view noun) {
    return count == 2 ? fmt::format("Both {}s", noun) : "All " + counted(count, noun);
}

std::string pauseLabel(const Figure& ms) {
    return marked(ms, ms.value == 0 ? "0 s" : pauseDuration(ms.value));
}

std::string countFigureLabel(const Figure& count) {
    return marked(count, groupedDigits(count.value));
}

bool isFree(const UnreadCost& cost) {
    return cost.partitions.bound == Figure::Bound::About && cost.partitions.value == 0;
}

std::string pauseHeadline(const TimelineSnapshot& timeline, const UnreadCost& cost, std::size_t peak) {
    if (!cost.longestMs.isKnown() || cost.longestMs.value == 0) {
        return {};
    }
    const auto count = static_cast<std::size_t>(cost.partitions.value);
    const std::string_view noun = timeline.protocolType == "connect" ? "task" : GroupTasks(timeline).noun();
    std::string subject = counted(count, noun);
    if (cost.partitions.bound == Figure::Bound::AtMost) {
        subject = "Up to " + subject;
    } else if (count > 1 && count == unreadPartitions(timeline)->partitionCount() &&
               cost.partitions.bound == Figure::Bound::About) {
        subject = allLabel(count, noun);
    }
    std::string_view bound = count > 1 ? "up to " : "";
    if (cost.longestMs.bound != Figure::Bound::About) {
        bound = cost.longestMs.bound == Figure::Bound::AtLeast ? "at least " : "at most ";
    }
    const bool isInTurn = peak > 0 && 2 * peak <= count && cost.partitionMs.bound == Figure::Bound::About;
    const std::string atOnce = isInTurn ? fmt::format(" at most {} at once,", peak) : "";
    // A lower bound would read as if it held for each of them.
    if (cost.longestMs.bound == Figure::Bound::AtLeast && count > 1 &&
        cost.partitionMs.value / cost.partitions.value < cost.longestMs.value / 2) {
        return fmt::format("{} paused, the longest for {}{}", subject, bound, pauseDuration(cost.longestMs.value));
    }
    return fmt::format("{} paused,{} for {}{}", subject, atOnce, bound, pauseDuration(cost.longestMs.value));
}

std::string costLine(const InvestigationEvent& event) {
    std::string total = pauseLabel(event.cost.partitionMs);
    if (total.empty() && event.rebalances > 0) {
        total = "unknown";
    }
    const std::string peak = countFigureLabel(event.peakLag);
    if (total.empty()) {
        return peak.empty() ? "" : fmt::format("Peak lag {}.", peak);
    }
    return fmt::format("Total pause {}{}.", total, peak.empty() ? "" : ", peak lag " + peak);
}

std::string comparisonText(const InvestigationEvent& event, const EventTextOptions& options) {
    if (!event.previous || isFree(event.cost)) {
        return {};
    }
    std::vector<std::string> sentences{comparisonWith(event, *event.previous, {}, options)};
    if (event.lastHarmless) {
        sentences.push_back(comparisonWith(event, *event.lastHarmless, ", the last harmless one", options));
    }
    std::erase(sentences, std::string());
    return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace brokerscope
