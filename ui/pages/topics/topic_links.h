#pragma once

#include "ui/pages/topics/record_loader.h"
#include "ui/pages/topics/topic_opener.h"

namespace brokerscope {

// Opens the topic, group or record that a link names, in the topic that has its name now. GUI thread.
class TopicLinks : public QObject {
    Q_OBJECT

public:
    TopicLinks(Workbench& workbench, const TopicsParts& parts, TopicOpener& opener, RecordLoader& loader,
               QObject* parent);

    bool chooseTopic(const QString& topic);  // false: there is no such topic
    // The records of a group: its partition of __consumer_offsets is read, and filtered.
    void showRecordsOf(const QString& group, const QString& filter = {});
    // Selects the topic; reads it if `isRead`, or to select a record that is not loaded. -1: any partition, no record.
    void showRecord(const QString& topic, int partition, qint64 offset, const QString& filter, bool isRead);
    void showLoadedRecord(int partition, qint64 offset);  // of the selected topic
    void showOverview(const QString& topic);
    void followRecreatedTopic();

Q_SIGNALS:
    void topicMissing();
    void leavingOverview();  // by one of its links

private:
    // True: `follow` runs later, when the files are open or the metadata is current.
    bool defersLink(const QString& topic, int partition, const std::function<void()>& follow);
    void showOverviewLink(const QString& group, int partition, qint64 offset);

    Workbench& m_workbench;
    TopicsParts m_parts;
    TopicOpener& m_opener;
    RecordLoader& m_loader;
    std::uint64_t m_links = 0;  // counts them; only the latest is followed
    bool m_isListCurrent = false;
};

}  // namespace brokerscope
