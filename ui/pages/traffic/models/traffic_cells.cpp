#include "ui/pages/traffic/models/traffic_cells.h"

#include "core/capture/exchange_fields.h"
#include "core/exchange/recording/recording_masking.h"
#include "core/text/formats/assignment_text.h"
#include "core/value/filter/filter_literal.h"
#include "ui/pages/traffic/models/exchange_brief.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/parts/exchanges/exchange_texts.h"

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
            if (!one.isLeaf()) {
                return false;
            }
            values.append(values.size() == kMaxValues ? QStringLiteral("…")
                                                      : QString::fromStdString(escapedName(writtenValue(one))));
            return values.size() > kMaxValues;
        });
    return values.join(QStringLiteral(", "));
}

std::string searchedText(const TrafficRow& row, CellTextCache& cache) {
    using enum TrafficColumnIds::Column;
    const Exchange& exchange = row.exchange;
    constexpr std::size_t kUsualBytes = 160;
    std::string texts;
    texts.reserve(kUsualBytes);
    for (int column = 0; column < ColumnCount; ++column) {
        const TrafficColumn& spec = row.model.columns()[static_cast<std::size_t>(column)];
        const auto cell = [&] { return spec.text(row); };
        if (column == TimeColumn && exchange.times.wallMs > 0) {
            // The text of the same second, with other milliseconds.
            texts += cache.text(column, exchange.times.wallMs / 1000, cell);
            texts.replace(texts.size() - 3, 3, std::to_string(1000 + exchange.times.wallMs % 1000), 1);
        } else if (column == CorrelationColumn && exchange.correlationId) {
            texts += std::to_string(*exchange.correlationId);
        } else if (column == FrameColumn) {
            texts += std::to_string(row.model.frameOf(exchange));
        } else if (const std::int64_t key = spec.cacheKey != nullptr ? spec.cacheKey(exchange) : -1; key >= 0) {
            texts += cache.text(column, key, cell);
        } else if (const QString shown = cell(); !shown.isEmpty()) {
            texts += shown.toStdString();
        }
        texts += '\n';
    }
    if (!briefText(exchange).isEmpty()) {
        texts += summaryBesideError(row.registry, exchange).toStdString();
    }
    return texts;
}

}  // namespace brokerscope
