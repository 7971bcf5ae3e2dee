#include "core/text/payload_text.h"

#include "core/base/hex.h"
#include "core/base/strings/text_scan.h"
#include "core/payloads/formats/protobuf_json.h"
#include "core/text/diagnostic_json.h"
#include "core/text/formats/hex_dump.h"
#include "core/value/indented_json.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {

namespace {

std::string unknownFieldsLine(const Payload& payload) {
    std::string line = "unknown fields: ";
    appendUnknownFields(line, payload.walk);
    return line;
}

}  // namespace

void appendPayloadJson(std::string& out, const Payload& payload) {
    const SchemaKey& key = payload.framing.key;
    out += R"({"format":")";
    out += payloadFormatName(payload.format);
    out += R"(","schemaId":)";
    out += payload.schemaId() != 0 ? fmt::format_int(payload.schemaId()).c_str() : "null";
    out += R"(,"framing":")";
    out += payload.framing.name();
    out += payload.isGuess ? R"(","guess":true)" : R"(","guess":false)";
    if (!key.text.empty()) {
        appendJsonString(out += R"(,"guid":)", key.text);
    } else if (key.kind == SchemaKey::Kind::Fingerprint) {
        out += fmt::format(R"(,"fingerprint":"{:016x}")", static_cast<std::uint64_t>(key.number));
    }
    if (payload.format != PayloadFormat::Avro && !payload.typeName.empty()) {
        appendJsonString(out += R"(,"message":)", payload.typeName);
    }
    if (!payload.messageIndexes.empty()) {
        out += fmt::format(R"(,"messageIndexes":[{}])", fmt::join(payload.messageIndexes, ","));
    }
    out += R"(,"decoded":)";
    out += payload.json.empty() ? std::string_view("null") : payload.json;
    if (payload.walk.unknownFields > 0) {
        appendUnknownFields(out += R"(,"unknownFields":)", payload.walk);
    }
    if (std::ranges::any_of(payload.diagnostics,
                            [](const Diagnostic& each) { return each.severity != Severity::Note; })) {
        appendDiagnosticsJson(out += R"(,"diagnostics":)", payload.diagnostics);
    }
    out += '}';
}

std::string payloadPreview(const Payload& payload, std::size_t maxBytes) {
    const ByteView bytes = payload.walk.bytes;
    std::string text = payload.json.empty() ? "0x" + toHex(bytes.first(std::min(bytes.size(), maxBytes)))
                                            : payload.json.substr(0, maxBytes + 1);
    if (text.size() > maxBytes) {
        text.resize(maxBytes - cutCharacterSize(asBytes(text).first(maxBytes)));
        text += " …";
    }
    if (const Diagnostic* error = payload.error()) {
        return diagnosticLine(*error) + " · " + text;
    }
    return payload.isGuess || payload.json.empty() ? payload.title() + " · " + text : text;
}

std::string payloadInFull(const Payload& payload) {
    constexpr std::size_t kMaxShownBytes = 262'144;
    std::string text = payload.title() + '\n';
    for (const Diagnostic& diagnostic : payload.diagnostics) {
        text +=
            "! " + (&diagnostic == schemaProblemOf(payload) ? diagnostic.text() : diagnosticLine(diagnostic)) + '\n';
    }
    const ByteView bytes = payload.walk.bytes;
    const std::size_t dumped = std::min(bytes.size(), kMaxShownBytes / 16);
    text += payload.json.empty() ? hexDump(bytes.first(dumped))
                                 : indentedJson(leadingCharacters(payload.json, kMaxShownBytes));
    text +=
        (payload.json.empty() ? dumped < bytes.size() : payload.json.size() > kMaxShownBytes) ? "\n… truncated" : "";
    return payload.walk.unknownFields > 0
               ? text + '\n' + std::string(leadingCharacters(unknownFieldsLine(payload), kMaxShownBytes))
               : text;
}

const Diagnostic* schemaProblemOf(const Payload& payload) {
    return !payload.diagnostics.empty() && payload.diagnostics.back().code() != "PAYLOAD_INVALID"
               ? &payload.diagnostics.back()
               : nullptr;
}

bool RecordPayloads::decodeBoth(const RecordView& record) {
    for (std::size_t i = 0; i < kRecordSides.size(); ++i) {
        m_isDecoded[i] = m_decoder.decode(record, kRecordSides[i], m_payloads[i], false);
    }
    return m_isDecoded[0] || m_isDecoded[1];
}

void RecordPayloads::extendObject(std::string& out) const {
    out.pop_back();
    for (const RecordSide side : kRecordSides) {
        if (const Payload* decoded = payload(side)) {
            appendPayloadJson(out += side == RecordSide::Key ? R"(,"keyPayload":)" : R"(,"valuePayload":)", *decoded);
        }
    }
    out += '}';
}

void RecordPayloads::appendLines(std::string& out, std::size_t indent) const {
    for (const RecordSide side : kRecordSides) {
        const Payload* decoded = payload(side);
        if (decoded == nullptr || decoded->json.empty()) {
            continue;
        }
        out.append(indent, ' ')
            .append(sideName(side))
            .append(" [")
            .append(decoded->title())
            .append("] ")
            .append(decoded->json) += '\n';
        if (decoded->walk.unknownFields > 0) {
            out.append(indent, ' ').append(unknownFieldsLine(*decoded)) += '\n';
        }
        for (const Diagnostic& diagnostic : decoded->diagnostics) {
            if (&diagnostic != schemaProblemOf(*decoded)) {
                out.append(indent, ' ') += fmt::format("! {}: {}\n", sideName(side), diagnosticLine(diagnostic));
            }
        }
    }
}

}  // namespace brokerscope
