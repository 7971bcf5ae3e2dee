#include "ui/widgets/popup_click.h"

#include <QAbstractButton>
#include <QApplication>
#include <QMouseEvent>
#include <QTimer>

namespace brokerscope {
namespace {

class PopupClick : public QObject {
public:
    explicit PopupClick(QWidget& popup) : QObject(&popup), m_popup(popup) {}

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override {
        const auto* press = event->type() == QEvent::MouseButtonPress ? static_cast<QMouseEvent*>(event) : nullptr;
        if (press == nullptr || press->button() != Qt::LeftButton || m_popup.rect().contains(press->pos())) {
            return false;
        }
        if (auto* button = qobject_cast<QAbstractButton*>(QApplication::widgetAt(press->globalPosition().toPoint()))) {
            // Once the popup has closed.
            QTimer::singleShot(0, button, [button] {
                button->setFocus(Qt::MouseFocusReason);
                button->click();
            });
        }
        return false;
    }

private:
    QWidget& m_popup;
};

}  // namespace

void passClicksToButtons(QWidget& popup) {
    popup.setAttribute(Qt::WA_NoMouseReplay);  // some platforms would deliver the press as well
    popup.installEventFilter(new PopupClick(popup));
}

}  // namespace brokerscope
