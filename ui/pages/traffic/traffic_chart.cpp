#include "ui/pages/traffic/traffic_chart.h"

#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/segmented_control.h"
#include <QBoxLayout>
#include <QDateTime>

namespace brokerscope {
namespace {

constexpr int kTrafficPlotHeight = 84;
constexpr qint64 kMinChartPauseMs = 500;
constexpr qint64 kChartPauseFactor = 10;

}  // namespace

QComboBox* makeGroupingBox(QWidget* parent) {
    auto* box = new QComboBox(parent);
    box->addItems({TrafficChart::tr("by API"), TrafficChart::tr("by client"), TrafficChart::tr("by broker"),
                   TrafficChart::tr("by topic")});
    box->setAccessibleName(TrafficChart::tr("Grouping"));
    return box;
}

TrafficChart::TrafficChart(const SchemaRegistry& registry, TrafficModel& model, QWidget* parent)
    : QFrame(parent)
    , m_registry(registry)
    , m_model(model)
    , m_plot(new TimeChart(this))
    , m_measure(new SegmentedControl({tr("Requests"), tr("Bytes"), tr("Latency")}, this))
    , m_grouping(makeGroupingBox(this))
    , m_legend(new Legend(this))
    , m_range(new QPushButton(this)) {
    setFrameShape(QFrame::StyledPanel);
    setBackgroundRole(QPalette::Base);
    setAutoFillBackground(true);
    followFont(*m_plot, [this] { m_plot->setFixedHeight(scaledToFont(kTrafficPlotHeight)); });
    m_plot->setAccessibleName(tr("Traffic over time"));
    m_plot->setToolTip(tr("Drag to select a time range"));
    m_measure->setAccessibleName(tr("Measure"));
    m_measure->setToolTip(tr("Latency is the highest of each period, without the wait of long polls"));
    m_range->setToolTip(tr("Clear the time range"));
    auto* title = new QHBoxLayout;
    title->setSpacing(Metrics::Spacing);
    title->addWidget(m_measure);
    title->addWidget(m_grouping);
    title->addWidget(m_legend, 1);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Spacing, Metrics::Spacing / 2, 1, 1);
    layout->setSpacing(0);
    layout->addLayout(title);
    layout->addWidget(m_plot);

    m_pause.setSingleShot(true);
    m_pause.callOnTimeout(this, &TrafficChart::countIfDue);
    connect(m_measure, &SegmentedControl::currentIndexChanged, this, &TrafficChart::restart);
    connect(m_grouping, &QComboBox::currentIndexChanged, this, &TrafficChart::restart);
    connect(m_plot, &TimeChart::rangeSelected, &model, &TrafficModel::setTimeRange);
    connect(m_range, &QPushButton::clicked, &model, [&model] { model.setTimeRange({}); });
    connect(&model, &TrafficModel::modelReset, this, [this] {
        m_isRefiltering = true;
        showRange();
        restart();
    });
    connect(&model, &TrafficModel::foldingChanged, this, &TrafficChart::restart);
    connect(&model, &TrafficModel::matchesAdded, this, [this] { m_isStale = true; });
    connect(&model, &TrafficModel::lookedOn, this, &TrafficChart::countIfDue);
    showRange();
}

void TrafficChart::showEvent(QShowEvent* event) {
    QFrame::showEvent(event);
    countIfDue();
}

void TrafficChart::restart() {
    m_counting.cancel();
    m_isStale = true;
    m_pause.start(0);
}

void TrafficChart::countIfDue() {
    m_isRefiltering = m_isRefiltering && m_model.waitingCount() > 0;
    if (!m_isStale || m_isRefiltering || !isVisible() || m_counting.isRunning() || m_pause.isActive()) {
        return;
    }
    m_isStale = false;
    QElapsedTimer clock;
    clock.start();
    const auto count = [&registry = m_registry, matching = m_model.matching(), measure = m_measure->currentIndex(),
                        grouping = m_grouping->currentIndex()](const CancelToken& cancel) {
        return trafficSeries(registry, matching(), static_cast<TrafficMeasure>(measure),
                             static_cast<TrafficGrouping>(grouping), cancel);
    };
    m_counting.start(this, count, [this, clock](const TrafficSeries& series) {
        m_plot->setData(series.data);
        m_legend->setEntries(series.legend);
        m_pause.start(std::chrono::milliseconds(std::max(kMinChartPauseMs, kChartPauseFactor * clock.elapsed())));
    });
}

void TrafficChart::showRange() {
    const TimeChart::Range range = m_model.timeRange();
    const auto timeText = [](qint64 ms) {
        const QTime time = QDateTime::fromMSecsSinceEpoch(ms).time();
        return time.toString(time.msec() == 0 ? Qt::ISODate : Qt::ISODateWithMs);
    };
    m_plot->setRange(range);
    m_range->setText(range ? tr("%1 to %2  ×").arg(timeText(range->first), timeText(range->second)) : tr("Any time"));
    m_range->setVisible(range.has_value());
}

}  // namespace brokerscope
