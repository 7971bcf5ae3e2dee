#pragma once

#include "core/base/error.h"
#include "core/identify/identification.h"
#include "ui/models/base/reading_context.h"

#include <QString>

namespace brokerscope {

// Identifies the bytes that a text stands for; the result has at least one candidate. Any thread.
// Errors: those of readNotation(); Other where the text is empty, another protocol's, or nothing fits.
Result<Identification> readPasted(const ReadingContext& context, const QString& text);

// The same for a file of up to 1 MiB, which is such a text or the bytes themselves. Nothing: it is neither, or all that
// fits its binary content is a guess with errors. Errors: those of readNotationOrBinary(); Other for another protocol.
std::optional<Result<Identification>> readMessageFile(const ReadingContext& context, const std::string& path);

}  // namespace brokerscope
