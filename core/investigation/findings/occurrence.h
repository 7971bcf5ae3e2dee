#pragma once

#include "core/investigation/findings/finding.h"
#include <map>
#include <memory>
#include <set>

namespace brokerscope {

struct KnownError;

// Whom a fault of the cluster may have disturbed.
struct OutageReach {
    std::int64_t untilMs = 0;  // clients fail over, even if the broker stays away
    std::set<std::string> groups = {};
    std::set<std::string> clientIds = {};  // empty: unknown
    bool mayAffectAll = false;             // its evidence does not say whom
    bool isBrief = false;                  // too short to report, unless it had effects
    // Those whose own progress stopped during it. Nothing: that was not examined, so any that it reached may have.
    std::optional<std::set<std::string>> stoppedGroups = {};
    std::map<std::string, std::int64_t> resumedMs = {};  // of those that were still stopped after `untilMs`
};

// What relates an occurrence to others, and selects its advice. Times are ms since 1970; numbers of -1 are unknown.
struct OccurrenceValues {
    std::int64_t onsetMs = -1;           // when it began, if that was before it showed
    std::int64_t untilMs = -1;           // when it ended, if that was after its time
    std::optional<bool> isOngoing = {};  // nothing: later activity of its subject decides
    std::string error = {};              // the name of a protocol error
    std::int16_t apiKey = -1;            // of a request that failed
    std::int32_t broker = -1;            // that failed to serve it
    std::shared_ptr<const OutageReach> reach = {};
    // Of a line in a log.
    const KnownError* known = nullptr;
    std::uint32_t process = 0;
    std::uint64_t minCount = 1;  // an episode with fewer occurrences is a note
    std::string library = {};    // of resources/client_settings.json
};

// One case that a detector looked at.
struct Occurrence {
    std::int64_t timeMs = 0;
    std::vector<std::uint64_t> evidence;  // numbers of exchanges; 0 is skipped
    std::string detail = {};
    double value = 0;
    std::vector<RecordPlace> records = {};
    std::string memberId = {};
    bool isInferred = false;
    // Occurrences with different names are different findings. With the advice, it replaces that of the catalog.
    std::string cause = {};
    std::string advice = {};
    std::vector<LogPlace> lines = {};
    std::vector<std::string> fields = {};    // of `evidence`, in its order; see Citation
    std::vector<EventEvidence> events = {};  // of a timeline: further evidence of any kind
    std::int64_t lastedMs = 0;               // before `timeMs`
    std::optional<TopicRecordPlace> blockingRecord = {};
    std::string next = {};  // see Finding
    bool isMinor = false;   // its finding is only a note
    OccurrenceValues values = {};
};

}  // namespace brokerscope
