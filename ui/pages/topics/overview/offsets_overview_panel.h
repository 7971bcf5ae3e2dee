#pragma once

// First: moc cannot read <compare> where nothing of the standard library came before it.
#include <QWidget>

#include "ui/pages/topics/overview/overview_sentences.h"
#include "ui/pages/topics/overview/partition_bars.h"

#include <memory>

class QLabel;
class QPushButton;
class QStackedWidget;
class QTableView;

namespace brokerscope {

class EmptyPage;
class Legend;
class OverviewGroupFilter;
class OverviewGroupModel;
class ProblemList;
class SearchField;
class TopicAnswersPanel;

// The overview of __consumer_offsets: what needs attention, the size of each partition, and all groups. The rows of a
// check take the place of the groups on request. It only shows what it is given. GUI thread.
class OffsetsOverviewPanel : public QWidget {
    Q_OBJECT

public:
    explicit OffsetsOverviewPanel(QWidget* parent);

    void setSizes(std::vector<PartitionBars::Bar> bars, PartitionBars::Unit unit);  // shown until there is a survey
    void setSurvey(std::shared_ptr<const TopicSurvey> survey);                      // null: there is none yet
    void updateSentences(const TransactionalIdOf& transactionalIdOf);
    void clearFilters();
    std::vector<const GroupOverview*> shownGroups() const;  // in the order of the table; they point into the survey

    EmptyPage& placeholder() const { return *m_placeholder; }  // in place of the groups while there is no survey
    ProblemList& sentences() const { return *m_sentenceList; }
    PartitionBars& bars() const { return *m_bars; }
    QTableView& groupTable() const { return *m_table; }
    TopicAnswersPanel& checks() const { return *m_checks; }

Q_SIGNALS:
    void groupRequested(const QString& group, int partition);
    void recordRequested(const QString& group, int partition, qint64 offset);  // no group: it is about several

private:
    QLayout* makeSizesHeading();
    QWidget* makeGroups();
    void fillChecksMenu();
    void showCheck(TopicQuestion check);
    void follow(const OverviewSentence& sentence);
    void showBars();
    void showGroupCount();

    std::shared_ptr<const TopicSurvey> m_survey;
    std::vector<OverviewSentence> m_sentences;
    std::vector<PartitionBars::Bar> m_sizes;
    PartitionBars::Unit m_sizeUnit = PartitionBars::Unit::Bytes;
    OverviewGroupModel* m_groups;
    OverviewGroupFilter* m_shownGroups;
    ProblemList* m_sentenceList;
    PartitionBars* m_bars;
    QStackedWidget* m_pages;
    EmptyPage* m_placeholder;
    TopicAnswersPanel* m_checks;
    QLabel* m_sizesHeading = nullptr;
    Legend* m_legend = nullptr;
    QWidget* m_groupPage = nullptr;
    QLabel* m_count = nullptr;
    SearchField* m_filter = nullptr;
    QPushButton* m_allPartitions = nullptr;
    QPushButton* m_checksButton = nullptr;
    QTableView* m_table = nullptr;
};

}  // namespace brokerscope
