// The part of TopicsPage that finds a group's records in __consumer_offsets.
#include "core/internal_topics/group_type.h"
#include "core/workbench/groups/group_location.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_reading_bar.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/pages/topics/topics_page.h"

namespace brokerscope {

// Files may have some partitions only, so that the group's cannot be worked out.
void TopicsPage::showRecordsOf(const QString& group, const QString& filter) {
    const QString topic = QString::fromLatin1(kOffsetsTopic.data(), static_cast<qsizetype>(kOffsetsTopic.size()));
    if (defersLink(topic, -1, [=, this] { showRecordsOf(group, filter); })) {
        return;
    }
    if (!chooseTopic(topic)) {
        m_picker->deselect();
        m_messages->showMissingOffsets(topic, m_files);
        updateShown();
        return;
    }
    ReadingStart start;
    const std::int32_t partition = groupPartition(group.toStdString(), m_picker->chosen()->partitions);
    start.partition = partition >= 0 && m_files.isEmpty() ? std::optional(partition) : std::nullopt;
    start.follow = m_files.isEmpty();
    m_tabs->setCurrent(TopicTabs::Tab::Records);
    readFrom(start);
    m_rows->filterBar().setFilter(filter, group);
    if (!filter.isEmpty()) {
        m_rows->awaitFirst();
        m_detail->setView(TopicRecordPanel::View::History);
    }
    if (start.partition) {
        widenUnlessFound(group, *start.partition);
    }
}

// A group's records are in one partition of __consumer_offsets. A typed name may be incomplete, so it does not narrow a
// reading of all partitions.
void TopicsPage::followGroupFilter(const QString& group) {
    const ListedTopic* topic = m_picker->chosen();
    const bool isTyped = group != m_rows->filterBar().group();
    if (m_reading == nullptr || topic == nullptr || !topic->isOfCluster() ||
        topic->name.toStdString() != kOffsetsTopic || (isTyped && !m_start.partition)) {
        return;
    }
    const auto partition =
        group.isEmpty() ? std::nullopt : std::optional(groupPartition(group.toStdString(), topic->partitions));
    if (partition != m_start.partition) {
        readFrom({partition, isTyped ? FetchFrom::Beginning : firstStartOf(*topic), 0, m_start.follow && isReading()});
        if (partition) {
            widenUnlessFound(group, *partition);
        }
    }
    if (!isTyped) {
        m_rows->awaitLast();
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
                readFrom({std::nullopt, m_start.from, 0, m_start.follow});
                m_messages->showMessage(
                    StatusKind::Info,
                    tr("Partition %1 has no records of this group: reading all partitions.").arg(partition));
            }
        });
}

}  // namespace brokerscope
