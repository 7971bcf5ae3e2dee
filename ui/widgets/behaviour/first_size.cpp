#include "ui/widgets/behaviour/first_size.h"

#include "ui/style/metrics.h"

#include <QScreen>
#include <QWidget>

namespace brokerscope {

namespace {

// The frame around a window is not known before it is shown.
constexpr QSize kWindowFrame(8, 40);

}  // namespace

QSize firstSize(QSize wanted, const QWidget& window) {
    const QSize scaled(scaledToFont(wanted.width()), scaledToFont(wanted.height()));
    return scaled.boundedTo(window.screen()->availableGeometry().size() - kWindowFrame);
}

void fitToScreen(QWidget& window) {
    const QRect screen = window.screen()->availableGeometry();
    if (window.isMaximized() || window.isFullScreen() || screen.contains(window.geometry())) {
        return;
    }
    window.resize(window.size().boundedTo(screen.size() - kWindowFrame));
    const QSize spare = (screen.size() - kWindowFrame - window.size()).expandedTo({0, 0});
    window.move(std::clamp(window.x(), screen.x(), screen.x() + spare.width()),
                std::clamp(window.y(), screen.y(), screen.y() + spare.height()));
}

void centreOnScreen(QWidget& window) {
    const QRect screen = window.screen()->availableGeometry();
    const QSize spare = (screen.size() - kWindowFrame - window.size()).expandedTo({0, 0});
    window.move(screen.topLeft() + QPoint(spare.width() / 2, spare.height() / 2));
}

}  // namespace brokerscope
