#pragma once

#include "core/workbench/state/resumable_fold.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/topics/models/topic_directory.h"
#include "ui/pages/topics/models/topic_fold.h"
#include "ui/pages/topics/models/topic_list_model.h"
#include "ui/pages/topics/overview/overview_sentences.h"

#include <QStackedWidget>

namespace brokerscope {

class EmptyPage;
class OffsetsOverviewPanel;
class TopicAnswersPanel;

// The Overview tab of an internal topic. It folds the whole topic in one pass of its own, whatever the Records tab
// holds, and shows no conclusion before that has ended. A cluster's __consumer_offsets is continued by later readings.
// GUI thread; workbench and directory outlive it.
class OverviewTab : public QStackedWidget {
    Q_OBJECT

public:
    OverviewTab(Workbench& workbench, ReadingContext context, TopicDirectory& directory, QWidget* parent);
    ~OverviewTab() override;

    // A complete overview of __consumer_offsets comes back with its topic, until forget().
    void clear();
    void forget();
    // Shows the topic's sizes, and reads it unless it has been read or is large. `cluster` is null for files.
    void load(const ListedTopic& topic, std::shared_ptr<const ClusterSnapshot> cluster);
    void reload();  // if it has been read
    void stop();
    void act();  // does what actionText() says

    bool isBusy() const { return m_fold.isRunning() || m_checking.isRunning() || m_concluding.isRunning(); }
    QString statusText() const;  // what the overview covers
    QString actionText() const;
    const TopicSurvey* survey() const { return m_survey.get(); }  // null: there is none yet
    // Null: it has no records there. Partition -1: any.
    const GroupOverview* groupOf(const QString& group, int partition = -1) const;
    std::shared_ptr<const TopicSurvey> sharedSurvey() const { return m_survey; }
    OffsetsOverviewPanel& offsets() const { return *m_offsets; }
    TopicAnswersPanel& checks() const { return *m_checks; }  // of the other topics

Q_SIGNALS:
    void statusChanged();
    void groupRequested(const QString& group, int partition);
    void recordRequested(const QString& group, int partition, qint64 offset);  // the group may be empty
    void filterRequested(const QString& filter);

private:
    struct Earlier {
        QString topic;
        TopicOrigin origin;
        std::shared_ptr<const TopicSurvey> survey;
        std::shared_ptr<ResumableFold> folding;
    };

    bool isOffsetsTopic() const;
    void loadSizes();
    bool isResumable() const;
    void read(bool isAsked);
    void checkLog(bool isConfirming);
    void startFold(const std::map<std::int32_t, std::int64_t>& startOffsets, bool isAsked);
    void finishReading();
    void conclude();
    void takeSurvey(std::shared_ptr<const TopicSurvey> survey);
    void showSentences();
    void showStatus();
    QString placeholderText() const;

    Workbench& m_workbench;
    ReadingContext m_context;
    TopicDirectory& m_directory;
    std::optional<ListedTopic> m_topic;
    std::shared_ptr<const ClusterSnapshot> m_cluster;
    std::shared_ptr<ResumableFold> m_folding;
    std::shared_ptr<const TopicSurvey> m_survey;
    std::optional<Earlier> m_earlier;
    std::int64_t m_startedMs = -1;
    QString m_failure;
    HangingFound m_hanging;
    bool m_hasAskedBounds = false;
    bool m_needsConfirmation = false;  // the reading continues an earlier one
    TopicFold m_fold;
    LatestWork m_checking;
    LatestWork m_concluding;
    LatestWork m_askingBounds;
    OffsetsOverviewPanel* m_offsets;
    TopicAnswersPanel* m_checks;
    EmptyPage* m_placeholder;  // in place of the checks
};

}  // namespace brokerscope
