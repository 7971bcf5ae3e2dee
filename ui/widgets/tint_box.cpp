#include "ui/widgets/tint_box.h"

#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QCoreApplication>

#include <array>

namespace brokerscope {

QIcon tintIcon(int tint, const QPalette& palette) {
    QPixmap swatch(Metrics::IconSize, Metrics::IconSize);
    swatch.fill(Palette::of(palette).tintFor(tint));
    QIcon made(swatch);
    made.addPixmap(swatch, QIcon::Selected);
    return made;
}

QComboBox* makeTintBox(QWidget* parent) {
    auto* box = new QComboBox(parent);
    box->setAccessibleName(QCoreApplication::translate("TintBox", "Colour"));
    constexpr std::array kTintNames{QT_TRANSLATE_NOOP("TintBox", "blue"),   QT_TRANSLATE_NOOP("TintBox", "orange"),
                                    QT_TRANSLATE_NOOP("TintBox", "green"),  QT_TRANSLATE_NOOP("TintBox", "vermilion"),
                                    QT_TRANSLATE_NOOP("TintBox", "violet"), QT_TRANSLATE_NOOP("TintBox", "sky"),
                                    QT_TRANSLATE_NOOP("TintBox", "pink"),   QT_TRANSLATE_NOOP("TintBox", "grey")};
    static_assert(kTintNames.size() == Palette::TintCount);
    for (const char* name : kTintNames) {
        box->addItem(tintIcon(box->count(), box->palette()), QCoreApplication::translate("TintBox", name));
    }
    return box;
}

}  // namespace brokerscope
