#include "ui/widgets/tables/row_keys.h"

#include "ui/widgets/behaviour/default_keys.h"
#include "ui/widgets/behaviour/topmost.h"

#include <QAction>
#include <QEvent>
#include <QWidget>

#include <array>

namespace brokerscope {
namespace {

constexpr std::array kRowCommands{
    RowKeys::Spec{RowCommand::Add, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Add row"), "Ins", "Add a row"},
    RowKeys::Spec{RowCommand::AddMany, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Add rows…"), "Shift+Ins",
                  "Add many rows…"},
    RowKeys::Spec{RowCommand::PasteLines, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Paste lines as elements"),
                  "Ctrl+V", "Paste lines as elements"},
    RowKeys::Spec{RowCommand::Duplicate, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Duplicate row"), "Ctrl+D",
                  "Duplicate the row"},
    RowKeys::Spec{RowCommand::MoveUp, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Move row up"), "Alt+Up",
                  "Move the row up"},
    RowKeys::Spec{RowCommand::MoveDown, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Move row down"), "Alt+Down",
                  "Move the row down"},
    RowKeys::Spec{RowCommand::Remove, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Remove row"), "Del", "Remove the row"},
    RowKeys::Spec{RowCommand::SwitchNull, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Toggle null"), "Alt+N",
                  "Null or a value"},
    RowKeys::Spec{RowCommand::ResetToDefault, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Reset to default"),
                  "Ctrl+Backspace", "Back to the default"},
    RowKeys::Spec{RowCommand::WriteLength, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Override length or count…"),
                  "Alt+L", "Write another length or count…"},
    RowKeys::Spec{RowCommand::AllPartitions, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "All partitions"), "Alt+A",
                  "All partitions"},
    RowKeys::Spec{RowCommand::ApplyToAll, QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Apply to all elements"), "Alt+S",
                  "Apply to all elements"},
};

const RowKeys* rowKeysAbove(const QObject& part) {
    return topmostOf(part).findChild<RowKeys*>({}, Qt::FindDirectChildrenOnly);
}

// A part has its place in a window by the time it is shown.
class KeysFollower : public QObject {
public:
    KeysFollower(QAction& action, RowCommand command, QWidget& part)
        : QObject(&action), m_action(action), m_command(command), m_part(part) {
        part.installEventFilter(this);
        update();
    }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (const RowKeys* keys = event->type() == QEvent::Show ? rowKeysAbove(m_part) : nullptr) {
            watched->removeEventFilter(this);
            connect(keys, &RowKeys::changed, this, &KeysFollower::update);
            update();
        }
        return false;
    }

private:
    void update() {
        const QKeySequence keys = RowKeys::of(m_command, m_part);
        m_action.setShortcut(keys);
        m_action.setToolTip(keys.isEmpty()
                                ? m_action.text()
                                : RowKeys::tr("%1 (%2)").arg(m_action.text(), keys.toString(QKeySequence::NativeText)));
    }

    QAction& m_action;
    RowCommand m_command;
    QWidget& m_part;
};

}  // namespace

std::span<const RowKeys::Spec> RowKeys::specs() {
    return kRowCommands;
}

QKeySequence RowKeys::of(RowCommand command, const QObject& part) {
    const RowKeys* keys = rowKeysAbove(part);
    return keys != nullptr && keys->m_keys.contains(command)
               ? keys->m_keys.at(command)
               : defaultKeys(kRowCommands.at(static_cast<std::size_t>(command)).usual);
}

void RowKeys::follow(QAction& action, RowCommand command, QWidget& part) {
    new KeysFollower(action, command, part);
}

void RowKeys::set(RowCommand command, const QKeySequence& keys) {
    m_keys[command] = keys;
    Q_EMIT changed();
}

}  // namespace brokerscope
