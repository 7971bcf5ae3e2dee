#include "core/payloads/payload.h"

#include "core/base/strings/control_characters.h"
#include "core/payloads/formats/protobuf_json.h"
#include "core/payloads/schema_store.h"

#include <algorithm>

namespace brokerscope {

const Diagnostic* Payload::error() const {
    const auto found = std::ranges::find(diagnostics, Severity::Error, &Diagnostic::severity);
    return found != diagnostics.end() ? &*found : nullptr;
}

std::int64_t Payload::schemaId() const {
    const bool hasId = framing.key.kind == SchemaKey::Kind::Id || framing.key.kind == SchemaKey::Kind::GlobalId;
    return hasId ? framing.key.number : schema != nullptr ? schema->source.id : 0;
}

std::string Payload::title() const {
    std::string text(format == PayloadFormat::Unknown ? "" : payloadFormatTitle(format));
    if (!typeName.empty()) {
        text += ' ' + escapedControls(typeName, LineBreaks::Escaped);
    }
    if (framing.kind != PayloadFraming::Kind::None) {
        const bool isResolved = framing.key.kind == SchemaKey::Kind::Guid && schemaId() != 0;
        text += text.empty() ? "" : isOverridden ? ", in place of " : ", ";
        text += (isResolved ? SchemaKey{SchemaKey::Kind::Id, schemaId()} : framing.key).toString();
    }
    return text.empty() ? "not decoded" : isGuess ? text + " (guess)" : text;
}

void Payload::appendJson(std::string& out, std::uint32_t node) const {
    format == PayloadFormat::Protobuf ? appendProtobufJson(out, walk, node) : walk.appendJson(out, node);
}

}  // namespace brokerscope
