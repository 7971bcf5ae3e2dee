#include "core/investigation/detectors/unanswered_requests.h"

#include "core/base/strings/rounded_duration.h"
#include "core/base/strings/utc_time.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kMinOutageMs = 10'000;
constexpr std::int64_t kMinProducerStallMs = 60'000;
constexpr std::int64_t kMaxRetryGapMs = 65'000;       // twice request.timeout.ms, and a backoff
constexpr std::int64_t kCommitReplicationMs = 5'000;  // offsets.commit.timeout.ms
constexpr std::int64_t kMaxFailoverMs = 180'000;
constexpr std::uint64_t kMinIgnoredRequests = 2;  // a client that exits may abandon one
constexpr std::size_t kMaxBrokers = 1'000;
constexpr std::size_t kMaxSilences = 20;  // per broker
constexpr std::size_t kMaxWaitingClients = 1'000;
constexpr std::size_t kMaxMemberships = 100'000;

bool isChangedByRule(const Exchange& exchange) {
    return std::ranges::any_of(exchange.notes,
                               [](const Diagnostic& note) { return messageCode(note.id) == "PROXY_ALTERED"; });
}

std::set<std::string> groupsOfClients(const std::set<std::pair<std::string, std::string>>& memberships,
                                      const std::set<std::string>& clientIds) {
    std::set<std::string> groups;
    for (const auto& [clientId, group] : memberships) {
        if (clientIds.contains(clientId)) {
            groups.insert(group);
        }
    }
    return groups;
}

// Recordings of the proxy store that cause only as the argument of PROXY_NO_RESPONSE.
bool isFailureToConnect(const Error& error) {
    constexpr std::string_view kStoredCause = "cannot connect";
    return error.id == MessageId::ConnectRefused ||
           (!error.arguments.empty() && error.arguments.front().starts_with(kStoredCause));
}

}  // namespace

void UnansweredRequests::Wait::add(std::uint64_t number, std::int64_t fromMs, std::int64_t toMs) {
    if (++requests == 1 || fromMs < first.timeMs) {
        first = {fromMs, number};
    }
    if (toMs >= last.timeMs) {
        last = {toMs, number};
    }
}

Occurrence UnansweredRequests::Wait::occurrence(std::string detail, bool isOver) const {
    return {.timeMs = first.timeMs,
            .evidence = {first.number, last.number},
            .detail = std::move(detail),
            .values = {.untilMs = last.timeMs, .isOngoing = isOver ? std::optional(false) : std::nullopt}};
}

// When a request was given up is not recorded, so one that was not due at once counts only beside one that was.
void UnansweredRequests::Silence::add(const ObservedExchange& seen, std::int64_t dueMs) {
    const Exchange& exchange = seen.exchange;
    if (dueMs > seen.doneMs) {
        if (!hasResponse(exchange) && (held.timeMs < 0 || dueMs < held.timeMs)) {
            held = {dueMs, seen.number};
        }
    } else {
        // An attempt long after the previous one does not show that the broker was away in between.
        if (dueMs - wait.last.timeMs > kMaxRetryGapMs && wait.lengthMs() < kMinOutageMs) {
            wait = {};
        }
        // A client logs a response when it next polls, so a late line alone does not show a slow broker.
        const bool isPrompt = hasResponse(exchange) && (seen.doneMs - dueMs < kMinOutageMs || isRebuilt(exchange));
        if (!isPrompt || wait.requests > kMinIgnoredRequests) {
            wait.add(seen.number, std::max(dueMs, fromMs), std::min(seen.doneMs, toMs));
        }
        isRefused = isRefused || (exchange.failure && isFailureToConnect(exchange.failure->error));
        if (clientIds.size() < kMaxWaitingClients) {
            clientIds.insert(seen.clientId.value_or(""));
        }
    }
    const std::int64_t leadMs = wait.first.timeMs - held.timeMs;
    if (wait.requests >= kMinIgnoredRequests && held.timeMs >= 0 && leadMs > 0 && leadMs <= kMaxRetryGapMs) {
        wait.first = held;
    }
}

std::string UnansweredRequests::Silence::describe(const Endpoint& address) const {
    return fmt::format("The broker at {} {} for at least {}, and {}", address.toString(),
                       isRefused ? "was unreachable" : "left all requests unanswered", roundedDuration(wait.lengthMs()),
                       toMs == INT64_MAX ? "no later response from it was seen" : "then responded again");
}

void UnansweredRequests::observe(const ObservedExchange& seen) {
    if (seen.exchange.noResponseByDesign || isOutcomeUnknown(seen.exchange)) {
        return;
    }
    if (hasResponse(seen.exchange)) {
        m_lastResponseMs = std::max(m_lastResponseMs, seen.doneMs);
    }
    if (seen.request.isValid()) {
        learnNames(seen);
    }
    observeBroker(seen);
    observeProducer(seen);
}

void UnansweredRequests::learnNames(const ObservedExchange& seen) {
    if (const auto group = textField(seen.request, "groupId"); group && m_memberships.size() < kMaxMemberships) {
        m_memberships.emplace(seen.clientId.value_or(""), *group);
    }
    if (seen.exchange.brokerId >= 0) {
        boundedEntry(m_brokers, seen.exchange.broker, kMaxBrokers).id = seen.exchange.brokerId;
    }
    if (seen.exchange.apiKey == api_key::kMetadata && seen.response.isValid()) {
        const std::vector<NodeRef> brokers = elementsField(seen.response, "brokers");
        for (const NodeRef& broker : brokers) {
            const Endpoint advertised{textField(broker, "host").value_or(""), portField(broker)};
            const Endpoint& address = brokers.size() == 1 ? seen.exchange.broker : advertised;
            boundedEntry(m_brokers, address, kMaxBrokers).id =
                static_cast<std::int32_t>(integerField(broker, "nodeId", -1));
        }
    }
}

// A broker serves the requests of a connection one after the other, and may hold some. Nothing: it may take any time.
std::optional<std::int64_t> UnansweredRequests::dueTime(const ObservedExchange& seen) {
    const Exchange& exchange = seen.exchange;
    std::int64_t& busyUntilMs = boundedEntry(m_busyUntilMs, exchange.connection);
    if (exchange.apiKey == api_key::kJoinGroup || exchange.apiKey == api_key::kSyncGroup || isChangedByRule(exchange)) {
        busyUntilMs = hasResponse(exchange) ? seen.doneMs : INT64_MAX;
        return std::nullopt;
    }
    if (busyUntilMs == INT64_MAX || !seen.request.isValid()) {
        return std::nullopt;
    }
    const auto heldMs = std::max<std::int64_t>(
        {integerField(seen.request, "maxWaitMs", 0), integerField(seen.request, "timeoutMs", 0),
         exchange.apiKey == api_key::kOffsetCommit ? kCommitReplicationMs : 0, exchange.throttleMs.value_or(0)});
    const std::int64_t dueMs = std::max(seen.sentMs, busyUntilMs) + heldMs;
    busyUntilMs = hasResponse(exchange) ? std::min(dueMs, seen.doneMs) + exchange.throttleMs.value_or(0) : dueMs;
    return dueMs;
}

void UnansweredRequests::observeBroker(const ObservedExchange& seen) {
    const Exchange& exchange = seen.exchange;
    std::deque<Silence>& silences = boundedEntry(m_brokers, exchange.broker, kMaxBrokers).silences;
    if (hasResponse(exchange) && seen.doneMs > silences.back().fromMs) {
        silences.back().toMs = seen.doneMs;
        if (seen.doneMs - silences.back().fromMs < kMinOutageMs) {
            silences.pop_back();
        } else if (silences.size() >= kMaxSilences) {
            silences.erase(std::ranges::min_element(silences.begin(), silences.end() - 1, {},
                                                    [](const Silence& one) { return one.wait.lengthMs(); }));
        }
        silences.push_back({.fromMs = seen.doneMs});
    }
    const std::optional<std::int64_t> dueMs = dueTime(seen);
    for (Silence& silence : silences) {
        if (dueMs && std::max(seen.doneMs, *dueMs) > silence.fromMs && *dueMs < silence.toMs) {
            silence.add(seen, *dueMs);
        }
    }
}

// While a producer cannot connect it sends no Produce, so its other unanswered requests show that it still tries.
void UnansweredRequests::observeProducer(const ObservedExchange& seen) {
    const bool isProduce = seen.exchange.apiKey == api_key::kProduce;
    const bool isAnswered = hasResponse(seen.exchange);
    if (!isProduce && (isAnswered || !m_producers.contains(seen.clientId))) {
        return;
    }
    Producer& producer = boundedEntry(m_producers, seen.clientId);
    Wait& wait = producer.current;
    if (seen.sentMs - wait.last.timeMs > kMaxRetryGapMs) {
        wait = {};
    }
    const bool isAfterOneLoss = isAnswered && wait.requests == 1;
    if (isAfterOneLoss) {
        wait = {};
    }
    if (isProduce || (wait.requests > 0 && seen.sentMs > wait.first.timeMs)) {
        wait.add(seen.number, seen.sentMs, seen.doneMs);
    }
    if (wait.lengthMs() > producer.longest.lengthMs()) {
        producer.longest = wait;
        producer.resumedMs = -1;
    }
    if (isAnswered) {
        wait = {};
        if (producer.resumedMs < 0) {
            producer.resumedMs = seen.doneMs;
        }
    }
}

void UnansweredRequests::addOutages(BrokerOutages& outages) const {
    const auto responding =
        std::ranges::count_if(m_brokers, [](const auto& one) { return one.second.silences.back().fromMs >= 0; });
    for (const auto& [address, broker] : m_brokers) {
        for (const Silence& silence : broker.silences) {
            const Wait& wait = silence.wait;
            // A client may soon turn to another broker, or wait without sending anything.
            const bool isBrief = wait.lengthMs() < kMinOutageMs;
            const bool isSuspect = wait.requests >= kMinIgnoredRequests &&
                                   (silence.isRefused || m_lastResponseMs - wait.last.timeMs >= kMinOutageMs);
            if ((isBrief && !isSuspect) || (m_lastResponseMs < 0 && !silence.isRefused)) {
                continue;
            }
            const std::int64_t untilMs =
                responding > 1 ? std::min(wait.last.timeMs, wait.first.timeMs + kMaxFailoverMs) : wait.last.timeMs;
            BrokerOutage outage{.broker = broker.id,
                                .address = address.toString(),
                                .fromMs = wait.first.timeMs,
                                .reach = {.untilMs = untilMs,
                                          .groups = groupsOfClients(m_memberships, silence.clientIds),
                                          .clientIds = silence.clientIds,
                                          .isBrief = isBrief},
                                .occurrence = wait.occurrence(silence.describe(address), silence.toMs != INT64_MAX),
                                .mayBeOrderly = silence.isRefused && responding > 1};
            outages.add(std::move(outage));
        }
    }
}

void UnansweredRequests::reportProducers(FindingTallies& tallies) const {
    for (const auto& [clientId, producer] : m_producers) {
        if (m_lastResponseMs >= 0 && producer.longest.lengthMs() >= kMinProducerStallMs) {
            const std::string end = producer.resumedMs < 0 ? "" : ", until " + utcTime(producer.resumedMs);
            tallies.hit("PRODUCER_STALLED", {clientId},
                        producer.longest.occurrence(roundedDuration(producer.longest.lengthMs()) + end,
                                                    producer.resumedMs >= 0));
        }
    }
}

}  // namespace brokerscope
