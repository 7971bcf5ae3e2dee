#pragma once

#include "ui/models/base/field_texts.h"
#include "ui/models/message/record_list.h"

namespace brokerscope {

class OpenDocument;

// Whole values for kCopyRole.

// A field as it is on the wire; bytes and structures as hex. What the document hides is masked.
QString copiedField(const OpenDocument& document, const FieldTexts& texts, const NodeRef& node);
// The bytes of a field that is written as hex. Nothing: it is a number, text, UUID, count or null.
std::optional<ByteSpan> hexSpan(const OpenDocument& document, const NodeRef& node);

// The decoded fields of the value of an internal topic's record. Empty: there are none to show.
QString copiedDecodedValue(const RecordView& record, const RecordsOrigin& origin, const Limits& limits);

// The whole JSON of a decoded key or value, by the schemas that are cached; else its bytes.
QString copiedPayload(const RecordView& record, bool isKey, const RecordsOrigin& origin, const Limits& limits);

}  // namespace brokerscope
