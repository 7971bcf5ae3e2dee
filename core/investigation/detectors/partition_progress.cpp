#include "core/investigation/detectors/partition_progress.h"

#include "core/base/strings/rounded_duration.h"
#include "core/base/strings/utc_time.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kMinUncommittedMs = 10'000;  // two default auto-commit intervals
constexpr std::uint64_t kMinRefetches = 5;
constexpr std::int64_t kMinStuckMs = 10'000;
constexpr std::int64_t kMinStalledMs = 30'000;
constexpr std::int64_t kMinOwnedBeforeMs = 4'000;
// With more than this fetched ahead of its commits, a client may simply have a full buffer.
constexpr std::int64_t kMaxBuffered = 500;
constexpr std::size_t kMaxSeeks = 20;

constexpr std::int64_t kMinFetchPauseMs = 3'000;
constexpr std::int64_t kMaxSeekToCommitMs = 60'000;

template <typename Item>
void addBounded(std::vector<Item>& latest, Item item) {
    if (latest.size() == kMaxSeeks) {
        latest.erase(latest.begin());
    }
    latest.push_back(item);
}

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
    m_offsets.offsetFetched(at, offset);
    m_offsetFetch = at;
    m_unfetched.current = {};
}

void PartitionProgress::committed(SeenAt at, std::int64_t offset, Commit kind) {
    m_uncommitted = {};
    if (offset > m_offsets.committedOffset()) {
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
    if (kind != Commit::Rejected) {
        m_offsets.committed(at, offset);
    }
}

void PartitionProgress::resumed(SeenAt at, const PartitionFetch& fetch, FindingTallies& tallies, bool groupCommits) {
    const Period& uncommitted = m_uncommitted.longest;
    const bool neverCommits = !groupCommits && m_committed < 0 && uncommitted.lengthMs() >= kMinUncommittedMs;
    const std::int64_t end = neverCommits ? m_fetchedEnd : std::max(m_processed, m_committed);
    const std::string_view ofCommits = fetch.offset < m_committed ? "RECORDS_REPEATED/seek" : "RECORDS_REPEATED";
    if (fetch.offset < end && end <= fetch.highWatermark) {
        tallies.hit(neverCommits ? "RECORDS_REPEATED/noCommits" : ofCommits, m_subject,
                    occurrenceOf(at.timeMs, {m_lastFetch, m_offsetFetch, at},
                                 fmt::format("{} offsets {} to {}", label(), fetch.offset, end - 1),
                                 end - fetch.offset));
    } else {
        jumped(at, fetch, tallies, true);
    }
    m_processed = -1;
    m_uncommitted = {};
}

void PartitionProgress::jumped(SeenAt at, const PartitionFetch& fetch, FindingTallies& tallies, bool isReassigned) {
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
    const bool isLostInHandover = m_fetchedEnd >= 0 && isReassigned;
    const std::string_view ofPosition = isLostInHandover ? "RECORDS_SKIPPED" : "RECORDS_SKIPPED/seek";
    tallies.hit(wasDeleted ? "RECORDS_SKIPPED/deleted" : ofPosition, m_subject,
                occurrenceOf(at.timeMs, {m_lastFetch, m_offsetFetch, at},
                             fmt::format("{} offsets {} to {}{}", label(), from, fetch.offset - 1, why),
                             fetch.offset - from));
}

void PartitionProgress::startedNew(SeenAt at, const PartitionFetch& fetch, FindingTallies& tallies) const {
    const std::int64_t from = std::max<std::int64_t>(fetch.logStart, 0);
    if (m_committed < 0 && m_maxFetchedEnd < 0 && fetch.offset > from && fetch.offset <= fetch.highWatermark) {
        tallies.hit("RECORDS_SKIPPED/newPartition", m_subject,
                    occurrenceOf(at.timeMs, {m_offsetFetch, at},
                                 fmt::format("{} offsets {} to {}", label(), from, fetch.offset - 1),
                                 fetch.offset - from));
    }
}

std::string PartitionProgress::markerTextAt(std::int64_t offset) const {
    return std::ranges::count(m_markers, offset) > 0 ? markerText(offset, "a transaction marker") : "";
}

void PartitionProgress::fetched(SeenAt at, const PartitionFetch& fetch) {
    if (fetch.marker >= 0 && std::ranges::count(m_markers, fetch.marker) == 0) {
        addBounded(m_markers, fetch.marker);
    }
    // Aborted transactions and a log that omits the records hide where the last record is.
    if (fetch.dataEnd >= 0 || fetch.next - fetch.offset > (fetch.marker >= 0 ? 1 : 0) || fetch.maxNext > fetch.offset) {
        m_dataEnd = fetch.dataEnd;
    }
    const bool hasAll = fetch.next >= (fetch.stableOffset >= 0 ? fetch.stableOffset : fetch.highWatermark);
    m_offsets.received(fetch.receivedMs, hasAll ? m_dataEnd : -1);
    if (fetch.next > fetch.offset) {
        m_uncommitted.extend(at, 0, 0);
        if (fetch.offset < m_last.next) {
            m_refetched.extend(at, fetch.offset, fetch.highWatermark);
        }
    }
    m_offsetFetch = awaitsResume(at.timeMs) ? SeenAt() : m_offsetFetch;
    if (fetch.offset < std::max(m_last.next, m_committed)) {
        addBounded(m_rewindsMs, at.timeMs);
    }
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
    if (at.timeMs - m_lastFetch.timeMs > kMinFetchPauseMs) {
        addBounded(m_fetchPauses, std::pair(m_lastFetch.timeMs, at.timeMs));
    }
    m_lastFetch = at;
    const std::int64_t end = m_last.stableOffset >= 0 ? m_last.stableOffset : m_last.highWatermark;
    m_offsets.fetched(at, end, end - m_last.next > 1 ? end - 1 : m_last.dataEnd);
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
        return one.ownership == Ownership::Owned && one.span.fromMs < period.from.timeMs - kMinOwnedBeforeMs &&
               one.span.toMs >= period.from.timeMs + kMinStalledMs;
    };
    const auto [first, last] = lanes.equal_range({m_partition, *m_subject.topic});
    return std::any_of(first, last,
                       [&](const auto& lane) { return std::ranges::any_of(lane.second->intervals, covers); });
}

bool PartitionProgress::isRefetching() const {
    return m_refetched.longest.count >= kMinRefetches && m_refetched.longest.lengthMs() >= kMinStuckMs;
}

// A consumer that fetches rarely is busy with what it has.
bool PartitionProgress::isUnfetched(const PartitionLanes& lanes) const {
    const Period& one = m_unfetched.longest;
    return one.lengthMs() >= kMinStalledMs && one.count >= kMinRefetches &&
           one.lengthMs() / static_cast<std::int64_t>(one.count) < kMinStuckMs && wasOwnedDuring(lanes, one);
}

bool PartitionProgress::wasBlocked() const {
    const Period& held = m_blocked.longest;
    if (held.count == 0) {
        return false;
    }
    ProgressSeries series = m_offsets.series();
    series.unreadOffset = held.offset;
    series.isInOpenTransaction = true;
    series.arrivedByMs = held.from.timeMs;
    return judgeProgress({&series, 1}, {}, held.to.timeMs).front().progress == Progress::Blocked;
}

void PartitionProgress::report(const PartitionLanes& lanes, FindingTallies& tallies) const {
    // An automatic commit may pass the record that is being retried.
    const auto isOver = [this](const Period& period) {
        return m_last.offset > period.offset && m_offsets.committedOffset() > period.offset + 1 &&
               m_lastFetch.timeMs > period.to.timeMs;
    };
    const auto hit = [&](std::string_view code, const Period& period, std::string detail) {
        if (isOver(period)) {
            detail += " (until " + utcTime(period.to.timeMs) + ')';
        }
        Occurrence occurrence = occurrenceOf(period.to.timeMs, {period.from, period.to}, std::move(detail));
        occurrence.lastedMs = period.lengthMs();
        occurrence.values.isOngoing = !isOver(period);
        occurrence.isMinor = code == "PARTITION_NOT_FETCHED" && m_lastFetch.timeMs > period.to.timeMs;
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
            fmt::format("{} was fetched {} times at offset {} in {}{}", label(), one.count, one.offset,
                        roundedDuration(one.lengthMs()), markerTextAt(one.offset)));
    }
    if (const Period& one = m_blocked.longest; wasBlocked()) {
        hit("BLOCKED_BY_TRANSACTION", one,
            fmt::format("{} at offset {} for {}, while the high watermark reached {}", label(), one.offset,
                        roundedDuration(one.lengthMs()), one.end));
    }
    if (const Period& one = m_unfetched.longest; isUnfetched(lanes)) {
        hit("PARTITION_NOT_FETCHED", one,
            fmt::format("{} was assigned but not fetched for {}", label(), roundedDuration(one.lengthMs())));
    }
}

std::int64_t PartitionProgress::lastFetchBefore(std::int64_t timeMs) const {
    if (m_fetchPauses.empty() || timeMs < m_fetchPauses.front().first) {
        return -1;
    }
    const auto pause = std::ranges::find_if(m_fetchPauses, [timeMs](const auto& one) { return one.second > timeMs; });
    return std::min(timeMs, pause != m_fetchPauses.end() ? pause->first : m_lastFetch.timeMs);
}

bool PartitionProgress::mayHaveSoughtBack(std::int64_t timeMs) const {
    return m_lastFetch.timeMs < timeMs || m_rewindsMs.size() == kMaxSeeks ||
           std::ranges::any_of(m_rewindsMs,
                               [timeMs](std::int64_t ms) { return std::abs(ms - timeMs) <= kMaxSeekToCommitMs; });
}

}  // namespace brokerscope
