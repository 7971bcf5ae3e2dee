#include "core/capture/identify/payload_candidates.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"
#include "core/base/strings/text_scan.h"
#include "core/capture/identify/plausibility.h"
#include "core/codec/byte_writer.h"
#include "core/payloads/payload_decoder.h"
#include "core/payloads/payload_tree.h"

#include <fmt/format.h>

namespace brokerscope {

namespace {

Candidate candidateOfPayload(const std::shared_ptr<Payload>& payload, const std::shared_ptr<const ByteBuffer>& bytes) {
    return {payload->title(),
            0,
            0,
            Framing::Payload,
            payloadTree(payload, bytes, 0),
            rawCost(*bytes),
            payload->isGuess,
            0,
            {BufferId::Main, 0, bytes->size()},
            payload};
}

}  // namespace

std::optional<Candidate> payloadCandidate(const Limits& limits, const std::shared_ptr<const PayloadSettings>& settings,
                                          ByteView bytes) {
    const auto copy = std::make_shared<const ByteBuffer>(bytes.begin(), bytes.end());
    const bool isKey =
        settings != nullptr && settings->defaults[0] != PayloadChoice() && settings->defaults[1] == PayloadChoice();
    RecordView record;
    (isKey ? record.key : record.value) = NullableBytes{.bytes = ByteView(*copy), .isNull = false};
    const auto payload = std::make_shared<Payload>();
    if (!PayloadDecoder(settings, {}, limits).decode(record, isKey ? RecordSide::Key : RecordSide::Value, *payload)) {
        return std::nullopt;
    }
    Candidate candidate = candidateOfPayload(payload, copy);
    // Varints, unlike Kafka's fixed-size numbers, leave few zero bytes.
    double cost = payload->framing.size == 0 ? 0
                  : payload->schemaId() % 256 == 0 && payload->schemaId() != 0
                      ? 40
                      : rawCost(bytes.first(payload->framing.size)) - 4;
    for (const std::uint8_t byte : bytes.subspan(payload->framing.size)) {
        cost += byte == 0 ? 4 : byte < 0x7f ? 5.6 : 8;
    }
    const bool fits = !payload->json.empty() && payload->error() == nullptr;
    candidate.cost = fits && (payload->schema != nullptr || payload->format == PayloadFormat::Json) ? cost / 2
                     : fits                                                                         ? cost - 8
                                                                                                    : cost;
    return candidate;
}

bool hasOwnEvidence(const Candidate& payload) {
    return !payload.isGuess || payload.payload->schema != nullptr ||
           (!payload.payload->json.empty() && payload.payload->error() == nullptr);
}

Candidate unknownBytes(ByteView bytes) {
    const auto copy = std::make_shared<const ByteBuffer>(bytes.begin(), bytes.end());
    const auto payload = std::make_shared<Payload>();
    payload->walk.start(*copy, 0, {});
    return candidateOfPayload(payload, copy);
}

std::optional<NotationReading> sizeInErrorText(std::string_view text) {
    constexpr std::size_t kMaxErrorText = 8192;
    const std::string lower = text.size() <= kMaxErrorText && isPlainText(asBytes(text)) ? asciiLowered(text) : "";
    std::string_view digits = trimmed(lower);
    bool isBare = true;
    // Java, librdkafka, franz-go, sarama.
    for (const std::string_view phrase : {"invalid receive (size =", "invalid response size", "large response size",
                                          "negative response size", "message of length"}) {
        if (const std::size_t at = lower.find(phrase); at != std::string::npos && std::exchange(isBare, false)) {
            digits = trimmed(std::string_view(lower).substr(at + phrase.size()));
            digits = digits.substr(0, digits.find_first_not_of("-0123456789"));
        }
    }
    // Any other client's wording counts if its number spells another protocol.
    if (isBare && (lower.find("size") != std::string::npos || lower.find("length") != std::string::npos)) {
        for (const std::string_view word : split(lower, " \t\n:=,.()[]")) {
            if (parseInteger<std::int32_t>(word) && sizeInErrorText(word)) {
                digits = word;
            }
        }
    }
    const auto size = parseInteger<std::int32_t>(digits);
    ByteWriter out(4);
    out.putFixed(static_cast<std::uint32_t>(size.value_or(0)), 4);
    if (!size || (isBare && (digits.starts_with('0') || !otherProtocol(out.written())))) {
        return std::nullopt;
    }
    return NotationReading{
        Notation::DecimalList, out.finish(), false, {fmt::format("the size {} as the int32 that was received", *size)}};
}

}  // namespace brokerscope
