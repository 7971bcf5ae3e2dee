#include "ui/widgets/tables/exact_values.h"

#include <QRegularExpression>

namespace brokerscope {

bool isExactValue(const QString& text) {
    constexpr qsizetype kMaxLength = 64;
    static const QRegularExpression kNumberOrTime(QStringLiteral(R"(^[-+]?\d[-+:.\d\s]*([A-Z]{3,5}[-+:\d]*)?$)"),
                                                  QRegularExpression::UseUnicodePropertiesOption);
    // Its code may precede it, and a count or a remark may follow.
    static const QRegularExpression kErrorName(QStringLiteral(R"(^[\W\d]*[A-Z]+(_[A-Z]+)+($|[^-.\w]))"));
    return text.size() <= kMaxLength && (text.contains(kNumberOrTime) || text.contains(kErrorName));
}

QString elidedAroundOffsets(const QString& line, const QFontMetrics& metrics, int width) {
    static const QRegularExpression kCommit(QStringLiteral(R"(^(\s*)([^\s:]+)(: -?\d+(?: → -?\d+)?)(.*)$)"),
                                            QRegularExpression::UseUnicodePropertiesOption);
    enum Part : int { Indent = 1, Name, Offsets, Rest };
    if (metrics.horizontalAdvance(line) <= width) {
        return line;
    }
    const QRegularExpressionMatch parts = kCommit.match(line);
    QString end = parts.captured(Offsets);
    if (parts.capturedLength(Rest) > 0) {
        end += QStringLiteral(" …");  // the space shows that the offset is whole
    }
    const int nameRoom = width - metrics.horizontalAdvance(parts.captured(Indent) + end);
    if (!parts.hasMatch() || metrics.horizontalAdvance(parts.captured(Name)) < nameRoom) {
        return metrics.elidedText(line, Qt::ElideRight, width);
    }
    return parts.captured(Indent) + metrics.elidedText(parts.captured(Name), Qt::ElideMiddle, nameRoom) + end;
}

}  // namespace brokerscope
