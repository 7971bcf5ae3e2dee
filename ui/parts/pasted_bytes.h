#pragma once

#include "core/base/error.h"
#include "core/capture/identify/identification.h"
#include "ui/models/base/reading_context.h"

#include <QString>

namespace brokerscope {

// Gives bytes that nothing fits a candidate, so that they can be shown. Errors: Other where there are none.
Result<Identification> withUnknownBytes(Identification found);

// Identifies a file of up to 1 MiB, which is a text in any notation or the bytes themselves. Nothing: it is neither, or
// all that fits its binary content is a guess with errors. Errors: those of readNotationOrBinary(); Other for another
// protocol.
std::optional<Result<Identification>> readMessageFile(const ReadingContext& context, const std::string& path);

}  // namespace brokerscope
