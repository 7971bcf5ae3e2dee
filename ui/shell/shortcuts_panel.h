#pragma once

#include "ui/workspace/actions.h"

#include <QWidget>

class QTableView;

namespace brokerscope {

class MessageBar;
class TextTable;

// The Shortcuts tab of the Settings dialog. A shortcut that is in use is taken from its action, with a warning. GUI
// thread.
class ShortcutsPanel : public QWidget {
    Q_OBJECT

public:
    explicit ShortcutsPanel(std::vector<Shortcut> shortcuts, QWidget* parent = nullptr);

    // The shortcuts that differ from their defaults, and those of `all` whose actions only a later release has.
    ChangedShortcuts changed(ChangedShortcuts all = {}) const;
    void restoreDefaults();
    QTableView& table() const { return *m_table; }
    MessageBar& messages() const { return *m_messages; }

private:
    QWidget* makeFilter();
    QLayout* makeEditor();
    void assign(const QKeySequence& keys);  // to the selected action
    void offerUndo(const std::vector<Shortcut>& before);
    void setKeys(int row, const QKeySequence& keys);

    std::vector<Shortcut> m_shortcuts;  // by row
    TextTable* m_rows;
    QTableView* m_table = nullptr;
    MessageBar* m_messages;
};

}  // namespace brokerscope
