#include "core/net/detail/await_source.h"

#include <QDeadlineTimer>
#include <QEventLoop>
#include <QTimer>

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

}  // namespace brokerscope
