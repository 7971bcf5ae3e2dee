#include "core/exchange/summary/rebuilt_exchange.h"

#include "core/base/strings/parse_integer.h"
#include "core/codec/frame_size.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

// Positions of the note's arguments. Recordings store them, so only append.
struct RebuiltArgument {
    static constexpr std::size_t kFile = 0;  // then the line and the rest of the text
    static constexpr std::size_t kClientId = 3;
    static constexpr std::size_t kIsBrokerLog = 4;
    static constexpr std::size_t kLacksRecords = 5;
    static constexpr std::size_t kRequest = 6;  // a LoggedMessage takes three
    static constexpr std::size_t kResponse = 9;
    static constexpr std::size_t kCount = 12;
};

std::uint64_t numberArgument(const Diagnostic& note, std::size_t position) {
    return parseInteger<std::uint64_t>(note.arguments[position]).value_or(0);
}

LoggedMessage messageArguments(const Diagnostic& note, std::size_t first) {
    return {numberArgument(note, first), numberArgument(note, first + 1), numberArgument(note, first + 2)};
}

bool hasLoggedLine(const Exchange& exchange, std::size_t position) {
    const Diagnostic* note = rebuiltNote(exchange);
    return note != nullptr && numberArgument(*note, position) != 0;
}

std::string missingPartsText(const Exchange& exchange, const RebuiltOrigin& origin) {
    std::vector<std::string_view> parts;
    if (exchange.request == nullptr) {
        parts.emplace_back(origin.request.line == 0 ? "request" : "request body");
    }
    if (exchange.response == nullptr && !exchange.noResponseByDesign && !exchange.failure) {
        parts.emplace_back(origin.response.line == 0 ? "response" : "response body");
    }
    if (origin.lacksRecords) {
        parts.emplace_back("records");
    }
    return parts.empty() ? std::string() : fmt::format(" (not logged: {})", fmt::join(parts, ", "));
}

}  // namespace

void markRebuilt(Exchange& exchange, const RebuiltOrigin& origin) {
    std::vector<std::string> arguments{
        origin.file,     std::to_string(origin.line()),  missingPartsText(exchange, origin),
        origin.clientId, origin.isBrokerLog ? "1" : "0", origin.lacksRecords ? "1" : "0"};
    for (const LoggedMessage& logged : {origin.request, origin.response}) {
        for (const std::uint64_t number : {logged.line, logged.lineHash, logged.wireBytes}) {
            arguments.push_back(std::to_string(number));
        }
    }
    exchange.notes.push_back({Severity::Note, MessageId::RebuiltFromLog, std::move(arguments), {}, {}});
}

const Diagnostic* rebuiltNote(const Exchange& exchange) {
    const auto note = std::ranges::find(exchange.notes, MessageId::RebuiltFromLog, &Diagnostic::id);
    return note != exchange.notes.end() && note->arguments.size() >= RebuiltArgument::kCount ? &*note : nullptr;
}

std::optional<RebuiltOrigin> rebuiltOrigin(const Exchange& exchange) {
    const Diagnostic* note = rebuiltNote(exchange);
    if (note == nullptr) {
        return std::nullopt;
    }
    return RebuiltOrigin{.file = note->arguments[RebuiltArgument::kFile],
                         .clientId = note->arguments[RebuiltArgument::kClientId],
                         .request = messageArguments(*note, RebuiltArgument::kRequest),
                         .response = messageArguments(*note, RebuiltArgument::kResponse),
                         .isBrokerLog = numberArgument(*note, RebuiltArgument::kIsBrokerLog) != 0,
                         .lacksRecords = numberArgument(*note, RebuiltArgument::kLacksRecords) != 0};
}

bool hasRequest(const Exchange& exchange) {
    return exchange.request != nullptr || hasLoggedLine(exchange, RebuiltArgument::kRequest);
}

bool hasResponse(const Exchange& exchange) {
    return exchange.response != nullptr || hasLoggedLine(exchange, RebuiltArgument::kResponse);
}

bool isOutcomeUnknown(const Exchange& exchange) {
    return !hasResponse(exchange) && !exchange.failure && !exchange.noResponseByDesign && isRebuilt(exchange);
}

std::string_view clientIdOf(const Exchange& exchange) {
    if (const Diagnostic* note = rebuiltNote(exchange)) {
        return note->arguments[RebuiltArgument::kClientId];
    }
    // Its length is an int16 in every header version that has a client id.
    constexpr std::size_t kTextAt = kLeastRequestBytes + 2;
    if (exchange.saslMechanism || exchange.requestBytes() < kTextAt) {
        return {};
    }
    const ByteBuffer& frame = *exchange.request;
    const auto length = static_cast<std::int16_t>(frame[kLeastRequestBytes] << 8 | frame[kLeastRequestBytes + 1]);
    if (length <= 0 || kTextAt + static_cast<std::size_t>(length) > frame.size()) {
        return {};
    }
    return asText(frame).substr(kTextAt, static_cast<std::size_t>(length));
}

}  // namespace brokerscope
