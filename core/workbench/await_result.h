#pragma once

#include "core/base/cancel_token.h"
#include "core/base/error.h"

#include <QDeadlineTimer>
#include <QFuture>
#include <QSemaphore>

#include <functional>
#include <memory>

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

// Lets one thread sleep until a future finishes, without an event loop. It takes the future's only continuation, so a
// future that has not finished can have one waiter.
class FutureWaiter {
public:
    explicit FutureWaiter(QFuture<void> future);

    // Returns as soon as the future has finished or the deadline has passed, and within 10 ms of a cancellation.
    void wait(QDeadlineTimer deadline, const Cancellation& cancel = {}) const;

private:
    QFuture<void> m_future;
    std::shared_ptr<QSemaphore> m_finished = std::make_shared<QSemaphore>();
};

// The one way to block for a future of the workbench. Gives it up `grace` after `cancel`; the error is Cancelled then.
template <typename T>
Result<T> awaitResult(QFuture<Result<T>> future, const Cancellation& cancel = {},
                      std::chrono::milliseconds grace = {}) {
    if (!cancel.condition) {
        future.waitForFinished();
    }
    if (!future.isFinished()) {
        const FutureWaiter waiter{QFuture<void>(future)};
        waiter.wait(QDeadlineTimer::Forever, cancel);
        waiter.wait(QDeadlineTimer(grace));
    }
    if (future.resultCount() > 0) {
        return future.result();
    }
    future.cancel();
    return failure(MessageId::Cancelled);
}

}  // namespace brokerscope
