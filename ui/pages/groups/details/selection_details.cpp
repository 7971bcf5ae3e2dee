#include "ui/pages/groups/details/selection_details.h"
#include "core/base/strings/counted.h"
#include "core/text/groups/finding_text.h"

#include "core/base/saturated.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/member_names.h"
#include "core/investigation/findings/finding_catalog.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_labels.h"
#include "core/text/groups/group_situation.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/groups/details/group_now.h"
#include "ui/pages/groups/timeline/member_rows.h"
#include "ui/pages/groups/timeline/time_ticks.h"
#include "ui/pages/groups/timeline/timeline_lanes.h"
#include "ui/parts/group_health.h"

namespace brokerscope {
namespace {

struct DetailTexts {
    Q_DECLARE_TR_FUNCTIONS(DetailTexts)
};

// With the date, unless it is today.
QString detailTime(std::int64_t ms) {
    if (isUndated(ms)) {
        return DetailTexts::tr("an unknown time");
    }
    const QTimeZone zone = QTimeZone::systemTimeZone();
    const bool isToday = dayText(ms, zone) == dayText(QDateTime::currentMSecsSinceEpoch(), zone);
    return (isToday ? clockText(ms, zone) : momentText(ms, zone)).section(u'.', 0, 0);
}

void addDetail(SelectionDetails& details, const QString& label, const QString& text,
               MemberIndex member = MemberIndex::None) {
    if (!text.isEmpty()) {
        details.rows.push_back({.label = label.toStdString(), .text = text.toStdString(), .member = member});
    }
}

void addEvidenceDetail(SelectionDetails& details, const EventEvidence& evidence) {
    if (const std::string place = evidenceLabel(evidence); !place.empty()) {
        details.rows.push_back(
            {.label = DetailTexts::tr("Evidence").toStdString(), .text = place, .evidence = evidence});
    }
}

QString memberOnHost(const GroupLanes& lanes, MemberIndex member) {
    const auto at = static_cast<std::size_t>(member);
    if (at >= lanes.members.size() || lanes.members[at].host.empty()) {
        return memberText(lanes, member);
    }
    return DetailTexts::tr("%1 on %2")
        .arg(memberText(lanes, member), QString::fromStdString(lanes.members[at].host).section(u'/', -1));
}

QString detailSpan(const LaneSpan& span, const TimelineSnapshot& timeline) {
    return span.toMs > timeline.lastMs
               ? DetailTexts::tr("since %1").arg(detailTime(span.fromMs))
               : DetailTexts::tr("%1 to %2").arg(detailTime(span.fromMs), detailTime(span.toMs));
}

void addOffsetDetails(SelectionDetails& details, const LagRow& row, std::int64_t readMs) {
    const PartitionVerdict& verdict = *row.verdict;
    QString committed = row.offsets->done < 0 ? DetailTexts::tr("no offset known") : grouped(row.offsets->done);
    if (verdict.state >= LagState::Blocked && verdict.stalledMs >= 0) {
        committed += DetailTexts::tr(", no progress since at least %1")
                         .arg(detailTime(saturatedDifference(readMs, verdict.stalledMs)));
    } else if (verdict.readPerHour > 0) {
        committed +=
            DetailTexts::tr(", advancing by %1").arg(QString::fromStdString(hourlyRateText(verdict.readPerHour)));
    }
    addDetail(details, DetailTexts::tr("Committed"), committed);
    QString log = verdict.logStart < 0
                      ? DetailTexts::tr("ends at %1").arg(grouped(row.offsets->logEnd))
                      : DetailTexts::tr("%1 to %2").arg(grouped(verdict.logStart), grouped(row.offsets->logEnd));
    if (verdict.writtenPerHour > 0) {
        log += DetailTexts::tr(", growing by %1").arg(QString::fromStdString(hourlyRateText(verdict.writtenPerHour)));
    }
    addDetail(details, DetailTexts::tr("Log"), row.offsets->logEnd < 0 ? DetailTexts::tr("unknown") : log);
    addDetail(details, DetailTexts::tr("Problem"), QString::fromStdString(row.offsets->problem));
    if (verdict.state != LagState::Stuck) {
        addDetail(details, DetailTexts::tr("Reason"), QString::fromStdString(verdict.reason));
    }
}

// -1: the next rebalance after that time is no probing one.
std::int64_t probeAfter(const TimelineSnapshot& timeline, std::int64_t timeMs) {
    const auto next = static_cast<std::size_t>(rebalanceBefore(timeline.rebalances, timeMs)) + 1;
    if (next >= timeline.rebalances.size()) {
        return nextProbeMs(timeline);
    }
    const Rebalance& rebalance = timeline.rebalances[next];
    return std::ranges::count(rebalance.triggers, GroupReason::Probing, &RebalanceTrigger::reason) > 0
               ? rebalance.span.fromMs
               : -1;
}

void addTaskDetails(SelectionDetails& details, const GroupNow& group, std::uint32_t partition, std::int64_t timeMs) {
    const TimelineSnapshot& timeline = *group.timeline();
    const GroupTasks tasks(timeline);
    const std::optional<TaskId> task = tasks.ofLane(timeline.lanes.partitions[partition]);
    if (!task) {
        return;
    }
    for (const GroupNow::TaskCopy& copy : group.copiesOf(partition, timeMs)) {
        const std::string progress = progressText(copy.progress);
        if (copy.role != TaskRole::Active) {
            addDetail(details, copy.role == TaskRole::Warmup ? DetailTexts::tr("Warm-up") : DetailTexts::tr("Standby"),
                      memberOnHost(timeline.lanes, copy.member) +
                          QString::fromStdString(progress.empty() ? "" : ", at " + progress),
                      copy.member);
        }
    }
    if (const std::int64_t probeMs = probeAfter(timeline, timeMs); probeMs >= 0) {
        addDetail(details, DetailTexts::tr("Group"),
                  DetailTexts::tr("waits for warm-ups; next probe at %1").arg(detailTime(probeMs)));
    }
    addDetail(details, DetailTexts::tr("Reads"), stringListOf(tasks.inputsOf(*task)).join(QStringLiteral(", ")));
}

SelectionDetails silenceDetails(const SilentMember& silent, const MemberLane& lane) {
    SelectionDetails details{
        .title = DetailTexts::tr("%1 is silent").arg(QString::fromStdString(silent.name)),
        .advice = DetailTexts::tr(
            "Check that process. A blocked handler and a crash look the same until the session expires.")};
    addDetail(details, DetailTexts::tr("Host"), QString::fromStdString(lane.host).section(u'/', -1));
    addDetail(details, DetailTexts::tr("Last commit"), detailTime(silent.commitMs));
    addEvidenceDetail(details, silent.commit);
    addDetail(details, DetailTexts::tr("Lag"),
              DetailTexts::tr("%1 in %2")
                  .arg(grouped(silent.unread), QString::fromStdString(counted(silent.partitions, "partition"))));
    if (silent.sessionMs > 0) {
        addDetail(details, DetailTexts::tr("Session"),
                  DetailTexts::tr("%1 (session.timeout.ms)").arg(spanText(silent.sessionMs)));
    }
    if (silent.pollIntervalMs > 0) {
        addDetail(details, DetailTexts::tr("Poll limit"),
                  DetailTexts::tr("%1 (its rebalance timeout)").arg(spanText(silent.pollIntervalMs)));
    }
    return details;
}

QString findingTitle(const Finding& finding) {
    const QString title = QString::fromStdString(finding.title);
    return finding.certainty == Certainty::Inferred ? DetailTexts::tr("%1 (inferred)").arg(title) : title;
}

}  // namespace

SelectionDetails findingDetails(const Finding& finding) {
    SelectionDetails details{.title = findingTitle(finding),
                             .lead = QString::fromStdString(finding.message) + u'.',
                             .advice = QString::fromStdString(finding.advice)};
    // A button opens the blocking record.
    if (!finding.next.empty() && finding.blockingRecords.empty()) {
        addDetail(details, DetailTexts::tr("Next"), QString::fromStdString(escapedName(finding.next)));
    }
    if (const auto cause = findingCatalog().find(finding.effectOf); cause != findingCatalog().end()) {
        details.advice = DetailTexts::tr("Probably an effect of \"%1\": see that first.")
                             .arg(QString::fromStdString(cause->second.title));
    }
    if (finding.timeMs > 0 && !isUndated(finding.timeMs)) {
        QString time = detailTime(finding.timeMs);
        const FindingEpisode latest =
            finding.episodes.empty() ? FindingEpisode{finding.timeMs, finding.timeMs} : finding.episodes.back();
        if (finding.isOngoing == true) {
            time = DetailTexts::tr("since %1").arg(detailTime(latest.fromMs));
        } else if (finding.isOngoing && latest.fromMs < latest.toMs) {
            time = DetailTexts::tr("%1 to %2, over").arg(detailTime(latest.fromMs), detailTime(latest.toMs));
        } else if (finding.isOngoing) {
            time = DetailTexts::tr("%1, over").arg(time);
        }
        addDetail(details, DetailTexts::tr("Time"), time);
    }
    if (finding.episodes.size() > 1) {
        addDetail(details, DetailTexts::tr("Episodes"), QString::fromStdString(findingTimeText(finding)));
    }
    return details;
}

SelectionDetails rebalanceDetails(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::int64_t nowMs) {
    RebalanceStory story = storyOf(timeline, rebalance, nowMs, QTimeZone::systemTimeZone());
    story.lines.push_back({.label = DetailTexts::tr("Moves").toStdString(), .text = movesSummary(rebalance)});
    return {.title = story.isRunning ? DetailTexts::tr("%1: in progress").arg(story.title) : story.title,
            .rows = std::move(story.lines)};
}

SelectionDetails memberDetails(const GroupNow& group, MemberIndex member, int interval) {
    const TimelineSnapshot& timeline = *group.timeline();
    const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(member)];
    if (const SilentMember* silent = group.silence(member); silent != nullptr && interval < 0) {
        return silenceDetails(*silent, lane);
    }
    SelectionDetails details{.title = memberOnHost(timeline.lanes, member)};
    if (!lane.intervals.empty()) {
        const MemberInterval& shown =
            lane.intervals[std::min(static_cast<std::size_t>(interval), lane.intervals.size() - 1)];
        QString life = detailSpan(lifeOf(lane), timeline);
        if (hasLeft(lane, timeline)) {
            const GroupReason reason = departureReason(timeline.incidents, member, lifeOf(lane).toMs);
            life += QString::fromStdString(", then " + std::string(reasonLabel(reason, true)));
        }
        addDetail(details, DetailTexts::tr("Seen"), life, member);
        const QString assignment =
            shown.assigned ? assignmentShown(shown.assigned, timeline) : DetailTexts::tr("unknown");
        addDetail(details, DetailTexts::tr("Assignment"),
                  QStringLiteral("%1 (%2)").arg(assignment, detailSpan(shown.span, timeline)));
        addEvidenceDetail(details, shown.evidence);
    }
    if (const LaneMark* commit = group.lastCommit(member)) {
        addDetail(details, DetailTexts::tr("Last commit"), detailTime(commit->timeMs));
    }
    if (isStillClassic(timeline, lane)) {
        addDetail(details, DetailTexts::tr("Protocol"), DetailTexts::tr("classic: it has not migrated yet"));
    }
    addDetail(details, DetailTexts::tr("Member ID"), QString::fromStdString(lane.memberId));
    return details;
}

SelectionDetails partitionDetails(const GroupNow& group, std::uint32_t partition, int interval, std::int64_t timeMs) {
    const TimelineSnapshot& timeline = *group.timeline();
    const PartitionLane& lane = timeline.lanes.partitions[partition];
    SelectionDetails details{.title = partitionText(timeline, lane)};
    EventEvidence evidence;
    const std::optional<LagRow> row = group.lagOf(partition);
    if (row) {
        details.title += QStringLiteral(": ") + lagStateText(row->verdict->state);
        addOffsetDetails(details, *row, group.lag().timeMs);
    }
    if (!lane.intervals.empty()) {
        const OwnershipInterval& shown =
            lane.intervals[std::min(static_cast<std::size_t>(interval), lane.intervals.size() - 1)];
        QString owner = shown.ownership == Ownership::Unknown ? DetailTexts::tr("unknown")
                                                              : memberOnHost(timeline.lanes, shown.owner);
        if (interval >= 0 || shown.span.toMs <= timeline.lastMs) {
            owner += QStringLiteral(", ") + detailSpan(shown.span, timeline);
        }
        addDetail(details, DetailTexts::tr("Owner"), owner, shown.owner);
        evidence = shown.evidence;
    }
    addTaskDetails(details, group, partition, timeMs < 0 ? timeline.lastMs : std::min(timeMs, timeline.lastMs));
    if (row && interval < 0 && row->verdict->lastCommit.offset >= 0) {
        evidence = {.source = EventSource::Offsets, .record = row->verdict->lastCommit};
    }
    if (row && interval < 0 && row->verdict->pendingCommit != nullptr) {
        evidence = {.source = EventSource::Offsets, .record = row->verdict->pendingCommit->record};
    }
    addEvidenceDetail(details, evidence);
    return details;
}

SelectionDetails recordDetails(const TopicRecordPlace& place, const RecordPreview* preview, const std::string& oddity,
                               bool isDropped) {
    const QString title = isDropped ? DetailTexts::tr("Last dropped record of partition %1: offset %2")
                                    : DetailTexts::tr("Record of partition %1: offset %2");
    SelectionDetails details{.title = title.arg(place.partition).arg(grouped(place.offset)), .isWarning = true};
    if (!oddity.empty()) {
        details.advice = DetailTexts::tr("It %1.").arg(QString::fromStdString(oddity));
    }
    if (preview == nullptr || !preview->problem.isEmpty()) {
        details.lead = preview == nullptr ? DetailTexts::tr("Reading…") : preview->problem;
        return details;
    }
    if (preview->timestampMs > 0) {
        details.title += DetailTexts::tr(", written %1").arg(detailTime(preview->timestampMs));
    }
    addDetail(details, DetailTexts::tr("Key"), QString::fromStdString(preview->key));
    addDetail(details, DetailTexts::tr("Value"), QString::fromStdString(preview->value));
    return details;
}

}  // namespace brokerscope
