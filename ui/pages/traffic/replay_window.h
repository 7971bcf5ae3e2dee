#pragma once

#include "core/workbench/recordings/replay_task.h"
#include "core/workbench/workbench.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"

#include <QWidget>

class QCheckBox;
class QPushButton;
class QTableView;

namespace brokerscope {

class ElidedLabel;
class MessageBar;
class PreviewPane;
class ReplayDifferenceModel;
class ReplayModel;

// Sends exchanges again to the cluster that the workbench is connected to, and shows which answers are others and in
// what. What would change the cluster is asked about first. A window of its own. GUI thread. The workbench must outlive
// it, and with the registry the work of the pool.
class ReplayWindow : public QWidget {
    Q_OBJECT

public:
    ReplayWindow(Workbench& workbench, const ReadingContext& context, QWidget* parent = nullptr);

    // `from` as a heading: "run.bsrec". Ends a replay that is under way.
    void setExchanges(Exchanges exchanges, const QString& from);
    // The cluster as it is called in the window; empty: none is connected.
    void setCluster(const QString& cluster, const ClusterView& view = {});
    // Another cluster is connected next, or none: a replay ends, and what was asked about one is asked anew.
    void leaveCluster();
    void startOrStop();
    bool isRunning() const { return m_replaying.isRunning(); }

    ReplayModel& model() const { return *m_model; }
    ReplayDifferenceModel& differences() const { return *m_differences; }
    QTableView& table() const { return *m_table; }
    MessageBar& messages() const { return *m_messages; }
    QCheckBox& verbatim() const { return *m_verbatim; }

protected:
    void closeEvent(QCloseEvent* event) override;

private:
    QWidget* makeBar();
    QWidget* makeTables();
    void start(bool mayChange);
    void take(const ReplayPiece& piece, bool mayChange);
    void askForChanges(const ReplayChange& first);
    ReplayOptions options() const;
    ExchangeExport requests() const;
    void finish();
    void showState();

    Workbench& m_workbench;
    ReadingContext m_context;
    Exchanges m_exchanges;
    QString m_from;
    QString m_cluster;
    LatestPieces<ReplayPiece> m_replaying;
    CancelToken m_stop;  // unlike cancelling its future, this lets the replay report the request in flight
    ClusterView m_view;
    PreviewPane* m_question = nullptr;
    ReplayModel* m_model = nullptr;
    ReplayDifferenceModel* m_differences = nullptr;
    ElidedLabel* m_title = nullptr;
    QCheckBox* m_verbatim = nullptr;
    QPushButton* m_start = nullptr;
    MessageBar* m_messages = nullptr;
    QTableView* m_table = nullptr;
    QTableView* m_differenceTable = nullptr;
};

}  // namespace brokerscope
