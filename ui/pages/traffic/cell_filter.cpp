#include "ui/pages/traffic/cell_filter.h"

#include "core/exchange/brokers/node_values.h"
#include "core/proxy/element_keys.h"
#include "core/value/json_writer.h"
#include "core/value/overlay_values.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/parts/filter_field.h"

#include <QRegularExpression>

namespace brokerscope {
namespace {

QString testOfCell(const Exchange& exchange, int column, const QString& shown) {
    const auto filter = trafficColumns().at(static_cast<std::size_t>(column)).filter;
    const QString test = filter != nullptr ? filter(exchange, shown) : QString();
    return test.isEmpty() ? QStringLiteral("row~") + quotedForFilter(shown) : test;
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

QString ruleForField(const NodeRef& node, const std::shared_ptr<const ValueTree>& message) {
    constexpr std::uint64_t kMaxRuleValueBytes = 4096;
    if (!node.isValid() || node.field() == nullptr || message->layouts.size() < 2 ||
        node.path().starts_with("header.") || isHidden(node) || node.span().length > kMaxRuleValueBytes) {
        return {};
    }
    const MessageSpec& spec = *message->layouts.back()->spec;
    const std::string side(messageTypeName(spec.type));
    return QString::fromStdString("api:" + spec.name.substr(0, spec.name.size() - side.size()) + " => set " + side +
                                  '.' + keyedPath(bodyOf(message), node.path()) + '=' + toJson(node, {.mask = true}));
}

}  // namespace brokerscope
