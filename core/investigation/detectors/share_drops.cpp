#include "core/investigation/detectors/share_drops.h"

#include "core/base/saturated.h"
#include "core/exchange/summary/fetched_records.h"
#include "core/groups/lag/cluster_clock.h"
#include "core/investigation/detectors/lag_findings.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kDefaultDeliveryLimit = 5;
constexpr std::int16_t kMinDeliveryLimit = 2;  // that a broker accepts
constexpr std::int64_t kDropPeriodMs = 10'000;
constexpr std::int64_t kOngoingDropsMs = 60'000;
constexpr std::size_t kMaxDropPeriods = 200;  // of a partition; the oldest are then joined
constexpr std::size_t kMaxCountedBatches = 1'000;

std::int64_t offsetCount(const std::vector<ShareBatch>& batches) {
    std::int64_t count = 0;
    for (const ShareBatch& batch : batches) {
        count = saturatedSum(count, saturatedSum(saturatedDifference(batch.lastOffset, batch.firstOffset), 1));
    }
    return count;
}

}  // namespace

ShareDrops::ShareDrops(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits,
                       const GroupSettings& settings)
    : m_registry(registry)
    , m_choice(choice)
    , m_limits(limits)
    , m_settings(settings)
    , m_reader(registry, choice)
    , m_records(limits) {}

void ShareDrops::observeFetch(const Exchange& exchange, std::uint64_t number) {
    static const TopicNames kNoNames;
    const auto take = [&](std::int32_t partition, ByteView set) {
        if (!m_drafts) {
            m_drafts.emplace(shareDrafts(m_reader, m_limits));
        }
        m_fetchedNames = exchange.topicNames;
        if (exchange.errors.isEmpty() || !set.empty()) {
            m_nowMs = std::max<std::int64_t>({m_nowMs, exchange.times.wallMs, 0});
        }
        BatchIterator batches(set);
        for (BatchEntry entry; batches.next(entry);) {
            takeBatch(partition, entry, number);
        }
    };
    visitFetchedRecords(m_registry, exchange, kNoNames, kShareStateTopic, take, m_choice, m_limits);
}

void ShareDrops::takeBatch(std::int32_t partition, const BatchEntry& entry, std::uint64_t exchange) {
    for (m_records.open(entry); m_records.next();) {
        const RecordView& view = m_records.record();
        const auto last = m_lastOffsets.find(partition);
        if (last != m_lastOffsets.end() && view.offset <= last->second) {
            continue;
        }
        m_hasGaps = m_hasGaps || (last != m_lastOffsets.end() && view.offset - 1 != last->second);
        boundedEntry(m_lastOffsets, partition) = view.offset;
        if (const auto read = m_drafts->read(view);
            read.outcome == RecordOutcome::Read && isPlausibleTime(view.timestamp)) {
            takeRecord(read.draft,
                       {.timeMs = view.timestamp, .record = {partition, view.offset}, .exchange = exchange});
        }
    }
}

void ShareDrops::takeRecord(const ShareDraft& draft, const Archived& place) {
    if (const auto known = m_partitions.find(draft.key); known != m_partitions.end()) {
        std::erase_if(known->second.counted,
                      [&draft](const ShareBatch& batch) { return batch.lastOffset < draft.state.startOffset; });
    }
    for (const ShareBatch& batch : draft.state.batches) {
        if (DeliveryState{batch.deliveryState} < DeliveryState::Archiving || batch.deliveryCount < kMinDeliveryLimit) {
            continue;
        }
        Partition& partition = boundedEntry(m_partitions, draft.key);
        if (partition.counted.size() >= kMaxCountedBatches) {
            partition.counted.erase(partition.counted.begin());
        }
        const std::int64_t before = offsetCount(partition.counted);
        partition.counted = mergedShareBatches(partition.counted, {batch}, -1);
        Archived added = place;
        added.offset = batch.lastOffset;
        added.deliveries = batch.deliveryCount;
        added.count = offsetCount(partition.counted) - before;
        if (added.count <= 0) {
            continue;
        }
        std::vector<Archived>& all = partition.archived;
        const bool isFull = all.size() >= kMaxDropPeriods;
        const auto joined = std::ranges::find_if(all, [&](const Archived& one) {
            return one.deliveries == added.deliveries &&
                   (isFull || one.timeMs / kDropPeriodMs == added.timeMs / kDropPeriodMs);
        });
        if (joined != all.end()) {
            added.count = saturatedSum(added.count, joined->count);
            all.erase(joined);
        } else if (isFull) {
            all.erase(all.begin());
        }
        all.push_back(added);
    }
}

std::string ShareDrops::topicName(const Uuid& id) const {
    for (const auto& names : {m_clusterNames, m_fetchedNames}) {
        if (auto name = names != nullptr ? names->name(id) : std::nullopt) {
            return *name;
        }
    }
    return id.toString();
}

bool ShareDrops::isDropped(const std::string& group, const Archived& archived) const {
    return archived.deliveries >= m_settings.deliveryLimit(group).value_or(kDefaultDeliveryLimit);
}

void ShareDrops::addToVerdicts(GroupLag& lag, const std::string& problem) {
    m_unseenGroups.erase(lag.group);
    if (lag.status == nullptr || lag.partitions->empty()) {
        return;
    }
    m_nowMs = m_nowMs < 0 ? m_nowMs : std::max(m_nowMs, lag.timeMs);
    std::string unseen;
    if (!problem.empty() || m_nowMs < 0) {
        unseen = fmt::format("whether records are dropped cannot be seen: {} {}", kShareStateTopic,
                             problem.empty() ? "was not read" : problem);
        m_unseenGroups[lag.group] = {.timeMs = lag.timeMs, .evidence = {}, .detail = unseen};
    }
    std::map<std::pair<std::string, std::int32_t>, Archived> drops;
    for (auto next = m_partitions.lower_bound({lag.group, {}, INT32_MIN});
         next != m_partitions.end() && next->first.group == lag.group; ++next) {
        for (const Archived& archived : next->second.archived) {
            if (isDropped(lag.group, archived)) {
                Archived& sum = drops[{topicName(next->first.topicId), next->first.partition}];
                sum = {.timeMs = archived.timeMs, .count = saturatedSum(sum.count, archived.count)};
            }
        }
    }
    LagStatus status = *lag.status;
    for (std::size_t at = 0; at < status.partitions.size(); ++at) {
        PartitionVerdict& verdict = status.partitions[at];
        const auto dropped = drops.find({(*lag.partitions)[at].topic, (*lag.partitions)[at].partition});
        const bool isDropping = dropped != drops.end() && lag.timeMs - dropped->second.timeMs < kOngoingDropsMs;
        if (dropped != drops.end() && (verdict.state == LagState::Ok || (isDropping && !isLagProblem(verdict.state)))) {
            verdict.state = isDropping ? LagState::Dropping : LagState::Ok;
            verdict.reason =
                fmt::format("records dropped at the delivery limit: {}", fmt::group_digits(dropped->second.count));
        }
        if (!unseen.empty() && verdict.state == LagState::Ok) {
            verdict.state = LagState::Unverified;
            verdict.reason = unseen;
        }
        status.worst = std::max(status.worst, verdict.state);
    }
    lag.status = std::make_shared<const LagStatus>(std::move(status));
}

void ShareDrops::report(FindingTallies& tallies) const {
    std::vector<std::pair<const SharePartitionKey*, const Archived*>> all;
    for (const auto& [key, partition] : m_partitions) {
        for (const Archived& archived : partition.archived) {
            all.emplace_back(&key, &archived);
        }
    }
    // A finding names the one that was counted last.
    std::ranges::stable_sort(all, {}, [](const auto& one) { return one.second->timeMs; });
    std::map<std::pair<std::string, Uuid>, const Archived*> latest;
    for (const auto& [key, archived] : all) {
        if (isDropped(key->group, *archived) && tallies.period().overlaps(archived->timeMs, archived->timeMs)) {
            latest[{key->group, key->topicId}] = archived;
        }
    }
    for (const auto& [key, archived] : all) {
        reportArchived(*key, *archived, latest[{key->group, key->topicId}] == archived, tallies);
    }
    for (const auto& [group, unseen] : m_unseenGroups) {
        tallies.hit("NOT_OBSERVED/drops", {.group = group}, unseen);
    }
}

void ShareDrops::reportArchived(const SharePartitionKey& key, const Archived& archived, bool isLatestOfTopic,
                                FindingTallies& tallies) const {
    const bool isLimitKnown = m_settings.deliveryLimit(key.group).has_value();
    const bool isDrop = isDropped(key.group, archived);
    if (!isDrop && isLimitKnown) {
        return;
    }
    const std::string topic = topicName(key.topicId);
    Occurrence drop{.timeMs = archived.timeMs,
                    .evidence = {archived.exchange},
                    .detail = fmt::format("{}-{} at offset {}, after {} deliveries ({}-{} @ {}){}", topic,
                                          key.partition, archived.offset, archived.deliveries, kShareStateTopic,
                                          archived.record.partition, archived.record.offset,
                                          m_hasGaps ? ". Parts of that topic were not read, so there may be more" : ""),
                    .value = static_cast<double>(archived.count),
                    .fields = {"response.responses"},
                    .values = {.isOngoing = m_nowMs - archived.timeMs < kOngoingDropsMs}};
    if (isLatestOfTopic && topic != key.topicId.toString()) {
        drop.blockingRecord = TopicRecordPlace{topic, key.partition, archived.offset};
        drop.next = fetchRecordCommand(*drop.blockingRecord);
    }
    std::string_view code = "RECORDS_DROPPED";
    if (!isLimitKnown) {
        code = isDrop ? "RECORDS_DROPPED/assumedLimit" : "RECORDS_DROPPED/belowDefaultLimit";
    }
    tallies.hit(code, {.group = key.group, .topic = topic}, drop);
}

}  // namespace brokerscope
