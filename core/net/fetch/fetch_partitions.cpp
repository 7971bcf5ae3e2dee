#include "core/net/fetch/fetch_partitions.h"

#include "core/base/saturated.h"
#include "core/groups/offsets/listed_offsets.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {

namespace {

constexpr std::uint64_t kGreatestMaxBytes = 1U << 30;

// Those of [from, to), which may be empty.
void addOffsets(std::int64_t& total, std::int64_t from, std::int64_t to) {
    total = saturatedSum(total, std::max<std::int64_t>(saturatedDifference(to, from), 0));
}

}  // namespace

FetchProblem problemFrom(Error error) {
    return {std::move(error), 0, true};
}

FetchProblem otherProblem(std::string sentence) {
    return problemFrom({MessageId::Other, {std::move(sentence)}, std::nullopt, {}});
}

FetchPartitions::FetchPartitions(const SchemaRegistry& registry, const Limits& limits, FetchOptions options,
                                 std::int64_t timeoutNs)
    : m_registry(registry)
    , m_options(std::move(options))
    , m_timeoutNs(timeoutNs)
    , m_greatestMaxBytes(static_cast<std::int32_t>(std::min(limits.frame / 2, kGreatestMaxBytes))) {}

bool FetchPartitions::make(const TopicInfo& topic) {
    m_topicId = topic.id;
    for (const PartitionInfo& info : topic.partitions) {
        const bool isListed = m_options.partitions.empty() || m_options.partitions.contains(info.index);
        if (isListed && m_options.partition.value_or(info.index) == info.index) {
            makeOne(info.index, false);
        }
    }
    return !m_all.empty();
}

void FetchPartitions::makeAdded(const TopicInfo& topic) {
    for (const PartitionInfo& info : topic.partitions) {
        if (!m_options.partition && m_options.partitions.empty() && !m_all.contains(info.index)) {
            makeOne(info.index, true);
        }
    }
}

void FetchPartitions::makeOne(std::int32_t index, bool isAdded) {
    FetchPartition& partition = m_all[index];
    if (m_options.reportsCatchUp) {
        m_unreported.insert(index);
    }
    partition.index = index;
    partition.maxBytes = m_options.partitionMaxBytes;
    partition.isAdded = isAdded;
    m_progress.partitions = static_cast<std::int32_t>(m_all.size());
}

void FetchPartitions::adopt(const ClusterSnapshot& snapshot, const TopicInfo& topic, std::int64_t sinceNs) {
    m_brokers = snapshot.brokers;
    for (auto& [index, partition] : m_all) {
        auto info = std::ranges::lower_bound(topic.partitions, index, {}, &PartitionInfo::index);
        info = info != topic.partitions.end() && info->index == index ? info : topic.partitions.end();
        const BrokerInfo* leader = info != topic.partitions.end() ? snapshot.broker(info->leader) : nullptr;
        // The old leader may hang, and never say so itself.
        const bool isReplaced = leader != nullptr && info->leaderEpoch > partition.leaderEpoch &&
                                leader->endpoint != partition.leader && partition.phase != FetchPhase::Over;
        if (partition.phase != FetchPhase::Leaderless && !isReplaced) {
            continue;
        }
        if (leader == nullptr) {
            trouble(partition, otherProblem("the partition has no leader"), sinceNs);
        } else if (info->leaderEpoch >= 0 && info->leaderEpoch < partition.leaderEpoch) {
            trouble(partition, otherProblem("no broker knows the new leader yet"), sinceNs);
        } else {
            partition.leaderEpoch = info->leaderEpoch;
            move(partition, leader->endpoint, false);
        }
    }
}

void FetchPartitions::move(FetchPartition& partition, const Endpoint& broker, bool isReplica) const {
    partition.leader = broker;
    partition.isAtReplica = isReplica;
    partition.movedNs = m_nowNs;
    partition.phase = partition.phaseWithLeader();
}

void FetchPartitions::prefer(FetchPartition& partition, std::int32_t replica, std::int64_t sinceNs) {
    const auto broker = std::ranges::find(m_brokers, replica, &BrokerInfo::id);
    if (broker != m_brokers.end() && broker->endpoint != partition.leader && !partition.isAtReplica) {
        move(partition, broker->endpoint, true);
        return;
    }
    trouble(partition,
            otherProblem(fmt::format("{} returns no records and names preferredReadReplica {}, which cannot be used",
                                     partition.leader.toString(), replica)),
            sinceNs);
}

void FetchPartitions::epochEndReceived(FetchPartition& partition, const EpochEnd& end) {
    const std::int64_t reached = partition.position;
    partition.position = partition.epochs.reconcile(end, reached);
    partition.checkedEpoch = partition.leaderEpoch;
    partition.phase = FetchPhase::Fetching;
    if (partition.position == reached) {
        return;
    }
    reportGap(partition, problemFrom({MessageId::LogTruncated,
                                      {std::to_string(reached), std::to_string(partition.position),
                                       std::to_string(partition.leaderEpoch)},
                                      std::nullopt,
                                      {}}));
    if (!m_options.follow) {
        fail(partition,
             otherProblem(fmt::format("the records up to the initial end offset {} are lost", partition.stopAt)));
    }
}

void FetchPartitions::throttled(const Endpoint& broker, std::int32_t throttleMs, std::int64_t sinceNs) {
    ++m_progress.answers;
    const std::int64_t throttleNs = std::chrono::nanoseconds(std::chrono::milliseconds(throttleMs)).count();
    for (FetchPartition* partition : at(broker, FetchPhase::Fetching)) {
        if (isPatienceOver(*partition, sinceNs) || throttleNs >= m_timeoutNs) {
            reportLasting(
                *partition,
                problemFrom(
                    {MessageId::FetchThrottled, {broker.toString(), std::to_string(throttleMs)}, std::nullopt, {}}));
        }
    }
}

bool FetchPartitions::isAny(FetchPhase phase) const {
    return std::any_of(m_all.begin(), m_all.end(), [phase](const auto& entry) { return entry.second.phase == phase; });
}

bool FetchPartitions::isRead(const Endpoint& broker) const {
    return std::any_of(m_all.begin(), m_all.end(), [&](const auto& entry) {
        const FetchPhase phase = entry.second.phase;
        return phase != FetchPhase::Over && phase != FetchPhase::Leaderless && entry.second.leader == broker;
    });
}

std::vector<FetchPartition*> FetchPartitions::at(const Endpoint& broker, FetchPhase phase) {
    std::vector<FetchPartition*> found;
    for (auto& [_, partition] : m_all) {
        if (partition.phase == phase && partition.leader == broker) {
            found.push_back(&partition);
        }
    }
    return found;
}

std::vector<FetchPartition*> FetchPartitions::inTurn(const Endpoint& broker) {
    std::vector<FetchPartition*> partitions = at(broker, FetchPhase::Fetching);
    std::stable_sort(partitions.begin(), partitions.end(),
                     [](const FetchPartition* a, const FetchPartition* b) { return a->servedAt < b->servedAt; });
    return partitions;
}

FetchPartition* FetchPartitions::find(std::int32_t index, const Endpoint& broker, FetchPhase phase) {
    const auto found = m_all.find(index);
    return found != m_all.end() && found->second.leader == broker && found->second.phase == phase ? &found->second
                                                                                                  : nullptr;
}

void FetchPartitions::endTold(FetchPartition& partition, std::int64_t offset) {
    partition.troubleSinceNs = -1;
    if (partition.fetchedEnd >= 0) {
        endListedAgain(partition, offset);
        return;
    }
    if (offset < 0) {
        fail(partition, otherProblem(fmt::format("the broker lists {} as the log end offset", offset)));
        return;
    }
    partition.logEnd = offset;
    partition.phase = FetchPhase::StartWanted;
    if (const auto start = m_options.startOffsets.find(partition.index); start != m_options.startOffsets.end()) {
        partition.first = std::min(start->second, partition.logEnd);
        place(partition);
    } else if (m_options.from == FetchFrom::End && !partition.isAdded) {
        partition.first = partition.logEnd;
        place(partition);
    }
}

void FetchPartitions::startTold(FetchPartition& partition, std::int64_t offset) {
    partition.troubleSinceNs = -1;
    const bool isNeeded =
        partition.isAdded || m_options.from == FetchFrom::Beginning || m_options.from == FetchFrom::BeforeEnd;
    if (offset < 0 && partition.logEnd > 0 && isNeeded) {
        fail(partition, otherProblem(fmt::format("the broker lists {} as the log start offset", offset)));
        return;
    }
    if (offset == partition.logEnd && partition.logStart < 0 && m_options.from != FetchFrom::Timestamp) {
        ++m_progress.partitionsEmpty;
        addOffsets(m_progress.offsetsDeleted, 0, offset);
    }
    partition.logStart = offset;
    partition.first = offset;
    if (m_options.from == FetchFrom::Offset && !partition.isAdded) {
        partition.first = m_options.value;
    } else if (offset < 0) {
        partition.first = partition.logEnd;
    } else if (m_options.from == FetchFrom::BeforeEnd && !partition.isAdded) {
        partition.first = std::max(offset, partition.logEnd - m_options.value);
    }
    place(partition);
}

void FetchPartitions::place(FetchPartition& partition) {
    // The last stable offset says nothing of what lies behind it.
    const bool isEndKnown = m_options.isolation == IsolationLevel::ReadUncommitted;
    const bool isOutside = m_options.from == FetchFrom::Offset && !partition.isAdded &&
                           (partition.first < partition.logStart || (isEndKnown && partition.first > partition.logEnd));
    const bool isCutAtItsEnd = partition.lostAt >= 0 && partition.first <= partition.lostAt;
    if (isOutside || isCutAtItsEnd) {
        fail(partition,
             problemOf(error_code::kOffsetOutOfRange, fmt::format("offset {} is out of range: the log spans {} to {}",
                                                                  isOutside ? partition.first : partition.lostAt,
                                                                  partition.logStart, partition.logEnd)));
        return;
    }
    if (partition.lostAt >= 0) {
        tellLost(partition);
    } else {
        addOffsets(m_progress.offsetsWanted, partition.first, wantedEnd(partition));
    }
    partition.position = partition.first;
    partition.checkedEpoch = partition.leaderEpoch;
    partition.epochs.begin(partition.leaderEpoch);
    partition.stopAt = m_options.follow ? FetchPiece::kNoEnd : partition.logEnd;
    partition.stopAt = std::min(partition.stopAt, endOffset());
    partition.phase = FetchPhase::Fetching;
    if (m_options.listsRanges) {
        FetchPiece& range = m_pieces.emplace_back();
        range.topic = m_options.topic;
        range.partition = partition.index;
        range.firstOffset = partition.first;
        range.endOffset = partition.logEnd;
    }
    // At its last stable offset a committed reader has still to hear whether that is the end of the log.
    if (m_options.listsRanges || (partition.isOnlyAsked() && isEndKnown) || isAtEndOffset(partition)) {
        finish(partition);
    }
}

void FetchPartitions::tellLost(FetchPartition& partition) {
    reportGap(partition, problemOf(error_code::kOffsetOutOfRange,
                                   fmt::format("offset {} was deleted while reading; resuming at {}", partition.lostAt,
                                               partition.first)));
    addOffsets(m_progress.offsetsDone, partition.lostAt, std::min(partition.first, wantedEnd(partition)));
    partition.lostAt = -1;
}

void FetchPartitions::reportGap(FetchPartition& partition, FetchProblem problem) {
    problem.isFinal = false;
    problem.isGap = true;
    give(partition, std::move(problem));
}

void FetchPartitions::take(FetchPartition& partition, const FetchedData& data,
                           const std::shared_ptr<const ByteBuffer>& answer) {
    partition.isAtEnd = partition.position >= data.highWatermark;
    if (data.records.empty() || partition.isOnlyAsked()) {
        tellEnds(partition, data, answer);
        return;
    }
    const auto [next, records, isCut, fault] = fetchedExtent(data.records, partition.position);
    if (next == partition.position && !fault) {
        if (isCut) {
            enlarge(partition);
        } else {
            fail(partition, otherProblem(fmt::format(
                                "the broker ignores the fetch offset {}: it returns only earlier records", next)));
        }
        return;
    }
    partition.highWatermark = data.highWatermark;
    partition.lastStableOffset = data.lastStableOffset;
    m_pieces.push_back({m_options.topic, m_topicId, partition.index, answer, records, partition.position,
                        partition.stopAt, data.logStartOffset, data.highWatermark, data.lastStableOffset, data.aborted,
                        std::nullopt, std::min(partition.maxBytes, m_options.maxBytes)});
    addOffsets(m_progress.offsetsDone, partition.position, std::min(next, wantedEnd(partition)));
    m_progress.bytes += data.records.size();
    partition.servedAt = m_progress.answers + 1;
    partition.position = next;
    partition.isAtEnd = next >= data.highWatermark;
    partition.epochs.add(records);
    if (fault) {
        fail(partition, problemFrom(*fault));
    } else if (isAtEndOffset(partition)) {
        finish(partition);
    } else if (partition.position >= partition.stopAt) {
        reachEnd(partition);
    }
}

void FetchPartitions::reachEnd(FetchPartition& partition) {
    const bool isCommitted = m_options.isolation == IsolationLevel::ReadCommitted && partition.lastStableOffset >= 0;
    const std::int64_t end = isCommitted ? partition.lastStableOffset : partition.highWatermark;
    if (partition.fetchedEnd >= 0) {
        fail(partition, problemFrom({MessageId::EndOffsetContradicted,
                                     {std::to_string(partition.fetchedEnd), std::to_string(partition.logEnd)},
                                     std::nullopt,
                                     {}}));
    } else if (end > partition.stopAt && !partition.isAtReplica) {
        partition.fetchedEnd = end;
        partition.phase = FetchPhase::EndWanted;
    } else {
        finish(partition);
    }
}

void FetchPartitions::endListedAgain(FetchPartition& partition, std::int64_t offset) {
    if (offset >= partition.fetchedEnd) {
        finish(partition);
        return;
    }
    partition.logEnd = offset;
    partition.position = std::exchange(partition.stopAt, partition.fetchedEnd);
    partition.phase = FetchPhase::Fetching;
}

// Where there is nothing to read for a committed reader, there may be something that is not stable yet.
void FetchPartitions::tellEnds(FetchPartition& partition, const FetchedData& data,
                               const std::shared_ptr<const ByteBuffer>& answer) {
    const bool isNews =
        partition.highWatermark != data.highWatermark || partition.lastStableOffset != data.lastStableOffset;
    if (m_options.isolation == IsolationLevel::ReadCommitted && isNews) {
        partition.highWatermark = data.highWatermark;
        partition.lastStableOffset = data.lastStableOffset;
        FetchPiece piece;
        piece.topic = m_options.topic;
        piece.topicId = m_topicId;
        piece.partition = partition.index;
        piece.answer = answer;
        piece.firstOffset = partition.position;
        piece.endOffset = partition.stopAt;
        piece.logStartOffset = data.logStartOffset;
        piece.highWatermark = data.highWatermark;
        piece.lastStableOffset = data.lastStableOffset;
        m_pieces.push_back(std::move(piece));
    }
    if (partition.isOnlyAsked()) {
        finish(partition);
    }
}

// A batch that is larger than was asked for came cut off: brokers below Fetch v3 do so.
void FetchPartitions::enlarge(FetchPartition& partition) {
    if (partition.maxBytes >= m_greatestMaxBytes) {
        fail(partition, problemFrom({MessageId::LimitExceeded,
                                     {"frame", "more than " + std::to_string(partition.maxBytes),
                                      std::to_string(m_greatestMaxBytes)},
                                     std::nullopt,
                                     {}}));
        return;
    }
    partition.maxBytes = std::min(m_greatestMaxBytes / 2, partition.maxBytes) * 2;
}

void FetchPartitions::answered(const Endpoint& broker, bool hasRecords, std::int64_t sinceNs) {
    ++m_progress.answers;
    for (FetchPartition* partition : at(broker, FetchPhase::Fetching)) {
        if (hasRecords || m_options.follow) {
            partition->troubleSinceNs = -1;
            if (!m_options.reportsCatchUp || partition->isAtEnd || !hasRecords) {
                tellOver(*partition);
            }
        } else if (partition->isOnlyAsked()) {
            finish(*partition);  // the answer says nothing of it
        } else if (isPatienceOver(*partition, sinceNs)) {
            fail(*partition,
                 otherProblem(fmt::format("no records were returned from offset {}, although the log end offset was {}",
                                          partition->position, partition->logEnd)));
        }
    }
}

void FetchPartitions::refuse(FetchPartition& partition, std::int16_t code, std::int64_t sinceNs) {
    const bool isOutOfRange = code == error_code::kOffsetOutOfRange;
    const bool isRejectedLookup = code == kRejectedLookupCode && partition.phase == FetchPhase::StartWanted &&
                                  m_options.from == FetchFrom::Timestamp;
    if (isOutOfRange && !partition.isAtReplica) {
        outOfRange(partition);
    } else if (isOutOfRange || isRejectedLookup || isRetriable(code)) {
        trouble(partition, problemOf(code), sinceNs);
    } else {
        fail(partition, problemOf(code));
    }
}

void FetchPartitions::outOfRange(FetchPartition& partition) {
    if ((m_options.from == FetchFrom::Beginning || m_options.follow) && partition.position >= 0) {
        partition.isAdded = true;
        partition.lostAt = partition.position;
        partition.position = -1;
        partition.phase = FetchPhase::StartWanted;
        return;
    }
    std::string detail = fmt::format("offset {} is out of range", partition.position);
    // For a committed reader, only a Fetch can show that its start is beyond the end.
    if (partition.position > partition.logEnd && partition.logStart >= 0) {
        detail += fmt::format(": the log spans {} to {} (last stable offset)", partition.logStart, partition.logEnd);
    }
    fail(partition, problemOf(error_code::kOffsetOutOfRange, detail));
}

bool FetchPartitions::isPatienceOver(FetchPartition& partition, std::int64_t sinceNs) const {
    if (partition.troubleSinceNs < 0) {
        partition.troubleSinceNs = sinceNs;
    }
    return m_nowNs - partition.troubleSinceNs >= m_timeoutNs;
}

void FetchPartitions::trouble(FetchPartition& partition, const FetchProblem& problem, std::int64_t sinceNs) {
    if (partition.fetchedEnd > partition.stopAt) {
        finish(partition);  // everything was read; only the second ListOffsets failed
        return;
    }
    if (isPatienceOver(partition, sinceNs) && !reportLasting(partition, problem)) {
        return;
    }
    partition.isAtEnd = false;
    partition.phase = FetchPhase::Leaderless;
    m_troubledSinceNs = std::max(m_troubledSinceNs.value_or(0), partition.troubleSinceNs);
}

bool FetchPartitions::reportLasting(FetchPartition& partition, FetchProblem problem) {
    if (!m_options.isPatient && !m_options.follow) {
        fail(partition, std::move(problem));
        return false;
    }
    if (!std::exchange(partition.isTroubleTold, true)) {
        problem.isFinal = false;
        problem.lastedMs =
            std::chrono::floor<std::chrono::milliseconds>(std::chrono::nanoseconds(m_nowNs - partition.troubleSinceNs))
                .count();
        give(partition, std::move(problem));
    }
    return true;
}

void FetchPartitions::tellOver(FetchPartition& partition) {
    const bool isFirst = m_unreported.erase(partition.index) > 0;
    if (std::exchange(partition.isTroubleTold, false) || isFirst) {
        give(partition, std::nullopt);
    }
}

void FetchPartitions::troubleAll(FetchPhase phase, const FetchProblem& problem, std::int64_t sinceNs) {
    for (auto& [_, partition] : m_all) {
        if (partition.phase == phase) {
            trouble(partition, problem, sinceNs);
        }
    }
}

void FetchPartitions::forgetTrouble() {
    for (auto& [_, partition] : m_all) {
        partition.troubleSinceNs = -1;
    }
}

void FetchPartitions::fail(FetchPartition& partition, FetchProblem problem) {
    give(partition, std::move(problem));
    finish(partition);
}

void FetchPartitions::failAll(const FetchProblem& problem) {
    for (auto& [_, partition] : m_all) {
        if (partition.phase != FetchPhase::Over) {
            fail(partition, problem);
        }
    }
}

void FetchPartitions::finish(FetchPartition& partition) {
    m_progress.partitionsOver += partition.phase != FetchPhase::Over ? 1 : 0;
    partition.phase = FetchPhase::Over;
}

void FetchPartitions::finishEarly(std::int32_t index) {
    const auto found = m_all.find(index);
    if (found != m_all.end() && found->second.phase != FetchPhase::Over) {
        FetchPartition& partition = found->second;
        addOffsets(m_progress.offsetsDone, std::max(partition.position, partition.lostAt), wantedEnd(partition));
        finish(partition);
    }
}

void FetchPartitions::finishAll() {
    for (auto& [_, partition] : m_all) {
        finish(partition);
    }
}

void FetchPartitions::give(const FetchPartition& partition, std::optional<FetchProblem> problem) {
    FetchPiece piece;
    piece.topic = m_options.topic;
    piece.topicId = m_topicId;
    piece.partition = partition.index;
    piece.firstOffset = std::max<std::int64_t>(partition.position, 0);
    piece.problem = std::move(problem);
    m_pieces.push_back(std::move(piece));
}

FetchProblem FetchPartitions::problemOf(std::int16_t code, const std::string& detail) const {
    std::string sentence = m_registry.errorName(code);
    sentence += detail.empty() ? std::string() : ": " + detail;
    // What tells where the records are wants DESCRIBE, which READ brings with it.
    if (code == error_code::kTopicAuthorizationFailed) {
        sentence += fmt::format(": not authorised to READ topic {}", m_options.topic);
    }
    FetchProblem problem = otherProblem(std::move(sentence));
    problem.errorCode = code;
    return problem;
}

bool FetchPartitions::isRetriable(std::int16_t code) const {
    const ErrorCodeInfo* info = m_registry.errorCode(code);
    return info != nullptr && info->retriable;
}

}  // namespace brokerscope
