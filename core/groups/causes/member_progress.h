#pragma once

#include "core/groups/lag/lag_episodes.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// The sums over the partitions of one member in one reading. Rates are in offsets; -1 is unknown.
struct MemberProgress {
    std::int64_t lag = 0;
    bool isLagPartial = false;
    std::int64_t readPerHour = 0;
    std::int64_t writtenPerHour = 0;
};

std::string perSecondText(std::int64_t perHour);  // "2.5"

// By member id. With `topics`, only the partitions of those count.
std::map<std::string, MemberProgress> memberProgress(const GroupLag& lag, const std::set<std::string>& topics = {});

// The one member, or the members on one host, that own nearly all partitions with some verdict, while others have none.
struct SharedOwner {
    std::set<MemberIndex> members;
    std::string host;                // empty for one member
    std::vector<MemberIndex> peers;  // that read the same topics; never empty
    std::string name;                // "resizer-6nw2p", "the 3 members on host 10.0.0.7"
};

// Of the partitions of an episode, at its end.
std::optional<SharedOwner> sharedOwner(const TimelineSnapshot& timeline, const LagEpisode& episode);

// Why the lag of only some members grows at present.
struct GrowthCause {
    SharedOwner owner;
    bool isSlow = false;  // otherwise they get more records than their peers
    std::string text;     // "resizer-6nw2p reads 2 records a second; its 3 peers read 6"
};

// Nothing: no lag grows, it has no shared owner, or the rates do not set that owner apart.
std::optional<GrowthCause> growthCause(const TimelineSnapshot& timeline, const GroupLag& lag);

}  // namespace brokerscope
