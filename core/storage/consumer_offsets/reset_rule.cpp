#include "core/storage/consumer_offsets/reset_rule.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool areRegularPauses(std::int64_t oneMs, std::int64_t otherMs) {
    const auto [shorterMs, longerMs] = std::minmax(oneMs, otherMs);
    return shorterMs >= 0 && (longerMs <= ResetRule::kQuietMs || longerMs / 2 <= shorterMs);
}

}  // namespace

bool ResetRule::take(const MemberlessCommit& commit) {
    const std::int64_t timeMs = std::max<std::int64_t>(commit.timeMs, 0);
    Round& latest = m_rounds.front();
    std::int64_t pauseMs = -1;
    if (latest.lastMs >= 0 && latest.joins == commit.joins) {
        pauseMs = std::max<std::int64_t>(timeMs - latest.lastMs, 0);
    }
    const bool movesBack = commit.move == OffsetMove::Back;
    // A consumer's last request is no part of the reset that follows it.
    const bool interruptsConsumer = movesBack && pauseMs > 0 && !isReset(0);
    const bool continuesRound = pauseMs >= 0 && pauseMs <= kMaxSpreadMs && !commit.repeatsPartition &&
                                commit.isTransactional == latest.isTransactional && !interruptsConsumer;
    if (!continuesRound) {
        startRound(commit, pauseMs);
    }
    latest.lastMs = timeMs;
    latest.movesBack |= movesBack;
    latest.movesEmptyGroupForward |= commit.isGroupEmpty && commit.move == OffsetMove::Forward;
    return !continuesRound;
}

void ResetRule::startRound(const MemberlessCommit& commit, std::int64_t pauseMs) {
    std::shift_right(m_rounds.begin(), m_rounds.end(), 1);
    auto& [latest, previous, oldest] = m_rounds;
    latest = {.pauseMs = pauseMs, .joins = commit.joins, .isTransactional = commit.isTransactional};
    if (pauseMs >= 0 && pauseMs <= kQuietMs) {
        previous.isOfConsumer = true;
    }
    const bool anyMovesBack = commit.move == OffsetMove::Back || previous.movesBack || oldest.movesBack;
    if (!anyMovesBack && areRegularPauses(pauseMs, previous.pauseMs)) {
        latest.isOfConsumer = previous.isOfConsumer = oldest.isOfConsumer = true;
    }
}

bool ResetRule::isReset(std::size_t age) const {
    const Round& round = m_rounds[age];
    return !round.isTransactional && (round.movesBack || (round.movesEmptyGroupForward && !round.isOfConsumer));
}

}  // namespace brokerscope
