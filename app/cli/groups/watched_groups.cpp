#include "app/cli/groups/watched_groups.h"

#include "app/cli/support/counted.h"
#include "core/groups/member_names.h"
#include "core/text/assignment_text.h"
#include "core/text/group_event_json.h"
#include "core/text/group_event_text.h"
#include "core/text/group_report.h"
#include "core/text/group_report_json.h"
#include "core/topology/coordinator_errors.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <iterator>
#include <map>
#include <ostream>

namespace brokerscope {

void WatchedGroups::take(const std::vector<GroupEvent>& events) {
    const auto isWanted = [this](const GroupEvent& event) {
        return event.evidence.source == EventSource::Metadata || isTextLog(event.evidence.source) ||
               m_printing.sources.contains(event.evidence.source);
    };
    std::vector<GroupEvent> some;
    const bool areAllWanted = std::ranges::all_of(events, isWanted);
    if (!areAllWanted) {
        std::ranges::copy_if(events, std::back_inserter(some), isWanted);
    }
    const std::vector<GroupEvent>& wanted = areAllWanted ? events : some;
    m_timelines.append(wanted);
    for (const GroupEvent& event : wanted) {
        const auto timeline = m_timelines.timelines().find(event.group);
        if (timeline != m_timelines.timelines().end()) {
            const RebalanceList& rebalances = timeline->second.rebalances();
            if (!rebalances.empty()) {
                m_busy[event.group] = rebalances.back().span.toMs == kStillGoing;
            } else if (const auto busy = m_busy.find(event.group); busy != m_busy.end()) {
                busy->second = false;
            }
            tellRefusal(event);
        }
    }
}

// Who is never let in makes no event.
void WatchedGroups::tellRefusal(const GroupEvent& event) {
    const auto* refused = std::get_if<MemberRefused>(&event.said);
    if (refused != nullptr && !event.evidence.line && !isCoordinatorTrouble(refused->errorCode) &&
        m_refusals.emplace(event.group, refused->errorCode).second) {
        m_context.remark(fmt::format("bscope: group {}: {} was refused: {}", escapedName(event.group), refused->api,
                                     escapedName(refused->words)));
    }
}

bool WatchedGroups::isAbsent(const std::string& group) const {
    const auto found = m_timelines.timelines().find(group);
    return found == m_timelines.timelines().end() ||
           (found->second.lanes().states.empty() && found->second.lanes().blind.empty());
}

void WatchedGroups::advance(std::int64_t nowMs) {
    m_timelines.advance(nowMs);
}

void WatchedGroups::finish() {
    m_timelines.finish();
    if (m_timelines.leftOut() > 0) {
        m_context.remark(fmt::format("bscope: omitted {} of groups beyond the first {}",
                                     counted(m_timelines.leftOut(), "event", "events"), TimelineSet::kMost));
    }
}

void WatchedGroups::print() {
    const std::vector<TimelineEvent> concluded = m_timelines.takeEvents();
    if (concluded.empty()) {
        return;
    }
    EventTextOptions text;
    text.groupWidth = m_printing.groupWidth;
    // Once for each batch of lines: a name costs a pass over the group's members.
    std::map<std::pair<std::string, std::string>, std::string> names;
    text.memberName = [&](const std::string& group, const std::string& memberId) {
        const auto [entry, isNew] = names.try_emplace({group, memberId}, memberId);
        if (isNew) {
            const GroupLanes& lanes = m_timelines.timelines().at(group).lanes();
            const MemberIndex member = findMember(lanes, memberId);
            entry->second = member == MemberIndex::None ? memberId : shortMemberName(lanes, member);
        }
        return entry->second;
    };
    std::string out;
    for (const TimelineEvent& event : concluded) {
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

std::string WatchedGroups::sightOf(const std::string& group, bool isEnough) const {
    constexpr std::size_t kMostNamed = 10;
    const auto found = m_timelines.timelines().find(group);
    if (found == m_timelines.timelines().end() || found->second.lanes().states.empty()) {
        return {};
    }
    const GroupLanes& lanes = found->second.lanes();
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
    std::string text =
        fmt::format("{}: {}, {}, {}", escapedName(group), groupTypeName(found->second.type()),
                    state.empty() ? "state unknown" : state, counted(members.size(), "member", "members"));
    const std::size_t more = members.size() - std::min(members.size(), kMostNamed);
    members.resize(members.size() - more);
    text += members.empty() ? "" : fmt::format(": {}", fmt::join(members, " "));
    return text + (more > 0 ? fmt::format(" and {} more", more) : "");
}

void WatchedGroups::printReports() const {
    std::string out;
    for (const auto& [group, timeline] : m_timelines.timelines()) {
        if (m_printing.isJson) {
            out += timelineJson(*timeline.snapshot()) + '\n';
        } else {
            out += '\n' + timelineReport(*timeline.snapshot());
        }
    }
    m_context.streams.out << out << std::flush;
}

}  // namespace brokerscope
