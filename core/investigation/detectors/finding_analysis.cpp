#include "core/investigation/detectors/finding_analysis.h"
#include "core/capture/identify/exchange_cause.h"
#include "core/capture/identify/hints.h"
#include "core/codec/frame_layouts.h"
#include "core/investigation/delivery/delivery_analysis.h"
#include "core/investigation/detectors/simultaneous_failures.h"
#include "core/investigation/findings/episode_findings.h"
#include "core/investigation/findings/episode_relations.h"
#include "core/schema/definitions/api_keys.h"
#include <fmt/format.h>

#include "core/codec/response_variant.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/experiment.h"
#include "core/exchange/summary/fetched_records.h"
#include "core/investigation/detectors/broker_absences.h"
#include "core/investigation/detectors/coordinator_activity.h"
#include "core/investigation/detectors/error_detector.h"
#include "core/investigation/detectors/lag_findings.h"
#include "core/investigation/detectors/offset_follower.h"
#include "core/investigation/detectors/rebuilt_evidence.h"
#include "core/investigation/detectors/share_drops.h"
#include "core/investigation/detectors/timeline_rules.h"
#include "core/investigation/detectors/unanswered_requests.h"
#include "core/investigation/findings/client_libraries.h"
#include "core/investigation/findings/evidence_key.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::int64_t kMaxTimeMs = std::int64_t{1} << 52;  // differences of foreign times must not overflow

// A fault rule or a refusal; notes of that code are changes that cause no error.
bool isAlteration(const Diagnostic& note) {
    return note.severity > Severity::Note && messageCode(note.id) == "PROXY_ALTERED";
}

// What a member's exchange tells its group's timeline, beyond that the member is alive. Empty: nothing.
std::string groupField(const ObservedExchange& seen) {
    if (seen.response.isValid() && !seen.exchange.errors.findings.empty()) {
        return "response." + seen.exchange.errors.findings.front().path;
    }
    for (const std::string name : {"generationId", "assignment"}) {
        if (const auto field = seen.response.isValid() ? seen.response.findField(name) : std::nullopt;
            field && !field->isNull()) {
            return "response." + name;
        }
    }
    if (integerField(seen.request, "memberEpoch", 1) <= 0) {
        return "request.memberEpoch";
    }
    return elementsField(seen.request, "members").empty() ? "" : "request.members[0].memberId";
}

std::string malformedField(const Exchange& exchange) {
    const std::string path = exchange.malformed ? exchange.malformed->path : std::string();
    return path.empty() || path.starts_with(kRequestPath) ? path : "response." + path;
}

// Bytes that a capture lacks are not the client's fault.
std::optional<std::string> whyMalformed(const Exchange& exchange) {
    const MessageId failure = exchange.failure ? exchange.failure->error.id : MessageId::Other;
    const bool isOfRequest = exchange.malformed && exchange.malformed->path.starts_with(kRequestPath);
    if ((failure == MessageId::AnswerIncomplete && !isOfRequest) ||
        std::ranges::count(exchange.notes, MessageId::RequestIncomplete, &Diagnostic::id) > 0) {
        return std::nullopt;
    }
    if (failure == MessageId::NotKafka || messageCode(failure).starts_with("FRAME_SIZE")) {
        return exchange.failure->text();
    }
    return exchange.malformed ? std::optional(exchange.malformed->text()) : std::nullopt;
}

// The mistake, and how to correct it; empty without a hint.
std::string hintSentences(const ExchangeCause& cause) {
    if (cause.hints.empty()) {
        return {};
    }
    const std::string& hint = cause.hints.front().message;
    return likelyHints(cause.hints).empty() ? fmt::format("Hint: {}. ", hint)
                                            : fmt::format("{}; hint: {}. ", cause.text, hint);
}

// Arbitrary bytes have an unknown API too, but get no response.
bool isNewerThanDefinitions(const SchemaRegistry& registry, const Exchange& exchange) {
    const ApiInfo* api = registry.api(exchange.apiKey.value_or(-1));
    if (api == nullptr) {
        return exchange.apiKey && exchange.response != nullptr;
    }
    return exchange.malformed && exchange.malformed->id == MessageId::UnknownVersion &&
           exchange.apiVersion > api->request.max;
}

bool hasSpareBytes(const ValueTree& request) {
    return std::ranges::any_of(request.diagnostics, [](const NodeDiagnostic& one) {
        return one.diagnostic.id == MessageId::LibrdkafkaSpareBytes;
    });
}

ObservedExchange observedRequest(const Exchange& exchange, std::uint64_t number, NodeRef request) {
    const std::int64_t sentMs = std::clamp<std::int64_t>(exchange.times.wallMs, 0, kMaxTimeMs);
    const auto latencyMs = static_cast<std::int64_t>(std::max(0.0, timingOf(exchange.times).totalMs));
    return {exchange, number, sentMs, sentMs + latencyMs, std::nullopt, std::move(request), {}};
}

}  // namespace

struct FindingAnalysis::Consumers {
    OffsetFollower offsets;
    std::map<std::string, SharedTimeline> timelines = {};
    ClientLibraries libraries = {};
    UnansweredRequests unanswered = {};
    CoordinatorActivity coordinators = {};
    LagFindings lags = {};
    BrokerAbsences absences = {};
    RebuiltEvidence rebuilt = {};
    GroupSettings settings = {};
    std::optional<ShareDrops> drops = {};
    std::map<std::string, std::string> hints = {};  // by the failure
    // The latest success and the latest request, by client id and API key, which is -1 for any.
    std::map<std::pair<std::optional<std::string>, std::int16_t>, std::pair<std::int64_t, std::int64_t>> activity = {};

    const TimelineSnapshot* timelineOf(const std::optional<std::string>& group) const {
        const auto timeline = timelines.find(group.value_or(""));
        return timeline != timelines.end() ? timeline->second.get() : nullptr;
    }

    // No refusal names it.
    void nameAssignor(EpisodePart& part) const {
        const TimelineSnapshot* group = part.code() == kMigrationRefusedCode ? timelineOf(part.subject.group) : nullptr;
        if (group == nullptr) {
            return;
        }
        std::string assignor;
        for (const StateInterval& state : group->lanes.states) {
            if (state.span.fromMs <= part.latest.timeMs && !state.assignor.empty()) {
                assignor = state.assignor;
            }
        }
        if (part.latest.detail.ends_with('.')) {
            part.latest.detail.pop_back();
        }
        part.latest.detail += assignor.empty() ? "" : ". The group's assignor is " + assignor;
    }

    void noteActivity(const ObservedExchange& seen) {
        for (const std::int16_t api : {seen.exchange.apiKey.value_or(-1), std::int16_t{-1}}) {
            auto& [workedMs, seenMs] = boundedEntry(activity, {seen.clientId, api});
            seenMs = std::max(seenMs, seen.sentMs);
            if (seen.succeeded()) {
                workedMs = seenMs;
            }
        }
    }

    std::pair<std::int64_t, std::int64_t> lastSeenMs(const EpisodePart& part) const {
        const std::int16_t api = part.latest.values.apiKey;
        const TimelineSnapshot* group =
            timelineOf(part.affectedGroups.empty() ? part.subject.group : *part.affectedGroups.begin());
        if (group != nullptr && api < 0) {
            const bool isStable = !group->lanes.states.empty() && group->lanes.states.back().state == "Stable";
            return {isStable ? group->lastMs : -1, group->lastMs};
        }
        const auto client = activity.find({part.subject.clientId, api});
        return client != activity.end() ? client->second : std::pair<std::int64_t, std::int64_t>(-1, -1);
    }
};

FindingAnalysis::FindingAnalysis(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits)
    : m_registry(registry), m_choice(choice), m_limits(limits), m_consumers(new Consumers{OffsetFollower(m_tallies)}) {
    m_producers.delivery().setLimits(limits);
    m_consumers->drops.emplace(registry, choice, limits, m_consumers->settings);
}

FindingAnalysis::~FindingAnalysis() = default;

void FindingAnalysis::observeEvents(std::span<const GroupEvent> events) {
    m_consumers->coordinators.observe(events);
}

void FindingAnalysis::setLag(const GroupLag& lag) {
    m_consumers->lags.set(lag);
}

void FindingAnalysis::observeOwnRead(const Exchange& exchange, std::uint32_t feed) {
    const std::int16_t api = exchange.apiKey.value_or(-1);
    if (exchange.response == nullptr || exchange.failure) {
        return;
    }
    if (api == api_key::kFetch) {
        m_consumers->drops->observeFetch(exchange, evidenceKey(feed, exchange.id));
    } else if (api == api_key::kDescribeConfigs || api == api_key::kApiVersions) {
        m_consumers->settings.take(api, bodyOf(responseTree(m_registry, exchange, m_choice, m_limits)));
    }
    if (api == api_key::kDescribeConfigs) {
        m_consumers->drops->setClusterNames(exchange.topicNames);
    }
}

void FindingAnalysis::addShareDrops(GroupLag& lag, const std::string& problem) {
    m_consumers->drops->addToVerdicts(lag, problem);
}

const GroupSettings& FindingAnalysis::settings() const {
    return m_consumers->settings;
}

void FindingAnalysis::observeBrokers(const TimedOffsets& reading) {
    m_consumers->absences.observe(reading);
}

void FindingAnalysis::setTimeline(SharedTimeline timeline) {
    SharedTimeline& known = m_consumers->timelines[timeline->group];
    known = std::move(timeline);
}

void FindingAnalysis::count(std::string_view code, const FindingSubject& subject, const Occurrence& occurrence) {
    if ((code == kOutageCode || code == kShutdownCode) && subject.broker) {
        m_consumers->coordinators.addLogged(code, *subject.broker, occurrence);
    } else {
        m_tallies.hit(code, subject, occurrence);
    }
}

void FindingAnalysis::observeDelivery(const Exchange& exchange, std::uint32_t feed) {
    followBatches(exchange, evidenceKey(feed, exchange.id));
}

void FindingAnalysis::followBatches(const Exchange& exchange, std::uint64_t number) {
    const bool tellsOfLogs = exchange.apiKey == api_key::kProduce || exchange.apiKey == api_key::kFetch ||
                             exchange.apiKey == api_key::kShareFetch || exchange.apiKey == api_key::kMetadata;
    if (tellsOfLogs && exchange.request != nullptr && !exchange.malformed &&
        (!exchange.internal || isBrokerSideProduce(exchange))) {
        ObservedExchange seen =
            observedRequest(exchange, number, bodyOf(requestTree(m_registry, exchange, m_choice, m_limits)));
        seen.clientId = clientIdOf(exchange);
        seen.response = exchange.failure ? NodeRef() : bodyOf(responseTree(m_registry, exchange, m_choice, m_limits));
        m_producers.delivery().observe(seen);
    }
}

DeliveryReport FindingAnalysis::delivery() const {
    return m_producers.delivery().report();
}

void FindingAnalysis::observe(const Exchange& exchange, std::uint32_t feed) {
    const std::uint64_t number = evidenceKey(feed, exchange.id);
    // These show nothing about a client, but they do show what the log holds.
    if (isExperiment(exchange) || isBrokerSideProduce(exchange)) {
        followBatches(exchange, number);
    }
    const auto origin = rebuiltOrigin(exchange);
    if (exchange.internal || (exchange.request == nullptr && !origin) || exchange.saslMechanism) {
        return;
    }
    if (isExperiment(exchange)) {
        m_tallies.markExperiment(number);
        return;
    }
    if (std::ranges::any_of(exchange.notes, isAlteration)) {
        m_tallies.markAltered(number);
    }
    const auto request = requestTree(m_registry, exchange, m_choice, m_limits);
    ObservedExchange seen = observedRequest(exchange, number, bodyOf(request));
    if (origin) {
        m_consumers->rebuilt.add(number, *origin);
        seen.clientId = origin->clientId;
    }
    if (request == nullptr) {
        if (exchange.apiVersion && m_registry.api(exchange.apiKey.value_or(-1)) != nullptr) {
            m_requests.observe(seen);
            m_producers.observe(seen);
            m_consumers->unanswered.observe(seen);
        }
        return;
    }
    if (const auto header = NodeRef::root(request).find("header")) {
        seen.clientId = textField(*header, "clientId");
    }
    checkFrames(seen, *request);
    if (!exchange.apiKey || m_registry.api(*exchange.apiKey) == nullptr || !seen.request.isValid() ||
        request->hasErrors()) {
        return;
    }
    if (exchange.response != nullptr && !failureOf(exchange)) {
        seen.response = bodyOf(responseTree(m_registry, exchange, m_choice, m_limits));
    } else if (const auto member = textField(seen.request, "memberId"); member && (!origin || exchange.failure)) {
        m_tallies.markUnanswered(*member, number);
    }
    if (std::string field = seen.request.findField("groupId") ? groupField(seen) : std::string(); !field.empty()) {
        m_tallies.markField(number, std::move(field));
    }
    m_requests.observe(seen);
    m_producers.observe(seen);
    m_consumers->offsets.observe(seen);
    m_consumers->libraries.observe(seen);
    if (exchange.apiKey == api_key::kFetch && hasFetchedTopic(seen.response, exchange, kShareStateTopic)) {
        m_consumers->drops->observeFetch(exchange, number);
    }
    m_consumers->noteActivity(seen);
    m_consumers->unanswered.observe(seen);
}

void FindingAnalysis::checkFrames(const ObservedExchange& seen, const ValueTree& request) {
    const Exchange& exchange = seen.exchange;
    if (isNewerThanDefinitions(m_registry, exchange)) {
        m_tallies.hit("NOT_OBSERVED/definitions", {},
                      seen.occurrenceAt("header.requestApiVersion",
                                        requestName(m_registry, exchange.apiKey.value_or(-1), exchange.apiVersion)));
    } else if (auto cause = whyMalformed(exchange)) {
        m_tallies.hit("MALFORMED_FRAME", {seen.clientId},
                      seen.occurrenceAt(malformedField(exchange), describeMalformed(exchange, *cause)));
    } else if (request.unread > 0 && hasSpareBytes(request)) {
        m_tallies.hit("MALFORMED_FRAME/spareBytes", {seen.clientId}, seen.occurrence());
    }
}

// A faulty peer repeats its mistake, so there is one search for each kind of failure.
std::string FindingAnalysis::describeMalformed(const Exchange& exchange, const std::string& cause) {
    constexpr std::size_t kMaxSearches = 100;
    if (!exchange.malformed || !exchange.apiKey) {
        return cause;
    }
    const bool isOfRequest = exchange.malformed->path.starts_with(kRequestPath);
    const std::string text =
        fmt::format("{} {}, at byte {}: {}", requestName(m_registry, *exchange.apiKey, exchange.apiVersion),
                    isOfRequest ? "request" : "response", exchange.malformed->span.offset, cause);
    std::map<std::string, std::string>& hints = m_consumers->hints;
    if (!hints.contains(text) && hints.size() < kMaxSearches) {
        const auto found = findCause(m_registry, exchange,
                                     {requestTree(m_registry, exchange, m_choice, m_limits),
                                      responseTree(m_registry, exchange, m_choice, m_limits)},
                                     m_limits);
        hints[text] = found ? hintSentences(*found) : "";
    }
    return (hints.contains(text) ? hints.at(text) : "") + text;
}

std::vector<Finding> FindingAnalysis::findings() const {
    FindingTallies tallies = m_tallies;
    BrokerOutages outages;
    m_consumers->unanswered.addOutages(outages);
    m_consumers->lags.addOutages(outages);
    m_consumers->absences.addOutages(outages);
    m_consumers->coordinators.addOutages(m_consumers->timelines, outages);
    m_consumers->unanswered.reportProducers(tallies);
    m_consumers->lags.report(tallies);
    m_consumers->drops->report(tallies);
    m_producers.delivery().tally(tallies);
    for (const auto& [group, timeline] : m_consumers->timelines) {
        applyTimelineRules(*timeline, tallies, m_consumers->offsets.partitionsOf(group),
                           m_consumers->lags.latest(group));
    }
    m_consumers->offsets.report(m_consumers->timelines, tallies);
    outages.report(tallies, m_consumers->timelines);

    std::vector<EpisodePart> parts = tallies.episodeParts();
    std::ranges::for_each(parts, [this](EpisodePart& part) {
        m_consumers->rebuilt.cite(part);
        m_consumers->nameAssignor(part);
    });
    relateEpisodes(parts);
    if (std::vector<EpisodePart> common = simultaneousFailures(parts, m_consumers->timelines); !common.empty()) {
        std::ranges::move(common, std::back_inserter(parts));
        relateEpisodes(parts);
    }
    const auto lastSeenMs = [this, untilMs = tallies.period().untilMs](const EpisodePart& part) {
        const auto [workedMs, seenMs] = m_consumers->lastSeenMs(part);
        return std::pair(std::min(workedMs, untilMs), std::min(seenMs, untilMs));
    };
    const auto advice = [this](const EpisodePart& part, const std::vector<std::string>& clauses) {
        return m_consumers->libraries.advice(part, clauses, m_consumers->timelineOf(part.subject.group));
    };
    return findingsOfEpisodes(std::move(parts), {lastSeenMs, advice});
}

}  // namespace brokerscope
