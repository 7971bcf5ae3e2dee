#pragma once

#include "core/exchange/exchange_store.h"
#include "core/findings/finding.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"

#include <map>

namespace brokerscope {

// Analyses the clients' exchanges of a store on the thread pool. Each store keeps its own analysis. GUI thread.
class StoreFindings : public QObject {
    Q_OBJECT

public:
    StoreFindings(ReadingContext context, QObject* parent) : QObject(parent), m_context(std::move(context)) {}

    // Analyses the exchanges that are new since the last call for this store.
    void analyse(const std::shared_ptr<const ExchangeStore>& store);

    bool isRunning() const { return m_work.isRunning(); }

Q_SIGNALS:
    void analysed(const std::vector<brokerscope::Finding>& findings);  // all so far, of the latest store

private:
    struct Progress;

    ReadingContext m_context;
    std::weak_ptr<const ExchangeStore> m_store;
    std::map<std::weak_ptr<const ExchangeStore>, std::shared_ptr<Progress>, std::owner_less<>> m_progress;
    LatestWork m_work;  // one step at a time
};

}  // namespace brokerscope
