#include "ui/models/groups/rebalance_story.h"

#include "core/groups/undated_time.h"
#include "ui/models/base/value_format.h"
#include "ui/models/groups/group_words.h"

#include <QCoreApplication>
#include <QDateTime>

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxNamedMembers = 8;

// Writes the rows of one rebalance.
class StoryWriter {
    Q_DECLARE_TR_FUNCTIONS(RebalanceStory)

public:
    StoryWriter(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::int64_t nowMs)
        : m_lanes(timeline.lanes), m_rebalance(rebalance), m_nowMs(nowMs) {}

    RebalanceStory write(const QTimeZone& zone) {
        triggers();
        if (isRunning()) {
            waiting();
        }
        times(zone);
        protocol();
        slowest();
        evidence();
        phases();
        return {tr("Rebalance %1").arg(m_rebalance.number), isRunning(), std::move(m_lines)};
    }

    static QStringList flagOf(const GroupLanes& lanes, const Rebalance& one) {
        QString cause = one.triggers.empty() ? reasonText(GroupReason::Unknown) : triggerText(lanes, one.triggers[0]);
        cause += one.triggers.size() > 1 ? QStringLiteral(" +%1").arg(one.triggers.size() - 1) : QString();
        const QString moved = cause + movedText(movedIn(one).size(), one.hasRawAssignments || one.hasUnknownOwners);
        const QString took = one.span.toMs == kStillGoing ? tr("in progress") : tookText(one);
        return {one.isUnseen && one.hasUnknownOwners ? moved : moved + QStringLiteral(" · ") + took, moved, cause,
                causeWord(one.triggers.empty() ? RebalanceTrigger() : one.triggers.front())};
    }

    static QStringList flagOf(const RebalanceList& all, std::size_t first, std::size_t last) {
        std::vector<std::pair<QString, int>> causes;  // as they came
        std::set<PartitionIndex> moved;
        bool hasRawAssignments = false;
        for (std::size_t at = first; at <= last; ++at) {
            for (const RebalanceTrigger& trigger : all[at].triggers) {
                const QString cause = causeWord(trigger);
                const auto known = std::ranges::find(causes, cause, &std::pair<QString, int>::first);
                ++(known != causes.end() ? *known : causes.emplace_back(cause, 0)).second;
            }
            moved.merge(movedIn(all[at]));
            hasRawAssignments = hasRawAssignments || all[at].hasRawAssignments || all[at].hasUnknownOwners;
        }
        QStringList parts;
        for (const auto& [cause, count] : causes) {
            parts.append(QStringLiteral("%1 %2").arg(count).arg(cause));
        }
        const QString summary = parts.join(QStringLiteral(", "));
        return {summary + movedText(moved.size(), hasRawAssignments), summary,
                tr("%1 rebalances").arg(last - first + 1)};
    }

private:
    static QString movedText(std::size_t count, bool isAtLeast) {
        if (isAtLeast && count == 0) {
            return {};
        }
        return QStringLiteral(" · ") +
               (isAtLeast ? tr("at least %1 moved") : tr("%1 moved")).arg(grouped(static_cast<std::int64_t>(count)));
    }
    static std::set<PartitionIndex> movedIn(const Rebalance& one) {
        std::set<PartitionIndex> partitions;
        std::ranges::transform(one.moved, std::inserter(partitions, partitions.end()), &MovedPartition::partition);
        return partitions;
    }
    static QString causeWord(const RebalanceTrigger& trigger) {
        return trigger.reason == GroupReason::Unknown && trigger.member != MemberIndex::None
                   ? tr("left or timed out")
                   : reasonText(trigger.reason);
    }

    bool isRunning() const { return m_rebalance.span.toMs == kStillGoing; }
    std::int64_t lengthOf(const LaneSpan& span) const {
        return std::max<std::int64_t>(0, (span.toMs == kStillGoing ? m_nowMs : span.toMs) - span.fromMs);
    }
    StoryLine& add(const QString& label, const QString& text) { return m_lines.emplace_back(StoryLine{label, text}); }

    void triggers() {
        for (const RebalanceTrigger& trigger : m_rebalance.triggers) {
            const QString words = QString::fromStdString(trigger.words);
            QString text = triggerText(m_lanes, trigger);
            if (trigger.lastAliveMs >= 0) {
                text += tr(" after %1 of silence").arg(spanText(trigger.timeMs - trigger.lastAliveMs));
            } else if ((trigger.certainty == Certainty::Observed || trigger.evidence.line) && words.contains(u": ")) {
                text += words.mid(words.indexOf(u": "));  // the client's own reason, the topics that changed
            }
            text += trigger.certainty == Certainty::Inferred ? tr(" (inferred)") : QString();
            StoryLine& line = add(m_lines.empty() ? tr("Trigger") : QString(), text);
            line.toolTip = words;
            line.member = trigger.member;
        }
    }

    void waiting() {
        const std::vector<MemberIndex>& pending = m_rebalance.waitingFor;
        const StateInterval state = m_lanes.states.empty() ? StateInterval() : m_lanes.states.back();
        if (!pending.empty()) {
            const std::size_t named = std::min(pending.size(), kMaxNamedMembers);
            const QString names =
                membersText(m_lanes, {pending.begin(), pending.begin() + static_cast<std::ptrdiff_t>(named)});
            const QString more = named < pending.size() ? tr(" and %1 more").arg(pending.size() - named) : QString();
            add(tr("Pending members"), names + more).isPressing = true;
        } else if (m_rebalance.type == GroupType::Classic && state.evidence.source == EventSource::Describe) {
            add(tr("Pending members"), tr("not reported by the coordinator")).isPressing = true;
        } else if (state.state == "Assigning") {
            add(tr("Waiting for"), tr("the assignment interval, then any member's heartbeat")).isPressing = true;
        }
        if (m_rebalance.waitsAtMostUntilMs >= 0) {
            const std::int64_t left = m_rebalance.waitsAtMostUntilMs - m_nowMs;
            add(tr("Rebalance timeout"), left > 0 ? tr("in %1").arg(spanText(left)) : tr("expired")).isPressing = true;
        }
    }

    void times(const QTimeZone& zone) {
        const LaneSpan& span = m_rebalance.span;
        if (isUndated(span.fromMs)) {
            return;
        }
        StoryLine& started =
            add(tr("Started"), QDateTime::fromMSecsSinceEpoch(span.fromMs, zone).toString(u"HH:mm:ss.zzz"));
        if (span.doubtMs >= kLeastToldDoubtMs) {
            started.toolTip = tr("Or up to %1 earlier, between two polls").arg(spanText(span.doubtMs));
        }
        const QString length = isRunning() ? tr("%1 so far").arg(spanText(lengthOf(span))) : tookText(m_rebalance);
        add(tr("Duration"), m_rebalance.isInterrupted ? tr("%1, interrupted by the next one").arg(length) : length);
        const auto unread = std::ranges::max_element(m_rebalance.moved, {}, &MovedPartition::unreadMs);
        if (unread != m_rebalance.moved.end() && unread->unreadMs >= 0) {
            add(tr("Unread for"), tr("up to %1").arg(spanText(unread->unreadMs))).toolTip =
                tr("From the previous owner's last activity to the new assignment");
        }
    }

    void protocol() {
        const auto number = [](std::int32_t epoch) { return epoch < 0 ? QStringLiteral("?") : QString::number(epoch); };
        if (m_rebalance.epochBefore >= 0 || m_rebalance.epochAfter >= 0) {
            const QString folded =
                m_rebalance.foldedEpochs > 0 ? tr(" (%1 without moves)").arg(m_rebalance.foldedEpochs) : QString();
            add(m_rebalance.type == GroupType::Classic ? tr("Generation") : tr("Epoch"),
                QStringLiteral("%1 → %2%3")
                    .arg(number(m_rebalance.epochBefore), number(m_rebalance.epochAfter), folded));
        }
        if (!m_rebalance.mode.empty()) {
            add(tr("Protocol"),
                m_rebalance.mode == "eager" ? tr("Eager (all partitions revoked)") : tr("Cooperative (incremental)"));
        }
    }

    void slowest() {
        if (m_rebalance.slowest != MemberIndex::None) {
            add(tr("Slowest member"),
                tr("%1, %2 for %3")
                    .arg(memberText(m_lanes, m_rebalance.slowest), phaseText(m_rebalance.slowestPhase.kind),
                         spanText(lengthOf(m_rebalance.slowestPhase.span))))
                .member = m_rebalance.slowest;
        }
    }

    void evidence() {
        QStringList shown;
        for (const RebalanceTrigger& trigger : m_rebalance.triggers) {
            if (const QString text = evidenceShown(trigger.evidence); !text.isEmpty() && !shown.contains(text)) {
                add(shown.isEmpty() ? tr("Evidence") : QString(), text).evidence = trigger.evidence;
                shown.append(text);
            }
        }
    }

    // Of each kind the longest one.
    void phases() {
        std::map<RebalancePhaseKind, std::int64_t> longest;
        for (const RebalancePhase& phase : m_rebalance.phases) {
            longest[phase.kind] = std::max(longest[phase.kind], lengthOf(phase.span));
        }
        longest.erase(RebalancePhaseKind::NotLogged);
        for (const auto& [kind, ms] : longest) {
            add(kind == longest.begin()->first ? tr("Phases") : QString(), phaseText(kind) + u' ' + spanText(ms));
        }
    }

    const GroupLanes& m_lanes;
    const Rebalance& m_rebalance;
    std::int64_t m_nowMs;
    std::vector<StoryLine> m_lines;
};

}  // namespace

RebalanceStory storyOf(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::int64_t nowMs,
                       const QTimeZone& zone) {
    return StoryWriter(timeline, rebalance, nowMs).write(zone);
}

QStringList flagTexts(const TimelineSnapshot& timeline, std::size_t first, std::size_t last) {
    return first == last ? StoryWriter::flagOf(timeline.lanes, timeline.rebalances[first])
                         : StoryWriter::flagOf(timeline.rebalances, first, last);
}

}  // namespace brokerscope
