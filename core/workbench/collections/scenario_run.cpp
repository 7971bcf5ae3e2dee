#include "core/workbench/collections/scenario_run.h"

#include "core/requests/files/variable_text.h"
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/await_result.h"
#include "core/workbench/client/write_outcome.h"
#include "core/workbench/workbench.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::string_view kRunStopped = "the run was stopped";
// Kafka itself holds a JoinGroup or a long poll for seconds, which must not look like a difference.
constexpr std::chrono::milliseconds kMinScenarioTimeout{12'000};

using AllBrokerVersions = std::vector<std::shared_ptr<const BrokerVersions>>;

// During a rolling upgrade the brokers differ, and a request may go to any of them.
VersionRange commonVersions(const AllBrokerVersions& brokers, int apiKey, const PlanContext& context) {
    VersionRange common = VersionRange::all();
    for (const auto& broker : brokers) {
        const ApiUsability api = apiUsability(*context.registry, *broker, apiKey, context.choice);
        common = common.intersect({api.usable.min, api.highest});
    }
    return common;
}

// Empty unless the cluster would refuse to delete the topics of all further scenarios too.
std::string refusedDeletion(std::span<const CollectedOutcome> outcomes, const SchemaRegistry& registry) {
    constexpr std::array<std::string_view, 4> kLastingRefusals{"TOPIC_DELETION_DISABLED", "TOPIC_AUTHORIZATION_FAILED",
                                                               "CLUSTER_AUTHORIZATION_FAILED", "POLICY_VIOLATION"};
    for (const CollectedOutcome& outcome : outcomes) {
        if (!outcome.sent || outcome.sent->exchange->apiKey != api_key::kDeleteTopics) {
            continue;
        }
        for (const ErrorFinding& finding : outcome.sent->exchange->errors.findings) {
            const ErrorCodeInfo* error = registry.errorCode(finding.code);
            if (error != nullptr && std::ranges::count(kLastingRefusals, error->name) > 0) {
                return fmt::format("topics cannot be deleted ({}), so no more are created", error->name);
            }
        }
    }
    return {};
}

std::vector<std::string> leftoversOf(const ScenarioChain& written, std::span<const CollectedOutcome> outcomes,
                                     const VariableScope& variables) {
    std::set<std::string> existing;
    for (const CollectedOutcome& outcome : outcomes) {
        const ScenarioStep& step = written.steps[outcome.request];
        const bool hasPassed = !isFailure(outcome.verdict.outcome);
        const bool wasRefused = !hasPassed && outcome.sent && !outcome.sent->exchange->errors.isEmpty() &&
                                outcome.writeOutcome != WriteOutcome::Unknown;
        if (!step.creates.empty() && outcome.verdict.attempts > 0 && !wasRefused) {
            existing.insert(step.creates);
        }
        if (hasPassed) {
            existing.erase(step.removes);
        }
    }
    std::vector<std::string> names;
    names.reserve(existing.size());
    for (const std::string& name : existing) {
        names.push_back(expandText(name, lookUpIn(variables)).value().text);
    }
    return names;
}

}  // namespace

Result<ScenarioRun> ScenarioRun::prepare(Workbench& workbench, const SchemaRegistry& registry,
                                         const CancelToken& cancel) {
    if (workbench.settings().readOnly) {
        return failure(MessageId::ReadOnlyRefused, {"A scenario"});
    }
    const auto brokers = awaitResult(workbench.brokerVersions(), cancel);
    if (!brokers) {
        return std::unexpected(brokers.error());
    }
    for (const auto& broker : *brokers) {
        if (broker->failure) {
            return std::unexpected(*broker->failure);
        }
    }
    const auto servesProduce = [](const auto& broker) { return broker->api(api_key::kProduce) != nullptr; };
    if (brokers->empty() || !std::ranges::all_of(*brokers, servesProduce)) {
        return failure(MessageId::NothingToCheck, {"the scenarios need brokers that advertise Produce"});
    }
    ScenarioTarget target;
    target.context = collectionContext(registry, workbench.settings());
    target.versions = [all = *brokers, context = target.context](int apiKey) {
        return commonVersions(all, apiKey, context);
    };
    target.featureLevel = [broker = brokers->front()](std::string_view name) {
        const BrokerFeature* feature = broker->feature(name);
        return feature != nullptr ? feature->finalized.value_or(0) : 0;
    };
    return ScenarioRun(workbench, std::move(target), cancel);
}

ScenarioRun::ScenarioRun(Workbench& workbench, ScenarioTarget target, const CancelToken& cancel)
    : m_workbench(&workbench), m_target(std::move(target)), m_cancel(cancel) {
    addBuiltInVariables(m_options.variables);
    m_options.mayChange = true;
    m_options.timeout = std::max(workbench.settings().timeout, kMinScenarioTimeout);
    m_options.isCancelled = [cancel] { return cancel.isCancelled(); };
    m_options.mayCleanUp = [] { return true; };
}

ScenarioResult ScenarioRun::run(const Scenario& scenario,
                                const std::function<void(const std::string& topic)>& afterSetup) {
    const auto written = scenarioChain(scenario, m_target);
    if (!written) {
        return {.scenario = &scenario,
                .verdict = ScenarioVerdict::Unsupported,
                .expected = scenario.rule,
                .actual = written.error()};
    }
    if (!m_stopReason.empty()) {
        return {.scenario = &scenario,
                .verdict = ScenarioVerdict::NotRun,
                .expected = scenario.rule,
                .actual = m_stopReason};
    }
    const Collection collection = Collection::ofChain(written->chain);
    CollectionRun running(*m_workbench, collection, m_target.context, m_options);
    std::vector<CollectedOutcome> outcomes;
    while (auto outcome = running.next()) {
        outcomes.push_back(std::move(*outcome));
        if (afterSetup &&
            std::ssize(outcomes) ==
                std::ranges::count(written->steps, ScenarioStep::Role::Setup, &ScenarioStep::role) &&
            outcomes.back().verdict.outcome == RequestVerdict::Outcome::Passed) {
            afterSetup(expandText(ownNameOf(scenario), lookUpIn(m_options.variables)).value().text);
        }
    }
    ScenarioResult result = judgeScenario(scenario, *written, outcomes, *m_target.context.registry);
    result.leftovers = leftoversOf(*written, outcomes, m_options.variables);
    checkBrokerSurvived(*written, outcomes);
    if (m_cancel.isCancelled()) {
        m_stopReason = kRunStopped;
    }
    if (!m_stopReason.empty() && result.verdict != ScenarioVerdict::Same) {
        result.verdict = ScenarioVerdict::NotRun;
        result.expected = scenario.rule;
        result.actual = m_stopReason;
    }
    if (m_stopReason.empty() && !result.leftovers.empty()) {
        m_stopReason = refusedDeletion(outcomes, *m_target.context.registry);
    }
    return result;
}

// Closing a connection is a way to refuse a request, so only a new connection shows whether the broker is gone.
void ScenarioRun::checkBrokerSurvived(const ScenarioChain& written, std::span<const CollectedOutcome> outcomes) {
    const auto lost = std::ranges::find_if(outcomes, [](const CollectedOutcome& outcome) {
        return outcome.error || outcome.verdict.outcome == RequestVerdict::Outcome::NoAnswer;
    });
    if (lost == outcomes.end()) {
        return;
    }
    SendRequest probe;
    probe.apiKey = api_key::kApiVersions;
    probe.isInternal = true;
    probe.hasOwnConnection = true;
    if (lost->sent) {
        probe.target.kind = TargetKind::Address;
        probe.target.address = lost->sent->broker.endpoint;
    }
    const auto response = awaitResult(m_workbench->send(std::move(probe)), m_cancel);
    if (!response || response->exchange->failure) {
        m_stopReason = fmt::format("the broker stopped responding at {} ({}): {}", written.steps[lost->request].request,
                                   lost->verdict.name,
                                   response ? response->exchange->failure->error.text() : response.error().text());
    }
}

}  // namespace brokerscope
