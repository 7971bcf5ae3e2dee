#include "core/investigation/detectors/offset_follower.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/groups/timeline/member_names.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxGenerationEntries = 1000;
constexpr std::size_t kMaxFollowedPartitions = 100'000;
constexpr std::int64_t kSweepMs = 1'000;
// A reader that fetches very many partitions one by one is swept less often, so that the work stays linear.
constexpr std::size_t kFreelySwept = 500;
constexpr std::size_t kMaxSweptPerNamed = 4;
constexpr std::int64_t kGapAftermathMs = 10'000;
constexpr std::int64_t kMaxOffset = std::int64_t{1} << 60;  // differences of foreign offsets must not overflow
// A consumer that closes releases what it has prefetched, so a second delivery is normal.
constexpr std::int64_t kMinRepeatedDelivery = 3;

std::int64_t offsetField(const NodeRef& structure, std::string_view name) {
    return std::clamp<std::int64_t>(integerField(structure, name, -1), -1, kMaxOffset);
}

std::int32_t partitionField(const NodeRef& structure, std::string_view name = "partitionIndex") {
    return static_cast<std::int32_t>(integerField(structure, name, -1));
}

void readRecordEnds(const Exchange& exchange, const NodeRef& partition, PartitionFetch& fetch) {
    const auto records = partition.findField("records");
    if (records && records->isNull() && isRebuilt(exchange)) {
        fetch.maxNext = std::max(fetch.offset, fetch.stableOffset >= 0 ? fetch.stableOffset : fetch.highWatermark);
        fetch.next = std::min(fetch.offset + 1, fetch.maxNext);
        return;
    }
    const bool hasAborted = !elementsField(partition, "abortedTransactions").empty();
    BatchIterator batches(records ? records->content() : ByteView());
    for (BatchEntry entry; batches.next(entry);) {
        const bool isBatch = entry.kind == EntryKind::Batch && entry.bytes.size() >= BatchHeader::kSize;
        if (isBatch || entry.kind == EntryKind::Message) {
            const BatchHeader header =
                isBatch ? BatchHeader::read(entry.bytes) : BatchHeader{.baseOffset = entry.offset};
            fetch.next = std::max(fetch.next, std::min(header.lastOffset(), kMaxOffset) + 1);
            if (!hasAborted && !header.isControl()) {
                fetch.dataEnd = fetch.next;
            } else if (header.isControl() && fetch.marker < 0) {
                fetch.marker = header.baseOffset;
            }
        }
    }
}

using FieldKind = PartitionField::Kind;

// `visit` gets the topic's name, the partition, and `field` with the partition's place.
template <typename Visit>
void forEachPartition(const ObservedExchange& seen, const NodeRef& message, std::string_view topics,
                      PartitionField field, const Visit& visit) {
    const auto step = [&field](std::uint16_t& position) {
        if (++position == 0) {
            field.kind = FieldKind::None;
        }
    };
    for (const NodeRef& topic : elementsField(message, topics)) {
        const std::string name = seen.topicOf(topic).value_or("");
        field.partition = 0;
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            visit(name, partition, field);
            step(field.partition);
        }
        step(field.topic);
    }
}

// Null: it never had one, as far as is known.
const OwnershipInterval* lastOwner(const PartitionLanes& lanes, const std::string& topic, std::int32_t partition) {
    const auto lane = lanes.find({partition, topic});
    if (lane == lanes.end()) {
        return nullptr;
    }
    const auto& intervals = lane->second->intervals;
    const auto owned = std::find_if(intervals.rbegin(), intervals.rend(),
                                    [](const OwnershipInterval& one) { return one.owner != MemberIndex::None; });
    return owned != intervals.rend() ? &*owned : nullptr;
}

// The partitions that one consumer had until the same time.
struct WireConsumer {
    std::vector<std::pair<const PartitionProgress*, WireOffsets::Context>> partitions;
    std::vector<ProgressSeries> series;
    ActivePeriod owned;
    std::int64_t lastSeenMs = 0;
    std::int64_t intervalMs = -1;

    void report(const PartitionLanes& lanes, FindingTallies& tallies) {
        for (ProgressSeries& one : series) {
            one.intervalMs = one.intervalMs >= 0 ? one.intervalMs : intervalMs;
        }
        const std::vector<ProgressVerdict> verdicts = judgeProgress(series, {&owned, 1}, lastSeenMs);
        for (std::size_t at = 0; at < verdicts.size(); ++at) {
            auto& [progress, context] = partitions[at];
            context.nowMs = lastSeenMs;
            if (verdicts[at].progress == Progress::Growing || !progress->isExplained(lanes)) {
                progress->offsets().report(verdicts[at], context, tallies);
            }
        }
    }
};

}  // namespace

void OffsetFollower::observe(const ObservedExchange& seen) {
    const std::int16_t api = *seen.exchange.apiKey;
    if (!seen.response.isValid() || (seen.sentMs == 0 && isRebuilt(seen.exchange))) {
        return;
    }
    if (m_cursors > 2 * kMaxFollowedPartitions) {
        m_readers.clear();
        m_cursors = 0;
    }
    Reader& reader = boundedEntry(m_readers, seen.exchange.connection);
    const std::int64_t correlationId = seen.exchange.correlationId.value_or(-1);
    reader.hasGap = std::exchange(reader.correlationId, correlationId) + 1 != correlationId || reader.hasGap;
    if (api == api_key::kFetch && integerField(seen.request, "replicaId", -1) < 0 &&
        !seen.request.findField("replicaState")) {
        observeFetchRequest(seen, reader);
        observeFetchResponse(seen, reader);
    } else if (api == api_key::kOffsetFetch && seen.succeeded()) {
        observeOffsetFetch(seen, textField(seen.request, "groupId").value_or(""), seen.response, {FieldKind::Fetched});
        PartitionField field{FieldKind::FetchedOfGroup};
        for (const NodeRef& group : elementsField(seen.response, "groups")) {
            observeOffsetFetch(seen, textField(group, "groupId").value_or(""), group, field);
            ++field.group;
        }
    } else if (api == api_key::kOffsetCommit || api == api_key::kTxnOffsetCommit) {
        observeCommit(seen);
    } else if (api == api_key::kJoinGroup) {
        observeJoin(seen);
    } else if (api == api_key::kMetadata) {
        m_newPartitions.observe(seen);
    } else if (api == api_key::kShareFetch) {
        observeShareFetch(seen);
    } else if ((api == api_key::kHeartbeat || api == api_key::kConsumerGroupHeartbeat) && seen.succeeded()) {
        boundedEntry(m_heartbeats, textField(seen.request, "memberId").value_or("")) = {seen.sentMs, seen.number};
    }
}

OffsetFollower::Followed& OffsetFollower::followed(const ObservedExchange& seen,
                                                   const std::optional<std::string>& group,
                                                   const Partition& partition) {
    ProgressKey key{group, group ? ConnectionId::None : seen.exchange.connection, partition};
    if (const auto known = m_followed.find(key); known != m_followed.end()) {
        return known->second;
    }
    if (m_followed.size() >= kMaxFollowedPartitions) {
        m_followed.erase(m_followed.begin());
    }
    const FindingSubject subject{group ? std::nullopt : seen.clientId, group, partition.first};
    return m_followed.emplace(std::move(key), Followed{{subject, partition.second}}).first->second;
}

OffsetFollower::Followed& OffsetFollower::usedBy(const ObservedExchange& seen, const std::string& group,
                                                 const std::string& topic, const NodeRef& partition) {
    noteGroup(seen, group, topic);
    return followed(seen, group, {topic, partitionField(partition)});
}

void OffsetFollower::noteGroup(const ObservedExchange& seen, const std::string& group, const std::string& topic) {
    const bool isNew = !m_groups.contains({seen.clientId, topic});
    std::optional<std::string>& only = boundedEntry(m_groups, {seen.clientId, topic});
    only = isNew || only == group ? std::optional(group) : std::nullopt;
}

void OffsetFollower::observeJoin(const ObservedExchange& seen) {
    const std::string id = textField(seen.request, "groupId").value_or("");
    Generations& group = boundedEntry(m_generations, id, kMaxGenerationEntries);
    if (group.seenIds.size() >= kMaxGenerationEntries) {
        group.seenIds.clear();
    }
    group.seenIds.insert(textField(seen.response, "memberId").value_or(""));
    if (!seen.succeeded()) {
        return;
    }
    noteGroup(seen, id, "");
    const std::int64_t generation = integerField(seen.response, "generationId", 0);
    const std::int64_t step = generation - std::exchange(group.latest, generation);
    const bool hasUnseen = !group.seenIds.contains(textField(seen.response, "leader").value_or("")) ||
                           std::ranges::any_of(elementsField(seen.response, "members"), [&](const NodeRef& member) {
                               return !group.seenIds.contains(textField(member, "memberId").value_or(""));
                           });
    // Becoming empty takes one generation.
    group.unseenUntilMs = hasUnseen || group.hasUnseen || step > 2 ? seen.doneMs : group.unseenUntilMs;
    group.hasUnseen = hasUnseen || (step == 0 && group.hasUnseen);
    group.joinedMs = seen.doneMs;
}

FetchedPartitions OffsetFollower::partitionsOf(const std::string& group) const {
    FetchedPartitions partitions;
    for (auto one = m_followed.lower_bound({group, ConnectionId::None, {}});
         one != m_followed.end() && std::get<0>(one->first) == group; ++one) {
        partitions[std::get<Partition>(one->first)] = &one->second.progress;
    }
    return partitions;
}

void OffsetFollower::observeOffsetFetch(const ObservedExchange& seen, const std::string& group, const NodeRef& response,
                                        PartitionField first) {
    forEachPartition(seen, response, "topics", first,
                     [&](const std::string& topic, const NodeRef& partition, PartitionField field) {
                         const std::int64_t offset = offsetField(partition, "committedOffset");
                         Generations& known = boundedEntry(m_generations, group, kMaxGenerationEntries);
                         known.commits |= offset >= 0;
                         known.runsSinceMs = std::min(known.runsSinceMs, seen.doneMs);
                         usedBy(seen, group, topic, partition)
                             .progress.offsetFetched({seen.doneMs, seen.number, field}, offset, m_tallies);
                     });
}

void OffsetFollower::observeCommit(const ObservedExchange& seen) {
    using Commit = PartitionProgress::Commit;
    const bool isMember = !textField(seen.request, "memberId").value_or("").empty();
    Commit kind = !seen.succeeded() ? Commit::Rejected : isMember ? Commit::Accepted : Commit::Reset;
    if (seen.exchange.apiKey == api_key::kTxnOffsetCommit) {
        kind = Commit::Transactional;
    } else if (kind == Commit::Rejected && !isMember) {
        return;
    }
    const std::string group = textField(seen.request, "groupId").value_or("");
    Generations& known = boundedEntry(m_generations, group, kMaxGenerationEntries);
    known.commits |= kind != Commit::Rejected;
    if (isMember) {
        known.runsSinceMs = std::min(known.runsSinceMs, seen.doneMs);
    }
    bool isBackward = false;
    forEachPartition(seen, seen.request, "topics", {FieldKind::Committed},
                     [&](const std::string& topic, const NodeRef& partition, PartitionField field) {
                         PartitionProgress& progress = usedBy(seen, group, topic, partition).progress;
                         const std::int64_t offset = offsetField(partition, "committedOffset");
                         if (seen.succeeded() && progress.isCommittedBeyond(offset) &&
                             !std::exchange(isBackward, true)) {
                             m_tallies.markField(seen.number, field.path());
                         }
                         progress.committed({seen.doneMs, seen.number, field}, offset, kind);
                     });
}

void OffsetFollower::observeFetchRequest(const ObservedExchange& seen, Reader& reader) {
    // Java counts correlation ids across connections, but its fetch sessions count too.
    const std::int64_t epoch = integerField(seen.request, "sessionEpoch", -1);
    const bool hasGap = epoch > 0 ? reader.sessionEpoch + 1 != epoch : reader.hasGap;

    reader.sessionEpoch = epoch;
    reader.hasGap = false;
    if (epoch > 0 && hasGap) {
        reader.cursors.clear();
        reader.sessionGapMs = seen.sentMs;
    } else if (epoch <= 0) {
        ++reader.session;
        reader.gaps += hasGap ? 1 : 0;
    }
    for (const NodeRef& topic : elementsField(seen.request, "forgottenTopicsData")) {
        for (const std::int32_t partition : integersField(topic, "partitions")) {
            if (const auto cursor = reader.cursors.find({seen.topicOf(topic).value_or(""), partition});
                cursor != reader.cursors.end()) {
                cursor->second.session = 0;
            }
        }
    }
    forEachPartition(
        seen, seen.request, "topics", {FieldKind::FetchOffset},
        [&](const std::string& topic, const NodeRef& partition, PartitionField field) {
            const auto [entry, isNew] = reader.cursors.try_emplace({topic, partitionField(partition, "partition")});
            m_cursors += isNew ? 1 : 0;
            ++reader.namedSinceSweep;
            if (std::exchange(entry->second.gaps, reader.gaps) != reader.gaps) {
                entry->second.expected = -1;
            }
            entry->second.fetch.offset = offsetField(partition, "fetchOffset");
            // The next request shows where omitted records ended.
            if (Cursor& cursor = entry->second; cursor.expected >= 0 && cursor.fetch.offset <= cursor.fetch.maxNext) {
                cursor.expected = std::max(cursor.expected, cursor.fetch.offset);
            }
            entry->second.session = reader.session;
            entry->second.named = {seen.sentMs, seen.number, field};
        });
}

void OffsetFollower::observeFetchResponse(const ObservedExchange& seen, Reader& reader) {
    const bool readsCommitted = integerField(seen.request, "isolationLevel", 0) == 1;
    forEachPartition(seen, seen.response, "responses", {FieldKind::Records},
                     [&](const std::string& topic, const NodeRef& partition, PartitionField field) {
                         const auto entry = reader.cursors.find({topic, partitionField(partition)});
                         const std::int64_t error = integerField(partition, "errorCode", 0);
                         if (entry == reader.cursors.end() || error == error_code::kOffsetOutOfRange) {
                             return;
                         }
                         // It goes on at another broker, which a capture may lack.
                         if (error != 0 || integerField(partition, "preferredReadReplica", -1) >= 0) {
                             reader.cursors.erase(entry);
                             return;
                         }
                         PartitionFetch& fetch = entry->second.fetch;
                         fetch = {fetch.offset, fetch.offset, offsetField(partition, "highWatermark"),
                                  readsCommitted ? offsetField(partition, "lastStableOffset") : -1,
                                  offsetField(partition, "logStartOffset")};
                         fetch.receivedMs = seen.doneMs;
                         readRecordEnds(seen.exchange, partition, fetch);
                         advance(seen, entry->first, entry->second, field);
                     });
    const bool isScan =
        reader.sessionEpoch <= 0 && reader.cursors.size() > kMaxSweptPerNamed * reader.namedSinceSweep + kFreelySwept;
    if (seen.sentMs - reader.sweptMs < kSweepMs || isScan) {
        return;
    }
    reader.namedSinceSweep = 0;
    reader.sweptMs = seen.sentMs;
    for (const auto& [partition, cursor] : reader.cursors) {
        if (Followed& one = followed(seen, cursor.group, partition); one.reader == seen.exchange.connection) {
            const bool isInSession = cursor.session == reader.session;
            const PartitionField lacking{isInSession ? FieldKind::None : FieldKind::Topics};
            one.progress.passedOver({seen.sentMs, seen.number, lacking}, isInSession);
        }
    }
}

void OffsetFollower::advance(const ObservedExchange& seen, const Partition& partition, Cursor& cursor,
                             PartitionField records) {
    auto known = m_groups.find({seen.clientId, partition.first});
    if (known == m_groups.end()) {
        known = m_groups.find({seen.clientId, ""});
        known = known != m_groups.end() && m_followed.contains({known->second, ConnectionId::None, partition})
                    ? known
                    : m_groups.end();
    }
    cursor.group = known != m_groups.end() ? known->second : std::nullopt;
    Followed& one = followed(seen, cursor.group, partition);
    const SeenAt response{seen.sentMs, seen.number, records};
    const SeenAt at = cursor.named.number == seen.number ? cursor.named : response;
    const bool isSameReader = std::exchange(one.reader, seen.exchange.connection) == seen.exchange.connection;
    // Collectors drop lines, and the fetches that a log lacks would look like skipped records.
    const bool followsLostLines =
        isRebuilt(seen.exchange) && seen.sentMs - m_readers.at(seen.exchange.connection).sessionGapMs < kGapAftermathMs;
    if (cursor.fetch.offset != cursor.expected && !followsLostLines) {
        // A new owner that seeks at once sends no OffsetFetch.
        const auto group = m_generations.find(cursor.group.value_or(""));
        const std::int64_t lastMs = one.progress.lastFetchMs();
        const bool isReassigned =
            group != m_generations.end() && group->second.joinedMs > lastMs && group->second.joinedMs <= seen.sentMs;
        if (one.progress.awaitsResume(seen.sentMs) && group != m_generations.end() &&
            m_newPartitions.isNewSince(partition.first, partition.second, group->second.runsSinceMs)) {
            one.progress.startedNew(at, cursor.fetch, m_tallies);
        }
        if (one.progress.awaitsResume(seen.sentMs) || (isReassigned && group->second.unseenUntilMs < lastMs)) {
            one.progress.resumed(at, cursor.fetch, m_tallies, group != m_generations.end() && group->second.commits);
        } else if (cursor.group && isSameReader && !isReassigned && cursor.expected >= 0) {
            one.progress.jumped(at, cursor.fetch, m_tallies);
        }
    }
    one.progress.fetched(response, cursor.fetch);
    cursor.expected = cursor.fetch.next;
}

void OffsetFollower::observeShareFetch(const ObservedExchange& seen) {
    forEachPartition(
        seen, seen.response, "responses", {}, [&](const std::string& topic, const NodeRef& partition, PartitionField) {
            for (const NodeRef& range : elementsField(partition, "acquiredRecords")) {
                if (const std::int64_t delivery = integerField(range, "deliveryCount", 0);
                    delivery >= kMinRepeatedDelivery) {
                    m_tallies.hit("RECORDS_REPEATED/redelivered", {{}, textField(seen.request, "groupId"), topic},
                                  seen.occurrenceAt("response." + range.path() + ".deliveryCount",
                                                    fmt::format("{}-{} offset {} was delivered {} times", topic,
                                                                partitionField(partition),
                                                                offsetField(range, "firstOffset"), delivery)));
                }
            }
        });
}

void OffsetFollower::report(const std::map<std::string, SharedTimeline>& timelines, FindingTallies& tallies) const {
    static const GroupLanes kNoLanes;
    for (auto first = m_followed.begin(); first != m_followed.end();) {
        const std::optional<std::string>& group = std::get<0>(first->first);
        const auto end = std::find_if(first, m_followed.end(),
                                      [&group](const auto& one) { return std::get<0>(one.first) != group; });
        const auto timeline = timelines.find(group.value_or(""));
        reportGroup(first, end, timeline != timelines.end() ? timeline->second->lanes : kNoLanes, tallies);
        first = end;
    }
    reportSeeks(tallies);
}

std::map<std::string, CommitHabit> OffsetFollower::reportHabits(FollowedIterator first, FollowedIterator end,
                                                                FindingTallies& tallies) {
    std::map<std::string, std::vector<const PartitionProgress*>> topics;
    for (; first != end; ++first) {
        if (first->second.progress.offsets().committedOffset() >= 0) {
            topics[std::get<Partition>(first->first).first].push_back(&first->second.progress);
        }
    }
    std::map<std::string, CommitHabit> habits;
    for (const auto& [topic, partitions] : topics) {
        std::vector<CommitEvidence> evidence;
        for (const PartitionProgress* partition : partitions) {
            evidence.push_back(partition->offsets().commitEvidence());
        }
        habits[topic] = commitHabit(evidence);
        if (habits[topic] == CommitHabit::OffByOne) {
            const auto example =
                std::ranges::max_element(evidence, {}, [](const auto& one) { return one.rests.size(); });
            const PartitionProgress& partition = *partitions[static_cast<std::size_t>(example - evidence.begin())];
            Occurrence commit = partition.offsets().lastCommit();
            commit.values.isOngoing = true;
            tallies.hit("COMMIT_OFF_BY_ONE", partition.subject(), commit);
        }
    }
    return habits;
}

// A consumer is judged as of the last time that its traffic was seen.
void OffsetFollower::reportGroup(FollowedIterator first, FollowedIterator end, const GroupLanes& group,
                                 FindingTallies& tallies) const {
    PartitionLanes lanes;
    for (const PartitionLane& lane : group.partitions) {
        lanes.insert({{lane.partition, lane.topic}, &lane});
    }
    std::map<std::tuple<MemberIndex, std::int64_t, ConnectionId>, WireConsumer> consumers;
    const std::map<std::string, CommitHabit> habits = reportHabits(first, end, tallies);
    for (; first != end; ++first) {
        const auto& [topic, partition] = std::get<Partition>(first->first);
        const PartitionProgress& progress = first->second.progress;
        progress.report(lanes, tallies);
        if (progress.offsets().committedOffset() < 0) {
            continue;
        }
        WireOffsets::Context context{progress.subject(), partition};
        context.marker = progress.markerTextAt(progress.offsets().committedOffset());
        const OwnershipInterval* owned = lastOwner(lanes, topic, partition);
        WireConsumer& consumer = owned != nullptr ? consumers[{owned->owner, owned->span.toMs, ConnectionId::None}]
                                                  : consumers[{MemberIndex::None, 0, first->second.reader}];
        if (owned != nullptr) {
            context.memberId = group.members[static_cast<std::size_t>(owned->owner)].memberId;
            context.memberName = shortMemberName(group, owned->owner);
            if (const auto heartbeat = m_heartbeats.find(context.memberId); heartbeat != m_heartbeats.end()) {
                context.heartbeat = heartbeat->second;
            }
            consumer.owned.fromMs = std::max(consumer.owned.fromMs, owned->span.fromMs);
            consumer.lastSeenMs = std::max(consumer.lastSeenMs, std::min(context.heartbeat.timeMs, owned->span.toMs));
        }
        consumer.lastSeenMs = std::max(consumer.lastSeenMs, progress.offsets().lastSeenMs());
        consumer.series.push_back(progress.offsets().series(habits.at(topic)));
        consumer.intervalMs = std::max(consumer.intervalMs, consumer.series.back().intervalMs);
        consumer.partitions.emplace_back(&progress, std::move(context));
    }
    for (auto& [key, consumer] : consumers) {
        consumer.report(lanes, tallies);
    }
}

// A consumer that seeks back once in each of its partitions does so on purpose.
void OffsetFollower::reportSeeks(FindingTallies& tallies) const {
    std::map<std::pair<FindingSubject, ConnectionId>, std::vector<const PartitionProgress*>> readers;
    for (const auto& [key, one] : m_followed) {
        if (one.progress.hasCommitted() || !one.progress.seeks().empty()) {
            readers[{one.progress.subject(), one.reader}].push_back(&one.progress);
        }
    }
    for (const auto& [reader, partitions] : readers) {
        const auto seeksOnce = [](const PartitionProgress* one) { return one->seeks().size() == 1; };
        const bool isReplay = partitions.size() > 1 && std::ranges::all_of(partitions, seeksOnce);
        for (const PartitionProgress* partition : partitions) {
            for (const Occurrence& seek : partition->seeks()) {
                tallies.hit(isReplay ? "RECORDS_REPEATED/replay" : "RECORDS_REPEATED/seek", reader.first, seek);
            }
        }
    }
}

}  // namespace brokerscope
