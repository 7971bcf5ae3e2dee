#include "ui/pages/cluster/scenario_worker.h"

#include "core/workbench/await_result.h"
#include "core/workbench/collections/scenario_run.h"
#include "core/workbench/workbench.h"

namespace brokerscope {

ScenarioWorker::ScenarioWorker(ClusterSettings settings, const SchemaRegistry& registry,
                               std::vector<const Scenario*> scenarios, QObject* parent)
    : QThread(parent), m_settings(std::move(settings)), m_registry(registry), m_scenarios(std::move(scenarios)) {}

ScenarioWorker::~ScenarioWorker() {
    stop();
    wait();
}

void ScenarioWorker::run() {
    Workbench workbench;
    auto running = awaitResult(workbench.connectToCluster(m_settings), m_cancel).and_then([&](const ClusterView&) {
        return ScenarioRun::prepare(workbench, m_registry, m_cancel);
    });
    if (!running) {
        Q_EMIT ended(QString::fromStdString(running.error().text()));
        return;
    }
    for (const Scenario* scenario : m_scenarios) {
        Q_EMIT concluded(running->run(*scenario));
    }
    Q_EMIT ended(QString::fromStdString(running->stopReason()));
}

}  // namespace brokerscope
