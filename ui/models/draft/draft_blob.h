#pragma once

#include "core/base/bytes.h"
#include "core/value/draft/value_draft.h"
#include "ui/models/base/roles.h"

#include <QString>

namespace brokerscope {

// Keys and values of records that are written: bytes that may be null, which is not the same as empty.

// "null", "empty", the text where the bytes are readable, else their digits; long ones are cut.
QString blobText(const DraftValue& value);
BlobFormat blobFormat(const DraftValue& value);  // never None

// UTF-8 without control characters but tab and line ends: better read and written as text.
bool isReadableText(ByteView bytes);
// The same, without the line ends that a text editor would change.
bool isEditableText(ByteView bytes);

}  // namespace brokerscope
