#pragma once

#include "core/net/token_sources.h"

#include <QIODevice>

#include <functional>

namespace brokerscope {

// Runs this thread's events until `isDone`. Returns why it gave up; empty if it did not.
std::string awaitSource(const QIODevice& source, const std::function<bool()>& isDone, const TokenWait& wait,
                        qint64 maxBytes);

}  // namespace brokerscope
