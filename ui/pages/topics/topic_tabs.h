#pragma once

#include "ui/pages/topics/topic_overview.h"

#include <QFrame>

class QPushButton;
class QStackedWidget;

namespace brokerscope {

class OverviewExportButton;
class OverviewTab;
class StatePanel;
class TabRow;
class TopicDirectory;

// The views of a topic, each on the full page. Only the tabs that apply to the topic are shown. GUI thread.
class TopicTabs : public QFrame {
    Q_OBJECT

public:
    enum class Tab : std::uint8_t { Records, Overview, State, Partitions, Groups };

    TopicTabs(Workbench& workbench, const ReadingContext& context, TopicDirectory& directory, QWidget* parent);

    void setTopic(const ListedTopic* topic);  // null: none is selected
    void setCurrent(Tab tab);
    Tab current() const;
    bool has(Tab tab) const;
    void clearOverviews();
    TopicOverview* currentOverview() const;  // null: the tab is about records
    QWidget& records() const;                // empty, for the page to fill
    StatePanel& state() const { return *m_state; }
    OverviewTab& overview() const { return *m_overview; }
    OverviewExportButton& overviewExport() const { return *m_export; }

Q_SIGNALS:
    void currentChanged();
    void formatsRequested();
    void produceRequested();
    void comparisonRequested();
    void partitionActivated(const QString& partition);
    void groupActivated(const QString& group);

private:
    void showCurrent();

    ReadingContext m_context;
    TabRow* m_row;
    QPushButton* m_decodeAs;
    QPushButton* m_produce;
    QPushButton* m_compare;
    QStackedWidget* m_pages;
    StatePanel* m_state;
    OverviewTab* m_overview;
    OverviewExportButton* m_export;
};

}  // namespace brokerscope
