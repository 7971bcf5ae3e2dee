#include "core/text/groups/group_situation.h"

#include "core/groups/timeline/connect_delay.h"
#include "core/groups/timeline/group_moment.h"
#include "core/groups/timeline/member_names.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxNamedInSituation = 10;
constexpr std::size_t kClockWithoutMs = 8;

std::string listedNames(std::vector<std::string> names) {
    const std::size_t more = names.size() - std::min(names.size(), kMaxNamedInSituation);
    names.resize(names.size() - more);
    return fmt::format("{}{}", fmt::join(names, ", "), more > 0 ? fmt::format(" and {} more", more) : "");
}

std::vector<std::string> classicMembers(const TimelineSnapshot& timeline) {
    std::vector<std::string> names;
    for (const MemberAt& at : membersAt(timeline, timeline.lastMs)) {
        const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(at.member)];
        if (isStillClassic(timeline, lane)) {
            names.push_back(shortMemberName(timeline.lanes, at.member));
        }
    }
    std::ranges::sort(names);
    return names;
}

// "1_3 on a (1,700 of 15,291)"
std::vector<std::string> warmingTasks(const TimelineSnapshot& timeline) {
    std::vector<std::string> tasks;
    for (const PartitionLane& lane : timeline.lanes.partitions) {
        if (lane.role != TaskRole::Warmup) {
            continue;
        }
        for (const OwnershipInterval& held : lane.intervals) {
            if (held.span.toMs <= timeline.lastMs || held.owner == MemberIndex::None) {
                continue;
            }
            const TaskId task{lane.topic, lane.partition};
            const std::string progress =
                progressText(progressOf(timeline.lanes.members[static_cast<std::size_t>(held.owner)], task));
            tasks.push_back(fmt::format("{} on {}{}", task.toString(), shortMemberName(timeline.lanes, held.owner),
                                        progress.empty() ? "" : " (" + progress + ')'));
        }
    }
    return tasks;
}

}  // namespace

bool isStillClassic(const TimelineSnapshot& timeline, const MemberLane& member) {
    return timeline.type == GroupType::Consumer && member.isClassic == true;
}

std::vector<std::string> groupSituation(const TimelineSnapshot& timeline, const EventTextOptions& options) {
    std::vector<std::string> lines;
    if (const std::vector<std::string> classic = classicMembers(timeline); !classic.empty()) {
        lines.push_back(fmt::format("Migration: {} of {} still classic: {}.", classic.size(),
                                    membersAt(timeline, timeline.lastMs).size(), listedNames(classic)));
    }
    if (const std::int64_t dueMs = nextProbeMs(timeline); dueMs >= 0) {
        lines.push_back(
            fmt::format("Waits for warm-ups; next probe at {}. A task moves once its new instance has caught up.",
                        clockText(dueMs, options).substr(0, kClockWithoutMs)));
    }
    if (const auto delay = ongoingConnectDelay(timeline)) {
        lines.push_back(delay->ongoingText(clockText(delay->dueMs, options).substr(0, kClockWithoutMs)) +
                        ". Connect waits for the lost worker to return (scheduled.rebalance.max.delay.ms).");
    }
    if (const std::vector<std::string> warming = warmingTasks(timeline); !warming.empty()) {
        lines.push_back(fmt::format("Waits for warm-ups: {}. A task moves once its new instance has caught up.",
                                    listedNames(warming)));
    }
    if (const std::string problem = taskProblem(timeline); !problem.empty()) {
        lines.push_back(problem + ". Its partitions are shown instead.");
    }
    return lines;
}

}  // namespace brokerscope
