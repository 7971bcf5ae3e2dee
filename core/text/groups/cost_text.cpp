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

// A ratio needs two figures that are no bounds.
std::string comparisonWith(const EventSentence& event, const ComparedEvent& other, std::string_view remark,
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
    if (!other.partitionMs.isKnown()) {
        return fmt::format("The cost of the {} is unknown.", name);
    }
    if (own.bound != Figure::Bound::About || other.partitionMs.bound != Figure::Bound::About ||
        std::min(own.value, other.partitionMs.value) < kWholeSecondMs) {
        return fmt::format("The {}{} cost {} partition-seconds.", name, remark.empty() ? "" : ",",
                           partitionSecondsLabel(other.partitionMs));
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

std::string partitionSecondsLabel(const Figure& partitionMs) {
    constexpr std::int64_t kMinWholeMs = 10'000;
    constexpr std::int64_t kTenthMs = 100;
    const std::int64_t unitMs = partitionMs.value < kMinWholeMs ? kTenthMs : kWholeSecondMs;
    // A bound stays one.
    std::int64_t roundingMs = unitMs / 2;
    if (partitionMs.bound != Figure::Bound::About) {
        roundingMs = partitionMs.bound == Figure::Bound::AtMost ? unitMs - 1 : 0;
    }
    const std::int64_t units = partitionMs.value / unitMs + (partitionMs.value % unitMs + roundingMs) / unitMs;
    if (unitMs == kWholeSecondMs || units == 0) {
        return marked(partitionMs, groupedDigits(units));
    }
    return marked(partitionMs, fmt::format("{:.1f}", static_cast<double>(units * unitMs) / kWholeSecondMs));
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
    return fmt::format("{} paused,{} for {}{}", subject, atOnce, bound, pauseDuration(cost.longestMs.value));
}

std::string costLine(const EventSentence& event) {
    const UnreadCost& cost = event.cost;
    std::vector<std::string> figures;
    if (cost.partitionMs.isKnown()) {
        figures.push_back(partitionSecondsLabel(cost.partitionMs) + " partition-seconds");
    } else if (event.rebalances > 0) {
        figures.emplace_back("pauses unknown");
    }
    if (cost.longestMs.isKnown() && !isFree(cost)) {
        figures.push_back("longest pause " + pauseLabel(cost.longestMs));
    }
    if (event.rebalances > 0) {
        figures.push_back(counted(event.rebalances, "rebalance"));
    }
    if (event.peakLag.isKnown()) {
        figures.push_back("peak lag " + countFigureLabel(event.peakLag));
    }
    return figures.empty() ? "" : fmt::format("Cost: {}.", fmt::join(figures, ", "));
}

std::string comparisonText(const EventSentence& event, const EventTextOptions& options) {
    if (!event.previous || isFree(event.cost)) {
        return {};
    }
    std::string text = comparisonWith(event, *event.previous, {}, options);
    if (event.lastHarmless) {
        text += ' ' + comparisonWith(event, *event.lastHarmless, ", the last without a warning", options);
    }
    return text;
}

}  // namespace brokerscope
