// The part of TopicsPage that decides which records are read.
#include "core/storage/consumer_offsets/group_type.h"
#include "ui/pages/topics/models/topic_directory.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/overview/overview_tab.h"
#include "ui/pages/topics/state/key_history_panel.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_reading_bar.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/pages/topics/topics_page.h"

#include <QTableView>

namespace brokerscope {

ReadingStart TopicsPage::defaultStart() const {
    const ListedTopic& topic = *m_picker->chosen();
    const QString& group = m_rows->filterBar().search().group;
    return group.isEmpty() ? ReadingStart{{}, firstStartOf(topic)} : groupStartOf(topic, group);
}

void TopicsPage::readNewest() {
    const ListedTopic* topic = m_picker->chosen();
    if (topic == nullptr || !isVisible()) {
        return;
    }
    if (m_tabs->current() == TopicTabs::Tab::Overview) {
        m_isOfCluster = topic->isOfCluster();
        m_tabs->overview().load(*topic, m_isOfCluster ? m_snapshot : nullptr);
        return;
    }
    if (TopicOverview* overview = m_tabs->currentOverview()) {
        overview->load(topic, m_snapshot);
        return;
    }
    const bool isState = m_tabs->current() == TopicTabs::Tab::State;
    // The metadata log has no known size, and can only be read whole.
    const bool isUnbounded = topic->bytes < 0 && firstStartOf(*topic) == FetchFrom::Beginning && !isState;
    if (!hasReading() && !isUnbounded && (m_messages->cause().isEmpty() || m_picker->table().hasFocus())) {
        ReadingStart start = defaultStart();
        if (isState && !isKnownToBeLarge(*topic, start.partition)) {
            start.from = FetchFrom::Beginning;
        }
        readFrom(start, {.isAsked = false});
        m_rows->awaitLast();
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
    if (m_tabs->current() != TopicTabs::Tab::State || start->from == FetchFrom::BeforeEnd) {
        m_tabs->setCurrent(TopicTabs::Tab::Records);
    }
    beginReading(*start, {});
}

void TopicsPage::readFrom(const ReadingStart& start, const RecordOptions& options) {
    m_bar->setStart(start);
    beginReading(start, options);
}

void TopicsPage::beginReading(const ReadingStart& start, const RecordOptions& options) {
    const ListedTopic& topic = *m_picker->chosen();
    if (m_filesNote.isEmpty() || topic.isInternal) {
        m_messages->clear();
    } else {
        m_messages->showMessage(StatusKind::Info, m_filesNote);
    }
    m_isOfCluster = topic.isOfCluster();
    m_readTopicId = selectedTopicId();
    TopicRowContext context{&m_context.registry(), topic.name.toStdString(), {}, m_context.limits()};
    context.decodedAs = internalTopicOf(m_context.registry(), context.topic);
    context.nameOf = m_directory->topicNames();
    context.payloads = m_context.payloads();
    m_detail->history().setTopicNames(context.nameOf);
    m_messages->showDecoding(context.topic, context.decodedAs);
    m_messages->forgetProblems();
    m_feed->clear();
    m_rows->begin(context, start.follow, m_isOfCluster ? topic.partitions : 0);
    m_filterGroup = m_rows->filterBar().search().group;
    m_feed->begin(m_workbench, m_context, topic, start, options);
    if (start.from == FetchFrom::BeforeEnd || start.follow || m_tabs->current() == TopicTabs::Tab::State) {
        m_rows->awaitLast();
    }
    if (m_isOfCluster && context.topic == kOffsetsTopic) {
        m_directory->askGroups();
    }
    showStatus();
    showState();
    updateShown();
}

void TopicsPage::reload() {
    const ListedTopic* topic = m_picker->chosen();
    m_directory->refreshSizes();
    if (topic == nullptr || !topic->isOfCluster() || m_snapshot == nullptr) {
        return;
    }
    if (m_tabs->current() == TopicTabs::Tab::Overview) {
        m_tabs->overview().reload();
    } else if (const ReadingStart start = m_feed->start(); hasReading() && !(start.follow && isReading())) {
        RecordOptions options = m_feed->options();
        // Nothing follows the new end.
        readFrom({start.partition, start.from == FetchFrom::End ? firstStartOf(*topic) : start.from, start.value},
                 options);
        m_rows->awaitLast();
    }
    showTab();
}

// -1: any partition, no record.
void TopicsPage::readRecord(int partition, qint64 offset) {
    constexpr qint64 kMaxOffsetsOfUnknownSize = 500'000;  // about kMaxUnaskedBytes of commits
    const ListedTopic& topic = *m_picker->chosen();
    ReadingStart start{partition >= 0 ? std::optional(partition) : std::nullopt, FetchFrom::Beginning, 0};
    // The state of an internal topic needs the records before.
    const bool isNearStart = isKnownToBeSmall(topic, start.partition) ||
                             (bytesOf(topic, start.partition) < 0 && offset <= kMaxOffsetsOfUnknownSize);
    RecordOptions options{.isAsked = false, .textSearch = TextSearch::Never};
    if (offset < 0) {
        readFrom(start, {.isAsked = false});
        m_rows->awaitFirst();
        return;
    }
    if (m_files.isEmpty() && !(topic.isInternal && isNearStart)) {
        start.from = FetchFrom::Offset;
        start.value = offset;
        options.isForOneRecord = true;
    }
    readFrom(start, options);
    m_rows->awaitRecord(partition, offset);
}

// State and key history need every earlier record of the selected one's group.
void TopicsPage::readHistory(bool isAsked) {
    const ListedTopic& topic = *m_picker->chosen();
    const TopicRowsModel::Place selected = m_rows->model().lastPlace(m_rows->table().currentIndex());
    ReadingStart start{m_feed->start().partition};
    if (selected.isValid() && (isAsked || isKnownToBeLarge(topic, start.partition))) {
        start.partition = selected.batch().partition;
    }
    if (selected.isValid() && m_filterGroup.isEmpty() && isKnownToBeLarge(topic, start.partition) &&
        m_rows->model().context().decodedAs == kOffsetsTopic) {
        m_rows->filterBar().setFilter({}, QString::fromUtf8(selected.piece->text(selected.row->group)));
    }
    readFrom(start, {.isAsked = isAsked, .textSearch = TextSearch::Never});
    if (selected.isValid()) {
        m_rows->awaitRecord(selected.batch().partition, selected.row->offset);
    } else {
        m_rows->awaitLast();
    }
}

// Reads again if the rows may lack what the filter now asks for.
void TopicsPage::followFilter() {
    if (!hasReading() || m_picker->chosen() == nullptr) {
        return;
    }
    const RecordSearch search = m_rows->filterBar().search();
    const RowCoverage& coverage = m_rows->model().coverage();
    const bool isNewGroup = std::exchange(m_filterGroup, search.group) != search.group;
    const bool hasAllRecords = coverage.isWhole() && !coverage.partition && !coverage.isSearch();
    // A typed name may be incomplete, and files have no newer records.
    const bool readsGroup =
        isNewGroup && !search.group.isEmpty() && !(hasAllRecords && (search.isGroupTyped || !m_isOfCluster));
    if (!readsGroup && m_feed->search().includes(search)) {
        if (isNewGroup && !search.isGroupTyped) {
            m_rows->awaitLast();
        }
        return;
    }
    ReadingStart start = defaultStart();
    start.follow = m_feed->start().follow && isReading();
    // Clearing a search shows the selected match among its neighbours.
    const TopicRowsModel::Place selected = m_rows->lastSelected();
    const bool isOutsideGroup = selected.isValid() && selected.piece->text(selected.row->group).empty();
    if (selected.isValid() && search.text.isEmpty() && !start.follow && !readsGroup &&
        (!isNewGroup || isOutsideGroup)) {
        readRecord(selected.batch().partition, selected.row->offset);
    } else {
        readGroup(start, false);
    }
}

}  // namespace brokerscope
