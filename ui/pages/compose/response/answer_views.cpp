#include "ui/pages/compose/response/answer_views.h"

#include "ui/inspector/element_table_pane.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/compose/response/response_selections.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/style/icons.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/tables/text_table.h"

#include <QPushButton>
#include <QScrollBar>
#include <QStackedWidget>
#include <QTableView>
#include <QTreeView>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kTimedAnswers = 100;
constexpr int kFirstTimeColumn = 3;
constexpr int kEndOfTimeColumns = 10;

}  // namespace

AnswerViews::AnswerViews(const SchemaRegistry& registry, Inspector& inspector)
    : QObject(&inspector)
    , m_registry(registry)
    , m_inspector(inspector)
    , m_table(new ElementTablePane(registry, inspector))
    , m_diff(new QStackedWidget)
    , m_times(new TextTable({{"time", tr("Time")},
                             {"request", tr("Request")},
                             {"broker", tr("Broker")},
                             {"connect", tr("Connect")},
                             {"queue", tr("Queue")},
                             {"send", tr("Send")},
                             {"wait", tr("Wait")},
                             {"receive", tr("Receive")},
                             {"latency", tr("Latency")},
                             {"throttle", tr("Throttle")},
                             {"outcome", tr("Outcome")}},
                            kFirstTimeColumn, kEndOfTimeColumns, this))
    , m_tableView(inspector.addView(tr("Table"), m_table, Inspector::View::Json))
    , m_diffView(inspector.addView(tr("Diff"), m_diff))
    , m_timingView(inspector.addView(
          tr("Timing"), m_times->makeView("timing-of-recent-requests", tr("Timing of recent requests"), nullptr)))
    , m_baseline(new QComboBox(m_diff)) {
    m_baseline->hide();
    m_baseline->setAccessibleName(tr("Compare with"));
    m_baseline->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    connect(m_baseline, &QComboBox::activated, this, &AnswerViews::compare);
    m_diff->addWidget(
        new EmptyPage({}, {}, tr("Send the request again, here or in another tab, to compare the responses."), {}));
    connect(&inspector, &Inspector::shownChanged, this, &AnswerViews::follow);
    new ResponseSelections(inspector);
}

void AnswerViews::addTimes(const Exchange& exchange, const QString& request) {
    if (std::ranges::find(m_timed, exchange.times) != m_timed.end()) {
        return;
    }
    const ExchangeTiming timing = timingOf(exchange.times);
    m_times->addTexts({wallTimeText(exchange), request, brokerText(exchange), millisText(timing.connectMs),
                       millisText(timing.queuedMs), millisText(timing.sendMs), millisText(timing.waitMs),
                       millisText(timing.receiveMs), millisText(timing.totalMs),
                       millisText(exchange.throttleMs.value_or(-1)), outcomeText(m_registry, exchange)});
    m_times->insertRow(0, m_times->takeRow(m_times->rowCount() - 1));
    m_times->setRowCount(std::min(m_times->rowCount(), kTimedAnswers));
    m_timed.push_front(exchange.times);
    m_timed.resize(static_cast<std::size_t>(m_times->rowCount()));
    if (m_timed.size() == 1) {
        m_inspector.keepWithoutMessage(m_timingView);
    }
}

void AnswerViews::take(const Exchange& exchange, std::shared_ptr<OpenDocument> answer, const ClusterLabel& cluster) {
    const QString request =
        QStringLiteral("%1 v%2").arg(apiText(m_registry, exchange)).arg(exchange.apiVersion.value_or(-1));
    addTimes(exchange, request);
    if (answer == nullptr && m_inspector.view() == m_timingView) {
        m_inspector.setView(Inspector::View::TreeAndHex);  // which says why there is none
    }
    if (answer != nullptr) {
        m_latest = {tr("%1 at %2").arg(request, wallTimeText(exchange)), std::move(answer), cluster};
    }
}

void AnswerViews::follow() {
    for (const auto& document : {m_before.document, m_after.document, m_latest.document}) {
        if (document != nullptr) {
            document->showSecrets(m_inspector.showsSecrets());
        }
    }
    if (m_inspector.view() == m_tableView) {
        m_table->refresh();
    } else if (m_inspector.view() == m_diffView && m_inspector.document() != nullptr) {
        compare();
    }
}

void AnswerViews::compare() {
    if (m_baselines.isEmpty()) {
        m_diff->setCurrentIndex(0);
        return;
    }
    if (m_comparison == nullptr) {
        auto* bytes = new QPushButton(icon(QStringLiteral("compare")), tr("Compare bytes"));
        connect(bytes, &QPushButton::clicked, this, [this] { Q_EMIT bytesWanted(m_before, m_after); });
        m_comparison = new ComparisonView;
        m_comparison->hideBytes(bytes);
        connect(m_comparison, &ComparisonView::bytesSelected, this, [this](const ByteSpan& span) {
            if (m_inspector.document() != nullptr) {
                m_inspector.link()->select({span, std::nullopt}, this);
            }
        });
        connect(m_comparison, &ComparisonView::compared, this, [this] {
            m_comparison->tree().doItemsLayout();
            if (m_comparison->tree().verticalScrollBar()->maximum() > 0) {
                Q_EMIT comparisonOverflowed();
            }
        });
        auto* page = new QWidget;
        auto* layout = new QVBoxLayout(page);
        layout->setContentsMargins(0, 0, 0, 0);
        layout->setSpacing(0);
        layout->addWidget(m_baseline);
        layout->addWidget(m_comparison, 1);
        m_baseline->show();
        m_diff->addWidget(page);
        m_diff->setFocusProxy(m_comparison);
    }
    m_diff->setCurrentIndex(1);
    const Baseline& baseline = m_baselines.at(m_baseline->currentIndex());
    m_before = {baseline.title, baseline.open(), baseline.cluster};
    m_after = m_latest;
    if (m_before.cluster.profileId != m_after.cluster.profileId) {
        for (ComparedMessage* side : {&m_before, &m_after}) {
            side->title = side->cluster.name.isEmpty() ? side->title : side->cluster.name;
        }
    }
    m_before.document->showSecrets(m_inspector.showsSecrets());
    // The window's cluster comes first, as in the headline.
    const bool isOwnShown = m_before.cluster.isSecond() && !m_after.cluster.isSecond();
    if (isOwnShown) {
        std::swap(m_before, m_after);
    }
    m_comparison->setReportedSide(isOwnShown ? 0 : 1);
    m_comparison->compare(m_before, m_after);
}

void AnswerViews::setBaselines(QList<Baseline> baselines) {
    m_baselines = std::move(baselines);
    m_baseline->clear();
    for (const Baseline& baseline : std::as_const(m_baselines)) {
        m_baseline->addItem(tr("Compare with %1").arg(baseline.title));
    }
}

}  // namespace brokerscope
