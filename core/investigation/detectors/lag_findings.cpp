#include "core/investigation/detectors/lag_findings.h"
#include "core/base/strings/shell_word.h"
#include <fmt/ranges.h>

#include "core/base/saturated.h"
#include "core/base/strings/rounded_duration.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/replica_states.h"
#include "core/storage/consumer_offsets/group_type.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMinPartitionsForHot = 3;
constexpr std::size_t kMaxSpelledOut = 4;  // stuck partitions of a topic
constexpr std::int64_t kMinUnexplainedMs = 60'000;
constexpr std::int64_t kMinLastRecordMs = 10'000;  // two default commit intervals
constexpr double kMinHotShare = 0.6;
// At low rates a sticky partitioner stays with one partition for long.
constexpr std::int64_t kMinHotPerHour = 50 * std::int64_t{3'600};

// "0-3,7" of ascending numbers.
std::string numberRanges(const std::vector<std::int32_t>& numbers) {
    std::string text;
    for (auto first = numbers.begin(); first != numbers.end();) {
        const auto gap = std::adjacent_find(first, numbers.end(),
                                            [](std::int64_t one, std::int64_t next) { return next != one + 1; });
        const auto last = std::min(gap, numbers.end() - 1);
        text += (text.empty() ? "" : ",") + std::to_string(*first) + (last != first ? '-' + std::to_string(*last) : "");
        first = last + 1;
    }
    return text;
}

// "; that record is text, while its neighbours are JSON"; empty: no record is odd.
std::string oddityClause(const OddRecord& record, std::int64_t unreadOffset) {
    if (record.offset < 0) {
        return {};
    }
    return record.offset == unreadOffset ? "; that record " + record.oddity
                                         : fmt::format("; offset {} {}", record.offset, record.oddity);
}

// The partitions [first, end) of a reading, which are those of one topic.
class TopicLagRules {
public:
    TopicLagRules(const GroupLag& lag, std::size_t first, std::size_t end, FindingTallies& tallies)
        : m_lag(lag), m_first(first), m_end(end), m_subject{{}, lag.group, row(first).topic}, m_tallies(tallies) {}

    void apply() {
        for (std::size_t at = m_first; at < m_end; ++at) {
            m_hasUnassignedRecords |= verdict(at).state == LagState::Unassigned && verdict(at).hasUnread;
        }
        for (std::size_t at = m_first; at < m_end; ++at) {
            checkPartition(at);
            checkPause(at);
            checkCoverage(at);
        }
        checkStuck();
        checkHotPartition();
        checkOffByOne();
        checkSum(LagState::Growing, "LAG_GROWING/cluster");
        checkSum(LagState::Stopped, "GROUP_STOPPED");
        checkSum(LagState::Inactive, "GROUP_STOPPED/inactive");
    }

private:
    const PartitionLag& row(std::size_t at) const { return (*m_lag.partitions)[at]; }
    const PartitionVerdict& verdict(std::size_t at) const { return m_lag.status->partitions[at]; }
    // A pasted table has no time, and LAG_SNAPSHOT says what it leaves open.
    bool isUnknown(std::size_t at) const { return verdict(at).state == LagState::Unknown && !isUndated(m_lag.timeMs); }
    std::int64_t unread(std::size_t at) const {
        return verdict(at).hasUnread ? row(at).logEnd - verdict(at).unreadOffset : 0;
    }

    Occurrence occurrence(std::size_t at, std::string detail, std::int64_t value = 0) const {
        Occurrence one{.timeMs = m_lag.timeMs,
                       .evidence = {},
                       .detail = std::move(detail),
                       .value = static_cast<double>(value),
                       .memberId = verdict(at).ownerId,
                       .lastedMs = std::max<std::int64_t>({verdict(at).stalledMs, verdict(at).growingMs, 0}),
                       .values = {.isOngoing = true}};
        if (verdict(at).lastCommit.offset >= 0) {
            one.records = {verdict(at).lastCommit};
        }
        return one;
    }

    OddRecord oddRecord(std::size_t at) const {
        if (!verdict(at).oddity.empty()) {
            return {.offset = verdict(at).unreadOffset, .oddity = verdict(at).oddity};
        }
        return m_lag.oddRecordAt({row(at).topic, row(at).partition, row(at).done});
    }

    std::string stuckText(std::size_t at) const {
        const PartitionVerdict& one = verdict(at);
        return fmt::format("{} at offset {} for {} (lag {}, {}{}{})", partitionOfLag(row(at)), one.unreadOffset,
                           stallDurationText(one), unread(at), one.owner.empty() ? "no owner" : "owner " + one.owner,
                           oddityClause(oddRecord(at), one.unreadOffset), markerText(row(at).done, one.marker));
    }

    std::string stuckSummary(const std::vector<std::size_t>& ofOwner) const {
        std::vector<std::int32_t> numbers;
        std::int64_t stalledMs = INT64_MAX;
        for (const std::size_t at : ofOwner) {
            numbers.push_back(row(at).partition);
            stalledMs = std::min(stalledMs, verdict(at).stalledMs);
        }
        const std::string& owner = verdict(ofOwner.front()).owner;
        return fmt::format("{} partitions{} for {} ({})", numbers.size(), owner.empty() ? "" : " of " + owner,
                           roundedDuration(stalledMs), numberRanges(numbers));
    }

    void checkStuck() {
        std::map<std::string, std::vector<std::size_t>> byOwner;
        std::size_t count = 0;
        for (std::size_t at = m_first; at < m_end; ++at) {
            if (verdict(at).state == LagState::Stuck && verdict(at).isStallExplained) {
                m_tallies.hit("CONSUMER_STUCK/explained", m_subject,
                              occurrence(at, fmt::format("In {}, {}", partitionOfLag(row(at)), verdict(at).reason)));
            } else if (verdict(at).state == LagState::Stuck) {
                byOwner[verdict(at).owner].push_back(at);
                ++count;
            }
        }
        for (const auto& [owner, partitions] : byOwner) {
            const bool isSummed = count > kMaxSpelledOut && partitions.size() > 1;
            for (const std::size_t at : partitions) {
                Occurrence stuck = occurrence(at, !isSummed || oddRecord(at).offset >= 0 ? stuckText(at) : "");
                if (isSummed && at == partitions.front()) {
                    stuck.detail.insert(0, stuckSummary(partitions) + (stuck.detail.empty() ? "" : ", "));
                }
                stuck.blockingRecord = TopicRecordPlace{row(at).topic, row(at).partition,
                                                        std::max(verdict(at).unreadOffset, oddRecord(at).offset)};
                stuck.next = count == 1 ? fetchRecordCommand(*stuck.blockingRecord) : std::string();
                m_tallies.hit("CONSUMER_STUCK/cluster", m_subject, stuck);
            }
        }
    }

    void checkPartition(std::size_t at) {
        const PartitionVerdict& one = verdict(at);
        const std::string name = partitionOfLag(row(at));
        if (one.state == LagState::Expired) {
            const std::int64_t lost = one.logStart - row(at).done;
            m_tallies.hit(lost == 1 ? "RECORDS_EXPIRED/marker" : "RECORDS_EXPIRED", m_subject,
                          occurrence(at,
                                     fmt::format("{} is committed at {}, and its log starts at {}", name, row(at).done,
                                                 one.logStart),
                                     lost));
        } else if (one.state == LagState::Unassigned && one.lacksSubscriber) {
            m_tallies.hit("PARTITION_UNASSIGNED/subscriptions", {{}, m_lag.group},
                          occurrence(at, fmt::format("{} ({})", name, one.reason), unread(at)));
        } else if (one.state == LagState::Unassigned) {
            Occurrence unassigned = occurrence(at, name, unread(at));
            unassigned.isMinor = !m_hasUnassignedRecords;
            m_tallies.hit("PARTITION_UNASSIGNED", m_subject, unassigned);
        } else if (one.state == LagState::Restoring) {
            Occurrence restore = occurrence(at, fmt::format("{} (lag {}{})", one.reason, unread(at),
                                                            one.isRestoreReported ? ", owner " + one.owner : ""));
            restore.isInferred = !one.isRestoreReported;
            m_tallies.hit("TASK_RESTORING", m_subject, restore);
        } else if (one.state == LagState::Blocked && one.pendingCommit == nullptr) {
            m_tallies.hit("BLOCKED_BY_TRANSACTION/cluster", m_subject,
                          occurrence(at, fmt::format("In {}, {}", name, one.reason)));
        } else if (isUnknown(at) && row(at).lag.value_or(0) < 0) {
            m_tallies.hit("OFFSET_OUT_OF_RANGE/committed", m_subject,
                          occurrence(at, fmt::format("{} is committed at {}, and its log ends at {}", name,
                                                     row(at).done, row(at).logEnd)));
        }
    }

    void checkPause(std::size_t at) {
        const PartitionVerdict& one = verdict(at);
        if (!one.pause) {
            return;
        }
        const std::string name = partitionOfLag(row(at));
        Occurrence past = pastStall(name, *one.pause);
        if (!one.movedTask.empty()) {
            past.detail = fmt::format("{} had no commit for {}", one.movedTask, roundedDuration(one.pause->lengthMs()));
            m_tallies.hit("TASK_RESTORING/over", m_subject, past);
        } else if (one.deletedInPause > 0) {
            past.value = static_cast<double>(one.deletedInPause);
            past.detail =
                fmt::format("after a pause of {}, the commit of {} jumped from {} to {}, across the log start {}",
                            roundedDuration(one.pause->lengthMs()), name, one.pause->offset, one.pause->nextOffset,
                            one.pause->offset + one.deletedInPause);
            m_tallies.hit("RECORDS_EXPIRED/jumped", m_subject, past);
        }
    }

    void checkCoverage(std::size_t at) {
        const PartitionVerdict& one = verdict(at);
        const std::string name = partitionOfLag(row(at));
        const std::int64_t minStalledMs = one.mayCommitOffByOne ? kMinLastRecordMs : kMinUnexplainedMs;
        std::string missing;
        if (one.isRecordUnreadable) {
            missing = fmt::format("The oldest unread record of {} could not be fetched: {}", name, one.ageProblem);
        } else if (isUnknown(at) && one.mayBeOld && (unread(at) > 1 || one.stalledMs >= minStalledMs)) {
            missing = fmt::format("Whether the group keeps up with {} is not known: {}", name, one.reason);
        }
        if (!missing.empty() && one.state != LagState::Unsubscribed) {
            m_tallies.hit("NOT_OBSERVED/lag", {{}, m_lag.group},
                          {.timeMs = m_lag.timeMs, .evidence = {}, .detail = missing});
        }
    }

    void checkOffByOne() {
        for (std::size_t at = m_first; at < m_end; ++at) {
            if (verdict(at).commitsOffByOne && verdict(at).state != LagState::Unsubscribed) {
                Occurrence habit = occurrence(at, {});
                habit.lastedMs = 0;
                habit.values.isOngoing.reset();  // its start is not known
                m_tallies.hit("COMMIT_OFF_BY_ONE", m_subject, habit);
                return;
            }
        }
    }

    void checkHotPartition() {
        double total = 0;
        std::size_t hottest = m_first;
        for (std::size_t at = m_first; at < m_end; ++at) {
            if (verdict(at).writtenPerHour < 0) {
                return;
            }
            total += static_cast<double>(verdict(at).writtenPerHour);
            if (verdict(at).writtenPerHour > verdict(hottest).writtenPerHour) {
                hottest = at;
            }
        }
        const PartitionVerdict& hot = verdict(hottest);
        const double share = static_cast<double>(hot.writtenPerHour) / std::max(total, 1.0);
        const bool isGrowing = hot.state == LagState::Growing;
        const bool matters = isGrowing || (!hot.owner.empty() && hot.writtenPerHour >= kMinHotPerHour);
        if (m_end - m_first >= kMinPartitionsForHot && share >= kMinHotShare && matters) {
            Occurrence skew =
                occurrence(hottest, fmt::format("{} gets {:.0f} % of the records of the topic's {} partitions ({})",
                                                partitionOfLag(row(hottest)), 100 * share, m_end - m_first,
                                                hourlyRateText(hot.writtenPerHour)));
            skew.values.onsetMs = m_lag.timeMs - kEpisodeGapMs;  // the rates cover the past minutes
            m_tallies.hit(isGrowing ? "HOT_PARTITION" : "HOT_PARTITION/keepsUp", m_subject, skew);
        }
    }

    void checkSum(LagState state, std::string_view code) {
        std::size_t count = 0;
        std::size_t oldest = m_first;
        std::int64_t lag = 0;
        std::int64_t written = 0;
        std::int64_t read = 0;
        for (std::size_t at = m_first; at < m_end; ++at) {
            if (verdict(at).state == state) {
                if (++count == 1 || verdict(at).ageMs > verdict(oldest).ageMs) {
                    oldest = at;
                }
                lag = saturatedSum(lag, unread(at));
                written = saturatedSum(written, std::max<std::int64_t>(verdict(at).writtenPerHour, 0));
                read = saturatedSum(read, std::max<std::int64_t>(verdict(at).readPerHour, 0));
            }
        }
        if (count == 0 || (state == LagState::Inactive && written == 0)) {
            return;
        }
        const PartitionVerdict& worst = verdict(oldest);
        const std::string cause =
            state == LagState::Growing
                ? fmt::format("Records are written at {} and read at {}", hourlyRateText(written), hourlyRateText(read))
                : "The group has " + worst.reason;
        const std::string where = count == 1 ? partitionOfLag(row(oldest)) : fmt::format("{} partitions", count);
        const std::string age =
            worst.ageMs < 0 ? ""
                            : fmt::format(", and the oldest unread record is {} old", roundedDuration(worst.ageMs));
        m_tallies.hit(code, m_subject,
                      occurrence(oldest, fmt::format("{}. The lag is {} in {}{}", cause, lag, where, age)));
    }

    const GroupLag& m_lag;
    std::size_t m_first;
    std::size_t m_end;
    FindingSubject m_subject;
    FindingTallies& m_tallies;
    bool m_hasUnassignedRecords = false;
};

// One occurrence for each transaction, however many partitions wait for it.
void reportPendingCommits(const GroupLag& lag, FindingTallies& tallies) {
    std::set<RecordPlace> reported;
    for (const PartitionVerdict& verdict : lag.status->partitions) {
        const PendingCommit* commit = verdict.pendingCommit.get();
        if (commit == nullptr || !reported.insert(commit->record).second) {
            continue;
        }
        const std::string producer = producerText(commit->transactionalId, commit->producerId);
        const std::string partition = fmt::format("{}-{}", kOffsetsTopic, commit->record.partition);
        Occurrence held{.timeMs = lag.timeMs,
                        .evidence = {},
                        .records = {commit->record},
                        .lastedMs = verdict.pendingMs,
                        .values = {.isOngoing = true}};
        if (commit->isAtEndOfFiles) {
            held.detail = fmt::format("A transaction of {} holds a commit of group {} where the files of {} end",
                                      producer, lag.group, partition);
            tallies.hit("BLOCKED_BY_TRANSACTION/endOfFiles", {{}, lag.group}, held);
        } else {
            held.detail =
                fmt::format("An open transaction of {} has held a commit of group {} for {}. Compaction of {} "
                            "has stopped, and cannot pass offset {}",
                            producer, lag.group, roundedDuration(verdict.pendingMs), partition, commit->record.offset);
            tallies.hit("BLOCKED_BY_TRANSACTION/commit", {{}, lag.group}, held);
        }
    }
}

void reportDeletedCommit(const GroupLag& lag, FindingTallies& tallies) {
    const PendingCommit* commit = lag.status->deletedCommit.get();
    if (commit == nullptr) {
        return;
    }
    const std::string detail = fmt::format("An open transaction of {} keeps compaction of {}-{} from passing offset {}",
                                           producerText(commit->transactionalId, commit->producerId), kOffsetsTopic,
                                           commit->record.partition, commit->record.offset);
    tallies.hit("BLOCKED_BY_TRANSACTION/compaction", {{}, lag.group},
                {.timeMs = lag.timeMs,
                 .evidence = {},
                 .detail = detail,
                 .records = {commit->record},
                 .values = {.isOngoing = true}});
}

// A stall is over for each partition by itself.
void reportPastEpisodes(const GroupLag& lag, FindingTallies& tallies) {
    static const std::map<LagState, std::string_view> kCodes{{LagState::Stopped, "GROUP_STOPPED/over"},
                                                             {LagState::Growing, "LAG_GROWING/over"},
                                                             {LagState::Blocked, "BLOCKED_BY_TRANSACTION/over"}};
    for (const LagEpisode& episode : episodesOf(lag)) {
        for (const LagEpisode::Part& part : episode.parts) {
            if (episode.state == LagState::Stuck && !part.isOpen) {
                Occurrence stall =
                    pastStall(part.name(), {.offset = part.committed, .fromMs = part.fromMs, .toMs = part.toMs});
                const OddRecord odd = lag.oddRecordAt({part.topic, part.partition, part.committed});
                std::string notes = part.maxLag < 0 ? "" : fmt::format("; the lag reached {}", part.maxLag);
                notes += oddityClause(odd, part.committed);
                stall.next = odd.offset < 0 ? "" : fetchRecordCommand({part.topic, part.partition, odd.offset});
                stall.detail = fmt::format("{} stayed {} for {}{}{}", part.name(),
                                           part.committed < 0 ? "without a commit"
                                                              : fmt::format("committed at offset {}", part.committed),
                                           part.isLowerBound ? "at least " : "", roundedDuration(part.lengthMs()),
                                           notes.empty() ? "" : " (" + notes.substr(2) + ')');
                tallies.hit("CONSUMER_STUCK/over", {{}, lag.group, part.topic}, stall);
            }
        }
        if (const auto code = kCodes.find(episode.state); code != kCodes.end() && !episode.isOpen()) {
            tallies.hit(code->second, {{}, lag.group, episode.longestPart().topic},
                        {.timeMs = episode.toMs(),
                         .evidence = {},
                         .detail = episode.pastText(),
                         .lastedMs = episode.toMs() - episode.fromMs(),
                         .values = {.isOngoing = false}});
        }
    }
}

void reportTopicsBelowMinIsr(const std::map<std::string, GroupLag>& lags, FindingTallies& tallies) {
    std::map<std::string, std::pair<Occurrence, OutageReach>> topics;
    for (const auto& [group, lag] : lags) {
        if (lag.status == nullptr || lag.status->shrunkIsr == nullptr) {
            continue;
        }
        for (const auto& [topic, detail] : lag.status->shrunkIsr->topicsBelowMin) {
            topics[topic].first = {.timeMs = lag.timeMs, .evidence = {}, .detail = detail};
            topics[topic].second.groups.insert(group);
        }
    }
    for (auto& [topic, found] : topics) {
        found.first.values = {.isOngoing = true, .reach = std::make_shared<const OutageReach>(found.second)};
        if (tallies.period().overlaps(found.first.timeMs, found.first.timeMs)) {
            tallies.hit("BELOW_MIN_ISR/topic", {.topic = topic}, found.first);
        }
    }
}

}  // namespace

std::string fetchRecordCommand(const TopicRecordPlace& record, int count) {
    if (suggestedArgument(record.topic).empty()) {
        return {};
    }
    return fmt::format("bscope -b BROKER fetch {}:{} --from {} --max {}", suggestedArgument(record.topic),
                       record.partition, record.offset, count);
}

std::string_view findingCodeOf(LagState state) {
    static const std::map<LagState, std::string_view> kCodes{
        {LagState::Growing, "LAG_GROWING"},      {LagState::Blocked, "BLOCKED_BY_TRANSACTION"},
        {LagState::Stopped, "GROUP_STOPPED"},    {LagState::Unassigned, "PARTITION_UNASSIGNED"},
        {LagState::Stuck, "CONSUMER_STUCK"},     {LagState::Expired, "RECORDS_EXPIRED"},
        {LagState::Restoring, "TASK_RESTORING"}, {LagState::Dropping, "RECORDS_DROPPED"}};
    const auto code = kCodes.find(state);
    return code != kCodes.end() ? code->second : std::string_view();
}

Occurrence pastStall(const std::string& partition, const CommitPause& pause) {
    return {.timeMs = pause.toMs,
            .evidence = {},
            .detail = fmt::format("{} stayed committed at offset {} for {}", partition, pause.offset,
                                  roundedDuration(pause.lengthMs())),
            .lastedMs = pause.lengthMs(),
            .values = {.isOngoing = false}};
}

void LagFindings::set(const GroupLag& lag) {
    if (lag.status == nullptr && (lag.problem.empty() || lag.partitions != nullptr)) {
        m_lags.erase(lag.group);
        return;
    }
    m_lags[lag.group] = lag;
}

GroupLag LagFindings::latest(const std::string& group) const {
    const auto lag = m_lags.find(group);
    return lag != m_lags.end() ? lag->second : GroupLag();
}

void LagFindings::addOutages(BrokerOutages& outages) {
    if (auto now = belowMinIsr()) {
        // The groups are read one after the other, so they seem to recover one by one.
        if (m_belowMinIsr && m_belowMinIsr->occurrence.values.isOngoing == true) {
            now->fromMs = std::min(now->fromMs, m_belowMinIsr->fromMs);
            now->reach.groups.merge(m_belowMinIsr->reach.groups);
        }
        m_belowMinIsr = std::move(now);
    } else if (m_belowMinIsr) {
        m_belowMinIsr->occurrence.values.isOngoing = false;
    }
    if (m_belowMinIsr) {
        outages.add(*m_belowMinIsr);
    }
}

// Without the setting, the evidence is that several groups on such partitions stand still, and none advances.
std::optional<BrokerOutage> LagFindings::belowMinIsr() const {
    BrokerOutage outage{.code = "BELOW_MIN_ISR"};
    ShrunkIsr shrunk;
    std::vector<std::int64_t> stallsMs;  // when each group's commits stopped
    for (const auto& [group, lag] : m_lags) {
        const ShrunkIsr* isr = lag.status != nullptr ? lag.status->shrunkIsr.get() : nullptr;
        if (isr == nullptr || (isr->minInSync >= 0 && isr->inSync >= isr->minInSync)) {
            continue;
        }
        const auto& verdicts = lag.status->partitions;
        const auto advances = [](const PartitionVerdict& one) {
            return one.state != LagState::Unknown && one.readPerHour > 0;
        };
        if (isr->minInSync < 0 && std::ranges::any_of(verdicts, advances)) {
            return std::nullopt;
        }
        if (lag.status->worst == LagState::Stuck) {
            stallsMs.push_back(lag.timeMs - std::ranges::max(verdicts, {}, &PartitionVerdict::stalledMs).stalledMs);
        }
        shrunk.inSync = isr->inSync;
        shrunk.minInSync = isr->minInSync;
        shrunk.missing.insert(isr->missing.begin(), isr->missing.end());
        outage.reach.groups.insert(group);
        outage.reach.untilMs = std::max(outage.reach.untilMs, lag.timeMs);
    }
    const bool isInferred = shrunk.minInSync < 0;
    if (isInferred && stallsMs.size() < 2) {
        return std::nullopt;
    }
    std::ranges::sort(stallsMs);
    const std::int64_t nowMs = outage.reach.untilMs;
    const std::int64_t sinceMs = stallsMs.empty() ? nowMs : stallsMs[stallsMs.size() / 2];
    outage.fromMs = sinceMs - kMinUnexplainedMs;  // groups commit at different intervals
    outage.broker = shrunk.missing.size() == 1 ? std::optional(*shrunk.missing.begin()) : std::nullopt;
    const std::string detail =
        fmt::format("__consumer_offsets is {}: its ISR has shrunk to {}, without broker {}. Groups that cannot commit "
                    "or rebalance: {}",
                    isInferred ? "probably below its min.insync.replicas"
                               : fmt::format("below its min.insync.replicas of {}", shrunk.minInSync),
                    shrunk.inSync, fmt::join(shrunk.missing, " and "), outage.reach.groups.size());
    outage.occurrence = {.timeMs = nowMs,
                         .evidence = {},
                         .detail = detail,
                         .isInferred = isInferred,
                         .lastedMs = nowMs - sinceMs,
                         .values = {.isOngoing = true}};
    return outage;
}

void LagFindings::report(FindingTallies& tallies) const {
    reportTopicsBelowMinIsr(m_lags, tallies);
    bool hasReportedClock = false;
    for (const auto& [group, lag] : m_lags) {
        reportPastEpisodes(lag, tallies);
        if (lag.status == nullptr || lag.partitions == nullptr) {
            tallies.hit("NOT_OBSERVED/lag", {{}, group},
                        {.timeMs = lag.timeMs,
                         .evidence = {},
                         .detail = "The group's offsets could not be read: " + lag.problem});
            continue;
        }
        if (const std::string clock = clockOffsetText(lag.status->clockAheadMs);
            !clock.empty() && !std::exchange(hasReportedClock, true)) {
            tallies.hit("CLOCK_OFFSET", {}, {.timeMs = lag.timeMs, .evidence = {}, .detail = clock});
        }
        // LAG_SNAPSHOT says that of a pasted table.
        if (!lag.problem.empty() && !isUndated(lag.timeMs)) {
            tallies.hit("NOT_OBSERVED/partitions", {{}, group},
                        {.timeMs = lag.timeMs, .evidence = {}, .detail = lag.problem});
        }
        reportPendingCommits(lag, tallies);
        reportDeletedCommit(lag, tallies);
        const std::vector<PartitionLag>& rows = *lag.partitions;
        for (std::size_t first = 0, end = 0; first < rows.size(); first = end) {
            while (end < rows.size() && rows[end].topic == rows[first].topic) {
                ++end;
            }
            TopicLagRules(lag, first, end, tallies).apply();
        }
    }
}

}  // namespace brokerscope
