#include "ui/pages/compose/all_versions_window.h"

#include "core/workbench/preview/write_gate.h"
#include "ui/inspector/comparison_view.h"
#include "ui/parts/exchanges/exchange_documents.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/remark_delegate.h"
#include "ui/parts/version_story.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/text_table.h"

#include <QComboBox>
#include <QRandomGenerator>
#include <QSplitter>
#include <QTableView>
#include <QTimer>

namespace brokerscope {
namespace {

constexpr QSize kAllVersionsSize(1280, 860);
constexpr int kVersionOutcomeColumn = 4;

}  // namespace

AllVersionsWindow::AllVersionsWindow(Workbench& workbench, const ReadingContext& context, QWidget* parent)
    : SeriesWindow(workbench, context, parent)
    , m_rows(new TextTable({{"version", tr("Version")},
                            {"request", tr("Request")},
                            {"response", tr("Response")},
                            {"latency", tr("Latency")},
                            {"outcome", tr("Outcome")},
                            {"note", tr("Note")}},
                           0, kVersionOutcomeColumn, this))
    , m_side(new SegmentedControl({tr("Responses"), tr("Requests")}, this))
    , m_against(new QComboBox(this))
    , m_table(m_rows->makeView("versions", tr("Versions"), this))
    , m_comparison(new ComparisonView(this)) {
    setWindowTitle(tr("All versions"));
    m_table->setItemDelegateForColumn(kVersionOutcomeColumn,
                                      new RemarkDelegate(Qt::UserRole, m_table, kVersionOutcomeColumn));
    addControl(tr("Compare"), m_side);
    addControl(tr("with"), m_against);
    auto* rows = new QSplitter(Qt::Vertical, this);
    rows->addWidget(m_table);
    rows->addWidget(m_comparison);
    rows->setChildrenCollapsible(false);
    rows->setHandleWidth(Metrics::Spacing);
    keepSizes(*rows, "allVersionsWindow/rows");
    rows->setSizes({kAllVersionsSize.height() / 3, 2 * kAllVersionsSize.height() / 3});
    setContent(rows);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &AllVersionsWindow::compare);
    connect(m_side, &SegmentedControl::currentIndexChanged, this, &AllVersionsWindow::compare);
    connect(m_against, &QComboBox::activated, this, &AllVersionsWindow::compare);
    resize(firstSize(kAllVersionsSize, *this));
}

std::size_t AllVersionsWindow::count() const {
    return m_versions.size();
}

SendRequest AllVersionsWindow::request(std::size_t number) const {
    SendRequest made = requestAt(m_versions[number]);
    made.series = m_seriesId;
    return made;
}

void AllVersionsWindow::selectVersions() {
    m_versions.clear();
    QStringList skipped;
    QString reason;
    for (int version = wanted().versions.min; version <= wanted().versions.max; ++version) {
        if (const auto refusal = reasonToSkipVersion(previewSource(), requestAt(version))) {
            skipped.append(QStringLiteral("v%1").arg(version));
            reason = QString::fromStdString(refusal->text());
        } else {
            m_versions.push_back(version);
        }
    }
    if (!skipped.isEmpty()) {
        messages().showMessage(StatusKind::Warning, tr("Skipped: %1.").arg(skipped.join(QStringLiteral(", "))),
                               tr("At %1, %2.").arg(skipped.back(), reason));
    }
}

void AllVersionsWindow::clearResults() {
    selectVersions();
    m_seriesId = QRandomGenerator::global()->generate64();
    m_rows->setRowCount(0);
    m_results.clear();
    m_against->clear();
    m_against->addItem(tr("previous version"));
    compare();
}

void AllVersionsWindow::take(const SendResult& result) {
    const SchemaRegistry& registry = context().registry();
    const Exchange& exchange = *result.exchange;
    const int row = m_rows->rowCount();
    const int version = m_versions[static_cast<std::size_t>(row)];
    QStringList notes{summaryText(registry, exchange), versionStory(registry, wanted().request.apiKey, version).line};
    // What this version could not express is often why it was refused.
    if (hasProblem(exchange) && !result.remarks.empty()) {
        notes.prepend(QString::fromStdString(result.remarks.front().text()));
    }
    notes.removeAll(QString());
    m_results.push_back(result);
    m_against->addItem(QStringLiteral("v%1").arg(version));
    m_rows->addTexts({m_against->itemText(row + 1), bytesCountText(exchange.requestBytes()),
                      bytesCountText(exchange.responseBytes()), millisText(timingOf(exchange.times).totalMs),
                      outcomeText(registry, exchange), notes.join(QStringLiteral(" · "))});
    m_rows->item(row, kVersionOutcomeColumn)->setData(hasProblem(exchange), Qt::UserRole);
    if (m_results.size() == count() && !m_table->selectionModel()->hasSelection()) {
        m_table->selectRow(row);
        QTimer::singleShot(0, m_table, &QTableView::scrollToBottom);  // once the comparison has taken its room
    }
    compare();
}

void AllVersionsWindow::compare() {
    const auto messageOf = [this](int row) {
        if (row < 0 || row >= std::ssize(m_results)) {
            return ComparedMessage();
        }
        const SendResult& result = m_results[static_cast<std::size_t>(row)];
        const ExchangeDocuments both = documentsOf(context(), *result.exchange, {result.request, result.response});
        return ComparedMessage{wanted().name + u' ' + m_against->itemText(row + 1),
                               m_side->currentIndex() == 0 ? both.response : both.request};
    };
    const int row = m_table->currentIndex().row();
    ComparedMessage left =
        messageOf(m_against->currentIndex() > 0 ? m_against->currentIndex() - 1 : std::max(row - 1, 0));
    ComparedMessage right = messageOf(row);
    const bool hasBoth = left.document != nullptr && right.document != nullptr;
    const QString progress = tr("%1 of %2 versions").arg(m_results.size()).arg(count());
    setProgress(hasBoth || row < 0 ? progress : tr("%1 · cannot compare: a response is missing").arg(progress));
    m_comparison->setVisible(hasBoth);
    if (hasBoth) {
        m_comparison->compare(std::move(left), std::move(right));
    }
}

}  // namespace brokerscope
