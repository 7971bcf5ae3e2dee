#include "core/workbench/groups/group_watch.h"

#include "core/groups/sources/group_config_events.h"
#include "core/net/cluster/group_requests.h"
#include "core/net/connection.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "core/workbench/groups/byte_budget.h"
#include "core/workbench/groups/missed_records.h"
#include "core/workbench/workbench.h"

#include <set>
#include <utility>

namespace brokerscope {
namespace {

// So that a burst of records is seen in parts.
constexpr std::size_t kMostEvents = 20'000;
constexpr std::int64_t kConfigsMs = 60'000;
// By how much clocks of brokers may be behind.
constexpr std::int64_t kClockMarginMs = 60'000;
// The first response after a gap shows how much was missed, and must not exceed the budget itself.
constexpr std::int32_t kMaxTailPartitionBytes = 128 * 1024;
// What is so much older than the newest event still finds its place in a timeline.
constexpr std::int64_t kRecentMs = 4'000;
constexpr int kMostPasses = 4;

GroupSourcesOptions sourcesOptions(const GroupWatchOptions& options, const Limits& limits) {
    GroupSourcesOptions wanted;
    wanted.groups = options.poll.groups;
    wanted.isReadingFetches = false;
    wanted.choice = options.choice;
    wanted.limits = limits;
    return wanted;
}

// That a member's session ended, or cannot have, is known by its length.
GroupPollOptions watchedPoll(const GroupWatchOptions& options) {
    GroupPollOptions poll = options.poll;
    poll.configsMs = kConfigsMs;
    poll.busyMs = std::min(poll.busyMs, poll.calmMs);
    return poll;
}

}  // namespace

GroupWatch::GroupWatch(Workbench& workbench, const SchemaRegistry& registry, GroupWatchOptions options,
                       const Limits& limits)
    : m_workbench(workbench)
    , m_registry(registry)
    , m_options(std::move(options))
    , m_sources(registry, sourcesOptions(m_options, limits))
    , m_poll(workbench.pollGroups(watchedPoll(m_options)))
    , m_beganMs(currentTime().wallMs)
    , m_missed(std::make_unique<MissedRecords>(ByteBudget::kWatchBytes))
    , m_timed(ExchangeId{workbench.exchanges()->status().appended}) {
    m_status.isCatchingUp =
        m_options.isReadingRecords && m_options.recordsSinceMs.has_value() && !m_options.defersRecords;
    m_poll->setNotice([this] { noticed(); });
}

GroupWatch::~GroupWatch() {
    m_poll->setNotice(nullptr);
    if (m_tail != nullptr) {
        m_tail->setNotice(nullptr);
    }
    cancel();
}

void GroupWatch::cancel() {
    m_poll->cancel();
    {
        const std::lock_guard lock(m_mutex);
        m_isCancelled = true;
        if (m_tail != nullptr) {
            m_tail->cancel();
        }
    }
    noticed();
}

void GroupWatch::setPace(std::int64_t calmMs, bool isIdle) {
    m_calmMs = calmMs;
    m_isIdle = isIdle;
    m_poll->askAnew(calmMs, isIdle);
}

void GroupWatch::setMaxMissedBytes(std::uint64_t bytes) {
    m_missed->setMaxBytes(bytes);
}

std::vector<GroupEvent> GroupWatch::suspend() {
    cancel();
    m_poll->setNotice(nullptr);
    std::vector<GroupEvent> events;
    stopTail();
    if (!m_status.isCatchingUp) {
        beginGap({{MessageId::Other, {"the watch was stopped"}, std::nullopt, {}}, 0, false}, events);
    }
    return events;
}

void GroupWatch::interrupt(std::int64_t sinceMs, std::vector<GroupEvent>& events) {
    if (m_status.isCatchingUp) {
        return;
    }
    const Error why{MessageId::Other, {"the program was suspended"}, std::nullopt, {}};
    beginGap({.error = why, .isFinal = false, .lastedMs = currentTime().wallMs - sinceMs}, events);
    // Its connections may be dead, which would show only after a timeout.
    if (m_tail != nullptr) {
        followRecords();
    }
    m_poll->askAnew(m_calmMs, m_isIdle);
}

void GroupWatch::beginGap(const FetchProblem& problem, std::vector<GroupEvent>& events) {
    m_missed->takePolls(events, MissedRecords::Clock::time_point::max());
    m_missed->expectPolls();
    m_sources.describeBlind({}, currentTime().wallMs - problem.lastedMs, problem.error.text(), events);
    for (std::int32_t partition = 0; partition < m_status.offsetsPartitions; ++partition) {
        recordsLost(partition, problem, events);
    }
}

bool GroupWatch::isResuming() const {
    return m_missed->delaysPolls();
}

void GroupWatch::resume() {
    m_isCancelled = false;
    m_deniedUntil = {};
    m_topics.clear();
    m_options.poll.calmMs = m_calmMs;
    m_options.poll.isIdle = m_isIdle;
    m_poll = m_workbench.pollGroups(watchedPoll(m_options));
    m_poll->setNotice([this] { noticed(); });
    m_missed->addPolls({}, MissedRecords::Clock::now());
}

void GroupWatch::noticed() {
    {
        const std::lock_guard lock(m_mutex);
        m_hasNews = true;
    }
    m_changed.notify_all();
}

// Records have the ids of topics alone: the names of those that are there were told when connecting.
void GroupWatch::learnNames() {
    std::vector<GroupEvent> none;
    for (const auto& exchange : m_workbench.exchanges()->since({})) {
        if (exchange->apiKey == api_key::kMetadata && exchange->response != nullptr) {
            m_sources.exchange(*exchange, none);
        }
    }
}

// Pieces have records alone; that a log had not grown yet is in the answers without any.
void GroupWatch::timeFetches() {
    for (const auto& exchange : m_workbench.exchanges()->since(m_timed)) {
        m_timed = exchange->id;
        if (exchange->internal) {
            m_sources.timeFetch(*exchange);
        }
    }
}

// Members' own requests show what no broker reports: why one left, and who has not rejoined.
std::vector<GroupEvent> GroupWatch::nextProxied() {
    std::vector<GroupEvent> events;
    if (m_status.isCatchingUp) {
        return events;
    }
    for (const auto& exchange : m_workbench.exchanges()->since(m_proxied)) {
        m_proxied = exchange->id;
        if (exchange->client != nullptr && !exchange->internal) {
            m_sources.exchange(*exchange, events);
        }
    }
    return events;
}

std::vector<GroupEvent> GroupWatch::next(std::chrono::milliseconds patience) {
    {
        std::unique_lock lock(m_mutex);
        m_changed.wait_for(lock, patience, [this] { return m_hasNews; });
        m_hasNews = false;
    }
    if (!std::exchange(m_hasLearntNames, true)) {
        learnNames();
    }
    const bool wasCatchingUp = m_status.isCatchingUp;
    std::vector<GroupEvent> events = nextProxied();
    bool isMore = true;
    while (isMore && events.size() < kMostEvents) {
        const auto news = m_poll->next();
        if (news && m_status.isCatchingUp) {
            beginPast(*news);
        } else if (news) {
            std::vector<GroupEvent> polled;
            takePoll(*news, polled);
            m_missed->addPolls(std::move(polled), MissedRecords::Clock::now());
            if (std::holds_alternative<GroupsNotAsked>(*news)) {
                m_missed->takePolls(events, MissedRecords::Clock::time_point::max());
                m_missed->expectPolls();
            }
        }
        // The first poll brings the session timeouts, without which a past leave looks like a timeout.
        constexpr std::int64_t kFirstPollMs = 500;
        const bool awaitsSessions = m_status.isCatchingUp && std::abs(currentTime().wallMs - m_beganMs) < kFirstPollMs;
        isMore = (!awaitsSessions && takeRecords(events)) || news.has_value();
        m_missed->takePolls(events, MissedRecords::Clock::now());
    }
    addPastSessions(events);
    if (wasCatchingUp) {
        std::ranges::move(nextProxied(), std::back_inserter(events));
    }
    if (isMore) {
        const std::lock_guard lock(m_mutex);
        m_hasNews = true;
    }
    tellTopics();
    return events;
}

std::optional<Error> GroupWatch::problem() const {
    return m_poll->hasEnded() ? m_poll->problem() : std::nullopt;
}

GroupWatchStatus GroupWatch::status() const {
    GroupWatchStatus status = m_status;
    status.requests = m_poll->requests();
    status.lost = m_poll->lost();
    status.listProblem = m_poll->listProblem();
    status.isObserved = status.isObserved || status.isListed;
    status.recordsProblem = m_status.recordsProblem.empty() ? m_problems.text() : m_status.recordsProblem;
    return status;
}

void GroupWatch::takePoll(const GroupPollNews& news, std::vector<GroupEvent>& events) {
    if (const auto* lost = std::get_if<GroupsNotAsked>(&news)) {
        m_sources.describeBlind(lost->groups, lost->wallMs, lost->why, events);
        return;
    }
    const Exchange& exchange = *std::get<std::shared_ptr<const Exchange>>(news);
    m_sources.exchange(exchange, events);
    m_status.isListed = m_status.isListed || (exchange.apiKey == api_key::kListGroups && exchange.errors.isEmpty());
    m_status.isObserved =
        m_status.isObserved || (exchange.apiKey != api_key::kListGroups && exchange.apiKey != api_key::kMetadata);
    m_status.pollBytes += exchange.requestBytes() + exchange.responseBytes();
    if (exchange.apiKey == api_key::kListGroups && m_groupsListedNs < 0 && m_status.offsetsPartitions == 0 &&
        !listedGroups(m_registry, exchange, m_options.choice, {}).groups.empty()) {
        m_groupsListedNs = exchange.times.lastByteNs;
    }
    if (exchange.apiKey == api_key::kMetadata && m_tail == nullptr && m_options.isReadingRecords &&
        std::chrono::steady_clock::now() >= m_deniedUntil) {
        m_mustHaveTopic = m_groupsListedNs >= 0 && exchange.times.sentNs > m_groupsListedNs;
        followRecords();
    }
    if (m_tail == nullptr && m_status.isTopicRefused) {
        m_sources.recordsBlind(-1, 0, currentTime().wallMs, m_status.recordsProblem, events);
    }
}

// Metadata says where the records are. Whatever else the poll tells meanwhile is asked again afterwards.
void GroupWatch::beginPast(const GroupPollNews& news) {
    const auto* exchange = std::get_if<std::shared_ptr<const Exchange>>(&news);
    std::vector<GroupEvent> sessions;
    if (exchange != nullptr) {
        GroupConfigEvents(m_registry, m_options.choice, {}).take(**exchange, sessions);
    }
    for (const GroupEvent& event : sessions) {
        m_pastSessions.insert_or_assign(event.group, event);
    }
    if (m_tail != nullptr || (exchange != nullptr && (*exchange)->apiKey != api_key::kMetadata)) {
        return;
    }
    if (exchange != nullptr) {
        std::vector<GroupEvent> none;
        m_sources.exchange(**exchange, none);
        followRecords();
    }
    if (m_tail == nullptr) {
        const std::string& why = exchange != nullptr ? m_status.recordsProblem : std::get<GroupsNotAsked>(news).why;
        m_status.pastProblem = m_isTopicNew ? std::string() : why;
        endPast();
    }
}

// Today's settings are assumed for the past.
void GroupWatch::addPastSessions(std::vector<GroupEvent>& events) {
    for (std::size_t i = 0; i < events.size() && !m_pastSessions.empty(); ++i) {
        if (auto sessions = m_pastSessions.extract(events[i].group)) {
            sessions.mapped().timeMs = sessions.mapped().earliestMs = events[i].timeMs;
            events.push_back(std::move(sessions.mapped()));
        }
    }
}

void GroupWatch::endPast() {
    m_status.isCatchingUp = false;
    m_poll->askAnew(m_calmMs, m_isIdle);
}

// What was written during a long pass is the past as well.
void GroupWatch::endPass() {
    if (std::exchange(m_mayUseHash, false) && m_tailPartition && !onlyPartition()) {
        followRecords();
        return;
    }
    if (currentTime().wallMs - m_passBeganMs <= kRecentMs || ++m_passes == kMostPasses) {
        endPast();
    }
    followRecords();
}

// The one in which all groups that were named were found. Their ids need not hash to it (group_location.h): that is
// only tried for the past, where reading all is expensive and nothing is missed by a second pass.
std::optional<std::int32_t> GroupWatch::onlyPartition() const {
    std::set<std::int32_t> partitions;
    for (const std::string& group : m_options.poll.groups) {
        const auto found = m_groupPartitions.find(group);
        if (found == m_groupPartitions.end() && !(m_status.isCatchingUp && m_mayUseHash)) {
            return std::nullopt;
        }
        partitions.insert(found != m_groupPartitions.end() ? found->second
                                                           : groupPartition(group, m_status.offsetsPartitions));
    }
    return partitions.size() == 1 ? std::optional(*partitions.begin()) : std::nullopt;
}

void GroupWatch::narrow() {
    const auto partition = onlyPartition();
    const GroupStateReplay* const replay = partition ? m_sources.replay(*partition) : nullptr;
    if (replay == nullptr || m_tailPartition || m_status.isCatchingUp || m_status.offsetsPartitions == 1 ||
        m_options.defersRecords || !m_problems.text().empty()) {
        return;
    }
    read({});
}

void GroupWatch::noteMissingTopic(const TopicInfo* topic) {
    const std::int16_t code = topic != nullptr ? topic->errorCode : std::int16_t{0};
    const bool isDenied = code == error_code::kTopicAuthorizationFailed;
    const bool isUnknown = code == error_code::kUnknownTopicOrPartition;
    // It is made with the first group: what is in it then was written since.
    m_isTopicNew = m_isTopicNew || isUnknown;
    m_status.recordsProblem = code != 0 ? m_registry.errorName(code) : "__consumer_offsets does not exist yet";
    m_status.isTopicRefused = isDenied || (isUnknown && m_mustHaveTopic);
    if (m_status.isTopicRefused) {
        m_status.recordsProblem += isDenied ? ": not authorised to READ topic __consumer_offsets"
                                            : ": the cluster has groups, but hides __consumer_offsets";
        m_lostSinceMs = m_lostSinceMs.value_or(currentTime().wallMs);
    }
}

void GroupWatch::follow(std::map<std::int32_t, std::int64_t> starts, std::int64_t maxBytesPerSecond,
                        std::vector<GroupEvent>& events) {
    for (const auto& [partition, offset] : m_followed) {
        if (!starts.contains(partition)) {
            m_problems.seen(partition);
            m_missed->end(partition, events);
            m_sources.recordsBlind(partition, m_status.offsetsPartitions, currentTime().wallMs,
                                   "its records are not read, to limit our load on the cluster", events);
        }
    }
    m_followed = std::move(starts);
    m_maxBytesPerSecond = maxBytesPerSecond;
    stopTail();
    followRecords();
}

void GroupWatch::takePast(const FetchPiece& chunk, bool isFirst, std::vector<GroupEvent>& events) {
    if (isFirst) {
        m_missed->forget(chunk.partition);
        m_sources.recordsTruncated(chunk.partition);
    }
    if (chunk.firstOffset == 0) {
        m_sources.recordsFromStart(chunk.partition);
    }
    timeFetches();
    const std::uint64_t before = recordsOf(chunk.partition);
    m_sources.records(chunk.partition, chunk.records, events);
    m_status.records += recordsOf(chunk.partition) - before;
}

void GroupWatch::followRecords() {
    const TopicInfo* topic = m_sources.offsetsTopic();
    if (topic == nullptr || topic->partitions.empty()) {
        noteMissingTopic(topic);
        return;
    }
    m_status.isTopicRefused = false;
    m_status.offsetsPartitions = static_cast<std::int32_t>(topic->partitions.size());
    m_status.recordsProblem.clear();
    m_status.preferredLeaders.clear();
    for (const PartitionInfo& partition : topic->partitions) {
        m_status.preferredLeaders.push_back(partition.replicas.empty() ? -1 : partition.replicas.front());
    }
    if (m_options.defersRecords && m_followed.empty()) {
        return;
    }
    FetchOptions fetch;
    m_passBeganMs = currentTime().wallMs;
    const FetchFrom now = m_isTopicNew ? FetchFrom::Beginning : FetchFrom::End;
    fetch.from = m_options.recordsSinceMs ? FetchFrom::Timestamp : now;
    fetch.value = m_options.recordsSinceMs.value_or(0);
    if (m_lostSinceMs) {
        // What was written meanwhile; the replay passes over what it has.
        fetch.from = FetchFrom::Timestamp;
        const std::int64_t earliest = m_options.recordsSinceMs.value_or(m_beganMs);
        fetch.value = m_status.records == 0 ? earliest : std::max(earliest, *m_lostSinceMs - kClockMarginMs);
    }
    read(std::move(fetch));
}

void GroupWatch::stopTail() {
    if (m_tail != nullptr) {
        m_tail->setNotice(nullptr);  // waits for a notice that is under way, which takes the mutex
        m_tail->cancel();
        const std::lock_guard lock(m_mutex);
        m_tail = nullptr;
    }
}

void GroupWatch::read(FetchOptions fetch) {
    stopTail();
    m_hasSkipped = false;
    fetch.startOffsets = m_followed;
    fetch.partition = m_tailPartition = m_options.defersRecords ? std::nullopt : onlyPartition();
    for (std::int32_t partition = 0; partition < m_status.offsetsPartitions; ++partition) {
        if (recordsOf(partition) > 0) {
            fetch.startOffsets[partition] = m_sources.replay(partition)->counts().lastOffset + 1;
        } else if (m_missed->skippedTo(partition) >= 0) {
            fetch.startOffsets[partition] = m_missed->skippedTo(partition);
        }
        if (m_tailPartition.value_or(partition) != partition) {
            m_problems.seen(partition);
            m_missed->forget(partition);
        }
        if (m_followed.contains(partition) && std::ssize(m_followed) < m_status.offsetsPartitions) {
            fetch.partitions.insert(partition);
        }
    }
    fetch.topic = kOffsetsTopic;
    fetch.isInternal = true;
    fetch.maxBytesPerSecond = m_maxBytesPerSecond;
    fetch.follow = !m_status.isCatchingUp;
    if (fetch.follow) {
        fetch.reportsCatchUp = true;
        fetch.partitionMaxBytes = kMaxTailPartitionBytes;
    }
    const auto tail = m_workbench.fetch(std::move(fetch));
    tail->setNotice([this] { noticed(); });
    const std::lock_guard lock(m_mutex);
    m_tail = tail;
    if (m_isCancelled) {
        m_tail->cancel();
    }
}

bool GroupWatch::takeRecords(std::vector<GroupEvent>& events) {
    if (m_tail == nullptr) {
        return false;
    }
    m_tail->setFollowInterval(m_isIdle ? kIdleFetchInterval : std::chrono::milliseconds(0));
    const auto piece = m_tail->next();
    timeFetches();
    if (m_status.isCatchingUp && m_passes == 0) {
        m_status.past = m_tail->progress();
    }
    m_status.recordBytes += piece ? piece->records.size() : 0;
    // The other chunks of that response are taken first.
    if (m_hasSkipped && (!piece || piece->firstOffset < m_missed->skippedTo(piece->partition))) {
        followRecords();
        return true;
    }
    if (piece) {
        takePiece(*piece, events);
        narrow();
        return true;
    }
    const auto end = m_tail->end();
    if (m_isCancelled) {
        return false;  // that end is neither a failure nor the end of the earlier records
    }
    if (end && m_status.isCatchingUp) {
        m_status.pastProblem = end->problem ? end->problem->error.text() : m_status.pastProblem;
        endPass();
    } else if (end) {
        endRecords(*end, events);
    }
    return false;
}

void GroupWatch::takeChunkRecords(const FetchPiece& chunk, std::vector<GroupEvent>& events) {
    const std::uint64_t before = recordsOf(chunk.partition);
    if (chunk.firstOffset == 0) {
        m_sources.recordsFromStart(chunk.partition);
    }
    std::vector<GroupEvent> written;
    m_sources.records(chunk.partition, chunk.records, written);
    for (std::size_t i = 0; i < written.size() && !m_options.poll.groups.empty(); ++i) {
        m_groupPartitions[written[i].group] = chunk.partition;
    }
    m_status.records += recordsOf(chunk.partition) - before;
    if (!m_missed->has(chunk.partition)) {
        m_status.newRecordBytes[chunk.partition] += chunk.records.size();
        std::ranges::move(written, std::back_inserter(events));
    } else if (!m_missed->add(chunk, m_sources.replay(chunk.partition)->counts().lastOffset + 1, std::move(written))) {
        m_sources.recordsTruncated(chunk.partition);
        m_hasSkipped = true;
        endGap(chunk.partition, false, events);
    }
}

void GroupWatch::takePiece(const FetchPiece& piece, std::vector<GroupEvent>& events) {
    if (!piece.records.empty()) {
        takeChunkRecords(piece, events);
    }
    if (m_status.isCatchingUp) {
        m_status.pastProblem = piece.problem ? piece.problem->error.text() : m_status.pastProblem;
        return;
    }
    if (piece.problem) {
        recordsLost(piece.partition, *piece.problem, events);
    }
    if (piece.problem && piece.problem->error.id == MessageId::LogTruncated) {
        m_missed->end(piece.partition, events);
        m_missed->forget(piece.partition);
        m_sources.recordsTruncated(piece.partition);
    }
    if (piece.problem ? piece.problem->isGap : piece.records.empty()) {
        endGap(piece.partition, !piece.problem, events);
    }
}

// Partitions that have a problem of their own keep it.
void GroupWatch::endRecords(const FetchStream::End& end, std::vector<GroupEvent>& events) {
    const FetchProblem ended{{MessageId::Other, {"reading has stopped"}, std::nullopt, {}}, 0, true};
    for (std::int32_t partition = 0; partition < m_status.offsetsPartitions; ++partition) {
        if (!m_problems.has(partition)) {
            recordsLost(partition, end.problem.value_or(ended), events);
        }
    }
    // The next look at the topic begins anew: what was not allowed may be by then.
    stopTail();
    m_deniedUntil = std::chrono::steady_clock::now() + std::chrono::milliseconds(m_denials.nextMs());
}

void GroupWatch::endGap(std::int32_t partition, bool isComplete, std::vector<GroupEvent>& events) {
    if (m_missed->end(partition, events) && isComplete) {
        m_sources.recordsCaughtUp(partition, m_status.offsetsPartitions, currentTime().wallMs, events);
    } else if (m_problems.has(partition)) {
        m_sources.recordsSeen(partition, m_status.offsetsPartitions, currentTime().wallMs, events);
    }
    m_problems.seen(partition);
    if (m_problems.text().empty()) {
        m_lostSinceMs.reset();
        m_denials.reset();
    }
}

std::uint64_t GroupWatch::recordsOf(std::int32_t partition) const {
    const GroupStateReplay* const replay = m_sources.replay(partition);
    return replay != nullptr ? replay->counts().records : 0;
}

void GroupWatch::recordsLost(std::int32_t partition, const FetchProblem& problem, std::vector<GroupEvent>& events) {
    if (m_options.defersRecords && !m_followed.contains(partition)) {
        return;
    }
    const std::string why = problem.error.text();
    m_problems.lost(partition, why);
    m_lostSinceMs = m_lostSinceMs.value_or(currentTime().wallMs - problem.lastedMs);
    const std::int64_t nowMs = currentTime().wallMs;
    if (problem.isGap || (problem.isFinal && problem.errorCode != 0)) {
        m_missed->end(partition, events);
        m_sources.recordsBlind(partition, m_status.offsetsPartitions, nowMs, why, events, problem.lastedMs);
    } else {
        m_missed->begin(partition, nowMs - problem.lastedMs);
        m_sources.recordsDelayed(partition, m_status.offsetsPartitions, nowMs, why, events, problem.lastedMs);
    }
}

void GroupWatch::tellTopics() {
    std::vector<std::string> topics = m_sources.topics();
    if (topics != m_topics) {
        m_topics = topics;
        m_poll->setTopics(std::move(topics));
    }
}

}  // namespace brokerscope
