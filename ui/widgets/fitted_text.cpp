#include "ui/widgets/fitted_text.h"

#include "ui/style/fonts.h"

#include <QFontMetrics>
#include <QPainter>
#include <QRegularExpression>
#include <QTextLayout>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr QChar kZeroWidthSpace(0x200b);

}  // namespace

QString breakableText(const QString& text, const QFontMetrics& metrics, int width) {
    static const QRegularExpression kJoint(QStringLiteral("(?<=[a-z])(?=[A-Z])|(?<=[_.])(?=[A-Za-z])"));
    QStringList words = text.split(u' ');
    for (QString& word : words) {
        if (word.contains(kJoint) && metrics.horizontalAdvance(word) > width) {
            word.replace(kJoint, kZeroWidthSpace);
        }
    }
    return words.join(u' ');
}

QStringList wrappedLines(const QString& text, const QFont& font, int width, int mostLines) {
    const QFontMetrics metrics(font);
    // No more letters than pixels are shown.
    const QString breakable = breakableText(text.left(qsizetype{std::max(1, width)} * mostLines), metrics, width);
    QStringList lines;
    QTextLayout layout(breakable, font);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid() && lines.size() < mostLines; line = layout.createLine()) {
        line.setLineWidth(std::max(1, width));
        QString part = breakable.mid(line.textStart(), lines.size() + 1 < mostLines ? line.textLength() : -1);
        lines.append(metrics.elidedText(part.remove(kZeroWidthSpace).trimmed(), Qt::ElideRight, width + 1));
    }
    layout.endLayout();
    return lines;
}

FittedText FittedText::in(QSize room, const QString& text, const QFont& font) {
    if (text.size() <= room.width() && QFontMetrics(font).horizontalAdvance(text) <= room.width()) {
        return {text, font, {text}};
    }
    QFont smaller = font;
    smaller.setPixelSize(smallFont().pixelSize());
    return {text, smaller, wrappedLines(text, smaller, room.width(), room.height() >= 2 * smaller.pixelSize() ? 2 : 1)};
}

int FittedText::width() const {
    int widest = 0;
    for (const QString& line : lines) {
        widest = std::max(widest, QFontMetrics(font).horizontalAdvance(line));
    }
    return widest;
}

void FittedText::paint(QPainter& painter, const QRect& area, qsizetype restFrom, const QColor& rest) const {
    const int count = std::max(1, static_cast<int>(lines.size()));
    const int pitch = count == 1 ? area.height() : std::min(QFontMetrics(font).height(), (area.height() - 1) / count);
    QRect place(area.left(), area.top() + (area.height() - pitch * count) / 2, area.width(), pitch);
    constexpr int kFlags = Qt::AlignVCenter | Qt::TextSingleLine | Qt::TextDontClip;
    painter.save();
    painter.setFont(font);
    qsizetype done = 0;
    for (const QString& line : lines) {
        done = std::max(done, text.indexOf(line, done));
        const QString first = line.left(restFrom < 0 ? line.size() : std::max<qsizetype>(0, restFrom - done));
        painter.drawText(place, kFlags, first);
        if (first != line) {
            painter.setPen(rest);
            painter.drawText(place.translated(painter.fontMetrics().horizontalAdvance(first), 0), kFlags,
                             line.mid(first.size()));
        }
        done += line.size();
        place.translate(0, pitch);
    }
    painter.restore();
}

bool FittedText::isCut() const {
    return std::ranges::any_of(lines, [this](const QString& line) { return !text.contains(line); });
}

}  // namespace brokerscope
