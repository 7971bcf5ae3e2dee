#include "ui/widgets/maximize_button.h"

#include "ui/style/icons.h"
#include "ui/widgets/behaviour/shortcut_tip.h"

#include <QHideEvent>
#include <QSplitter>

namespace brokerscope {

MaximizeButton::MaximizeButton(QWidget& pane) : QToolButton(&pane), m_pane(pane) {
    setAutoRaise(true);
    setCheckable(true);
    setFocusPolicy(Qt::NoFocus);
    setText(tr("Maximize or restore pane"));
    setToolTip(text());
    addShortcutToTip(*this, "F12");
    setMaximized(false);
    connect(this, &QToolButton::toggled, this, &MaximizeButton::setMaximized);
}

void MaximizeButton::setMaximized(bool isMaximized) {
    setIcon(brokerscope::icon(isMaximized ? QStringLiteral("restore") : QStringLiteral("maximize")));
    for (const QPointer<QWidget>& neighbour : std::exchange(m_hidden, {})) {
        if (neighbour != nullptr) {
            neighbour->show();
        }
    }
    for (const QWidget* part = &m_pane; isMaximized && !part->isWindow(); part = part->parentWidget()) {
        const auto* splitter = qobject_cast<const QSplitter*>(part->parentWidget());
        for (int i = 0; splitter != nullptr && i < splitter->count(); ++i) {
            if (QWidget* neighbour = splitter->widget(i); neighbour != part && !neighbour->isHidden()) {
                neighbour->hide();
                m_hidden.append(neighbour);
            }
        }
    }
}

void MaximizeButton::hideEvent(QHideEvent* event) {
    if (!event->spontaneous()) {
        setChecked(false);
    }
    QToolButton::hideEvent(event);
}

bool MaximizeButton::restoreAll(const QWidget& page) {
    bool wasMaximized = false;
    for (MaximizeButton* button : page.findChildren<MaximizeButton*>()) {
        wasMaximized |= button->isChecked();
        button->setChecked(false);
    }
    return wasMaximized;
}

void MaximizeButton::toggleFocused(const QWidget& page) {
    if (restoreAll(page)) {
        return;
    }
    const auto buttons = page.findChildren<MaximizeButton*>();
    for (const QWidget* part = page.focusWidget(); part != nullptr; part = part->parentWidget()) {
        for (MaximizeButton* button : buttons) {
            if (&button->m_pane == part && button->isVisible()) {
                button->setChecked(true);
                return;
            }
        }
    }
}

}  // namespace brokerscope
