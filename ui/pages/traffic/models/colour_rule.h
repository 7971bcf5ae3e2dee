#pragma once

#include "ui/pages/traffic/models/traffic_filter.h"

namespace brokerscope {

// Rows of Traffic that a filter holds for have a tint. A value.
struct ColourRule {
    QString text;
    int tint = 0;  // of the palette
    TrafficFilter filter;

    // Rules are asked while rows are painted, so that they may name columns alone. Errors: as Filter::parse says; Other
    // for paths and bare words.
    static Result<ColourRule> parse(const SchemaRegistry& registry, const QString& text, int tint);
};

}  // namespace brokerscope
