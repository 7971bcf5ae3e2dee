#pragma once

#include "core/exchange/brokers/broker_versions.h"
#include "core/exchange/exchange.h"
#include "core/requests/collections/collection_template.h"
#include "ui/models/base/reading_context.h"

#include <QStringList>

#include <functional>

namespace brokerscope {

// Exchanges whose requests are to be saved, in the order in which they were sent.
struct ExchangeSelection {
    QString origin;  // the start of the folder's name: "history"
    std::size_t count = 0;
    std::function<std::shared_ptr<const Exchange>(std::size_t position)> load;  // in the pool; null: it is gone
    bool isOfOwnCluster = false;                          // false: their targets and versions may be those of another
    std::shared_ptr<const BrokerVersions> versions = {};  // of the window's cluster; null: unknown
};

// A folder that is not written yet.
struct RequestFolder {
    CollectionTemplate content;
    QStringList skipped = {};  // one item for each reason: "2 with secrets"
};

// One request file for each exchange, and at most `maxFiles`. A request that fields cannot reproduce is saved as raw
// bytes. No file has a secret, or the version that Compose selects by itself. `continues` gets the number of exchanges
// done so far, and false from it ends the work. The folder has no name yet. Any thread, with a frozen context.
RequestFolder requestFilesOf(const ExchangeSelection& selection, const ReadingContext& context, std::size_t maxFiles,
                             const std::function<bool(std::size_t done)>& continues);

}  // namespace brokerscope
