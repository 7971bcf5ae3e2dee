#pragma once

#include "core/exchange/exchange.h"
#include "ui/models/base/reading_context.h"

#include <QString>

namespace brokerscope {

// The first values at a path of the filter language, secrets masked.
QString fieldCellText(const ReadingContext& context, const Exchange& exchange, const QString& path);

}  // namespace brokerscope
