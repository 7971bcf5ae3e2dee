#include "ui/style/application_style.h"

#include "ui/style/flat_style.h"
#include "ui/style/fonts.h"
#include "ui/style/palette.h"

#include <QApplication>
#include <QPointer>
#include <QToolTip>
#include <QWidget>

namespace brokerscope {

namespace {

const Palette& paletteFor(Theme theme) {
    if (theme != Theme::System) {
        return Palette::forTheme(theme);
    }
    // An empty palette asks the platform for its own.
    QApplication::setPalette(QPalette());
    return Palette::of(QApplication::palette());
}

// Qt tells windows alone, and a widget with a font of its own inherits nothing from them.
void tellWidgetsOfFont() {
    const QWidgetList all = QApplication::allWidgets();
    for (const QPointer<QWidget>& widget : QList<QPointer<QWidget>>(all.begin(), all.end())) {
        if (widget != nullptr && !widget->isWindow()) {
            QEvent change(QEvent::ApplicationFontChange);
            QApplication::sendEvent(widget, &change);
        }
    }
}

}  // namespace

void applyStyle(QApplication& /*application*/, Theme theme, int fontPixelSize) {
    if (qobject_cast<FlatStyle*>(QApplication::style()) == nullptr) {
        QApplication::setStyle(new FlatStyle);
    }
    const QFont before = QApplication::font();
    QApplication::setFont(uiFont(fontPixelSize));
    if (QApplication::font() != before) {
        tellWidgetsOfFont();
    }
    const QPalette palette = paletteFor(theme).toQPalette();
    QApplication::setPalette(palette);
    QToolTip::setPalette(palette);
    QToolTip::setFont(QApplication::font());
}

}  // namespace brokerscope
