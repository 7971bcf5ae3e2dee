#include "core/workbench/groups/detail/watch_with_files.h"

#include <algorithm>
#include <utility>

namespace brokerscope {

void WatchWithFiles::add(std::vector<GroupEvent> events, bool isCatchingUp, const KeptGroups::Take& take,
                         const CancelToken& cancel) {
    constexpr std::size_t kMaxHeld = 500'000;
    if (m_paths.empty()) {
        take({{}, std::move(events)});
        return;
    }
    std::ranges::move(events, std::back_inserter(m_held));
    if (isCatchingUp && m_held.size() < kMaxHeld) {
        take({});
    } else {
        m_files.read(std::exchange(m_paths, {}), std::exchange(m_held, {}), take, cancel);
    }
}

}  // namespace brokerscope
