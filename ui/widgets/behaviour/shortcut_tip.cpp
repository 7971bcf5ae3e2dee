#include "ui/widgets/behaviour/shortcut_tip.h"

#include <QAction>
#include <QHelpEvent>
#include <QToolTip>
#include <QWidget>

namespace brokerscope {
namespace {

class ShortcutTip : public QObject {
public:
    ShortcutTip(QWidget& widget, const char* usualKeys)
        : QObject(&widget), m_widget(widget), m_action(QLatin1String(usualKeys)) {}

protected:
    bool eventFilter(QObject* /*watched*/, QEvent* event) override {
        const auto* action =
            event->type() == QEvent::ToolTip ? m_widget.window()->findChild<QAction*>(m_action) : nullptr;
        if (action == nullptr || action->shortcut().isEmpty()) {
            return false;
        }
        QToolTip::showText(
            static_cast<QHelpEvent*>(event)->globalPos(),
            QStringLiteral("%1 (%2)").arg(m_widget.toolTip(), action->shortcut().toString(QKeySequence::NativeText)),
            &m_widget);
        return true;
    }

private:
    QWidget& m_widget;
    QString m_action;
};

}  // namespace

void addShortcutToTip(QWidget& widget, const char* usualKeys) {
    widget.installEventFilter(new ShortcutTip(widget, usualKeys));
}

}  // namespace brokerscope
