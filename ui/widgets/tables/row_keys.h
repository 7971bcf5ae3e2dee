#pragma once

#include <QKeySequence>
#include <QObject>

#include <map>
#include <span>

class QAction;
class QWidget;

namespace brokerscope {

// What is done to the current row of a form or list, by the same keys in each that can do it.
enum class RowCommand : int {
    Add,
    AddMany,
    PasteLines,
    Duplicate,
    MoveUp,
    MoveDown,
    Remove,
    SwitchNull,
    ResetToDefault,
    WriteLength,
    AllPartitions,
    ApplyToAll
};

// The keys of row commands in a window and in the windows that belong to it. They work where the keyboard focus is, and
// come before the window's own. A direct child of the topmost object; parts without one have the usual keys. GUI
// thread.
class RowKeys : public QObject {
    Q_OBJECT

public:
    struct Spec {
        RowCommand command;
        const char* settingsId;  // as ActionSpec::settingsId
        const char* name;        // not translated: tr() of this class does that
        const char* usual;       // portable text
    };

    explicit RowKeys(QObject& top) : QObject(&top) {}

    static std::span<const Spec> specs();  // by RowCommand
    static QKeySequence of(RowCommand command, const QObject& part);
    // From now on the action has the keys that the command has in the window of `part`, and names them in its tool tip.
    static void follow(QAction& action, RowCommand command, QWidget& part);

    void set(RowCommand command, const QKeySequence& keys);  // empty: it has none

Q_SIGNALS:
    void changed();

private:
    std::map<RowCommand, QKeySequence> m_keys;  // that were set
};

}  // namespace brokerscope
