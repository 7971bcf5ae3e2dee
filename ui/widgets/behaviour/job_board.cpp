#include "ui/widgets/behaviour/job_board.h"

#include "ui/widgets/behaviour/topmost.h"

namespace brokerscope {

void tellJob(QObject& owner, const QString& text, std::function<void()> cancel) {
    for (QObject* child : topmostOf(owner).children()) {
        if (auto* board = dynamic_cast<JobBoard*>(child)) {
            board->showJob(owner, text, std::move(cancel));
            return;
        }
    }
}

}  // namespace brokerscope
