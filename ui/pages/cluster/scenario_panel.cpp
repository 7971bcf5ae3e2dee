#include "ui/pages/cluster/scenario_panel.h"

#include "core/workbench/workbench.h"
#include "ui/pages/cluster/scenario_details.h"
#include "ui/pages/cluster/scenario_worker.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/message_bar.h"

#include <QCheckBox>
#include <QClipboard>
#include <QFileDialog>
#include <QGuiApplication>
#include <QHeaderView>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QSplitter>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr int kScenarioColumn = 0;
constexpr int kVerdictColumn = 1;
constexpr int kScenarioListWidth = 380;
constexpr int kScenarioDetailsWidth = 860;
constexpr int kScenarioProgressWidth = 200;
constexpr qsizetype kMaxNamedLeftovers = 3;

void showVerdict(QTreeWidgetItem& item, const ScenarioResult* result) {
    constexpr std::array kByVerdict{StatusKind::Ok, StatusKind::Error, StatusKind::Info, StatusKind::Warning};
    if (result == nullptr) {
        item.setText(kVerdictColumn, {});
        item.setIcon(kVerdictColumn, {});
        return;
    }
    const StatusKind kind = kByVerdict[static_cast<std::size_t>(result->verdict)];
    item.setText(kVerdictColumn, QString::fromStdString(std::string(scenarioVerdictLabel(result->verdict))));
    item.setIcon(kVerdictColumn, icon(statusIconName(kind), statusIconRole(kind)));
}

}  // namespace

ScenarioPanel::ScenarioPanel(const Workbench& workbench, const ReadingContext& reading, QWidget* parent)
    : QWidget(parent)
    , m_workbench(workbench)
    , m_registry(reading.registry())
    , m_messages(new MessageBar(this))
    , m_tree(new QTreeWidget(this))
    , m_details(new ScenarioDetails(reading, this))
    , m_progress(new QProgressBar(this))
    , m_summary(new QLabel(this)) {
    auto* columns = new QSplitter(Qt::Horizontal, this);
    columns->addWidget(makeList());
    columns->addWidget(m_details);
    columns->setChildrenCollapsible(false);
    columns->setHandleWidth(Metrics::Spacing);
    columns->setStretchFactor(1, 1);
    keepSizes(*columns, "cluster/scenarios");
    columns->setSizes({kScenarioListWidth, kScenarioDetailsWidth});
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addLayout(makeButtons());
    layout->addWidget(m_messages);
    layout->addWidget(columns, 1);
    m_tree->setCurrentItem(m_items.begin()->second);
    refresh();
}

QWidget* ScenarioPanel::makeList() {
    m_tree->setAccessibleName(tr("Scenarios"));
    m_tree->setHeaderLabels({tr("Scenario"), tr("Verdict")});
    m_tree->setUniformRowHeights(true);
    m_tree->header()->setSectionResizeMode(kScenarioColumn, QHeaderView::ResizeToContents);
    QTreeWidgetItem* area = nullptr;
    for (const Scenario& scenario : allScenarios()) {
        const QString areaName = QString::fromStdString(scenario.area);
        if (area == nullptr || area->text(kScenarioColumn) != areaName) {
            area = new QTreeWidgetItem(m_tree, {areaName});
        }
        m_items[&scenario] = new QTreeWidgetItem(area, {QString::fromStdString(scenario.name)});
        m_items[&scenario]->setToolTip(kScenarioColumn, QString::fromStdString(scenario.rule));
    }
    m_tree->expandAll();
    connect(m_tree, &QTreeWidget::currentItemChanged, this, &ScenarioPanel::showCurrent);
    return m_tree;
}

QLayout* ScenarioPanel::makeButtons() {
    auto* row = new QHBoxLayout();
    const auto addButton = [this, row](const QString& text, const auto& action) {
        auto* button = new QPushButton(text, this);
        connect(button, &QPushButton::clicked, this, action);
        row->addWidget(button);
        return button;
    };
    m_runAll = addButton(tr("Run all…"), [this] { confirm({}); });
    m_runSelected = addButton(tr("Run selected…"),
                              [this] { confirm({m_tree->currentItem()->text(kScenarioColumn).toStdString()}); });
    m_stop = addButton(tr("Stop"), [this] { stop(); });
    m_progress->setFormat(tr("%v of %m"));
    m_progress->setAccessibleName(tr("Finished scenarios"));
    followFontWidth(*m_progress, kScenarioProgressWidth);
    row->addWidget(m_progress);
    row->addWidget(m_summary, 1);
    m_hideSame = new QCheckBox(tr("Hide same"), this);
    connect(m_hideSame, &QCheckBox::toggled, this, &ScenarioPanel::refresh);
    row->addWidget(m_hideSame);
    m_save = addButton(tr("Save as collection…"),
                       [this] { saveCurrent(QFileDialog::getExistingDirectory(this, tr("Save the scenario in"))); });
    m_save->setToolTip(tr("Save the requests of this scenario and a report with the bytes, for a bug report"));
    return row;
}

void ScenarioPanel::confirm(const std::vector<std::string>& names) {
    if (m_workbench.settings().readOnly) {
        m_messages->showMessage(StatusKind::Error, tr("The scenarios create and delete topics and groups."),
                                tr("Not allowed in read-only mode. Nothing was sent."));
        return;
    }
    m_cluster = QString::fromStdString(m_workbench.settings().bootstrap.front().toString());
    m_messages->showMessage(StatusKind::Warning,
                            tr("Create and delete topics and groups named brokerscope-* on %1?").arg(m_cluster),
                            tr("Some requests are invalid on purpose, so the broker may log errors."));
    QPushButton* run = m_messages->addAction(tr("Run"));
    run->setDefault(true);
    run->setFocus(Qt::OtherFocusReason);
    connect(run, &QPushButton::clicked, this, [this, names] { start(selectScenarios(names).value()); });
}

void ScenarioPanel::start(const std::vector<const Scenario*>& scenarios) {
    m_tree->setFocus(Qt::OtherFocusReason);
    m_messages->clear();
    std::erase_if(m_results,
                  [&](const ScenarioResult& result) { return std::ranges::count(scenarios, result.scenario) > 0; });
    m_leftovers.clear();
    m_hasLeftCluster = false;
    m_progress->setRange(0, static_cast<int>(scenarios.size()));
    m_progress->setValue(0);
    m_worker = new ScenarioWorker(m_workbench.settings(), m_registry, scenarios, this);
    connect(m_worker, &ScenarioWorker::concluded, this, &ScenarioPanel::addResult);
    connect(m_worker, &ScenarioWorker::ended, this, &ScenarioPanel::finish);
    m_worker->start();
    refresh();
    showCurrent();
}

void ScenarioPanel::stop() {
    m_messages->clear();
    if (m_worker != nullptr) {
        m_worker->stop();
        m_messages->showMessage(StatusKind::Info, tr("Stopping and cleaning up on %1…").arg(m_cluster));
    }
}

void ScenarioPanel::leaveCluster() {
    stop();
    m_hasLeftCluster = true;
    m_results.clear();
    refresh();
    showCurrent();
}

void ScenarioPanel::addResult(const ScenarioResult& result) {
    for (const std::string& name : result.leftovers) {
        m_leftovers.append(QString::fromStdString(name));
    }
    if (m_hasLeftCluster) {
        return;
    }
    const bool isFirstDifference = result.verdict == ScenarioVerdict::Differs &&
                                   std::ranges::count(m_results, result.verdict, &ScenarioResult::verdict) == 0;
    m_results.push_back(result);
    if (isFirstDifference) {
        m_tree->setCurrentItem(m_items.at(result.scenario));
    }
    m_progress->setValue(m_progress->value() + 1);
    refresh();
    if (result.scenario == currentScenario()) {
        showCurrent();
    }
}

void ScenarioPanel::finish(const QString& problem) {
    std::exchange(m_worker, nullptr)->deleteLater();
    m_messages->clear();
    const QString incomplete = problem.isEmpty() || m_hasLeftCluster ? QString() : tr("Incomplete: %1.").arg(problem);
    if (!m_leftovers.isEmpty()) {
        QString message = tr("Not removed from %1: %2")
                              .arg(m_cluster, m_leftovers.mid(0, kMaxNamedLeftovers).join(QStringLiteral(", ")));
        if (m_leftovers.size() > kMaxNamedLeftovers) {
            message += tr(" and %1 more").arg(m_leftovers.size() - kMaxNamedLeftovers);
        }
        m_messages->showMessage(StatusKind::Warning, message, incomplete);
        connect(m_messages->addAction(tr("Copy names")), &QPushButton::clicked, this,
                [this] { QGuiApplication::clipboard()->setText(m_leftovers.join(u'\n')); });
        if (m_hasLeftCluster) {
            Q_EMIT leftoversFound(message);
        }
    } else if (!incomplete.isEmpty()) {
        m_messages->showMessage(StatusKind::Warning, incomplete);
    }
    refresh();
}

void ScenarioPanel::refresh() {
    for (const auto& [scenario, item] : m_items) {
        const ScenarioResult* result = resultOf(scenario);
        showVerdict(*item, result);
        item->setHidden(m_hideSame->isChecked() && result != nullptr && result->verdict == ScenarioVerdict::Same);
    }
    const bool isRunning = m_worker != nullptr;
    m_runAll->setEnabled(!isRunning);
    m_runSelected->setEnabled(!isRunning);
    m_stop->setEnabled(isRunning);
    m_progress->setVisible(isRunning);
    m_summary->setText(m_results.empty() ? QString() : QString::fromStdString(scenarioSummary(m_results)));
}

void ScenarioPanel::showCurrent() {
    const Scenario* scenario = currentScenario();
    const ScenarioResult* result = resultOf(scenario);
    m_save->setEnabled(result != nullptr && !result->collection.files.empty());
    m_details->showScenario(scenario, result);
}

void ScenarioPanel::saveCurrent(const QString& parentFolder) {
    const ScenarioResult* result = resultOf(currentScenario());
    if (result == nullptr || result->collection.files.empty() || parentFolder.isEmpty()) {
        return;
    }
    if (const auto folder = saveScenario(*result, parentFolder.toStdString(), m_registry)) {
        m_messages->showMessage(StatusKind::Ok, tr("Saved %1").arg(QString::fromStdString(*folder)),
                                tr("Open it as a collection in Compose, or use bscope run."));
    } else {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(folder.error().text()));
    }
}

const Scenario* ScenarioPanel::currentScenario() const {
    const auto found =
        std::ranges::find_if(m_items, [this](const auto& entry) { return entry.second == m_tree->currentItem(); });
    return found != m_items.end() ? found->first : nullptr;
}

const ScenarioResult* ScenarioPanel::resultOf(const Scenario* scenario) const {
    const auto found = std::ranges::find(m_results, scenario, &ScenarioResult::scenario);
    return found != m_results.end() ? &*found : nullptr;
}

}  // namespace brokerscope
