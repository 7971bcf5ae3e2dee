#include "core/findings/detail/partition_progress.h"

#include "core/base/detail/rounded_duration.h"
#include "core/base/utc_time.h"
#include "core/groups/member_names.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kMinUncommittedMs = 10'000;  // two default auto-commit intervals
constexpr std::uint64_t kMinRefetches = 5;
constexpr std::int64_t kMinStuckMs = 10'000;
constexpr std::int64_t kMinStalledMs = 30'000;
constexpr std::int64_t kLagSampleMs = 4'000;
constexpr std::uint64_t kMinLagSamples = 5;
constexpr std::int64_t kMinLagGrowth = 20;
// With more than this fetched ahead of its commits, a client may simply have a full buffer.
constexpr std::int64_t kMaxBuffered = 500;
constexpr std::int64_t kMinHeartbeatOnlyMs = 60'000;
constexpr std::int64_t kUnusualWaitFactor = 4;
constexpr std::size_t kMaxSeeks = 20;

}  // namespace

void PartitionProgress::Condition::extend(SeenAt at, std::int64_t offset, std::int64_t end) {
    const bool continues = current.count > 0 && current.offset == offset;
    current = {continues ? current.from : at, at, offset, end, continues ? current.count + 1 : 1};
    if (current.lengthMs() >= longest.lengthMs()) {
        longest = current;
    }
}

std::string PartitionProgress::label() const {
    return fmt::format("{}-{}", m_subject.topic.value_or(""), m_partition);
}

void PartitionProgress::offsetFetched(SeenAt at, std::int64_t offset, FindingTallies& tallies) {
    // The request may have overtaken the first commit.
    if (offset < 0 && m_committed >= 0 && at.timeMs - m_lastCommit.timeMs > 1000) {
        tallies.hit("OFFSETS_LOST", {{}, m_subject.group},
                    occurrenceOf(at.timeMs, {m_lastCommit, at},
                                 fmt::format("{} was committed at {}, and was expired or deleted within {}", label(),
                                             m_committed, roundedDuration(at.timeMs - m_lastCommit.timeMs))));
    }
    m_lastCommit = offset != m_committed ? at : m_lastCommit;
    m_committed = offset;
    m_acknowledged = offset;
    m_waiting = {};
    m_offsetFetch = at;
    m_unfetched.current = {};
}

void PartitionProgress::committed(SeenAt at, std::int64_t offset, Commit kind) {
    if (m_hanging.current.to.number != m_lastCommit.number) {
        m_hanging.current = {};
    }
    m_uncommitted = {};
    if (offset > m_lag.offset) {
        m_unfetched.current = {};
    }
    if (offset > m_refetched.current.offset) {
        m_refetched.current = {};
    }
    if (kind != Commit::Transactional) {
        m_processed = kind == Commit::Reset ? offset : std::max(m_processed, offset);
        m_committed = kind == Commit::Rejected ? m_committed : offset;
        m_lastCommit = at;
    }
    if (kind != Commit::Rejected && std::exchange(m_acknowledged, offset) != offset && m_waiting.timeMs >= 0) {
        m_lastWaitMs = at.timeMs - m_waiting.timeMs;
        m_hasCaughtUp = m_hasCaughtUp || offset >= m_dataEnd;
        m_waiting = offset < m_dataEnd ? at : SeenAt();
    }
    if (kind != Commit::Rejected) {
        sampleLag(at, offset);
        m_backlog.count += offset < m_last.next && at.timeMs - m_backlog.to.timeMs >= kMinStuckMs ? 1 : 0;
    }
}

void PartitionProgress::commitRepeated(SeenAt at) {
    if (m_committed < m_last.next) {
        m_hanging.extend(at, m_committed, m_last.next);
    }
}

// Only at commits: in between, the lag of a healthy consumer grows too.
void PartitionProgress::sampleLag(SeenAt at, std::int64_t offset) {
    const std::int64_t end = m_last.stableOffset >= 0 ? m_last.stableOffset : m_last.highWatermark;
    if (end < 0 || at.timeMs - m_lag.to.timeMs < kLagSampleMs) {
        return;
    }
    // A consumer that has reached what the previous sample showed keeps up.
    const bool isBehind =
        offset < m_lag.end && offset >= m_lag.offset && end - offset >= m_lagStart.end - m_lagStart.offset;
    m_lag = {isBehind ? m_lag.from : at, at, offset, end, isBehind ? m_lag.count + 1 : 1};
    m_lagStart = isBehind ? m_lagStart : m_lag;
}

// A client without a prefetch thread sees the log end only when it has worked off its previous fetch.
void PartitionProgress::sampleBacklog(SeenAt at, const PartitionFetch& fetch) {
    const std::int64_t before = m_last.highWatermark - m_last.offset;
    const std::int64_t now = fetch.highWatermark - fetch.offset;
    const bool wasBusy = !awaitsResume(at.timeMs) && fetch.offset == m_last.next && m_last.next > m_last.offset &&
                         at.timeMs - m_lastRecords.timeMs >= kMinStuckMs;
    const bool hasGrown = wasBusy && now - before >= std::max(kMinLagGrowth, (fetch.offset - m_last.offset) / 4);
    const bool grewBefore = m_backlog.end > 0;
    m_backlog = hasGrown ? Period{m_lastRecords, at, before, now, grewBefore ? 1U : 0U} : Period();
    m_lastRecords = at;
}

void PartitionProgress::resumed(SeenAt at, const PartitionFetch& fetch, FindingTallies& tallies) {
    const Period& uncommitted = m_uncommitted.longest;
    const bool neverCommits = m_committed < 0 && uncommitted.lengthMs() >= kMinUncommittedMs;
    const std::int64_t end = neverCommits ? m_fetchedEnd : std::max(m_processed, m_committed);
    if (fetch.offset < end && end <= fetch.highWatermark) {
        tallies.hit(neverCommits ? "RECORDS_REPEATED/noCommits" : "RECORDS_REPEATED", m_subject,
                    occurrenceOf(at.timeMs, {m_lastFetch, m_offsetFetch, at},
                                 fmt::format("{} offsets {} to {}", label(), fetch.offset, end - 1),
                                 end - fetch.offset));
    } else {
        jumped(at, fetch, tallies);
    }
    m_processed = -1;
    m_uncommitted = {};
}

void PartitionProgress::jumped(SeenAt at, const PartitionFetch& fetch, FindingTallies& tallies) {
    // A retry of one record may follow its automatic commit.
    if (m_committed - fetch.offset > 1 && fetch.offset < m_last.next && m_committed <= fetch.highWatermark) {
        if (m_seeks.size() == kMaxSeeks) {
            tallies.hit("RECORDS_REPEATED/seek", m_subject, m_seeks.front());  // so many are no replay
            m_seeks.erase(m_seeks.begin());
        }
        m_seeks.push_back(occurrenceOf(at.timeMs, {m_lastCommit, at},
                                       fmt::format("{} offsets {} to {}", label(), fetch.offset, m_committed - 1),
                                       m_committed - fetch.offset));
    }
    const bool wasDeleted = fetch.logStart > std::max(m_committed, m_maxFetchedEnd);
    const std::int64_t from = wasDeleted && m_committed >= 0 && awaitsResume(at.timeMs)
                                  ? m_committed
                                  : std::max(m_committed, m_maxFetchedEnd);
    // Some clients step over an offset for which they get no record.
    if (from < 0 || fetch.offset - from <= 1 || fetch.offset > fetch.highWatermark) {
        return;
    }

    const std::string why = wasDeleted ? fmt::format(" (committed {}, log start {}, resumed at {})", m_committed,
                                                     fetch.logStart, fetch.offset)
                                       : "";
    tallies.hit(wasDeleted ? "RECORDS_SKIPPED/deleted" : "RECORDS_SKIPPED", m_subject,
                occurrenceOf(at.timeMs, {m_lastFetch, m_offsetFetch, at},
                             fmt::format("{} offsets {} to {}{}", label(), from, fetch.offset - 1, why),
                             fetch.offset - from));
}

void PartitionProgress::fetched(SeenAt at, const PartitionFetch& fetch) {
    sampleBacklog(at, fetch);
    if (fetch.dataEnd > std::max(fetch.offset, m_acknowledged)) {
        m_dataEnd = fetch.dataEnd;
        if (m_waiting.timeMs < 0) {
            m_waiting = at;
        }
    }
    if (fetch.next > fetch.offset) {
        m_uncommitted.extend(at, 0, 0);
        if (fetch.offset < m_last.next) {
            m_refetched.extend(at, fetch.offset, fetch.highWatermark);
        }
    }
    m_offsetFetch = awaitsResume(at.timeMs) ? SeenAt() : m_offsetFetch;
    m_fetchedEnd = std::max(m_fetchedEnd, fetch.next);
    m_maxFetchedEnd = std::max({m_maxFetchedEnd, fetch.next, fetch.maxNext});
    m_last = fetch;
    passedOver(at, true);
}

void PartitionProgress::passedOver(SeenAt at, bool isInSession) {
    if (!isInSession) {
        if (m_committed < 0 || m_maxFetchedEnd - m_committed <= kMaxBuffered) {
            m_unfetched.extend(at, m_last.next, 0);
        }
        return;
    }
    m_lastFetch = at;
    m_hanging.current = {};
    m_unfetched.current = {};
    if (m_last.stableOffset >= 0 && m_last.next >= m_last.stableOffset && m_last.stableOffset < m_last.highWatermark) {
        if (at.field.kind == PartitionField::Kind::Records) {
            at.field.kind = PartitionField::Kind::StableOffset;
        }
        m_blocked.extend(at, m_last.stableOffset, m_last.highWatermark);
    }
}

bool PartitionProgress::wasOwnedDuring(const PartitionLanes& lanes, const Period& period) const {
    if (!m_subject.topic) {
        return false;
    }
    // An owner that got it since may be one whose fetches are not seen.
    const auto covers = [&period](const OwnershipInterval& one) {
        return one.ownership == Ownership::Owned && one.span.fromMs < period.from.timeMs - kLagSampleMs &&
               one.span.toMs >= period.from.timeMs + kMinStalledMs;
    };
    const auto [first, last] = lanes.equal_range({m_partition, *m_subject.topic});
    return std::any_of(first, last,
                       [&](const auto& lane) { return std::ranges::any_of(lane.second->intervals, covers); });
}

bool PartitionProgress::isRefetching() const {
    return m_refetched.longest.count >= kMinRefetches && m_refetched.longest.lengthMs() >= kMinStuckMs;
}

bool PartitionProgress::isRepeatingCommit() const {
    return m_hanging.longest.lengthMs() >= kMinStalledMs && m_unfetched.longest.lengthMs() < kMinStalledMs;
}

void PartitionProgress::reportSilentOwner(const PartitionLanes& lanes, const GroupLanes& group,
                                          const SignsOfMembers& members, FindingTallies& tallies) const {
    const auto lane = m_subject.topic ? lanes.find({m_partition, *m_subject.topic}) : lanes.end();
    // Some applications commit the offset of their last record instead of the next one.
    if (lane == lanes.end() || m_waiting.timeMs < 0 || m_acknowledged < 0 ||
        (m_dataEnd - m_acknowledged <= 1 && !m_hasCaughtUp) || isRefetching() || isRepeatingCommit()) {
        return;
    }
    const auto& intervals = lane->second->intervals;
    const auto owned = std::find_if(intervals.rbegin(), intervals.rend(),
                                    [](const OwnershipInterval& one) { return one.owner != MemberIndex::None; });
    const auto member = owned != intervals.rend()
                            ? members.find(group.members[static_cast<std::size_t>(owned->owner)].memberId)
                            : members.end();
    if (member == members.end() || member->second.progress.timeMs < 0) {
        return;
    }
    const auto& [heartbeat, progress] = member->second;
    const std::int64_t untilMs = std::min(heartbeat.timeMs, owned->span.toMs);
    const std::int64_t silentMs = untilMs - std::max(m_waiting.timeMs, progress.timeMs);
    if (silentMs >= std::max(kMinHeartbeatOnlyMs, kUnusualWaitFactor * m_lastWaitMs)) {
        Occurrence silence = occurrenceOf(untilMs, {m_waiting, heartbeat},
                                          fmt::format("{} at offset {} for {} (owner {})", label(), m_acknowledged,
                                                      roundedDuration(silentMs), shortMemberName(group, owned->owner)));
        silence.fields.back() = "request.memberId";
        silence.memberId = member->first;
        silence.lastedMs = silentMs;
        tallies.hit("CONSUMER_STUCK/silent", m_subject, silence);
    }
}

void PartitionProgress::report(const PartitionLanes& lanes, FindingTallies& tallies) const {
    // An automatic commit may pass the record that is being retried.
    const auto isOver = [this](const Period& period) {
        return m_last.offset > period.offset && m_acknowledged > period.offset + 1 &&
               m_lastFetch.timeMs > period.to.timeMs;
    };
    const auto hit = [&](std::string_view code, const Period& period, std::string detail) {
        if (isOver(period)) {
            detail += " (until " + utcTime(period.to.timeMs) + ')';
        }
        Occurrence occurrence = occurrenceOf(period.to.timeMs, {period.from, period.to}, std::move(detail));
        occurrence.lastedMs = period.lengthMs();
        if (code == "CONSUMER_STUCK") {
            occurrence.blockingRecord = TopicRecordPlace{m_subject.topic.value_or(""), m_partition, period.offset};
        }
        tallies.hit(code, m_subject, occurrence);
    };
    if (isRefetching()) {
        const Period& current = m_refetched.current;
        const bool isStuckNow = current.count >= kMinRefetches && current.lengthMs() >= kMinStuckMs;
        const Period& one = isStuckNow ? current : m_refetched.longest;
        hit(isOver(one) ? "CONSUMER_STUCK/recovered" : "CONSUMER_STUCK", one,
            fmt::format("{} was fetched {} times at offset {} in {}", label(), one.count, one.offset,
                        roundedDuration(one.lengthMs())));
    } else if (const Period& hanging = m_hanging.longest; isRepeatingCommit()) {
        hit("CONSUMER_STUCK/hanging", hanging,
            fmt::format("{} stayed committed at offset {} for {}", label(), hanging.offset,
                        roundedDuration(hanging.lengthMs())));
    } else {
        reportLag(tallies);
    }
    if (const Period& one = m_blocked.longest; one.lengthMs() >= kMinStalledMs) {
        hit("BLOCKED_BY_TRANSACTION", one,
            fmt::format("{} at offset {} for {}, while the high watermark reached {}", label(), one.offset,
                        roundedDuration(one.lengthMs()), one.end));
    }
    // A consumer that fetches rarely is busy with what it has.
    if (const Period& one = m_unfetched.longest; one.lengthMs() >= kMinStalledMs && one.count >= kMinRefetches &&
                                                 one.lengthMs() / static_cast<std::int64_t>(one.count) < kMinStuckMs &&
                                                 wasOwnedDuring(lanes, one)) {
        hit("PARTITION_NOT_FETCHED", one,
            fmt::format("{} was assigned but not fetched for {}", label(), roundedDuration(one.lengthMs())));
    }
}

void PartitionProgress::reportLag(FindingTallies& tallies) const {
    const std::int64_t consumed = m_lag.offset - m_lagStart.offset;
    const std::int64_t written = m_lag.end - m_lagStart.end;
    if (m_lag.count < kMinLagSamples || m_lag.lengthMs() < kMinStalledMs ||
        written - consumed < std::max(kMinLagGrowth, written / 5)) {
        if (m_backlog.end > 0 && m_backlog.count > 0) {
            tallies.hit(
                "LAG_GROWING", m_subject,
                occurrenceOf(m_backlog.to.timeMs, {m_backlog.from, m_backlog.to},
                             fmt::format("The lag of {} grew from {} to {} in the {} between two fetches, as of {}",
                                         label(), m_backlog.offset, m_backlog.end,
                                         roundedDuration(m_backlog.lengthMs()), utcTime(m_backlog.to.timeMs))));
        }
        return;
    }
    const std::string growth =
        fmt::format("grew from {} to {} in the {} up to {}", m_lagStart.end - m_lagStart.offset,
                    m_lag.end - m_lag.offset, roundedDuration(m_lag.lengthMs()), utcTime(m_lag.to.timeMs));
    Occurrence occurrence = occurrenceOf(
        m_lag.to.timeMs, {m_lag.from, m_lag.to},
        consumed == 0 ? fmt::format("{} stayed committed at offset {} while its lag {}", label(), m_lag.offset, growth)
                      : fmt::format("The lag of {} {}: {} records were written and {} consumed", label(), growth,
                                    written, consumed));
    occurrence.lastedMs = m_lag.lengthMs();
    tallies.hit(consumed == 0 ? "CONSUMER_STUCK" : "LAG_GROWING", m_subject, occurrence);
}

}  // namespace brokerscope
