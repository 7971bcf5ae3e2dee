#include "app/cli/groups/watched_groups.h"

#include "app/cli/groups/lag_output.h"
#include "app/cli/output/log_reports.h"
#include "app/cli/support/not_found.h"
#include "core/base/strings/counted.h"
#include "core/groups/timeline/member_names.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/event_sentences.h"
#include "core/text/groups/event_summary.h"
#include "core/text/groups/group_event_json.h"
#include "core/text/groups/group_event_text.h"
#include "core/text/groups/group_report.h"
#include "core/text/groups/group_report_json.h"
#include "core/text/groups/member_json.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <map>
#include <ostream>

namespace brokerscope {
namespace {

// "orders: consumer, Stable, 2 members: c-1 c-2"; empty: its state, or without `isEnough` its members, are not known
// yet.
std::string sightOf(const TimelineSnapshot& timeline, bool isEnough) {
    constexpr std::size_t kMostNamed = 10;
    if (timeline.lanes.states.empty()) {
        return {};
    }
    const GroupLanes& lanes = timeline.lanes;
    const std::string& state = lanes.states.back().state;
    std::vector<std::string> members;
    for (std::size_t i = 0; i < lanes.members.size(); ++i) {
        const MemberLane& lane = lanes.members[i];
        if (!lane.intervals.empty() && lane.intervals.back().span.toMs == kStillGoing) {
            const bool isNamed = members.size() < kMostNamed;
            members.push_back(isNamed ? escapedName(shortMemberName(lanes, static_cast<MemberIndex>(i))) : "");
        }
    }
    const bool isTold = !state.empty() && (!members.empty() || state == "Empty");
    if (!isTold && !isEnough) {
        return {};
    }
    std::string text = fmt::format(
        "{}: {}, {}, {}", escapedName(timeline.group), groupTypeName(timeline.type),
        state.empty() ? "state unknown" : state,
        members.empty() && state != "Empty" && state != "Dead" ? "members unknown" : counted(members.size(), "member"));
    const std::size_t more = members.size() - std::min(members.size(), kMostNamed);
    members.resize(members.size() - more);
    text += members.empty() ? "" : fmt::format(": {}", fmt::join(members, " "));
    return text + (more > 0 ? fmt::format(" and {} more", more) : "");
}

std::string lagReport(const GroupLag& lag, GroupType type, bool hasColours) {
    if (lag.partitions == nullptr) {
        return "\nLag unknown: " + escapedName(lag.problem) + '\n';
    }
    if (lag.partitions->empty()) {
        return {};
    }
    return "\nLag at " + eventTime(lag.timeMs) + ", judged by the commits of this watch (--since adds earlier ones)\n" +
           lagTable(*lag.partitions, lag.status.get(), type == GroupType::Share, {}, hasColours) +
           (lag.problem.empty() ? "" : escapedName(lag.problem) + '\n');
}

}  // namespace

void WatchedGroups::print(const InvestigationSnapshot& snapshot) {
    if (!snapshot.files.logs.empty() && !std::exchange(m_hasPrintedLogs, true)) {
        printLogReports(m_context, snapshot.files.logs);
    }
    for (const SharedTimeline& timeline : snapshot.news.changed) {
        m_timelines[timeline->group] = timeline;
    }
    m_settings = snapshot.settings;
    m_lags = snapshot.lags;
    m_events = snapshot.events;
    for (const GroupEvent& event : snapshot.refusals) {
        const auto& refused = std::get<MemberRefused>(event.said);
        m_context.remark(fmt::format("bscope: group {}: {} was refused: {}", escapedName(event.group), refused.api,
                                     escapedName(refused.words)));
    }
    for (const std::string& limit : snapshot.isFinished ? snapshot.exceededLimits() : std::vector<std::string>()) {
        printOnce(limit);
    }
    printEvents(snapshot.news.concluded);
    for (const std::string& notice : snapshot.cluster.notices) {
        printOnce(notice);
    }
}

void WatchedGroups::printOnce(const std::string& notice) {
    if (m_printedNotices.insert(notice).second) {
        m_context.remark("bscope: " + notice);
    }
}

void WatchedGroups::printLiveStatus(const GroupPollOptions& poll, bool isLate,
                                    const std::function<std::vector<std::string>()>& listGroups) {
    // A stable group has no events for long.
    for (const std::string& group : poll.groups) {
        if (m_introduced.contains(group)) {
            continue;
        }
        const auto found = m_timelines.find(group);
        const bool isKnown = found != m_timelines.end();
        if (const std::string sight = isKnown ? sightOf(*found->second, isLate) : ""; !sight.empty()) {
            m_introduced.insert(group);
            m_context.remark("bscope: " + sight);
        } else if (isLate && (!isKnown || found->second->lanes.blind.empty())) {
            const std::string notice = fmt::format("group {} does not exist yet", escapedName(group));
            if (m_printedNotices.insert(notice).second) {
                m_context.remark("bscope: " + withSuggestion(notice, group, listGroups()));
            }
        }
    }
    // Again whenever it has doubled.
    const std::int64_t intervalMs = poll.backgroundMs(m_timelines.size());
    if (poll.isDescribing && intervalMs > std::max(poll.calmMs, 2 * m_printedIntervalMs)) {
        m_printedIntervalMs = intervalMs;
        m_context.remark(fmt::format("bscope: {} groups: stable ones are described every {} s. Name groups or set "
                                     "--pace to poll faster",
                                     m_timelines.size(), intervalMs / 1000));
    }
}

void WatchedGroups::printEvents(const std::vector<TimelineEvent>& concluded) {
    if (concluded.empty() || m_printing.isMarkdown) {
        return;
    }
    EventTextOptions text;
    text.groupWidth = m_printing.groupWidth;
    text.memberName = [this](const std::string& group, const std::string& memberId) {
        const GroupLanes& lanes = m_timelines.at(group)->lanes;
        const MemberIndex member = findMember(lanes, memberId);
        return member == MemberIndex::None ? memberId : shortMemberName(lanes, member);
    };
    text.topology = [this](const std::string& group) { return m_timelines.at(group)->topology; };
    std::string out;
    for (TimelineEvent event : concluded) {
        if (auto* finished = std::get_if<RebalanceFinished>(&event.fact)) {
            addUnreadTimes(*m_timelines.at(event.group), *finished);
        }
        if (m_printing.isJson) {
            appendEventJson(out, event);
        } else {
            constexpr std::size_t kDateLength = 10;
            const std::string date = eventTime(event.timeMs).substr(0, kDateLength);
            if (!date.empty() && (m_printing.hasFirstDate || !m_date.empty()) && date != m_date) {
                out += "-- " + date + " (UTC)\n";
            }
            m_date = date.empty() ? m_date : date;
            appendEventLine(out, event, text);
        }
        out += '\n';
    }
    m_context.streams.out << out << std::flush;
}

void WatchedGroups::printReports() const {
    std::string out;
    for (const auto& [group, timeline] : m_timelines) {
        const LagHistory lags = m_lags != nullptr && m_lags->contains(group) ? m_lags->at(group) : LagHistory();
        const GroupLag latest = lags.empty() ? GroupLag() : lags.back();
        const std::optional<MigrationCheck> migration = checkMigration(*timeline, m_settings.get());
        const ConcludedEvents events = m_events->concerning(group);
        if (m_printing.isMarkdown) {
            out += out.empty() ? "" : "\n";
            out += summaryMarkdown(groupEventSummary(*timeline, latest, events, {}));
        } else if (m_printing.isJson) {
            out += timelineJson(*timeline, events);
            if (migration) {
                out.insert(out.size() - 1, ",\"migration\":" + migrationJson(*migration));
            }
            if (!lags.empty()) {
                out.insert(out.size() - 1, ",\"lag\":" + lagJson(latest));
            }
            out += '\n';
        } else {
            out += '\n' + timelineReport(*timeline, events) +
                   (!lags.empty() ? lagReport(latest, timeline->type, m_context.colours()) : "");
            out += migration && migration->isPossible().has_value() && !timeline->lanes.members.empty()
                       ? '\n' + escapedName(migration->text()) + '\n'
                       : "";
        }
    }
    m_context.streams.out << out << std::flush;
}

}  // namespace brokerscope
