#pragma once

#include "core/value/draft_json.h"
#include "core/value/json_reader.h"

namespace brokerscope {

// A body that is stored or edited has this time in the records that have no timestamp yet. Such a body is never sent:
// a form gives those records the time of each send, and JSON leaves their timestamp out. All of this is for any thread.
inline constexpr std::int64_t kUnsetRecordTime = (std::int64_t{1} << 62) + 1;

// As bodyFromJson(), with kUnsetRecordTime. A text that is too large for a form's rows gets the current time instead.
Result<DraftWithRemarks> editableBodyFromJson(std::shared_ptr<const MessageSpec> spec, std::string_view json,
                                              const Limits& limits = {});
// The bytes that editableBodyFromJson() gives for the JSON of one records field.
Result<ByteBuffer> editableRecordsFromJson(const JsonValue& json, const std::string& path);

// False for a key or value that the reader of the JSON would not take literally; it is then written as base64.
using LiteralTextCheck = std::function<bool(std::string_view text)>;

// Records in the list form of bodyFromJson(). Nothing: that form would not give exactly these bytes, or they are many.
std::optional<std::string> recordListJson(ByteView records, const LiteralTextCheck& isLiteral = {});
// draftToJson() with recordListJson().
DraftJson editableBodyToJson(const ValueDraft& body, int indent = 2, const LiteralTextCheck& isLiteral = {});

}  // namespace brokerscope
