#include "ui/widgets/tables/shaped_texts.h"

#include "ui/style/fonts.h"

#include <QFontMetrics>
#include <QImage>
#include <QPainter>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

template <typename Paint>
QImage pictureOfLine(qreal scale, Paint paint) {
    QImage image(QSize(300, 40) * scale, QImage::Format_RGB32);
    image.setDevicePixelRatio(scale);
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.setPen(Qt::darkBlue);
    paint(painter);
    return image;
}

void expectLikeQt(ShapedTexts& texts, const QString& text, const QFont& font, Qt::Alignment side) {
    for (const qreal scale : {1.0, 2.0}) {
        for (const QRect area : {QRect(3, 2, 280, 24), QRect(3, 2, 281, 25)}) {
            const auto byQt = [&](QPainter& painter) {
                painter.setFont(font);
                painter.drawText(area, static_cast<int>(side | Qt::AlignVCenter) | Qt::TextSingleLine, text);
            };
            const auto kept = [&](QPainter& painter) { texts.paint(painter, area, side, text, font); };
            EXPECT_TRUE(pictureOfLine(scale, kept) == pictureOfLine(scale, byQt))
                << text.toStdString() << " at " << scale << " in a height of " << area.height();
        }
    }
}

TEST(ShapedTexts, AreMeasuredAndDrawnAsQtDoes) {
    ShapedTexts texts;
    QFont struck;
    struck.setStrikeOut(true);
    for (const QFont& font : {QFont(), monospaceFont(), headingFont(), struck}) {
        for (const QString& text : {QStringLiteral("AVATAR <b>&fi"), QStringLiteral("\"größe\" … "), QString()}) {
            EXPECT_EQ(texts.width(text, font), QFontMetrics(font).horizontalAdvance(text)) << text.toStdString();
            expectLikeQt(texts, text, font, Qt::AlignLeft);
        }
        expectLikeQt(texts, QStringLiteral("two\nlines"), font, Qt::AlignLeft);
        expectLikeQt(texts, QStringLiteral("14+2"), font, Qt::AlignRight);
    }
}

TEST(ShapedTexts, AreKeptOnceAndNotForEver) {
    ShapedTexts texts;
    texts.width(QStringLiteral("a"), QFont());
    texts.width(QStringLiteral("a"), QFont());
    EXPECT_EQ(texts.count(), 1);
    for (int number = 0; number < 10'000; ++number) {
        texts.width(QString::number(number), QFont());
    }
    EXPECT_LT(texts.count(), 3'000);
    EXPECT_GT(texts.width(QString(200'000, u'x'), QFont()), 200'000);
}

TEST(ShapedTexts, ControlCharactersAreDrawnAsEscapes) {
    ShapedTexts texts;
    const auto picture = [&texts](const QString& text) {
        return pictureOfLine(1, [&](QPainter& painter) {
            texts.paint(painter, {0, 0, 280, 24}, Qt::AlignLeft, text, {});
        });
    };
    EXPECT_TRUE(picture(QChar(0x202e) + QStringLiteral("evil\a")) == picture(QStringLiteral("\\u202eevil\\x07")));
}

}  // namespace
}  // namespace brokerscope
