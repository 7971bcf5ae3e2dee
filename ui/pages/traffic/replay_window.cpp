#include "ui/pages/traffic/replay_window.h"

#include "core/workbench/workbench.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/parts/remark_delegate.h"
#include "ui/pages/traffic/replay_model.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/first_size.h"
#include "ui/widgets/font_follower.h"
#include "ui/widgets/job_board.h"
#include "ui/widgets/kept_sizes.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/plain_table.h"

#include <QCheckBox>
#include <QCloseEvent>
#include <QHeaderView>
#include <QPushButton>
#include <QShortcut>
#include <QSplitter>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr QSize kReplaySize(900, 620);
constexpr std::array kUsualReplayRow{"9999", "ConsumerGroupHeartbeat v99", "no answer"};
constexpr std::array kUsualDifferenceRow{"response.responses[0].partitions[0].highWatermark", "a value of some length",
                                         "a value of some length"};

template <typename Texts>
void fitColumnsTo(QTableView& table, const Texts& texts) {
    for (std::size_t column = 0; column < texts.size(); ++column) {
        table.setColumnWidth(static_cast<int>(column),
                             table.fontMetrics().horizontalAdvance(QLatin1String(texts[column])) + Metrics::CellRoom);
    }
}

}  // namespace

ReplayWindow::ReplayWindow(Workbench& workbench, const ReadingContext& context, QWidget* parent)
    : QWidget(parent, Qt::Window)
    , m_workbench(workbench)
    , m_context(context)
    , m_model(new ReplayModel(context.registry(), this))
    , m_differences(new ReplayDifferenceModel(this))
    , m_messages(new MessageBar(this)) {
    setWindowTitle(tr("Replay"));
    connect(new QShortcut(QKeySequence::Cancel, this), &QShortcut::activated, this, &QWidget::close);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Margin, Metrics::Margin, Metrics::Margin);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(makeBar());
    layout->addWidget(m_messages);
    layout->addWidget(makeTables(), 1);
    resize(firstSize(kReplaySize, *this));
    showState();
}

QWidget* ReplayWindow::makeBar() {
    auto* bar = new QWidget(this);
    m_title = new ElidedLabel({}, ElidedLabel::Rank::Heading, bar);
    m_verbatim = new QCheckBox(tr("bytes as they were"), bar);
    m_verbatim->setToolTip(tr("Else ids that the recorded cluster made up (topics, producers, members, fetch sessions) "
                              "are replaced by what this one answered"));
    m_start = new QPushButton(bar);
    m_start->setDefault(true);
    connect(m_start, &QPushButton::clicked, this, &ReplayWindow::startOrStop);
    auto* layout = new QHBoxLayout(bar);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Margin);
    layout->addWidget(m_title, 1);
    layout->addWidget(m_verbatim);
    layout->addWidget(m_start);
    return bar;
}

QWidget* ReplayWindow::makeTables() {
    auto* rows = new QSplitter(Qt::Vertical, this);
    m_table = makePlainTable(*m_model, tr("Replayed requests"), rows);
    m_table->setItemDelegate(new RemarkDelegate(ReplayModel::ProblemRole, m_table, ReplayModel::OutcomeColumn));
    m_differenceTable = makePlainTable(*m_differences, tr("Differences of the answers"), rows);
    m_differenceTable->setItemDelegate(
        new RemarkDelegate(ReplayDifferenceModel::RealRole, m_differenceTable, ReplayDifferenceModel::NowColumn));
    followFont(*this, [this] {
        fitColumnsTo(*m_table, kUsualReplayRow);
        fitColumnsTo(*m_differenceTable, kUsualDifferenceRow);
    });
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            [this](const QModelIndex& index) { m_differences->setOutcome(m_model->outcome(index)); });
    rows->addWidget(m_table);
    rows->addWidget(m_differenceTable);
    rows->setChildrenCollapsible(false);
    rows->setHandleWidth(Metrics::Spacing);
    keepSizes(*rows, "replayWindow/rows");
    return rows;
}

void ReplayWindow::setExchanges(Exchanges exchanges, const QString& from) {
    m_replaying.drop();
    m_exchanges = std::move(exchanges);
    // What the program had sent for itself it sends by itself again.
    std::erase_if(m_exchanges, [](const auto& exchange) { return exchange->internal || !exchange->request; });
    m_from = from;
    m_isAsking = false;
    m_model->clear();
    m_differences->setOutcome(nullptr);
    m_messages->clear();
    showState();
}

void ReplayWindow::setCluster(const QString& cluster) {
    m_cluster = cluster;
    showState();
}

void ReplayWindow::leaveCluster() {
    m_replaying.cancel();
    if (m_isAsking) {
        m_isAsking = false;
        m_messages->clear();
    }
}

void ReplayWindow::closeEvent(QCloseEvent* event) {
    m_replaying.cancel();  // what nobody sees should not go on
    QWidget::closeEvent(event);
}

void ReplayWindow::startOrStop() {
    if (isRunning()) {
        m_replaying.cancel();
    } else {
        start(false);
    }
}

void ReplayWindow::start(bool mayChange) {
    if (m_cluster.isEmpty()) {
        m_messages->showMessage(StatusKind::Info, tr("Nothing was sent: there is no cluster to send it to."),
                                tr("Connect to a broker first."));
        return;
    }
    m_messages->clear();
    m_model->clear();
    m_isAsking = false;
    ReplayOptions options(m_workbench.settings());
    options.verbatim = m_verbatim->isChecked();
    options.mayChange = mayChange;
    ExchangeExport what{m_exchanges, ExchangeForm::Recording, &m_context.registry(), m_context.limits(), true};
    m_replaying.start(
        this, replayExchanges(m_workbench, std::move(what), std::move(options)),
        [this, mayChange](const ReplayPiece& piece) { take(piece, mayChange); }, [this] { finish(); });
    showState();
}

void ReplayWindow::take(const ReplayPiece& piece, bool mayChange) {
    if (piece.failure) {
        m_messages->showMessage(StatusKind::Error, QString::fromStdString(piece.failure->text()));
    }
    if (!piece.changes.empty() && !mayChange) {
        askForChanges(piece.changes);
    }
    if (piece.outcome) {
        m_model->add(*piece.outcome);
        showState();
        if (!m_table->currentIndex().isValid() && verdictOf(*piece.outcome) == ReplayVerdict::Different) {
            m_table->setCurrentIndex(m_model->index(m_model->rowCount() - 1, 0));
        }
    }
}

void ReplayWindow::askForChanges(const std::vector<ReplayChange>& changes) {
    m_isAsking = true;
    const ReplayChange& first = changes.front();
    const QString sentence = tr("Exchange %1: %2.").arg(first.number).arg(QString::fromStdString(first.sentence));
    if (m_workbench.settings().readOnly) {
        m_messages->showMessage(StatusKind::Error, sentence, tr("It is refused in read-only mode; nothing was sent."));
        return;
    }
    const QString others = countText(changes.size() - 1, tr("other request"), tr("other requests"));
    m_messages->showMessage(StatusKind::Warning, sentence,
                            changes.size() > 1 ? tr("So may %1. They would change %2.").arg(others, m_cluster)
                                               : tr("It would change %1.").arg(m_cluster));
    connect(m_messages->addAction(tr("Replay them")), &QPushButton::clicked, this, [this] { start(true); });
}

void ReplayWindow::finish() {
    showState();
    if (m_isAsking || m_messages->kind() == StatusKind::Error) {
        return;
    }
    const auto count = [this](ReplayVerdict verdict) { return m_model->count(verdict); };
    const bool isGood = count(ReplayVerdict::Same) == m_exchanges.size();
    m_messages->showMessage(
        isGood ? StatusKind::Ok : StatusKind::Warning,
        tr("%1 the same answer, %2 another one, %3 none, %4 not sent.")
            .arg(countText(count(ReplayVerdict::Same), tr("request got"), tr("requests got")))
            .arg(count(ReplayVerdict::Different))
            .arg(count(ReplayVerdict::Failed))
            .arg(count(ReplayVerdict::NotSent)),
        static_cast<std::size_t>(m_model->rowCount()) < m_exchanges.size() ? tr("The replay was stopped.") : QString());
}

void ReplayWindow::showState() {
    const QString what = countText(m_exchanges.size(), tr("request"), tr("requests"));
    const QString to = m_cluster.isEmpty() ? tr("no cluster is connected") : tr("to %1").arg(m_cluster);
    m_title->setText(isRunning() ? tr("%1: %2 of %3 replayed %4").arg(m_from).arg(m_model->rowCount()).arg(what, to)
                                 : QStringLiteral("%1: %2 · %3").arg(m_from, what, to));
    m_start->setText(isRunning() ? tr("Stop") : tr("Replay"));
    m_start->setIcon(icon(isRunning() ? QStringLiteral("stop") : QStringLiteral("play"), IconRole::OnAccent));
    m_start->setEnabled(isRunning() || !m_exchanges.empty());
    m_verbatim->setEnabled(!isRunning());
    tellJob(*this, isRunning() ? tr("replaying %1 of %2").arg(m_model->rowCount()).arg(what) : QString(),
            [this] { m_replaying.cancel(); });
}

}  // namespace brokerscope
