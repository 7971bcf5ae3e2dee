#pragma once

#include "core/base/hex.h"
#include "core/capture/capture_reader.h"
#include "tests/support/capture_writer.h"

#include <algorithm>
#include <fmt/format.h>
#include <string_view>

namespace brokerscope::testing {

inline ByteBuffer hexBytes(std::string_view hex) {
    return *fromHex(hex);
}

inline ByteBuffer concat(ByteBuffer first, ByteView second) {
    append(first, second);
    return first;
}

// Metadata v1 for all topics, followed by `trailing` zero bytes within the frame.
inline ByteBuffer sampleRequest(std::int32_t id, std::string_view clientId = "app", std::size_t trailing = 0) {
    ByteBuffer frame = hexBytes(fmt::format("{:08x} 0003 0001 {:08x} {:04x}", 14 + clientId.size() + trailing,
                                            static_cast<std::uint32_t>(id), clientId.size()));
    append(frame, asBytes(clientId));
    append(frame, hexBytes("ffffffff"));
    frame.resize(frame.size() + trailing);
    return frame;
}

// No brokers, controller -1, no topics.
inline ByteBuffer sampleResponse(std::int32_t id) {
    return hexBytes(fmt::format("00000010 {:08x} 00000000 ffffffff 00000000", static_cast<std::uint32_t>(id)));
}

struct CaptureResult : CaptureOutput {
    CaptureStatistics statistics;

    // Exchanges that have both their request and their response.
    std::ptrdiff_t paired() const {
        return std::ranges::count_if(exchanges, [](const CapturedExchange& captured) {
            return captured.exchange.request && captured.exchange.response && !captured.exchange.failure;
        });
    }
};

inline CaptureResult readCapture(ByteView file, const CaptureOptions& options = {}) {
    CaptureReader reader(SchemaRegistry::embedded(), options);
    reader.feed(file);
    reader.finish();
    return {reader.take(), reader.statistics()};
}

}  // namespace brokerscope::testing
