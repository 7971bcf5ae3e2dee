#include "ui/pages/topics/record_loader.h"

#include "core/storage/consumer_offsets/group_type.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/overview/overview_tab.h"
#include "ui/pages/topics/record_groups_panel.h"
#include "ui/pages/topics/state/key_history_panel.h"

#include <QTableView>

namespace brokerscope {

void RecordLoader::clear() {
    m_parts.feed.clear();
    m_isOfCluster = false;
}

ReadingStart RecordLoader::defaultStart() const {
    const ListedTopic& topic = *m_parts.picker.chosen();
    const QString& group = m_parts.rows.filterBar().search().group;
    return group.isEmpty() ? ReadingStart{{}, firstStartOf(topic)} : groupStartOf(topic, group);
}

void RecordLoader::readNewest() {
    const ListedTopic* topic = m_parts.picker.chosen();
    if (topic == nullptr) {
        return;
    }
    if (m_parts.tabs.current() == TopicTabs::Tab::Overview) {
        m_isOfCluster = topic->isOfCluster();
        m_parts.tabs.overview().load(*topic, m_isOfCluster ? m_parts.origin.snapshot : nullptr);
        return;
    }
    if (TopicOverview* overview = m_parts.tabs.currentOverview()) {
        overview->load(topic, m_parts.origin.snapshot);
        return;
    }
    const bool isState = m_parts.tabs.current() == TopicTabs::Tab::State;
    // The metadata log has no known size, and can only be read whole.
    const bool isUnbounded = topic->bytes < 0 && firstStartOf(*topic) == FetchFrom::Beginning && !isState;
    if (!m_parts.feed.hasReading() && !isUnbounded &&
        (m_parts.messages.cause().isEmpty() || m_parts.picker.table().hasFocus())) {
        ReadingStart start = defaultStart();
        if (isState && !isKnownToBeLarge(*topic, start.partition)) {
            start.from = FetchFrom::Beginning;
        }
        readFrom(start, {.isAsked = false});
        m_parts.rows.awaitLast();
    }
}

void RecordLoader::read() {
    const auto start = m_parts.bar.start();
    if (m_parts.picker.chosen() == nullptr) {
        return;
    }
    if (!start) {
        m_parts.messages.showMessage(StatusKind::Warning, m_parts.bar.problem());
        return;
    }
    if (m_parts.tabs.current() != TopicTabs::Tab::State || start->from == FetchFrom::BeforeEnd || start->isLatest) {
        m_parts.tabs.setCurrent(TopicTabs::Tab::Records);
    }
    beginReading(*start, {});
}

void RecordLoader::readFrom(const ReadingStart& start, const RecordOptions& options) {
    m_parts.bar.setStart(start);
    beginReading(start, options);
}

void RecordLoader::beginReading(const ReadingStart& start, const RecordOptions& options) {
    const ListedTopic& topic = *m_parts.picker.chosen();
    if (m_parts.origin.filesNote.isEmpty() || topic.isInternal) {
        m_parts.messages.clear();
    } else {
        m_parts.messages.showMessage(StatusKind::Info, m_parts.origin.filesNote);
    }
    m_isOfCluster = topic.isOfCluster();
    m_readTopicId = selectedTopicId();
    m_parts.detail.groups().setSource(m_isOfCluster ? &m_workbench : nullptr, m_readTopicId);
    TopicRowContext context{&m_context.registry(), topic.name.toStdString(), {}, m_context.limits()};
    context.decodedAs = internalTopicOf(m_context.registry(), context.topic);
    context.nameOf = m_parts.directory.topicNames();
    context.payloads = m_context.payloads();
    m_parts.detail.history().setTopicNames(context.nameOf);
    m_parts.messages.showDecoding(context.topic, context.decodedAs);
    m_parts.messages.forgetProblems();
    m_parts.feed.clear();
    m_parts.rows.begin(context, start.follow, m_isOfCluster ? topic.partitions : 0);
    m_filterGroup = m_parts.rows.filterBar().search().group;
    m_parts.feed.begin(m_workbench, m_context, topic, start, options);
    if (start.from == FetchFrom::BeforeEnd || start.follow || m_parts.tabs.current() == TopicTabs::Tab::State) {
        m_parts.rows.awaitLast();
    }
    if (m_isOfCluster && context.topic == kOffsetsTopic) {
        m_parts.directory.askGroups();
    }
    Q_EMIT started();
}

void RecordLoader::readRecord(int partition, qint64 offset) {
    constexpr qint64 kMaxOffsetsOfUnknownSize = 500'000;  // about kMaxUnaskedBytes of commits
    const ListedTopic& topic = *m_parts.picker.chosen();
    ReadingStart start{partition >= 0 ? std::optional(partition) : std::nullopt, FetchFrom::Beginning, 0};
    // The state of an internal topic needs the records before.
    const bool isNearStart = isKnownToBeSmall(topic, start.partition) ||
                             (bytesOf(topic, start.partition) < 0 && offset <= kMaxOffsetsOfUnknownSize);
    RecordOptions options{.isAsked = false, .textSearch = TextSearch::Never};
    if (offset < 0) {
        readFrom(start, {.isAsked = false});
        m_parts.rows.awaitFirst();
        return;
    }
    if (m_parts.origin.files.isEmpty() && !(topic.isInternal && isNearStart)) {
        start.from = FetchFrom::Offset;
        start.value = offset;
        options.isForOneRecord = true;
    }
    readFrom(start, options);
    m_parts.rows.awaitRecord(partition, offset);
}

// State and key history need every earlier record of the selected one's group.
void RecordLoader::readHistory(bool isAsked) {
    const ListedTopic& topic = *m_parts.picker.chosen();
    const TopicRowsModel::Place selected = m_parts.rows.model().lastPlace(m_parts.rows.table().currentIndex());
    ReadingStart start{m_parts.feed.start().partition};
    if (selected.isValid() && (isAsked || isKnownToBeLarge(topic, start.partition))) {
        start.partition = selected.batch().partition;
    }
    if (selected.isValid() && m_filterGroup.isEmpty() && isKnownToBeLarge(topic, start.partition) &&
        m_parts.rows.model().context().decodedAs == kOffsetsTopic) {
        m_parts.rows.filterBar().setFilter({}, QString::fromUtf8(selected.piece->text(selected.row->group)));
    }
    readFrom(start, {.isAsked = isAsked, .textSearch = TextSearch::Never});
    if (selected.isValid()) {
        m_parts.rows.awaitRecord(selected.batch().partition, selected.row->offset);
    } else {
        m_parts.rows.awaitLast();
    }
}

// Reads again if the rows may lack what the filter now asks for.
void RecordLoader::followFilter() {
    if (!m_parts.feed.hasReading() || m_parts.picker.chosen() == nullptr) {
        return;
    }
    const RecordSearch search = m_parts.rows.filterBar().search();
    const RowCoverage& coverage = m_parts.rows.model().coverage();
    const bool isNewGroup = std::exchange(m_filterGroup, search.group) != search.group;
    const bool hasAllRecords = coverage.isWhole() && !coverage.partition && !coverage.isSearch();
    // A typed name may be incomplete, and files have no newer records.
    const bool readsGroup =
        isNewGroup && !search.group.isEmpty() && !(hasAllRecords && (search.isGroupTyped || !m_isOfCluster));
    const bool lacksCommits = coverage.omittedRecords > 0 && !search.text.isEmpty();
    if (!readsGroup && !lacksCommits && m_parts.feed.search().includes(search)) {
        if (isNewGroup && !search.isGroupTyped) {
            m_parts.rows.awaitLast();
        }
        return;
    }
    if (const ReadingStart narrowed = m_parts.feed.start(); narrowed.isNarrowed()) {
        readFrom(narrowed);
        return;
    }
    ReadingStart start = defaultStart();
    start.follow = m_parts.feed.start().follow && m_parts.feed.isReading();
    // Clearing a search shows the selected match among its neighbours.
    const TopicRowsModel::Place selected = m_parts.rows.lastSelected();
    const bool isOutsideGroup = selected.isValid() && selected.piece->text(selected.row->group).empty();
    if (selected.isValid() && search.text.isEmpty() && !start.follow && !readsGroup &&
        (!isNewGroup || isOutsideGroup)) {
        readRecord(selected.batch().partition, selected.row->offset);
    } else {
        readGroup(start, false);
    }
}

void RecordLoader::readGroup(const ReadingStart& start, bool isAsked) {
    readFrom(start, {.isAsked = isAsked});
    m_parts.rows.awaitLast();
}

// A group is in another partition than its name says if the topic's partition count was changed.
void RecordLoader::widenUnlessFound() {
    const RowCoverage& coverage = m_parts.rows.model().coverage();
    const ListedTopic* topic = m_parts.picker.chosen();
    if (topic == nullptr || coverage.group.isEmpty() || m_parts.feed.search().isGroupTyped || !coverage.isWhole() ||
        !coverage.hasHistory() || m_parts.rows.model().keptCount() > 0 || isKnownToBeLarge(*topic, std::nullopt)) {
        return;
    }
    if (const auto partition = coverage.partition; partition && partition == defaultStart().partition) {
        readGroup({std::nullopt, FetchFrom::Beginning, 0, m_parts.feed.start().follow}, false);
        m_parts.messages.showMessage(
            StatusKind::Info, tr("Partition %1 has no records of this group: reading all partitions.").arg(*partition));
    }
}

bool RecordLoader::selectIfLoaded(int partition, qint64 offset) {
    const RecordSearch& search = m_parts.rows.filterBar().search();
    if (!m_parts.feed.search().includes(search) || !m_parts.rows.chooseRecord(partition, offset)) {
        return false;
    }
    m_filterGroup = search.group;
    return true;
}

Uuid RecordLoader::selectedTopicId() const {
    const ListedTopic* selected = m_parts.picker.chosen();
    if (selected == nullptr || !selected->isOfCluster() || m_parts.origin.snapshot == nullptr) {
        return {};
    }
    const TopicInfo* topic = m_parts.origin.snapshot->topic(selected->name.toStdString());
    return topic != nullptr ? topic->id : Uuid();
}

}  // namespace brokerscope
