#include "core/workbench/await_result.h"

#include <algorithm>

namespace brokerscope {

FutureWaiter::FutureWaiter(QFuture<void> future) : m_future(std::move(future)) {
    if (!m_future.isFinished()) {
        m_future.then([finished = m_finished] { finished->release(); });
    }
}

void FutureWaiter::wait(QDeadlineTimer deadline, const Cancellation& cancel) const {
    // A cancellation cannot wake this thread: it may come from a signal handler, which must take no lock.
    constexpr std::chrono::milliseconds kCancellationInterval{10};
    while (!m_future.isFinished() && !deadline.hasExpired() && !cancel.isCancelled()) {
        const QDeadlineTimer wakeUp = std::min(deadline, QDeadlineTimer(kCancellationInterval));
        m_finished->tryAcquire(1, static_cast<int>(wakeUp.remainingTime()));
    }
}

}  // namespace brokerscope
