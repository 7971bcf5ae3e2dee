#include "ui/widgets/tables/field_cell.h"

#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/badge.h"
#include "ui/widgets/tables/shaped_texts.h"

#include <QApplication>
#include <QPainter>
#include <QStyleOptionViewItem>

#include <optional>

namespace brokerscope {
namespace {

constexpr int kBarWidth = 4;
constexpr int kBarHeight = 14;
constexpr int kBarGap = 7;
constexpr int kPadding = 6;
constexpr int kPartGap = 8;
constexpr int kFewestLetters = 4;  // of what is known about a value

QColor groundColour(const Palette& palette, const QStyleOptionViewItem& option, FieldCell::Ground ground) {
    if ((option.state & QStyle::State_Selected) != 0) {
        return palette.selection;
    }
    switch (ground) {
        case FieldCell::Ground::Heading:
        case FieldCell::Ground::Hovered:
            return palette.alternate;
        case FieldCell::Ground::Warning:
            return palette.blend(palette.warning, 0.10);
        case FieldCell::Ground::Error:
            return palette.blend(palette.error, 0.10);
        case FieldCell::Ground::Plain:
            break;
    }
    return palette.surface;
}

void paintBar(QPainter& painter, const QRect& area, const Palette& palette, int tint) {
    const QRectF bar(area.left(), area.center().y() + 1 - kBarHeight / 2.0, kBarWidth, kBarHeight);
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette.tintFor(tint));
    painter.drawRoundedRect(bar, 2, 2);
}

QColor partColour(const Palette& palette, const FieldCell& cell, qsizetype part) {
    if (cell.disabled) {
        return palette.disabled;
    }
    if (cell.isError && part < 2) {
        return palette.error;
    }
    return part > 0 || cell.muted ? palette.muted : palette.text;
}

// Draws the parts one after the other, as far as there is room; gives the first free x.
int paintParts(QPainter& painter, QRect area, const Palette& palette, const QFont& base, const FieldCell& cell,
               ShapedTexts& texts) {
    const QStringList parts = cell.text.split(QChar(FieldCell::kPartSeparator));
    for (qsizetype i = 0; i < parts.size() && area.width() > 0; ++i) {
        QFont font = base;
        font.setBold(cell.bold || (cell.isError && i == 1));
        const QFontMetrics metrics(font);
        const bool isNumber = parts[i].toLongLong() != 0;  // half of one is another one
        const int wanted = i + 1 < parts.size() && !isNumber ? texts.width(parts[i + 1], font) + kPartGap : 0;
        const int whole = texts.width(parts[i], font);
        const int room = roomOfFieldPart(area.width(), whole, wanted);
        if (i > 0 && room < kFewestLetters * metrics.averageCharWidth() && room < whole) {
            break;  // an ellipsis alone says nothing
        }
        // Long names share their start more often than their end.
        const bool isName = !parts[i].isEmpty() && parts[i].front().isLetter() && !parts[i].contains(u' ');
        const QString shown =
            whole < room ? parts[i] : metrics.elidedText(parts[i], isName ? Qt::ElideMiddle : Qt::ElideRight, room);
        painter.setPen(partColour(palette, cell, i));
        texts.paint(painter, area, cell.alignment, shown, font);
        area.setLeft(area.left() + texts.width(shown, font) + kPartGap);
    }
    return area.left();
}

// An editable value has the room that it needs. Its note is at the right edge, if that leaves enough to read.
void paintFramedParts(QPainter& painter, const QRect& area, const Palette& palette, const QFont& font,
                      const FieldCell& cell, ShapedTexts& texts) {
    constexpr int kMinNoteLetters = 20;
    const QChar separator(FieldCell::kPartSeparator);
    const QString value = cell.text.section(separator, 0, 0);
    const QString note = cell.text.section(separator, 1);
    const QFont noteFont = smallFont();
    const QFontMetrics noteMetrics(noteFont);
    const int valueWidth = texts.width(value, font);
    const int noteWidth = texts.width(note, noteFont);
    const bool isFarTooLong = valueWidth > area.width() * 5 / 4;
    const int noteRoom = isFarTooLong ? area.width() * 2 / 5 : area.width() - valueWidth - kPartGap;
    int valueRoom = area.width();
    if (!note.isEmpty() && noteRoom > std::min(noteWidth, kMinNoteLetters * noteMetrics.averageCharWidth())) {
        painter.setPen(partColour(palette, cell, 1));
        texts.paint(painter, area, Qt::AlignRight,
                    noteWidth < noteRoom ? note : noteMetrics.elidedText(note, Qt::ElideRight, noteRoom), noteFont);
        valueRoom -= std::min(noteWidth, noteRoom) + kPartGap;
    } else if (!note.isEmpty() && !cell.shortNote.isEmpty()) {
        painter.setPen(partColour(palette, cell, 1));
        texts.paint(painter, area, Qt::AlignRight, cell.shortNote, font);
        valueRoom -= texts.width(cell.shortNote, font);
    }
    painter.setPen(partColour(palette, cell, 0));
    texts.paint(painter, area, Qt::AlignLeft,
                valueWidth <= valueRoom ? value : QFontMetrics(font).elidedText(value, Qt::ElideMiddle, valueRoom),
                font);
}

}  // namespace

int roomOfFieldPart(int room, int wanted, int wantedByNext) {
    return wanted < room ? room : room - std::min(wantedByNext, room * 2 / 5);
}

int fieldTextWidth(const QStyleOptionViewItem& option, const QModelIndex& index, ShapedTexts& texts) {
    const int margin = QApplication::style()->pixelMetric(QStyle::PM_FocusFrameHMargin) + 1;
    return texts.width(index.data().toString(), option.font) + 1 + (2 * margin);
}

void paintFieldGround(QPainter& painter, const QStyleOptionViewItem& option, const FieldCell& cell) {
    const Palette& palette = Palette::of(option.palette);
    painter.fillRect(option.rect, groundColour(palette, option, cell.ground));
    painter.setPen(palette.alternate);
    painter.drawLine(option.rect.bottomLeft(), option.rect.bottomRight());
}

void paintFieldContents(QPainter& painter, const QRect& area, const QStyleOptionViewItem& option, const FieldCell& cell,
                        ShapedTexts& texts) {
    const Palette& palette = Palette::of(option.palette);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    QRect rest = area.adjusted(cell.roomForTint ? 2 : kPadding, 0, -kPadding, 0);
    if (cell.roomForTint) {
        if (cell.tint >= 0) {
            paintBar(painter, rest, palette, cell.tint);
        }
        rest.setLeft(rest.left() + kBarWidth + kBarGap);
    }
    const QFont font = cell.monospace ? monospaceFont(QFontInfo(option.font).pixelSize()) : option.font;
    if (cell.framed) {
        const QRectF frame = QRectF(area).adjusted(1.5, 1.5, -4.5, -2.5);
        painter.setPen(palette.border);
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(frame, Metrics::SmallRadius, Metrics::SmallRadius);
        paintFramedParts(painter, rest.adjusted(0, 0, -kPadding / 2, 0), palette, font, cell, texts);
        painter.restore();
        return;
    }
    const int badgeRoom = cell.badge.isEmpty() ? 0 : QFontMetrics(smallFont()).horizontalAdvance(cell.badge) + 20;
    const int end = paintParts(painter, rest.adjusted(0, 0, -badgeRoom, 0), palette, font, cell, texts);
    if (!cell.badge.isEmpty()) {
        rest.setLeft(end);
        Badge::paint(painter, rest, cell.badge, cell.badgeKind, palette);
    }
    painter.restore();
}

}  // namespace brokerscope
