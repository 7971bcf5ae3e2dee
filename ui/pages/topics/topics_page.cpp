#include "ui/pages/topics/topics_page.h"

#include "core/internal_topics/group_type.h"
#include "core/workbench/groups/group_location.h"
#include "core/workbench/topics/captured_topics.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/parts/cluster_names.h"
#include "ui/pages/parts/filter_field.h"
#include "ui/pages/parts/page_metrics.h"
#include "ui/pages/topic_data/topic_directory.h"
#include "ui/pages/topic_data/topic_sources.h"
#include "ui/pages/topic_data/topic_words.h"
#include "ui/pages/topic_state/broker_comparison_window.h"
#include "ui/pages/topic_state/topic_answers_panel.h"
#include "ui/pages/topics/topic_exporter.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_reading_bar.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/kept_sizes.h"
#include "ui/widgets/title_bar.h"

#include <QFileInfo>
#include <QPushButton>
#include <QSplitter>
#include <QTableView>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kPickerWidth = 315;
constexpr int kRecordsWidth = 950;
constexpr std::chrono::seconds kSizesInterval{30};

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
    setUpEmpty();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Spacing, Metrics::Margin, Metrics::Margin);
    layout->addWidget(m_columns, 1);
    layout->addWidget(m_empty, 1);
    connectTabs();
    connectParts();
    auto* sizes = new QTimer(this);
    sizes->callOnTimeout(this, [this] {
        if (isVisible()) {
            m_directory->refreshSizes();
        }
    });
    sizes->start(kSizesInterval);
    showTopic();
    updateShown();
}

TopicsPage::~TopicsPage() = default;

QWidget* TopicsPage::makeRecordSide() {
    auto* side = new QWidget(this);
    m_bar = new TopicReadingBar(side);
    m_tabs = new TopicTabs(m_workbench, m_context, side);
    m_messages = new TopicMessageBar(side);
    connect(m_messages, &TopicMessageBar::schemaRetryRequested, this, &TopicsPage::schemaReloadRequested);
    connect(m_messages, &TopicMessageBar::schemaRetryRequested, this, &TopicsPage::read);
    m_rows = new TopicRowsView(side);
    m_nothingRead = new EmptyPage(QStringLiteral("topics"), {}, {}, {}, side);
    m_detail = new TopicRecordPanel(m_context.registry(), side);
    auto* compare = new QPushButton(icon(QStringLiteral("compare")), tr("Compare with brokers…"), side);
    compare->setToolTip(tr("Compare the state built from the records with what the brokers report now"));
    connect(compare, &QPushButton::clicked, this, &TopicsPage::compareWithBrokers);
    m_detail->answers().titleBar().addAfter(compare);
    m_parts = new QSplitter(Qt::Vertical, side);
    m_parts->addWidget(m_rows);
    m_parts->addWidget(m_detail);
    m_parts->setChildrenCollapsible(false);
    m_parts->setHandleWidth(Metrics::Spacing);
    keepSizes(*m_parts, "topics/parts");
    m_parts->setSizes({PageMetrics::kDetailsShare, PageMetrics::kDetailsShare});
    auto* layout = new QVBoxLayout(side);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_bar);
    layout->addWidget(m_tabs);
    layout->addWidget(m_messages);
    layout->addWidget(m_parts, 1);
    layout->addWidget(m_nothingRead, 1);
    for (TopicOverview* overview : m_tabs->overviews()) {
        layout->addWidget(overview, 1);
    }
    return side;
}

void TopicsPage::connectTabs() {
    m_settled = new QTimer(this);
    m_settled->setSingleShot(true);
    m_settled->callOnTimeout(this, &TopicsPage::readNewest);
    connect(m_tabs, &TopicTabs::currentChanged, this, &TopicsPage::showTab);
    connect(m_tabs, &TopicTabs::formatsRequested, this, &TopicsPage::formatsRequested);
    connect(m_tabs, &TopicTabs::groupActivated, this, &TopicsPage::groupWanted);
    connect(m_tabs, &TopicTabs::partitionActivated, this, [this](const QString& partition) {
        m_bar->setStart({partition.toInt(), firstStartOf(*m_picker->chosen())});
        read();
    });
}

void TopicsPage::setUpEmpty() {
    m_empty = new EmptyPage(QStringLiteral("topics"), tr("No topics"), {}, tr("Connect…"), this);
    connect(m_empty, &EmptyPage::actionWanted, this, &TopicsPage::connectWanted);
    connect(m_nothingRead, &EmptyPage::actionWanted, this, &TopicsPage::read);
}

void TopicsPage::connectParts() {
    connect(m_picker, &TopicPicker::chosenChanged, this, &TopicsPage::showTopic);
    connect(m_picker, &TopicPicker::readWanted, this, &TopicsPage::read);
    connect(m_picker, &TopicPicker::cancelWanted, m_directory, &TopicDirectory::cancelCapture);
    connect(m_bar, &TopicReadingBar::readWanted, this, &TopicsPage::read);
    connect(m_bar, &TopicReadingBar::pauseWanted, this, &TopicsPage::togglePause);
    connect(m_bar, &TopicReadingBar::cancelWanted, this, &TopicsPage::cancel);
    connect(m_bar, &TopicReadingBar::exportWanted, this, &TopicsPage::askForExport);
    connect(m_bar, &TopicReadingBar::exportCancelWanted, m_exporter, &TopicExporter::cancel);
    connect(m_rows, &TopicRowsView::placeChosen, this, [this](const TopicRowsModel::Place& place) {
        const TopicRowsModel& model = m_rows->model();
        m_detail->show(place, model.context(), place.isValid() ? model.state(place.batch()) : TransactionState::None,
                       model.pieces());
    });
    connect(m_rows, &TopicRowsView::wholeTopicRequested, this, [this] {
        m_bar->from().setCurrentIndex(static_cast<int>(FetchFrom::Beginning));
        read();
    });
    connect(m_rows, &TopicRowsView::groupFiltered, this, &TopicsPage::followGroupFilter, Qt::QueuedConnection);
    connect(m_detail, &TopicRecordPanel::groupWanted, this, &TopicsPage::groupWanted);
    connect(m_detail, &TopicRecordPanel::recordWanted, m_rows, &TopicRowsView::chooseRecord);
    connect(m_detail, &TopicRecordPanel::filterWanted, m_rows, &TopicRowsView::setFilterText);
    connect(m_detail, &TopicRecordPanel::pathHovered, this, &TopicsPage::pathHovered);
    connect(m_directory, &TopicDirectory::sizesCame, this, [this](const TopicSizes& sizes) {
        m_picker->model().setSizes(sizes);
        if (m_reading == nullptr) {
            m_bar->showSize(m_picker->chosen());
        }
    });
    connect(m_directory, &TopicDirectory::transactionNamed, this, &TopicsPage::showStatus);
    connect(&m_detail->answers(), &TopicAnswersPanel::hangingWanted, m_directory, &TopicDirectory::askHanging);
    connect(m_directory, &TopicDirectory::hangingFound, &m_detail->answers(), &TopicAnswersPanel::setHanging);
    connect(m_directory, &TopicDirectory::filesListed, this,
            [this](const QString& path, const std::vector<FileTopic>& topics) {
                m_picker->addFiles(path, topics);
                openNext();
            });
    connect(m_directory, &TopicDirectory::filesFailed, this, [this](const QString& sentence) {
        m_messages->showMessage(StatusKind::Error, sentence,
                                tr("Open a segment, a partition folder or a log directory."));
        openNext();
    });
    connect(m_directory, &TopicDirectory::archiveDamaged, this, [this](const QString& message) {
        m_messages->showMessage(StatusKind::Error, message, tr("Records after the damage are missing."));
    });
    connect(m_directory, &TopicDirectory::captureGrew, this,
            [this](const QString& path, const CapturedTopicsPiece& piece) {
                m_picker->showReading(QFileInfo(path).fileName(), piece.progress.percent());
                updateShown();
            });
    connect(m_directory, &TopicDirectory::captureRead, this, &TopicsPage::takeCapture);
    connect(m_exporter, &TopicExporter::finished, this, [this](bool isGood, const QString& sentence) {
        m_bar->showExporting(false);
        m_messages->showMessage(isGood ? StatusKind::Ok : StatusKind::Error, sentence);
        Q_EMIT saved(isGood);
    });
}

void TopicsPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    m_settled->start(kSettleTime);
    m_directory->askSizes();
}

void TopicsPage::setCluster(const ClusterView& view) {
    m_snapshot = view.snapshot;
    m_detail->setNames(entityNames(m_snapshot.get()));
    m_picker->setCluster(m_files.isEmpty() ? m_snapshot.get() : nullptr);
    m_directory->setCluster(m_snapshot);
    m_detail->setTopicNames(m_directory->topicNames());
    if (isVisible()) {
        m_directory->askSizes();
    }
    const auto connection = m_snapshot ? m_workbench.settings().identity : nullptr;
    if (std::exchange(m_connection, connection) != connection) {
        followConnection();
    }
    updateShown();
}

// Records outlast a disconnect, but never appear under another cluster's name.
void TopicsPage::followConnection() {
    delete findChild<BrokerComparisonWindow*>();
    const QString previous = m_cluster;
    if (m_snapshot != nullptr) {
        m_cluster = QString::fromStdString(m_snapshot->clusterId.empty() ? m_snapshot->answeredBy.toString()
                                                                         : m_snapshot->clusterId);
    }
    if (m_reading == nullptr || !m_isOfCluster) {
        return;
    }
    if (m_snapshot == nullptr) {
        m_reading->cancel();
    } else if (m_cluster != previous) {
        m_messages->clear();
        showTopic();
    } else if (const TopicReadingStatus status = m_reading->status(); status.problem && status.records == 0) {
        read();
    }
}

void TopicsPage::takeCapture(const QString& path, const CapturedTopicsPiece& piece, bool isCancelled) {
    if (!m_directory->isReadingCapture()) {
        m_picker->showReading({});
    }
    m_picker->addCaptured(piece.topics);
    m_unopened = isCancelled ? QStringList() : m_unopened;
    openNext();
    m_messages->showCapture(path, piece, isCancelled);
    updateShown();
}

void TopicsPage::open(const QString& path) {
    m_messages->clear();
    m_unopened.append(path);
    if (!m_isOpening) {
        openNext();
    }
}

void TopicsPage::openNext() {
    m_isOpening = !m_unopened.isEmpty();
    if (m_isOpening) {
        m_directory->open(m_unopened.takeFirst());
    } else if (m_whenOpened) {
        std::exchange(m_whenOpened, {})();
    } else if (m_picker->model().rowCount() == 1 && isVisible() && m_messages->cause().isEmpty()) {
        read();
        m_wantedRecord = WantedRecord();
    }
    updateShown();
}

bool TopicsPage::defers(std::function<void()> action) {
    m_whenOpened = m_isOpening ? std::move(action) : nullptr;
    return m_isOpening;
}

void TopicsPage::showCluster() {
    showFiles({}, {});
    m_picker->setCluster(m_snapshot.get());
    m_directory->refreshSizes();
    updateShown();
}

void TopicsPage::showFiles(const QString& name, const QStringList& paths, const QString& note) {
    m_files = name;
    m_filesNote = note;
    m_unopened = paths;
    m_whenOpened = nullptr;
    m_directory->closeFiles();
    m_picker->clear();
    m_messages->clear();
    openNext();
}

bool TopicsPage::chooseTopic(const QString& topic) {
    return m_picker->choose(topic) || m_picker->choose(topic, TopicOrigin::Files) ||
           m_picker->choose(topic, TopicOrigin::Capture);
}

void TopicsPage::showRecord(const QString& topic, int partition, qint64 offset, const QString& filter, bool isRead) {
    if (defers([=, this] { showRecord(topic, partition, offset, filter, isRead); })) {
        return;
    }
    if ((m_picker->chosen() == nullptr || m_picker->chosen()->name != topic) && !chooseTopic(topic)) {
        m_messages->showMessage(StatusKind::Info, tr("This source has no records of %1.").arg(topic));
        updateShown();
        return;
    }
    if (offset >= 0) {
        m_tabs->showRecords();
    }
    if (filter != m_rows->filter().text()) {
        m_rows->setFilterText(filter);
    }
    if (isRead || (offset >= 0 && !m_rows->chooseRecord(partition, offset))) {
        // The state of an internal topic needs the records before.
        const bool isFromStart = offset < 0 || m_picker->chosen()->isInternal || !m_files.isEmpty();
        m_bar->setStart({partition >= 0 ? std::optional(partition) : std::nullopt,
                         isFromStart ? FetchFrom::Beginning : FetchFrom::Offset, isFromStart ? 0 : offset});
        read();
        m_wantedRecord = WantedRecord{partition, offset};
    }
}

// Files may have some partitions only, so that the group's cannot be worked out.
void TopicsPage::showRecordsOf(const QString& group, const QString& filter) {
    if (defers([=, this] { showRecordsOf(group, filter); })) {
        return;
    }
    const QString topic = QString::fromLatin1(kOffsetsTopic.data(), static_cast<qsizetype>(kOffsetsTopic.size()));
    if (!chooseTopic(topic)) {
        m_messages->showMessage(
            StatusKind::Warning,
            m_files.isEmpty() ? tr("%1 does not exist on the cluster, or is not visible to this user.").arg(topic)
                              : tr("%1 has no records of %2.").arg(m_files, topic),
            m_files.isEmpty() ? tr("It is created with the first group, and reading it requires READ permission.")
                              : QString());
        updateShown();
        return;
    }
    ReadingStart start;
    const std::int32_t partition = groupPartition(group.toStdString(), m_picker->chosen()->partitions);
    start.partition = partition >= 0 && m_files.isEmpty() ? std::optional(partition) : std::nullopt;
    start.follow = m_files.isEmpty();
    m_bar->setStart(start);
    m_rows->setFilterText((QStringLiteral("group:") + quotedForFilter(group) + u' ' + filter).trimmed());
    read();
    if (!filter.isEmpty()) {
        m_wantedRecord = WantedRecord();
        m_detail->setView(TopicRecordPanel::View::History);
    }
    if (start.partition) {
        widenUnlessFound(group, *start.partition);
    }
}

// While one partition of __consumer_offsets is read, it is that of the group in the filter.
void TopicsPage::followGroupFilter(const QString& group) {
    const ListedTopic* topic = m_picker->chosen();
    const auto start = m_bar->start();
    if (m_reading == nullptr || topic == nullptr || !topic->isOfCluster() ||
        topic->name.toStdString() != kOffsetsTopic || !start || !start->partition) {
        return;
    }
    const std::int32_t partition = groupPartition(group.toStdString(), topic->partitions);
    if (partition != *start->partition) {
        ReadingStart moved;
        moved.partition = partition;
        moved.follow = start->follow;
        m_bar->setStart(moved);
        read();
        widenUnlessFound(group, partition);
    }
}

void TopicsPage::widenUnlessFound(const QString& group, std::int32_t partition) {
    m_locating.start(
        this,
        [&workbench = m_workbench, id = group.toStdString(), partition](const CancelToken& cancel) {
            return locateGroup(workbench, {id, partition, [&cancel] { return cancel.isCancelled(); }}).isAbsent;
        },
        [this, partition](bool isAbsent) {
            if (isAbsent) {
                ReadingStart start;
                start.follow = true;
                m_bar->setStart(start);
                read();
                m_messages->showMessage(
                    StatusKind::Info,
                    tr("Partition %1 has no records of this group: reading all partitions.").arg(partition));
            }
        });
}

// What was read of another topic goes with its choice.
void TopicsPage::showTopic() {
    cancel();
    m_reading.reset();
    m_rows->setFilterText({});
    m_rows->begin({&m_context.registry(), {}, {}, m_context.limits()}, false);
    m_rows->setStability({});
    m_bar->setTopic(m_picker->chosen());
    m_bar->showStatus(nullptr);
    showTab();
}

void TopicsPage::showTab() {
    for (TopicOverview* overview : m_tabs->overviews()) {
        overview->load(nullptr, nullptr);
    }
    m_settled->start(kSettleTime);
    updateShown();
}

void TopicsPage::readNewest() {
    constexpr std::int64_t kMaxUnaskedBytes = 64 << 20;
    const ListedTopic* topic = m_picker->chosen();
    if (topic == nullptr || !isVisible()) {
        return;
    }
    const auto start = m_bar->start();
    const bool isLargeState =
        topic->isOfCluster() && topic->isInternal && (topic->bytes < 0 || topic->bytes > kMaxUnaskedBytes);
    if (TopicOverview* overview = m_tabs->current()) {
        overview->load(topic, m_snapshot);
    } else if (m_reading == nullptr && !isLargeState &&
               (m_messages->cause().isEmpty() || m_picker->table().hasFocus())) {
        m_bar->setStart({{}, firstStartOf(*topic), 0, start && start->follow});
        read();
        m_showsNewest = true;
    }
}

void TopicsPage::read() {
    const auto start = m_bar->start();
    if (m_picker->chosen() == nullptr) {
        return;
    }
    if (!start) {
        m_messages->showMessage(StatusKind::Warning, m_bar->problem());
        return;
    }
    m_filesNote.isEmpty() || m_picker->chosen()->isInternal ? m_messages->clear()
                                                            : m_messages->showMessage(StatusKind::Info, m_filesNote);
    m_isOfCluster = m_picker->chosen()->isOfCluster();
    m_detail->answers().setCluster(m_isOfCluster ? m_snapshot : nullptr, &m_workbench);
    begin(topicSource(m_workbench, m_context, *m_picker->chosen(), *start), start->follow);
    m_showsNewest = m_isNewest = start->from == FetchFrom::BeforeEnd;
    m_tabs->showRecords();
}

void TopicsPage::begin(std::unique_ptr<TopicSource> source, bool isFollowing) {
    const std::string topic = m_picker->chosen()->name.toStdString();
    m_locating.cancel();
    m_reading.reset();
    m_wantedRecord.reset();
    TopicRowOptions options;
    options.decodedAs = internalTopicOf(m_context.registry(), topic);
    options.nameOf = m_directory->topicNames();
    m_detail->setTopicNames(options.nameOf);
    options.limits = m_context.limits();
    options.topic = topic;
    options.payloads = m_context.payloads();
    if (!options.decodedAs.empty() && options.decodedAs != topic) {
        m_messages->showMessage(
            StatusKind::Info,
            tr("Decoded as a copy of %1, based on its name.").arg(QString::fromStdString(options.decodedAs)));
    }
    m_rows->begin(
        {&m_context.registry(), topic, options.decodedAs, options.limits, {}, options.nameOf, options.payloads},
        isFollowing);
    m_reading = std::make_unique<TopicReading>(m_context.registry(), std::move(source), std::move(options));
    // Queued calls of a page that is gone are dropped; the reading goes before the page.
    m_reading->setNotice([this] { QMetaObject::invokeMethod(this, &TopicsPage::take, Qt::QueuedConnection); });
    m_reading->start();
    m_messages->forgetProblems();
    showStatus();
    updateShown();
}

void TopicsPage::take() {
    if (m_reading != nullptr) {
        const bool isOver = m_reading->status().isOver;
        m_rows->append(m_reading->take());
        if (isOver && std::exchange(m_showsNewest, false) && !m_rows->table().currentIndex().isValid()) {
            m_rows->table().selectRow(m_rows->model().rowCount() - 1);
            m_rows->table().scrollToBottom();
        }
        m_detail->setRecords(m_rows->model().context(), m_rows->model().pieces(), m_reading->status().isOver);
        showStatus();
        if (m_wantedRecord && m_wantedRecord->offset < 0 && m_rows->model().rowCount() > 0) {
            m_rows->table().selectRow(0);
        }
        if (m_wantedRecord && (m_rows->table().currentIndex().isValid() ||
                               m_rows->chooseRecord(m_wantedRecord->partition, m_wantedRecord->offset))) {
            m_wantedRecord.reset();
        }
    }
}

void TopicsPage::showStatus() {
    if (m_reading == nullptr) {
        return;
    }
    const TopicReadingStatus status = m_reading->status();
    m_bar->showStatus(&status);
    const auto heldBack = std::ranges::find_if(status.partitions, &TopicPartitionStatus::isHeldBack);
    // A cluster can only name the producers of its own topics: the ids of a file may be anybody's there.
    const bool canAsk = m_isOfCluster && heldBack != status.partitions.end() && heldBack->open;
    m_rows->setStability(
        stabilityText(status, canAsk ? m_directory->transactionalId(heldBack->open->producerId) : QString()));
    m_rows->setPartial(m_isNewest && status.wanted < offsetsInLog(status));
    m_messages->showProblems(status);
}

void TopicsPage::compareWithBrokers() {
    if (m_snapshot == nullptr || m_picker->chosen() == nullptr) {
        m_messages->showMessage(
            StatusKind::Info, tr("Nothing to compare yet."),
            tr("Connect to a cluster, then select an internal topic from it or from a log folder."));
        return;
    }
    delete findChild<BrokerComparisonWindow*>();
    auto* window = new BrokerComparisonWindow(this);
    connect(window, &BrokerComparisonWindow::recordWanted, this, [this](int partition, qint64 offset) {
        if (!m_rows->chooseRecord(partition, offset)) {
            m_messages->showMessage(StatusKind::Info, tr("That record is not loaded."),
                                    tr("Consume partition %1 from offset %2 or earlier.").arg(partition).arg(offset));
        }
    });
    connect(m_picker, &TopicPicker::chosenChanged, window, &QWidget::close);
    window->compare(m_workbench, m_context, *m_picker->chosen(), m_snapshot);
    window->show();
}

void TopicsPage::togglePause() {
    if (m_reading != nullptr) {
        m_reading->setPaused(!m_reading->status().isPaused);
        showStatus();
    }
}

void TopicsPage::cancel() {
    m_locating.cancel();
    if (m_reading != nullptr) {
        m_reading->cancel();
    }
}

void TopicsPage::wantGroup() {
    if (!m_detail->group().isEmpty()) {
        Q_EMIT groupWanted(m_detail->group());
    }
}

void TopicsPage::focusFilter() {
    m_rows->focusFilter();
}

void TopicsPage::askForExport(TopicExportForm form) {
    const QString path = askForExportPath(this, form, QString::fromStdString(m_rows->model().context().topic));
    if (!path.isEmpty()) {
        saveAs(form, path);
    }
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
        m_isOpening || m_picker->model().rowCount() > 0 || m_reading != nullptr || !m_messages->cause().isEmpty();
    m_empty->setVisible(!isAny);
    m_empty->setAction(m_files.isEmpty() ? tr("Connect…") : QString());
    m_empty->setNextStep(
        m_files.isEmpty()
            ? tr("Browse the records of any topic. Internal topics are decoded to show committed offsets and open "
                 "transactions. Connect to a broker, or open a log folder, a capture or a recording.")
            : tr("%1 has no segments, captures or recordings.").arg(m_files));
    m_columns->setVisible(isAny);
    const bool isRead = m_reading != nullptr;
    m_parts->setVisible(isRead && m_tabs->current() == nullptr);
    m_nothingRead->setVisible(!isRead && m_tabs->current() == nullptr);
    m_tabs->setTopic(m_picker->chosen());
    const bool isChosen = m_picker->chosen() != nullptr;
    m_nothingRead->setNextStep(isChosen ? tr("Select a start position, then consume this topic's records.")
                                        : tr("Select a topic to see its records."));
    m_nothingRead->setAction(isChosen ? tr("Consume") : QString());
}

}  // namespace brokerscope
