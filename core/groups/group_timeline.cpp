#include "core/groups/group_timeline.h"

#include "core/groups/events/undated_time.h"
#include "core/groups/folding/event_order.h"
#include "core/groups/folding/lane_writer.h"
#include "core/groups/folding/moment_end.h"
#include "core/groups/folding/rebalance_tracker.h"
#include "core/groups/folding/source_views.h"
#include "core/groups/folding/timeline_state.h"
#include "core/groups/folding/trigger_finder.h"
#include "core/groups/timeline/unread_period.h"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <iterator>
#include <map>
#include <utility>

namespace brokerscope {
namespace {

std::string clockWords(const EventOrder::Put& put, EventSource source) {
    if (isTextLog(source)) {
        return "these lines have no timestamps: events are in line order, times are unknown";
    }
    if (isUndated(put.timeMs)) {
        return "these records have no timestamps (magic 0): events are in offset order, times are unknown";
    }
    if (put.clockSetByMs != 0) {
        return fmt::format("the clock jumped by {} ms: later times continue from here", put.clockSetByMs);
    }
    if (*put.clockBehindMs == 0) {
        return "record timestamps are back in sync";
    }
    const std::string why =
        *put.clockBehindMs > 0
            ? fmt::format("the coordinator's clock or replication is {} ms behind", *put.clockBehindMs)
            : fmt::format("the coordinator's clock is at least {} ms ahead", -*put.clockBehindMs);
    return why + ": using the arrival time of records";
}

// It rises with every change but a mark.
std::uint64_t shapeRevision(const TimelineState& state) {
    const GroupLanes& lanes = state.lanes;
    return lanes.states.revision() + lanes.members.revision() + lanes.partitions.revision() + lanes.blind.revision() +
           state.rebalances.revision() + state.incidents.revision();
}

// Until then, a pause may become harmful as time passes, or as commits resume.
bool isLongAfterRebalance(const TimelineSnapshot& timeline) {
    return timeline.rebalances.empty() || timeline.rebalances.back().span.toMs < timeline.lastMs - kMinHarmfulPauseMs;
}

}  // namespace

// A moment is all that was said for one millisecond. Before some of them stands a mark up to which the fold can be
// taken back.
struct GroupTimeline::Fold {
    struct Checkpoint {
        std::int64_t timeMs = 0;  // of the first moment after it
        FoldJournal::Mark mark = 0;
    };
    // Marks are so far apart, but for the first moment of an append.
    static constexpr std::size_t kChangesBetween = 64;
    // How often a long batch drops what it needs no more.
    static constexpr std::size_t kMomentsBetween = 256;

    Fold(std::string group, const TimelineLimits& limits)
        : state(std::move(group), limits)
        , order(limits)
        , triggers(state)
        , tracker(state, triggers)
        , writer(state)
        , views(state, triggers, tracker)
        , end(state, triggers, tracker, writer) {}

    void append(std::span<const GroupEvent> events);
    void finish();
    void foldFrom(std::int64_t timeMs);
    void foldMoment(std::span<const GroupEvent> moment);
    void mark(std::int64_t timeMs, bool isForced);
    void settle(bool isInOrder = false);
    void bound();
    void publish();

    TimelineState state;
    EventOrder order;
    TriggerFinder triggers;
    RebalanceTracker tracker;
    LaneWriter writer;
    SourceViews views;
    MomentEnd end;
    std::deque<Checkpoint> checkpoints;
    TimelineStatus status;
    std::int64_t firstMs = 0;
    std::int64_t lastMs = 0;
    std::uint64_t revision = 0;
    SharedTimeline published;                                                  // what snapshot() gave last
    std::uint64_t publishedShape = 0;                                          // its shapeRevision()
    std::map<std::int64_t, std::pair<EventEvidence, std::string>> clockJumps;  // by moment, in words
    bool hasMoment = false;
    bool hasUndated = false;
    bool hasOnlyLogs = true;
    bool isFinished = false;
};

void GroupTimeline::Fold::mark(std::int64_t timeMs, bool isForced) {
    if (isForced || checkpoints.empty() || state.journal.mark() - checkpoints.back().mark >= kChangesBetween) {
        checkpoints.push_back({timeMs, state.journal.mark()});
    }
}

// Takes back what came at `timeMs` and later, and folds it again with what is new.
void GroupTimeline::Fold::foldFrom(std::int64_t timeMs) {
    const bool isLate = hasMoment && timeMs <= state.momentMs;
    while (isLate && !checkpoints.empty()) {
        const Checkpoint checkpoint = checkpoints.back();
        state.journal.rollBack(checkpoint.mark);
        checkpoints.pop_back();
        if (checkpoint.timeMs <= timeMs) {
            timeMs = checkpoint.timeMs;
            break;
        }
    }
    hasMoment = true;
    const auto& events = order.events();
    auto next = std::ranges::lower_bound(events, timeMs, {}, &GroupEvent::timeMs);
    std::size_t moments = 0;
    std::vector<GroupEvent> moment;
    while (next != events.end()) {
        const std::int64_t momentMs = next->timeMs;
        moment.clear();
        for (; next != events.end() && next->timeMs == momentMs; ++next) {
            moment.push_back(*next);
        }
        mark(momentMs, moments == 0 || next == events.end());
        foldMoment(moment);
        if (++moments % kMomentsBetween == 0) {
            settle();
            bound();
        }
    }
}

void GroupTimeline::Fold::foldMoment(std::span<const GroupEvent> said) {
    state.journal.add([this, before = state.momentMs] { state.momentMs = before; });
    state.momentMs = said.front().timeMs;
    state.touched.clear();
    state.touchedPartitions.clear();
    state.journal.keep(state.group);
    const auto jump = clockJumps.find(state.momentMs);
    if (jump != clockJumps.end()) {
        LaneMark mark;
        mark.kind = LaneMark::Kind::ClockJump;
        mark.words = jump->second.second;
        mark.evidence = jump->second.first;
        state.conclude(BlindPeriod{state.momentMs, state.momentMs, mark.words, true}, mark.evidence, Certainty::Blind);
        state.mark(std::move(mark));
    }
    for (const GroupEvent& event : said) {
        views.take(event);
    }
    end.conclude();
}

// Drops what can not be taken back any more. `isInOrder`: no event will come before the latest moment.
void GroupTimeline::Fold::settle(bool isInOrder) {
    while (checkpoints.size() > 1 && (isInOrder || order.isSettled(checkpoints[1].timeMs))) {
        checkpoints.pop_front();
        state.journal.forget(checkpoints.front().mark);
        order.settle(checkpoints.front().timeMs);
    }
    if (!checkpoints.empty()) {
        state.conclusions.settle(checkpoints.front().timeMs);
        clockJumps.erase(clockJumps.begin(), clockJumps.lower_bound(checkpoints.front().timeMs));
    }
}

void GroupTimeline::Fold::bound() {
    const std::int64_t settledMs = checkpoints.empty() ? lastMs : checkpoints.front().timeMs;
    if (state.intervals > state.limits.intervals) {
        status.thinnedIntervals += writer.thin(settledMs);
    }
    const auto isSettled = [settledMs](const auto& interval) { return interval.span.toMs < settledMs; };
    const auto drop = [](auto& list, auto upTo) { list.eraseFront(static_cast<std::size_t>(upTo - list.begin())); };
    auto& marks = state.lanes.marks;
    if (marks.size() > state.limits.marks) {
        const auto settled = std::ranges::lower_bound(marks, settledMs, {}, &LaneMark::timeMs);
        const auto excess = static_cast<std::ptrdiff_t>(
            std::min(marks.size(), marks.size() - state.limits.marks + state.limits.marks / 4));
        drop(marks, std::min(settled, marks.begin() + excess));
    }
    if (auto& incidents = state.incidents; incidents.size() > state.limits.rebalances) {
        drop(incidents, std::min(std::ranges::lower_bound(incidents, settledMs, {}, &GroupIncident::timeMs),
                                 incidents.begin() + std::ssize(incidents) / 4));
    }
    auto& states = state.lanes.states;
    if (states.size() > state.limits.intervals) {
        drop(states, std::find_if_not(states.begin(), states.begin() + static_cast<std::ptrdiff_t>(states.size() / 4),
                                      isSettled));
    }
    auto& rebalances = state.rebalances;
    while (rebalances.size() > state.limits.rebalances && rebalances.front().span.toMs < settledMs) {
        const auto count = static_cast<std::ptrdiff_t>(
            std::max<std::size_t>(rebalances.size() - state.limits.rebalances, rebalances.size() / 8));
        const auto stays = std::find_if_not(rebalances.begin(), rebalances.begin() + count, isSettled);
        status.droppedRebalances += static_cast<std::uint64_t>(stays - rebalances.begin());
        drop(rebalances, stays);
    }
}

void GroupTimeline::Fold::publish() {
    settle();
    bound();
    tracker.tellWaiting();
    status.stale = state.group.stale;
    status.contradictions = state.group.contradictions;
    status.limitMet = state.group.isLimited;
    ++revision;
}

void GroupTimeline::Fold::append(std::span<const GroupEvent> events) {
    if (isFinished) {
        return;
    }
    std::vector<const GroupEvent*> sorted;
    for (const GroupEvent& event : events) {
        if (event.group == state.id) {
            sorted.push_back(&event);
        }
    }
    std::ranges::stable_sort(sorted, {}, &GroupEvent::evidence);
    std::int64_t fromMs = INT64_MAX;
    order.beginBatch();
    for (const GroupEvent* event : sorted) {
        ++status.events;
        hasOnlyLogs = hasOnlyLogs && isTextLog(event->evidence.source);
        const EventOrder::Put put = order.put(*event);
        if (put.place == EventOrder::Place::Duplicate) {
            ++status.duplicates;
        } else if (put.place == EventOrder::Place::TooLate) {
            ++status.tooLate;
        } else {
            fromMs = std::min(fromMs, put.timeMs);
        }
        const bool beginsUndated = isUndated(put.timeMs) && !std::exchange(hasUndated, true);
        if (put.clockSetByMs != 0 || put.clockBehindMs || beginsUndated) {
            clockJumps[put.timeMs] = {event->evidence, clockWords(put, event->evidence.source)};
        }
    }
    order.endBatch();
    if (fromMs == INT64_MAX) {
        return;
    }
    foldFrom(fromMs);
    lastMs = std::max(lastMs, order.newestMs());
    firstMs = firstMs == 0 ? fromMs : std::min(firstMs, fromMs);
    publish();
}

void GroupTimeline::Fold::finish() {
    if (isFinished) {
        return;
    }
    isFinished = true;
    const std::int64_t endMs = lastMs + 1;
    const auto closeAll = [endMs](auto& list) {
        for (std::size_t i = 0; i < list.size(); ++i) {
            if (list[i].span.toMs == kStillGoing) {
                list.change(i).span.toMs = endMs;
            }
        }
    };
    const auto closeLanes = [endMs](auto& lanes) {
        for (std::size_t i = 0; i < lanes.size(); ++i) {
            for (std::size_t at = 0; at < lanes[i].intervals.size(); ++at) {
                if (lanes[i].intervals[at].span.toMs == kStillGoing) {
                    lanes.change(i).intervals[at].span.toMs = endMs;
                }
            }
        }
    };
    closeAll(state.lanes.states);
    closeAll(state.lanes.blind);
    closeLanes(state.lanes.members);
    closeLanes(state.lanes.partitions);
    ++revision;
}

// What a fold can be built from again.
struct GroupTimeline::Seed {
    static constexpr std::size_t kMaxEvents = 16;

    // False: there are too many.
    bool add(std::span<const GroupEvent> batch) {
        const auto isUnchanged = [](const GroupEvent& event) { return std::holds_alternative<Unchanged>(event.said); };
        for (const GroupEvent& event : batch) {
            if (!events.empty() && isUnchanged(event) && isUnchanged(events.back()) && event.group == group &&
                event.evidence.source == events.back().evidence.source && isBefore(events.back(), event)) {
                events.pop_back();
            }
            if (events.size() == kMaxEvents) {
                return false;
            }
            events.push_back(event);
        }
        return true;
    }

    std::string group;
    TimelineLimits limits;
    std::vector<GroupEvent> events = {};
    // The rest is valid while hibernating.
    TimelineStatus status = {};
    std::int64_t firstMs = 0;
    std::int64_t lastMs = 0;
    std::uint64_t revision = 0;
    bool isFinished = false;
};

GroupTimeline::GroupTimeline(std::string group, const TimelineLimits& limits)
    : m_fold(std::make_unique<Fold>(group, limits)), m_seed(std::make_unique<Seed>(Seed{std::move(group), limits})) {}
GroupTimeline::~GroupTimeline() = default;
GroupTimeline::GroupTimeline(GroupTimeline&&) noexcept = default;
GroupTimeline& GroupTimeline::operator=(GroupTimeline&&) noexcept = default;

void GroupTimeline::append(std::span<const GroupEvent> events) {
    if (m_final != nullptr) {
        return;
    }
    Fold& fold = awake();
    if (fold.isFinished) {
        return;
    }
    fold.append(events);
    const bool isRegular = fold.status.duplicates == 0 && fold.status.tooLate == 0 && fold.clockJumps.empty();
    if (m_seed != nullptr && !(isRegular && fold.state.rebalances.empty() && m_seed->add(events))) {
        m_seed = nullptr;
    }
}

void GroupTimeline::hibernate() {
    if (m_fold == nullptr) {
        return;
    }
    if (m_seed == nullptr && !m_fold->isFinished) {
        m_fold->settle(m_fold->hasOnlyLogs);
        return;
    }
    m_concluded = takeEvents();
    m_concluded.shrink_to_fit();
    if (m_seed == nullptr) {
        m_final = snapshot();
        m_fold = nullptr;
        return;
    }
    m_seed->events.shrink_to_fit();
    m_seed->status = m_fold->status;
    m_seed->firstMs = m_fold->firstMs;
    m_seed->lastMs = m_fold->lastMs;
    m_seed->revision = m_fold->revision;
    m_seed->isFinished = m_fold->isFinished;
    m_fold = nullptr;
}

GroupTimeline::Fold& GroupTimeline::awake() const {
    if (m_fold == nullptr) {
        m_fold = std::make_unique<Fold>(m_seed->group, m_seed->limits);
        m_fold->append(m_seed->events);
        m_fold->state.conclusions.take();
        m_fold->status = m_seed->status;
        m_fold->firstMs = m_seed->firstMs;
        m_fold->lastMs = m_seed->lastMs;
        if (m_seed->isFinished) {
            m_fold->finish();
        }
        m_fold->revision = m_seed->revision;
    }
    return *m_fold;
}

void GroupTimeline::advance(std::int64_t nowMs) {
    const auto advanceTo = [nowMs](auto& known) {
        if (!known.isFinished && known.firstMs != 0 && nowMs > known.lastMs) {
            known.lastMs = nowMs;
            ++known.revision;
        }
    };
    if (m_fold != nullptr) {
        advanceTo(*m_fold);
    } else if (isHibernating()) {
        advanceTo(*m_seed);
    }
}

void GroupTimeline::finish() {
    if (m_fold != nullptr) {
        m_fold->finish();
    } else if (isHibernating() && !std::exchange(m_seed->isFinished, true)) {
        ++m_seed->revision;
    }
}

const std::string& GroupTimeline::group() const {
    return m_final ? m_final->group : awake().state.id;
}
GroupType GroupTimeline::type() const {
    return m_final ? m_final->type : awake().state.group.type;
}
const GroupLanes& GroupTimeline::lanes() const {
    return m_final ? m_final->lanes : awake().state.lanes;
}
const RebalanceList& GroupTimeline::rebalances() const {
    static const RebalanceList s_none;
    if (m_final) {
        return m_final->rebalances;
    }
    return isHibernating() ? s_none : m_fold->state.rebalances;
}
const ViolationList& GroupTimeline::violations() const {
    return m_final ? m_final->violations : awake().state.violations;
}
const TimelineStatus& GroupTimeline::status() const {
    return m_final ? m_final->status : awake().status;
}
std::int64_t GroupTimeline::firstMs() const {
    return m_final ? m_final->firstMs : awake().firstMs;
}
std::int64_t GroupTimeline::lastMs() const {
    return m_final ? m_final->lastMs : awake().lastMs;
}
std::uint64_t GroupTimeline::revision() const {
    if (m_final) {
        return m_final->revision;
    }
    return isHibernating() ? m_seed->revision : m_fold->revision;
}

SharedTimeline GroupTimeline::snapshot() const {
    if (m_final) {
        return m_final;
    }
    Fold& fold = awake();
    if (fold.published == nullptr || fold.published->revision != fold.revision) {
        const TimelineState& state = fold.state;
        auto timeline = std::make_shared<TimelineSnapshot>(TimelineSnapshot{
            state.id, state.group.type, state.lanes, state.rebalances, state.violations, fold.status, fold.firstMs,
            fold.lastMs, fold.revision, state.group.now.topology, state.incidents, state.group.now.protocolType});
        const std::uint64_t shape = shapeRevision(state);
        if (std::exchange(fold.publishedShape, shape) == shape && fold.published != nullptr) {
            timeline->runs.shareWith(fold.published->runs);
            if (isLongAfterRebalance(*fold.published)) {
                timeline->unread.shareWith(fold.published->unread);
            }
        }
        fold.published = std::move(timeline);
    }
    return fold.published;
}

std::vector<TimelineEvent> GroupTimeline::takeEvents() {
    std::vector<TimelineEvent> events = std::exchange(m_concluded, {});
    if (m_fold != nullptr) {
        std::ranges::move(m_fold->state.conclusions.take(), std::back_inserter(events));
    }
    return events;
}

}  // namespace brokerscope
