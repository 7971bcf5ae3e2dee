#include "core/investigation/topic_files/capture_tally.h"

#include "core/base/files/unpacked_archive.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::uint64_t kMaxQuotedDiagnostics = 3;

}  // namespace

void CaptureTally::add(CaptureOutput& output, const CaptureFiles& files) {
    for (CapturedExchange& captured : output.exchanges) {
        if (captured.client.host.empty()) {
            continue;
        }
        if (m_client == nullptr || *m_client != captured.client) {
            m_client = std::make_shared<const Endpoint>(captured.client);
        }
        captured.exchange.client = m_client;
    }
    for (const CaptureDiagnostic& one : output.diagnostics) {
        if (one.diagnostic.id == MessageId::ArchiveDamaged) {
            m_total.archiveDamage = one.diagnostic.text();
        }
        if (one.diagnostic.severity != Severity::Note && ++m_total.remarks <= kMaxQuotedDiagnostics) {
            m_total.firstRemarks.push_back(one.diagnostic.text());
        }
    }
    const CaptureStatistics statistics = files.statistics();
    m_total.exchanges += output.exchanges.size();
    m_total.packets = m_ended.packets + statistics.packets;
    m_total.connections = m_ended.connections + statistics.connections;
    m_total.progress.read = m_ended.progress.read + statistics.bytes;
    m_total.progress.size = std::max(m_ended.progress.size + files.size(), m_total.progress.read);
}

void CaptureTally::endStream(const CaptureFiles& files, bool isCancelled) {
    const std::optional<Error> failed = files.failure();
    if (!m_total.progress.failure) {
        m_total.progress.failure = failed;
    }
    if (!isCancelled && !failed) {
        const CaptureStatistics statistics = files.statistics();
        std::ranges::copy(files.notes(), std::back_inserter(m_total.skipped));
        if (m_total.exchanges == m_ended.exchanges && statistics.recordedRuns == 0 && statistics.protocolLogs == 0) {
            m_total.skipped.push_back("no Kafka traffic: " + noKafkaReason(statistics));
        } else {
            std::ranges::transform(skippedTraffic(statistics), std::back_inserter(m_total.skipped), &Diagnostic::text);
        }
        // What is left over at the end has been read too.
        m_total.progress.read = m_total.progress.size;
    }
    m_ended = m_total;
}

}  // namespace brokerscope
