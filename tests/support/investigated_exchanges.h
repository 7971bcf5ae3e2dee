#pragma once

#include "core/investigation/investigation.h"

namespace brokerscope::testing {

// Passes exchanges through a store to an investigation, as the proxy does.
class InvestigatedExchanges {
public:
    void add(Exchange exchange) {
        m_store->append(std::move(exchange));
        m_investigation.step(std::chrono::milliseconds(0));
    }
    // Ends the investigation.
    std::vector<Finding> finish() { return *m_investigation.finish()->findings; }

private:
    std::shared_ptr<ExchangeStore> m_store = std::make_shared<ExchangeStore>();
    Investigation m_investigation{SchemaRegistry::embedded(), {.store = m_store}, {}};
};

}  // namespace brokerscope::testing
