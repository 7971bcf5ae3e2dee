#pragma once

#include "ui/pages/topics/record_inspector.h"
#include "ui/pages/topics/state/shared_history.h"
#include "ui/pages/topics/topic_record_reading.h"

class QPlainTextEdit;
class QPushButton;

namespace brokerscope {

class BatchRuler;
class ElidedLabel;
class KeyHistoryPanel;
class RecordGroupsPanel;
class TabRow;

// The selected record: its fields and bytes, its text, its batch among its neighbours, the history of its key, and the
// groups that have committed past it. GUI thread. The registry must outlive it and the work of the pool.
class TopicRecordPanel : public QWidget {
    Q_OBJECT

public:
    enum class View : std::uint8_t { Fields, Json, Batch, History, Groups };

    TopicRecordPanel(const SchemaRegistry& registry, const TopicRowsModel& rows, QWidget* parent);

    void show(const TopicRowsModel::Place& place);  // invalid: nothing
    // Of the record's partition; null: it has none.
    std::shared_ptr<SharedHistory> historyOf(const TopicRowsModel::Place& place);
    void showHistory();  // again, when more rows have been read
    void setView(View view);
    View view() const;
    // Of the shown record; empty: it is about none.
    QString group() const;
    QString text() const;  // as it is shown
    Inspector& inspector() const { return *m_inspector; }
    KeyHistoryPanel& history() const { return *m_history; }
    RecordGroupsPanel& groups() const { return *m_groups; }
    SegmentedControl& writing() const { return *m_writing; }

Q_SIGNALS:
    void placeRequested(const brokerscope::TopicRowsModel::Place& place);
    void committedRecordRequested(const brokerscope::CommittedRecord& record);

private:
    void setUpText();
    void showView();
    void showBatchFacts();
    void showReading(const TopicRecordReading& reading);
    void showText();

    const TopicRowsModel& m_rows;
    TopicRowsModel::Place m_place;
    TopicRecordReading m_reading;
    LatestWork m_work;
    std::string m_topic;
    bool m_isWritingChosen = false;
    TabRow* m_tabs;
    SegmentedControl* m_writing;
    ElidedLabel* m_location;
    BatchRuler* m_ruler;
    ElidedLabel* m_batchFacts;
    QPushButton* m_openCommitted;
    RecordInspector* m_inspector;
    QPlainTextEdit* m_text;
    KeyHistoryPanel* m_history;
    RecordGroupsPanel* m_groups;
    std::shared_ptr<SharedHistory> m_shared;
};

}  // namespace brokerscope
