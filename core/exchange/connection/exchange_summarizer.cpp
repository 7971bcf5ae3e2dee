#include "core/exchange/connection/exchange_summarizer.h"

#include "core/base/strings/text_scan.h"
#include "core/codec/frame_walk.h"
#include "core/codec/null_sink.h"
#include "core/exchange/answer_sink.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/document/batch_checker.h"
#include "core/exchange/topic_name_sink.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// Keeps the first error of a message, and counts what is remarked above notes.
struct RemarkSink : NullSink {
    void diagnose(const Diagnostic& diagnostic, bool) {
        remarks += diagnostic.severity > Severity::Note ? 1 : 0;
        if (diagnostic.severity == Severity::Error && !found) {
            found = diagnostic;
        }
    }

    std::optional<Diagnostic> found;
    std::uint32_t remarks = 0;
};

// Also collects the record sets that are not empty.
template <class Sink>
struct WithRecordSets : Sink {
    void blob(const FieldLayout* /*field*/, NodeKind kind, std::uint32_t offset, std::uint8_t prefix,
              std::uint32_t size, bool /*isNull*/) {
        if (kind == NodeKind::Records && size > prefix) {
            sets.push_back({BufferId::Main, std::uint64_t{offset} + prefix, size - prefix});
        }
    }

    std::vector<ByteSpan> sets;
};

constexpr std::int64_t kCheckedBatchBytes = 262'144;
constexpr std::int64_t kMinChargedBatchBytes = 4'096;  // for each message

bool rejectsBatch(const ErrorFinding& error) {
    constexpr std::int16_t kUnknownServerError = -1;  // for data that does not decompress
    constexpr std::int16_t kCorruptMessage = 2;
    constexpr std::int16_t kInvalidRecord = 87;
    return error.code == kUnknownServerError || error.code == kCorruptMessage || error.code == kInvalidRecord;
}

}  // namespace

ExchangeSummarizer::ExchangeSummarizer(const SchemaRegistry& registry, SchemaChoice choice, Limits limits,
                                       std::shared_ptr<TopicNames> topicNames)
    : m_registry(registry)
    , m_choice(std::move(choice))
    , m_limits(limits)
    , m_topicNames(topicNames ? std::move(topicNames) : std::make_shared<TopicNames>())
    , m_batchBytesToCheck(kCheckedBatchBytes) {}

void ExchangeSummarizer::request(Exchange& exchange) {
    exchange.topicNames = m_topicNames;
    checkRequest(exchange);
    noteClientSoftware(exchange);
    if (exchange.apiKey == api_key::kProduce) {
        const auto odd = m_produceSequences.requested(m_registry, *exchange.request, m_choice, m_limits);
        exchange.notes.insert(exchange.notes.end(), odd.begin(), odd.end());
    }
    if (exchange.apiKey != api_key::kFetch) {
        return;
    }
    if (const auto facts = fetchRequestFacts(m_registry, *exchange.request, m_choice, m_limits)) {
        exchange.fetchSession = m_fetchSessions.requested(*facts);
    }
}

void ExchangeSummarizer::checkRequest(Exchange& exchange) {
    WithRecordSets<RemarkSink> sink;
    FrameWalk<decltype(sink)>(*exchange.request, 0, sink, m_limits).requestFrame(m_registry, m_choice);
    exchange.requestDiagnostics = sink.remarks;
    exchange.malformed = std::move(sink.found);
    if (exchange.malformed) {
        std::string& path = exchange.malformed->path;
        path = path.empty() ? std::string(kRequestPath) : fmt::format("{}.{}", kRequestPath, path);
    } else if (hasBatchFault(exchange, *exchange.request, sink.sets)) {
        ++exchange.requestDiagnostics;
    }
}

void ExchangeSummarizer::checkProducedAgain(Exchange& exchange) {
    if (exchange.request != nullptr && exchange.requestDiagnostics == 0 && !exchange.malformed &&
        std::ranges::any_of(exchange.errors.findings, rejectsBatch)) {
        m_batchBytesToCheck = std::max(kCheckedBatchBytes, std::int64_t{std::ssize(*exchange.request)});
        checkRequest(exchange);
    }
}

bool ExchangeSummarizer::hasBatchFault(const Exchange& exchange, ByteView frame, const std::vector<ByteSpan>& sets) {
    if (sets.empty() || m_batchBytesToCheck <= 0 || !carriesBatches(exchange.apiKey.value_or(-1))) {
        return false;
    }
    BatchChecker checker(exchange.apiKey == api_key::kProduce ? exchange.apiVersion : std::nullopt, m_batchBytesToCheck,
                         m_limits);
    const bool hasFault = std::ranges::any_of(sets, [&](const ByteSpan& set) {
        return checker.firstFault(frame.subspan(set.offset, set.length)).has_value();
    });
    m_batchBytesToCheck =
        hasFault ? kCheckedBatchBytes : std::min(checker.bytesLeft(), m_batchBytesToCheck - kMinChargedBatchBytes);
    return hasFault;
}

void ExchangeSummarizer::noteClientSoftware(Exchange& exchange) {
    constexpr std::size_t kMaxSoftwareBytes = 200;
    if (exchange.apiKey == api_key::kApiVersions) {
        const NodeRef body = bodyOf(requestTree(m_registry, exchange, m_choice, m_limits));
        if (const auto name = body.isValid() ? textField(body, "clientSoftwareName") : std::nullopt) {
            const std::string software = *name + ' ' + textField(body, "clientSoftwareVersion").value_or("");
            m_clientSoftware = std::make_shared<const std::string>(leadingCharacters(software, kMaxSoftwareBytes));
        }
    }
    if (m_clientSoftware != nullptr) {
        exchange.clientSoftware = m_clientSoftware;
    }
}

void ExchangeSummarizer::answer(Exchange& exchange) {
    TopicNameSink<WithRecordSets<AnswerSink>> sink(*exchange.response, *m_topicNames);
    exchange.unread =
        FrameWalk<decltype(sink)>(*exchange.response, 0, sink, m_limits)
            .responseFrame(m_registry, exchange.apiKey.value_or(-1), exchange.apiVersion.value_or(0), m_choice);
    exchange.errors = std::move(sink.errors);
    exchange.responseDiagnostics = sink.remarks;
    if (exchange.apiKey == api_key::kProduce) {
        checkProducedAgain(exchange);
    } else if (!sink.malformed && hasBatchFault(exchange, *exchange.response, sink.sets)) {
        ++exchange.responseDiagnostics;
    }
    if (!exchange.malformed) {
        exchange.malformed = std::move(sink.malformed);
    }
    exchange.throttleMs = sink.throttleMs;
    if (sink.fallback) {
        exchange.notes.push_back({Severity::Note, sink.fallback->id, sink.fallback->arguments, {}, {}});
    }
    followFetch(exchange);
}

void ExchangeSummarizer::followFetch(Exchange& exchange) {
    if (exchange.fetchSession == nullptr) {
        return;
    }
    const auto facts =
        fetchAnswerFacts(m_registry, exchange.apiVersion.value_or(0), *exchange.response, m_choice, m_limits);
    if (!facts) {
        return;
    }
    exchange.fetchSession = m_fetchSessions.answered(exchange.fetchSession, *facts);
    const FetchSessionState& state = *exchange.fetchSession;
    if (state.sessionId != 0) {
        exchange.notes.push_back(
            {Severity::Note, MessageId::FetchSession, {std::to_string(state.sessionId), state.describe()}, {}, {}});
    }
}

}  // namespace brokerscope
