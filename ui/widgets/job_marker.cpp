#include "ui/widgets/job_marker.h"

#include "ui/widgets/behaviour/job_board.h"

#include <QAbstractButton>
#include <QEvent>
#include <QProgressBar>

namespace brokerscope {

JobMarker::JobMarker(QString activity, QProgressBar& progress, QAbstractButton& cancel)
    : QObject(&progress), m_activity(std::move(activity)), m_progress(progress), m_cancel(cancel) {
    progress.installEventFilter(this);
    progress.parentWidget()->installEventFilter(this);
    connect(&progress, &QProgressBar::valueChanged, this, &JobMarker::tell);
}

void JobMarker::tell() {
    const bool isRunning = !m_progress.isHidden() && !m_progress.parentWidget()->isHidden();
    tellJob(*this, isRunning ? tr("%1 %2 %").arg(m_activity).arg(std::max(m_progress.value(), 0)) : QString(),
            [this] { m_cancel.click(); });
}

bool JobMarker::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() == QEvent::ShowToParent || event->type() == QEvent::HideToParent) {
        tell();
    }
    return false;
}

}  // namespace brokerscope
