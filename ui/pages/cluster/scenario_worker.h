#pragma once

#include "core/base/cancel_token.h"
#include "core/workbench/collections/scenario_result.h"

#include <QThread>

namespace brokerscope {

// Runs scenarios over connections of its own. Their deliberate errors thus stay out of the window's history and
// findings, and the cleanup reaches the right cluster even if the window has left it. The registry must outlive it.
class ScenarioWorker : public QThread {
    Q_OBJECT

public:
    ScenarioWorker(ClusterSettings settings, const SchemaRegistry& registry, std::vector<const Scenario*> scenarios,
                   QObject* parent);
    ~ScenarioWorker() override;  // stops, and waits for the cleanup

    void stop() { m_cancel.cancel(); }

Q_SIGNALS:
    void concluded(const brokerscope::ScenarioResult& result);
    void ended(const QString& problem);  // empty: every scenario has had its turn

protected:
    void run() override;

private:
    ClusterSettings m_settings;
    const SchemaRegistry& m_registry;
    std::vector<const Scenario*> m_scenarios;
    CancelToken m_cancel;
};

}  // namespace brokerscope
