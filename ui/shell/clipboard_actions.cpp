#include "ui/shell/clipboard_actions.h"

#include "ui/models/base/copied_text.h"
#include "ui/workspace/actions.h"
#include <QAbstractItemView>
#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QKeyEvent>
#include <QShortcut>

namespace brokerscope {

ClipboardActions::ClipboardActions(QStackedWidget& pages, Actions& actions) : QObject(&pages), m_pages(pages) {
    for (const auto& [id, key] : {std::pair{ActionId::Cut, Qt::Key_X}, std::pair{ActionId::Copy, Qt::Key_C},
                                  std::pair{ActionId::Paste, Qt::Key_V}}) {
        QAction* action = actions.action(id);
        const QKeySequence standard(Qt::CTRL | key);
        actions.on(id, this, [this, standard] { sendToFocus(standard); });
        // Widgets handle the standard keys themselves; the menu only displays them.
        const auto updateContext = [action, standard] {
            action->setShortcutContext(action->shortcut() == standard ? Qt::WidgetShortcut : Qt::WindowShortcut);
        };
        connect(action, &QAction::changed, this, updateContext);
        updateContext();
    }
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget* /*before*/, QWidget* focused) {
        if (qobject_cast<QAbstractItemView*>(focused) != nullptr) {
            focused->installEventFilter(this);
        }
    });
}

void ClipboardActions::sendToFocus(const QKeySequence& keys) {
    QWidget* focused = m_pages.window()->focusWidget();
    if (focused == nullptr) {
        // The command palette leaves no focus behind, but the page remembers where it was.
        QWidget* page = m_pages.currentWidget();
        focused = page->focusWidget() != nullptr ? page->focusWidget() : page;
        focused->setFocus();
    }
    for (QShortcut* shortcut : focused->findChildren<QShortcut*>(Qt::FindDirectChildrenOnly)) {
        if (shortcut->keys().contains(keys)) {
            Q_EMIT shortcut->activated();
            return;
        }
    }
    QKeyEvent press(QEvent::KeyPress, keys[0].key(), keys[0].keyboardModifiers());
    QCoreApplication::sendEvent(focused, &press);
}

bool ClipboardActions::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Copy)) {
        return false;
    }
    const QModelIndex cell = static_cast<QAbstractItemView*>(watched)->currentIndex();
    if (cell.isValid()) {
        QGuiApplication::clipboard()->setText(copiedText(cell));
    }
    return cell.isValid();
}

}  // namespace brokerscope
