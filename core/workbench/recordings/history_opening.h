#pragma once

#include "core/exchange/recording/exchange_history.h"

#include <QFuture>

#include <memory>
#include <string>

namespace brokerscope {

using OpenedHistory = Result<std::shared_ptr<ExchangeHistory>>;

// Opens the history of what this program sends, on a thread of the global pool; secrets are masked in it. The folder of
// the file is made where it is not there. `registry` must outlive the work and the history. Errors: as
// ExchangeHistory::open.

// While another program has `path` open, this one gets a file of its own beside it, such as "history-2.bsrec". Whoever
// opens `path` next moves those requests into it, and those of `formerPath`, where earlier releases stored the history.
QFuture<OpenedHistory> openHistory(const std::string& path, const SchemaRegistry& registry, const Limits& limits,
                                   const std::string& formerPath = {});

}  // namespace brokerscope
