#include "ui/widgets/behaviour/popup_click.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QComboBox>
#include <QCompleter>
#include <QLineEdit>
#include <QMouseEvent>
#include <QPointer>
#include <QTimer>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

void replayClick(QWidget& target, QPointF global) {
    QWidget* focusable = &target;
    while (focusable != nullptr && (focusable->focusPolicy() & Qt::ClickFocus) == 0) {
        focusable = focusable->parentWidget();
    }
    const QPointer<QWidget> alive(&target);  // the change of focus may close an editor
    if (focusable != nullptr) {
        focusable->setFocus(Qt::MouseFocusReason);
    }
    for (const QEvent::Type type : {QEvent::MouseButtonPress, QEvent::MouseButtonRelease}) {
        if (alive != nullptr) {
            const Qt::MouseButtons held = type == QEvent::MouseButtonPress ? Qt::LeftButton : Qt::NoButton;
            QMouseEvent event(type, target.mapFromGlobal(global), global, Qt::LeftButton, held, {});
            QCoreApplication::sendEvent(&target, &event);
        }
    }
}

class PopupClick : public QObject {
public:
    explicit PopupClick(QWidget& popup) : QObject(&popup), m_popup(popup) {}

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override {
        const auto* press = event->type() == QEvent::MouseButtonPress ? static_cast<QMouseEvent*>(event) : nullptr;
        if (press == nullptr || press->button() != Qt::LeftButton || m_popup.rect().contains(press->pos())) {
            return false;
        }
        const QPointF global = press->globalPosition();
        if (QWidget* target = QApplication::widgetAt(global.toPoint())) {
            // Once the popup has closed.
            QTimer::singleShot(0, target, [target, global] { replayClick(*target, global); });
        }
        return false;
    }

private:
    QWidget& m_popup;
};

class SuggestionKeys : public QObject {
public:
    SuggestionKeys(QComboBox& box, ListKind kind) : QObject(&box), m_box(box), m_kind(kind) {}

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (watched == &m_box) {
            return leavesToParent(*event);
        }
        const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent*>(event)->key() : 0;
        if (key != Qt::Key_Tab && key != Qt::Key_Return && key != Qt::Key_Enter) {
            return false;
        }
        takeSuggestion();
        if (key == Qt::Key_Tab) {
            return false;
        }
        // The completer would pass Enter to the box without its event filters, of which one ends the editing.
        QCoreApplication::sendEvent(&m_box, event);
        return true;
    }

private:
    // With these, the box would replace the text by an entry that the user has not seen.
    bool leavesToParent(QEvent& event) const {
        bool steps = event.type() == QEvent::Wheel;
        if (event.type() == QEvent::KeyPress && m_kind == ListKind::Open) {
            const auto& press = static_cast<const QKeyEvent&>(event);
            const std::array keys{Qt::Key_Up, Qt::Key_Down, Qt::Key_PageUp, Qt::Key_PageDown};
            steps = std::ranges::contains(keys, press.key()) && !press.modifiers().testFlag(Qt::AltModifier);
        }
        if (steps) {
            event.ignore();
        }
        return steps;
    }

    void takeSuggestion() {
        QAbstractItemView& list = *m_box.completer()->popup();
        bool isNumber = false;
        m_box.currentText().toLongLong(&isNumber);
        if (list.currentIndex().isValid()) {
            m_box.setEditText(list.currentIndex().data().toString());
        } else if (m_kind == ListKind::Closed && list.model()->rowCount() == 1 && !isNumber &&
                   !m_box.currentText().isEmpty()) {
            m_box.setEditText(list.model()->index(0, 0).data().toString());
        }
        list.hide();
    }

    QComboBox& m_box;
    ListKind m_kind;
};

}  // namespace

void refineCompletion(QComboBox& box, ListKind kind) {
    QAbstractItemView* list = box.completer()->popup();
    passClicksThrough(*list);
    auto* keys = new SuggestionKeys(box, kind);
    list->installEventFilter(keys);
    box.installEventFilter(keys);
    // Queued, because the list opens after the text has changed.
    QObject::connect(
        box.lineEdit(), &QLineEdit::textEdited, list,
        [&box, list] {
            if (box.findText(box.currentText()) >= 0) {
                list->hide();
            }
        },
        Qt::QueuedConnection);
}

void passClicksThrough(QWidget& popup) {
    popup.setAttribute(Qt::WA_NoMouseReplay);  // some platforms would deliver the press as well
    popup.installEventFilter(new PopupClick(popup));
}

}  // namespace brokerscope
