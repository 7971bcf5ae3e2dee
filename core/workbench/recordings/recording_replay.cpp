#include "core/workbench/recordings/recording_replay.h"

#include "core/codec/encoder.h"
#include "core/exchange/brokers/coordinator_errors.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/exchange/topic_names.h"
#include "core/schema/definitions/api_keys.h"
#include "core/schema/definitions/error_codes.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/client/write_outcome.h"
#include "core/workbench/preview/write_gate.h"
#include "core/workbench/raw_request.h"
#include "core/workbench/workbench.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>
#include <thread>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kCoordinatorPause{100};
constexpr int kMostCoordinatorRetries = 100;  // of a whole replay
constexpr std::string_view kCorrelationId = "correlationId";

// Requests in the order in which they were sent; those whose time is not known stay behind the one before them.
std::vector<std::size_t> orderOfSending(const std::vector<SelectedExchange>& exchanges) {
    std::vector<std::pair<std::int64_t, std::size_t>> order;
    std::int64_t known = 0;
    for (std::size_t i = 0; i < exchanges.size(); ++i) {
        known = exchanges[i].requestNs >= 0 ? exchanges[i].requestNs : known;
        order.emplace_back(known, i);
    }
    std::stable_sort(order.begin(), order.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
    std::vector<std::size_t> positions;
    for (const auto& [time, position] : order) {
        positions.push_back(position);
    }
    return positions;
}

}  // namespace

ReplayVerdict verdictOf(const ReplayOutcome& outcome) {
    if (!outcome.sent) {
        const bool isRefused = outcome.error && (outcome.error->id == MessageId::ReadOnlyRefused ||
                                                 outcome.error->id == MessageId::ChangeNotAllowed);
        return outcome.error && !isRefused ? ReplayVerdict::Failed : ReplayVerdict::NotSent;
    }
    if (outcome.sent->exchange->failure && !outcome.recorded.exchange.failure) {
        return ReplayVerdict::Failed;
    }
    return outcome.isSame() ? ReplayVerdict::Same : ReplayVerdict::Different;
}

std::string reasonOf(const ReplayOutcome& outcome) {
    if (outcome.error) {
        return outcome.error->text();
    }
    const bool hasFailed = outcome.sent && outcome.sent->exchange->failure;
    return hasFailed ? outcome.sent->exchange->failure->text() : outcome.notSent;
}

RecordingReplay::RecordingReplay(Workbench& workbench, const RecordingSelection& selection,
                                 const SchemaRegistry& registry, ReplayOptions options)
    : m_workbench(workbench)
    , m_selection(selection)
    , m_registry(registry)
    , m_options(std::move(options))
    , m_identities(ReplayFacts::embedded(), [this](const Uuid& recorded) { return topicNow(recorded); })
    , m_order(orderOfSending(selection.exchanges())) {}

std::vector<ReplayChange> RecordingReplay::changes() const {
    std::vector<ReplayChange> changes;
    for (const std::size_t position : m_order) {
        const SelectedExchange& selected = m_selection.exchanges()[position];
        const auto captured = m_selection.at(selected);
        if (!captured || !whyNotSent(captured->exchange, selected.place).empty()) {
            continue;
        }
        if (const auto change =
                changeByRawBytes(m_registry, *captured->exchange.request, m_options.schemas, m_options.limits)) {
            changes.push_back({selected.place.number, change->sentence()});
        }
    }
    return changes;
}

std::optional<ReplayOutcome> RecordingReplay::next() {
    if (m_next >= m_order.size() || isCancelled()) {
        return std::nullopt;
    }
    return replay(m_order[m_next++]);
}

std::optional<PlannedRequest> RecordingReplay::nextPlanned() {
    while (m_next < m_order.size()) {
        const SelectedExchange& selected = m_selection.exchanges()[m_order[m_next++]];
        const auto captured = m_selection.at(selected);
        if (!captured || !whyNotSent(captured->exchange, selected.place).empty()) {
            continue;
        }
        m_run = selected.place.entry.run;
        std::vector<ReplacedValue> replaced;
        PlannedRequest planned{requestOf(captured->exchange, replaced),
                               {fmt::format("frame {}", captured->packet()), captured->packet()}};
        if (!m_options.verbatim) {
            planned.topicNames = [this](const Uuid& id) { return recordedTopicName(id).value_or(""); };
        }
        return planned;
    }
    return std::nullopt;
}

std::string RecordingReplay::whyNotSent(const Exchange& exchange, const RecordedPlace& place) const {
    if (exchange.request == nullptr || exchange.request->empty()) {
        return "the recording has no request";
    }
    if (exchange.saslMechanism) {
        return "SASL tokens cannot be replayed";
    }
    if (exchange.apiKey == api_key::kProduce && isRebuilt(exchange)) {
        return "it was rebuilt from a log, which has no records";
    }
    return place.isRequestMasked ? "its secrets are masked in the recording" : std::string();
}

ReplayOutcome RecordingReplay::replay(std::size_t position) {
    const SelectedExchange& selected = m_selection.exchanges()[position];
    ReplayOutcome outcome;
    auto captured = m_selection.at(selected);
    if (!captured) {
        outcome.notSent = captured.error().text();
        return outcome;
    }
    outcome.recorded = std::move(*captured);
    m_run = selected.place.entry.run;
    outcome.notSent = whyNotSent(outcome.recorded.exchange, selected.place);
    if (outcome.notSent.empty()) {
        send(outcome);
    }
    return outcome;
}

SendRequest RecordingReplay::requestOf(const Exchange& exchange, std::vector<ReplacedValue>& replaced) {
    SendRequest request;
    request.apiKey = exchange.apiKey.value_or(-1);
    request.mayChange = m_options.mayChange;
    request.target = m_options.target;
    const auto tree = requestTree(m_registry, exchange, m_options.schemas, m_options.limits);
    const bool isSaid = !m_options.verbatim && exchange.apiVersion && tree != nullptr && !tree->hasErrors();
    auto draft = isSaid ? frameDraftFromTree(*tree) : std::nullopt;
    if (!draft || draft->size) {
        request.rawFrame = *exchange.request;
        return request;
    }
    replaced = m_identities.apply(draft->body);
    request.version = exchange.apiVersion;
    request.body = std::move(draft->body);
    if (const FieldSpec* id = draft->header.root.spec->find(kCorrelationId); id != nullptr) {
        draft->header.root.fields[id->index] = std::monostate();
    }
    request.header = std::move(draft->header);
    return request;
}

std::optional<Result<SendResult>> RecordingReplay::wait(SendRequest request) {
    m_mayHaveSent = false;
    if (isCancelled()) {
        return std::nullopt;  // another cluster may be connected by now
    }
    QFuture<Result<SendResult>> sending = m_workbench.send(std::move(request));
    std::ignore = awaitResult(sending, m_options.isCancelled);
    m_mayHaveSent = mayHaveBeenSent(sending);
    return sending.resultCount() == 0 ? std::nullopt : std::optional(sending.resultAt(0));
}

bool isRefusedByCoordinator(const ErrorSummary& errors) {
    return std::ranges::any_of(errors.findings, [](const ErrorFinding& error) {
        const bool isOfAll = error.path == "errorCode" || error.path.starts_with("topics[");
        return (isOfAll && isCoordinatorTrouble(error.code)) || error.code == error_code::kUnstableOffsetCommit;
    });
}

// A new cluster has only just made the topic of its coordinators.
bool RecordingReplay::isTooEarly(const Exchange& recorded, const Exchange& now) const {
    return m_options.target.kind == TargetKind::Auto && isRefusedByCoordinator(now.errors) &&
           !isRefusedByCoordinator(recorded.errors);
}

void RecordingReplay::send(ReplayOutcome& outcome) {
    const Exchange& recorded = outcome.recorded.exchange;
    auto result = wait(requestOf(recorded, outcome.replaced));
    while (result && *result && m_retries < kMostCoordinatorRetries && isTooEarly(recorded, *(*result)->exchange)) {
        ++m_retries;
        std::this_thread::sleep_for(kCoordinatorPause);
        result = wait(requestOf(recorded, outcome.replaced));
    }
    if (result && *result) {
        outcome.sent = std::move(**result);
        outcome.writeOutcome = writeOutcomeOf(m_registry, *outcome.sent);
        compare(outcome);
        return;
    }
    const auto change = changeByRawBytes(m_registry, *recorded.request, m_options.schemas, m_options.limits);
    outcome.writeOutcome = writeOutcomeWithoutResult(change.has_value(), m_mayHaveSent);
    if (result) {
        outcome.error = result->error();
    } else if (m_mayHaveSent) {
        outcome.error = failure(MessageId::Cancelled).error();
    } else {
        outcome.notSent = "the replay was stopped";
    }
}

void RecordingReplay::compare(ReplayOutcome& outcome) {
    const Exchange& recorded = outcome.recorded.exchange;
    if (!m_options.verbatim) {
        m_identities.learn(bodyOf(responseTree(m_registry, recorded, m_options.schemas, m_options.limits)),
                           bodyOf(requestTree(m_registry, recorded, m_options.schemas, m_options.limits)),
                           bodyOf(outcome.sent->response));
    }
    ComparisonOptions options;
    options.schemas = m_options.schemas;
    options.limits = m_options.limits;
    options.mask = m_options.mask;
    options.withRequest = false;
    options.groups = &m_groups;
    options.identities = m_options.verbatim ? nullptr : &m_identities;
    outcome.differences = compareExchanges(m_registry, recorded, *outcome.sent->exchange, options);
}

std::optional<std::string> RecordingReplay::recordedTopicName(const Uuid& recorded) const {
    const auto names = m_selection.topicNames(m_run);
    auto name = names != nullptr ? names->name(recorded) : std::nullopt;
    for (const auto& others : m_options.topicNames) {
        name = name ? name : others->name(recorded);
    }
    return name;
}

std::optional<Uuid> RecordingReplay::topicNow(const Uuid& recorded) {
    const auto name = recordedTopicName(recorded);
    return name ? askedTopic(*name) : std::nullopt;
}

std::optional<Uuid> RecordingReplay::askedTopic(const std::string& name) {
    const auto topic =
        ClusterClient(m_workbench, {m_options.isCancelled, kBriefRetryPeriod}).topics({name}).waitForOne();
    return topic && !topic->id.isZero() ? std::optional(topic->id) : std::nullopt;
}

}  // namespace brokerscope
