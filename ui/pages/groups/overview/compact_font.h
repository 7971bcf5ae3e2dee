#pragma once

#include "ui/style/fonts.h"

#include <QFontInfo>
#include <QGuiApplication>

#include <algorithm>

namespace brokerscope {

// A pixel smaller than plain text, so that events and their details fit below the timeline of a small screen.
inline QFont compactFont() {
    QFont font = QGuiApplication::font();
    font.setPixelSize(std::max(kSmallestFontSize, QFontInfo(font).pixelSize() - 1));
    return font;
}

}  // namespace brokerscope
