#include "core/net/login/await_source.h"

#include <QEventLoop>
#include <QThread>
#include <QTimer>

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {

std::string awaitSource(const QIODevice& source, const std::function<bool()>& isDone, const TokenWait& wait,
                        qint64 maxBytes) {
    constexpr int kPollMs = 5;
    const QDeadlineTimer deadline(wait.timeout);
    QEventLoop loop;
    QTimer poll;
    std::string problem;
    poll.callOnTimeout(&loop, [&] {
        if (source.bytesAvailable() > maxBytes) {
            problem = fmt::format("it sent more than {} MiB", maxBytes >> 20);
        } else if (!isDone() && (deadline.hasExpired() || wait.cancel.isCancelled())) {
            problem = fmt::format("it did not finish within {} ms", wait.timeout.count());
        }
        if (!problem.empty() || isDone()) {
            loop.quit();
        }
    });
    poll.start(kPollMs);
    loop.exec();
    return problem;
}

// As in Confluent's RetryExecutor.
bool isRetriableStatus(int status) {
    constexpr std::array kStatuses{408, 429, 500, 502, 503, 504};
    return std::ranges::count(kStatuses, status) > 0;
}

bool awaitRetry(std::chrono::milliseconds delay, const QDeadlineTimer& deadline, const CancelToken& cancel) {
    constexpr int kPollMs = 10;
    const QDeadlineTimer end(delay);
    if (end > deadline) {
        return false;
    }
    while (!end.hasExpired() && !cancel.isCancelled()) {
        QThread::msleep(kPollMs);
    }
    return !cancel.isCancelled();
}

}  // namespace brokerscope
