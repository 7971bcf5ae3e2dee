#include "ui/widgets/tables/shaped_texts.h"

#include "core/base/strings/control_characters.h"

#include <QPainter>
#include <QTextLayout>

#include <algorithm>

namespace brokerscope {
namespace {

// What is kept is counted in letters, and a line costs as many as these beside its own.
constexpr qsizetype kMostLetters = 100'000;
constexpr qsizetype kLettersOfALine = 40;

// Any cell may have a peer's text, whose control characters would hide or reorder it.
QString inOneLine(QString text) {
    text.replace(u'\n', u' ').replace(u'\r', u' ').replace(u'\t', u' ').replace(QChar::LineSeparator, u' ');
    return QString::fromStdString(escapedControls(text.toStdString(), LineBreaks::Escaped));
}

}  // namespace

struct ShapedTexts::Line {
    Line(const QString& text, const QFont& font) : layout(inOneLine(text), font) {
        QTextOption option;
        option.setFlags(QTextOption::IncludeTrailingSpaces);
        option.setWrapMode(QTextOption::NoWrap);
        option.setTextDirection(Qt::LeftToRight);
        layout.setTextOption(option);
        layout.setCacheEnabled(true);
        layout.beginLayout();
        layout.createLine();
        layout.endLayout();
    }

    QTextLayout layout;
};

ShapedTexts::ShapedTexts() : m_lines(kMostLetters) {}

ShapedTexts::~ShapedTexts() = default;

ShapedTexts::Line& ShapedTexts::lineOf(const QString& text, const QFont& font) {
    const Key key{text, font};
    if (Line* known = m_lines.object(key)) {
        return *known;
    }
    auto* line = new Line(text, font);
    // The cache owns it, and would delete at once what costs more than all.
    m_lines.insert(key, line, std::min(kMostLetters, kLettersOfALine + text.size()));
    return *line;
}

int ShapedTexts::width(const QString& text, const QFont& font) {
    return qRound(lineOf(text, font).layout.lineAt(0).horizontalAdvance());
}

void ShapedTexts::paint(QPainter& painter, const QRect& area, Qt::Alignment alignment, const QString& text,
                        const QFont& font) {
    const QTextLine line = lineOf(text, font).layout.lineAt(0);
    const qreal spare = area.width() - line.horizontalAdvance();
    const qreal indent = alignment.testFlag(Qt::AlignRight)     ? spare
                         : alignment.testFlag(Qt::AlignHCenter) ? spare / 2
                                                                : 0;
    const qreal above = alignment.testFlag(Qt::AlignTop) ? 0 : (area.height() - line.ascent() - line.descent()) / 2;
    line.draw(&painter, QPointF(area.left() + indent, area.top() + above));
}

}  // namespace brokerscope
