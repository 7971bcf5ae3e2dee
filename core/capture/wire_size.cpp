#include "core/capture/wire_size.h"

#include "core/base/strings/parse_integer.h"
#include "core/capture/streams/frame_stream.h"
#include "core/exchange/summary/rebuilt_exchange.h"

#include <algorithm>

namespace brokerscope {
namespace {

// The arguments of RequestIncomplete and AnswerIncomplete: bytes captured, bytes declared, reason.
std::uint64_t sizeBeforeSnap(const std::vector<std::string>& arguments, std::uint64_t captured) {
    const bool isCut = arguments.size() >= 3 && arguments[2] == gapWords(GapReason::SnapLength);
    return isCut ? parseInteger<std::uint64_t>(arguments[1]).value_or(captured) : captured;
}

}  // namespace

std::uint64_t requestWireBytes(const Exchange& exchange) {
    if (const auto origin = rebuiltOrigin(exchange)) {
        return std::max(origin->request.wireBytes, exchange.requestBytes());
    }
    const auto note = std::ranges::find(exchange.notes, MessageId::RequestIncomplete, &Diagnostic::id);
    return note != exchange.notes.end() ? sizeBeforeSnap(note->arguments, exchange.requestBytes())
                                        : exchange.requestBytes();
}

std::uint64_t responseWireBytes(const Exchange& exchange) {
    if (const auto origin = rebuiltOrigin(exchange)) {
        return std::max(origin->response.wireBytes, exchange.responseBytes());
    }
    return exchange.failure && exchange.failure->error.id == MessageId::AnswerIncomplete
               ? sizeBeforeSnap(exchange.failure->error.arguments, exchange.responseBytes())
               : exchange.responseBytes();
}

}  // namespace brokerscope
