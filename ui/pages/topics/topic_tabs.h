#pragma once

#include "ui/pages/topics/topic_overview.h"

#include <QWidget>

#include <array>

class QPushButton;

namespace brokerscope {

class SegmentedControl;

// The row that switches between a topic's records, partitions and groups.
class TopicTabs : public QWidget {
    Q_OBJECT

public:
    // The overviews become children of `parent`, which lays them out.
    TopicTabs(Workbench& workbench, const ReadingContext& context, QWidget* parent);

    void setTopic(const ListedTopic* topic);  // null: none is selected
    void showRecords();
    // Null while the records are shown.
    TopicOverview* current() const;
    const std::array<TopicOverview*, 2>& overviews() const { return m_overviews; }

Q_SIGNALS:
    void currentChanged();
    void formatsRequested();
    void partitionActivated(const QString& partition);
    void groupActivated(const QString& group);

private:
    ReadingContext m_context;
    SegmentedControl* m_tabs;
    QPushButton* m_decodeAs;
    std::array<TopicOverview*, 2> m_overviews;
};

}  // namespace brokerscope
