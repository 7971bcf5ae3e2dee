#pragma once

#include "core/exchange/exchange.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/traffic/models/cell_text_cache.h"
#include "ui/pages/traffic/models/traffic_columns.h"

#include <QString>

namespace brokerscope {

// The first values at a path of the filter language, secrets masked.
QString fieldCellText(const ReadingContext& context, const Exchange& exchange, const QString& path);

// The texts of the fixed columns in UTF-8, one per line, so that no searched word spans two columns.
std::string searchedText(const TrafficRow& row, CellTextCache& cache);

}  // namespace brokerscope
