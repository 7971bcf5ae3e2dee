#pragma once

#include "core/base/error.h"
#include "core/identify/identification.h"
#include "ui/models/base/reading_context.h"

#include <QString>

namespace brokerscope {

// Identifies the bytes that a text stands for; the result has at least one candidate. Any thread.
// Errors: those of readNotation(); Other where the text is empty, another protocol's, or nothing fits.
Result<Identification> readPasted(const ReadingContext& context, const QString& text);

}  // namespace brokerscope
