#pragma once

#include "core/base/bytes.h"
#include "core/base/error.h"
#include "core/exchange/brokers/endpoint.h"
#include "core/net/fetch/fetch_piece.h"
#include "core/net/fetch/read_epochs.h"

#include <cstdint>
#include <optional>

namespace brokerscope {

enum class FetchPhase : std::uint8_t {
    Leaderless,   // its leader is looked for
    EndWanted,    // ListOffsets is to tell its end,
    StartWanted,  // and where to begin
    Fetching,
    Over,
    EpochWanted  // a new leader must confirm that it has all that was read
};

// What a fetch knows of one partition. Offsets; -1: not known.
struct FetchPartition {
    std::int32_t index = 0;
    std::int32_t leaderEpoch = -1;
    Endpoint leader;
    FetchPhase phase = FetchPhase::Leaderless;
    std::int64_t logStart = -1;
    std::int64_t logEnd = -1;                  // as it was at the start
    std::int64_t first = -1;                   // where reading began
    std::int64_t position = -1;                // of the next Fetch
    std::int64_t stopAt = FetchPiece::kNoEnd;  // reading is over there
    // Last told to the reader, as the answers told them.
    std::int64_t highWatermark = -1;
    std::int64_t lastStableOffset = -1;
    std::int64_t lostAt = -1;  // its position when that fell out of the log
    std::int32_t maxBytes = 0;
    bool isAdded = false;              // whatever is in it is new: the topic got it, or retention overtook it
    std::uint64_t servedAt = 0;        // number of the answer that last brought records of it
    std::int64_t troubleSinceNs = -1;  // steady clock; -1: none
    bool isTroubleTold = false;        // and goes on
    bool isAtReplica = false;          // `leader` is the replica that the leader prefers for us (KIP-392)
    std::int64_t movedNs = 0;          // when `leader` was set: earlier requests are not about it
    ReadEpochs epochs = {};
    std::int32_t checkedEpoch = -1;  // the leader epoch under which `position` is known to be in the log
    // An end offset beyond `logEnd` that a Fetch gave. Either the log has grown or ListOffsets is wrong, so that is
    // asked again.
    std::int64_t fetchedEnd = -1;
    bool isAtEnd = false;  // as of its latest response

    // There is nothing to read: it is asked but for where the log ends beyond what is stable.
    bool isOnlyAsked() const { return position >= stopAt; }
    // What to do once it has a leader.
    FetchPhase phaseWithLeader() const {
        if (position >= 0 && leaderEpoch > checkedEpoch && epochs.last() >= 0) {
            return FetchPhase::EpochWanted;
        }
        return position >= 0 ? FetchPhase::Fetching : logEnd >= 0 ? FetchPhase::StartWanted : FetchPhase::EndWanted;
    }
};

// What a record set holds that was read from some position on. It borrows those bytes.
struct FetchedExtent {
    std::int64_t nextOffset = 0;      // behind its last whole entry, and at least that position
    ByteView records = {};            // without the entries from the first one on that repeats offsets
    bool isCut = false;               // its last entry is incomplete
    std::optional<Error> fault = {};  // the entries cannot be stepped through to their end
};
FetchedExtent fetchedExtent(ByteView records, std::int64_t position);

}  // namespace brokerscope
