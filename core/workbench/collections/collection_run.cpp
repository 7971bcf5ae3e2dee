#include "core/workbench/collections/collection_run.h"

#include "core/exchange/brokers/node_values.h"
#include "core/text/diagnostic_json.h"
#include "core/value/json_reader.h"
#include "core/workbench/client/write_outcome.h"
#include "core/workbench/collections/chain_answer.h"
#include "core/workbench/collections/planned_collection.h"
#include "core/workbench/mutation.h"
#include "core/workbench/planned_job.h"
#include "core/workbench/raw_request.h"
#include "core/workbench/workbench.h"

#include <chrono>
#include <fmt/format.h>
#include <random>
#include <thread>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kPause{1};  // between two looks at what is waited for
constexpr double kNsPerMillisecond = 1e6;
// From the cancellation on. The request in flight may create what the cleanup must remove, so it is waited for.
constexpr std::chrono::seconds kInFlightGrace{5};
constexpr std::chrono::seconds kCleanupGrace{20};

ChainTime chainNow() {
    const auto sinceEpoch = std::chrono::system_clock::now().time_since_epoch();
    return {steadyNow(), std::chrono::duration_cast<std::chrono::milliseconds>(sinceEpoch).count()};
}

bool isPlannedWrite(const RequestPlan& plan, const PlanContext& context) {
    if (plan.raw) {
        return changeByRawBytes(*context.registry, *plan.raw, context.choice, context.limits).has_value();
    }
    return isMutatingApi(*context.registry, plan.apiKey.value_or(-1));
}

}  // namespace

PlanContext collectionContext(const SchemaRegistry& registry, const ClusterSettings& settings) {
    PlanContext context;
    context.registry = &registry;
    context.choice = settings.schemas;
    context.limits = settings.limits;
    context.takesUnknownVersions = !settings.negotiate;
    context.checkTarget = [](std::string_view text) -> std::optional<Error> {
        const auto target = RequestTarget::parse(text);
        return target ? std::nullopt : std::optional(target.error());
    };
    return context;
}

void addBuiltInVariables(VariableScope& scope) {
    std::random_device random;
    scope.set(VariableLayer::BuiltIn, "runId", VariableValue::ofText(fmt::format("{:08x}", random() & 0xffffffffU)));
    scope.set(VariableLayer::BuiltIn, "nowMs", VariableValue::ofNumber(chainNow().wallMs));
}

CollectionRun::CollectionRun(Workbench& workbench, const Collection& collection, PlanContext context,
                             CollectionRunOptions options)
    : m_workbench(workbench), m_collection(collection), m_context(std::move(context)), m_options(std::move(options)) {}

CollectionRun::~CollectionRun() {
    cancelBackgroundRequests();
}

void CollectionRun::cancelBackgroundRequests() {
    for (auto& [name, sending] : m_background) {
        sending.cancel();
    }
    m_background.clear();
}

std::optional<CollectedOutcome> CollectionRun::next() {
    while (m_outcomes.empty() && m_chain < m_collection.chains().size()) {
        step();
    }
    if (m_outcomes.empty()) {
        return std::nullopt;
    }
    CollectedOutcome outcome = std::move(m_outcomes.front());
    m_outcomes.pop_front();
    return outcome;
}

bool CollectionRun::isCancelled() {
    if (!m_cancelledNs && m_options.isCancelled && m_options.isCancelled()) {
        m_cancelledNs = steadyNow();
    }
    return m_cancelledNs.has_value();
}

bool CollectionRun::isGraceOver(bool isCleanup) {
    if (!isCancelled()) {
        return false;
    }
    if (!m_options.mayCleanUp() || !m_run->needsCleanup()) {
        return true;
    }
    return std::chrono::nanoseconds(steadyNow() - *m_cancelledNs) >= (isCleanup ? kCleanupGrace : kInFlightGrace);
}

void CollectionRun::step() {
    const CollectedChain& chain = m_collection.chains()[m_chain];
    if (!m_run) {
        m_run.emplace(chain, m_options.variables, m_context);
        m_told = 0;
        m_begunNs = steadyNow();
    }
    if (isGraceOver(true)) {
        m_run->stop();
    } else if (m_cancelledNs) {
        m_run->skipToCleanup();
    }
    const ChainRun::Step step = m_run->next(chainNow());
    collect();
    if (const auto* sending = std::get_if<ChainRun::Send>(&step)) {
        send(*sending);
    } else if (std::holds_alternative<ChainRun::Wait>(step)) {
        std::this_thread::sleep_for(kPause);
    }
    collect();
    if (std::holds_alternative<ChainRun::End>(step)) {
        cancelBackgroundRequests();
        m_run.reset();
        ++m_chain;
    }
}

// Verdicts that are new since the last time; what was sent belongs to the first of them.
void CollectionRun::collect() {
    const CollectedChain& chain = m_collection.chains()[m_chain];
    for (; m_told < m_run->verdicts().size(); ++m_told) {
        CollectedOutcome outcome;
        outcome.chain = &chain;
        outcome.request = m_told;
        outcome.verdict = m_run->verdicts()[m_told];
        if (outcome.verdict.outcome != RequestVerdict::Outcome::Skipped) {
            outcome.sent = std::exchange(m_sent, std::nullopt);
            outcome.error = std::exchange(m_error, std::nullopt);
            outcome.writeOutcome = std::exchange(m_writeOutcome, WriteOutcome::None);
            const std::int64_t now = steadyNow();
            outcome.durationMs = static_cast<double>(now - m_begunNs) / kNsPerMillisecond;
            m_begunNs = now;
        }
        m_outcomes.push_back(std::move(outcome));
    }
}

Result<SendRequest> CollectionRun::requestOf(const RequestPlan& plan, std::string_view path) const {
    auto request = sendRequestOf(plan, m_context);
    if (!request) {
        return request;
    }
    if (const auto adapted = m_options.adapt ? m_options.adapt(*request, path) : Result<void>(); !adapted) {
        return std::unexpected(adapted.error());
    }
    const bool isListed = m_options.mayChangeBy.contains(path);
    request->mayChange = m_options.mayChange || isListed;
    request->timeout = m_options.timeout;
    const bool isWrite = isListed || (request->mayChange && isPlannedWrite(plan, m_context));
    if (isWrite && request->target.kind == TargetKind::Address && m_options.checkAddress) {
        return m_options.checkAddress(request->target.address).transform([&request] { return std::move(*request); });
    }
    return request;
}

Result<QFuture<Result<SendResult>>> CollectionRun::start(const RequestPlan& plan, std::string_view path) {
    if (plan.awaited.empty()) {
        return requestOf(plan, path).transform([this](SendRequest request) {
            return m_workbench.send(std::move(request));
        });
    }
    auto started = m_background.extract(plan.awaited);
    if (started.empty()) {
        return failure(MessageId::Other, {fmt::format("background request \"{}\" was not sent", plan.awaited)});
    }
    return std::move(started.mapped());
}

void CollectionRun::send(const ChainRun::Send& send) {
    const std::string& path = m_collection.chains()[m_chain].requests[send.index].path;
    const bool isCleanup = send.plan->isCleanup;
    const auto endWithoutResult = [&](const Error& error, bool mayBeSent) {
        const bool isWrite = m_options.mayChangeBy.contains(path) || isPlannedWrite(*send.plan, m_context);
        // A retry that is not sent leaves the outcome of the attempt before it.
        if (mayBeSent || !m_sent) {
            m_writeOutcome = writeOutcomeWithoutResult(isWrite, mayBeSent);
        }
        if (!mayBeSent) {
            m_error = error;
            m_run->notSent(error);
        }
        if (error.id != MessageId::Cancelled) {
            return;
        }
        // Without a cancellation of the run, the workbench has left its cluster.
        if (m_cancelledNs && !isCleanup && !isGraceOver(true)) {
            m_run->skipToCleanup();
        } else {
            m_run->stop();
        }
    };
    auto started = start(*send.plan, path);
    if (!started) {
        endWithoutResult(started.error(), false);
        return;
    }
    QFuture<Result<SendResult>>& sending = *started;
    const auto isInBackground = [&] { return !send.plan->background.empty() && mayHaveBeenSent(sending); };
    while (!sending.isFinished() && !isInBackground() && !isGraceOver(isCleanup)) {
        std::this_thread::sleep_for(kPause);
    }
    if (isInBackground()) {
        m_background[send.plan->background] = sending;
        m_run->answered({}, chainNow());
        return;
    }
    if (!sending.isFinished()) {
        sending.cancel();
    }
    Result<SendResult> result = sending.resultCount() > 0 ? sending.resultAt(0) : failure(MessageId::Cancelled);
    if (!result) {
        endWithoutResult(result.error(), mayHaveBeenSent(sending));
        return;
    }
    m_writeOutcome = writeOutcomeOf(*m_context.registry, *result);
    m_run->answered(chainAnswer(*result, *m_context.registry), chainNow());
    m_sent = std::move(*result);
}

}  // namespace brokerscope
