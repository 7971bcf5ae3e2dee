#include "app/cli/support/input_bytes.h"

#include "core/base/hex.h"
#include "core/base/notation/read_notation.h"
#include "core/workbench/config/config_reader.h"

#include <algorithm>

namespace brokerscope {

Result<void> refuseConfigText(std::string_view text) {
    if (isConfigText(text)) {
        return failure(MessageId::Other,
                       {"this is a client configuration, not bytes; connect with: bscope --config FILE diagnose"});
    }
    return {};
}

Result<ByteBuffer> readBytesText(const CommandContext& context, std::string_view text) {
    if (const auto accepted = refuseConfigText(text); !accepted) {
        return std::unexpected(accepted.error());
    }
    auto digits = fromHex(text);
    auto readings = readNotation(text, context.limits);
    if (!readings) {
        return digits ? digits : std::unexpected(std::move(readings.error()));
    }
    const auto plain = std::ranges::find_if(*readings, [&](const auto& one) { return digits && one.bytes == *digits; });
    NotationReading& chosen = plain != readings->end() ? *plain : readings->front();
    std::string others;
    for (const NotationReading& other : *readings) {
        others += &other == &chosen ? "" : "; it could also be " + other.description();
    }
    if (plain == readings->end() || !others.empty()) {
        context.remark("bscope: read as " + chosen.description() + others);
    }
    return std::move(chosen.bytes);
}

}  // namespace brokerscope
