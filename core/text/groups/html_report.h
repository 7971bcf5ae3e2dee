#pragma once

#include "core/base/bytes.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/events/investigation_event.h"

#include <map>
#include <string>
#include <vector>

namespace brokerscope {

struct HtmlReport {
    std::string source;                               // "orders.pcapng", "staging"
    std::vector<Finding> findings;                    // all are shown, in this order
    std::vector<SharedTimeline> timelines;            // null ones are skipped
    std::vector<std::string> notices = {};            // what was not seen or read
    std::map<std::string, ByteBuffer> pictures = {};  // PNG with times in UTC, by group
    std::map<std::string, LagHistory> lags = {};
    std::vector<LaneSpan> brokersKnown = {};  // when a missing broker would have been noticed
    InvestigationEvents events = {};
};

// One self-contained page without scripts; every text of the report stays text, and times are in UTC. A finding is an
// element with data-code="CODE", and its advice one with class="advice". It begins with a summary of the events.
// Several groups also get one time axis. Groups with findings come first, and quiet ones are only named. The page says
// how many groups, rebalances and details exceed its limits (docs/reference/limits.md).
std::string htmlReport(const HtmlReport& report);

}  // namespace brokerscope
