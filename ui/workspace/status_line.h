#pragma once

#include "ui/widgets/behaviour/job_board.h"

#include <QWidget>

#include <map>

class QLabel;

class QToolButton;

namespace brokerscope {

// The bottom line: what is under the mouse, long work, and what is known of the files that the page shows.
// GUI thread.
class StatusLine : public QWidget, public JobBoard {
    Q_OBJECT

public:
    explicit StatusLine(QWidget* parent = nullptr);

    void setPath(const QString& path);                         // empty: nothing is under the mouse
    void setActivity(const QString& sentence);                 // shown while nothing is under the mouse
    void setProblem(const QString& sentence);                  // one that lasts, in place of the activity; empty: none
    void setBackground(qint64 bytesPerSecond, bool isPaused);  // a button; hidden below zero
    void setWarnings(std::uint64_t count);                     // a button; hidden at zero
    void setOpened(const QString& sentence);                   // empty: no files are shown

    void showJob(QObject& owner, const QString& text,
                 std::function<void()> cancel) override;  // told, with a way to cancel it, whenever it runs

Q_SIGNALS:
    void warningsClicked();
    void pauseClicked();

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void showLeft();

    QLabel* m_left = nullptr;
    QLabel* m_right = nullptr;
    QToolButton* m_warnings = nullptr;
    QToolButton* m_background = nullptr;
    QString m_path;
    QString m_activity;
    QString m_problem;
    std::map<const QObject*, QToolButton*> m_jobs;  // by their owners
};

}  // namespace brokerscope
