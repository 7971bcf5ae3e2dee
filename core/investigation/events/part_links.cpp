#include "core/investigation/events/part_links.h"

#include "core/groups/lag/group_activity.h"
#include "core/groups/timeline/member_names.h"
#include "core/investigation/detectors/lag_findings.h"
#include "core/investigation/detectors/run_findings.h"
#include "core/investigation/findings/episode.h"

#include <algorithm>
#include <fmt/format.h>
#include <numeric>
#include <ranges>

namespace brokerscope {
namespace {

using EventPartKind = EventPart::Kind;

// Sources date one moment this differently.
constexpr std::int64_t kPartClockErrorMs = 2'000;
// A member notices within this time what a rebalance did to it.
constexpr std::int64_t kAftermathMs = 60'000;

bool haveCommonPartition(const std::set<PartitionIndex>& some, const std::set<PartitionIndex>& others) {
    return std::ranges::any_of(some, [&others](PartitionIndex one) { return others.contains(one); });
}

bool isOffsetsPart(const EventPart& part) {
    return part.kind == EventPartKind::OffsetsMark || part.kind == EventPartKind::TopicMark ||
           part.state == LagState::Unassigned;
}

// A note stands for a state of the group, so it is neither stored nor listed among all groups.
EventPart partOfFinding(const Finding& finding, const FindingSpan& first) {
    const bool isNote = finding.severity == Severity::Note;
    std::string summary = finding.subject.topic.value_or("");
    if (finding.blockingRecords.size() == 1) {
        const TopicRecordPlace& record = finding.blockingRecords.front();
        summary = fmt::format("{}-{} at offset {}", record.topic, record.partition, record.offset);
    }
    return {.kind = EventPartKind::Finding,
            .event = {.fromMs = first.fromMs,
                      .toMs = first.toMs,
                      .message = conclusionOf(finding, finding.message),
                      .isRoutine = isNote,
                      .caption = finding.title,
                      .summary = summary,
                      .isTransient = isNote}};
}

}  // namespace

std::string conclusionOf(const Finding& finding, std::string message) {
    if (finding.certainty == Certainty::Inferred) {
        message.insert(std::min(message.find(". "), message.size()), " (inferred)");
    }
    return message + '.';
}

FindingLink findingLink(const Finding& finding) {
    static const std::map<std::string_view, FindingLink> kLinks{{"SESSION_TIMEOUT", FindingLink::Run},
                                                                {"POLL_TIMEOUT", FindingLink::Run},
                                                                {"SLOW_REJOIN", FindingLink::Run},
                                                                {"MEMBER_DEPARTED", FindingLink::Run},
                                                                {"RESTART_LOOP", FindingLink::Series},
                                                                {"REBALANCE_STORM", FindingLink::Series},
                                                                {"DUPLICATE_INSTANCE_ID", FindingLink::Series},
                                                                {"CONSUMER_STUCK", FindingLink::Lag},
                                                                {"LAG_GROWING", FindingLink::Lag},
                                                                {"GROUP_STOPPED", FindingLink::Lag},
                                                                {"PARTITION_UNASSIGNED", FindingLink::Lag},
                                                                {"BLOCKED_BY_TRANSACTION", FindingLink::Lag},
                                                                {"RECORDS_EXPIRED", FindingLink::Lag},
                                                                {"COMMIT_BACKWARDS", FindingLink::Offsets},
                                                                {"RECORDS_SKIPPED", FindingLink::Offsets},
                                                                {"OFFSET_RESET", FindingLink::Offsets},
                                                                {"COMMIT_REJECTED", FindingLink::Aftermath},
                                                                {"RECORDS_REPEATED", FindingLink::Aftermath}};
    const auto link = kLinks.find(finding.code);
    if (link == kLinks.end()) {
        return FindingLink::None;
    }
    return link->second;
}

PartLinks::PartLinks(const TimelineSnapshot& timeline, const GroupLag& lag, std::span<const SharedFinding> findings)
    : m_timeline(timeline)
    , m_runs(rebalanceRuns(timeline))
    , m_parts(timelineParts(timeline, lag))
    , m_runPartitions(m_runs->list.size()) {
    std::ranges::move(lagParts(timeline, lag), std::back_inserter(m_parts));
    m_leaders.resize(m_parts.size());
    std::iota(m_leaders.begin(), m_leaders.end(), std::size_t{0});  // NOLINT(modernize-use-ranges): libc++ lacks it
    findHarmfulRuns();
    for (std::size_t at = m_runs->list.size(); at < m_parts.size(); ++at) {
        if (m_parts[at].kind == EventPartKind::Lag) {
            linkLag(at);
            m_lagParts.push_back(at);
        } else if (m_parts[at].event.kind == EventKind::Reset) {
            linkReset(at);
        } else if (m_parts[at].kind == EventPartKind::TopicMark) {
            const std::int64_t timeMs = m_parts[at].event.fromMs;
            std::ranges::for_each(runsBehindOffsets(timeMs - kEpisodePartMs, timeMs + kEpisodePartMs, false),
                                  [&](std::size_t run) { join(run, at); });
        }
    }
    std::vector<SharedFinding> causesFirst(findings.begin(), findings.end());
    std::ranges::stable_partition(causesFirst, [](const SharedFinding& one) { return one->effectOf.empty(); });
    const auto isSameEpisode = [](const FindingSpan& earlier, const FindingSpan& later) {
        return later.fromMs - earlier.toMs <= kEpisodeGapMs;
    };
    for (const SharedFinding& finding : causesFirst) {
        for (const auto& episode : finding->spans.list | std::views::chunk_by(isSameEpisode)) {
            addEpisode(finding, episode);
        }
    }
    addUnownedPauses(*unreadPartitions(timeline));
}

std::size_t PartLinks::eventOf(std::size_t part) {
    while (m_leaders[part] != part) {
        m_leaders[part] = m_leaders[m_leaders[part]];
        part = m_leaders[part];
    }
    return part;
}

void PartLinks::join(std::size_t one, std::size_t other) {
    const std::size_t leader = eventOf(one);
    m_leaders[eventOf(other)] = leader;
}

// A pause belongs to the run that ended it. One that lasts, a stop, and one that Kafka Connect chose belong to the run
// that began it. The number of runs: there is none.
std::size_t PartLinks::runOf(const UnreadPeriod& period) const {
    const bool isOfStart =
        period.toMs == kStillGoing || period.cause == UnreadCause::NoMembers || m_timeline.protocolType == "connect";
    if (!isOfStart) {
        return m_runs->positionAt(period.toMs);
    }
    const std::size_t began = m_runs->positionAt(period.fromMs);
    if (began == m_runs->list.size() && began > 0 && period.cause != UnreadCause::Silence) {
        return began - 1;  // its partition was free only after the rebalance
    }
    return began;
}

void PartLinks::findHarmfulRuns() {
    const auto unread = unreadPartitions(m_timeline);
    for (const UnreadPeriod& period : unread->endingIn(INT64_MIN, kStillGoing)) {
        const std::size_t run = runOf(period);
        if (run < m_runs->list.size() && (period.isHarmful || m_parts[run].event.kind == EventKind::CrashLoop)) {
            m_runPartitions[run].insert(period.partition);
            m_parts[run].event.needsAttention = true;
            m_parts[run].event.fromMs = std::min(m_parts[run].event.fromMs, period.fromMs);
        }
    }
}

PartLinks::Positions PartLinks::runsWithin(std::int64_t fromMs, std::int64_t toMs) const {
    Positions runs;
    for (std::size_t at = m_runs->positionAt(fromMs); at < m_runs->list.size() && m_parts[at].event.fromMs <= toMs;
         ++at) {
        runs.push_back(at);
    }
    return runs;
}

bool PartLinks::belongsToLag(std::size_t run, const EventPart& lag) const {
    const RebalanceRun& rebalances = m_runs->list[run];
    if (lag.state == LagState::Stopped && rebalances.isLoop) {
        return lag.event.toMs - kPartClockErrorMs <= rebalances.toMs;  // a stop that outlasts the loop has ended it
    }
    if (lag.state == LagState::Stopped && (rebalances.wasEmpty || rebalances.kind == EventKind::Start)) {
        return true;
    }
    if (lag.state == LagState::Unassigned && rebalances.joined.empty() && rebalances.departures.empty()) {
        return true;
    }
    if (lag.state == LagState::Stuck &&
        endsFullStall(m_timeline, rebalances.toMs, lag.partitions.size(), lag.event.toMs)) {
        return true;
    }
    // Owners that keep changing may not get to commit.
    const bool isPastSymptom = (lag.state == LagState::Stuck || lag.state == LagState::Growing) &&
                               lag.event.toMs != kStillGoing && !lag.event.blockingRecord;
    const std::int64_t commonMs =
        std::min(lag.event.toMs, rebalances.toMs) - std::max(lag.event.fromMs, rebalances.fromMs);
    if (isPastSymptom && 2 * commonMs >= lag.event.toMs - lag.event.fromMs) {
        return true;
    }
    return haveCommonPartition(m_runPartitions[run], lag.partitions);
}

void PartLinks::linkLag(std::size_t lag) {
    const EventPart& part = m_parts[lag];
    for (const std::size_t run : runsWithin(part.event.fromMs, part.event.toMs)) {
        if (belongsToLag(run, part)) {
            join(run, lag);
        }
    }
    for (std::size_t at = m_runs->list.size(); at < lag; ++at) {
        const EventPart& other = m_parts[at];
        const bool isItsCause = other.kind == EventPartKind::TopicMark && part.state == LagState::Unassigned;
        if (other.overlaps(part.event.fromMs - kPartClockErrorMs, part.event.toMs) &&
            (isItsCause || haveCommonPartition(other.partitions, part.partitions))) {
            join(at, lag);
        }
    }
}

// The group was stopped for it.
void PartLinks::linkReset(std::size_t mark) {
    const std::int64_t timeMs = m_parts[mark].event.fromMs;
    for (const std::size_t run : runsWithin(timeMs, timeMs)) {
        if (m_runs->list[run].wasEmpty && !m_runs->list[run].isLoop) {
            join(run, mark);
        }
    }
}

// The rebalances in which a group finds changed topics or offsets: those without a change of members, and a restart.
PartLinks::Positions PartLinks::runsBehindOffsets(std::int64_t fromMs, std::int64_t toMs, bool withRestarts) const {
    Positions runs = runsWithin(fromMs, toMs);
    std::erase_if(runs, [&](std::size_t at) {
        const RebalanceRun& run = m_runs->list[at];
        return !(run.joined.empty() && run.departures.empty()) && !(withRestarts && run.wasEmpty && !run.isLoop);
    });
    return runs;
}

PartLinks::Positions PartLinks::troubledRunsOf(const FindingSpan& span, std::int64_t slackMs) const {
    const MemberIndex member = findMember(m_timeline.lanes, span.memberId);
    Positions runs = runsWithin(span.fromMs - slackMs, span.toMs);
    std::erase_if(runs, [&](std::size_t at) {
        const RebalanceRun& run = m_runs->list[at];
        const bool isOfOthers = member != MemberIndex::None && run.failures() > 0 && slackMs == 0 &&
                                !std::ranges::contains(run.departures, member, &RebalanceRun::Departure::member);
        return !m_parts[at].event.needsAttention || isOfOthers;
    });
    return runs;
}

// The parts that show the same as this occurrence.
PartLinks::Positions PartLinks::partsOf(const Finding& finding, const FindingSpan& span) const {
    Positions parts;
    switch (findingLink(finding)) {
        case FindingLink::Run:
        case FindingLink::Series:
            parts = runsWithin(span.fromMs, span.toMs + kPartClockErrorMs);
            // A later run may reach back to the last sign of life of a member.
            std::erase_if(parts, [last = m_runs->positionAt(span.toMs)](std::size_t run) { return run > last; });
            break;
        case FindingLink::Lag:
            std::ranges::copy_if(m_lagParts, std::back_inserter(parts), [&](std::size_t at) {
                const EventPart& lag = m_parts[at];
                const bool isOfTopic = !finding.subject.topic || lag.topics.contains(*finding.subject.topic);
                const bool isOfMember = !lag.topics.empty() || lag.event.memberId == span.memberId;
                return findingCodeOf(lag.state) == finding.code && isOfTopic && isOfMember &&
                       lag.overlaps(span.fromMs, span.toMs);
            });
            break;
        case FindingLink::Offsets:
            for (std::size_t at = m_runs->list.size(); at < m_parts.size(); ++at) {
                if (isOffsetsPart(m_parts[at]) &&
                    m_parts[at].overlaps(span.onsetMs - kPartClockErrorMs, span.toMs + kPartClockErrorMs)) {
                    parts.push_back(at);
                }
            }
            break;
        case FindingLink::Aftermath:
            // Of those, the latest.
            if (const Positions runs = troubledRunsOf(span, kAftermathMs); !runs.empty()) {
                parts = {runs.back()};
            }
            break;
        case FindingLink::None:
            // What is not known of the lag qualifies what is known.
            std::ranges::copy_if(m_lagParts, std::back_inserter(parts), [&](std::size_t at) {
                return finding.code == "NOT_OBSERVED" && finding.severity == Severity::Note &&
                       m_parts[at].event.toMs == kStillGoing;
            });
            break;
    }
    return parts;
}

// The part of the closest occurrence of the finding that explains this one, if there is one.
PartLinks::Positions PartLinks::causesOf(const Finding& finding, const FindingSpan& span) const {
    const auto causes = m_causes.find(finding.effectOf);
    if (causes == m_causes.end()) {
        return {};
    }
    const auto later = causes->second.lower_bound(span.fromMs);
    if (later != causes->second.end() && later->second.first <= span.toMs + kPartClockErrorMs) {
        return {later->second.second};
    }
    if (later != causes->second.begin() && span.onsetMs - std::prev(later)->first <= kAftermathMs) {
        return {std::prev(later)->second.second};
    }
    return {};
}

// Occurrences that no other part shows make one part together.
void PartLinks::addEpisode(const SharedFinding& finding, std::span<const FindingSpan> spans) {
    const FindingLink link = findingLink(*finding);
    const bool joinsAll =
        finding->severity >= Severity::Warning && (link == FindingLink::Series || link == FindingLink::Offsets);
    std::optional<std::size_t> own;
    std::optional<std::size_t> first;
    for (const FindingSpan& span : spans) {
        Positions parts = partsOf(*finding, span);
        Positions related = causesOf(*finding, span);
        if (parts.empty() && link == FindingLink::Lag && finding->cause != "inactive") {
            related.append_range(troubledRunsOf(span, 0));
        }
        const bool isLoss =
            finding->code == "RECORDS_SKIPPED" || finding->code == "OFFSETS_LOST" || finding->code == "RECORDS_EXPIRED";
        if (isLoss && finding->severity >= Severity::Warning && finding->isOngoing != true) {
            related.append_range(runsBehindOffsets(span.fromMs - kEpisodePartMs, span.toMs, true));
        }
        if (parts.empty()) {
            if (!own) {
                own = m_parts.size();
                m_parts.push_back(partOfFinding(*finding, span));
                m_leaders.push_back(*own);
            }
            m_parts[*own].event.toMs = std::max(m_parts[*own].event.toMs, span.toMs);
            parts = {*own};
        }
        for (const std::size_t part : parts) {
            m_parts[part].findings.push_back({finding, &span});
            m_causes[finding->code].emplace(span.toMs, std::pair(span.onsetMs, part));
            first = first.value_or(part);
            if (joinsAll) {
                join(*first, part);
            }
            std::ranges::for_each(related, [&](std::size_t other) { join(other, part); });
        }
    }
}

// Logs may show that a member was gone, and no rebalance after it.
void PartLinks::addUnownedPauses(const UnreadPartitions& unread) {
    for (const UnreadPeriod& period : unread.endingIn(INT64_MIN, kStillGoing)) {
        if (period.fromMs < period.toMs && ownerOf(period) == m_parts.size()) {
            m_leaders.push_back(m_parts.size());
            m_parts.push_back(
                {.kind = EventPartKind::Finding,
                 .event = {
                     .fromMs = period.fromMs, .toMs = period.toMs, .isRoutine = true, .caption = "Not consumed"}});
        }
    }
}

std::size_t PartLinks::ownerOf(const UnreadPeriod& period) const {
    for (const std::size_t at : m_lagParts) {
        const EventPart& lag = m_parts[at];
        if (lag.state != LagState::Growing && lag.overlaps(period.fromMs, period.toMs) &&
            lag.partitions.contains(period.partition)) {
            return at;
        }
    }
    if (const std::size_t run = runOf(period); run < m_runs->list.size()) {
        return run;
    }
    const auto other = std::ranges::find_if(m_parts, [&period](const EventPart& part) {
        return part.kind == EventPartKind::Finding && !part.event.isTransient &&
               part.overlaps(period.fromMs, period.toMs);
    });
    return static_cast<std::size_t>(other - m_parts.begin());
}

}  // namespace brokerscope
