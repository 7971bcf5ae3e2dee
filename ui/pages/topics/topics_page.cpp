#include "ui/pages/topics/topics_page.h"

#include "core/workbench/groups/byte_budget.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/pages/topics/overview/overview_export_button.h"
#include "ui/pages/topics/overview/overview_tab.h"
#include "ui/pages/topics/payload_filters.h"
#include "ui/pages/topics/state/broker_comparison_window.h"
#include "ui/pages/topics/state/key_history_panel.h"
#include "ui/pages/topics/state/state_panel.h"
#include "ui/pages/topics/topic_exporter.h"
#include "ui/parts/cluster_names.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/empty_page.h"

#include <QPushButton>
#include <QSplitter>
#include <QTableView>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kPickerWidth = 290;
constexpr int kRecordsWidth = 1000;
constexpr int kRecordRowsHeight = 315;
constexpr int kRecordDetailHeight = 285;

// Stepping through the list reads nothing.
constexpr std::chrono::milliseconds kSettleTime{200};

}  // namespace

TopicsPage::TopicsPage(Workbench& workbench, const ReadingContext& context, QWidget* parent)
    : QWidget(parent)
    , m_workbench(workbench)
    , m_context(context)
    , m_directory(new TopicDirectory(workbench, context, this))
    , m_exporter(new TopicExporter(this))
    , m_picker(new TopicPicker(this))
    , m_columns(new QSplitter(Qt::Horizontal, this)) {
    m_columns->addWidget(m_picker);
    m_columns->addWidget(makeRecordSide());
    m_columns->setChildrenCollapsible(false);
    m_columns->setHandleWidth(Metrics::Spacing);
    m_columns->setStretchFactor(1, 1);
    keepSizes(*m_columns, "topics/columns");
    m_columns->setSizes({kPickerWidth, kRecordsWidth});
    m_empty = new EmptyPage(QStringLiteral("topics"), tr("No topics"), {}, tr("Connect…"), this);
    connect(m_empty, &EmptyPage::actionWanted, this, &TopicsPage::connectWanted);
    connect(m_nothingRead, &EmptyPage::actionWanted, m_loader, &RecordLoader::read);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Spacing, Metrics::Margin, Metrics::Margin);
    layout->addWidget(m_columns, 1);
    layout->addWidget(m_empty, 1);
    connectTabs();
    connectParts();
    connectRecords();
    auto* sizes = new QTimer(this);
    sizes->callOnTimeout(this, [this] {
        if (isVisible()) {
            m_directory->expireSizes();
            m_directory->askSizes();
        }
    });
    sizes->start(ByteBudget::kSizesInterval);
    showTopic();
    updateShown();
}

QWidget* TopicsPage::makeRecordSide() {
    auto* side = new QWidget(this);
    m_bar = new TopicReadingBar(side);
    m_tabs = new TopicTabs(m_workbench, m_context, *m_directory, side);
    m_messages = new TopicMessageBar(side);
    connect(m_messages, &TopicMessageBar::schemaRetryRequested, this, &TopicsPage::schemaReloadRequested);
    m_opener = new TopicOpener(*m_directory, *m_picker, *m_messages);
    m_rows = new TopicRowsView(side);
    m_feed = std::make_unique<RecordFeed>(*m_rows);
    m_nothingRead = new EmptyPage(QStringLiteral("topics"), {}, {}, {}, side);
    m_detail = new TopicRecordPanel(m_context.registry(), m_rows->model(), side);
    const TopicsParts parts{m_origin,    *m_directory, *m_picker, *m_bar, *m_tabs,
                            *m_messages, *m_rows,      *m_detail, *m_feed};
    m_loader = new RecordLoader(m_workbench, m_context, parts, this);
    m_links = new TopicLinks(m_workbench, parts, *m_opener, *m_loader, this);
    m_parts = new QSplitter(Qt::Vertical, side);
    m_parts->addWidget(m_rows);
    m_parts->addWidget(m_detail);
    m_parts->setChildrenCollapsible(false);
    m_parts->setHandleWidth(Metrics::Spacing);
    m_parts->handle(1)->setBackgroundRole(QPalette::Window);
    m_parts->handle(1)->setAutoFillBackground(true);
    keepSizes(*m_parts, "topics/parts");
    m_parts->setSizes({kRecordRowsHeight, kRecordDetailHeight});
    auto* records = new QVBoxLayout(&m_tabs->records());
    records->setContentsMargins({});
    records->addWidget(m_parts);
    records->addWidget(m_nothingRead);
    auto* layout = new QVBoxLayout(side);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_bar);
    layout->addWidget(m_messages);
    layout->addWidget(m_tabs, 1);
    return side;
}

void TopicsPage::connectTabs() {
    m_settled = new QTimer(this);
    m_settled->setSingleShot(true);
    m_settled->callOnTimeout(this, &TopicsPage::readNewest);
    connect(&m_tabs->overview(), &OverviewTab::statusChanged, this, &TopicsPage::showStatus);
    connect(&m_bar->overviewAction(), &QPushButton::clicked, &m_tabs->overview(), &OverviewTab::act);
    connect(&m_bar->overviewAction(), &QPushButton::clicked, m_directory, &TopicDirectory::refreshSizes);
    connect(&m_tabs->overviewExport(), &OverviewExportButton::finished, this,
            [this](bool isGood, const QString& message) {
                m_messages->showMessage(isGood ? StatusKind::Ok : StatusKind::Error, message);
            });
    connect(m_tabs, &TopicTabs::currentChanged, this, &TopicsPage::showTab);
    connect(m_tabs, &TopicTabs::groupActivated, this, &TopicsPage::groupWanted);
    connect(m_tabs, &TopicTabs::partitionActivated, this, [this](const QString& partition) {
        m_bar->setStart({partition.toInt(), firstStartOf(*m_picker->chosen())});
        m_loader->read();
    });
    connect(m_tabs, &TopicTabs::comparisonRequested, this, &TopicsPage::compareWithBrokers);
    connect(&m_tabs->state(), &StatePanel::recordWanted, m_links, &TopicLinks::showLoadedRecord);
    connect(&m_tabs->state(), &StatePanel::historyRequested, this, [this] { m_loader->readHistory(true); });
    m_tabs->state().setPartitions({[this](std::int32_t partition) {
                                       return topicSource(m_workbench, m_context, *m_picker->chosen(), {partition},
                                                          KeptResponses::Small);
                                   },
                                   [this](std::int32_t partition) { return bytesOf(*m_picker->chosen(), partition); }});
}

void TopicsPage::connectParts() {
    connect(m_loader, &RecordLoader::started, this, [this] {
        showStatus();
        showState();
        updateShown();
    });
    connect(m_links, &TopicLinks::topicMissing, this, &TopicsPage::updateShown);
    connect(m_messages, &TopicMessageBar::schemaRetryRequested, m_loader, &RecordLoader::read);
    connect(m_picker, &TopicPicker::chosenChanged, this, &TopicsPage::showTopic);
    connect(m_picker, &TopicPicker::readWanted, m_loader, &RecordLoader::read);
    connect(m_bar, &TopicReadingBar::readWanted, m_loader, &RecordLoader::read);
    connect(m_bar, &TopicReadingBar::pauseWanted, m_feed.get(), &RecordFeed::togglePause);
    connect(m_bar, &TopicReadingBar::cancelWanted, this, &TopicsPage::cancel);
    connect(m_bar, &TopicReadingBar::exportWanted, this, [this](TopicExportForm form) {
        const QString path = askForExportPath(this, form, QString::fromStdString(m_rows->model().context().topic));
        if (!path.isEmpty()) {
            saveAs(form, path);
        }
    });
    connect(m_bar, &TopicReadingBar::exportCancelWanted, m_exporter, &TopicExporter::cancel);
    connect(m_directory, &TopicDirectory::sizesCame, this, [this](const TopicSizes& sizes) {
        m_picker->model().setSizes(sizes);
        m_bar->showSize(m_picker->chosen());
        if (m_picker->chosen() != nullptr) {
            m_feed->setSizes(*m_picker->chosen());
        }
        if (m_tabs->current() == TopicTabs::Tab::Overview) {
            readNewest();
        }
    });
    connect(m_directory, &TopicDirectory::transactionNamed, this, &TopicsPage::showStatus);
    connect(m_opener, &TopicOpener::progressed, this, &TopicsPage::updateShown);
    connect(m_opener, &TopicOpener::finished, this, [this] {
        m_tabs->overview().forget();
        if (m_picker->model().rowCount() == 1 && isVisible() && m_messages->cause().isEmpty()) {
            m_loader->read();
            m_rows->awaitFirst();
        }
    });
    connect(m_exporter, &TopicExporter::finished, this, [this](bool isGood, const QString& sentence) {
        m_bar->showExporting(false);
        m_messages->showMessage(isGood ? StatusKind::Ok : StatusKind::Error, sentence);
        Q_EMIT saved(isGood);
    });
}

void TopicsPage::connectRecords() {
    connect(m_rows, &TopicRowsView::placeChosen, m_detail, &TopicRecordPanel::show);
    connect(m_rows, &TopicRowsView::placeChosen, this, &TopicsPage::showState);
    connect(m_rows, &TopicRowsView::placeChosen, this, &TopicsPage::showBounds);
    connect(m_rows, &TopicRowsView::recordMissing, this, [this](int partition, qint64 offset) {
        m_messages->showMissingRecord(m_feed->status(), partition, offset, m_rows->selected().isValid());
    });
    linkPayloadToFilter(m_detail->inspector(), m_rows->filterBar(), m_rows->model());
    const RecordFilterBar* filter = &m_rows->filterBar();
    connect(filter, &RecordFilterBar::searchRequested, this, [this](std::optional<std::int32_t> partition) {
        m_loader->readFrom({partition}, {.textSearch = TextSearch::Always});
    });
    connect(filter, &RecordFilterBar::continueRequested, m_feed.get(), &RecordFeed::resume);
    connect(filter, &RecordFilterBar::stopRequested, m_feed.get(), &RecordFeed::togglePause);
    connect(filter, &RecordFilterBar::applied, m_loader, &RecordLoader::followFilter, Qt::QueuedConnection);
    connect(m_feed.get(), &RecordFeed::statusChanged, this, &TopicsPage::showStatus);
    connect(m_feed.get(), &RecordFeed::settled, this, &TopicsPage::showState);
    connect(m_feed.get(), &RecordFeed::settled, m_detail, &TopicRecordPanel::showHistory);
    connect(m_feed.get(), &RecordFeed::settled, m_loader, &RecordLoader::widenUnlessFound, Qt::QueuedConnection);
    connect(&m_detail->history(), &KeyHistoryPanel::historyRequested, this, [this] { m_loader->readHistory(true); });
    connect(m_directory, &TopicDirectory::groupsListed, filter, &RecordFilterBar::addGroups);
    connect(m_detail, &TopicRecordPanel::placeRequested, m_rows, &TopicRowsView::choose);
    connect(&m_detail->history(), &KeyHistoryPanel::recordWanted, m_rows, &TopicRowsView::chooseRecord);
}

void TopicsPage::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    showBounds();
}

void TopicsPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    showBounds();
    m_settled->start(kSettleTime);
    m_directory->askSizes();
}

void TopicsPage::setCluster(const ClusterView& view) {
    m_origin.snapshot = view.snapshot;
    m_detail->inspector().setNames(entityNames(m_origin.snapshot.get()));
    m_picker->setCluster(m_origin.files.isEmpty() ? m_origin.snapshot.get() : nullptr);
    m_directory->setCluster(m_origin.snapshot);
    m_picker->model().setSizes(m_directory->sizes());
    m_detail->history().setTopicNames(m_directory->topicNames());
    if (isVisible()) {
        m_directory->askSizes();
    }
    const auto connection = m_origin.snapshot ? m_workbench.settings().identity : nullptr;
    if (std::exchange(m_connection, connection) != connection) {
        followConnection();
    } else {
        m_links->followRecreatedTopic();
    }
    updateShown();
}

// Records outlast a disconnect, but never appear under another cluster's name.
void TopicsPage::followConnection() {
    delete findChild<BrokerComparisonWindow*>();
    const QString previous = m_cluster;
    if (m_origin.snapshot != nullptr) {
        m_cluster =
            QString::fromStdString(m_origin.snapshot->clusterId.empty() ? m_origin.snapshot->answeredBy.toString()
                                                                        : m_origin.snapshot->clusterId);
    }
    m_tabs->overview().forget();
    if (!m_loader->isOfCluster()) {
        return;
    }
    if (m_origin.snapshot == nullptr) {
        m_feed->cancel();
    } else if (m_cluster != previous) {
        m_messages->clear();
        showTopic();
        m_tabs->overview().forget();
    } else if (hasReading() && m_feed->status().problem && m_feed->status().records == 0) {
        m_loader->read();
    }
}

void TopicsPage::open(const QString& path) {
    m_messages->clear();
    m_opener->add(path);
}

void TopicsPage::showCluster() {
    showFiles({}, {});
    m_picker->setCluster(m_origin.snapshot.get());
    m_directory->refreshSizes();
    updateShown();
}

void TopicsPage::showFiles(const QString& name, const QStringList& paths, const QString& note) {
    m_origin.files = name;
    m_origin.filesNote = note;
    m_messages->clear();
    m_opener->replaceAll(paths);
}

// What was read of another topic goes with its choice.
void TopicsPage::showTopic() {
    m_loader->clear();
    m_tabs->overview().clear();
    m_rows->setFilterText({});
    m_rows->begin({&m_context.registry(), {}, {}, m_context.limits()}, false);
    m_rows->setStability({});
    m_bar->setTopic(m_picker->chosen());
    m_bar->showStatus(nullptr);
    showTab();
}

void TopicsPage::readNewest() {
    if (isVisible()) {
        m_loader->readNewest();
    }
}

void TopicsPage::reload() {
    const ListedTopic* topic = m_picker->chosen();
    m_directory->refreshSizes();
    if (topic == nullptr || !topic->isOfCluster() || m_origin.snapshot == nullptr) {
        return;
    }
    if (m_tabs->current() == TopicTabs::Tab::Overview) {
        m_tabs->overview().reload();
    } else if (ReadingStart start = m_feed->start(); hasReading() && !(start.follow && isReading())) {
        RecordOptions options = m_feed->options();
        options.endOffset.reset();
        // Nothing follows the new end.
        start.from = start.from == FetchFrom::End ? firstStartOf(*topic) : start.from;
        start.follow = false;
        m_loader->readFrom(start, options);
        m_rows->awaitLast();
    }
    showTab();
}

void TopicsPage::showTab() {
    m_tabs->clearOverviews();
    m_settled->start(kSettleTime);
    updateShown();
    if (m_tabs->current() == TopicTabs::Tab::State) {
        const TopicRowsModel& model = m_rows->model();
        const TopicRowsModel::Place& selected = m_rows->selected();
        const auto partition = selected.isValid() ? selected.batch().partition : m_feed->start().partition;
        const bool lacksHistory = hasReading() && !model.coverage().hasHistory() && model.evictedCount() == 0;
        if (lacksHistory && !isKnownToBeLarge(*m_picker->chosen(), partition)) {
            m_loader->readHistory(false);
        } else if (!selected.isValid()) {
            m_rows->awaitLast();
        }
    }
    showState();
    showStatus();
}

void TopicsPage::showState() {
    const TopicRowsModel::Place place = m_rows->model().lastPlace(m_rows->table().currentIndex());
    m_tabs->state().setCoverage(m_rows->model().coverage(), m_rows->model().evictedCount() > 0);
    m_tabs->state().show(place, m_rows->model().context(), m_detail->historyOf(place));
}

void TopicsPage::showBounds() {
    const TopicRowsModel::Place& place = m_rows->selected();
    const std::int32_t partition = place.isValid() ? place.batch().partition : m_feed->start().partition.value_or(-1);
    const QString topic = QString::fromStdString(m_rows->model().context().topic);
    const QString bounds = hasReading() && isVisible() ? boundsText(topic, m_feed->status(), partition) : QString();
    if (std::exchange(m_bounds, bounds) != bounds) {
        Q_EMIT boundsChanged(bounds);
    }
}

void TopicsPage::showStatus() {
    const OverviewTab& overview = m_tabs->overview();
    const bool isOverview = m_tabs->current() == TopicTabs::Tab::Overview;
    m_bar->showOverview(overview.statusText(), isOverview ? overview.actionText() : QString());
    if (!hasReading()) {
        return;
    }
    const TopicReadingStatus status = m_feed->status();
    m_bar->showStatus(&status, m_feed->start());
    showBounds();
    const auto heldBack = std::ranges::find_if(status.partitions, &TopicPartitionStatus::isHeldBack);
    // A cluster can only name the producers of its own topics: the ids of a file may be anybody's there.
    const bool canAsk = m_loader->isOfCluster() && heldBack != status.partitions.end() && heldBack->open;
    m_rows->setStability(
        stabilityText(status, canAsk ? m_directory->transactionalId(heldBack->open->producerId) : QString()));
    m_messages->showProblems(status);
}

void TopicsPage::compareWithBrokers() {
    if (m_origin.snapshot == nullptr || m_picker->chosen() == nullptr) {
        m_messages->showMessage(
            StatusKind::Info, tr("Nothing to compare yet."),
            tr("Connect to a cluster, then select an internal topic from it or from a log folder."));
        return;
    }
    delete findChild<BrokerComparisonWindow*>();
    auto* window = new BrokerComparisonWindow(this);
    connect(window, &BrokerComparisonWindow::recordWanted, m_links, &TopicLinks::showLoadedRecord);
    connect(m_picker, &TopicPicker::chosenChanged, window, &QWidget::close);
    window->compare(m_workbench, m_context, *m_picker->chosen(), m_origin.snapshot);
    window->show();
}

void TopicsPage::cancel() {
    m_feed->cancel();
    m_tabs->overview().stop();
}

void TopicsPage::wantGroup() {
    if (!m_detail->group().isEmpty()) {
        Q_EMIT groupWanted(m_detail->group());
    }
}

void TopicsPage::focusFilter() {
    m_tabs->setCurrent(TopicTabs::Tab::Records);
    m_rows->focusFilter();
}

void TopicsPage::saveAs(TopicExportForm form, const QString& path) {
    const TopicRowsModel& model = m_rows->model();
    const bool isStarted = m_exporter->start({model.context(), form, model.shownRows(), model.transactions()}, path);
    if (!isStarted) {
        m_messages->showMessage(StatusKind::Warning, tr("Another export is in progress."),
                                tr("Wait for it to finish, or use Export > Cancel export."));
    }
    m_bar->showExporting(m_exporter->isRunning());
}

void TopicsPage::updateShown() {
    const bool isAny =
        m_opener->isOpening() || m_picker->model().rowCount() > 0 || hasReading() || !m_messages->cause().isEmpty();
    m_empty->setVisible(!isAny);
    m_empty->setAction(m_origin.files.isEmpty() ? tr("Connect…") : QString());
    m_empty->setNextStep(
        m_origin.files.isEmpty()
            ? tr("Browse the records of any topic. Internal topics are decoded to show committed offsets and open "
                 "transactions. Connect to a broker, or open a log folder, a capture or a recording.")
            : tr("%1 has no segments, captures or recordings.").arg(m_origin.files));
    m_columns->setVisible(isAny);
    const bool isRead = hasReading();
    m_parts->setVisible(isRead);
    m_nothingRead->setVisible(!isRead);
    m_tabs->setTopic(m_picker->chosen());
    const bool isChosen = m_picker->chosen() != nullptr;
    m_nothingRead->setNextStep(isChosen ? tr("Select a start position, then consume this topic's records.")
                                        : tr("Select a topic to see its records."));
    m_nothingRead->setAction(isChosen ? tr("Consume") : QString());
}

}  // namespace brokerscope
