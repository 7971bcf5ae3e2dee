#pragma once

#include "core/base/diagnostic.h"
#include "core/base/error.h"
#include "core/base/limits.h"
#include "core/value/draft/value_draft.h"

#include <string_view>
#include <vector>

namespace brokerscope {

struct DraftWithRemarks {
    ValueDraft draft;
    std::vector<Diagnostic> diagnostics;  // notes: what the text could not give (recordsSizeInBytes …)
};

struct JsonValue;
// Gives the bytes of a records field that the text has as an array, or as an object with a "batch"; errors name the
// path.
using RecordListReader = Result<ByteBuffer> (*)(const JsonValue& list, const std::string& path);

// A draft from JSON text in Kafka's shape, with `_unknownTags`, `_overrides` and `_trailing` (hex). Fields that are
// absent stay untouched. Errors: JsonSyntax with line and column; UnknownField with the nearest name; JsonWrongType,
// ValueOutOfRange, InvalidValue with the path.
// With `readRecordList` such a field is accepted; bodyFromJson() in core/records passes its reader.
Result<DraftWithRemarks> draftFromJson(std::shared_ptr<const MessageSpec> spec, std::string_view json,
                                       const Limits& limits = {}, RecordListReader readRecordList = nullptr);

}  // namespace brokerscope
