#pragma once

#include "core/base/cancel_token.h"
#include "core/base/error.h"

#include <QDeadlineTimer>
#include <QFuture>
#include <QThread>

#include <functional>

namespace brokerscope {

// How long a cancelled write still waits for its response, which alone shows whether it was applied.
inline constexpr std::chrono::milliseconds kWriteGracePeriod{3000};

// When a wait is given up: by a token, by any condition, or never.
struct Cancellation {
    Cancellation() = default;
    Cancellation(const CancelToken& token) : condition([token] { return token.isCancelled(); }) {}
    Cancellation(std::function<bool()> isCancelled) : condition(std::move(isCancelled)) {}

    bool isCancelled() const { return condition && condition(); }

    std::function<bool()> condition;
};

// The one way to block for a future of the workbench. Gives it up `grace` after `cancel`; the error is Cancelled then.
template <typename T>
Result<T> awaitResult(QFuture<Result<T>> future, const Cancellation& cancel = {},
                      std::chrono::milliseconds grace = {}) {
    if (!cancel.condition) {
        future.waitForFinished();
    }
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
