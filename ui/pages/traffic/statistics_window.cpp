#include "ui/pages/traffic/statistics_window.h"

#include "ui/models/base/value_format.h"
#include "ui/pages/parts/exchange_texts.h"
#include "ui/pages/parts/latency_panel.h"
#include "ui/pages/traffic/traffic_model.h"
#include "ui/style/metrics.h"
#include "ui/widgets/first_size.h"
#include "ui/widgets/job_board.h"
#include "ui/widgets/text_table.h"

#include <QHeaderView>
#include <QPushButton>
#include <QShortcut>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>
#include <map>

namespace brokerscope {
namespace {

constexpr QSize kStatisticsSize(940, 660);

StatisticsWindow::Lines linesByApi(const SchemaRegistry& registry,
                                   const std::vector<std::shared_ptr<const Exchange>>& exchanges,
                                   const CancelToken& cancel) {
    StatisticsWindow::Lines lines{{StatisticsWindow::tr("All"), {}}};
    std::map<std::optional<std::int16_t>, std::size_t> places;
    for (const auto& exchange : exchanges) {
        if (cancel.isCancelled()) {
            return {};
        }
        const auto [place, isNew] = places.try_emplace(exchange->apiKey, lines.size());
        if (isNew) {
            lines.emplace_back(exchange->apiKey ? apiText(registry, *exchange) : StatisticsWindow::tr("no API"),
                               ExchangeStatistics());
        }
        lines.front().second.add(*exchange);
        lines[place->second].second.add(*exchange);
    }
    std::ranges::stable_sort(lines, std::greater(), [](const auto& line) { return line.second.count(); });
    for (const auto& line : lines) {
        line.second.latencyMs(0);  // sorts them, on this thread
    }
    return lines;
}

}  // namespace

StatisticsWindow::StatisticsWindow(const SchemaRegistry& registry, const TrafficModel& model, QWidget* parent)
    : QWidget(parent, Qt::Window)
    , m_registry(registry)
    , m_model(model)
    , m_rows(new TextTable({tr("API"), tr("Exchanges"), tr("Errors"), tr("Requests"), tr("Responses"), tr("p50"),
                            tr("p95"), tr("p99"), tr("Max")},
                           1, INT_MAX, this))
    , m_table(m_rows->makeView(tr("Exchanges by API"), this))
    , m_panel(new TitledPanel(tr("By API"), m_table, this))
    , m_latencies(new LatencyPanel(this)) {
    setWindowTitle(tr("Statistics"));
    m_table->horizontalHeader()->setStretchLastSection(false);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setSectionResizeMode(0, QHeaderView::Stretch);
    auto* again = new QPushButton(icon(QStringLiteral("refresh")), tr("Refresh"), this);
    m_panel->addToTitle(again);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Margin, Metrics::Margin, Metrics::Margin);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_panel, 1);
    layout->addWidget(m_latencies, 1);
    connect(again, &QPushButton::clicked, this, &StatisticsWindow::count);
    connect(new QShortcut(QKeySequence::Cancel, this), &QShortcut::activated, this, &QWidget::close);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, [this](const QModelIndex& row) {
        if (row.isValid()) {
            m_latencies->showStatistics(m_lines->at(static_cast<std::size_t>(row.row())).second);
        }
    });
    resize(firstSize(kStatisticsSize, *this));
}

void StatisticsWindow::count() {
    const auto left = static_cast<std::int64_t>(m_model.hiddenCount() + m_model.waitingCount());
    m_panel->setRemark(left == 0 ? tr("shown exchanges")
                                 : tr("shown exchanges; %1 others not counted").arg(grouped(left)));
    tellJob(*this, tr("counting exchanges"), [this] {
        m_counting.cancel();
        tellJob(*this, {});
        m_panel->setRemark(m_lines != nullptr ? tr("cancelled: showing previous results") : tr("cancelled"));
    });
    m_counting.start(
        this,
        [&registry = m_registry, shown = m_model.shown()](const CancelToken& cancel) {
            return std::make_shared<const Lines>(linesByApi(registry, shown, cancel));
        },
        [this](const std::shared_ptr<const Lines>& lines) { showLines(lines); });
}

void StatisticsWindow::showLines(std::shared_ptr<const Lines> lines) {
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
