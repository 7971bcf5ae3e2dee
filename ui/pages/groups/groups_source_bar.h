#pragma once

#include <QWidget>

#include <chrono>
#include <map>

class QLabel;
class QMenu;
class QProgressBar;
class QPushButton;

namespace brokerscope {

struct PastRecordsStatus;

// The state of the source: the history of a watch, progress and log zone of files. It also has the actions of a watch.
// GUI thread.
class GroupsSourceBar : public QWidget {
    Q_OBJECT

public:
    explicit GroupsSourceBar(QWidget* parent = nullptr);

    // A file is shown; empty: the cluster.
    void setFile(const QString& name);
    // How far it is read; 100: all of it.
    void setProgress(int percent);
    // Whether there is a cluster to be live with, and to record.
    void setLive(bool isThere);
    void setRecording(bool isRecording, const QString& tip = {});
    void setLogZone(const QString& zone);  // empty: no log needs one
    void setHistory(const PastRecordsStatus& history);
    void setWatching(bool isWatching);
    bool isWatching() const { return m_isWatching; }
    static constexpr std::chrono::hours kDefaultPast{1};

    // For menus; they are hidden without a cluster.
    QAction* pauseAction() const { return m_stop; }  // or resume
    QAction* meteredAction() const { return m_metered; }
    QList<QAction*> watchActions() const;
    QAction* resetAction() const { return m_reset; }

Q_SIGNALS:
    void saveRequested();
    void resetRequested();
    void logZoneWanted();
    void allHistoryWanted();
    void cancelWanted();
    void watchingWanted(bool isWanted);
    void recordWanted(bool isWanted);
    void pastWanted(std::chrono::seconds past);  // how far back a watch begins
    void paceWanted(std::chrono::seconds pace);  // of questions about calm groups

private:
    QWidget* makeReading();
    void makeWatch();
    void showButtons();

    QPushButton* m_record = nullptr;
    QAction* m_reset = nullptr;
    QPushButton* m_logZone = nullptr;
    QPushButton* m_allHistory = nullptr;
    QString m_historyState;  // in place of the period; empty: all of that is read
    QMenu* m_history = nullptr;
    QMenu* m_polling = nullptr;
    QLabel* m_state = nullptr;
    QAction* m_stop = nullptr;
    QAction* m_metered = nullptr;
    QWidget* m_reading = nullptr;
    QProgressBar* m_progress = nullptr;
    bool m_isWatching = true;
    bool m_isFile = false;
    bool m_isLiveThere = false;
};

}  // namespace brokerscope
