#include "ui/widgets/tables/row_keys.h"

#include "ui/widgets/behaviour/default_keys.h"
#include "ui/widgets/behaviour/topmost.h"

#include <QAction>
#include <QEvent>
#include <QWidget>

#include <array>

namespace brokerscope {
namespace {

constexpr auto kRowCommands = std::to_array<RowKeys::Spec>({
    {RowCommand::Add, "add-row", QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Add row"), "Ins"},
    {RowCommand::AddMany, "add-rows", QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Add rows…"), "Shift+Ins"},
    {RowCommand::PasteLines, "paste-lines-as-elements",
     QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Paste lines as elements"), "Ctrl+V"},
    {RowCommand::Duplicate, "duplicate-row", QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Duplicate row"), "Ctrl+D"},
    {RowCommand::MoveUp, "move-row-up", QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Move row up"), "Alt+Up"},
    {RowCommand::MoveDown, "move-row-down", QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Move row down"), "Alt+Down"},
    {RowCommand::Remove, "remove-row", QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Remove row"), "Del"},
    {RowCommand::SwitchNull, "toggle-null", QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Toggle null"), "Alt+N"},
    {RowCommand::ResetToDefault, "reset-to-default", QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Reset to default"),
     "Ctrl+Backspace"},
    {RowCommand::WriteLength, "override-length-or-count",
     QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Override length or count…"), "Alt+L"},
    {RowCommand::AllPartitions, "all-partitions", QT_TRANSLATE_NOOP("brokerscope::RowKeys", "All partitions"), "Alt+A"},
    {RowCommand::ApplyToAll, "apply-to-all-elements",
     QT_TRANSLATE_NOOP("brokerscope::RowKeys", "Apply to all elements"), "Alt+S"},
});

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
