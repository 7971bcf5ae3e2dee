#include "core/groups/sources/group_sources.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/fetched_records.h"
#include "core/exchange/summary/probe_fetch.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/groups/events/event_list.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/sources/describe_events.h"
#include "core/groups/sources/exchange_clock.h"
#include "core/groups/sources/exchange_events.h"
#include "core/groups/sources/group_config_events.h"
#include "core/groups/sources/metadata_events.h"
#include "core/groups/sources/record_clocks.h"
#include "core/groups/sources/replay_events.h"
#include "core/records/record_reader.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/storage/consumer_offsets/group_type.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <optional>
#include <span>

namespace brokerscope {
namespace {

// An answer that refuses has no records: longer ones are not looked through for it.
constexpr std::size_t kLongestRefusal = 65536;
constexpr double kStaleMetadataMs = 1000;
// The start and the end of a gap come after the events of the record that precedes it.
constexpr std::uint32_t kGapStartIndex = 0xfffffffe;
constexpr std::uint32_t kGapEndIndex = 0xffffffff;

// Empty: all topics. An empty list asks for none since version 1, where null is all: then the name that no topic has.
std::set<std::string> askedTopics(const NodeRef& request, const Exchange& exchange) {
    std::set<std::string> asked;
    for (const NodeRef& topic : elementsField(request, "topics")) {
        asked.insert(textField(topic, "name").value_or(std::string()));
    }
    const std::optional<NodeRef> topics = request.isValid() ? request.findField("topics") : std::nullopt;
    if (asked.empty() && exchange.apiVersion.value_or(0) > 0 && topics && !topics->isNull()) {
        asked.insert(std::string());
    }
    return asked;
}

bool followsRemovedRecords(const BatchHeader& header, std::int64_t previousOffset) {
    const bool hasGap =
        previousOffset >= 0 && header.baseOffset > previousOffset && header.baseOffset - 1 != previousOffset;
    return hasGap || header.recordsCount <= header.lastOffsetDelta;
}

}  // namespace

struct GroupSources::Builders {
    Builders(const SchemaRegistry& schemas, GroupSourcesOptions given)
        : registry(schemas)
        , options(std::move(given))
        , opener(schemas, options.choice, options.limits)
        , data(opener)
        , topicReader(schemas, options.choice)
        , names(std::make_shared<TopicNames>())
        , describe(schemas, opener, names, options.choice, options.limits, options.feed)
        , exchanges(schemas, opener, names, options.choice, options.limits, options.feed)
        , operations(data, names, options.feed)
        , metadata(options.feed)
        , configs(schemas, options.choice, options.limits, options.feed)
        , records(options.limits) {}

    template <class Take>
    void byOneClock(const Exchange& exchange, Take take);
    void takeExchange(const Exchange& exchange);
    void takeMetadata(const Exchange& exchange);
    void takeFetch(const Exchange& exchange);
    void noteLogEnds(const Exchange& exchange, std::int64_t answeredMs);
    void noteSkippedFetches(const Exchange& exchange, std::int32_t partition, ByteView set);
    // For each group of the partition's records. The gap begins with the last of those.
    void reportGap(std::int32_t partition, std::int64_t timeMs, const SourceBlind& gap);
    void takeRefusals(const Exchange& exchange);
    void takeLoss(const Exchange& exchange);
    void noteCoordinator(const Endpoint& broker, std::span<const GroupEvent> events);
    void takeOperation(const GroupOperation& operation);
    void takeRecords(std::int32_t partition, ByteView set);
    // Leaves out events of groups that are not wanted, from `first` on, and learns from those that are.
    void settle(std::vector<GroupEvent>& events, std::size_t first);
    std::string refusalOf(std::int16_t code) const;
    void learnTopics(const GroupEvent& event);
    void tellRecords(std::int32_t partition, std::int32_t partitions, std::int64_t nowMs, const SourceBlind& said,
                     std::vector<GroupEvent>& events, std::int64_t lastedMs = 0);

    const SchemaRegistry& registry;
    GroupSourcesOptions options;
    NestedOpener opener;
    MemberData data;
    TopicRecordReader topicReader;
    std::shared_ptr<TopicNames> names;
    DescribeEvents describe;
    ExchangeEvents exchanges;
    ReplayEvents operations;
    MetadataEvents metadata;
    GroupConfigEvents configs;
    RecordReader records;
    WallOffset wall;
    ExchangeClock clock;  // of Fetch answers
    RecordClocks recordClocks;
    bool hasFetchedOffsets = false;  // an answer has named the topic
    std::optional<TopicInfo> offsets;
    std::map<std::int32_t, GroupStateReplay> replays;
    std::set<std::int32_t> wholeLogs;             // partitions that are read from their start
    std::map<std::int32_t, std::int64_t> lastMs;  // of the records of each partition
    std::map<std::int32_t, std::int64_t> completeSinceMs;
    std::set<std::int32_t> afterGap;  // partitions whose next offset jumps for another reason than compaction
    std::map<std::string, std::set<std::string>, std::less<>> subscriptions;
    std::map<std::string, GroupType, std::less<>> groups;
    std::map<std::string, Endpoint, std::less<>> coordinators;  // who listed or described each group last
    std::int64_t describedMs = 0;                               // of the last such answer
    std::int64_t metadataSentMs = 0;
    std::set<std::int32_t> refused;          // partitions that Fetch answers refused last
    std::set<std::string> blindGroups;       // told that their records are not read
    std::vector<GroupEvent>* out = nullptr;  // during a call
};

void GroupSources::Builders::takeExchange(const Exchange& exchange) {
    // What a protocol log omits would read as a lost response, and its records as an empty topic.
    const bool isComplete = exchange.request && (exchange.response || exchange.failure) && exchange.times.wallMs > 0;
    if ((!isComplete || exchange.apiKey == api_key::kFetch) && isRebuilt(exchange)) {
        return;
    }
    const std::size_t first = out->size();
    if (exchange.failure && exchange.internal && options.isReadingFetches) {
        takeLoss(exchange);
    } else if (exchange.apiKey == api_key::kMetadata) {
        takeMetadata(exchange);
    } else if (exchange.apiKey == api_key::kFetch) {
        if (options.isReadingFetches) {
            takeFetch(exchange);
        }
    } else if (describe.take(exchange, *out)) {
        noteCoordinator(exchange.broker, std::span(*out).subspan(first));
    } else if (!configs.take(exchange, *out)) {
        exchanges.take(exchange, *out);
    }
}

void GroupSources::Builders::takeMetadata(const Exchange& exchange) {
    const auto answer = responseTree(registry, exchange, options.choice, options.limits);
    if (answer == nullptr || failureOf(exchange, answer.get()) || integerField(bodyOf(answer), "errorCode", 0) != 0) {
        return;  // what it lacks was not deleted
    }
    if (exchange.times.wallMs < metadataSentMs && timingOf(exchange.times).totalMs >= kStaleMetadataMs) {
        return;  // of a broker that hung, and has been overtaken
    }
    metadataSentMs = exchange.times.wallMs;
    const NodeRef body = bodyOf(answer);
    names->learn(body);
    ClusterSnapshot snapshot = snapshotFromMetadata(body);
    snapshot.wallMs = exchange.times.wallMs;
    const NodeRef request = bodyOf(requestTree(registry, exchange, options.choice, options.limits));
    if (const TopicInfo* topic = snapshot.topic(kOffsetsTopic)) {
        offsets = *topic;
        if (topic->errorCode == error_code::kUnknownTopicOrPartition) {
            describe.noGroups(exchange.times.wallMs);
        }
        if (options.isReadingFetches && topic->errorCode == error_code::kTopicAuthorizationFailed) {
            tellRecords(-1, 0, exchange.times.wallMs, {refusalOf(topic->errorCode), false}, *out);
        }
    }
    metadata.take(snapshot, exchange.id, askedTopics(request, exchange), *out);
}

// Readers begin at different exchanges, and must not each have their own idea of a wall clock that was set back.
template <class Take>
void GroupSources::Builders::byOneClock(const Exchange& exchange, Take take) {
    const std::int64_t wallMs = wall.wallMs(exchange.times);
    if (wallMs == exchange.times.wallMs) {
        take(exchange);
        return;
    }
    Exchange moved = exchange;
    moved.times.wallMs = wallMs;
    take(moved);
}

// An answer within a session leaves out the partitions of which there is no news, and so does one that is throttled.
void GroupSources::Builders::noteLogEnds(const Exchange& exchange, std::int64_t answeredMs) {
    const FetchSessionState* session = exchange.fetchSession.get();
    if (!hasFetchedOffsets || session == nullptr || session->kind == FetchKind::Lost || exchange.failure ||
        !exchange.errors.isEmpty() || exchange.throttleMs.value_or(0) > 0) {
        return;
    }
    for (const auto& [of, position] : session->positions()) {
        const bool isWhole = position.isNew || position.fetchOffset >= position.highWatermark;
        if (isWhole && (of.topic == kOffsetsTopic || names->name(of.topicId) == kOffsetsTopic)) {
            recordClocks.endsAt(of.partition, position.highWatermark, clock.sentMs(exchange), answeredMs);
        }
    }
}

// A saved workspace lacks most Fetch responses, and a capture may lack some. After compaction the offsets jump too, but
// then the request asks for the offset that follows the last record.
void GroupSources::Builders::noteSkippedFetches(const Exchange& exchange, std::int32_t partition, ByteView set) {
    const auto replay = replays.find(partition);
    BatchEntry next;
    if (replay == replays.end() || !BatchIterator(set).next(next) || next.kind != EntryKind::Batch) {
        return;
    }
    const std::int64_t last = replay->second.counts().lastOffset;
    if (last < 0 || next.offset <= last || next.offset - 1 == last) {
        return;
    }
    const auto requested =
        requestedOffset(registry, exchange, *names, kOffsetsTopic, partition, options.choice, options.limits);
    if (requested && *requested <= last + 1) {
        return;
    }
    const std::size_t first = out->size();
    const std::string why = fmt::format("records {} to {} are missing from the file", last + 1, next.offset - 1);
    // Polls may show a departure before the next record does, so the gap must be open by then.
    reportGap(partition, lastMs[partition], {.why = why, .isOver = false});
    reportGap(partition, BatchHeader::read(next.bytes).baseTimestamp, {.why = why});
    recordClocks.place(partition, std::span(*out).subspan(first));
}

void GroupSources::Builders::reportGap(std::int32_t partition, std::int64_t timeMs, const SourceBlind& gap) {
    wholeLogs.erase(partition);
    const auto replay = replays.find(partition);
    if (replay == replays.end()) {
        return;
    }
    afterGap.insert(partition);
    const RecordPlace last{partition, replay->second.counts().lastOffset};
    const std::uint32_t index = gap.isOver ? kGapEndIndex : kGapStartIndex;
    EventList list(*out, {EventSource::Offsets, options.feed, ExchangeId::None, last, index});
    for (const GroupState* group : replay->second.groups()) {
        list.of(group->id, group->type);
        list.from(last, index);
        list.at(timeMs, lastMs[partition]);
        list.say(gap);
    }
}

void GroupSources::Builders::takeFetch(const Exchange& exchange) {
    const auto answeredMs = clock.answeredMs(exchange);
    // A probe's batch is out of order, and says nothing about the time of the log's end.
    if (!answeredMs || isProbeFetch(registry, exchange, options.limits)) {
        return;
    }
    const auto take = [&](std::int32_t partition, ByteView set) {
        hasFetchedOffsets = true;
        recordClocks.arrived(partition, set, *answeredMs);
        if (options.isReadingFetches) {
            noteSkippedFetches(exchange, partition, set);
            takeRecords(partition, set);
        }
    };
    visitFetchedRecords(registry, exchange, *names, kOffsetsTopic, take, options.choice, options.limits);
    noteLogEnds(exchange, *answeredMs);
    if (options.isReadingFetches && (exchange.response->size() <= kLongestRefusal || !refused.empty())) {
        takeRefusals(exchange);
    }
}

// A Fetch that is lost hides nothing: the next one asks for the same records.
void GroupSources::Builders::takeLoss(const Exchange& exchange) {
    if (exchange.failure->error.id == MessageId::Cancelled || exchange.apiKey == api_key::kFetch) {
        return;
    }
    const std::string words = exchange.failure->text();
    for (const auto& [group, broker] : coordinators) {
        if (broker == exchange.broker) {
            describe.blind(group, std::max(exchange.times.wallMs, describedMs + 1), words, *out);
        }
    }
}

void GroupSources::Builders::noteCoordinator(const Endpoint& broker, std::span<const GroupEvent> events) {
    for (const GroupEvent& event : events) {
        describedMs = std::max(describedMs, event.timeMs);
        coordinators.insert_or_assign(event.group, broker);
    }
}

std::string GroupSources::Builders::refusalOf(std::int16_t code) const {
    const std::string name = registry.errorName(code);
    return code == error_code::kTopicAuthorizationFailed ? name + ": not authorised to READ topic __consumer_offsets"
                                                         : name;
}

// Whoever read the records was blind where its answers say so.
void GroupSources::Builders::takeRefusals(const Exchange& exchange) {
    const std::int32_t partitions = offsets ? static_cast<std::int32_t>(offsets->partitions.size()) : 0;
    const auto tree = responseTree(registry, exchange, options.choice, options.limits);
    for (const NodeRef& topic : elementsField(bodyOf(tree), "responses")) {
        const auto named = textField(topic, "topic");
        const auto name = named ? named : names->name(uuidField(topic, "topicId"));
        for (const NodeRef& one : name == kOffsetsTopic ? elementsField(topic, "partitions") : std::vector<NodeRef>()) {
            const auto partition = static_cast<std::int32_t>(integerField(one, "partitionIndex", -1));
            const auto code = static_cast<std::int16_t>(integerField(one, "errorCode", 0));
            // After a leader's move the same records are asked for again at once.
            const ErrorCodeInfo* info = registry.errorCode(code);
            const bool passes = info != nullptr && info->retriable;
            if (code != 0 && !passes && refused.insert(partition).second) {
                tellRecords(partition, partitions, exchange.times.wallMs, {refusalOf(code), false}, *out);
            } else if (code == 0 && refused.erase(partition) > 0) {
                tellRecords(partition, partitions, exchange.times.wallMs, {std::string(), true}, *out);
            }
        }
    }
}

void GroupSources::Builders::takeOperation(const GroupOperation& operation) {
    const std::size_t first = out->size();
    operations.take(operation, *out);
    const GroupState& group = *operation.group;
    const bool hasMembers = !group.members.empty() || (group.classic != nullptr && !group.classic->members.empty());
    if (hasMembers || !group.doubtful.empty() || !wholeLogs.contains(operation.partition)) {
        return;
    }
    for (GroupEvent& event : std::span(*out).subspan(first)) {
        if (auto* commit = std::get_if<OffsetsCommitted>(&event.said)) {
            commit->hasNoMembers = true;
        }
    }
}

void GroupSources::Builders::takeRecords(std::int32_t partition, ByteView set) {
    const auto replay = replays
                            .try_emplace(
                                partition, topicReader, partition,
                                [this](const GroupOperation& operation) { takeOperation(operation); }, options.limits)
                            .first;
    const std::size_t first = out->size();
    const auto completeSince = completeSinceMs.try_emplace(partition, -1).first;
    BatchIterator batches(set);
    for (BatchEntry entry; batches.next(entry);) {
        if (records.open(entry)) {
            const std::size_t firstOfBatch = out->size();
            const std::int64_t previous = afterGap.erase(partition) > 0 ? -1 : replay->second.counts().lastOffset;
            replay->second.entry(records, entry.bytes.size());
            const BatchHeader& header = records.header();
            if (entry.kind == EntryKind::Batch && followsRemovedRecords(header, previous)) {
                completeSince->second = std::max(completeSince->second, header.maxTimestamp);
            }
            for (GroupEvent& event : std::span(*out).subspan(firstOfBatch)) {
                event.leaderEpoch = header.partitionLeaderEpoch;
                event.completeSinceMs = completeSince->second;
            }
            lastMs[partition] = std::max(lastMs[partition], header.maxTimestamp);
        }
    }
    for (GroupEvent& event : std::span(*out).subspan(first)) {
        if (event.timeMs < 0) {
            event.timeMs = event.earliestMs = undatedTime(event.evidence.record.offset);
        }
    }
    recordClocks.place(partition, std::span(*out).subspan(first));
}

// Those of a list, those that an expression stands for, and those that tasks read: records name what is assigned by ids
// alone.
void GroupSources::Builders::learnTopics(const GroupEvent& event) {
    const auto* member = std::get_if<MemberStatus>(&event.said);
    const auto* resolved = std::get_if<ExpressionResolved>(&event.said);
    const auto* status = std::get_if<GroupStatus>(&event.said);
    const SharedNames topics = member != nullptr ? member->topics : resolved != nullptr ? resolved->topics : nullptr;
    const SharedTopology topology = status != nullptr ? status->topology : nullptr;
    if (topics != nullptr || topology != nullptr) {
        std::set<std::string>& known = subscriptions[event.group];
        const std::size_t before = known.size();
        if (topics != nullptr) {
            known.insert(topics->begin(), topics->end());
        }
        if (topology != nullptr) {
            for (const auto& [topic, reader] : *topology) {
                known.insert(topic);
            }
        }
        if (known.size() == before) {
            return;
        }
        metadata.follow(event.group, known);
    } else if (std::holds_alternative<GroupGone>(event.said)) {
        subscriptions.erase(event.group);
        coordinators.erase(event.group);
        metadata.forget(event.group);
        describe.forget(event.group);
    }
}

void GroupSources::Builders::settle(std::vector<GroupEvent>& events, std::size_t first) {
    if (!options.groups.empty()) {
        const auto isForeign = [this](const GroupEvent& event) { return !options.groups.contains(event.group); };
        events.erase(std::remove_if(events.begin() + static_cast<std::ptrdiff_t>(first), events.end(), isForeign),
                     events.end());
    }
    for (std::size_t i = first; i < events.size(); ++i) {
        GroupType& type = groups[events[i].group];
        if (subscriptions.find(events[i].group) == subscriptions.end()) {
            metadata.follow(events[i].group, subscriptions[events[i].group]);
        }
        type = events[i].type != GroupType::Unknown ? events[i].type : type;
        learnTopics(events[i]);
        if (events[i].evidence.source == EventSource::Offsets && !std::holds_alternative<SourceBlind>(events[i].said)) {
            blindGroups.erase(events[i].group);
            metadata.setPartition(events[i].group, events[i].evidence.record.partition);
        } else if (events[i].evidence.source == EventSource::Describe &&
                   std::holds_alternative<CoordinatorSeen>(events[i].said)) {
            metadata.setDescribed(events[i].group);
        }
    }
}

// Of all groups that the partition has, or would have; below 0: of all. Each is told once that it is
// blind: a second time would stand among the records that are read afterwards, as if reading had failed again.
void GroupSources::Builders::tellRecords(std::int32_t partition, std::int32_t partitions, std::int64_t nowMs,
                                         const SourceBlind& said, std::vector<GroupEvent>& events,
                                         std::int64_t lastedMs) {
    const auto tell = [&](const std::string& group, GroupType type) {
        const bool isConcerned =
            partition < 0 || partitions <= 0 || metadata.partitionOf(group, partitions) == partition;
        if (isConcerned && said.isOver) {
            blindGroups.erase(group);
        }
        if (isConcerned && (said.isOver || blindGroups.insert(group).second)) {
            // As if a record stood behind the last one: evidence must differ from event to event.
            const auto replay = replays.find(partition);
            const std::int64_t last = replay != replays.end() ? replay->second.counts().lastOffset : -1;
            EventList list(events, {EventSource::Offsets,
                                    options.feed,
                                    ExchangeId::None,
                                    {partition, last},
                                    static_cast<std::uint32_t>(nowMs)});
            list.of(group, type);
            list.at(nowMs, nowMs - lastedMs);
            list.say(said);
        }
    };
    for (const auto& [group, type] : groups) {
        tell(group, type);
    }
    for (const std::string& group : options.groups) {
        if (!groups.contains(group)) {
            tell(group, GroupType::Unknown);
        }
    }
}

GroupSources::GroupSources(const SchemaRegistry& registry, GroupSourcesOptions options)
    : m_builders(std::make_unique<Builders>(registry, std::move(options))) {}

GroupSources::~GroupSources() = default;

void GroupSources::learnTopic(const Uuid& id, std::string_view name) {
    m_builders->names->learn(id, name);
}

void GroupSources::exchange(const Exchange& exchange, std::vector<GroupEvent>& events) {
    m_builders->out = &events;
    const std::size_t first = events.size();
    m_builders->byOneClock(exchange, [this](const Exchange& timed) { m_builders->takeExchange(timed); });
    m_builders->settle(events, first);
}

void GroupSources::timeFetch(const Exchange& exchange) {
    if (exchange.apiKey == api_key::kFetch && !m_builders->options.isReadingFetches) {
        m_builders->byOneClock(exchange, [this](const Exchange& timed) { m_builders->takeFetch(timed); });
    }
}

void GroupSources::records(std::int32_t partition, ByteView set, std::vector<GroupEvent>& events) {
    m_builders->out = &events;
    const std::size_t first = events.size();
    m_builders->takeRecords(partition, set);
    m_builders->settle(events, first);
}

void GroupSources::recordsMissing(std::int32_t partition, std::int64_t untilMs, std::string_view why,
                                  std::vector<GroupEvent>& events) {
    m_builders->out = &events;
    const std::size_t first = events.size();
    m_builders->reportGap(partition, untilMs, {.why = std::string(why)});
    m_builders->settle(events, first);
}

void GroupSources::describeBlind(const std::vector<std::string>& groups, std::int64_t nowMs, std::string_view why,
                                 std::vector<GroupEvent>& events) {
    const std::size_t first = events.size();
    for (const std::string& group : groups) {
        m_builders->describe.blind(group, nowMs, why, events);
    }
    for (const auto& [group, type] : m_builders->groups) {
        if (groups.empty()) {
            m_builders->describe.blind(group, nowMs, why, events);
        }
    }
    m_builders->settle(events, first);
}

void GroupSources::recordsBlind(std::int32_t partition, std::int32_t partitions, std::int64_t nowMs,
                                std::string_view why, std::vector<GroupEvent>& events, std::int64_t lastedMs) {
    m_builders->tellRecords(partition, partitions, nowMs, SourceBlind{std::string(why), false}, events, lastedMs);
}

void GroupSources::recordsFromStart(std::int32_t partition) {
    if (!m_builders->replays.contains(partition)) {
        m_builders->wholeLogs.insert(partition);
    }
}

void GroupSources::recordsTruncated(std::int32_t partition) {
    m_builders->wholeLogs.erase(partition);
    m_builders->replays.erase(partition);
    m_builders->completeSinceMs.erase(partition);
}

void GroupSources::recordsSeen(std::int32_t partition, std::int32_t partitions, std::int64_t nowMs,
                               std::vector<GroupEvent>& events) {
    m_builders->tellRecords(partition, partitions, nowMs, SourceBlind{std::string(), true}, events);
}

void GroupSources::recordsDelayed(std::int32_t partition, std::int32_t partitions, std::int64_t nowMs,
                                  std::string_view why, std::vector<GroupEvent>& events, std::int64_t lastedMs) {
    const SourceBlind gap{.why = std::string(why), .isOver = false, .isRecoverable = true};
    m_builders->tellRecords(partition, partitions, nowMs, gap, events, lastedMs);
}

void GroupSources::recordsCaughtUp(std::int32_t partition, std::int32_t partitions, std::int64_t nowMs,
                                   std::vector<GroupEvent>& events) {
    const SourceBlind end{.why = "the missed records have been read", .isOver = true, .isRecoverable = true};
    m_builders->tellRecords(partition, partitions, nowMs, end, events);
}

std::vector<std::string> GroupSources::topics() const {
    std::set<std::string> all;
    for (const auto& [group, topics] : m_builders->subscriptions) {
        all.insert(topics.begin(), topics.end());
    }
    return {all.begin(), all.end()};
}

const TopicInfo* GroupSources::offsetsTopic() const {
    return m_builders->offsets ? &*m_builders->offsets : nullptr;
}

const GroupStateReplay* GroupSources::replay(std::int32_t partition) const {
    const auto found = m_builders->replays.find(partition);
    return found != m_builders->replays.end() ? &found->second : nullptr;
}

}  // namespace brokerscope
