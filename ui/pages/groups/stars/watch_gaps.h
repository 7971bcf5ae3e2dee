#pragma once

#include "core/investigation/group_assessment.h"

#include <QString>

#include <functional>
#include <map>
#include <optional>
#include <span>

namespace brokerscope {

// A group that was watched and no longer can be.
struct WatchGap {
    std::string group;
    std::string reason;
};

// Decides when it is worth a notification that groups can no longer be watched: once for each outage. Times are in ms.
class WatchGaps {
public:
    // A gap must last for so long, and so must its end. A change of coordinator is over sooner.
    static constexpr std::int64_t kLastingMs = 30'000;

    // Returns the `wanted` groups for one notification; mostly none. `failure`: why the whole cluster cannot be
    // watched; empty: it can.
    std::vector<WatchGap> update(std::span<const GroupHealth> groups, const std::string& failure,
                                 const std::function<bool(const std::string&)>& wanted, std::int64_t nowMs);
    void interrupt();  // by a pause: each change must last anew

private:
    struct State {
        bool isInGap = false;  // as last reported
        std::optional<std::int64_t> differsSinceMs = {};
    };

    std::map<std::string, State> m_states;  // of the groups that were watched
};

// "billing can no longer be watched: NOT_COORDINATOR". Plain text. `gaps` is not empty.
QString watchGapsText(std::span<const WatchGap> gaps);

}  // namespace brokerscope
