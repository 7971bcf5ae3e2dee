#pragma once

#include "ui/models/message/element_table_model.h"

#include <QComboBox>
#include <QLabel>
#include <QMenu>
#include <QTableView>

#include <map>

namespace brokerscope {

class Inspector;
class SearchField;

// An inspector's message as a table that sorts, filters and copies. A cell selects its field there. The inspector must
// outlive it. GUI thread.
class ElementTablePane : public QWidget {
    Q_OBJECT

public:
    ElementTablePane(const SchemaRegistry& registry, Inspector& inspector);

    void refresh();  // shows the inspector's message, with the rows and the filter last used for its kind
    QTableView& table() const { return *m_table; }
    ElementTableModel& model() const { return *m_model; }
    SearchField& filter() const { return *m_filter; }

Q_SIGNALS:
    void menuOpening(QMenu& menu, const brokerscope::NodeRef& cell);  // for the actions of a page

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Choices {
        std::string path;
        QString filter;
    };

    void setUpTable();
    void addCellActions();
    void showRows();
    void showSelection();
    void foldColumns();
    bool isConstant(int column) const;
    void expandCell(const QModelIndex& index);
    void filterByCell(const QString& relation);
    void copyRows(char separator, bool onlySelected);

    Inspector& m_inspector;
    ElementTableModel* m_model;
    SearchField* m_filter;
    QComboBox* m_arrays;
    QLabel* m_status;
    QLabel* m_constants;
    QTableView* m_table;
    QMenu* m_copies;
    std::string m_message;
    std::map<std::string, Choices> m_choices;  // by the name of the message
    bool m_isFollowing = false;                // the current cell is being set from the inspector's selection
    int m_column = 0;                          // of the current cell, which a reset forgets
};

}  // namespace brokerscope
