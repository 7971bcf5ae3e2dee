#include "core/groups/folding/reset_recording.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// A request and the record that it caused are one commit.
constexpr std::int64_t kMaxCommitRecordDelayMs = 2000;

using MovedOffsets = std::vector<std::pair<OffsetsCommitted::Position, std::int64_t>>;

void addMoves(CommitRounds::Moves& moves, const MovedOffsets& offsets) {
    for (const auto& [position, before] : offsets) {
        if (moves.partitions.empty()) {
            moves.first =
                fmt::format("{}-{} from {} to {}", position.topic, position.partition, before, position.offset);
        }
        moves.partitions.push_back({position.topic, {}, TaskRole::Active, {position.partition}, {}});
    }
    moves.partitions = normalized(std::move(moves.partitions));
}

std::string movesText(const CommitRounds::Moves& moves) {
    const std::size_t count = partitionCount(moves.partitions);
    return count > 1 ? fmt::format("{} and {} more", moves.first, count - 1) : moves.first;
}

void recordBackwardCommit(TimelineState& state, const GroupEvent& event, const OffsetsCommitted& commit,
                          MemberIndex member) {
    CommitRounds::Moves moves;
    addMoves(moves, commit.backward);
    const std::string details = movesText(moves);
    if (const IncidentList& seen = state.incidents; !seen.empty() && seen.back().details == details &&
                                                    state.momentMs - seen.back().timeMs < kMaxCommitRecordDelayMs &&
                                                    seen.back().evidence.front().source != event.evidence.source) {
        return;
    }
    state.mark({0, LaneMark::Kind::BackwardCommit, member, 0, -1, details, event.evidence});
    state.journal.push(state.incidents,
                       {GroupIncident::Kind::BackwardCommit, state.momentMs, member, {event.evidence}, details});
}

// A coordinator accepts a request without a member only from a group that has none.
bool isKnownToLackMembers(const TimelineState& state, const GroupEvent& event, const OffsetsCommitted& commit) {
    const bool isAccepted = commit.errorCode == 0 || !commit.backward.empty();
    const bool isOwnRequest = event.evidence.source == EventSource::Exchange && !commit.isTransactional;
    return isAccepted && commit.memberId.empty() && state.present.empty() &&
           (isOwnRequest || commit.hasNoMembers || state.group.now.state == "Empty");
}

// Coordinators also call a group Empty that has only ever had offsets. It is classic, and has no protocol type.
bool isEmptyAfterMembers(const TimelineState& state) {
    const GroupCell& group = state.group;
    const bool isOfNewProtocol = group.type != GroupType::Classic && group.type != GroupType::Unknown;
    return group.now.state == "Empty" &&
           (!state.lanes.members.empty() || !group.now.protocolType.empty() || isOfNewProtocol);
}

// Replaces the last `count` marks. Positions count from the end, because the oldest marks are dropped.
void replaceLastMarks(SharedList<LaneMark, 256>& marks, std::size_t count, const std::vector<LaneMark>& others) {
    for (; count > 0 && !marks.empty(); --count) {
        marks.pop_back();
    }
    for (const LaneMark& mark : others) {
        marks.push_back(mark);
    }
}

// Passes the reset's mark at that time to `edit`, which returns false to remove it.
template <class Edit>
void editResetMark(TimelineState& state, std::int64_t timeMs, Edit edit) {
    auto& marks = state.lanes.marks;
    std::vector<LaneMark> before(std::ranges::lower_bound(marks, timeMs, {}, &LaneMark::timeMs), marks.end());
    std::vector<LaneMark> after = before;
    const auto found = std::find_if(after.rbegin(), after.rend(), [timeMs](const LaneMark& mark) {
        return mark.timeMs == timeMs &&
               (mark.kind == LaneMark::Kind::OffsetsSet || mark.kind == LaneMark::Kind::OffsetReset);
    });
    if (found == after.rend()) {
        return;
    }
    if (!edit(*found)) {
        after.erase(std::prev(found.base()));
    }
    replaceLastMarks(marks, before.size(), after);
    state.journal.add(
        [&marks, count = after.size(), before = std::move(before)] { replaceLastMarks(marks, count, before); });
}

void startCommitRound(TimelineState& state, EventSource source) {
    CommitRounds& rounds = state.commitRounds;
    std::shift_right(rounds.markMs.begin(), rounds.markMs.end(), 1);
    rounds = {.rule = rounds.rule, .markMs = rounds.markMs, .source = source};
    rounds.markMs.front().reset();
    for (std::size_t age = 1; age < rounds.markMs.size(); ++age) {
        if (rounds.markMs[age] && !rounds.rule.isReset(age)) {
            editResetMark(state, *rounds.markMs[age], [](LaneMark&) { return false; });
            rounds.markMs[age].reset();
        }
    }
}

OffsetMove moveOfCommit(const TimelineState& state, const OffsetsCommitted& commit) {
    if (!commit.backward.empty()) {
        return OffsetMove::Back;
    }
    // A watch seldom knows the previous offsets. The mark then says only that they were set.
    return !commit.forward.empty() || isEmptyAfterMembers(state) ? OffsetMove::Forward : OffsetMove::None;
}

void recordResetIncident(TimelineState& state, const GroupEvent& event, const std::string& details, bool isFirst) {
    IncidentList& incidents = state.incidents;
    if (isFirst) {
        state.journal.push(
            incidents,
            {GroupIncident::Kind::OffsetsReset, state.momentMs, MemberIndex::None, {event.evidence}, details});
    } else if (!incidents.empty() && incidents.back().kind == GroupIncident::Kind::OffsetsReset) {
        state.journal.add([&incidents, before = incidents.back().details] {
            if (!incidents.empty()) {
                incidents.changeBack().details = before;
            }
        });
        incidents.changeBack().details = details;
    }
}

void recordReset(TimelineState& state, const GroupEvent& event, const OffsetsCommitted& commit) {
    CommitRounds& rounds = state.commitRounds;
    if (!rounds.markMs.front()) {
        rounds.markMs.front() = state.momentMs;
        state.mark({.kind = LaneMark::Kind::OffsetsSet, .words = {}, .evidence = event.evidence});
    }
    const bool wasBack = !rounds.back.partitions.empty();
    addMoves(rounds.back, commit.backward);
    addMoves(rounds.forward, commit.forward);
    const bool isBack = !rounds.back.partitions.empty();
    const std::string details = movesText(isBack ? rounds.back : rounds.forward);
    editResetMark(state, *rounds.markMs.front(), [&](LaneMark& mark) {
        mark.kind = isBack ? LaneMark::Kind::OffsetReset : LaneMark::Kind::OffsetsSet;
        mark.words = details;
        return true;
    });
    if (isBack) {
        recordResetIncident(state, event, details, !wasBack);
    }
}

// False: it is no part of a reset.
bool recordMemberlessCommit(TimelineState& state, const GroupEvent& event, const OffsetsCommitted& commit) {
    CommitRounds& rounds = state.commitRounds;
    state.journal.keep(rounds);
    const Assignment partitions = commit.partitions != nullptr ? *commit.partitions : Assignment();
    const bool isEcho =
        event.evidence.source != rounds.source && state.momentMs < rounds.lastMs + kMaxCommitRecordDelayMs;
    const bool repeatsPartition = partitions.empty() || !assignmentOverlap(partitions, rounds.partitions).empty();
    if (rounds.rule.take({.timeMs = state.momentMs,
                          .move = moveOfCommit(state, commit),
                          .isGroupEmpty = !commit.forward.empty() || isEmptyAfterMembers(state),
                          .isTransactional = commit.isTransactional,
                          .repeatsPartition = repeatsPartition && !isEcho,
                          .joins = state.members.size()})) {
        startCommitRound(state, event.evidence.source);
    }
    rounds.lastMs = state.momentMs;
    rounds.partitions.insert(rounds.partitions.end(), partitions.begin(), partitions.end());
    rounds.partitions = normalized(std::move(rounds.partitions));
    if (!rounds.rule.isReset(0)) {
        return false;
    }
    recordReset(state, event, commit);
    return true;
}

}  // namespace

void recordCommitMoves(TimelineState& state, const GroupEvent& event, const OffsetsCommitted& commit,
                       MemberIndex member) {
    const bool isReset = isKnownToLackMembers(state, event, commit) && recordMemberlessCommit(state, event, commit);
    if (!isReset && !commit.backward.empty()) {
        recordBackwardCommit(state, event, commit, member);
    }
}

SharedAssignment partitionsOfMark(const TimelineState& state, const OffsetsCommitted& commit) {
    constexpr std::size_t kMaxComparedMarks = 32;  // the tasks of a job commit one after another
    if (!state.lanes.members.empty() || commit.partitions == nullptr) {
        return nullptr;
    }
    const auto& marks = state.lanes.marks;
    for (std::size_t at = marks.size(); at > 0 && marks.size() - at < kMaxComparedMarks; --at) {
        if (const SharedAssignment& known = marks[at - 1].partitions; known && *known == *commit.partitions) {
            return known;
        }
    }
    return commit.partitions;
}

}  // namespace brokerscope
