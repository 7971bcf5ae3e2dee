#pragma once

#include "core/workbench/collections/collection_preparation.h"
#include "core/workbench/collections/collection_task.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/pool_work.h"
#include "ui/widgets/status_kind.h"

namespace brokerscope {

class ClusterAccess;
class CollectionModel;
class CollectionPanel;
class MessageBar;
class PreviewPane;
struct ClusterPair;
struct SecondRun;

// Runs the open collection or one of its requests. It first asks about unsaved changes, errors in the files and writes,
// and puts the outcomes into the panel's model. With a second cluster, it runs there afterwards and compares the
// responses. GUI thread; the panel owns it.
class CollectionRunner : public QObject {
    Q_OBJECT

public:
    CollectionRunner(CollectionPanel& panel, Workbench& workbench);
    ~CollectionRunner() override;

    void setAccess(ClusterAccess& access) { m_access = &access; }
    void setState(ClusterState state) { m_state = state; }
    // Another cluster is connected next, or none: a run ends, and its questions are withdrawn.
    void leaveCluster();
    void withdraw();                     // a run that has not started yet
    void run(const QString& file = {});  // empty: all of them
    void runOrStop();
    void runChosen();  // nothing happens where no request is selected
    bool isRunning() const { return m_connecting || m_running.isRunning() || m_comparing.isRunning(); }
    bool isPreparing() const { return m_preparing.isRunning(); }
    bool showsPlainSummary() const { return m_showsPlainSummary; }  // of a run, without details that must stay

Q_SIGNALS:
    void stateChanged();
    void connectWanted();

private:
    void runSaved(const QString& file);
    void withdrawQuestions();
    void prepare(const QString& file, const std::optional<ClusterPair>& clusters);
    void begin(const std::shared_ptr<const Collection>& collection, const PreparedCollection& prepared);
    void askForChanges(const std::shared_ptr<const Collection>& collection, const PreparedCollection& prepared);
    void start(const std::shared_ptr<const Collection>& collection, const VariableScope& variables, bool mayWrite);
    CollectionRunOptions optionsOf(const VariableScope& variables) const;
    void takeOutcome(const CollectedOutcome& outcome);
    void skipOwnCluster(const QString& refusal);
    void runOnSecond(CollectionRunOptions options);
    void compareResponses();
    QStringList secondSummary(StatusKind& kind) const;  // may make `kind` worse
    void finishRun();
    void reportProgress();

    CollectionPanel& m_panel;
    Workbench& m_workbench;
    CollectionModel& m_model;
    MessageBar& m_messages;
    PreviewPane& m_question;
    ClusterState m_state = ClusterState::Disconnected;
    ClusterAccess* m_access = nullptr;
    std::optional<CancelToken> m_connecting;
    std::shared_ptr<const SecondRun> m_second;  // null: the run has one cluster
    std::array<QString, 2> m_refusals;          // why the own and the second cluster are left out of it
    LatestWork m_comparing;
    LatestWork m_preparing;
    QString m_problemsQuestion;  // about the errors of a run
    LatestPieces<CollectedOutcome> m_running;
    std::shared_ptr<const Collection> m_runs;  // what runs, or ran last
    std::size_t m_outcomeCount = 0;
    std::size_t m_passed = 0;
    bool m_showsPlainSummary = false;
    CancelToken m_stop, m_stopCleanup;  // unlike cancelling its future, these let the run report the request in flight
};

}  // namespace brokerscope
