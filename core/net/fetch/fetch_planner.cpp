#include "core/net/fetch/fetch_planner.h"

#include "core/exchange/brokers/node_values.h"
#include "core/net/cluster/fetch_requests.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr int kFetchSessionsSince = 7;
constexpr int kFetchClientThrottlingSince = 8;  // older brokers delay the response themselves
constexpr std::int64_t kMaxWaitMs = 500;
constexpr std::int64_t kClosePatienceMs = 1000;
constexpr std::int64_t kPauseNs = 100'000'000;
// How old the list of partitions may be while a topic is followed.
constexpr std::int64_t kPartitionsAgeNs = 3'000'000'000;
constexpr std::int64_t kFollowIntervalsPerMetadata = 8;
constexpr std::int64_t kStalledMetadataAgeNs = 500'000'000;
// Brokers may hear of a change one after another: a topic is gone when several answers in a row say so.
constexpr int kUnknownTopicAnswers = 3;
constexpr std::int64_t kQuickResponseNs = 1'000'000'000;
constexpr std::int64_t kNsInMs = 1'000'000;
constexpr std::int64_t kNsInSecond = 1'000'000'000;

}  // namespace

FetchPlanner::FetchPlanner(Context context, FetchOptions options)
    : m_context(std::move(context))
    , m_options(std::move(options))
    , m_partitions(m_context.registry, m_context.limits, m_options, m_context.timeoutNs) {}

void FetchPlanner::setNow(std::int64_t nowNs) {
    m_nowNs = nowNs;
    m_partitions.setNow(nowNs);
}

FlowSteps FetchPlanner::start(std::int64_t nowNs) {
    m_startNs = nowNs;
    return wake(nowNs);
}

FlowSteps FetchPlanner::wake(std::int64_t nowNs) {
    setNow(nowNs);
    return advance();
}

// Every advance() wants its wakes anew, so that the earliest one to come is enough: answers come by the thousand.
void FetchPlanner::wakeAt(std::int64_t atNs) {
    if (atNs < m_wakeNs || m_wakeNs <= m_nowNs) {
        m_wakeNs = atNs;
        m_steps.emplace_back(flow_step::Wake{atNs});
    }
}

FlowSteps FetchPlanner::setRoom(bool hasRoom, std::int64_t nowNs) {
    setNow(nowNs);
    if (hasRoom && !std::exchange(m_hasRoom, hasRoom)) {
        m_partitions.forgetTrouble();
    }
    m_hasRoom = hasRoom;
    return advance();
}

FlowSteps FetchPlanner::setFollowInterval(std::int64_t intervalNs, std::int64_t nowNs) {
    m_followIntervalNs = intervalNs;
    return wake(nowNs);
}

FlowSteps FetchPlanner::stop(std::int64_t nowNs) {
    setNow(nowNs);
    m_isStopped = true;
    m_partitions.finishAll();
    return advance();
}

FlowSteps FetchPlanner::advance() {
    if (const auto sinceNs = m_partitions.takeTroubled()) {
        m_metadataNotBeforeNs = m_nowNs + retryDelayNs(m_nowNs - *sinceNs);
    }
    if (!m_isOver && !m_isStopped) {
        wantMetadata();
    }
    if (!m_isOver) {
        for (auto& [broker, link] : m_links) {
            drive(broker, link);
        }
    }
    finishIfOver();
    return std::exchange(m_steps, {});
}

void FetchPlanner::finishIfOver() {
    const auto isBusy = [this](const auto& entry) { return entry.second.isBusy && !isStalled(entry.first); };
    if (!m_isOver && (m_isStopped || m_partitions.areOver()) && std::ranges::none_of(m_links, isBusy)) {
        m_isOver = true;
        m_steps.emplace_back(flow_step::Done{});
    }
}

// Where it is not yet, a wake is wanted for then.
bool FetchPlanner::isStalled(const Endpoint& broker) {
    const Link& link = m_links[broker];
    const auto oldest = std::ranges::find(m_asked, broker, [](const auto& entry) { return entry.second.broker; });
    if (oldest == m_asked.end() && link.state != LinkState::Preparing) {
        return false;
    }
    const std::int64_t atNs =
        kStalledAfterNs + (oldest != m_asked.end() ? oldest->second.sentNs : link.preparingSinceNs);
    if (m_nowNs < atNs) {
        wakeAt(atNs);
    }
    return m_nowNs >= atNs;
}

void FetchPlanner::giveUp(const FetchProblem& problem) {
    if (m_partitions.isEmpty() && !m_isOver) {
        m_isOver = true;
        m_problem = problem;
        m_steps.emplace_back(flow_step::Done{});
    }
    m_partitions.failAll(problem);
}

bool FetchPlanner::isMetadataWanted() {
    if (m_partitions.isEmpty() || m_partitions.isAny(FetchPhase::Leaderless)) {
        return true;
    }
    const bool isAnyStalled = std::ranges::any_of(
        m_links, [this](const auto& entry) { return isStalled(entry.first) && m_partitions.isRead(entry.first); });
    if (!isAnyStalled && (!m_options.follow || m_options.partition || !m_options.partitions.empty())) {
        return false;
    }
    const std::int64_t maxAgeNs = std::max(kPartitionsAgeNs, kFollowIntervalsPerMetadata * m_followIntervalNs);
    const std::int64_t staleNs = m_partitionsKnownNs + (isAnyStalled ? kStalledMetadataAgeNs : maxAgeNs);
    if (m_nowNs < staleNs) {
        wakeAt(staleNs);
    }
    return m_nowNs >= staleNs;
}

void FetchPlanner::wantMetadata() {
    if (!isMetadataWanted()) {
        return;
    }
    if (m_nowNs < m_metadataNotBeforeNs) {
        wakeAt(m_metadataNotBeforeNs);
        return;
    }
    // A broker that throttles takes no request meanwhile.
    const auto isThrottling = [this](const Link& link) {
        return link.state == LinkState::Ready && m_nowNs < link.notBeforeNs;
    };
    for (std::size_t i = 0;
         i < m_context.brokers.size() && (isStalled(metadataBroker()) || isThrottling(m_links[metadataBroker()]));
         ++i) {
        ++m_metadataAt;
    }
    const Endpoint broker = metadataBroker();
    Link& link = m_links[broker];
    if (isThrottling(link)) {
        wakeAt(link.notBeforeNs);
    } else if (!link.isAskingMetadata && ready(broker, link)) {
        const std::int16_t version = versionOf(link, api_key::kMetadata);
        ask({Question::Metadata, broker, version, m_nowNs, {}}, api_key::kMetadata,
            topicMetadataBody(m_context.registry, version, m_context.choice, {m_options.topic}), 0);
    }
}

bool FetchPlanner::ready(const Endpoint& broker, Link& link) {
    if (link.state == LinkState::New && m_nowNs < link.notBeforeNs) {
        wakeAt(link.notBeforeNs);
    } else if (link.state == LinkState::New) {
        link.state = LinkState::Preparing;
        link.preparingSinceNs = m_nowNs;
        wakeAt(m_nowNs + kStalledAfterNs);
        m_steps.emplace_back(flow_step::Prepare{broker});
    }
    return link.state == LinkState::Ready;
}

void FetchPlanner::drive(const Endpoint& broker, Link& link) {
    if (link.isBusy) {
        return;
    }
    if (!m_partitions.isRead(broker)) {
        closeSession(broker, link);
        return;
    }
    if (m_nowNs < link.notBeforeNs) {
        wakeAt(link.notBeforeNs);
    } else if (ready(broker, link)) {
        askOffsets(broker, link, Question::End);
        askOffsets(broker, link, Question::Start);
        askEpochs(broker, link);
        askFetch(broker, link);
    }
}

std::int16_t FetchPlanner::versionOf(const Link& link, int apiKey) const {
    std::int16_t version = ownRequestVersion(m_context.registry, link.versions.get(), apiKey, m_context.choice);
    // Without the topic's id it can but be named.
    if (apiKey == api_key::kFetch && version >= kFetchTopicIdSince && m_partitions.topicId().isZero()) {
        version = kFetchTopicIdSince - 1;
    }
    return version;
}

void FetchPlanner::ask(Asked asked, std::int16_t apiKey, Result<ValueDraft> body, std::int64_t patienceMs) {
    if (asked.version < 0) {
        giveUp(otherProblem(
            fmt::format("{} does not support {}", asked.broker.toString(), m_context.registry.api(apiKey)->name)));
        return;
    }
    if (!body) {
        giveUp(problemFrom(body.error()));
        return;
    }
    const bool isMetadata = asked.question == Question::Metadata;
    Link& link = m_links[asked.broker];
    link.isAskingMetadata = link.isAskingMetadata || isMetadata;
    wakeAt(m_nowNs + kStalledAfterNs);
    link.isBusy = link.isBusy || !isMetadata;
    m_steps.emplace_back(flow_step::Ask{++m_lastId, asked.broker, apiKey, asked.version, std::move(*body), patienceMs,
                                        asked.question != Question::Fetch || m_options.isInternal});
    m_asked.emplace(m_lastId, std::move(asked));
}

void FetchPlanner::askOffsets(const Endpoint& broker, Link& link, Question question) {
    const bool isEnd = question == Question::End;
    std::vector<OffsetWanted> wanted;
    std::vector<std::int32_t> partitions;
    bool isAdded = false;
    for (const FetchPartition* partition :
         m_partitions.at(broker, isEnd ? FetchPhase::EndWanted : FetchPhase::StartWanted)) {
        // One question asks for one timestamp, and those that were added have another.
        isAdded = partitions.empty() ? partition->isAdded : isAdded;
        if (isEnd || partition->isAdded == isAdded) {
            wanted.push_back({partition->index, partition->leaderEpoch});
            partitions.push_back(partition->index);
        }
    }
    if (wanted.empty() || link.isBusy) {
        return;
    }
    const bool isByTime = m_options.from == FetchFrom::Timestamp && !isAdded;
    if (isByTime && !isEnd && wanted.size() > kMaxLookupsByTime) {
        wanted.resize(kMaxLookupsByTime);
        partitions.resize(kMaxLookupsByTime);
    }
    const std::int64_t start = isByTime ? m_options.value : kEarliestOffset;
    const std::int16_t version = versionOf(link, api_key::kListOffsets);
    ask({question, broker, version, m_nowNs, std::move(partitions)}, api_key::kListOffsets,
        listOffsetsBody(m_context.registry, version, m_context.choice, m_options, wanted, isEnd ? kLatestOffset : start,
                        m_context.timeoutNs / kNsInMs),
        0);
}

void FetchPlanner::askEpochs(const Endpoint& broker, Link& link) {
    const std::vector<FetchPartition*> partitions = m_partitions.at(broker, FetchPhase::EpochWanted);
    if (partitions.empty() || link.isBusy) {
        return;
    }
    const std::int16_t version = versionOf(link, kOffsetForLeaderEpochKey);
    Asked asked{Question::Epoch, broker, version, m_nowNs, {}};
    std::vector<EpochWanted> wanted;
    for (FetchPartition* partition : partitions) {
        if (version < kEpochEndsForConsumersSince) {
            m_partitions.epochEndReceived(*partition, {});
        } else {
            wanted.push_back({partition->index, partition->leaderEpoch, partition->epochs.last()});
            asked.partitions.push_back(partition->index);
        }
    }
    if (!wanted.empty()) {
        ask(std::move(asked), kOffsetForLeaderEpochKey,
            epochEndsBody(m_context.registry, version, m_context.choice, m_options.topic, wanted), 0);
    }
}

void FetchPlanner::askFetch(const Endpoint& broker, Link& link) {
    const std::vector<FetchPartition*> partitions = m_partitions.inTurn(broker);
    if (partitions.empty() || link.isBusy || !m_hasRoom) {
        return;
    }
    if (m_nowNs < link.fetchedNs + m_followIntervalNs && std::ranges::all_of(partitions, &FetchPartition::isAtEnd)) {
        wakeAt(link.fetchedNs + m_followIntervalNs);
        return;
    }
    if (m_nowNs < m_fetchNotBeforeNs) {
        wakeAt(m_fetchNotBeforeNs);
        return;
    }
    link.fetchedNs = m_nowNs;
    const std::int16_t version = versionOf(link, api_key::kFetch);
    if (version < kFetchIsolationSince && m_options.isolation == IsolationLevel::ReadCommitted) {
        giveUp(otherProblem(fmt::format("{} supports Fetch only up to v{}, which has no read_committed isolation",
                                        broker.toString(), version)));
        return;
    }
    std::vector<FetchRequestPartition> wanted;
    for (const FetchPartition* partition : partitions) {
        wanted.push_back({partition->index, partition->position, partition->leaderEpoch, partition->maxBytes});
    }
    const OwnFetchSession::Request request = link.session.next(wanted, version >= kFetchSessionsSince);
    // Nothing comes where all that is wanted is to know where the log ends.
    const bool isWorthWaiting = std::any_of(partitions.begin(), partitions.end(),
                                            [](const FetchPartition* partition) { return !partition->isOnlyAsked(); });
    const std::int64_t waitMs = isWorthWaiting ? kMaxWaitMs : 0;
    FetchOptions options = m_options;
    options.maxBytes = static_cast<std::int32_t>(std::min<std::int64_t>(options.maxBytes, link.maxBytes));
    ask({Question::Fetch, broker, version, m_nowNs, {}}, api_key::kFetch,
        fetchBody(m_context.registry, version, m_context.choice, options, m_partitions.topicId(), request, waitMs),
        m_context.timeoutNs / kNsInMs + kMaxWaitMs);
}

void FetchPlanner::closeSession(const Endpoint& broker, Link& link) {
    if (!link.session.isOpen()) {
        return;
    }
    const OwnFetchSession::Request request = link.session.close();
    if (link.state == LinkState::Ready && m_nowNs >= link.notBeforeNs) {
        const std::int16_t version = versionOf(link, api_key::kFetch);
        ask({Question::Close, broker, version, m_nowNs, {}}, api_key::kFetch,
            fetchBody(m_context.registry, version, m_context.choice, m_options, m_partitions.topicId(), request, 0),
            kClosePatienceMs);
    }
}

FlowSteps FetchPlanner::prepared(const Endpoint& broker, const PreparedResult& result, std::int64_t nowNs) {
    setNow(nowNs);
    Link& link = m_links[broker];
    if (result) {
        link.state = LinkState::Ready;
        link.versions = *result;
        link.backoff.reached(nowNs);
    } else {
        linkFailed(broker, result.error(), link.preparingSinceNs);
    }
    return advance();
}

FlowSteps FetchPlanner::answered(std::uint64_t id, const AnsweredResult& result, std::int64_t nowNs) {
    setNow(nowNs);
    const auto found = m_asked.find(id);
    if (found == m_asked.end() || m_isOver) {
        return {};
    }
    const Asked asked = std::move(found->second);
    m_asked.erase(found);
    Link& link = m_links[asked.broker];
    const bool isMetadata = asked.question == Question::Metadata;
    link.isAskingMetadata = link.isAskingMetadata && !isMetadata;
    link.isBusy = link.isBusy && isMetadata;
    const auto failed = failureOf(result);
    if (fallBack(m_context.registry, link.versions.get(), m_context.choice, result)) {
        link.session.lost(false);
    } else if (failed && isOfResponse(*failed)) {
        answerIsMalformed(asked, problemFrom(failed->error));
    } else if (failed) {
        linkFailed(asked.broker, *failed, asked.sentNs);
    } else if (isMetadata) {
        metadataAnswered(asked, **result);
    } else if (asked.question == Question::Fetch) {
        fetchAnswered(asked, **result);
    } else if (asked.question == Question::Epoch) {
        epochsAnswered(asked, **result);
    } else if (asked.question != Question::Close) {
        offsetsAnswered(asked, **result);
    }
    return advance();
}

// The next one may decode no better: whoever is asked for metadata changes, and what else was asked about is over.
void FetchPlanner::answerIsMalformed(const Asked& asked, const FetchProblem& problem) {
    switch (asked.question) {
        case Question::Metadata:
            metadataFailed(problem, asked.sentNs);
            break;
        case Question::End:
        case Question::Start:
        case Question::Epoch: {
            const FetchPhase phase = asked.question == Question::End     ? FetchPhase::EndWanted
                                     : asked.question == Question::Start ? FetchPhase::StartWanted
                                                                         : FetchPhase::EpochWanted;
            for (const std::int32_t index : asked.partitions) {
                if (FetchPartition* const partition = askedPartition(asked, index, phase)) {
                    m_partitions.fail(*partition, problem);
                }
            }
            break;
        }
        case Question::Fetch:
            m_links[asked.broker].session.lost(false);
            for (FetchPartition* partition : m_partitions.at(asked.broker, FetchPhase::Fetching)) {
                m_partitions.fail(*partition, problem);
            }
            break;
        case Question::Close:
            break;
    }
}

void FetchPlanner::linkFailed(const Endpoint& broker, const TransportError& error, std::int64_t sinceNs) {
    Link& link = m_links[broker];
    link.state = LinkState::New;
    link.notBeforeNs = link.backoff.failed(m_nowNs);
    link.session.lost(false);
    const FetchProblem problem = problemFrom(error.error);
    for (const FetchPhase phase :
         {FetchPhase::EndWanted, FetchPhase::StartWanted, FetchPhase::EpochWanted, FetchPhase::Fetching}) {
        for (FetchPartition* partition : m_partitions.at(broker, phase)) {
            m_partitions.trouble(*partition, problem, sinceNs);
        }
    }
    if (broker == metadataBroker()) {
        metadataFailed(problem, sinceNs);
    }
}

void FetchPlanner::metadataFailed(const FetchProblem& problem, std::int64_t sinceNs) {
    ++m_metadataAt;
    m_metadataNotBeforeNs = m_nowNs + kPauseNs;
    if (m_partitions.isEmpty() && m_nowNs - m_startNs >= m_context.timeoutNs) {
        giveUp(problem);
    }
    m_partitions.troubleAll(FetchPhase::Leaderless, problem, sinceNs);
}

void FetchPlanner::metadataAnswered(const Asked& asked, const Exchange& exchange) {
    const ClusterSnapshot snapshot =
        snapshotFromMetadata(bodyOf(responseTree(m_context.registry, exchange, m_context.choice, m_context.limits)));
    const TopicInfo* topic = snapshot.topic(m_options.topic);
    const std::int16_t code = topic != nullptr ? topic->errorCode : error_code::kUnknownTopicOrPartition;
    if (code == error_code::kUnknownTopicOrPartition) {
        topicUnknown(asked.sentNs);
        return;
    }
    m_unknownTopic = 0;
    if (code == 0) {
        adopt(snapshot, *topic, asked.sentNs);
    } else if (m_partitions.isRetriable(code)) {
        metadataFailed(m_partitions.problemOf(code), asked.sentNs);
    } else {
        giveUp(m_partitions.problemOf(code));
    }
}

void FetchPlanner::topicUnknown(std::int64_t sinceNs) {
    if (m_partitions.isEmpty()) {
        giveUp(m_partitions.problemOf(error_code::kUnknownTopicOrPartition, "the topic does not exist"));
    } else if (++m_unknownTopic >= kUnknownTopicAnswers) {
        giveUp(m_partitions.problemOf(error_code::kUnknownTopicOrPartition, "the topic was deleted while reading"));
    } else {
        metadataFailed(m_partitions.problemOf(error_code::kUnknownTopicOrPartition), sinceNs);
    }
}

void FetchPlanner::adopt(const ClusterSnapshot& snapshot, const TopicInfo& topic, std::int64_t sinceNs) {
    for (const BrokerInfo& broker : snapshot.brokers) {
        std::vector<Endpoint>& known = m_context.brokers;
        if (std::find(known.begin(), known.end(), broker.endpoint) == known.end()) {
            known.push_back(broker.endpoint);
        }
        m_links.try_emplace(broker.endpoint);
    }
    if (!m_partitions.isEmpty() && !mayBeSameTopic(topic.id, m_partitions.topicId())) {
        giveUp(m_partitions.problemOf(error_code::kUnknownTopicOrPartition,
                                      fmt::format("the topic was deleted and recreated, with id {} instead of {}",
                                                  topic.id.toString(), m_partitions.topicId().toString())));
        return;
    }
    if (m_partitions.isEmpty() && !m_partitions.make(topic)) {
        giveUp(m_partitions.problemOf(error_code::kUnknownTopicOrPartition,
                                      fmt::format("the topic has no partition {} (partition count: {})",
                                                  m_options.partition.value_or(0), topic.partitions.size())));
        return;
    }
    m_partitionsKnownNs = m_nowNs;
    if (m_options.follow) {
        m_partitions.makeAdded(topic);
    }
    m_partitions.adopt(snapshot, topic, sinceNs);
}

void FetchPlanner::offsetsAnswered(const Asked& asked, const Exchange& exchange) {
    const auto listed =
        listedOffsets(m_context.registry, exchange, m_context.choice, m_context.limits, m_options.topic);
    const bool isEnd = asked.question == Question::End;
    for (const std::int32_t index : asked.partitions) {
        FetchPartition* const partition =
            askedPartition(asked, index, isEnd ? FetchPhase::EndWanted : FetchPhase::StartWanted);
        const auto told = listed.find(index);
        if (partition == nullptr) {
            continue;
        }
        if (told == listed.end()) {
            m_partitions.fail(*partition, otherProblem("the ListOffsets response omits the partition"));
        } else if (told->second.errorCode != 0) {
            m_partitions.refuse(*partition, told->second.errorCode, asked.sentNs);
        } else if (isEnd) {
            m_partitions.endTold(*partition, told->second.offset);
        } else {
            m_partitions.startTold(*partition, told->second.offset);
        }
    }
}

FetchPartition* FetchPlanner::askedPartition(const Asked& asked, std::int32_t index, FetchPhase phase) {
    FetchPartition* const partition = m_partitions.find(index, asked.broker, phase);
    return partition != nullptr && partition->movedNs <= asked.sentNs ? partition : nullptr;
}

// A leader that cannot tell is read unchecked: Fetch reports what is wrong with it.
void FetchPlanner::epochsAnswered(const Asked& asked, const Exchange& exchange) {
    auto ends = epochEnds(bodyOf(responseTree(m_context.registry, exchange, m_context.choice, m_context.limits)),
                          m_options.topic);
    for (const std::int32_t index : asked.partitions) {
        FetchPartition* const partition = askedPartition(asked, index, FetchPhase::EpochWanted);
        const EpochEnd& end = ends[index];
        if (partition != nullptr && end.errorCode != 0 && m_partitions.isRetriable(end.errorCode)) {
            m_partitions.refuse(*partition, end.errorCode, asked.sentNs);
        } else if (partition != nullptr) {
            m_partitions.epochEndReceived(*partition, end.errorCode == 0 ? end : EpochEnd{});
        }
    }
}

void FetchPlanner::fetchAnswered(const Asked& asked, const Exchange& exchange) {
    Link& link = m_links[asked.broker];
    const auto answer =
        readFetchAnswer(m_context.registry, asked.version, *exchange.response, m_context.choice, m_context.limits);
    if (!answer) {
        answerIsMalformed(asked, problemFrom(answer.error()));
        return;
    }
    if (!sessionAnswered(asked, link, *answer)) {
        return;
    }
    bool hasRecords = false;
    for (const FetchedData& data : answer->partitions) {
        const bool isOurs = asked.version >= kFetchTopicIdSince ? data.topicId == m_partitions.topicId()
                                                                : data.topic == m_options.topic;
        FetchPartition* const partition =
            isOurs ? askedPartition(asked, data.partition, FetchPhase::Fetching) : nullptr;
        if (partition == nullptr) {
            continue;
        }
        hasRecords = hasRecords || !data.records.empty();
        if (data.errorCode == 0 && data.preferredReadReplica >= 0 && data.records.empty()) {
            m_partitions.prefer(*partition, data.preferredReadReplica, asked.sentNs);
        } else if (data.errorCode == 0) {
            m_partitions.take(*partition, data, exchange.response);
        } else {
            m_partitions.refuse(*partition, data.errorCode, asked.sentNs);
        }
    }
    if (hasRecords && m_options.maxBytesPerSecond > 0) {
        const std::int64_t costNs = std::ssize(*exchange.response) * kNsInSecond / m_options.maxBytesPerSecond;
        m_fetchNotBeforeNs = std::max(m_fetchNotBeforeNs, asked.sentNs) + costNs;
    }
    if (hasRecords && m_nowNs - asked.sentNs < kQuickResponseNs) {
        link.maxBytes = std::min<std::int64_t>(2 * link.maxBytes, m_options.maxBytes);
    }
    if (answer->throttleMs > 0 && asked.version >= kFetchClientThrottlingSince) {
        link.notBeforeNs = m_nowNs + answer->throttleMs * kNsInMs;
    }
    if (answer->throttleMs > 0 && !hasRecords) {
        m_partitions.throttled(asked.broker, answer->throttleMs, asked.sentNs);
    } else {
        m_partitions.answered(asked.broker, hasRecords, asked.sentNs);
    }
}

bool FetchPlanner::sessionAnswered(const Asked& asked, Link& link, const FetchAnswer& answer) {
    if (answer.errorCode == 0) {
        link.sessionsLost = 0;
        if (asked.version >= kFetchSessionsSince) {
            link.session.answered(answer.sessionId);
        }
        return true;
    }
    const bool isAboutEpochs = answer.errorCode == error_code::kFetchSessionIdNotFound ||
                               answer.errorCode == error_code::kInvalidFetchSessionEpoch;
    link.session.lost(answer.errorCode == error_code::kFetchSessionIdNotFound);
    // Brokers forget sessions; another one is asked for at once. One that forgets every session is in trouble.
    if (isAboutEpochs && ++link.sessionsLost == 1) {
        return false;
    }
    for (FetchPartition* partition : m_partitions.at(asked.broker, FetchPhase::Fetching)) {
        m_partitions.refuse(*partition, answer.errorCode, asked.sentNs);
    }
    return false;
}

}  // namespace brokerscope
