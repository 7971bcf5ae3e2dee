#pragma once

#include "ui/forms/draft_delegate.h"
#include "ui/models/draft/draft_model.h"

namespace brokerscope {

class DraftTree;

// What can be done to a row of a form: by key, by menu, or by a button in its cell. GUI thread; the tree owns it.
class DraftCommands {
    Q_DECLARE_TR_FUNCTIONS(DraftCommands)

public:
    DraftCommands(DraftTree& tree, DraftModel& model) : m_tree(tree), m_model(model) {}

    bool isOwnKey(const QKeyEvent& event) const;
    bool runKey(const QKeyEvent& event, const QModelIndex& row);           // false: no command takes it there
    bool runButton(DraftDelegate::Button button, const QModelIndex& row);  // false for Button::None
    void showMenu(const QModelIndex& row, QPoint globalPosition);

private:
    struct Command;
    static const QList<Command>& commands();

    void setNullOf(const QModelIndex& index);
    void add(const QModelIndex& index);
    void addMany(const QModelIndex& index);
    void addAllPartitions(const QModelIndex& array);
    void applyToAll(const QModelIndex& field);
    void addTag(const QModelIndex& tags);
    void askForLength(const QModelIndex& field);
    void askForStructure(const QModelIndex& field);
    void askForFormat(const QModelIndex& row);
    void loadFile(const QModelIndex& row);

    DraftTree& m_tree;
    DraftModel& m_model;
};

}  // namespace brokerscope
