#pragma once

#include "core/value/node_ref.h"

#include <QWidget>

class QPushButton;
class QTableView;

namespace brokerscope {

class ElementTableModel;
class Inspector;
class SchemaRegistry;
class TitleBar;

// An array of an inspector's message as a table. A cell selects its field there; activated, it shows what it holds.
// The inspector must outlive it. GUI thread.
class ElementTablePane : public QWidget {
    Q_OBJECT

public:
    ElementTablePane(const SchemaRegistry& registry, Inspector& inspector);

    // Shows the array around the inspector's selection, else the largest one of the body, else the body.
    void refresh();
    QTableView& table() const { return *m_table; }

private:
    void showNode(const NodeRef& node);

    Inspector& m_inspector;
    ElementTableModel* m_model;
    TitleBar* m_bar;
    QPushButton* m_up;
    QTableView* m_table;
};

}  // namespace brokerscope
