#pragma once

#include "core/groups/events/group_lanes.h"
#include "core/groups/lag/lag_status.h"

#include <functional>

namespace brokerscope {

// A period in which partitions of one group had the same bad verdict. Times are ms since 1970; -1 is unknown.
struct LagEpisode {
    // The share of one partition, at one offset unless its lag was growing.
    struct Part {
        std::string topic;
        std::int32_t partition = -1;
        std::int64_t committed = -1;
        std::int64_t unreadOffset = -1;
        std::int64_t fromMs = 0;
        std::int64_t toMs = 0;  // it is known to have lasted until then
        std::int64_t maxLag = -1;
        bool isOpen = false;        // it was not seen to end
        bool isConfirmed = false;   // by the latest reading
        bool isLowerBound = false;  // its length: it began or ended unseen

        std::string name() const;  // "orders-3"
        std::int64_t lengthMs() const { return toMs - fromMs; }
    };

    LagState state = LagState::Stuck;
    std::vector<Part> parts = {};  // never empty
    std::int64_t maxLag = -1;      // of those partitions together

    std::int64_t fromMs() const;
    std::int64_t toMs() const;
    bool isOpen() const;
    bool isOngoing() const;  // an open one is not if the latest reading failed, or decided nothing
    std::size_t partitionCount() const;
    const Part& longestPart() const;  // of an ongoing episode, the longest that is confirmed
    std::string lengthText() const;   // "4 min 30 s", "at least 2 min"
    // "orders-3 was stuck at offset 50 for 2 min; the lag reached 240"
    std::string pastText() const;
};

// The episodes of one group. A value whose copies share their memory.
// They are all that lanes, events and reports know of past verdicts.
struct LagEpisodes {
    static constexpr std::size_t kMaxEpisodes = 200;
    static constexpr std::size_t kMaxEndedParts = 1'000;  // of one episode

    SharedList<LagEpisode> list = {};  // in the order in which they were found
    std::uint64_t omitted = 0;         // the oldest that were over, beyond kMaxEpisodes
};

// When a partition's commit left that offset; -1: no record shows it.
using CommitEndLookup = std::function<std::int64_t(const LagEpisode::Part& part)>;

// `earlier` after a further reading or gap; either may be null for none. A gap ends no episode.
std::shared_ptr<const LagEpisodes> withReading(const std::shared_ptr<const LagEpisodes>& earlier, const GroupLag& lag,
                                               const CommitEndLookup& commitEnd = {});

// `earlier` with a growth that is over. An episode that it overlaps is only made longer.
std::shared_ptr<const LagEpisodes> withPastGrowth(const std::shared_ptr<const LagEpisodes>& earlier,
                                                  const LagEpisode& growth);

// Of a reading or gap; empty if it has none.
const SharedList<LagEpisode>& episodesOf(const GroupLag& lag);

}  // namespace brokerscope
