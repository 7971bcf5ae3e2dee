#include "ui/pages/traffic/cell_filter.h"

#include "core/capture/wire_size.h"
#include "core/value/json_writer.h"
#include "core/value/overlay_values.h"
#include "ui/pages/parts/filter_field.h"
#include "ui/pages/traffic/traffic_model.h"

#include <QRegularExpression>

#include <cmath>

namespace brokerscope {
namespace {

QString testOfCell(const Exchange& exchange, int column, const QString& shown) {
    const auto test = [](const char* name, const auto& value) {
        return QLatin1String(name) + QStringLiteral("%1").arg(value);
    };
    switch (column) {
        case TrafficModel::TimeColumn:
            return test("time:", shown.section(u'.', 0, 0));
        case TrafficModel::ConnectionColumn:
            return test("connection:", shown);
        case TrafficModel::BrokerColumn:
            return test("broker:", quotedForFilter(QString::fromStdString(exchange.broker.toString())));
        case TrafficModel::ApiColumn:
            if (exchange.apiKey) {
                return shown.contains(u' ') ? test("api:", *exchange.apiKey) : test("api:", shown);
            }
            break;
        case TrafficModel::VersionColumn:
            return test("version:", exchange.apiVersion.value_or(-1));
        case TrafficModel::CorrelationColumn:
            return test("correlationId:", shown);
        case TrafficModel::RequestColumn:
            return test("requestBytes:", requestWireBytes(exchange));
        case TrafficModel::ResponseColumn:
            return test("responseBytes:", responseWireBytes(exchange));
        case TrafficModel::LatencyColumn:
            if (const double ms = timingOf(exchange.times).totalMs; ms >= 0) {
                return test("latency>=", static_cast<std::int64_t>(std::floor(ms))) + QLatin1String("ms");
            }
            return QStringLiteral("-latency");
        case TrafficModel::ThrottleColumn:
            return test("throttle>=", exchange.throttleMs.value_or(0)) + QLatin1String("ms");
        case TrafficModel::ErrorColumn:
            if (!exchange.failure && !exchange.errors.findings.empty()) {
                const QString name = shown.section(QStringLiteral(" + "), 0, 0);
                return name.contains(u' ') ? test("error:", exchange.errors.findings.front().code)
                                           : test("error:", name);
            }
            break;
        case TrafficModel::ClientIdColumn:
            return test("clientId:", quotedForFilter(shown));
        case TrafficModel::ClientColumn:
            return test("client:", quotedForFilter(shown));
        case TrafficModel::SoftwareColumn:
            return test("software:", quotedForFilter(shown));
        default:
            break;
    }
    return test("row~", quotedForFilter(shown));
}

QString narrowedBy(const QString& filter, const QString& test) {
    const bool hasOr = filter.contains(QRegularExpression(QStringLiteral("(?i)\\bor\\b")));
    const QString before = hasOr ? u'(' + filter.trimmed() + u')' : filter.trimmed();
    return (before + u' ' + test).trimmed();
}

}  // namespace

QString filterPathOf(const NodeRef& node, bool isRequest) {
    if (!node.isValid() || node.kind() < NodeKind::Scalar || node.kind() > NodeKind::String || isHidden(node)) {
        return {};
    }
    const QString path = QString::fromStdString(node.path())
                             .replace(QRegularExpression(QStringLiteral(R"(\[\d+\])")), QStringLiteral("[]"));
    return QLatin1String(path.startsWith(u"header.") ? "" : isRequest ? "request." : "response.") + path;
}

QString narrowedToField(const QString& filter, const QString& path, const NodeRef& node) {
    const bool isText = node.kind() == NodeKind::String && !node.isNull();
    return narrowedBy(filter, path + u':' +
                                  (isText ? quotedForFilter(QString::fromStdString(node.text()))
                                          : QString::fromStdString(toJson(node))));
}

QString narrowedToCell(const QString& filter, const TrafficModel& model, const QModelIndex& index) {
    const auto exchange = model.exchange(index);
    const QString shown = index.data().toString();
    if (exchange != nullptr && !shown.isEmpty() && index.column() >= TrafficModel::ColumnCount) {
        const QString first = shown.section(QStringLiteral(", "), 0, 0);
        return narrowedBy(filter, model.fieldColumns().value(index.column() - TrafficModel::ColumnCount) + u':' +
                                      (first == u"null" ? first : quotedForFilter(first)));
    }
    if (exchange == nullptr || shown.isEmpty()) {
        return filter;
    }
    return narrowedBy(filter, testOfCell(*exchange, index.column(), shown));
}

}  // namespace brokerscope
