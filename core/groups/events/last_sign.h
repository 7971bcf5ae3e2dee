#pragma once

#include <cstdint>

namespace brokerscope {

// When a member is last known to have been reading. Times are ms; -1 is unknown.
struct LastSign {
    std::int64_t timeMs = -1;      // since 1970
    std::int64_t intervalMs = -1;  // it had given a sign at least this often
    bool isLastRead = false;       // it stopped then, or within one commit interval if it died

    bool operator==(const LastSign&) const = default;
};

}  // namespace brokerscope
