#pragma once

#include "core/base/cancel_token.h"
#include "core/base/error.h"

#include <QFuture>
#include <QThread>

namespace brokerscope {

// Blocks for a future of the workbench, and gives it up on `cancel`.
template <typename T>
Result<T> awaitResult(QFuture<Result<T>> future, const CancelToken& cancel) {
    while (!future.isFinished() && !cancel.isCancelled()) {
        QThread::msleep(1);
    }
    if (future.resultCount() > 0) {
        return future.result();
    }
    future.cancel();
    return failure(MessageId::Cancelled);
}

}  // namespace brokerscope
