#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

namespace brokerscope {

enum class OffsetMove : std::uint8_t {
    None,  // the offset is unchanged, or the previous one is unknown
    Forward,
    Back
};

// An accepted commit while the group is known to have no members.
struct MemberlessCommit {
    std::int64_t timeMs = 0;
    OffsetMove move = OffsetMove::None;
    bool isGroupEmpty = false;  // its state is Empty; false: it has only offsets
    bool isTransactional = false;
    bool repeatsPartition = false;  // the latest round has one of its partitions
    std::uint64_t joins = 0;        // any number that changes when a member joins
};

// Decides which commits of one group are resets. It takes those without members, record by record or request by
// request.
//
// A round is a series of commits to different partitions, each within kMaxSpreadMs of the one before, because a tool
// may need several requests. A round outside a transaction is a reset
//
//   - if it moves an offset back, or
//   - if it moves one forward in an Empty group, unless it is the work of a consumer that uses assign(): another round
//     follows within kQuietMs without a join, or it is one of three rounds at regular intervals.
//
// A forward reset can therefore be withdrawn while it is among the latest kOpenRounds. A value.
class ResetRule {
public:
    static constexpr std::size_t kOpenRounds = 3;
    static constexpr std::int64_t kMaxSpreadMs = 10'000;
    static constexpr std::int64_t kQuietMs = 60'000;

    // True: it starts a round, and the others are one older.
    bool take(const MemberlessCommit& commit);
    // `age` is below kOpenRounds; 0 is the latest round.
    bool isReset(std::size_t age) const;

private:
    struct Round {
        std::int64_t lastMs = -1;   // -1: there is no such round
        std::int64_t pauseMs = -1;  // since the round before; -1: there is none since the last join
        std::uint64_t joins = 0;
        bool isTransactional = false;
        bool movesBack = false;
        bool movesEmptyGroupForward = false;
        bool isOfConsumer = false;
    };

    void startRound(const MemberlessCommit& commit, std::int64_t pauseMs);

    std::array<Round, kOpenRounds> m_rounds;
};

}  // namespace brokerscope
