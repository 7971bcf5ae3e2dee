#pragma once

#include "core/exchange/recording/recording_format.h"

namespace brokerscope {

// Payloads of blocks in their present versions, as recording_format.h lays them out. Readers take nothing for granted
// and give nothing where the fields do not fit the payload.

// The version of a kind that is written.
constexpr std::uint16_t presentVersion(RecordingKind kind) {
    if (kind == RecordingKind::View) {
        return 11;
    }
    return kind == RecordingKind::Exchange ? 3 : 1;
}

ByteBuffer runHeadPayload(const RecordingRun& run);
std::optional<RecordingRun> readRunHead(ByteView payload);

ByteBuffer exchangePayload(const RecordedExchange& recorded);
std::optional<RecordedExchange> readExchange(ByteView payload);

ByteBuffer lossPayload(const RecordingLoss& loss);
std::optional<RecordingLoss> readLoss(ByteView payload);

ByteBuffer runEndPayload(const RecordingEnd& end);

// Whether ExchangeSummarizer makes the columns of the exchange again: those of a whole answer to a known request.
bool isSummarized(const Exchange& exchange);

}  // namespace brokerscope
