#include "ui/models/base/copied_text.h"

#include "core/base/strings/text_scan.h"
#include "ui/models/base/value_format.h"
#include <QRegularExpression>

namespace brokerscope {

QString copiedText(const QModelIndex& cell) {
    if (const QVariant whole = cell.data(kCopyRole); whole.isValid()) {
        return whole.toString();
    }
    static const QRegularExpression kAnnotatedNumber(QStringLiteral(R"(^(-?\d+)\x{2003}.*)"));
    return withoutGrouping(cell.data().toString()).replace(kAnnotatedNumber, QStringLiteral("\\1"));
}

QString withoutGrouping(QString text) {
    static const QRegularExpression kGrouping(QStringLiteral(R"((?<=\d)\x{202f}(?=\d{3}))"));
    return text.remove(kGrouping);
}

QString copiedHex(ByteView bytes) {
    return hexText(bytes, bytes.size());
}

QString copiedContent(ByteView bytes) {
    return isPlainText(bytes) ? QString::fromStdString(std::string(asText(bytes))) : copiedHex(bytes);
}

}  // namespace brokerscope
