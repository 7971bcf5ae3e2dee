#pragma once

#include "app/cli/support/command_context.h"
#include "core/groups/timeline_set.h"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace brokerscope {

struct WatchPrinting {
    bool isJson = false;
    std::set<EventSource> sources;  // whose events are used; Metadata always is
    std::size_t groupWidth = 0;     // 0: one group is watched, so that its name is left out of lines
    bool hasFirstDate = false;      // later ones are always printed
};

// Timelines of the groups that events speak of, and what they conclude printed a line each. Not thread safe.
class WatchedGroups {
public:
    WatchedGroups(const CommandContext& context, WatchPrinting printing)
        : m_context(context), m_printing(std::move(printing)) {}

    // On stderr: with which errors members were refused, each once a group.
    void take(const std::vector<GroupEvent>& events);
    // It is so late now (ms since 1970), and nothing else came.
    void advance(std::int64_t nowMs);
    // Nothing more comes. On stderr: whether there were too many groups.
    void finish();
    // Prints what was concluded since the last call, by time; what stands there is seen at once.
    void print();
    // The report of each group, by name.
    void printReports() const;

    // Whether a rebalance goes on, for each group that has had one.
    const std::map<std::string, bool>& busy() const { return m_busy; }
    // "orders: consumer, Stable, 2 members: c-1 c-2"; empty: its state, or without `isEnough` its members, are not told
    // yet.
    std::string sightOf(const std::string& group, bool isEnough) const;
    std::size_t groupCount() const { return m_timelines.timelines().size(); }
    bool hasSeen(const std::string& group) const { return m_timelines.timelines().contains(group); }

    // Neither a state of it is known, nor a time at which it could not be seen.
    bool isAbsent(const std::string& group) const;

private:
    void tellRefusal(const GroupEvent& event);

    const CommandContext& m_context;
    WatchPrinting m_printing;
    TimelineSet m_timelines;
    std::map<std::string, bool> m_busy;
    std::set<std::pair<std::string, std::int16_t>> m_refusals;  // group and error code
    std::string m_date;                                         // of the last line of text
};

}  // namespace brokerscope
