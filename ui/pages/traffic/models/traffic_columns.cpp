#include "ui/pages/traffic/models/traffic_columns.h"

#include "core/capture/wire_size.h"
#include "core/exchange/summary/experiment.h"
#include "ui/pages/traffic/models/exchange_brief.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/filter_field.h"

#include <cmath>
#include <numeric>

namespace brokerscope {

namespace {

std::int64_t connectionNumber(const Exchange& exchange) {
    return static_cast<std::int64_t>(exchange.connection);
}

std::int64_t requestSize(const Exchange& exchange) {
    return exchange.request || requestWireBytes(exchange) > 0 ? static_cast<std::int64_t>(requestWireBytes(exchange))
                                                              : -1;
}

std::int64_t responseSize(const Exchange& exchange) {
    return exchange.response || responseWireBytes(exchange) > 0 ? static_cast<std::int64_t>(responseWireBytes(exchange))
                                                                : -1;
}

// Below 100 ms it is shown in tenths. Close to a half, the last bit decides the rounding.
std::int64_t latencyInTenths(const Exchange& exchange) {
    constexpr double kMaxTenths = 999;
    constexpr double kNearlyHalf = 0.49;
    const double tenths = timingOf(exchange.times).totalMs * 10;
    return tenths >= 0 && tenths < kMaxTenths && std::abs(tenths - std::round(tenths)) < kNearlyHalf
               ? std::llround(tenths)
               : -1;
}

QString clientAddressText(const Exchange& exchange) {
    return exchange.client ? QString::fromStdString(exchange.client->toString()) : QString();
}

QString clientSoftwareText(const Exchange& exchange) {
    return exchange.clientSoftware ? QString::fromStdString(*exchange.clientSoftware) : QString();
}

QString apiFilter(const Exchange& exchange, const QString& text) {
    if (!exchange.apiKey) {
        return {};
    }
    return QStringLiteral("api:") + (text.contains(u' ') ? QString::number(*exchange.apiKey) : text);
}

QString latencyFilter(const Exchange& exchange, const QString& /*text*/) {
    const double ms = timingOf(exchange.times).totalMs;
    return ms >= 0 ? QStringLiteral("latency>=%1ms").arg(static_cast<qint64>(ms)) : QStringLiteral("-latency");
}

QString errorFilter(const Exchange& exchange, const QString& text) {
    if (exchange.failure || exchange.errors.findings.empty()) {
        return {};
    }
    const QString name = text.section(QStringLiteral(" + "), 0, 0);
    return QStringLiteral("error:") +
           (name.contains(u' ') ? QString::number(exchange.errors.findings.front().code) : name);
}

QVariant latencyTooltip(const TrafficRow& row, int role) {
    return role == Qt::ToolTipRole ? allTimingText(row.exchange) : QVariant();
}

// A request that Compose resends keeps its client ID, and must not look like the client's own.
QString senderText(const TrafficRow& row) {
    QString clientId = clientIdText(row.exchange);
    if (!isExperiment(row.exchange)) {
        return clientId;
    }
    const bool isOwnId = clientId == u"brokerscope";
    return isOwnId ? TrafficModel::tr("Compose") : TrafficModel::tr("Compose as %1").arg(clientId);
}

QVariant clientTooltip(const TrafficRow& row, int role) {
    if (role != Qt::ToolTipRole) {
        return {};
    }
    QStringList parts{clientIdText(row.exchange), clientAddressText(row.exchange), clientSoftwareText(row.exchange)};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

// The info line starts with its error codes. A failure, or a cell that has no such line, needs the error in front.
QString infoWithError(const TrafficRow& row) {
    const QString error = errorText(row.registry, row.exchange);
    const QString info = row.model.info(row.exchange);
    if (info.isEmpty()) {
        return error;
    }
    return row.model.hasCause(row.exchange) || info.contains(error.section(QStringLiteral(" + "), 0, 0))
               ? info
               : QStringLiteral("%1 · %2").arg(error, info);
}

QVariant infoDetails(const TrafficRow& row, int role) {
    if (role == Qt::AccessibleTextRole) {
        return infoWithError(row);
    }
    if (role == Qt::ToolTipRole && (row.exchange.failure || !briefText(row.exchange).isEmpty())) {
        return row.exchange.failure ? failureText(row.exchange) : summaryBesideError(row.registry, row.exchange);
    }
    return {};
}

// A member, so that the titles are translated on first use.
struct TrafficColumnList {
    std::vector<TrafficColumn> columns{
        {{.title = TrafficModel::tr("Time"), .text = [](const TrafficRow& row) { return wallTimeText(row.exchange); }},
         {.usualText = "00:00:00.000",
          .filter = [](const Exchange&,
                       const QString& text) { return QStringLiteral("time:%1").arg(text.section(u'.', 0, 0)); },
          .sortValue = [](const TrafficRow&) -> double { return 0.0 /* ties are in order of time */; }}},
        {{.title = TrafficModel::tr("Conn."),
          .text = [](const TrafficRow& row) { return QString::number(connectionNumber(row.exchange)); },
          .isNumber = true},
         {.usualText = "Connection",
          .hidingOrder = 3,
          .filter = [](const Exchange&, const QString& text) { return QStringLiteral("connection:%1").arg(text); },
          .sortValue = [](const TrafficRow& row) -> double {
              return static_cast<double>(connectionNumber(row.exchange));
          },
          .cacheKey = connectionNumber}},
        {{.title = TrafficModel::tr("Broker"), .text = [](const TrafficRow& row) { return brokerText(row.exchange); }},
         {.usualText = "127.0.0.1:00000",
          .hidingOrder = 9,
          .filter =
              [](const Exchange& exchange, const QString&) {
                  return QStringLiteral("broker:%1")
                      .arg(quotedForFilter(QString::fromStdString(exchange.broker.toString())));
              },
          .cacheKey = [](const Exchange& exchange) -> std::int64_t { return exchange.brokerId; }}},
        {{.title = TrafficModel::tr("API"),
          .text = [](const TrafficRow& row) { return apiText(row.registry, row.exchange); }},
         {.usualText = "AddPartitionsToTxn v0",
          .filter = apiFilter,
          .cacheKey = [](const Exchange& exchange) -> std::int64_t {
              return exchange.saslMechanism ? -1 : exchange.apiKey.value_or(-1);
          }}},
        {{.title = TrafficModel::tr("Version"),
          .text =
              [](const TrafficRow& row) {
                  return row.exchange.apiVersion ? QStringLiteral("v%1").arg(*row.exchange.apiVersion) : QString();
              },
          .isNumber = true},
         {.usualText = "Version",
          .isOptional = true,
          .filter = [](const Exchange& exchange,
                       const QString&) { return QStringLiteral("version:%1").arg(exchange.apiVersion.value_or(-1)); },
          .sortValue = [](const TrafficRow& row) -> double { return row.exchange.apiVersion.value_or(-1); },
          .cacheKey = [](const Exchange& exchange) -> std::int64_t { return exchange.apiVersion.value_or(-1); }}},
        {{.title = TrafficModel::tr("Correlation"),
          .text =
              [](const TrafficRow& row) {
                  return row.exchange.correlationId ? QString::number(*row.exchange.correlationId) : QString();
              },
          .isNumber = true},
         {.usualText = "Correlation ID",
          .hidingOrder = 2,
          .filter = [](const Exchange&, const QString& text) { return QStringLiteral("correlationId:%1").arg(text); },
          .sortValue = [](const TrafficRow& row) -> double { return row.exchange.correlationId.value_or(-1); }}},
        {{.title = TrafficModel::tr("Request"),
          .text =
              [](const TrafficRow& row) {
                  return requestSize(row.exchange) >= 0 ? bytesCountText(requestWireBytes(row.exchange)) : QString();
              },
          .isNumber = true},
         {.usualText = "Response",
          .hidingOrder = 6,
          .filter = [](const Exchange& exchange,
                       const QString&) { return QStringLiteral("requestBytes:%1").arg(requestWireBytes(exchange)); },
          .sortValue = [](const TrafficRow& row) -> double { return static_cast<double>(requestSize(row.exchange)); },
          .cacheKey = requestSize}},
        {{.title = TrafficModel::tr("Response"),
          .text =
              [](const TrafficRow& row) {
                  return responseSize(row.exchange) >= 0 ? bytesCountText(responseWireBytes(row.exchange)) : QString();
              },
          .isNumber = true},
         {.usualText = "Response",
          .hidingOrder = 8,
          .filter = [](const Exchange& exchange,
                       const QString&) { return QStringLiteral("responseBytes:%1").arg(responseWireBytes(exchange)); },
          .sortValue = [](const TrafficRow& row) -> double { return static_cast<double>(responseSize(row.exchange)); },
          .cacheKey = responseSize}},
        {{.title = TrafficModel::tr("Latency"),
          .text = [](const TrafficRow& row) { return millisText(timingOf(row.exchange.times).totalMs); },
          .isNumber = true,
          .other = latencyTooltip},
         {.usualText = "9999.9 ms ",
          .filter = latencyFilter,
          .sortValue = [](const TrafficRow& row) -> double { return timingOf(row.exchange.times).totalMs; },
          .cacheKey = latencyInTenths}},
        {{.title = TrafficModel::tr("Throttle"),
          .text =
              [](const TrafficRow& row) {
                  return row.exchange.throttleMs > 0 ? millisText(*row.exchange.throttleMs) : QString();
              },
          .isNumber = true},
         {.usualText = "Throttle",
          .hidingOrder = 1,
          .filter =
              [](const Exchange& exchange, const QString&) {
                  return QStringLiteral("throttle>=%1ms").arg(exchange.throttleMs.value_or(0));
              },
          .sortValue = [](const TrafficRow& row) -> double { return row.exchange.throttleMs.value_or(0); }}},
        {{.title = TrafficModel::tr("Error"),
          .text = [](const TrafficRow& row) { return errorText(row.registry, row.exchange); }},
         {.usualText = "NOT_LEADER_OR_FOLLOWER", .hidingOrder = 5, .filter = errorFilter}},
        {{.title = TrafficModel::tr("Client ID"), .text = senderText, .other = clientTooltip},
         {.usualText = "consumer-group-1",
          .position = 1,
          .isOfClient = true,
          .filter =
              [](const Exchange& exchange, const QString&) {
                  return QStringLiteral("clientId:%1").arg(quotedForFilter(clientIdText(exchange)));
              }}},
        {{.title = TrafficModel::tr("Client"),
          .text = [](const TrafficRow& row) { return clientAddressText(row.exchange); }},
         {.usualText = "192.168.0.1:00000",
          .hidingOrder = 7,
          .position = 2,
          .isOfClient = true,
          .filter = [](const Exchange&,
                       const QString& text) { return QStringLiteral("client:%1").arg(quotedForFilter(text)); }}},
        {{.title = TrafficModel::tr("Software"),
          .text = [](const TrafficRow& row) { return clientSoftwareText(row.exchange); }},
         {.usualText = "apache-kafka-java 4.0.0",
          .hidingOrder = 4,
          .position = 3,
          .isOfClient = true,
          .filter = [](const Exchange&,
                       const QString& text) { return QStringLiteral("software:%1").arg(quotedForFilter(text)); }}},
        {{.title = TrafficModel::tr("Frame"),
          .text = [](const TrafficRow& row) { return QString::number(row.model.frameOf(row.exchange)); },
          .isNumber = true,
          .help = TrafficModel::tr("The number that findings cite: in a capture, the exchange's first packet")},
         {.usualText = "0000000",
          .position = 0,
          .filter = [](const Exchange&, const QString& text) { return QStringLiteral("frame:%1").arg(text); },
          .sortValue = [](const TrafficRow& row) -> double {
              return static_cast<double>(row.model.frameOf(row.exchange));
          }}},
        {{.title = TrafficModel::tr("Info"),
          .text = [](const TrafficRow& row) { return row.model.info(row.exchange); },
          .other = infoDetails},
         {}},
    };
};

}  // namespace

const std::vector<TrafficColumn>& trafficColumns() {
    static const TrafficColumnList list;
    return list.columns;
}

std::vector<int> fitTrafficColumns(std::vector<int> widths, int room) {
    const std::vector<TrafficColumn>& columns = trafficColumns();
    for (int order = 1; std::accumulate(widths.begin(), widths.end(), 0) > room; ++order) {
        const auto next = std::ranges::find(columns, order, &TrafficColumn::hidingOrder);
        if (next == columns.end()) {
            break;
        }
        widths.at(static_cast<std::size_t>(next - columns.begin())) = 0;
    }
    return widths;
}

}  // namespace brokerscope
