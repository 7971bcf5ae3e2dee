#include "ui/widgets/job_board.h"

#include <QObject>

namespace brokerscope {

void tellJob(QObject& owner, const QString& text, std::function<void()> cancel) {
    const QObject* top = &owner;
    while (top->parent() != nullptr) {
        top = top->parent();
    }
    for (QObject* child : top->children()) {
        if (auto* board = dynamic_cast<JobBoard*>(child)) {
            board->showJob(owner, text, std::move(cancel));
            return;
        }
    }
}

}  // namespace brokerscope
