#include "ui/widgets/tint_box.h"

#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QCoreApplication>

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
    for (int tint = 0; tint < Palette::TintCount; ++tint) {
        box->addItem(tintIcon(tint, box->palette()), QString::number(tint + 1));
    }
    return box;
}

}  // namespace brokerscope
