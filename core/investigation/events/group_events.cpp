#include "core/investigation/events/group_events.h"

#include "core/groups/lag/group_activity.h"
#include "core/groups/timeline/member_names.h"
#include "core/investigation/events/part_links.h"

#include <algorithm>
#include <ranges>
#include <tuple>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxEventSentences = 4;

// Makes one event of its parts. It borrows them.
class EventAssembly {
public:
    EventAssembly(const TimelineSnapshot& timeline, std::int64_t nowMs) : m_timeline(timeline), m_nowMs(nowMs) {}

    void add(const EventPart& part) { m_parts.push_back(&part); }
    void addPause(const UnreadPeriod& period) {
        m_pauses.add(period, 0, m_nowMs);
        m_hasPauses = true;
        if (period.toMs == kStillGoing) {
            m_pauses.markIncomplete();
        }
    }

    InvestigationEvent finish(const UnreadPartitions& unread) {
        const EventPart& lead = leadingPart();
        InvestigationEvent event = lead.event;
        event.group = m_timeline.group;
        event.rebalances = 0;
        event.runStartsMs.clear();
        event.rebalanceNumbers.clear();
        for (const EventPart* part : m_parts) {
            absorb(part->event, event);
            const bool isUnknown =
                part->kind == EventPart::Kind::Run && !unread.isKnown(part->event.fromMs, part->event.toMs);
            if (isUnknown || part->event.toMs == kStillGoing || part->event.isUnfinished) {
                m_pauses.markIncomplete();
            }
        }
        if (m_hasPauses || !event.runStartsMs.empty()) {
            event.cost = m_pauses.cost();
        }
        addSentences(lead, event);
        addFindings(lead, event);
        event.needsAttention = event.needsAttention || event.cost.isHarmful || event.severity >= Severity::Warning;
        event.isRoutine = event.isRoutine && !event.needsAttention;
        return event;
    }

private:
    using Kind = EventPart::Kind;

    std::int64_t lengthOf(const EventPart& part) const {
        return std::min(part.event.toMs, m_nowMs) - part.event.fromMs;
    }

    // The part that names the event. Rebalances explain the lag if they stopped the group or cover most of it. A stall
    // explains a growing lag, unless that has more partitions.
    const EventPart& leadingPart() const {
        std::int64_t longestMs = 0;
        std::size_t stalledPartitions = 0;
        bool hasStopped = false;
        for (const EventPart* part : m_parts) {
            longestMs = std::max(longestMs, lengthOf(*part));
            hasStopped = hasStopped || part->state == LagState::Stopped;
            if (part->state != LagState::Growing) {
                stalledPartitions = std::max(stalledPartitions, part->partitions.size());
            }
        }
        const bool isOver = !hasOngoingPart();
        const auto rank = [&](const EventPart* part) {
            const InvestigationEvent& own = part->event;
            const bool isRun = part->kind == Kind::Run;
            const bool isDecisive = isRun && (own.kind == EventKind::CrashLoop || own.kind == EventKind::Outage);
            const bool mayExplain = isRun && !hasStopped && (own.needsAttention || own.kind == EventKind::Deployment);
            const bool isMain = (mayExplain || part->state == LagState::Stopped) && 2 * lengthOf(*part) >= longestMs;
            const bool isSymptom = part->state == LagState::Growing && part->partitions.size() <= stalledPartitions;
            const bool isTrouble = own.needsAttention || (part->kind == Kind::Finding && !own.isTransient);
            return std::tuple(isDecisive, own.kind == EventKind::Reset && isOver, isMain, isTrouble && !isSymptom,
                              !own.isTransient, lengthOf(*part));
        };
        return **std::ranges::max_element(m_parts, {}, rank);
    }

    bool hasOngoingPart() const {
        return std::ranges::any_of(m_parts, [](const EventPart* part) { return part->event.toMs == kStillGoing; });
    }

    static void absorb(const InvestigationEvent& part, InvestigationEvent& event) {
        event.fromMs = std::min(event.fromMs, part.fromMs);
        event.toMs = std::max(event.toMs, part.toMs);
        event.rebalances += part.rebalances;
        event.runStartsMs.append_range(part.runStartsMs);
        event.rebalanceNumbers.append_range(part.rebalanceNumbers);
        event.isRoutine = event.isRoutine && part.isRoutine;
        event.isTransient = event.isTransient && part.isTransient;
        event.needsAttention = event.needsAttention || part.needsAttention;
        event.isUnfinished = (event.isUnfinished || part.isUnfinished) && event.toMs != kStillGoing;
        if (!event.blockingRecord) {
            event.blockingRecord = part.blockingRecord;
        }
    }

    // The figures already say that a pause stalled the partitions and let their lag grow.
    void addSentences(const EventPart& lead, InvestigationEvent& event) const {
        std::size_t sentences = 1;
        for (const EventPart* part : m_parts) {
            const bool isPastSymptom = (part->state == LagState::Stuck || part->state == LagState::Growing ||
                                        part->state == LagState::Stopped) &&
                                       part->event.toMs != kStillGoing && !part->event.blockingRecord &&
                                       lead.state != LagState::Growing;
            const bool isSaid = part->event.message.empty() || event.message.contains(part->event.message);
            const bool isInLoop = part->kind == Kind::Lag && lead.event.kind == EventKind::CrashLoop;
            if (!isPastSymptom && !isSaid && !isInLoop && ++sentences <= kMaxEventSentences) {
                event.message = joined(event.message, part->event.message);
            }
        }
    }

    static std::string joined(const std::string& first, const std::string& second) {
        if (first.empty() || second.empty()) {
            return first + second;
        }
        return first + ' ' + second;
    }

    static bool namesWholeEvent(const Finding& finding) {
        return namesSharedCause(finding) || findingLink(finding) == FindingLink::Series;
    }

    void addFindings(const EventPart& lead, InvestigationEvent& event) const {
        std::map<const Finding*, std::set<const FindingSpan*>> spans;
        for (const EventPart* part : m_parts) {
            for (const auto& [finding, span] : part->findings) {
                if (!spans.contains(finding.get())) {
                    event.findings.push_back(finding);
                }
                spans[finding.get()].insert(span);
                const bool mayLast = part->kind == Kind::Finding || finding->severity >= Severity::Warning;
                if (mayLast && finding->isOngoing == true && span == &finding->spans.list.back()) {
                    event.toMs = kStillGoing;
                    event.isUnfinished = false;
                }
            }
        }
        std::ranges::stable_sort(event.findings, std::greater(), [&lead](const SharedFinding& finding) {
            return std::tuple(finding->severity, finding->effectOf.empty(), namesWholeEvent(*finding),
                              finding->cause == "holding" || finding->cause == "held",
                              std::ranges::contains(lead.findings, finding, &EventPart::Occurred::finding));
        });
        if (event.findings.empty()) {
            return;
        }
        const Finding& worst = *event.findings.front();
        event.severity = worst.severity;
        if (worst.severity >= Severity::Warning) {
            nameAfter(worst, spans[&worst], lead, event);
        }
    }

    // A deployment, an outage and a reset keep their names, and so does a long stall in which a member failed.
    void nameAfter(const Finding& finding, const std::set<const FindingSpan*>& spans, const EventPart& lead,
                   InvestigationEvent& event) const {
        const FindingSpan& latest = **spans.rbegin();
        const FindingLink link = findingLink(finding);
        const bool isLateMember = finding.code == "SLOW_REJOIN";
        const bool hasOwnName = event.kind == EventKind::Deployment ||
                                (event.kind == EventKind::Reset && link != FindingLink::Offsets) ||
                                (event.kind == EventKind::Outage && lead.kind == Kind::Run) ||
                                (lead.kind == Kind::Lag && link == FindingLink::Run && !isLateMember);
        const bool isOfOneMember = std::ranges::all_of(
            spans, [&latest](const FindingSpan* span) { return span->memberId == latest.memberId; });
        const bool namesCulprit = isLateMember || namesSharedCause(finding) || finding.code == "CONSUMER_STUCK";
        if (namesCulprit && isOfOneMember && !latest.memberId.empty()) {
            event.memberId = latest.memberId;
        }
        if (lead.kind != Kind::Finding && (isLateMember || namesWholeEvent(finding))) {
            std::string conclusion = conclusionOf(finding, latest.message);
            if (spans.size() == finding.spans.list.size() || latest.message.empty()) {
                conclusion = conclusionOf(finding, finding.message);
            }
            if (isLateMember && !event.blockingRecord) {
                event.message = conclusion;  // it explains the stalls
            } else if (!event.message.contains(conclusion)) {
                event.message = joined(conclusion, event.message);
            }
        }
        if (hasOwnName && !namesWholeEvent(finding)) {
            return;
        }
        event.caption = finding.title;
        event.summary = summaryAfter(finding, lead, event);
    }

    // What follows the title of a finding.
    std::string summaryAfter(const Finding& finding, const EventPart& lead, const InvestigationEvent& event) const {
        const FindingLink link = findingLink(finding);
        std::string culprit = shortMemberName(m_timeline.lanes, findMember(m_timeline.lanes, event.memberId));
        if (link == FindingLink::Series && finding.subject.topic) {
            return event.summary;  // the partition that its members die on
        }
        if (link == FindingLink::Series) {
            return {};
        }
        const bool isOfMember = link == FindingLink::Run || namesSharedCause(finding) || finding.cause == "silent";
        if (finding.code == "SLOW_REJOIN" || (isOfMember && !culprit.empty() && !event.summary.contains(culprit))) {
            return culprit;
        }
        if (lead.kind == Kind::Run && link != FindingLink::Run) {
            return finding.subject.topic.value_or("");
        }
        return event.summary;
    }

    const TimelineSnapshot& m_timeline;
    std::int64_t m_nowMs;
    std::vector<const EventPart*> m_parts;
    UnreadSum m_pauses;
    bool m_hasPauses = false;
};

}  // namespace

ConcludedEvents concludeGroupEvents(const TimelineSnapshot& timeline, const LagHistory& lags,
                                    std::span<const SharedFinding> findings) {
    GroupLag lag;
    if (!lags.empty()) {
        lag = lags.back();
    }
    const std::int64_t nowMs = std::max(lag.timeMs, timeline.lastMs);
    PartLinks links(timeline, lag, findings);
    std::map<std::size_t, EventAssembly> assemblies;
    for (std::size_t part = 0; part < links.parts().size(); ++part) {
        assemblies.try_emplace(links.eventOf(part), timeline, nowMs).first->second.add(links.parts()[part]);
    }
    const auto unread = unreadWithLag(timeline, lag);
    for (const UnreadPeriod& period : unread->endingIn(INT64_MIN, kStillGoing)) {
        if (const std::size_t owner = links.ownerOf(period); owner < links.parts().size()) {
            assemblies.at(links.eventOf(owner)).addPause(period);
        }
    }
    ConcludedEvents events;
    events.reserve(assemblies.size());
    for (auto& [leader, assembly] : assemblies | std::views::reverse) {
        InvestigationEvent& event = events.emplace_back(assembly.finish(*unread));
        if (event.toMs > event.fromMs || event.rebalances > 0) {
            event.peakLag = peakLag(lags, event.fromMs, event.toMs);
        }
    }
    sortNewestFirst(events);
    addComparisons(events);
    return events;
}

}  // namespace brokerscope
