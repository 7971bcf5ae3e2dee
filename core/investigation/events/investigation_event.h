#pragma once

#include "core/base/diagnostic.h"
#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/rebalance_runs.h"
#include "core/investigation/findings/finding.h"

#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>

namespace brokerscope {

using SharedFinding = std::shared_ptr<const Finding>;

// An earlier event of the same kind.
struct ComparedEvent {
    std::int64_t fromMs = 0;
    Figure partitionMs = {};

    bool operator==(const ComparedEvent&) const = default;
};

struct OutagePeriod {
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;

    bool operator==(const OutagePeriod&) const = default;
};

// Names an event of a group.
struct EventPlace {
    std::string group;
    std::int64_t fromMs = 0;

    auto operator<=>(const EventPlace&) const = default;
};

// One incident or routine change, with everything that belongs to it. Every view of both programs quotes it. Times are
// ms since 1970. The texts have the names that peers sent, and are not escaped.
struct InvestigationEvent {
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;  // kStillGoing: it lasts
    // Whole sentences. eventMessage() adds those about its rebalances and its pause, which a stored event has already.
    std::string message = {};
    Severity severity = Severity::Note;  // of its worst finding
    bool isRoutine = false;              // the view of all groups leaves it out
    bool isCoordinatorMove = false;
    std::string group = {};     // empty: it is about the cluster
    std::string memberId = {};  // the culprit; empty: none is known
    std::string caption = {};   // the start of its title, which a flag shows: "Deployment"; empty: it has no flag

    EventKind kind = EventKind::Other;
    std::string summary = {};  // the rest of its title: "16 members replaced"
    std::size_t rebalances = 0;
    UnreadCost cost = {};                                 // no pause is in two events
    Figure peakLag = {};                                  // of the whole group
    std::optional<ComparedEvent> previous = {};           // of its kind
    std::optional<ComparedEvent> lastHarmless = {};       // of its kind without a warning, unless that is `previous`
    std::optional<TopicRecordPlace> blockingRecord = {};  // it is unusual, or its owners keep failing at it
    std::string condition = {};                           // of the lag that names it: "stuck"; see lagCondition()

    bool needsAttention = false;  // it has a warning, did harm, or is a reset
    bool isTransient = false;     // it describes the present, and vanishes instead of ending
    bool isStored = false;        // it comes from a file, and the timeline does not have it
    bool isUnfinished = false;    // its end was not seen, and `toMs` is when it was last seen

    // A stored event has none of these.
    std::vector<SharedFinding> findings = {};          // the one that explains it best comes first
    std::vector<std::int64_t> runStartsMs = {};        // RebalanceRun::fromMs of its runs, in their order
    std::vector<std::uint32_t> rebalanceNumbers = {};  // ascending

    // Of an event of the cluster.
    OutagePeriod outage = {};                     // without its effects
    std::vector<EventPlace> effects = {};         // ascending
    std::vector<std::string> groups = {};         // that it reached, ascending
    std::vector<std::string> stoppedGroups = {};  // of those, the ones whose progress it stopped

    // "Deployment: 16 members replaced"; the message if it has neither part.
    std::string title() const;
    bool operator==(const InvestigationEvent&) const = default;
};

using ConcludedEvents = std::vector<InvestigationEvent>;  // newest first

// All events of an investigation. A value whose copies share the lists of groups.
struct InvestigationEvents {
    std::map<std::string, std::shared_ptr<const ConcludedEvents>> ofGroups = {};
    ConcludedEvents ofCluster = {};

    const ConcludedEvents& of(const std::string& group) const;
    // Those of the cluster that reached the group.
    ConcludedEvents reaching(const std::string& group) const;
    // Its own, and those of them that disturbed it.
    ConcludedEvents concerning(const std::string& group) const;
};

// These events of the cluster as the lane of the brokers draws them: without the time of their effects.
ConcludedEvents asOutages(ConcludedEvents events);

void sortNewestFirst(ConcludedEvents& events, std::size_t max = SIZE_MAX);
// Sets `previous` and `lastHarmless`. Starts and scalings differ too much to be compared.
void addComparisons(ConcludedEvents& events);
// The highest total lag in that period, or in the reading after it, because lag shows a pause late.
Figure peakLag(const LagHistory& lags, std::int64_t fromMs, std::int64_t toMs);

}  // namespace brokerscope
