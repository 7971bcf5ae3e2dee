#pragma once

#include "core/base/cancel_token.h"
#include "core/base/error.h"

#include <QDeadlineTimer>
#include <QFuture>
#include <QThread>

namespace brokerscope {

// How long a cancelled write still waits for its response, which alone shows whether it was applied.
inline constexpr std::chrono::milliseconds kWriteGracePeriod{3000};

// Blocks for a future of the workbench, and gives it up `grace` after `cancel`.
template <typename T>
Result<T> awaitResult(QFuture<Result<T>> future, const CancelToken& cancel, std::chrono::milliseconds grace = {}) {
    while (!future.isFinished() && !cancel.isCancelled()) {
        QThread::msleep(1);
    }
    for (const QDeadlineTimer deadline(grace); !future.isFinished() && !deadline.hasExpired();) {
        QThread::msleep(1);
    }
    if (future.resultCount() > 0) {
        return future.result();
    }
    future.cancel();
    return failure(MessageId::Cancelled);
}

}  // namespace brokerscope
