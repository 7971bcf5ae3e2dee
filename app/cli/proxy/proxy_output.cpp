#include "app/cli/proxy/proxy_output.h"

#include "app/cli/proxy/finding_output.h"
#include "app/cli/support/input_files.h"
#include "core/base/strings/counted.h"
#include "core/capture/recorded_exchanges.h"
#include "core/text/formats/assignment_text.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kExchangesPerStep = 64;

}  // namespace

ProxyOutput::ProxyOutput(const CommandContext& context, std::shared_ptr<const ExchangeStore> store,
                         CapturePrinting printing, bool printsFindings)
    : m_context(context)
    , m_store(std::move(store))
    , m_isJson(printing.isJson)
    , m_printer(context, std::move(printing), 0) {
    if (printsFindings) {
        m_investigation.emplace(context.registry(), InvestigationSources{.store = m_store},
                                InvestigationSetup{investigationOptions(context)});
    }
}

std::vector<Finding> ProxyOutput::findings() const {
    const auto findings = m_investigation ? m_investigation->snapshot()->findings : nullptr;
    return findings != nullptr ? *findings : std::vector<Finding>();
}

bool ProxyOutput::printExchanges() {
    if (m_investigation) {
        const bool hasBacklog = m_investigation->step(std::chrono::milliseconds(0));
        m_evicted = m_investigation->snapshot()->missedExchanges;
        return hasBacklog;
    }
    const auto exchanges = m_store->since(m_last, kExchangesPerStep);
    CaptureOutput output;
    for (const auto& exchange : exchanges) {
        const auto number = static_cast<std::uint64_t>(exchange->id);
        m_evicted += number - static_cast<std::uint64_t>(std::exchange(m_last, exchange->id)) - 1;
        RecordedExchange recorded;
        recorded.exchange = *exchange;
        output.exchanges.push_back(capturedExchange(std::move(recorded), exchange->connection, number, 0));
        output.exchanges.back().client = *exchange->client;
    }
    m_printer.print(std::move(output));
    m_printer.flush();
    return !exchanges.empty();
}

void ProxyOutput::printStatus(const ProxyStatus& status) {
    for (; m_ports < status.ports.size(); ++m_ports) {
        const ProxyPort& port = status.ports[m_ports];
        m_context.remark(fmt::format("{} forwards to broker {} at {}", port.advertised.toString(), port.brokerId,
                                     port.broker.toString()));
    }
    for (; m_notices < status.notices.size(); ++m_notices) {
        m_context.fail(kDone, "warning: " + status.notices[m_notices].text);
    }
    if (const std::uint64_t skipped = status.skipped + m_evicted; skipped > m_reportedSkipped) {
        m_context.remark(fmt::format("the output fell behind: {} forwarded but not shown",
                                     counted(skipped - std::exchange(m_reportedSkipped, skipped), "exchange")));
    }
    printFindings(false);
}

void ProxyOutput::printFindings(bool includesChanged) {
    // Clients that start together look like a storm until they use their connections again.
    constexpr std::chrono::seconds kConfirmation{4};
    auto withdrawn = std::exchange(m_reported, {});
    for (const Finding& finding : findings()) {
        const std::tuple key{finding.code, finding.subject,
                             finding.cause + finding.effectOf + std::string(severityName(finding.severity))};
        m_reported.insert(withdrawn.extract(key));
        Reported& reported = m_reported[key];
        const bool isConfirmed =
            finding.severity == Severity::Error || std::chrono::steady_clock::now() - reported.since >= kConfirmation;
        if (includesChanged ? reported.count != finding.count : reported.count == 0 && isConfirmed) {
            printFinding(m_context, finding, m_isJson);
            reported.count = finding.count;
        }
    }
    for (const auto& [key, reported] : withdrawn) {
        if (reported.count > 0) {
            m_context.remark(fmt::format("withdrawn by later traffic: {} of {}", std::get<0>(key),
                                         escapedName(std::get<1>(key).toString())));
        }
    }
    m_printer.flush();
}

void ProxyOutput::finish(const ProxyStatus& status, const std::vector<FaultRule>& rules) {
    m_printer.reportFilter();
    if (m_investigation) {
        m_investigation->finish();
    }
    printStatus(status);
    printFindings(true);
    for (std::size_t i = 0; i < rules.size(); ++i) {
        m_context.remark(fmt::format("{}: {}", counted(status.ruleHits[i], "hit"), rules[i].text));
    }
    m_context.remark(fmt::format("{} on {}", counted(m_store->status().appended + status.skipped, "exchange"),
                                 counted(status.connections, "connection")));
}

}  // namespace brokerscope
