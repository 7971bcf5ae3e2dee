#include "ui/pages/traffic/models/colour_rule.h"

#include <QCoreApplication>

namespace brokerscope {

Result<ColourRule> ColourRule::parse(const SchemaRegistry& registry, const QString& text, int tint) {
    auto filter = TrafficFilter::parse(registry, text);
    if (!filter) {
        return std::unexpected(filter.error());
    }
    if (filter->filter == nullptr || filter->looksAtRow || filter->filter->usesPaths()) {
        return failure(
            MessageId::Other,
            {QCoreApplication::translate("ColourRule", "a rule must filter on columns, such as api:Fetch latency>100ms")
                 .toStdString()});
    }
    return ColourRule{text, tint, std::move(*filter)};
}

}  // namespace brokerscope
