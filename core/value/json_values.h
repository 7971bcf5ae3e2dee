#pragma once

#include "core/base/bytes.h"
#include "core/value/value_tree.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

// Appends the values of a message as JSON, in the forms that Kafka's converters give them.
namespace brokerscope {

inline constexpr std::string_view kMaskedJson = R"("***")";

void appendJsonInteger(std::string& out, FieldType type, std::int64_t value);  // a bool as true or false
void appendJsonUuid(std::string& out, ByteView bytes);                         // the first 16 bytes
// The content of a string as text, of anything else as base64.
void appendJsonBlob(std::string& out, NodeKind kind, ByteView content);
// {"tag":99,"hex":"…"}. Without content it is masked.
void appendJsonUnknownTag(std::string& out, std::int64_t tag, std::optional<ByteView> content);

}  // namespace brokerscope
