#include "core/value/json_values.h"

#include "core/base/hex.h"
#include "core/base/strings/base64.h"
#include "core/base/strings/uuid.h"
#include "core/value/json_object.h"
#include "core/value/json_text.h"

#include <fmt/format.h>

namespace brokerscope {

void appendJsonInteger(std::string& out, FieldType type, std::int64_t value) {
    if (type == FieldType::Bool) {
        out += value != 0 ? "true" : "false";
    } else {
        const fmt::format_int digits(value);
        out.append(digits.data(), digits.size());
    }
}

void appendJsonUuid(std::string& out, ByteView bytes) {
    appendJsonString(out, Uuid::fromBytes(bytes).toString());
}

void appendJsonBlob(std::string& out, NodeKind kind, ByteView content) {
    if (kind == NodeKind::String) {
        appendJsonString(out, asText(content));
    } else {
        appendJsonString(out, toBase64(content));
    }
}

void appendJsonUnknownTag(std::string& out, std::int64_t tag, std::optional<ByteView> content) {
    JsonObject object(out);
    object.add("tag", tag);
    object.add("hex", content ? toHex(*content) : "***");
}

}  // namespace brokerscope
