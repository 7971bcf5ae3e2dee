#pragma once

#include "core/value/draft_json.h"

#include <functional>
#include <optional>

namespace brokerscope {

// The JSON of a records field. Nothing: it stays base64.
using RecordsJsonWriter = std::function<std::optional<std::string>(ByteView records)>;
DraftJson draftToJsonWithRecords(const ValueDraft& draft, int indent, const RecordsJsonWriter& writeRecords);

}  // namespace brokerscope
