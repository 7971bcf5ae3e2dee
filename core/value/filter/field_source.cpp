#include "core/value/filter/field_source.h"

namespace brokerscope {

void FieldSource::visitTexts(std::span<const std::size_t> columns, const FilterLiteral& /*word*/,
                             const FieldVisitor& visit) const {
    bool hasEnough = false;
    const FieldVisitor noting = [&](const FilterValue& value) {
        hasEnough = visit(value);
        return hasEnough;
    };
    for (std::size_t i = 0; i < columns.size() && !hasEnough; ++i) {
        visitColumn(columns[i], noting);
    }
}

}  // namespace brokerscope
