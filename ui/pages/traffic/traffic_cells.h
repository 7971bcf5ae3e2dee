#pragma once

#include "core/exchange/exchange.h"
#include "ui/models/base/reading_context.h"

#include <QString>

namespace brokerscope {

// The cells of Traffic that an exchange alone decides. Columns are those of TrafficModel.
QString trafficCellText(const SchemaRegistry& registry, const Exchange& exchange, int column);
// The number that alone decides that text, if there is one.
std::optional<std::int64_t> cellKey(const Exchange& exchange, int column);
// The number by which a cell sorts; nothing: it sorts by its text.
std::optional<double> cellNumber(const Exchange& exchange, int column);
// The first values at a path of the filter language, secrets masked.
QString fieldCellText(const ReadingContext& context, const Exchange& exchange, const QString& path);

}  // namespace brokerscope
