#include "ui/pages/traffic/statistics_panel.h"
#include "ui/pages/traffic/traffic_chart.h"
#include "ui/widgets/elided_label.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/exchanges/latency_panel.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/tables/text_table.h"

#include <QPushButton>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>
#include <map>

namespace brokerscope {
namespace {

StatisticsPanel::Lines linesByGroup(const SchemaRegistry& registry, TrafficGrouping grouping,
                                    const std::vector<std::shared_ptr<const Exchange>>& exchanges,
                                    const CancelToken& cancel) {
    StatisticsPanel::Lines lines{{StatisticsPanel::tr("All"), {}}};
    TrafficGroups groups(registry, grouping);
    for (const auto& exchange : exchanges) {
        if (cancel.isCancelled()) {
            return {};
        }
        // A long poll has a latency only among its own kind.
        lines.front().second.addShare(*exchange, 1, !isLongPoll(*exchange));
        for (const auto& [group, share] : groups.groupsOf(*exchange)) {
            if (group + 1 == lines.size()) {
                lines.emplace_back(groups.name(group), ExchangeStatistics());
            }
            lines[group + 1].second.addShare(*exchange, share,
                                             grouping == TrafficGrouping::Api || !isLongPoll(*exchange));
        }
    }
    std::ranges::stable_sort(lines, std::greater(), [](const auto& line) { return line.second.count(); });
    for (const auto& line : lines) {
        line.second.latencyMs(0);  // sorts them, on this thread
    }
    return lines;
}

}  // namespace

StatisticsPanel::StatisticsPanel(const SchemaRegistry& registry, const TrafficModel& model, QWidget* parent)
    : QWidget(parent)
    , m_registry(registry)
    , m_model(model)
    , m_rows(new TextTable({{"name", tr("Name")},
                            {"exchanges", tr("Exchanges")},
                            {"errors", tr("Errors")},
                            {"requests", tr("Requests")},
                            {"responses", tr("Responses")},
                            {"p50", tr("p50")},
                            {"p95", tr("p95")},
                            {"p99", tr("p99")},
                            {"max", tr("Max")}},
                           1, INT_MAX, this))
    , m_table(m_rows->makeView("statistics", tr("Statistics"), this))
    , m_controls(new QWidget(this))
    , m_grouping(makeGroupingBox(this))
    , m_scope(new ElidedLabel({}, ElidedLabel::Rank::Muted, this))
    , m_latencies(new LatencyPanel(this)) {
    auto* again = new QPushButton(icon(QStringLiteral("refresh")), tr("Refresh"), this);
    auto* controls = new QHBoxLayout(m_controls);
    controls->setContentsMargins(0, 0, 0, 0);
    controls->addWidget(m_grouping);
    controls->addWidget(m_scope, 1);
    controls->addWidget(again);
    auto* layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_table, 3);
    layout->addWidget(m_latencies, 2);
    connect(again, &QPushButton::clicked, this, &StatisticsPanel::count);
    connect(m_grouping, &QComboBox::currentIndexChanged, this, [this] {
        if (isVisible()) {
            count();
        }
    });
    connect(&model, &TrafficModel::modelReset, this, [this] { m_isRefiltering = true; });
    connect(&model, &TrafficModel::lookedOn, this, [this] {
        if (isVisible() && m_model.waitingCount() == 0 && std::exchange(m_isRefiltering, false)) {
            count();
        }
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& row) {
        if (row.isValid()) {
            m_latencies->showStatistics(m_lines->at(static_cast<std::size_t>(row.row())).second);
        }
    });
}

void StatisticsPanel::count() {
    m_isRefiltering = m_model.waitingCount() > 0;
    const auto left = static_cast<std::int64_t>(m_model.hiddenCount() + m_model.waitingCount());
    m_scope->setText(
        (left == 0 ? tr("shown exchanges") : tr("shown exchanges; %1 others not counted").arg(grouped(left))) +
        tr(" · latencies leave out long polls, except in the rows of their APIs"));
    tellJob(*this, tr("counting exchanges"), [this] {
        m_counting.cancel();
        tellJob(*this, {});
        m_scope->setText(m_lines != nullptr ? tr("cancelled: showing previous results") : tr("cancelled"));
    });
    m_counting.start(
        this,
        [&registry = m_registry, shown = m_model.shown(),
         grouping = static_cast<TrafficGrouping>(m_grouping->currentIndex())](const CancelToken& cancel) {
            return std::make_shared<const Lines>(linesByGroup(registry, grouping, shown, cancel));
        },
        [this](const std::shared_ptr<const Lines>& lines) { showLines(lines); });
}

void StatisticsPanel::showLines(std::shared_ptr<const Lines> lines) {
    tellJob(*this, {});
    m_rows->setRowCount(0);
    m_lines = std::move(lines);
    for (const auto& [name, sum] : *m_lines) {
        QStringList texts{name, grouped(static_cast<std::int64_t>(sum.count())),
                          grouped(static_cast<std::int64_t>(sum.errors())), bytesCountText(sum.requestBytes()),
                          bytesCountText(sum.responseBytes())};
        for (const int percent : {50, 95, 99, 100}) {
            texts.append(latencyText(sum.latencyMs(percent).value_or(-1)));
        }
        m_rows->addTexts(texts);
    }
    m_table->selectRow(0);
}

}  // namespace brokerscope
