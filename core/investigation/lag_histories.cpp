#include "core/investigation/lag_histories.h"

namespace brokerscope {

void addLag(std::map<std::string, LagHistory>& histories, const GroupLag& lag) {
    constexpr std::size_t kMaxLags = 20'000;
    constexpr std::size_t kDroppedAtOnce = 1'000;
    LagHistory& history = histories[lag.group];
    if (!history.empty()) {
        if (history.back().partitions != nullptr) {
            history.changeBack().setPartial(history.back().isPartial());
        }
        history.changeBack().partitions = nullptr;
        history.changeBack().status = nullptr;
        history.changeBack().episodes = nullptr;
    }
    history.push_back(lag);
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
