// The part of TopicsPage that finds a group's records in __consumer_offsets.
#include "core/storage/consumer_offsets/group_type.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/overview/overview_tab.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_reading_bar.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/pages/topics/topics_page.h"

#include <QPushButton>

namespace brokerscope {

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
    ReadingStart start = groupStartOf(*m_picker->chosen(), group);
    start.follow = m_files.isEmpty();
    m_tabs->setCurrent(TopicTabs::Tab::Records);
    m_rows->filterBar().setFilter(filter, group);
    readFrom(start, {.isAsked = false, .textSearch = TextSearch::Never});
    if (!filter.isEmpty()) {
        m_rows->awaitFirst();
        m_detail->setView(TopicRecordPanel::View::History);
    }
}

void TopicsPage::readGroup(const ReadingStart& start, bool isAsked) {
    readFrom(start, {.isAsked = isAsked});
    m_rows->awaitLast();
}

// A group is in another partition than its name says if the topic's partition count was changed.
void TopicsPage::widenUnlessFound() {
    const RowCoverage& coverage = m_rows->model().coverage();
    const ListedTopic* topic = m_picker->chosen();
    if (topic == nullptr || coverage.group.isEmpty() || m_feed->search().isGroupTyped || !coverage.isWhole() ||
        coverage.hasOnlyMatches || m_rows->model().keptCount() > 0 || isKnownToBeLarge(*topic, std::nullopt)) {
        return;
    }
    if (const auto partition = coverage.partition; partition && partition == defaultStart().partition) {
        readGroup({std::nullopt, FetchFrom::Beginning, 0, m_feed->start().follow}, false);
        m_messages->showMessage(
            StatusKind::Info, tr("Partition %1 has no records of this group: reading all partitions.").arg(*partition));
    }
}

void TopicsPage::connectOverview() {
    OverviewTab* overview = &m_tabs->overview();
    connect(overview, &OverviewTab::statusChanged, this, &TopicsPage::showStatus);
    connect(&m_bar->overviewAction(), &QPushButton::clicked, overview, &OverviewTab::act);
    connect(overview, &OverviewTab::recordRequested, this, &TopicsPage::showOverviewLink);
    connect(overview, &OverviewTab::groupRequested, this,
            [this](const QString& group, int partition) { showOverviewLink(group, partition, -1); });
    connect(overview, &OverviewTab::filterRequested, this, [this](const QString& filter) {
        Q_EMIT leavingOverview();
        m_tabs->setCurrent(TopicTabs::Tab::Records);
        m_rows->setFilterText(filter);
        readFrom({}, {.isAsked = false});
    });
}

// An offset of -1 stands for the group's latest record.
void TopicsPage::showOverviewLink(const QString& group, int partition, qint64 offset) {
    Q_EMIT leavingOverview();
    const ListedTopic& topic = *m_picker->chosen();
    m_tabs->setCurrent(TopicTabs::Tab::Records);
    m_rows->filterBar().setFilter({}, group);
    if (group.isEmpty()) {
        readRecord(partition, offset);
        return;
    }
    const bool fitsInRows =
        m_tabs->overview().recordsOf(group) <= kNewestInternalRecords || isKnownToBeSmall(topic, partition);
    if (offset < 0) {
        readGroup({partition, fitsInRows || !topic.isOfCluster() ? FetchFrom::Beginning : FetchFrom::BeforeEnd}, true);
        return;
    }
    if (fitsInRows) {
        readFrom({partition});
    } else {
        readFrom({partition, FetchFrom::Offset, offset}, {.isForOneRecord = true, .readsEarlierRecords = true});
    }
    m_rows->awaitRecord(partition, offset);
}

}  // namespace brokerscope
