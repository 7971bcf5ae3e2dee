#include "ui/style/icons.h"

#include "ui/style/icon_image.h"
#include "ui/style/line_icon_engine.h"

#include <QFile>

// Resources of a static library are linked only where something asks for them by name, outside of any namespace.
static void initialiseIconResources() {
    Q_INIT_RESOURCE(brokerscope_icons);
}

namespace brokerscope {

QIcon icon(const QString& name, IconRole role) {
    initialiseIconResources();
    const QString path = QStringLiteral(":/icons/") + name + QStringLiteral(".svg");
    if (!QFile::exists(path)) {
        return {};
    }
    return QIcon(new LineIconEngine(path, role));
}

// Rendered here because Qt's SVG icon plugin may not be installed.
QIcon applicationIcon() {
    QIcon rendered;
    for (const int size : {16, 32, 48, 64, 128, 256}) {
        rendered.addPixmap(QPixmap::fromImage(iconImage(QStringLiteral(":/brokerscope.svg"), {size, size})));
    }
    return rendered;
}

}  // namespace brokerscope
