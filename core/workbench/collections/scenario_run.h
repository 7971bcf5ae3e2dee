#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/brokers/broker_versions.h"
#include "core/workbench/collections/scenario_result.h"

namespace brokerscope {

// Runs scenarios one after another, each in topics and groups of its own, which it removes again. Used in one thread,
// which blocks. The workbench is connected, outlives the run, and must keep its cluster until then.
class ScenarioRun {
public:
    // Errors: ReadOnlyRefused; those of Workbench::brokerVersions(), and that of a broker that does not respond.
    static Result<ScenarioRun> prepare(Workbench& workbench, const SchemaRegistry& registry, const CancelToken& cancel);

    // After a cancellation, or once a broker is unreachable or has refused to delete a topic, nothing is sent and the
    // verdict is NotRun.
    // `afterSetup` gets the name of the scenario's topic, if all that is given has succeeded.
    ScenarioResult run(const Scenario& scenario, const std::function<void(const std::string& topic)>& afterSetup = {});
    const std::string& stopReason() const { return m_stopReason; }  // empty: it has not stopped

private:
    ScenarioRun(Workbench& workbench, ScenarioTarget target, const CancelToken& cancel);
    void checkBrokerSurvived(const ScenarioChain& written, std::span<const CollectedOutcome> outcomes);

    Workbench* m_workbench;
    ScenarioTarget m_target;
    CollectionRunOptions m_options;
    CancelToken m_cancel;
    std::string m_stopReason;
};

}  // namespace brokerscope
