#pragma once

#include "ui/shell/actions.h"

#include <QDialog>

class QTableView;

namespace brokerscope {

class MessageBar;
class TextTable;

// Every action with its keys, to be changed. Keys that another action has are taken from it, which is said. GUI thread.
class ShortcutsDialog : public QDialog {
    Q_OBJECT

public:
    explicit ShortcutsDialog(std::vector<Shortcut> shortcuts, QWidget* parent = nullptr);

    ChangedShortcuts changed() const;
    QTableView& table() const { return *m_table; }
    MessageBar& messages() const { return *m_messages; }

private:
    QWidget* makeFilter();
    QLayout* makeEditor();
    void assign(const QKeySequence& keys);  // to the chosen action
    void offerUndo(const std::vector<Shortcut>& before);
    void setKeys(int row, const QKeySequence& keys);

    std::vector<Shortcut> m_shortcuts;  // by row
    TextTable* m_rows;
    QTableView* m_table = nullptr;
    MessageBar* m_messages;
};

}  // namespace brokerscope
