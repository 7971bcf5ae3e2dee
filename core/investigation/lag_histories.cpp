#include "core/investigation/lag_histories.h"

#include "core/groups/lag/lag_episodes.h"

namespace brokerscope {
namespace {

// After a gap, a verdict may take several readings.
constexpr std::int64_t kMaxUndecidedAfterGapMs = 60'000;

// Whether partitions could not be read, now or a moment ago.
bool isInOrAfterGap(const LagHistory& history, const GroupLag& lag) {
    for (std::size_t at = history.size(); at-- > 0;) {
        if (!history[at].problem.empty()) {
            return true;
        }
        if (lag.timeMs - history[at].timeMs >= kMaxUndecidedAfterGapMs) {
            break;
        }
    }
    return !lag.problem.empty();
}

// `lag` follows the history.
std::shared_ptr<const GroupLag> readingBeforeGap(const LagHistory& history, const GroupLag& lag) {
    const GroupLag& previous = history.back();
    if (lag.status == nullptr && lag.problem.empty()) {
        return previous.beforeGap;
    }
    std::shared_ptr<const GroupLag> last = previous.beforeGap;
    if (last == nullptr && previous.status != nullptr && !lag.problem.empty()) {
        last = std::make_shared<const GroupLag>(previous);
    }
    if (last == nullptr || lag.status == nullptr) {
        return last;
    }
    if (lag.status->worst != LagState::Unknown) {
        return nullptr;
    }
    const bool hasOpenProblem =
        isLagProblem(last->status->worst) && std::ranges::any_of(episodesOf(lag), &LagEpisode::isOpen);
    // The connection may break between the commits and the log ends.
    const bool hasJustFailed =
        !lag.problem.empty() && last->problem.empty() && lag.timeMs - last->timeMs < kMaxUndecidedAfterGapMs;
    return hasJustFailed || (hasOpenProblem && isInOrAfterGap(history, lag)) ? last : nullptr;
}

}  // namespace

void addLag(std::map<std::string, LagHistory>& histories, const GroupLag& lag) {
    constexpr std::size_t kMaxLags = 20'000;
    constexpr std::size_t kDroppedAtOnce = 1'000;
    LagHistory& history = histories[lag.group];
    std::shared_ptr<const GroupLag> beforeGap;
    if (!history.empty()) {
        beforeGap = readingBeforeGap(history, lag);
        if (history.back().partitions != nullptr) {
            history.changeBack().setPartial(history.back().isPartial());
        }
        history.changeBack().partitions = nullptr;
        history.changeBack().status = nullptr;
        history.changeBack().episodes = nullptr;
        history.changeBack().beforeGap = nullptr;
        history.changeBack().oddRecords = nullptr;
    }
    history.push_back(lag);
    history.changeBack().beforeGap = std::move(beforeGap);
    if (history.size() > kMaxLags + kDroppedAtOnce) {
        history.eraseFront(kDroppedAtOnce);
    }
}

std::vector<GroupLag> addPastLags(LagHistory& history, std::vector<GroupLag> past) {
    std::erase_if(past,
                  [&history](const GroupLag& lag) { return history.empty() || lag.timeMs >= history.front().timeMs; });
    if (!past.empty()) {
        if (const GroupLag& measured = history.front(); measured.lag >= 0) {
            past.push_back({measured.group, measured.timeMs - 1, measured.lag, {}, {}, {}, true});  // joins the two
        }
        for (GroupLag& lag : past) {
            lag.setPartial(!history.back().problem.empty());
        }
        LagHistory longer;
        std::ranges::for_each(past, [&longer](const GroupLag& lag) { longer.push_back(lag); });
        std::ranges::for_each(history, [&longer](const GroupLag& lag) { longer.push_back(lag); });
        history = std::move(longer);
    }
    return past;
}

}  // namespace brokerscope
