#pragma once

#include <QColor>
#include <QFont>
#include <QRect>
#include <QStringList>

class QFontMetrics;
class QPainter;

namespace brokerscope {

// `text` with zero-width spaces between the parts of each word that is wider than `width` pixels, so that a line can
// end within IncludeTopicAuthorizedOperations, UNKNOWN_TOPIC_ID or topics[0].name.
QString breakableText(const QString& text, const QFontMetrics& metrics, int width);

// Lines of `width` pixels, and one for rounding; the last that is allowed takes what is left, and is cut where it must
// be.
QStringList wrappedLines(const QString& text, const QFont& font, int width, int mostLines);

// A text in a place that cannot grow: in one line, else in the small font, in two lines where the place is high enough.
// Only then it is cut. A value; GUI thread.
struct FittedText {
    QString text;
    QFont font;
    QStringList lines;

    static FittedText in(QSize room, const QString& text, const QFont& font);
    int width() const;  // pixels
    bool isCut() const;
    // At the left of `area` and in the middle of its height, with the painter's pen; from letter `restFrom` of the text
    // on, unless that is -1, in the colour `rest`.
    void paint(QPainter& painter, const QRect& area, qsizetype restFrom = -1, const QColor& rest = {}) const;
};

}  // namespace brokerscope
