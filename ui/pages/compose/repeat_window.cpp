#include "ui/pages/compose/repeat_window.h"

#include "core/workbench/client/write_outcome.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/exchanges/latency_panel.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/widgets/message_bar.h"

namespace brokerscope {
namespace {

constexpr QSize kRepeatSize(940, 460);
constexpr int kMostRepeats = 1'000'000;
constexpr int kUsualRepeats = 100;
constexpr int kMostInFlight = 1000;
constexpr int kRepeatShownMs = 100;
constexpr double kNsASecond = 1e9;

}  // namespace

RepeatWindow::RepeatWindow(Workbench& workbench, const ReadingContext& context, QWidget* parent)
    : SeriesWindow(workbench, context, parent)
    , m_times(new WholeNumberBox(1, kMostRepeats, this))
    , m_atOnce(new WholeNumberBox(1, kMostInFlight, this))
    , m_latencies(new LatencyPanel(this)) {
    setWindowTitle(tr("Repeat"));
    m_times->setValue(kUsualRepeats);
    m_atOnce->setValue(1);
    m_atOnce->setToolTip(
        tr("A broker processes the requests of a connection in order, so each waits for the previous ones"));
    addControl(tr("Count"), m_times);
    addControl(tr("In flight"), m_atOnce);
    setContent(m_latencies);
    m_showing.setSingleShot(true);
    m_showing.callOnTimeout(this, &RepeatWindow::showResults);
    resize(firstSize(kRepeatSize, *this));
}

std::size_t RepeatWindow::count() const {
    return static_cast<std::size_t>(m_times->value().value_or(1));
}

std::size_t RepeatWindow::inFlight() const {
    return static_cast<std::size_t>(m_atOnce->value().value_or(1));
}

SendRequest RepeatWindow::request(std::size_t number) const {
    SendRequest made = requestAt(wanted().request.version);
    made.isRepeat = number > 0;
    made.usesCachedTopicIds = made.isRepeat && made.target.kind != TargetKind::Address;
    return made;
}

void RepeatWindow::clearResults() {
    m_statistics = {};
    m_firstNs = m_lastNs = 0;
    showResults();
}

void RepeatWindow::take(const SendResult& result) {
    const Exchange& exchange = *result.exchange;
    if (m_statistics.count() == 0) {
        m_firstNs = exchange.times.sentNs;
    }
    if (m_statistics.errors() == 0 && hasProblem(exchange)) {
        const QString write = QString::fromUtf8(writeOutcomeText(writeOutcomeOf(context().registry(), result)));
        messages().showMessage(StatusKind::Warning, summaryText(context().registry(), exchange),
                               tr("%1 This is the first problem. All exchanges are in Traffic.").arg(write).trimmed());
    }
    m_lastNs = std::max(m_lastNs, exchange.times.lastByteNs);
    m_statistics.add(exchange);
    if (!m_showing.isActive()) {
        m_showing.start(kRepeatShownMs);
    }
}

void RepeatWindow::showResults() {
    QStringList facts{countText(m_statistics.count(), tr("exchange"), tr("exchanges")),
                      countText(m_statistics.errors(), tr("error"), tr("errors"))};
    if (m_lastNs > m_firstNs) {
        const double seconds = static_cast<double>(m_lastNs - m_firstNs) / kNsASecond;
        facts.append(tr("%1/s").arg(grouped(qRound64(static_cast<double>(m_statistics.count()) / seconds))));
    }
    setProgress(facts.join(QStringLiteral(" · ")));
    m_latencies->showStatistics(m_statistics);
}

}  // namespace brokerscope
