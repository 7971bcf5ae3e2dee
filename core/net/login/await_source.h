#pragma once

#include "core/net/login/token_sources.h"

#include <QDeadlineTimer>
#include <QIODevice>

#include <functional>

namespace brokerscope {

// Runs this thread's events until `isDone`. Returns why it gave up; empty if it did not.
std::string awaitSource(const QIODevice& source, const std::function<bool()>& isDone, const TokenWait& wait,
                        qint64 maxBytes);

// Whether an HTTP status says that the server is busy or has a passing failure.
bool isRetriableStatus(int status);

// Sleeps before a retry. False: it was cancelled, or it returned at once since the delay would pass the deadline.
bool awaitRetry(std::chrono::milliseconds delay, const QDeadlineTimer& deadline, const CancelToken& cancel);

}  // namespace brokerscope
