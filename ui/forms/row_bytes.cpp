#include "ui/forms/row_bytes.h"

#include "core/base/hex.h"
#include "core/value/node_lookup.h"
#include "core/value/overlay_values.h"
#include "ui/models/message/byte_intervals.h"
#include "ui/models/message/open_document.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"

namespace brokerscope {

namespace {

constexpr int kRowByteGap = 4;
constexpr int kRowByteInset = 3;

}  // namespace

QList<RowByte> rowBytes(const OpenDocument& document, const NodeRef& node, bool isExpanded) {
    if (!node.isValid()) {
        return {};
    }
    const std::uint64_t begin = node.span().offset;
    const bool hasOnlyPrefix = isExpanded && node.kind() != NodeKind::Scalar;  // a count of records is a scalar
    const std::uint64_t end =
        std::min(hasOnlyPrefix ? node.prefixSpan().end() : node.span().end(), begin + kMaxRowBytes + 1);
    const DocumentPart* part = document.partOf(node);
    const bool mayHide = part != nullptr && document.mayHide(*part);
    QList<RowByte> bytes;
    for (const ByteInterval& run : byteIntervalsOf(node, begin, end)) {
        const bool isPrefix = run.part != AnnotationPart::Value && run.part != AnnotationPart::Gap;
        const bool isMasked = mayHide && !isPrefix && document.hides(deepestNodeAt(node, run.offset));
        for (std::uint64_t at = run.offset; at < std::min(run.offset + run.size, end); ++at) {
            const std::string digits = isMasked ? "**" : toHex(ByteView(*node.tree().bytes).subspan(at, 1));
            bytes.append({QString::fromStdString(digits), run.tint, isPrefix});
        }
    }
    return bytes;
}

int rowBytesWidth(int count) {
    const int digit = QFontMetrics(monospaceFont()).horizontalAdvance(u'0');
    return (count * ((2 * digit) + kRowByteGap)) + digit + kRowByteGap;
}

void paintRowBytes(QPainter& painter, const QRect& cell, const Palette& palette, const QList<RowByte>& bytes,
                   Qt::TextElideMode elide, ShapedTexts& texts) {
    if (bytes.isEmpty()) {
        return;
    }
    const QFont font = monospaceFont();
    const int ellipsis = rowBytesWidth(0);
    const int pitch = rowBytesWidth(1) - ellipsis;
    const bool fits = bytes.size() * pitch <= cell.width();
    const int room = std::clamp((cell.width() - (fits ? 0 : ellipsis)) / pitch, 0, kMaxRowBytes);
    QRect box(cell.left(), cell.top() + kRowByteInset, pitch, cell.height() - (2 * kRowByteInset));
    painter.save();
    qsizetype first = 0;
    if (bytes.size() > room) {
        painter.setPen(palette.muted);
        const int left = elide == Qt::ElideLeft ? 0 : room * pitch;
        texts.paint(painter, box.translated(left + 1, 0), Qt::AlignLeft, QStringLiteral("…"), font);
        if (elide == Qt::ElideLeft) {
            first = bytes.size() - room;
            box.translate(ellipsis, 0);
        }
    }
    painter.setPen(palette.text);
    for (const RowByte& byte : bytes.mid(first, room)) {
        painter.fillRect(box, palette.tintFill(byte.tint));
        const QRect digits = box.adjusted(kRowByteGap / 2, 0, -kRowByteGap / 2, 0);
        texts.paint(painter, digits, Qt::AlignLeft, byte.digits, font);
        if (byte.isPrefix) {
            painter.fillRect(digits.left(), digits.bottom() - 1, digits.width(), 1, palette.muted);
        }
        box.translate(pitch, 0);
    }
    painter.restore();
}

}  // namespace brokerscope
