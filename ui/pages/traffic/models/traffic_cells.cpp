#include "ui/pages/traffic/models/traffic_cells.h"

#include "core/capture/exchange_fields.h"
#include "core/exchange/recording/recording_masking.h"
#include "core/text/formats/assignment_text.h"

#include <QStringList>

#include <fmt/format.h>

namespace brokerscope {

QString fieldCellText(const ReadingContext& context, const Exchange& exchange, const QString& path) {
    constexpr qsizetype kMaxValues = 8;
    const auto parsed = FilterPath::parse(path.toStdString());
    if (!parsed) {
        return {};
    }
    const CapturedExchange masked{
        withoutSecrets(context.registry(), exchange, {}, context.limits()).exchange, {}, {}, {}};
    QStringList values;
    ExchangeFields(context.registry(), masked, {}, context.limits())
        .visitPath(*parsed, [&values](const FilterValue& one) {
            const std::string text = std::visit(
                []<class T>(const T& value) -> std::string {
                    if constexpr (std::is_null_pointer_v<T> || std::is_empty_v<T>) {
                        return "null";
                    } else {
                        return fmt::format("{}", value);
                    }
                },
                one.value);
            values.append(values.size() == kMaxValues ? QStringLiteral("…")
                                                      : QString::fromStdString(escapedName(text)));
            return values.size() > kMaxValues;
        });
    return values.join(QStringLiteral(", "));
}

}  // namespace brokerscope
