#pragma once

#include "tests/unit/core/groups/group_story.h"

#include <algorithm>
#include <random>

namespace brokerscope::stories {

// Builds the timeline of a classic group whose members each own one partition of "orders", and commit with some
// jitter. Its size, its commit interval and the jitter vary with the seed. Times are ms after kStartMs.
class CommittingGroup {
public:
    static constexpr std::int64_t kStartMs = 1'800'000'000'000;

    explicit CommittingGroup(unsigned seed) : m_random(seed), m_intervalMs(between(1'000, 5'000)) {
        m_timeline.group = "g";
        m_timeline.type = GroupType::Classic;
        m_timeline.firstMs = kStartMs;
        StateInterval stable;
        stable.span.fromMs = kStartMs;
        stable.state = "Stable";
        m_timeline.lanes.states.push_back(stable);
        const auto members = static_cast<std::int32_t>(between(2, 12));
        for (std::int32_t member = 0; member < members; ++member) {
            MemberInterval interval;
            interval.span.fromMs = kStartMs;
            interval.assigned = orders({member});
            MemberLane lane;
            lane.clientId = "c-" + std::to_string(member);
            lane.memberId = lane.clientId + "-id";
            lane.intervals.push_back(interval);
            m_timeline.lanes.members.push_back(lane);
        }
    }

    std::int64_t between(std::int64_t min, std::int64_t max) {
        return min + static_cast<std::int64_t>(m_random() % static_cast<std::uint64_t>(max - min + 1));
    }
    std::int64_t intervalMs() const { return m_intervalMs; }
    std::size_t size() const { return m_timeline.lanes.members.size(); }
    TimelineSnapshot& draft() { return m_timeline; }

    void mark(std::int64_t timeMs, LaneMark::Kind kind, MemberIndex member = MemberIndex::None) {
        LaneMark& added = m_marks.emplace_back();
        added.timeMs = kStartMs + timeMs;
        added.kind = kind;
        added.member = member;
    }
    // Of the members from `first` on, or of `count` of them.
    void commit(std::int64_t fromMs, std::int64_t toMs, std::size_t first = 0, std::size_t count = SIZE_MAX) {
        for (std::size_t member = first; member < size() && member - first < count; ++member) {
            for (std::int64_t timeMs = fromMs + between(0, m_intervalMs); timeMs < toMs;
                 timeMs += m_intervalMs + between(0, m_intervalMs / 5)) {
                mark(timeMs, LaneMark::Kind::Committed, static_cast<MemberIndex>(member));
            }
        }
    }
    void timeOut(std::size_t member, std::int64_t silentSinceMs, std::int64_t removedMs) {
        m_timeline.lanes.members.change(member).intervals.back().span.toMs = kStartMs + removedMs;
        m_timeline.incidents.push_back({.timeMs = kStartMs + removedMs,
                                        .member = static_cast<MemberIndex>(member),
                                        .reason = GroupReason::SessionTimeout,
                                        .silentSinceMs = kStartMs + silentSinceMs,
                                        .partitions = 1});
    }

    // With the marks up to that time.
    SharedTimeline until(std::int64_t timeMs) {
        auto timeline = std::make_shared<TimelineSnapshot>(m_timeline);
        timeline->lastMs = kStartMs + timeMs;
        std::ranges::stable_sort(m_marks, {}, &LaneMark::timeMs);
        for (const LaneMark& one : m_marks) {
            if (one.timeMs <= timeline->lastMs) {
                timeline->lanes.marks.push_back(one);
            }
        }
        return timeline;
    }

private:
    std::mt19937 m_random;
    std::int64_t m_intervalMs;
    TimelineSnapshot m_timeline;
    std::vector<LaneMark> m_marks;
};

}  // namespace brokerscope::stories
