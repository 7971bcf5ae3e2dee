#include "ui/pages/topics/topic_links.h"

#include "core/base/saturated.h"
#include "core/storage/consumer_offsets/group_type.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/overview/overview_tab.h"

#include <QScopedValueRollback>
#include <QTableView>

namespace brokerscope {
namespace {

// About 2 MB of commits, so that the last ones have previous values.
constexpr std::int64_t kOffsetsBeforeLastCommit = 20'000;
constexpr std::int64_t kOffsetsAfterRecord = 2000;

}  // namespace

TopicLinks::TopicLinks(Workbench& workbench, const TopicsParts& parts, TopicOpener& opener, RecordLoader& loader,
                       QObject* parent)
    : QObject(parent), m_workbench(workbench), m_parts(parts), m_opener(opener), m_loader(loader) {
    OverviewTab* overview = &m_parts.tabs.overview();
    connect(overview, &OverviewTab::recordRequested, this, &TopicLinks::showOverviewLink);
    connect(overview, &OverviewTab::groupRequested, this,
            [this](const QString& group, int partition) { showOverviewLink(group, partition, -1); });
    connect(overview, &OverviewTab::filterRequested, this, [this](const QString& filter) {
        Q_EMIT leavingOverview();
        m_parts.tabs.setCurrent(TopicTabs::Tab::Records);
        m_parts.rows.setFilterText(filter);
        m_loader.readFrom({}, {.isAsked = false});
    });
}

bool TopicLinks::chooseTopic(const QString& topic) {
    return m_parts.picker.choose(topic) || m_parts.picker.choose(topic, TopicOrigin::Files) ||
           m_parts.picker.choose(topic, TopicOrigin::Capture);
}

// Other pages do not poll the metadata, so a link may name a topic or partition that is newer than the list.
bool TopicLinks::defersLink(const QString& topic, int partition, const std::function<void()>& follow) {
    const std::uint64_t link = ++m_links;
    if (m_opener.defers(follow)) {
        return true;
    }
    const bool isOfCluster = m_parts.origin.snapshot != nullptr && !m_parts.origin.snapshot->fromController &&
                             m_parts.origin.files.isEmpty();
    const TopicInfo* listed = isOfCluster ? m_parts.origin.snapshot->topic(topic.toStdString()) : nullptr;
    if (m_isListCurrent || !isOfCluster || (listed != nullptr && partition < std::ssize(listed->partitions)) ||
        topic.toStdString() == kMetadataTopic) {
        return false;
    }
    m_parts.picker.deselect();
    m_parts.messages.showMessage(StatusKind::Info, tr("Looking up %1…").arg(topic));
    whenDone(m_workbench.refresh(), this, [=, this](const Result<ClusterView>& view) {
        // The user may have moved on.
        if (link != m_links || (m_parts.picker.chosen() != nullptr && m_parts.picker.chosen()->name != topic)) {
            return;
        }
        if (!view) {
            m_parts.messages.showMessage(
                StatusKind::Error, tr("Cannot look up %1: %2").arg(topic, QString::fromStdString(view.error().text())));
            return;
        }
        m_parts.messages.clear();
        const QScopedValueRollback current(m_isListCurrent, true);
        follow();
    });
    return true;
}

void TopicLinks::showRecord(const QString& topic, int partition, qint64 offset, const QString& filter, bool isRead) {
    if (defersLink(topic, partition, [=, this] { showRecord(topic, partition, offset, filter, isRead); })) {
        return;
    }
    if ((m_parts.picker.chosen() == nullptr || m_parts.picker.chosen()->name != topic) && !chooseTopic(topic)) {
        m_parts.picker.deselect();
        const QString message = m_parts.origin.snapshot != nullptr && m_parts.origin.files.isEmpty()
                                    ? tr("%1 does not exist on the cluster, or is not visible to this user.")
                                    : tr("This source has no records of %1.");
        m_parts.messages.showMessage(StatusKind::Info, message.arg(topic));
        Q_EMIT topicMissing();
        return;
    }
    if (offset >= 0) {
        m_parts.tabs.setCurrent(TopicTabs::Tab::Records);
        m_parts.detail.setView(TopicRecordPanel::View::Fields);
    }
    if (filter != m_parts.rows.filterBar().query()) {
        m_parts.rows.setFilterText(filter);
    }
    if (isRead || (offset >= 0 && !m_loader.selectIfLoaded(partition, offset))) {
        m_parts.tabs.setCurrent(TopicTabs::Tab::Records);
        m_loader.readRecord(partition, offset);
    }
    if (offset >= 0) {
        m_parts.rows.table().setFocus();
    }
}

void TopicLinks::showOverview(const QString& topic) {
    if (defersLink(topic, -1, [=, this] { showOverview(topic); })) {
        return;
    }
    if ((m_parts.picker.chosen() != nullptr && m_parts.picker.chosen()->name == topic) || chooseTopic(topic)) {
        m_parts.tabs.setCurrent(TopicTabs::Tab::Overview);
    }
}

void TopicLinks::showLoadedRecord(int partition, qint64 offset) {
    m_parts.tabs.setCurrent(TopicTabs::Tab::Records);
    if (m_parts.picker.chosen() != nullptr && !m_parts.rows.chooseRecord(partition, offset)) {
        m_parts.rows.setFilterText({});
        m_loader.readRecord(partition, offset);
    }
}

// The loaded records may be those of a deleted topic, and a link may have just selected one of them.
void TopicLinks::followRecreatedTopic() {
    if (!m_parts.feed.hasReading() || !m_loader.isTopicRecreated()) {
        return;
    }
    const QString name = m_parts.picker.chosen()->name;
    const TopicRowsModel::Place place = m_parts.rows.selected();
    if (place.isValid()) {
        showRecord(name, place.batch().partition, place.row->offset, m_parts.rows.filterBar().query(), true);
    } else {
        m_loader.read();
    }
    m_parts.messages.showMessage(StatusKind::Info,
                                 tr("%1 was deleted and created again. These are its new records.").arg(name));
}

void TopicLinks::showRecordsOf(const QString& group, const QString& filter) {
    const QString topic = QString::fromLatin1(kOffsetsTopic.data(), static_cast<qsizetype>(kOffsetsTopic.size()));
    if (defersLink(topic, -1, [=, this] { showRecordsOf(group, filter); })) {
        return;
    }
    if (!chooseTopic(topic)) {
        m_parts.picker.deselect();
        m_parts.messages.showMissingOffsets(topic, m_parts.origin.files);
        Q_EMIT topicMissing();
        return;
    }
    ReadingStart start = groupStartOf(*m_parts.picker.chosen(), group);
    start.follow = m_parts.origin.files.isEmpty();
    m_parts.tabs.setCurrent(TopicTabs::Tab::Records);
    m_parts.rows.filterBar().setFilter(filter, group);
    m_loader.readFrom(start, {.isAsked = false, .textSearch = TextSearch::Never});
    if (!filter.isEmpty()) {
        m_parts.rows.awaitFirst();
        m_parts.detail.setView(TopicRecordPanel::View::History);
    }
}

// An offset of -1 stands for the group's last commit, and a partition of -1 for the group's.
void TopicLinks::showOverviewLink(const QString& group, int partition, qint64 offset) {
    Q_EMIT leavingOverview();
    m_parts.tabs.setCurrent(TopicTabs::Tab::Records);
    m_parts.rows.filterBar().setFilter({}, group);
    const OverviewTab& overview = m_parts.tabs.overview();
    const GroupOverview* known = overview.groupOf(group, partition);
    if (known == nullptr) {
        m_loader.readRecord(partition, offset);
        return;
    }
    const std::vector<PartitionOverview>& partitions = overview.survey()->offsets.partitions;
    const auto read = std::ranges::find(partitions, known->partition, &PartitionOverview::partition);
    const bool isSmall = std::cmp_less_equal(read->bytes, kMaxUnaskedBytes);
    const std::int64_t wanted = offset >= 0 ? offset : known->lastCommitRecord;
    if (isSmall) {
        m_loader.readFrom({known->partition});
    } else {
        const std::int64_t first =
            offset >= 0 ? offset : std::max(known->firstRecord, wanted - kOffsetsBeforeLastCommit);
        m_loader.readFrom({known->partition, FetchFrom::Offset, first},
                          {.isForOneRecord = true, .endOffset = saturatedSum(wanted, kOffsetsAfterRecord)});
    }
    m_parts.rows.awaitRecord(known->partition, wanted);
}

}  // namespace brokerscope
