#pragma once

#include <QObject>
#include <QString>

class QAbstractButton;
class QProgressBar;

namespace brokerscope {

// Makes the progress bar and the Cancel button of a page known as long work, which the status line tells whatever page
// is shown. The work runs while neither the bar nor its parent is hidden. Belongs to the bar, which has its parent
// already. GUI thread.
class JobMarker : public QObject {
    Q_OBJECT

public:
    JobMarker(QString activity, QProgressBar& progress, QAbstractButton& cancel);

    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void tell();

    QString m_activity;
    QProgressBar& m_progress;
    QAbstractButton& m_cancel;
};

}  // namespace brokerscope
