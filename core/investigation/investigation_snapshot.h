#pragma once

#include "core/groups/assignors/group_settings.h"
#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline_set.h"
#include "core/investigation/cluster_source.h"
#include "core/investigation/delivery/delivery_report.h"
#include "core/investigation/events/investigation_event.h"
#include "core/investigation/text_logs/text_logs.h"
#include "core/investigation/topic_files/file_progress.h"

namespace brokerscope {

// How far the files of an investigation are read.
struct FilesStatus {
    FileProgress progress;
    std::uint64_t exchanges = 0;
    std::uint64_t batches = 0;  // of __consumer_offsets in segments
    CapturePiece captures;
    std::vector<TextLogReport> logs;   // once they are read
    std::vector<std::string> notices;  // what is missing of them
    bool isReading = false;
    bool isFollowing = false;  // all that a growing capture has is read
};

// What an investigation knows at one moment. It never changes, and shares most of its memory with the previous one. A
// pointer changes only with its content.
struct InvestigationSnapshot {
    std::shared_ptr<const std::vector<GroupListing>> groups;        // by name, without lag; null: not listed yet
    SharedList<SharedTimeline, 256> timelines;                      // in the order in which the groups appeared
    std::shared_ptr<const std::map<std::string, LagHistory>> lags;  // null: none
    std::shared_ptr<const std::vector<Finding>> findings;           // null: the sources are not read far enough for any
    std::shared_ptr<const DeliveryReport> delivery;                 // likewise
    std::shared_ptr<const GroupSettings> settings;                  // null: none are known
    // Never null. Until there are findings, they have none and are all notes.
    std::shared_ptr<const InvestigationEvents> events = std::make_shared<const InvestigationEvents>();
    FilesStatus files;
    ClusterStatus cluster;
    std::int64_t lastMs = 0;             // of the latest event
    std::vector<LaneSpan> brokersKnown;  // see ReadingPeriods
    std::uint64_t omittedEvents = 0;     // of groups beyond TimelineSet::kMost
    std::uint64_t missedExchanges = 0;   // that the store evicted before they were analysed
    bool hasOmittedFindings = false;     // beyond FindingTallies::kMaxTallies
    bool isFinished = false;

    // Since the previous snapshot.
    TimelineNews news;
    std::vector<GroupLag> newLags;        // inferred ones are older than the others
    std::vector<GroupEvent> refusals;     // of members: the first of each group and error code
    std::set<std::string> rebuiltGroups;  // their history has arrived, so their lanes and rebalances have new numbers

    std::vector<SharedTimeline> timelinesByName() const;
    std::vector<GroupListing> groupsWithLag() const;
    std::vector<Finding> findingsOf(const std::string& group) const;
    LagHistory lagOf(const std::string& group) const;
    GroupLag latestLag(const std::string& group) const;  // a gap if there is none

    // These are messages. Why the cluster cannot be asked, or a file could not be read; empty: neither.
    std::string failure() const;
    std::string undescribedGroups() const;  // empty: none
    std::vector<std::string> exceededLimits() const;
    // Those, and everything else that was not seen or read.
    std::vector<std::string> problems() const;
};
using SharedSnapshot = std::shared_ptr<const InvestigationSnapshot>;

// Whether any source has shown that the group exists.
bool hasGroupData(const TimelineSnapshot& timeline);
bool isDeletedGroup(const TimelineSnapshot& timeline);

}  // namespace brokerscope
