#pragma once

#include "core/groups/lag/group_lag.h"

#include <map>
#include <set>

namespace brokerscope {

// Why a partition has lag, from the least to the most urgent.
enum class LagState : std::uint8_t {
    Unsubscribed,  // an old offset of a topic that no member reads any more
    Ok,
    Unverified,  // a share group keeps up, but whether it drops records cannot be seen
    Unknown,
    Inactive,   // no members, and too little history to call that a stop
    Restoring,  // a task of Kafka Streams loads its state
    Growing,
    Dropping,  // a share group, at its delivery limit
    Blocked,   // by an open transaction
    Stopped,   // no members, and no commits for unusually long
    Unassigned,
    Stuck,
    Expired
};
// "ok", "growing", "stuck", "unassigned", "blocked", "expired" or "unknown"
std::string_view lagVerdict(LagState state);
// The same, but "restoring" and "dropping" for those two, which JSON has as "unknown".
std::string_view lagCondition(LagState state);
bool isLagProblem(LagState state);
bool isLagUrgent(LagState state);

// A period in which a partition's commit stood still. Times are ms since 1970.
struct CommitPause {
    std::int64_t offset = -1;
    std::int64_t nextOffset = -1;
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;

    std::int64_t lengthMs() const { return toMs - fromMs; }
};

// A commit in __consumer_offsets whose transaction is open. Times are ms since 1970.
struct PendingCommit {
    RecordPlace record = {};
    std::int64_t producerId = -1;
    std::string transactionalId = {};  // empty: unknown
    std::int64_t writtenMs = -1;       // by the coordinator's clock
    std::int64_t seenFromMs = -1;      // it was open from then until `seenUntilMs`, by the clock of the readings
    std::int64_t seenUntilMs = -1;
    bool isAtEndOfFiles = false;  // only other partitions have later records, so the files may just lack its marker
};

// What the lag of one partition means. Numbers of -1 are unknown or do not apply.
struct PartitionVerdict {
    LagState state = LagState::Unknown;
    std::string reason = {};   // "no commit beyond offset 50 for 1 min"; empty: nothing to explain
    std::string owner = {};    // its short name
    std::string ownerId = {};  // its member id
    std::int64_t logStart = -1;
    bool hasUnread = false;  // markers and aborted records do not count

    // Of the oldest unread record.
    std::int64_t unreadOffset = -1;
    std::int64_t ageMs = -1;
    std::string oddity = {};      // "is not valid JSON"
    std::string ageProblem = {};  // why it could not be read

    std::int64_t stalledMs = -1;       // for how long records have waited without progress
    std::int64_t writtenPerHour = -1;  // offsets
    std::int64_t readPerHour = -1;
    std::int64_t catchUpMs = -1;  // at those rates
    RecordPlace lastCommit = {};

    // Saved workspaces do not store the rest.
    bool isStallOlder = false;              // it began before the commits that are known
    bool mayBeOld = false;                  // the oldest unread record is not known to be recent
    bool isRecordUnreadable = false;        // `ageProblem` is a failure, not our choice
    std::optional<CommitPause> pause = {};  // a stall that is over, unless it has the following
    bool lacksSubscriber = false;           // it is unassigned because its owner or the leader does not subscribe
    bool isStallExplained = false;          // by something other than its record, which `reason` states
    bool wasStopped = false;                // the group had no members in `pause`
    bool isRestoreReported = false;         // Restoring is no guess
    std::string movedTask = {};             // that a new owner had for the end of `pause`
    std::int64_t deletedInPause = 0;        // offsets that the commit then jumped over
    std::int64_t growingMs = -1;            // for how long the lag has grown
    std::int64_t pendingMs = -1;            // for how long a transaction has held a commit that it waits for
    std::shared_ptr<const PendingCommit> pendingCommit = {};  // that commit, once it is a finding
    bool commitsOffByOne = false;    // its consumer has processed the record at the committed offset
    bool mayCommitOffByOne = false;  // or else it fails on that record, which is the last
    std::string marker = {};         // "a commit marker", if that is at the committed offset
};

// What would settle the verdicts on a group that are still open.
struct LagNeeds {
    bool readings = false;
    bool history = false;
    bool clock = false;                                           // that of the cluster
    std::set<std::pair<std::string, std::int32_t>> records = {};  // the oldest unread ones of these partitions
    std::set<std::int64_t> pastEnds = {};                         // the log ends at these times
    std::set<CommitPlace> inspections = {};  // the records after these commits, at which several owners departed
};

// A member that has missed several of its usual commits while records wait for it. Numbers of -1 are unknown.
struct SilentMember {
    std::string memberId;
    std::string name;           // its short name
    std::int64_t commitMs = 0;  // its last commit, in the timeline
    std::int64_t sinceMs = 0;   // the same by our clock
    EventEvidence commit = {};
    std::int64_t usualMs = 0;  // between its commits
    std::size_t partitions = 0;
    std::int64_t unread = 0;
    bool isStuck = false;  // a partition of it has that verdict, and it has outlived its session, if that is known
    std::int64_t sessionMs = -1;
    std::int64_t pollIntervalMs = -1;
    std::int64_t expiresMs = -1;  // about when the coordinator removes it if it has died

    bool operator==(const SilentMember&) const = default;
};

struct ShrunkIsr;
struct LagStatus {
    std::vector<PartitionVerdict> partitions = {};  // in the order of GroupLag::partitions
    LagState worst = LagState::Unknown;
    std::int64_t ageMs = -1;        // the highest; unknown if a partition without an age may have it
    std::int64_t clockAheadMs = 0;  // ours, of the cluster's
    LagNeeds needs = {};
    std::shared_ptr<const ShrunkIsr> shrunkIsr = {};  // null: none is known
    std::vector<SilentMember> silentMembers = {};
    std::shared_ptr<const PendingCommit> deletedCommit = {};  // see GroupOffsets; null until it is a finding
    std::map<std::string, std::int64_t> offByOneTopics = {};  // see GroupHistory
    bool commitsOnly = false;  // it is running without members, as a consumer that uses assign() does
};

// "orders-3"
std::string partitionOfLag(const PartitionLag& partition);
// "2.5/s"; "-" below 0.
std::string hourlyRateText(std::int64_t perHour);

// "billing-1 (producer id 7)", or "producer id 7"
std::string producerText(const std::string& transactionalId, std::int64_t producerId);
// "; offset 3 is a commit marker, on which some clients stall", or empty without a marker.
std::string markerText(std::int64_t offset, std::string_view marker);
// "at least 15 s"
std::string stallDurationText(const PartitionVerdict& verdict);
// A message about LagStatus::clockAheadMs; empty: the difference is too small to matter.
std::string clockOffsetText(std::int64_t aheadMs);

}  // namespace brokerscope
