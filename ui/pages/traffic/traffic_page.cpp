#include "ui/pages/traffic/traffic_page.h"

#include "core/exchange/local_clock.h"
#include "core/exchange/summary/malformed_exchange.h"
#include "core/groups/events/event_evidence.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/traffic/cell_filter.h"
#include "ui/pages/traffic/client_chips.h"
#include "ui/pages/traffic/delivery_in_range.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/record_search_bar.h"
#include "ui/pages/traffic/traffic_selection.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/pages/traffic/traffic_tools.h"
#include "ui/parts/cluster_names.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/filter_field.h"
#include "ui/parts/findings_panel.h"
#include "ui/parts/unknown_results_bar.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/font_follower.h"
#include "ui/widgets/behaviour/job_board.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/behaviour/shortcut_tip.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/plain_table.h"

#include <QMenu>
#include <QPushButton>
#include <QScrollBar>
#include <QSplitter>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kFilterWidth = 420;
// In thousandths of the height. The first leaves ten rows each to the list and the message at 1366x768.
constexpr int kExchangeListShare = 416;
constexpr int kChartAndListShare = 470;
constexpr int kWholeShare = 1000;
constexpr int kMinPageHeightForChart = 780;  // a lower page needs the room for ten exchanges and eight lines of hex
constexpr int kTrafficRowGap = 6;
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
    m_recordSearch = new RecordSearchBar(context.registry(), *m_model, this);
    connect(m_recordSearch, &RecordSearchBar::filterRequested, this, &TrafficPage::setFilterText);
    m_unknown = new UnknownResultsBar(this);
    connect(m_unknown, &UnknownResultsBar::filterRequested, this, &TrafficPage::setFilterText);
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
    m_rows->setHandleWidth(kTrafficRowGap);
    m_rows->setStretchFactor(0, 1);
    m_rows->setStretchFactor(1, 1);
    keepSizes(*m_rows, "traffic/rows");

    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, kTrafficRowGap, Metrics::Margin, kTrafficRowGap);
    layout->setSpacing(kTrafficRowGap);
    layout->addWidget(m_sources);
    // What the proxy opens goes between the two, and leaves half a gap on each side while it is empty.
    m_bars = new QVBoxLayout;
    m_bars->setSpacing(kTrafficRowGap / 2);
    m_bars->addWidget(makeBar());
    m_bars->addWidget(makeClientRow());
    layout->addLayout(m_bars);
    layout->addWidget(m_messages);
    layout->addWidget(m_recordSearch);
    layout->addWidget(m_unknown);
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
    updateCount();
}

void TrafficPage::showSource() {
    m_messages->clear();
    // The same id means another exchange there.
    m_selection->showExchange(nullptr);
    // A capture is read from its beginning, what goes on now from its end.
    m_model->setStore(m_sources->store(), m_sources->isCapture() ? m_sources->feed()->files()->frames() : nullptr);
    // A recording of a group watch has nothing else.
    m_internal->setChecked(m_sources->isCapture());
    m_internal->setVisible(!m_sources->isCapture() || !m_sources->feed()->sources().files.recordings.empty());
    for (QWidget* part : m_liveParts) {
        part->setVisible(!m_sources->isCapture());
    }
    followSource();
    m_table->scrollToTop();
    m_tools->setFollowing(!m_sources->isCapture() || m_sources->feed()->sources().files.mayGrow);
}

QWidget* TrafficPage::makeBar() {
    auto* bar = new QWidget(this);
    m_filter = new FilterField(tr("Filter: api:Fetch value~word"), trafficVocabulary(m_context.registry()), bar);
    followFont(*m_filter, [this] { m_filter->setMaximumWidth(scaledToFont(kFilterWidth)); });
    m_typing.setSingleShot(true);
    m_typing.setInterval(kTrafficTypingMs);
    connect(m_filter, &QLineEdit::textChanged, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, &TrafficPage::readFilter);
    connect(m_filter, &SearchField::resultsWanted, m_table, [this] { m_table->setFocus(Qt::ShortcutFocusReason); });
    auto* layout = new QHBoxLayout(bar);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_filter, 4);
    auto* clearButton = new QPushButton(tr("Clear"), bar);
    clearButton->setToolTip(tr("Fold the exchanges so far, and begin a new run"));
    addShortcutToTip(*clearButton, "Ctrl+Shift+Del");
    connect(clearButton, &QPushButton::clicked, this, &TrafficPage::clear);
    m_liveParts.append(clearButton);
    m_liveControls = new QHBoxLayout;
    m_liveControls->addWidget(clearButton);
    layout->addLayout(m_liveControls);
    layout->addStretch();
    m_tools = new TrafficTools(m_context.registry(), *m_model, *m_table, *m_tabs, bar);
    m_internal = &m_tools->background();
    addCellFilter();
    m_export =
        new ExportButton(m_context, *m_model, *m_messages, std::bind_front(&TrafficPage::whenFiltered, this), bar);
    m_export->menu()->addSeparator();
    m_export->menu()->addAction(icon(QStringLiteral("play")), tr("Replay…"), this, &TrafficPage::askForReplay);
    m_findingsButton = new QPushButton(icon(QStringLiteral("warning")), tr("Findings"), bar);
    m_findingsButton->setToolTip(tr("Show the problems of this source's clients and groups"));
    m_findingsButton->setCheckable(true);
    layout->addWidget(m_findingsButton);
    layout->addWidget(m_tools);
    layout->addWidget(m_export);
    return bar;
}

QWidget* TrafficPage::makeClientRow() {
    auto* row = new QWidget(this);
    m_clients = new ClientChips(*m_model, row);
    m_count = new ElidedLabel({}, ElidedLabel::Rank::Muted, row);
    m_count->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Preferred);
    auto* layout = new QHBoxLayout(row);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_clients, 1);
    layout->addWidget(&m_chart->rangeButton());
    layout->addWidget(m_count);
    return row;
}

void TrafficPage::addProxy(QWidget* bar, QWidget* details) {
    m_liveControls->addWidget(bar);
    m_bars->insertWidget(1, details);
    QWidget* before = m_liveParts.first();
    for (QWidget* button : bar->findChildren<QPushButton*>(Qt::FindDirectChildrenOnly)) {
        setTabOrder(std::exchange(before, button), button);
    }
    m_liveParts.append({bar, details});
}

void TrafficPage::startRun(std::int64_t startMs) {
    m_model->startRun(startMs);
    const bool isInUse = m_table->underMouse() && isActiveWindow();
    if (!m_sources->isCapture() && m_model->isByTime() && !isInUse) {
        m_tools->setFollowing(true);
    }
}

void TrafficPage::clear() {
    if (!m_sources->isCapture()) {
        m_table->selectionModel()->clear();
        m_selection->showExchange(nullptr);
        m_model->setTimeRange({});
        m_model->clear(localTimeMs());
        m_tools->setFollowing(true);
    }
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
    m_selection = new TrafficSelection(m_context, *m_sources, *m_model, *m_table, this);
    m_exchange = &m_selection->exchange();
    m_exchange->setRecordHits([this](ExchangeId id) {
        const auto* records = m_model->recordMatches();
        return records != nullptr && records->hits.contains(id) ? std::optional(records->hits.at(id)) : std::nullopt;
    });
    connect(&m_exchange->compose(), &QPushButton::clicked, this, &TrafficPage::openInCompose);
    connect(m_exchange, &ExchangePane::fieldMenuOpening, this, &TrafficPage::addFieldActions);
    connect(m_selection, &TrafficSelection::pathHovered, this, &TrafficPage::pathHovered);
    const auto showTab = [this](TrafficTabs::Tab tab) {
        return [this, tab] { m_tabs->selector().setCurrentIndex(tab); };
    };
    connect(m_exchange, &ExchangePane::statisticsWanted, this, showTab(TrafficTabs::StatisticsTab));
    connect(m_exchange, &ExchangePane::deliveryWanted, this, showTab(TrafficTabs::DeliveryTab));
    connect(m_selection, &TrafficSelection::comparisonStarted, this, showTab(TrafficTabs::ExchangeTab));
    connect(m_table, &QTableView::clicked, this, showTab(TrafficTabs::ExchangeTab));
    return m_selection;
}

void TrafficPage::addFieldActions(QMenu& menu, const NodeRef& node) {
    const QString path = filterPathOf(node, m_exchange->showsRequest());
    const Inspector& inspector = m_exchange->inspector();
    const bool isOfMessage = inspector.document()->partOf(node) == inspector.document()->parts().front();
    const bool isUsable =
        isOfMessage && !path.isEmpty() && TrafficFilter::parse(m_context.registry(), path + QStringLiteral(":null"));
    const QString rule = isOfMessage ? ruleForField(node, inspector.tree()) : QString();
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
    const auto shareHeight = [this](bool showsChart) {
        const int share = showsChart ? kChartAndListShare : kExchangeListShare;
        m_rows->setSizes({share, kWholeShare - share});
    };
    shareHeight(m_tools->showsChart().isChecked());
    const auto sharing = connect(&m_tools->showsChart(), &QAction::toggled, this, shareHeight);
    connect(m_rows, &QSplitter::splitterMoved, this, [sharing] { disconnect(sharing); });
    connect(&m_tools->showsChart(), &QAction::toggled, this, showChart);
    connect(m_findingsButton, &QPushButton::toggled, this, showChart);
    QComboBox* const grouping = &m_tabs->statistics().grouping();
    connect(&m_chart->grouping(), &QComboBox::currentIndexChanged, grouping, &QComboBox::setCurrentIndex);
    connect(grouping, &QComboBox::currentIndexChanged, &m_chart->grouping(), &QComboBox::setCurrentIndex);
    connect(&m_tabs->selector(), &SegmentedControl::currentIndexChanged, this, &TrafficPage::followSource);
    connect(&m_tabs->delivery(), &DeliveryPanel::filterRequested, this, [this](const QString& filter) {
        m_model->setTimeRange({});
        m_model->setClients({});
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
    m_internal->setChecked(m_internal->isChecked() ||
                           (m_exchange->chosen()->internal && !isMalformed(*m_exchange->chosen())));
    m_model->whenFiltered([this, id = m_exchange->chosen()->id](bool isFiltered) {
        if (isFiltered && m_exchange->chosen() != nullptr && m_exchange->chosen()->id == id &&
            !m_model->indexOf(id).isValid()) {
            setFilterText({});
        }
    });
    m_exchange->showField(QString::fromStdString(citation.field));
}

void TrafficPage::showEvidence(ExchangeId id) {
    const auto exchange = m_sources->store()->find(id);
    if (exchange == nullptr) {
        m_messages->showMessage(StatusKind::Info, tr("That exchange is no longer stored."));
        return;
    }
    m_tools->setFollowing(false);
    m_tabs->selector().setCurrentIndex(TrafficTabs::ExchangeTab);
    if (!m_model->indexOf(id).isValid()) {
        m_model->unfold(*exchange);
        m_model->setTimeRange({});
        m_model->setClients({});
    }
    choose(id);
}

void TrafficPage::chooseAt(std::int64_t timeMs) {
    if (const auto rows = m_model->shown(); !rows.empty()) {
        showEvidence(
            std::ranges::min(rows, {}, [timeMs](const auto& row) { return std::abs(row->times.wallMs - timeMs); })->id);
    } else {
        m_selection->showExchange(nullptr);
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
    QMenu& menu = m_tools->rowMenu();
    auto* action = new QAction(icon(QStringLiteral("filter")), tr("Filter by this value"), &menu);
    menu.insertAction(menu.actions().constFirst(), action);
    connect(action, &QAction::triggered, this,
            [this] { setFilterText(narrowedToCell(m_filter->text(), *m_model, m_table->currentIndex())); });
}

void TrafficPage::showWarnings() {
    m_selection->showExchange(nullptr);
    m_model->setClients({});
    setFilterText(QStringLiteral("warning:true"));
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

void TrafficPage::askForReplay() {
    whenFiltered([this] { Q_EMIT replayWanted(m_model->shown(), m_sources->name()); });
}

void TrafficPage::setFilterText(const QString& text) {
    m_filter->setText(text);
    readFilter();
}

// With an invalid filter, the list stays as it was.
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
    connect(m_model, &TrafficModel::foldingChanged, this, &TrafficPage::updateCount);
    useCompactRows(*m_table);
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
        m_exchange->showRecordHit();
    }
}

void TrafficPage::setCluster(const ClusterView& view) {
    m_exchange->setNames(entityNames(view.snapshot.get()));
}

void TrafficPage::takeNew() {
    m_model->append();
}

void TrafficPage::updateCount() {
    const auto shown = static_cast<std::uint64_t>(m_model->shownCount());
    const std::uint64_t waiting = m_model->waitingCount();
    const bool nothing = shown + m_model->hiddenCount() + waiting == 0 && !m_sources->isCapture();
    constexpr std::uint64_t kLongFiltering = 10'000;
    const bool searchesRecords = m_model->recordMatches() != nullptr;
    const bool isLong = waiting > (searchesRecords ? 0 : kLongFiltering) && !m_filter->text().isEmpty();
    tellJob(*m_filter,
            isLong ? tr("filtering: %1 remaining").arg(grouped(static_cast<std::int64_t>(waiting))) : QString(),
            [this] { setFilterText({}); });
    m_empty->setVisible(nothing);
    m_rows->setVisible(!nothing);
    m_export->setEnabled(shown > 0);
    QString text = countText(shown, tr("exchange"), tr("exchanges"));
    if (m_model->hiddenCount() > 0) {
        text = tr("%1 of %2")
                   .arg(grouped(static_cast<std::int64_t>(shown)),
                        countText(shown + m_model->hiddenCount(), tr("exchange"), tr("exchanges")));
    }
    if (const std::size_t folded = m_model->foldedCount(); folded > 0) {
        text += tr(" · %1 in folded runs").arg(grouped(static_cast<std::int64_t>(folded)));
    }
    if (waiting > 0) {
        text += tr(" · %1 not filtered yet").arg(grouped(static_cast<std::int64_t>(waiting)));
    }
    if (const ExchangeStoreStatus stored = m_sources->store()->status(); stored.evicted > 0) {
        text += tr(" · oldest %1 dropped").arg(grouped(static_cast<std::int64_t>(stored.evicted)));
    } else if (stored.kept < stored.appended && m_internal->isChecked()) {
        text += tr(" · old polls dropped");
    }
    m_recordSearch->refresh(m_filter->text());
    m_unknown->report(m_model->filter(), m_model->tally().unknownText("exchange"));
    m_count->setText(nothing ? QString() : text);
    m_nothing->setText(emptyListText());
}

QString TrafficPage::emptyListText() const {
    if (m_sources->isCapture() && m_sources->paths().isEmpty()) {
        return tr("This source has no capture or recording. File > Add files to source adds one.");
    }
    if (m_model->waitingCount() > 0) {
        return m_model->recordMatches() != nullptr ? tr("Searching records…") : tr("Filtering exchanges…");
    }
    if (m_model->hiddenCount() == 0) {
        return tr("No exchanges.");
    }
    if (m_model->timeRange()) {
        return tr("No exchanges match in this time range.");
    }
    if (m_filter->text().isEmpty() && m_model->clients().empty() && m_model->foldedCount() == 0) {
        return tr("Only background requests so far. Start the proxy and run a client, or send a request in Compose.");
    }
    if (!m_model->filter().isEmpty() && m_model->tally().matches() == 0) {
        return emptyResultText(m_model->filter(), m_model->tally(), "exchange");
    }
    if (!m_model->filter().isEmpty() && m_model->foldedCount() == 0) {
        return tr("The matches are background requests, of other clients, or no longer stored.");
    }
    return tr("No exchanges match the filter.");
}

void TrafficPage::focusFilter() {
    m_filter->setFocus(Qt::ShortcutFocusReason);
    m_filter->selectAll();
}

void TrafficPage::choose(ExchangeId id) {
    const QModelIndex index = m_model->indexOf(id);
    if (index.isValid()) {
        m_table->selectionModel()->setCurrentIndex(index,
                                                   QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        m_table->scrollTo(index);
    } else if (const auto exchange = m_sources->store()->find(id)) {
        // The list is behind the store, or filtered: afterLooking() selects the row when it appears.
        m_table->selectionModel()->clear();
        m_selection->showExchange(exchange);
    }
}

void TrafficPage::openInCompose() {
    if (m_exchange->chosen()) {
        Q_EMIT composeWanted(m_exchange->chosenAsShown());
    }
}

}  // namespace brokerscope
