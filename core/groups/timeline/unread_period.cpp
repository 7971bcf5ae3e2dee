#include "core/groups/timeline/unread_period.h"

#include <algorithm>

namespace brokerscope {
namespace {

// A stop is harmless, and must not hide the long rebalance that ended with it.
bool isStopAfterStall(const UnreadPeriod& before, const UnreadPeriod& after) {
    return after.cause == UnreadCause::NoMembers && before.cause < UnreadCause::Absence &&
           before.toMs == after.fromMs && before.toMs - before.fromMs >= kMinHarmfulPauseMs;
}

}  // namespace

std::vector<UnreadPeriod> joinedPeriods(std::vector<UnreadPeriod> periods) {
    std::ranges::stable_sort(periods, {}, &UnreadPeriod::fromMs);
    std::vector<UnreadPeriod> joined;
    for (const UnreadPeriod& period : periods) {
        if (joined.empty() || joined.back().toMs < period.fromMs || isStopAfterStall(joined.back(), period)) {
            joined.push_back(period);
            continue;
        }
        UnreadPeriod& whole = joined.back();
        // The last sign of life settles when a silence began, whenever a poll noticed its effects.
        if (whole.cause != UnreadCause::Silence || whole.fromMs == period.fromMs) {
            whole.earliestMs = std::min(whole.earliestMs, period.earliestMs);
        }
        whole.toMs = std::max(whole.toMs, period.toMs);
        whole.sureFromMs = std::min(whole.sureFromMs, period.sureFromMs);
        whole.sureToMs = std::max(whole.sureToMs, period.sureToMs);
        whole.isHarmful = whole.isHarmful || period.isHarmful;
        if (period.cause > whole.cause) {
            whole.cause = period.cause;
            whole.member = period.member;
        }
    }
    return joined;
}

}  // namespace brokerscope
