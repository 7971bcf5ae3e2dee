#pragma once

#include "app/cli/support/command_context.h"
#include "core/investigation/investigation_snapshot.h"
#include "core/workbench/groups/group_watch.h"

#include <map>
#include <set>
#include <string>
#include <utility>

namespace brokerscope {

struct WatchPrinting {
    bool isJson = false;
    std::size_t groupWidth = 0;  // 0: one group is watched, so that its name is left out of lines
    bool hasFirstDate = false;   // later ones are always printed
    bool isMarkdown = false;     // only the summary of each report is printed
};

// Prints the snapshots of an investigation: a line for each conclusion, and on stderr what was not seen. Not thread
// safe.
class WatchedGroups {
public:
    WatchedGroups(const CommandContext& context, WatchPrinting printing) : m_context(context), m_printing(printing) {}

    void print(const InvestigationSnapshot& snapshot);
    // After print(), of a live cluster: the state of the named groups once it is known, and how often groups are
    // polled. `isLate`: what is not known by now is reported as missing, with the nearest name of `listGroups`.
    void printLiveStatus(const GroupPollOptions& poll, bool isLate,
                         const std::function<std::vector<std::string>()>& listGroups);
    // The report of each group, by name.
    void printReports() const;

    bool hasSeen(const std::string& group) const { return m_timelines.contains(group); }

private:
    void printEvents(const std::vector<TimelineEvent>& events);
    void printOnce(const std::string& notice);

    const CommandContext& m_context;
    WatchPrinting m_printing;
    std::map<std::string, SharedTimeline> m_timelines;
    std::shared_ptr<const GroupSettings> m_settings;
    std::shared_ptr<const std::map<std::string, LagHistory>> m_lags;  // null: none
    std::shared_ptr<const InvestigationEvents> m_events;
    std::set<std::string> m_printedNotices;
    std::set<std::string> m_introduced;  // groups whose state was printed
    std::int64_t m_printedIntervalMs = 0;
    bool m_hasPrintedLogs = false;
    std::string m_date;  // of the last line of text
};

}  // namespace brokerscope
