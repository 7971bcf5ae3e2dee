#include "app/cli/messages/decode_input.h"

#include "app/cli/support/input_bytes.h"
#include "app/cli/support/input_text.h"
#include "core/base/hex.h"
#include "core/base/notation/read_notation.h"
#include "core/capture/capture_paths.h"
#include "core/capture/identify/payload_candidates.h"
#include "core/capture/packets/tcpdump_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {

Result<NotationReadings> readDecodeInput(const CommandContext& context, std::span<const std::string> words,
                                         const std::string& file, bool isText) {
    if (words.empty() == file.empty()) {
        return failure(MessageId::Other,
                       {words.empty() ? "no input; specify BYTES or --file" : "specify BYTES or --file, not both"});
    }
    if (file.empty()) {
        const std::string text = fmt::format("{}", fmt::join(words, " "));
        if (const auto accepted = refuseConfigText(text); !accepted) {
            return std::unexpected(accepted.error());
        }
        if (auto size = sizeInErrorText(text)) {
            return NotationReadings{std::move(*size)};
        }
        auto readings = readNotation(text, context.limits);
        // Hex may be split between the two digits of a byte.
        auto digits = fromHex(fmt::format("{}", fmt::join(words, "")));
        if (readings || !digits) {
            return readings;
        }
        return NotationReadings{{Notation::Hex, std::move(*digits)}};
    }
    return readMessageFile(file, context.streams.in, context.limits)
        .and_then([&](const std::string& content) -> Result<NotationReadings> {
            const ExchangeFormat format = exchangeFormatOf(asBytes(content));
            if (format != ExchangeFormat::None &&
                (format != ExchangeFormat::TcpdumpText || countTcpdumpPackets(content) > 1)) {
                return failure(MessageId::FileUnreadable, {file, messageText(MessageId::FileIsCapture, {})});
            }
            if (const auto accepted = refuseConfigText(content); !accepted) {
                return std::unexpected(accepted.error());
            }
            if (auto size = sizeInErrorText(content)) {
                return NotationReadings{std::move(*size)};
            }
            return isText ? readNotation(content, context.limits) : readNotationOrBinary(content, context.limits);
        });
}

}  // namespace brokerscope
