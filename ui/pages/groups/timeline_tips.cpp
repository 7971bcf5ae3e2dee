#include "ui/pages/groups/timeline_tips.h"

#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/schema/schema_registry.h"
#include "core/text/groups/group_labels.h"
#include "core/text/groups/rebalance_sentences.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/timeline/time_ticks.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/parts/group_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace brokerscope {
namespace {

// Makes the tip of one place.
class TipWriter {
public:
    TipWriter(const SharedTimeline& timeline, const TimelineHit& hit, std::int64_t nowMs, const QTimeZone& zone)
        : m_shared(timeline)
        , m_timeline(*timeline)
        , m_lanes(timeline->lanes)
        , m_hit(hit)
        , m_nowMs(nowMs)
        , m_zone(zone) {}

    QString write() {
        if (m_hit.row) {
            writeRow();
        }
        if (m_hit.intervals > 1) {
            m_lines.append(QCoreApplication::translate("TimelineTips", "%1 intervals here: zoom in to see each one")
                               .arg(m_hit.intervals));
        }
        if (m_hit.part != TimelineHit::Part::Names) {
            writeRebalance();
        }
        m_lines.removeAll(QString());
        return m_lines.join(QLatin1Char('\n'));
    }

private:
    void writeRow() {
        const LaneRow row = *m_hit.row;
        writeSign(row);
        switch (row.kind) {
            case LaneKind::State:
                writeInterval(m_lanes.states, [this](const StateInterval& state) { writeState(state); });
                return;
            case LaneKind::Member:
                writeName(MemberIndex{row.index});
                writeInterval(m_lanes.members[row.index].intervals,
                              [this](const MemberInterval& interval) { writeMember(interval); });
                return;
            case LaneKind::Partition:
                m_lines.append(partitionText(m_timeline, m_lanes.partitions[row.index]));
                writeSources(m_lanes.partitions[row.index]);
                writeInterval(m_lanes.partitions[row.index].intervals,
                              [this](const OwnershipInterval& interval) { writeOwnership(interval); });
                return;
            default:
                m_lines.append(
                    QCoreApplication::translate("TimelineTips", "Click or press Space to expand or collapse"));
        }
    }

    template <class Intervals, class Write>
    void writeInterval(const Intervals& intervals, Write write) {
        if (m_hit.interval < 0 || static_cast<std::size_t>(m_hit.interval) >= intervals.size()) {
            return;
        }
        const auto& interval = intervals[static_cast<std::size_t>(m_hit.interval)];
        write(interval);
        writeSpan(interval.span, interval.evidence);
    }

    void writeSpan(const LaneSpan& span, const EventEvidence& evidence) {
        const bool goesOn = span.toMs == kStillGoing;
        m_lines.append(
            isUndated(span.fromMs)
                ? QCoreApplication::translate("TimelineTips", "Time unknown")
                : QCoreApplication::translate("TimelineTips", "%1 – %2 · %3")
                      .arg(clockText(span.fromMs, m_zone),
                           goesOn ? QCoreApplication::translate("TimelineTips", "now") : clockText(span.toMs, m_zone),
                           spanText(std::max<std::int64_t>(0, (goesOn ? m_nowMs : span.toMs) - span.fromMs))));
        QStringList how{QString::fromUtf8(certaintyName(span.certainty).data()), evidenceShown(evidence)};
        if (span.doubtMs > 0) {
            how.append(
                QCoreApplication::translate("TimelineTips", "started up to %1 earlier").arg(spanText(span.doubtMs)));
        }
        how.removeAll(QString());
        m_lines.append(how.join(QStringLiteral(" · ")));
    }

    void writeState(const StateInterval& state) {
        QStringList parts{state.state.empty() ? QCoreApplication::translate("TimelineTips", "unknown state")
                                              : QString::fromStdString(state.state),
                          QString::fromStdString(epochLabel(state.type, state.epoch))};
        if (state.assignmentEpoch >= 0) {
            parts.append(QCoreApplication::translate("TimelineTips", "assignment epoch %1").arg(state.assignmentEpoch));
        }
        parts.append(QString::fromStdString(state.assignor));
        parts.removeAll(QString());
        m_lines.append(parts.join(QStringLiteral(" · ")));
    }

    // A task has the partition of its number of each topic that its subtopology reads.
    void writeSources(const PartitionLane& lane) {
        const GroupTasks tasks(m_timeline);
        if (const auto task = tasks.ofLane(lane); task && !tasks.inputsOf(*task).empty()) {
            m_lines.append(QCoreApplication::translate("TimelineTips", "input partitions: %1")
                               .arg(stringListOf(tasks.inputsOf(*task)).join(QStringLiteral(", "))));
        }
    }

    void writeName(MemberIndex member) {
        const MemberLane& lane = m_lanes.members[static_cast<std::size_t>(member)];
        QStringList parts{memberText(m_lanes, member), QString::fromStdString(lane.host)};
        if (!lane.instanceId.empty()) {
            parts.append(
                QCoreApplication::translate("TimelineTips", "static %1").arg(QString::fromStdString(lane.instanceId)));
        }
        parts.removeAll(QString());
        m_lines.append(visibleText(parts.join(QStringLiteral(" · "))));
        const QString id = visibleText(QString::fromStdString(lane.memberId));
        m_lines.append(QCoreApplication::translate("TimelineTips", "member ID: %1").arg(id));
    }

    void writeMember(const MemberInterval& interval) {
        if (interval.epoch >= 0) {
            const std::string epoch = epochLabel(m_timeline.type, interval.epoch);
            m_lines.append(QString::fromStdString(m_timeline.type == GroupType::Classic ? epoch : "member " + epoch));
        }
        if (interval.stateCode >= 0) {
            const Reconciliation state = reconciliationOf(m_timeline.type, interval.stateCode);
            m_lines.append(QString::fromUtf8(reconciliationName(m_timeline.type, state).data()));
        }
        writeAssignment(QCoreApplication::translate("TimelineTips", "assignment: %1"), interval.assigned);
        if (interval.pendingRevocation && !interval.pendingRevocation->empty()) {
            writeAssignment(QCoreApplication::translate("TimelineTips", "pending revocation: %1"),
                            interval.pendingRevocation);
        }
        if (interval.target && interval.assigned && *interval.target != *interval.assigned) {
            writeAssignment(QCoreApplication::translate("TimelineTips", "target: %1"), interval.target);
        }
        if (interval.topics) {
            m_lines.append(
                QCoreApplication::translate("TimelineTips", "subscribed to %1").arg(namesShown(interval.topics)));
        }
        if (interval.isAway) {
            m_lines.append(
                QCoreApplication::translate("TimelineTips", "away: static member left, its assignment is retained"));
        }
    }

    void writeAssignment(const QString& sentence, const SharedAssignment& assignment) {
        m_lines.append(sentence.arg(assignment ? assignmentShown(assignment, m_timeline)
                                               : QCoreApplication::translate("TimelineTips", "unknown")));
    }

    void writeOwnership(const OwnershipInterval& interval) {
        QString text;
        switch (interval.ownership) {
            case Ownership::Owned:
                text = memberText(m_lanes, interval.owner);
                break;
            case Ownership::PendingRevocation:
                text = QCoreApplication::translate("TimelineTips", "pending revocation by %1")
                           .arg(memberText(m_lanes, interval.owner));
                break;
            case Ownership::Unowned:
                text = QCoreApplication::translate("TimelineTips", "unassigned");
                break;
            case Ownership::Unknown:
                text = QCoreApplication::translate("TimelineTips", "owner unknown");
                break;
        }
        if (interval.next != MemberIndex::None) {
            text += QCoreApplication::translate("TimelineTips", ", target: %1").arg(memberText(m_lanes, interval.next));
        }
        m_lines.append(text);
    }

    void writeSign(LaneRow row) {
        if (m_hit.sign < 0) {
            return;
        }
        TimelineLanes lanes;
        lanes.setTimeline(m_shared);
        const auto signs = m_hit.isError ? lanes.errors(row) : lanes.signs(row);
        if (static_cast<std::size_t>(m_hit.sign) >= signs.size()) {
            return;
        }
        const LaneSign& sign = signs[static_cast<std::size_t>(m_hit.sign)];
        QString text;
        if (sign.isViolation) {
            const Violation& violation = m_timeline.violations[sign.position];
            text = QCoreApplication::translate("TimelineTips", "invariant violated: %1 %2")
                       .arg(QString::fromUtf8(groupRuleSentence(violation.rule).data()),
                            QString::fromStdString(violation.found));
        } else {
            text = markText(m_lanes.marks[sign.position]);
        }
        m_lines.append(QStringLiteral("%1  %2").arg(clockText(sign.timeMs, m_zone), text));
    }

    void writeRebalance() {
        if (m_hit.rebalance < 0) {
            return;
        }
        const Rebalance& one = m_timeline.rebalances[static_cast<std::size_t>(m_hit.rebalance)];
        const auto at = static_cast<std::size_t>(m_hit.rebalance);
        m_lines.append(
            QCoreApplication::translate("TimelineTips", "Rebalance %1: %2")
                .arg(QString::number(one.number), QString::fromStdString(rebalanceSentence(m_timeline, at))));
    }

    const SharedTimeline& m_shared;
    const TimelineSnapshot& m_timeline;
    const GroupLanes& m_lanes;
    const TimelineHit& m_hit;
    std::int64_t m_nowMs;
    const QTimeZone& m_zone;
    QStringList m_lines;
};

// Of the pixel column.
QString unreadTip(const TimelineView& view, const TimelineHit& hit) {
    const UnreadTrack& track = view.unread();
    const std::int64_t toMs = hit.timeMs + static_cast<std::int64_t>(view.scale().msPerPixel());
    const UnreadTrack::Level level = track.peak(hit.timeMs, toMs);
    QStringList lines{QCoreApplication::translate("TimelineTips", "Not consumed at %1: %2 of %3")
                          .arg(clockText(hit.timeMs, QTimeZone::systemTimeZone()), grouped(level.partitions),
                               grouped(track.maximum()))};
    if (level.harmful > 0) {
        lines.append(QCoreApplication::translate("TimelineTips", "%1 of them stuck or paused for too long")
                         .arg(grouped(level.harmful)));
    }
    if (!track.unread().isKnown(hit.timeMs, toMs)) {
        lines.append(QCoreApplication::translate("TimelineTips", "The sources may hide further pauses here."));
    }
    return lines.join(u'\n');
}

QString pauseTip(const UnreadPeriod* period, std::int64_t nowMs) {
    if (period == nullptr || period->fromMs >= period->toMs) {
        return {};
    }
    return QCoreApplication::translate("TimelineTips", "not consumed for %1, from %2")
        .arg(spanText(std::min(period->toMs, nowMs) - period->fromMs),
             clockText(period->fromMs, QTimeZone::systemTimeZone()));
}

// Its name, its state, and the first of its silent members.
QStringList foldTip(const TimelineView& view, LaneRow row, std::int64_t nowMs) {
    constexpr qsizetype kMaxLines = 5;
    const MemberFold* fold = view.folded()->foldOf(row);
    const TopicBand* band = view.folded()->bandOf(row);
    QStringList lines{view.folded()->nameOf(row, QTimeZone::systemTimeZone())};
    if (fold != nullptr && !fold->stem.empty()) {
        lines.front() = QString::fromStdString(fold->stem);
    }
    const TimelineView::Statuses& statuses = view.statuses();
    if (statuses != nullptr && band != nullptr) {
        lines.append(statuses->ofPartitions(band->lanes).texts.value(0));
    } else if (statuses != nullptr && fold != nullptr) {
        lines.append(statuses->ofMembers(fold->byJoin, nowMs).texts.value(0));
        for (const std::uint32_t member : fold->byJoin) {
            if (lines.size() < kMaxLines && statuses->silentSinceMs(MemberIndex{member}) >= 0) {
                lines.append(statuses->silenceText(MemberIndex{member}, nowMs));
            }
        }
    }
    return lines;
}

// What the snapshot alone does not show.
QStringList troubleTip(const TimelineView& view, const TimelineHit& hit, std::int64_t nowMs) {
    if (hit.part == TimelineHit::Part::Unread) {
        return {unreadTip(view, hit)};
    }
    const LaneRow row = hit.row.value_or(LaneRow());
    if (row.kind == LaneKind::Member && view.statuses() != nullptr) {
        return {view.statuses()->silenceText(MemberIndex{row.index}, nowMs)};
    }
    if (row.kind == LaneKind::Partition && hit.part == TimelineHit::Part::Bars) {
        return {pauseTip(unreadPeriodAt(view.unread().unread(), PartitionIndex{row.index}, hit.timeMs), nowMs)};
    }
    return view.folded() != nullptr && view.folded()->parentOf(row) == row ? foldTip(view, row, nowMs) : QStringList();
}

// It is short, because it must not cover the member's partitions.
QString foldedMemberTip(const TimelineSnapshot& timeline, MemberIndex member, int interval) {
    const auto& intervals = timeline.lanes.members[static_cast<std::size_t>(member)].intervals;
    QString text = memberText(timeline.lanes, member);
    if (const auto at = static_cast<std::size_t>(interval); at < intervals.size() && intervals[at].assigned) {
        text += QStringLiteral(" · ") + assignmentShown(intervals[at].assigned, timeline);
    }
    return text;
}

QString viewTip(const TimelineView& view, const TimelineHit& hit, std::int64_t nowMs) {
    if (view.shown() == nullptr) {
        return {};
    }
    QStringList lines = troubleTip(view, hit, nowMs);
    if (hit.row && hit.row->kind == LaneKind::Member && view.folded() != nullptr && !view.folded()->isOpen(*hit.row)) {
        lines.prepend(foldedMemberTip(*view.shown(), MemberIndex{hit.row->index}, hit.interval));
    } else {
        lines.insert(hit.row && hit.row->isLane() ? 0 : lines.size(),
                     timelineTip(view.shown(), hit, nowMs, QTimeZone::systemTimeZone()));
    }
    lines.removeAll(QString());
    return lines.join(u'\n');
}

}  // namespace

QString markText(const LaneMark& mark) {
    QString text;
    switch (mark.kind) {
        case LaneMark::Kind::Committed:
            text = QCoreApplication::translate("TimelineTips", "committed offsets");
            break;
        case LaneMark::Kind::Refused:
            text = mark.errorCode == 0
                       ? QCoreApplication::translate("TimelineTips", "failed")
                       : QCoreApplication::translate("TimelineTips", "rejected with %1")
                             .arg(QString::fromStdString(SchemaRegistry::embedded().errorName(mark.errorCode)));
            break;
        case LaneMark::Kind::StaleCommit:
            text = QCoreApplication::translate("TimelineTips", "stale commit rejected with %1")
                       .arg(QString::fromStdString(SchemaRegistry::embedded().errorName(mark.errorCode)));
            break;
        case LaneMark::Kind::BackwardCommit:
            text = QCoreApplication::translate("TimelineTips", "commit went backwards");
            break;
        case LaneMark::Kind::OffsetReset:
            text = QCoreApplication::translate("TimelineTips", "offset reset");
            break;
        case LaneMark::Kind::OffsetsSet:
            text = QCoreApplication::translate("TimelineTips", "offsets set from outside the group");
            break;
        case LaneMark::Kind::Deleted:
            text = QCoreApplication::translate("TimelineTips", "group deleted");
            break;
        case LaneMark::Kind::CoordinatorMoved:
            text = mark.broker < 0 || (mark.evidence.source == EventSource::BrokerLog && !mark.words.empty())
                       ? QCoreApplication::translate("TimelineTips", "coordinator moved or restarted")
                       : QCoreApplication::translate("TimelineTips", "coordinator moved to broker %1").arg(mark.broker);
            break;
        case LaneMark::Kind::TopicChanged:
            return QString::fromStdString(mark.words);
        case LaneMark::Kind::ClockJump:
            text = QCoreApplication::translate("TimelineTips", "clock jump");
            break;
    }
    const QString words = QString::fromStdString(mark.words);
    return words.isEmpty() ? text : QStringLiteral("%1: %2").arg(text, words);
}

QString timelineTip(const SharedTimeline& timeline, const TimelineHit& hit, std::int64_t nowMs, const QTimeZone& zone) {
    return TipWriter(timeline, hit, nowMs, zone).write();
}

TimelineWords timelineWords(const TimelineView& view, const std::function<std::int64_t()>& nowMs) {
    return {.reason = [](GroupReason reason) { return QString::fromUtf8(reasonLabel(reason, true).data()); },
            .partition = [&view](const PartitionLane& lane) { return partitionText(*view.shown(), lane); },
            .assignment = [&view](const SharedAssignment& held) { return assignmentShown(held, *view.shown()); },
            .duration = [](std::int64_t ms) { return spanText(ms); },
            .toolTip = [&view, nowMs](const TimelineHit& hit) { return viewTip(view, hit, nowMs()); }};
}

}  // namespace brokerscope
