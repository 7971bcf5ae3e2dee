#include "ui/pages/traffic/traffic_page.h"

#include "core/groups/events/event_evidence.h"
#include "ui/inspector/field_tree.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/traffic/cell_filter.h"
#include "ui/pages/traffic/delivery_in_range.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/pages/traffic/traffic_tools.h"
#include "ui/parts/cluster_names.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/exchanges/traffic_exporter.h"
#include "ui/parts/filter_field.h"
#include "ui/parts/findings_panel.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/plain_table.h"

#include <QCheckBox>
#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSplitter>
#include <QToolButton>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kFilterWidth = 420;
constexpr int kChartAndListShare = 470;
constexpr int kTabsShare = 530;
constexpr int kMinPageHeightForChart = 780;  // a lower page needs the room for ten exchanges and eight lines of hex
constexpr int kTrafficTypingMs = 200;

}  // namespace

TrafficPage::TrafficPage(const ReadingContext& context, const std::shared_ptr<const ExchangeStore>& store,
                         QWidget* parent)
    : QWidget(parent)
    , m_context(context)
    , m_model(new TrafficModel(context, store, this))
    , m_sources(new TrafficSources(store, this))
    , m_table(makePlainTable(*m_model, nullptr, tr("Exchanges"), this)) {
    m_model->setShowInternal(false);
    m_messages = new MessageBar(this);
    m_exporter = new TrafficExporter(this);
    setUpTable();
    auto* empty = new EmptyPage(QStringLiteral("traffic"), tr("No exchanges yet"),
                                tr("Every request and response of this session appears here, including background "
                                   "requests. Connect to a broker to begin."),
                                tr("Connect…"), this);
    connect(empty, &EmptyPage::actionWanted, this, &TrafficPage::connectWanted);
    m_empty = empty;
    m_rows = new QSplitter(Qt::Vertical, this);
    m_rows->addWidget(makeList());
    m_tabs = new TrafficTabs(context.registry(), *m_model, makeDetails(), this);
    m_rows->addWidget(m_tabs);
    m_rows->setChildrenCollapsible(false);
    m_rows->setHandleWidth(Metrics::Spacing);
    m_rows->setStretchFactor(0, 1);
    m_rows->setStretchFactor(1, 1);
    keepSizes(*m_rows, "traffic/rows");
    m_rows->setSizes({kChartAndListShare, kTabsShare});

    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Spacing, Metrics::Margin, Metrics::Margin);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_sources);
    layout->addWidget(makeBar());
    layout->addWidget(m_messages);
    setUpFindings();
    layout->addWidget(m_findings);
    setUpAnalysis();
    layout->addWidget(m_rows, 1);
    layout->addWidget(m_empty, 1);
    connect(m_sources, &TrafficSources::chosen, this, &TrafficPage::showSource);
    connect(m_sources, &TrafficSources::archiveDamaged, this, [this](const QString& message) {
        m_messages->showMessage(StatusKind::Error, message, tr("Exchanges after the damage are missing."));
    });
    connect(m_sources, &TrafficSources::grew, this, [this] {
        followSource();
        m_model->append();
    });
    connect(m_exporter, &TrafficExporter::finished, this, [this](bool isGood, const QString& sentence) {
        tellJob(*m_exporter, {});
        if (isGood && m_recorded.lock() == m_sources->store()) {
            m_model->setMarksSaved();
        }
        m_messages->showMessage(isGood ? StatusKind::Ok : StatusKind::Error, sentence);
    });
    connect(m_exporter, &TrafficExporter::progressed, this, [this](const QString& sentence) {
        tellJob(*m_exporter, tr("exporting"), [this] { m_exporter->cancel(); });
        m_messages->showMessage(StatusKind::Info, sentence);
        connect(m_messages->addAction(tr("Cancel")), &QPushButton::clicked, m_exporter, &TrafficExporter::cancel);
    });
    updateCount();
}

void TrafficPage::showSource() {
    m_messages->clear();
    // The same id means another exchange there.
    m_exchange->showExchange(nullptr);
    // A capture is read from its beginning, what goes on now from its end.
    m_model->setStore(m_sources->store(), m_sources->isCapture() ? m_sources->feed()->files()->frames() : nullptr);
    // A recording of a group watch has nothing else.
    m_internal->setChecked(m_sources->isCapture());
    m_internal->setVisible(!m_sources->isCapture() || !m_sources->feed()->sources().files.recordings.empty());
    followSource();
    m_table->scrollToTop();
    m_tools->setFollowing(!m_sources->isCapture() || m_sources->feed()->sources().files.mayGrow);
}

QWidget* TrafficPage::makeBar() {
    auto* bar = new QWidget(this);
    m_filter = new FilterField(tr("Filter: api:Fetch error!=NONE"), trafficVocabulary(m_context.registry()), bar);
    followFont(*m_filter, [this] { m_filter->setMaximumWidth(scaledToFont(kFilterWidth)); });
    m_internal = new QCheckBox(tr("Show background requests"), bar);
    m_internal->setToolTip(
        tr("Include requests that Brokerscope sends automatically: ApiVersions, Metadata, FindCoordinator"));
    m_count = new ElidedLabel({}, ElidedLabel::Rank::Muted, bar);
    m_typing.setSingleShot(true);
    m_typing.setInterval(kTrafficTypingMs);
    connect(m_filter, &QLineEdit::textChanged, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, &TrafficPage::readFilter);
    connect(m_filter, &SearchField::resultsWanted, m_table, [this] { m_table->setFocus(Qt::ShortcutFocusReason); });
    connect(m_internal, &QCheckBox::toggled, m_model, &TrafficModel::setShowInternal);
    auto* layout = new QHBoxLayout(bar);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_filter, 4);
    layout->addWidget(&m_chart->rangeButton());
    layout->addWidget(m_internal);
    layout->addWidget(m_count, 2);
    m_tools = new TrafficTools(m_context.registry(), *m_model, *m_table, *m_tabs, bar);
    auto* chart = new QToolButton(bar);
    m_tools->showsChart().setIcon(icon(QStringLiteral("chart")));
    m_tools->showsChart().setIconVisibleInMenu(false);
    m_tools->showsChart().setToolTip(tr("Show or fold the chart"));
    chart->setDefaultAction(&m_tools->showsChart());
    chart->setAccessibleName(tr("Chart"));
    layout->addWidget(chart);
    layout->addWidget(m_tools);
    addCellFilter();
    m_replay = new QPushButton(icon(QStringLiteral("play")), tr("Replay…"), bar);
    m_replay->setToolTip(tr("Resend the shown requests and compare the responses"));
    connect(m_replay, &QPushButton::clicked, this, &TrafficPage::askForReplay);
    m_export = makeExport(bar);
    m_findingsButton = new QPushButton(icon(QStringLiteral("warning")), tr("Findings"), bar);
    m_findingsButton->setToolTip(tr("Show the problems of this source's clients and groups"));
    m_findingsButton->setCheckable(true);
    for (QPushButton* button : {m_findingsButton, m_replay, m_export}) {
        layout->addWidget(button);
    }
    return bar;
}

void TrafficPage::setUpFindings() {
    m_findings = new FindingsPanel(this);
    m_findings->hide();
    connect(m_findingsButton, &QPushButton::toggled, this, [this](bool isShown) {
        m_findings->setVisible(isShown);
        followSource();
    });
    connect(m_findings, &FindingsPanel::findingsChanged, this, [this] {
        const std::size_t count = m_findings->findings().size();
        m_findingsButton->setText(count == 0 ? tr("Findings") : tr("Findings (%1)").arg(count));
    });
    connect(m_findings, &FindingsPanel::evidenceChosen, this, &TrafficPage::showCitation);
    connect(m_sources, &TrafficSources::findingsChanged, this, [this] {
        m_findings->setFindings(m_sources->feed() != nullptr ? m_sources->feed()->snapshot().findings : nullptr);
        followSource();
    });
}

QWidget* TrafficPage::makeList() {
    auto* list = new QWidget(this);
    m_chart = new TrafficChart(m_context.registry(), *m_model, list);
    auto* layout = new QVBoxLayout(list);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_chart);
    layout->addWidget(m_table, 1);
    return list;
}

QWidget* TrafficPage::makeDetails() {
    m_exchange = new ExchangePane(m_context, *m_sources, this);
    connect(&m_exchange->compose(), &QPushButton::clicked, this, &TrafficPage::openInCompose);
    connect(&m_exchange->inspector().fieldTree(), &FieldTree::menuOpening, this, &TrafficPage::addFieldActions);
    connect(&m_exchange->inspector(), &Inspector::pathHovered, this, &TrafficPage::pathHovered);
    return m_exchange;
}

void TrafficPage::addFieldActions(QMenu& menu, const NodeRef& node) {
    const QString path = filterPathOf(node, m_exchange->showsRequest());
    const Inspector& inspector = m_exchange->inspector();
    const bool isOfMessage = inspector.document()->partOf(node) == inspector.document()->parts().front();
    const bool isUsable =
        isOfMessage && !path.isEmpty() && TrafficFilter::parse(m_context.registry(), path + QStringLiteral(":null"));
    const QString rule = isOfMessage ? ruleForField(node, *inspector.tree()) : QString();
    menu.addAction(icon(QStringLiteral("filter")), tr("Apply as filter"), this,
                   [this, path, node] { setFilterText(narrowedToField(m_filter->text(), path, node)); })
        ->setEnabled(isUsable);
    menu.addAction(icon(QStringLiteral("table")), tr("Add as column"), this,
                   [this, path] { m_tools->addFieldColumn(path); })
        ->setEnabled(isUsable);
    menu.addAction(tr("Change with a fault rule"), this, [this, rule] { Q_EMIT ruleWanted(rule); })
        ->setEnabled(!rule.isEmpty());
    menu.addSeparator();
}

void TrafficPage::setUpAnalysis() {
    // The findings take the chart's place, so that the list keeps its room.
    const auto showChart = [this] {
        m_chart->setVisible(m_tools->showsChart().isChecked() && !m_findingsButton->isChecked());
    };
    connect(&m_tools->showsChart(), &QAction::toggled, this, showChart);
    connect(m_findingsButton, &QPushButton::toggled, this, showChart);
    QComboBox* const grouping = &m_tabs->statistics().grouping();
    connect(&m_chart->grouping(), &QComboBox::currentIndexChanged, grouping, &QComboBox::setCurrentIndex);
    connect(grouping, &QComboBox::currentIndexChanged, &m_chart->grouping(), &QComboBox::setCurrentIndex);
    connect(&m_tabs->selector(), &SegmentedControl::currentIndexChanged, this, &TrafficPage::followSource);
    connect(m_table, &QTableView::clicked, this,
            [this] { m_tabs->selector().setCurrentIndex(TrafficTabs::ExchangeTab); });
    connect(&m_tabs->delivery(), &DeliveryPanel::filterRequested, this, [this](const QString& filter) {
        m_model->setTimeRange({});
        setFilterText(filter);
    });
    auto* delivery = new DeliveryInRange(m_context.registry(), *m_model, m_tabs->delivery());
    connect(m_sources, &TrafficSources::findingsChanged, this, [this, delivery] {
        const InvestigationFeed* feed = m_sources->feed();
        const auto report = feed != nullptr ? feed->snapshot().delivery : std::make_shared<const DeliveryReport>();
        delivery->setWholeReport(report);
        // The exchanges of files beside a cluster are not in this list.
        m_model->setDelivery(feed != nullptr && feed->isLive() && feed->sources().files.hasExchanges() ? nullptr
                                                                                                       : report.get());
    });
}

void TrafficPage::showCitation(const Citation& citation) {
    if (!m_sources->isCapture() && citation.place.feed > 0) {
        m_messages->showMessage(StatusKind::Info, tr("That exchange is in a file that was added to this source."),
                                tr("Open the file on its own to list its exchanges."));
        return;
    }
    showEvidence(storedExchangeId(citation.place.exchange));
    if (m_exchange->chosen() == nullptr || m_exchange->chosen()->id != storedExchangeId(citation.place.exchange)) {
        return;
    }
    m_internal->setChecked(m_internal->isChecked() || m_exchange->chosen()->internal);
    m_model->whenFiltered([this, id = m_exchange->chosen()->id](bool isFiltered) {
        if (isFiltered && m_exchange->chosen() != nullptr && m_exchange->chosen()->id == id &&
            !m_model->indexOf(id).isValid()) {
            setFilterText({});
        }
    });
    m_exchange->showField(QString::fromStdString(citation.field));
}

void TrafficPage::showEvidence(ExchangeId id) {
    if (m_sources->store()->find(id) == nullptr) {
        m_messages->showMessage(StatusKind::Info, tr("That exchange is no longer stored."));
        return;
    }
    m_tools->setFollowing(false);
    m_tabs->selector().setCurrentIndex(TrafficTabs::ExchangeTab);
    if (!m_model->indexOf(id).isValid()) {
        m_model->setTimeRange({});
    }
    choose(id);
}

void TrafficPage::chooseAt(std::int64_t timeMs) {
    if (const auto rows = m_model->shown(); !rows.empty()) {
        showEvidence(
            std::ranges::min(rows, {}, [timeMs](const auto& row) { return std::abs(row->times.wallMs - timeMs); })->id);
    } else {
        m_exchange->showExchange(nullptr);
    }
}

void TrafficPage::followSource() {
    m_tools->setShowsClients(m_sources->isCapture() ? m_sources->hasClients() : m_runHasClients);
    if (m_sources->feed() != nullptr &&
        (m_findingsButton->isChecked() || m_tabs->selector().currentIndex() == TrafficTabs::DeliveryTab ||
         (m_runHasClients && !m_sources->isCapture()))) {
        m_sources->feed()->start();
    }
}

void TrafficPage::expectClients() {
    m_runHasClients = true;
    followSource();
}

void TrafficPage::showFindings() {
    m_findingsButton->setChecked(true);
}

void TrafficPage::addCellFilter() {
    QMenu& menu = *m_tools->menu();
    auto* action = new QAction(icon(QStringLiteral("filter")), tr("Filter by this value"), &menu);
    menu.insertAction(menu.actions().constFirst(), action);
    connect(action, &QAction::triggered, this,
            [this] { setFilterText(narrowedToCell(m_filter->text(), *m_model, m_table->currentIndex())); });
}

void TrafficPage::showWarnings() {
    m_exchange->showExchange(nullptr);
    setFilterText(QStringLiteral("warning:true"));
}

QPushButton* TrafficPage::makeExport(QWidget* bar) {
    auto* button = new QPushButton(icon(QStringLiteral("export")), tr("Export"), bar);
    button->setToolTip(tr("Export the shown exchanges to a file"));
    auto* menu = new QMenu(button);
    for (const ExchangeForm form : {ExchangeForm::Recording, ExchangeForm::JsonLines, ExchangeForm::Pcapng,
                                    ExchangeForm::Hex, ExchangeForm::Vectors}) {
        menu->addAction(tr("%1…").arg(exchangeFormName(form)), this, [this, form] { askForExport(form); });
    }
    menu->addSeparator();
    m_withSecrets = menu->addAction(tr("Include secrets"));
    m_withSecrets->setCheckable(true);
    m_withSecrets->setToolTip(tr("When off, each byte of a secret is masked with *"));
    button->setMenu(menu);
    return button;
}

void TrafficPage::askForExport(ExchangeForm form) {
    const QString path = askForExchangePath(this, form);
    if (!path.isEmpty()) {
        exportShown(form, path);
    }
}

void TrafficPage::askForExportForm() {
    if (m_export->isEnabled()) {
        m_export->menu()->popup(m_export->mapToGlobal(m_export->rect().bottomLeft()));
    }
}

// While the filter is typed or applied, the rows are not yet those that it selects.
void TrafficPage::whenFiltered(const std::function<void()>& action) {
    readFilter();
    if (!m_filter->problem().isEmpty()) {
        m_messages->showMessage(StatusKind::Error, tr("The filter is invalid."),
                                tr("Correct or clear it, then try again."));
        return;
    }
    m_model->whenFiltered([this, action](bool isFiltered) {
        if (isFiltered) {
            action();
        } else {
            m_messages->showMessage(StatusKind::Warning, tr("Cancelled: the filter or the source changed."));
        }
    });
}

void TrafficPage::exportShown(ExchangeForm form, const QString& path) {
    whenFiltered([this, form, path, withSecrets = m_withSecrets->isChecked()] {
        if (m_exporter->start({m_model->shownWithMarks(), form, &m_context.registry(), m_context.limits(), withSecrets},
                              path)) {
            m_recorded = form == ExchangeForm::Recording && m_model->showsAllMarks() ? m_sources->store() : nullptr;
        } else {
            m_messages->showMessage(StatusKind::Info, tr("Another export is in progress."),
                                    tr("Wait for it to finish."));
        }
    });
    m_withSecrets->setChecked(false);  // each time it is said anew
}

void TrafficPage::askForReplay() {
    whenFiltered([this] { Q_EMIT replayWanted(m_model->shown(), m_sources->name()); });
}

void TrafficPage::setFilterText(const QString& text) {
    m_filter->setText(text);
    readFilter();
}

// What the field says wrong is said beside it; the list stays as it was.
void TrafficPage::readFilter() {
    m_typing.stop();
    auto filter = TrafficFilter::parse(m_context.registry(), m_filter->text());
    m_filter->setProblem(filter ? nullptr : &filter.error());
    if (filter) {
        m_model->setFilter(std::move(*filter));
    }
    updateCount();
}

void TrafficPage::setUpTable() {
    m_nothing = new ListPlaceholder(*m_table, {});
    connect(m_model, &QAbstractItemModel::rowsInserted, this, &TrafficPage::updateCount);
    connect(m_model, &TrafficModel::lookedOn, this, &TrafficPage::afterLooking);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &TrafficPage::showChosen);
    connect(m_table, &QTableView::doubleClicked, this, &TrafficPage::openInCompose);
}

void TrafficPage::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    m_tools->setRoomForChart(height() >= scaledToFont(kMinPageHeightForChart));
    // The table itself is laid out later.
    m_tools->setRoom(width() - 2 * Metrics::Margin - 2 * m_table->frameWidth() -
                     m_table->verticalScrollBar()->sizeHint().width());
}

// The chosen exchange stays chosen where the list still shows it, or shows it again.
void TrafficPage::afterLooking() {
    updateCount();
    if (m_exchange->chosen() && !m_table->currentIndex().isValid() &&
        m_model->indexOf(m_exchange->chosen()->id).isValid()) {
        choose(m_exchange->chosen()->id);
    }
}

void TrafficPage::setCluster(const ClusterView& view) {
    m_exchange->inspector().setNames(entityNames(view.snapshot.get()));
}

void TrafficPage::takeNew() {
    m_model->append();
}

void TrafficPage::updateCount() {
    const auto shown = static_cast<std::uint64_t>(m_model->rowCount());
    const std::uint64_t waiting = m_model->waitingCount();
    const bool nothing = shown + m_model->hiddenCount() + waiting == 0 && !m_sources->isCapture();
    constexpr std::uint64_t kLongFiltering = 10'000;
    const bool isLong = waiting > kLongFiltering && !m_filter->text().isEmpty();
    tellJob(*m_filter,
            isLong ? tr("filtering: %1 remaining").arg(grouped(static_cast<std::int64_t>(waiting))) : QString(),
            [this] { setFilterText({}); });
    m_empty->setVisible(nothing);
    m_rows->setVisible(!nothing);
    for (QPushButton* button : {m_replay, m_export}) {
        button->setEnabled(shown > 0);
    }
    QString text = countText(shown, tr("exchange"), tr("exchanges"));
    if (m_model->hiddenCount() > 0) {
        text = tr("%1 of %2")
                   .arg(grouped(static_cast<std::int64_t>(shown)),
                        countText(shown + m_model->hiddenCount(), tr("exchange"), tr("exchanges")));
    }
    if (waiting > 0) {
        text += tr(" · %1 not filtered yet").arg(grouped(static_cast<std::int64_t>(waiting)));
    }
    if (const ExchangeStoreStatus stored = m_sources->store()->status(); stored.evicted > 0) {
        text += tr(" · oldest %1 dropped").arg(grouped(static_cast<std::int64_t>(stored.evicted)));
    } else if (stored.kept < stored.appended && m_internal->isChecked()) {
        text += tr(" · old polls dropped");
    }
    if (!m_filter->problem().isEmpty()) {
        text = m_filter->problem();
    }
    m_count->setText(nothing ? QString() : text);
    m_nothing->setText(m_sources->isCapture() && m_sources->paths().isEmpty()
                           ? tr("This source has no capture or recording. File > Add files to source adds one.")
                       : waiting > 0                 ? tr("Filtering exchanges…")
                       : m_model->hiddenCount() == 0 ? tr("No exchanges.")
                       : m_model->timeRange()        ? tr("No exchanges match in this time range.")
                       : m_filter->text().isEmpty()  ? tr("Only background requests so far. Send a request in Compose.")
                                                     : tr("No exchanges match the filter."));
}

void TrafficPage::focusFilter() {
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void TrafficPage::choose(ExchangeId id) {
    const QModelIndex index = m_model->indexOf(id);
    if (index.isValid()) {
        m_table->setCurrentIndex(index);
        m_table->scrollTo(index);
    } else if (const auto exchange = m_sources->store()->find(id)) {
        // The list is behind the store, or filtered: afterLooking() selects the row when it appears.
        m_table->selectionModel()->clear();
        m_exchange->showExchange(exchange);
    }
}

void TrafficPage::openInCompose() {
    if (m_exchange->chosen()) {
        Q_EMIT composeWanted(m_exchange->chosenAsShown());
    }
}

// A list that gets the keyboard makes a row current without selecting it.
void TrafficPage::showChosen() {
    const QModelIndex current = m_table->currentIndex();
    if (current.isValid() && !m_table->selectionModel()->isRowSelected(current.row())) {
        m_table->selectionModel()->select(current, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
    m_exchange->showExchange(m_model->exchange(m_table->currentIndex()));
}

}  // namespace brokerscope
