#include "ui/pages/traffic/models/exchange_digest.h"

#include "core/base/strings/control_characters.h"
#include "core/exchange/summary/exchange_info.h"

#include <QStringList>

namespace brokerscope {

namespace {

// The first one above notes, with its place; null tree: none.
QString firstRemark(const ValueTree* tree) {
    if (tree == nullptr) {
        return {};
    }
    for (const auto& entry : tree->diagnostics) {
        const Diagnostic& remark = entry.diagnostic;
        if (remark.severity != Severity::Note) {
            const QString text = QString::fromStdString(remark.text());
            return remark.path.empty() ? text : QStringLiteral("%1: %2").arg(QString::fromStdString(remark.path), text);
        }
    }
    return {};
}

}  // namespace

QString exchangeDigest(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits) {
    if (exchange.saslMechanism) {
        return {};
    }
    const auto response = responseTree(registry, exchange, {}, limits);
    QStringList parts{
        firstRemark(response.get()),
        QString::fromStdString(escapedControls(
            exchangeInfoOfTrees(registry, exchange, requestTree(registry, exchange, {}, limits), response),
            LineBreaks::Escaped))};
    parts.removeAll(QString());
    return parts.join(QStringLiteral(" · "));
}

}  // namespace brokerscope
