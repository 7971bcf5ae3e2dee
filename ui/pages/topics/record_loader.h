#pragma once

#include "core/storage/files/topic_of_file.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/topics/models/topic_directory.h"
#include "ui/pages/topics/record_feed.h"
#include "ui/pages/topics/topic_message_bar.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_reading_bar.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"

namespace brokerscope {

// Where the listed topics come from.
struct TopicsOrigin {
    std::shared_ptr<const ClusterSnapshot> snapshot;  // null: not connected
    QString files;                                    // the name of the source; empty: the cluster is shown
    QString filesNote;
};

struct TopicsParts {
    const TopicsOrigin& origin;
    TopicDirectory& directory;
    TopicPicker& picker;
    TopicReadingBar& bar;
    TopicTabs& tabs;
    TopicMessageBar& messages;
    TopicRowsView& rows;
    TopicRecordPanel& detail;
    RecordFeed& feed;
};

// Decides which records of the selected topic are read: for its tab, its filter, a group or one record. GUI thread.
class RecordLoader : public QObject {
    Q_OBJECT

public:
    RecordLoader(Workbench& workbench, ReadingContext context, const TopicsParts& parts, QObject* parent)
        : QObject(parent), m_workbench(workbench), m_context(std::move(context)), m_parts(parts) {}

    void clear();
    void read();        // from the start in the bar
    void readNewest();  // what the current tab shows without being asked
    void readFrom(const ReadingStart& start, const RecordOptions& options = {});
    void readGroup(const ReadingStart& start, bool isAsked);
    void readRecord(int partition, qint64 offset);  // -1: any partition, no record
    bool selectIfLoaded(int partition, qint64 offset);
    void readHistory(bool isAsked);
    void followFilter();
    void widenUnlessFound();
    bool isOfCluster() const { return m_isOfCluster; }  // what is read
    bool isTopicRecreated() const { return !mayBeSameTopic(m_readTopicId, selectedTopicId()); }

Q_SIGNALS:
    void started();

private:
    void beginReading(const ReadingStart& start, const RecordOptions& options);
    ReadingStart defaultStart() const;
    Uuid selectedTopicId() const;  // zero: none, or it is not known

    Workbench& m_workbench;
    ReadingContext m_context;
    TopicsParts m_parts;
    QString m_filterGroup;  // the last one that the reading was fitted to
    Uuid m_readTopicId;
    bool m_isOfCluster = false;
};

}  // namespace brokerscope
