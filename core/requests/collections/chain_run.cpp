#include "core/requests/collections/chain_run.h"

#include "core/base/strings/ascii.h"
#include "core/exchange/document/path_values.h"
#include "core/requests/assertions/asserted_records.h"
#include "core/value/json_writer.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>
#include <span>

namespace brokerscope {
namespace {

constexpr std::int64_t kNsPerMs = 1'000'000;

// The value at a path as JSON: a list where the path has [], nothing where there is no value.
std::optional<std::string> valueAt(const AnsweredRequest& messages, const FilterPath& path) {
    const bool isList = std::any_of(path.steps.begin(), path.steps.end(), [](const PathStep& step) {
        return step.isElement && step.element == PathStep::kAny;
    });
    const NodeRef& message = messages.message(path.scope);
    std::vector<std::string> values;
    visitPathNodes(message, path, [&](const NodeRef& node) {
        values.push_back(toJson(node));
        return !isList;
    });
    if (isList) {
        return message.isValid() ? std::optional(fmt::format("[{}]", fmt::join(values, ","))) : std::nullopt;
    }
    return values.empty() ? std::nullopt : std::optional(std::move(values.front()));
}

// Variables that a request will set, so that those behind it may name them.
void declareVariables(VariableScope& scope, const RequestPlan& plan, const std::string& by) {
    for (const AnswerVariable& variable : plan.variables) {
        scope.set(VariableLayer::Answer, variable.name, {std::nullopt, std::nullopt, by});
    }
}

// Of a skipped request: later ones still need the values that earlier ones have set.
void declareNewVariables(VariableScope& scope, const RequestPlan& plan, const std::string& by) {
    for (const AnswerVariable& variable : plan.variables) {
        if (!scope.isSetByResponse(variable.name)) {
            scope.set(VariableLayer::Answer, variable.name, {std::nullopt, std::nullopt, by});
        }
    }
}

ByteSpan valueSpan(const CollectedRequest& request, std::string_view key) {
    for (const HeaderLine& line : request.content.headers()) {
        if (equalIgnoringCase(line.key, key)) {
            return {BufferId::Main, line.valueAt, line.value.size()};
        }
    }
    return {};
}

// A response that nobody awaits would go unchecked, and its request would look successful.
void checkBackgroundRequests(const CollectedChain& chain, std::vector<RequestPlan>& plans) {
    const auto refuse = [&](std::size_t index, std::string_view key, std::string message) {
        plans[index].remarks.push_back(
            {Severity::Error, MessageId::Other, {std::move(message)}, valueSpan(chain.requests[index], key), {}});
    };
    std::map<std::string, std::size_t> inFlight;
    for (std::size_t i = 0; i < plans.size(); ++i) {
        const RequestPlan& plan = plans[i];
        if (!plan.background.empty() && !inFlight.emplace(plan.background, i).second) {
            refuse(i, "background", fmt::format("\"{}\" is already in flight", plan.background));
        }
        if (plan.awaited.empty()) {
            continue;
        }
        const auto started = inFlight.extract(plan.awaited);
        if (started.empty() || (plan.apiKey && plans[started.mapped()].apiKey != plan.apiKey)) {
            refuse(i, "await",
                   fmt::format("no earlier {} request of this run has \"background: {}\"", plan.apiName, plan.awaited));
        }
    }
    for (const auto& [name, index] : inFlight) {
        refuse(index, "background", fmt::format("no later request of this run has \"await: {}\"", name));
    }
}

}  // namespace

bool isFailure(RequestVerdict::Outcome outcome) {
    return outcome != RequestVerdict::Outcome::Passed;
}

std::vector<RequestPlan> planChain(const CollectedChain& chain, VariableScope scope, const PlanContext& context) {
    std::vector<RequestPlan> plans;
    for (const CollectedRequest& request : chain.requests) {
        plans.push_back(planRequest(request.content, scope, context));
        declareVariables(scope, plans.back(), request.path);
    }
    checkBackgroundRequests(chain, plans);
    return plans;
}

ChainRun::ChainRun(const CollectedChain& chain, VariableScope scope, PlanContext context)
    : m_chain(chain), m_scope(std::move(scope)), m_context(std::move(context)) {
    const auto hasCleanupKey = [](const CollectedRequest& request) { return valueSpan(request, "cleanup").length > 0; };
    if (std::ranges::any_of(chain.requests, hasCleanupKey)) {
        m_outline = planChain(chain, m_scope, m_context);
    }
}

ChainRun::Step ChainRun::next(const ChainTime& now) {
    while (m_verdicts.size() < m_chain.requests.size()) {
        if (m_waitUntilNs && now.steadyNs < *m_waitUntilNs) {
            return Wait{*m_waitUntilNs};
        }
        m_waitUntilNs.reset();
        if (m_plan || plan(now)) {
            m_isAsked = true;
            return Send{m_verdicts.size(), &*m_plan};
        }
    }
    return End{};
}

// False: it cannot be sent, and has its verdict.
bool ChainRun::plan(const ChainTime& now) {
    m_scope.set(VariableLayer::BuiltIn, "nowMs", VariableValue::ofNumber(now.wallMs));
    m_plan = planRequest(request().content, m_scope, m_context);
    m_attempts = 0;
    m_firstSentNs = now.steadyNs;
    if (!m_plan->skipReason.empty()) {
        RequestVerdict skipped;
        skipped.isUnneeded = true;
        skipped.problems.push_back(m_plan->skipReason);
        declareNewVariables(m_scope, *m_plan, request().path);
        conclude(std::move(skipped));
        return false;
    }
    if (!m_plan->hasErrors() && m_plan->pending.empty()) {
        return true;
    }
    RequestVerdict verdict;
    verdict.outcome = RequestVerdict::Outcome::NotSent;
    if (!m_plan->hasErrors() && m_plan->isCleanup) {
        verdict.outcome = RequestVerdict::Outcome::Skipped;
        verdict.isUnneeded = true;
    } else if (!m_plan->hasErrors()) {
        const VariableValue* value = m_scope.find(m_plan->pending);
        verdict.problems.push_back(fmt::format("variable \"{}\" has no value: {} did not set it", m_plan->pending,
                                               value != nullptr ? value->setBy : std::string("nobody")));
    }
    declareVariables(m_scope, *m_plan, request().path);
    conclude(std::move(verdict));
    return false;
}

void ChainRun::addRecords(ChainAnswer& response) const {
    const bool areNeeded = std::ranges::any_of(m_plan->expectations, &Expectation::isAboutRecords) ||
                           (m_plan->retry && m_plan->retry->condition.isAboutRecords());
    if (!areNeeded || !response.messages.response.isValid()) {
        return;
    }
    if (const auto records = assertedRecords(response.messages.response, m_context.limits)) {
        response.messages.records = *records;
    } else {
        response.faults.push_back(
            fmt::format("cannot read the records ({}): {}", records.error().code(), records.error().text()));
    }
}

void ChainRun::answered(const ChainAnswer& received, const ChainTime& now) {
    ChainAnswer answer = received;
    addRecords(answer);
    m_isAsked = false;
    ++m_attempts;
    RequestVerdict verdict;
    if (retries(answer, now, verdict)) {
        return;
    }
    for (const Expectation& expectation : m_plan->expectations) {
        verdict.expectations.push_back(expectation.check(answer.messages, *m_context.registry));
    }
    const bool isMissing =
        answer.missing && std::none_of(m_plan->expectations.begin(), m_plan->expectations.end(),
                                       [](const Expectation& each) { return each.isAboutFailure(); });
    if (isMissing) {
        verdict.problems.push_back(*answer.missing);
    }
    const auto add = [&verdict](const std::vector<std::string>& sentences) {
        verdict.problems.insert(verdict.problems.end(), sentences.begin(), sentences.end());
    };
    add(answer.faults);
    // An error of the whole request explains why a value is missing.
    if (m_plan->expectations.empty() ||
        std::ranges::count(verdict.expectations, std::string_view(kNoSuchValue), &ConditionResult::sentence) > 0) {
        add(answer.errors);
    }
    placeRemarks(answer.remarks, verdict);
    setVariables(answer.messages, verdict);
    const bool holds = std::all_of(verdict.expectations.begin(), verdict.expectations.end(),
                                   [](const ConditionResult& result) { return result.ok; });
    verdict.outcome = isMissing                           ? RequestVerdict::Outcome::NoAnswer
                      : holds && verdict.problems.empty() ? RequestVerdict::Outcome::Passed
                                                          : RequestVerdict::Outcome::Failed;
    conclude(std::move(verdict));
}

bool ChainRun::retries(const ChainAnswer& answer, const ChainTime& now, RequestVerdict& verdict) {
    // A condition on an answer says nothing where there is none.
    if (!m_plan->retry || (answer.missing && !m_plan->retry->condition.isAboutFailure())) {
        return false;
    }
    const RetryRule& rule = *m_plan->retry;
    const ConditionResult result = rule.condition.check(answer.messages, *m_context.registry);
    if (result.ok == rule.isUntil) {
        return false;
    }
    const std::int64_t nextNs = now.steadyNs + rule.everyMs * kNsPerMs;
    if (nextNs < m_firstSentNs + rule.forMs * kNsPerMs) {
        m_waitUntilNs = nextNs;
        return true;
    }
    verdict.problems.push_back(fmt::format("after {} ms and {} attempts, still {}{} (actual: {})", rule.forMs,
                                           m_attempts, rule.isUntil ? "not " : "", result.condition(), result.masked));
    return false;
}

void ChainRun::setVariables(const AnsweredRequest& messages, RequestVerdict& verdict) {
    declareVariables(m_scope, *m_plan, request().path);
    if (const VariableValue* runId = m_scope.find("runId")) {
        verdict.handedOn.emplace_back("runId", *runId);
    }
    for (const AnswerVariable& variable : m_plan->variables) {
        if (auto value = valueAt(messages, variable.path)) {
            verdict.handedOn.emplace_back(variable.name, VariableValue{value, std::nullopt, request().path});
            m_scope.set(VariableLayer::Answer, variable.name, {std::move(value)});
        } else if (messages.response.isValid() || variable.path.scope != PathScope::Response) {
            verdict.problems.push_back(
                fmt::format("variable \"{}\" is not set: {} not found", variable.name, variable.path.toString()));
        }
    }
}

void ChainRun::notSent(const Error& error) {
    RequestVerdict verdict;
    verdict.outcome = RequestVerdict::Outcome::NotSent;
    if (error.path.empty()) {
        verdict.problems.push_back(error.text());
    } else {
        placeRemarks({{Severity::Error, error.id, error.arguments, {}, error.path}}, verdict);
    }
    declareVariables(m_scope, *m_plan, request().path);
    conclude(std::move(verdict));
}

void ChainRun::stop() {
    m_outline.clear();
    concludeStopped();
    skipOthers();
}

void ChainRun::skipToCleanup() {
    m_isCleaningUp = true;
    if (!m_plan || !m_plan->isCleanup) {
        concludeStopped();
        skipOthers();
    }
}

bool ChainRun::needsCleanup() const {
    const bool hasBegun = m_plan || !m_verdicts.empty();
    const auto remaining = std::span(m_outline).subspan(std::min(m_verdicts.size(), m_outline.size()));
    return hasBegun && std::ranges::any_of(remaining, &RequestPlan::isCleanup);
}

void ChainRun::concludeStopped() {
    if (m_plan && (m_isAsked || m_attempts > 0)) {
        RequestVerdict verdict;
        verdict.outcome = m_isAsked ? RequestVerdict::Outcome::NoAnswer : RequestVerdict::Outcome::Failed;
        verdict.problems.push_back(m_isAsked ? "stopped before the response arrived: the request may have been sent"
                                             : fmt::format("stopped before the next retry (attempts: {})", m_attempts));
        m_attempts += m_isAsked ? 1 : 0;
        declareVariables(m_scope, *m_plan, request().path);
        conclude(std::move(verdict));
    }
}

void ChainRun::skipOthers() {
    m_isCleaningUp = true;
    while (m_verdicts.size() < m_chain.requests.size()) {
        if (!m_outline.empty()) {
            const RequestPlan& skipped = m_outline[m_verdicts.size()];
            if (skipped.isCleanup) {
                break;
            }
            declareNewVariables(m_scope, skipped, request().path);
        }
        m_verdicts.emplace_back();
    }
    m_plan.reset();
    m_waitUntilNs.reset();
}

void ChainRun::placeRemarks(std::vector<Diagnostic> remarks, RequestVerdict& verdict) const {
    if (remarks.empty()) {
        return;
    }
    const RequestFile& file = request().content;
    const auto json = CommentedJson::parse(std::string(file.body()), m_context.limits);
    for (Diagnostic& remark : remarks) {
        remark.span = json ? placeInBody(file, *json, remark.path)
                           : ByteSpan{BufferId::Main, file.bodyBegin(), file.body().size()};
        verdict.remarks.push_back(remarkOn(request().file, request().content.text(), std::move(remark)));
    }
}

void ChainRun::conclude(RequestVerdict verdict) {
    verdict.attempts = m_attempts;
    verdict.name = m_plan->name;
    verdict.apiKey = m_plan->apiKey;
    std::vector<FileRemark> placed;
    for (const Diagnostic& remark : m_plan->remarks) {
        placed.push_back(remarkOn(request().file, request().content.text(), remark));
    }
    verdict.remarks.insert(verdict.remarks.begin(), placed.begin(), placed.end());
    const bool ends = isFailure(verdict.outcome) && !verdict.isUnneeded && m_plan->stopsOnFailure;
    m_verdicts.push_back(std::move(verdict));
    m_plan.reset();
    m_isAsked = false;
    if (ends || m_isCleaningUp) {
        skipOthers();
    }
}

}  // namespace brokerscope
