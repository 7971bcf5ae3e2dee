#pragma once

#include <QCache>
#include <QFont>
#include <QRect>
#include <QString>

class QPainter;

namespace brokerscope {

// Single lines of text with their glyphs, kept from one frame to the next: finding the glyphs, to measure a text and
// again to draw it, is most of what painting a view of texts costs. Holds a few screens of them, those that were used
// last. Widths in pixels. Belongs to who paints, and must not outlive the application; GUI thread.
class ShapedTexts {
public:
    ShapedTexts();
    ~ShapedTexts();

    // As QFontMetrics::horizontalAdvance() of the line.
    int width(const QString& text, const QFont& font);
    // As QPainter::drawText() with Qt::TextSingleLine and the painter's pen; in the middle of the height of `area`
    // unless at its top. The text must fit: nothing is clipped.
    void paint(QPainter& painter, const QRect& area, Qt::Alignment alignment, const QString& text, const QFont& font);

    qsizetype count() const { return m_lines.count(); }  // of lines that are kept

private:
    struct Key {
        QString text;
        QFont font;

        bool operator==(const Key&) const = default;
        friend std::size_t qHash(const Key& key, std::size_t seed) { return qHashMulti(seed, key.text, key.font); }
    };
    struct Line;

    Line& lineOf(const QString& text, const QFont& font);  // valid until the next call

    QCache<Key, Line> m_lines;
};

}  // namespace brokerscope
