#include "core/capture/identify/exchange_cause.h"

#include "core/base/strings/counted.h"
#include "core/capture/identify/hints.h"
#include "core/capture/identify/other_readings.h"
#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/exchange/document/batch_checker.h"
#include "core/exchange/foreign_bytes.h"
#include "core/exchange/summary/exchange_info.h"
#include "core/exchange/summary/info_template.h"
#include "core/exchange/summary/malformed_exchange.h"
#include "core/exchange/summary/rebuilt_exchange.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

using SharedTree = std::shared_ptr<const ValueTree>;

constexpr std::string_view kInfoSeparator = " · ";

const Diagnostic* firstWithSeverity(const ValueTree& message, Severity severity) {
    const auto found = std::ranges::find(message.diagnostics, severity,
                                         [](const NodeDiagnostic& one) { return one.diagnostic.severity; });
    return found != message.diagnostics.end() ? &found->diagnostic : nullptr;
}

const Diagnostic* noteWithId(const Exchange& exchange, MessageId id) {
    const auto found = std::ranges::find(exchange.notes, id, &Diagnostic::id);
    return found != exchange.notes.end() ? &*found : nullptr;
}

bool hasOtherSize(const ValueTree& frame) {
    const ByteView bytes = *frame.bytes;
    return bytes.size() < kFrameSizeBytes ||
           readInteger(FieldType::Int32, bytes.data()) != std::ssize(bytes.subspan(kFrameSizeBytes));
}

// Empty: no hint is certain.
std::string certainCause(const EncodingRepairs& hints) {
    const std::vector<const EncodingRepair*> likely = likelyHints(hints);
    if (likely.empty()) {
        return {};
    }
    if (likely.size() == 1) {
        return likely.front()->summary;
    }
    if (likely.size() == 2) {
        return fmt::format("{}, or {}", likely.front()->summary, likely.back()->summary);
    }
    const std::int64_t added = likely.front()->addedBytes;
    if (added == 0 || !std::ranges::all_of(likely, [added](auto* hint) { return hint->addedBytes == added; })) {
        return {};
    }
    return fmt::format("{} {} (several possible places)", counted(std::abs(added), "byte is", "bytes are"),
                       added > 0 ? "missing" : "superfluous");
}

std::string causeLabel(const Diagnostic& fault, const EncodingRepairs& hints, std::string_view side) {
    const std::string& path = hints.empty() || hints.front().path.empty() ? fault.path : hints.front().path;
    if (path.find("batches[") != std::string::npos) {
        return path.ends_with(".crc") ? "Wrong checksum" : "Malformed batch";
    }
    return fmt::format("{} {}", fault.severity == Severity::Error || !hints.empty() ? "Malformed" : "Irregular", side);
}

// One of the two messages of an exchange.
struct SuspectMessage {
    std::string_view side;
    SharedTree tree;
    std::shared_ptr<const MessageLayout> body;  // of a response
    bool mayBeCut = false;                      // by a capture, or by the end of its connection
};

std::optional<ExchangeCause> causeOf(const SchemaRegistry& registry, const SuspectMessage& message,
                                     const Diagnostic& fault) {
    if (fault.id == MessageId::LimitExceeded) {
        return std::nullopt;
    }
    EncodingRepairs hints = findSharedHints(registry, message.tree, message.body);
    std::string text = certainCause(hints);
    if (text.empty() && (!blamesEncoder(fault) || (message.mayBeCut && hasOtherSize(*message.tree)))) {
        return std::nullopt;
    }
    const std::string label = causeLabel(fault, hints, message.side);
    if (text.empty()) {
        // The diagnostic's positions count from the start of the records.
        text = fault.id == MessageId::CrcMismatch
                   ? fmt::format("stored {}, computed {}", fault.arguments.at(0), fault.arguments.at(1))
                   : faultText(fault, *message.tree);
    }
    return ExchangeCause{fmt::format("{}: {}", label, text), std::move(hints)};
}

// Of a response that came while only this request could have been meant.
std::optional<ExchangeCause> wrongCorrelationId(const SchemaRegistry& registry, const Exchange& exchange) {
    constexpr std::size_t kIdBytes = sizeof(std::int32_t);
    const ByteView frame = *exchange.response;
    if (!exchange.correlationId || frame.size() < kFrameSizeBytes + kIdBytes ||
        readInteger(FieldType::Int32, frame.data()) != std::ssize(frame.subspan(kFrameSizeBytes))) {
        return std::nullopt;
    }
    const std::int64_t written = readInteger(FieldType::Int32, &frame[kFrameSizeBytes]);
    if (written == *exchange.correlationId) {
        return std::nullopt;
    }
    const ByteView id = ByteView(*exchange.request).subspan(kLeastRequestBytes - kIdBytes, kIdBytes);
    if (std::equal(id.rbegin(), id.rend(), frame.begin() + kFrameSizeBytes)) {
        return ExchangeCause{"Malformed response: the correlation ID is little-endian"};
    }
    const auto decodes = [&](const std::shared_ptr<const ByteBuffer>& bytes) {
        return !decodeResponseFrame(registry, exchange.apiKey.value_or(-1), exchange.apiVersion.value_or(0), bytes)
                    ->hasErrors();
    };
    ByteBuffer withId(frame.begin(), frame.end());
    withId.insert(withId.begin() + kFrameSizeBytes, id.begin(), id.end());
    fitFrameSize(withId);
    if (!decodes(exchange.response) && decodes(std::make_shared<const ByteBuffer>(std::move(withId)))) {
        return ExchangeCause{"Malformed response: the correlation ID is missing"};
    }
    return ExchangeCause{
        fmt::format("Wrong correlation ID: the response has {} instead of {}", written, *exchange.correlationId)};
}

// The tree of a request that was composed here is that of its encoding, which has no diagnostics.
SharedTree decodedRequest(const SchemaRegistry& registry, const Exchange& exchange, const SharedTree& given,
                          const Limits& limits) {
    const bool isStale = given != nullptr && exchange.requestDiagnostics > 0 && given->diagnostics.empty();
    return isStale ? requestTree(registry, exchange, {}, limits) : given;
}

// Bytes that the connection could not frame are shown without a layout.
SharedTree decodedResponse(const SchemaRegistry& registry, const Exchange& exchange, const SharedTree& given,
                           const Limits& limits) {
    if (!exchange.apiKey) {
        return nullptr;
    }
    if (exchange.response == nullptr || !exchange.failure || !isNoFrame(exchange.failure->error.id)) {
        return given;
    }
    return decodeResponseFrame(registry, *exchange.apiKey, exchange.apiVersion.value_or(0), exchange.response, {},
                               limits);
}

std::string failureReaction(const Exchange& exchange, const Error& error) {
    switch (error.id) {
        case MessageId::ProxyNoResponse:
            return error.arguments.empty() ? "" : error.arguments.front();
        case MessageId::ConnectionClosed: {
            const bool isByClient = exchange.client != nullptr && !error.arguments.empty() &&
                                    error.arguments.front() == exchange.client->toString();
            return isByClient ? "the client closed the connection" : "the broker closed the connection";
        }
        case MessageId::TimedOut:
            return "timed out";
        case MessageId::AnswerMalformed:
        case MessageId::CorrelationUnexpected:
            return {};
        default:
            return isNoFrame(error.id) ? "" : error.text();
    }
}

// Error codes are at the start of the exchange's own Info.
std::string reactionTo(const Exchange& exchange, const ExchangeCause& cause) {
    if (exchange.failure) {
        return failureReaction(exchange, exchange.failure->error);
    }
    if (!cause.isOfRequest) {
        return {};
    }
    if (exchange.noResponseByDesign) {
        return "no response, as the broker reads acks=0";
    }
    return exchange.response != nullptr && exchange.errors.isEmpty() ? "the broker reported no error" : "";
}

}  // namespace

std::optional<Diagnostic> firstFault(const SharedTree& message, const Limits& limits) {
    if (const Diagnostic* error = firstWithSeverity(*message, Severity::Error)) {
        return *error;
    }
    if (auto fault = firstBatchFault(message, limits)) {
        return fault;
    }
    const Diagnostic* warning = firstWithSeverity(*message, Severity::Warning);
    return warning != nullptr ? std::optional(*warning) : std::nullopt;
}

std::string faultText(const Diagnostic& fault, const ValueTree& message) {
    if (!fault.path.empty() && fault.span.offset == message.bytes->size() && endsEarly(message)) {
        return fmt::format("the message ends too early, at {}", fault.path);
    }
    const std::size_t batch = fault.path.find("batches[");
    const std::string place = fault.path.substr(batch == std::string::npos ? 0 : batch);
    return fault.text().starts_with(place) ? fault.text() : fmt::format("{}: {}", place, fault.text());
}

std::optional<ExchangeCause> findCause(const SchemaRegistry& registry, const Exchange& exchange,
                                       const ExchangeTreesToRead& trees, const Limits& limits) {
    if (!(mayHaveMistake(exchange) || trees.hasBatchError) || isRebuilt(exchange)) {
        return std::nullopt;
    }
    const bool isOtherProtocol = exchange.failure && exchange.failure->error.id == MessageId::NotKafka;
    const SuspectMessage request{"request", decodedRequest(registry, exchange, trees.request, limits), nullptr,
                                 isOtherProtocol || noteWithId(exchange, MessageId::RequestIncomplete) != nullptr};
    const SuspectMessage response{"response", decodedResponse(registry, exchange, trees.response, limits),
                                  responseLayoutFor(registry, request.tree.get()), exchange.failure.has_value()};
    const auto faultOf = [&limits](const SuspectMessage& message) {
        return message.tree != nullptr ? firstFault(message.tree, limits) : std::nullopt;
    };
    const auto ofRequest = faultOf(request);
    const auto ofResponse = faultOf(response);
    const bool isRequestFirst = ofRequest && (!ofResponse || ofRequest->severity >= ofResponse->severity);
    if (auto cause = isRequestFirst ? causeOf(registry, request, *ofRequest) : std::nullopt) {
        cause->isOfRequest = true;
        return cause;
    }
    const bool hasStrayResponse = exchange.failure && exchange.request != nullptr && exchange.response != nullptr;
    if (auto cause = hasStrayResponse ? wrongCorrelationId(registry, exchange) : std::nullopt) {
        return cause;
    }
    if (ofResponse) {
        return causeOf(registry, response, *ofResponse);
    }
    const Diagnostic* unpaired = noteWithId(exchange, MessageId::CorrelationUnexpected);
    if (unpaired != nullptr && exchange.request != nullptr && exchange.response == nullptr) {
        return ExchangeCause{"Unexpected response: " + unpaired->text()};
    }
    return std::nullopt;
}

std::string responseHint(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
                         const Limits& limits) {
    const auto request = requestTree(registry, exchange, choice, limits);
    const auto response = responseTree(registry, exchange, choice, limits);
    const EncodingRepairs hints = findHints({registry}, response, responseLayoutFor(registry, request.get()));
    return hints.empty() || hints.front().kind == kSearchLimitHint ? std::string() : hints.front().message;
}

InfoLine infoWithCause(const SchemaRegistry& registry, const Exchange& exchange, const ExchangeTreesToRead& trees,
                       const Limits& limits) {
    const auto cause = findCause(registry, exchange, trees, limits);
    if (!cause) {
        return {exchangeInfoOfTrees(registry, exchange, trees.request, trees.response)};
    }
    std::string line = cause->text;
    addInfoPart(line, kInfoSeparator, reactionTo(exchange, *cause));
    // Error codes that were read from the wrong bytes were never sent.
    const bool isResponseMisread = exchange.failure || (trees.response != nullptr && trees.response->hasErrors());
    Exchange readable = exchange;
    if (isResponseMisread) {
        readable.errors = {};
    }
    addInfoPart(line, kInfoSeparator,
                exchangeInfoOfTrees(registry, readable, trees.request, isResponseMisread ? nullptr : trees.response));
    return {boundedInfo(line), true};
}

InfoLine infoWithCause(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
                       const Limits& limits) {
    return infoWithCause(
        registry, exchange,
        {requestTree(registry, exchange, choice, limits), responseTree(registry, exchange, choice, limits)}, limits);
}

}  // namespace brokerscope
