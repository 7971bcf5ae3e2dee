#include "ui/pages/traffic/traffic_cells.h"

#include "core/capture/wire_size.h"
#include "core/exchange/recording_masking.h"
#include "core/text/assignment_text.h"
#include "ui/pages/parts/exchange_texts.h"
#include "ui/pages/traffic/traffic_model.h"

#include <fmt/format.h>

namespace brokerscope {

QString trafficCellText(const SchemaRegistry& registry, const Exchange& exchange, int column) {
    switch (column) {
        case TrafficModel::TimeColumn:
            return wallTimeText(exchange);
        case TrafficModel::ConnectionColumn:
            return QString::number(static_cast<std::uint32_t>(exchange.connection));
        case TrafficModel::BrokerColumn:
            return brokerText(exchange);
        case TrafficModel::ApiColumn:
            return apiText(registry, exchange);
        case TrafficModel::VersionColumn:
            return exchange.apiVersion ? QStringLiteral("v%1").arg(*exchange.apiVersion) : QString();
        case TrafficModel::CorrelationColumn:
            return exchange.correlationId ? QString::number(*exchange.correlationId) : QString();
        case TrafficModel::RequestColumn:
            return exchange.request ? bytesCountText(requestWireBytes(exchange)) : QString();
        case TrafficModel::ResponseColumn:
            return exchange.response ? bytesCountText(responseWireBytes(exchange)) : QString();
        case TrafficModel::LatencyColumn:
            return millisText(timingOf(exchange.times).totalMs);
        case TrafficModel::ThrottleColumn:
            return exchange.throttleMs.value_or(0) > 0 ? millisText(*exchange.throttleMs) : QString();
        case TrafficModel::ErrorColumn:
            return errorText(registry, exchange);
        case TrafficModel::ClientIdColumn:
            return clientIdText(exchange);
        case TrafficModel::ClientColumn:
            return exchange.client ? QString::fromStdString(exchange.client->toString()) : QString();
        case TrafficModel::SoftwareColumn:
            return exchange.clientSoftware ? QString::fromStdString(*exchange.clientSoftware) : QString();
        default:
            return {};
    }
}

std::optional<std::int64_t> cellKey(const Exchange& exchange, int column) {
    const auto keyIf = [](bool decides, auto key) {
        return decides ? std::optional(static_cast<std::int64_t>(key)) : std::nullopt;
    };
    switch (column) {
        case TrafficModel::ConnectionColumn:
            return keyIf(true, exchange.connection);
        case TrafficModel::BrokerColumn:
            return keyIf(exchange.brokerId >= 0, exchange.brokerId);
        case TrafficModel::ApiColumn:
            return keyIf(exchange.apiKey && !exchange.saslMechanism, exchange.apiKey.value_or(0));
        case TrafficModel::VersionColumn:
            return keyIf(exchange.apiVersion.has_value(), exchange.apiVersion.value_or(0));
        case TrafficModel::RequestColumn:
            return keyIf(exchange.request != nullptr, requestWireBytes(exchange));
        case TrafficModel::ResponseColumn:
            return keyIf(exchange.response != nullptr, responseWireBytes(exchange));
        case TrafficModel::LatencyColumn: {
            // Below 100 ms it is shown in tenths. Close to a half, the last bit decides the rounding.
            const double tenths = timingOf(exchange.times).totalMs * 10;
            return keyIf(tenths >= 0 && tenths < 999 && std::abs(tenths - std::round(tenths)) < 0.49,
                         std::llround(tenths));
        }
        default:
            return std::nullopt;
    }
}

std::optional<double> cellNumber(const Exchange& exchange, int column) {
    switch (column) {
        case TrafficModel::TimeColumn:
            return 0;
        case TrafficModel::LatencyColumn:
            return timingOf(exchange.times).totalMs;
        case TrafficModel::ThrottleColumn:
            return exchange.throttleMs.value_or(0);
        case TrafficModel::CorrelationColumn:
            return exchange.correlationId.value_or(-1);
        case TrafficModel::ConnectionColumn:
        case TrafficModel::VersionColumn:
        case TrafficModel::RequestColumn:
        case TrafficModel::ResponseColumn:
            return static_cast<double>(cellKey(exchange, column).value_or(-1));
        default:
            return std::nullopt;
    }
}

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
