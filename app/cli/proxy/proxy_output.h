#pragma once

#include "app/cli/captures/capture_printer.h"
#include "core/exchange/exchange_store.h"
#include "core/investigation/investigation.h"
#include "core/proxy/fault_rule.h"
#include "core/proxy/proxy_status.h"

#include <chrono>

namespace brokerscope {

// What `bscope proxy` prints while it runs: exchanges or findings on stdout, ports and notices on stderr. Borrows the
// context. Not thread safe.
class ProxyOutput {
public:
    ProxyOutput(const CommandContext& context, std::shared_ptr<const ExchangeStore> store, CapturePrinting printing,
                bool printsFindings);

    // Prints or analyses some of the store's new exchanges; false: no more are waiting.
    bool printExchanges();
    // Prints what has changed since the last call, and new findings.
    void printStatus(const ProxyStatus& status);
    // Prints the findings whose count has grown, and the totals.
    void finish(const ProxyStatus& status, const std::vector<FaultRule>& rules);

    std::vector<Finding> findings() const;

private:
    struct Reported {
        std::chrono::steady_clock::time_point since = std::chrono::steady_clock::now();
        std::uint64_t count = 0;  // that was printed
    };

    void printFindings(bool includesChanged);

    const CommandContext& m_context;
    std::shared_ptr<const ExchangeStore> m_store;
    bool m_isJson;
    CapturePrinter m_printer;
    std::optional<Investigation> m_investigation;
    std::map<std::tuple<std::string, FindingSubject, std::string>, Reported> m_reported;  // by code, subject and cause
    ExchangeId m_last = ExchangeId::None;
    std::uint64_t m_evicted = 0;  // from the store before they were printed
    std::uint64_t m_reportedSkipped = 0;
    std::size_t m_ports = 0;
    std::size_t m_notices = 0;
};

}  // namespace brokerscope
