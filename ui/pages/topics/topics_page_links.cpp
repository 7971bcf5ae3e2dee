// The part of TopicsPage that opens the record of a link, in the topic that has its name now.
#include "core/storage/files/topic_of_file.h"
#include "ui/pages/topics/topic_message_bar.h"
#include "ui/pages/topics/topic_opener.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/pages/topics/topics_page.h"

#include <QScopedValueRollback>
#include <QTableView>

namespace brokerscope {

// Other pages do not poll the metadata, so a link may name a topic or partition that is newer than the list.
bool TopicsPage::defersLink(const QString& topic, int partition, const std::function<void()>& follow) {
    const std::uint64_t link = ++m_links;
    if (m_opener->defers(follow)) {
        return true;
    }
    const bool isOfCluster = m_snapshot != nullptr && !m_snapshot->fromController && m_files.isEmpty();
    const TopicInfo* listed = isOfCluster ? m_snapshot->topic(topic.toStdString()) : nullptr;
    if (m_isListCurrent || !isOfCluster || (listed != nullptr && partition < std::ssize(listed->partitions)) ||
        topic.toStdString() == kMetadataTopic) {
        return false;
    }
    m_picker->deselect();
    m_messages->showMessage(StatusKind::Info, tr("Looking up %1…").arg(topic));
    whenDone(m_workbench.refresh(), this, [=, this](const Result<ClusterView>& view) {
        // The user may have moved on.
        if (link != m_links || (m_picker->chosen() != nullptr && m_picker->chosen()->name != topic)) {
            return;
        }
        if (!view) {
            m_messages->showMessage(
                StatusKind::Error, tr("Cannot look up %1: %2").arg(topic, QString::fromStdString(view.error().text())));
            return;
        }
        m_messages->clear();
        const QScopedValueRollback current(m_isListCurrent, true);
        follow();
    });
    return true;
}

void TopicsPage::showRecord(const QString& topic, int partition, qint64 offset, const QString& filter, bool isRead) {
    if (defersLink(topic, partition, [=, this] { showRecord(topic, partition, offset, filter, isRead); })) {
        return;
    }
    if ((m_picker->chosen() == nullptr || m_picker->chosen()->name != topic) && !chooseTopic(topic)) {
        m_picker->deselect();
        const QString message = m_snapshot != nullptr && m_files.isEmpty()
                                    ? tr("%1 does not exist on the cluster, or is not visible to this user.")
                                    : tr("This source has no records of %1.");
        m_messages->showMessage(StatusKind::Info, message.arg(topic));
        updateShown();
        return;
    }
    if (offset >= 0) {
        m_tabs->setCurrent(TopicTabs::Tab::Records);
        m_detail->setView(TopicRecordPanel::View::Fields);
    }
    if (filter != m_rows->filterBar().query()) {
        m_rows->setFilterText(filter);
    }
    const RecordSearch& search = m_rows->filterBar().search();
    if (isRead || (offset >= 0 && !(m_feed->search().includes(search) && m_rows->chooseRecord(partition, offset)))) {
        m_tabs->setCurrent(TopicTabs::Tab::Records);
        readRecord(partition, offset);
    } else if (offset >= 0) {
        m_filterGroup = search.group;
    }
    if (offset >= 0) {
        m_rows->table().setFocus();
    }
}

void TopicsPage::showOverview(const QString& topic) {
    if (defersLink(topic, -1, [=, this] { showOverview(topic); })) {
        return;
    }
    if ((m_picker->chosen() != nullptr && m_picker->chosen()->name == topic) || chooseTopic(topic)) {
        m_tabs->setCurrent(TopicTabs::Tab::Overview);
    }
}

void TopicsPage::showLoadedRecord(int partition, qint64 offset) {
    m_tabs->setCurrent(TopicTabs::Tab::Records);
    if (m_picker->chosen() != nullptr && !m_rows->chooseRecord(partition, offset)) {
        m_rows->setFilterText({});
        readRecord(partition, offset);
    }
}

Uuid TopicsPage::selectedTopicId() const {
    const ListedTopic* selected = m_picker->chosen();
    if (selected == nullptr || !selected->isOfCluster() || m_snapshot == nullptr) {
        return {};
    }
    const TopicInfo* topic = m_snapshot->topic(selected->name.toStdString());
    return topic != nullptr ? topic->id : Uuid();
}

// The loaded records may be those of a deleted topic, and a link may have just selected one of them.
void TopicsPage::followRecreatedTopic() {
    if (!hasReading() || mayBeSameTopic(m_readTopicId, selectedTopicId())) {
        return;
    }
    const QString name = m_picker->chosen()->name;
    const TopicRowsModel::Place place = m_rows->selected();
    if (place.isValid()) {
        showRecord(name, place.batch().partition, place.row->offset, m_rows->filterBar().query(), true);
    } else {
        read();
    }
    m_messages->showMessage(StatusKind::Info,
                            tr("%1 was deleted and created again. These are its new records.").arg(name));
}

}  // namespace brokerscope
