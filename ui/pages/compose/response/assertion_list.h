#pragma once

#include "core/requests/collections/field_assertions.h"
#include "ui/pages/compose/tabs/current_tab.h"
#include "ui/widgets/problem_list.h"

class QMenu;

namespace brokerscope {

class Inspector;
class ResponsePanel;

// The assertions of the current tab, above its response. It marks their fields in the tree and the table, adds
// the items for them to those menus, and makes the headline fail. GUI thread. It borrows its arguments.
class AssertionList : public ProblemList {
    Q_OBJECT

public:
    AssertionList(CurrentTab& current, ResponsePanel& panel, std::function<VariableScope()> variables);

    // For the response that the tab shows. A new one is scrolled to its first field that fails.
    void refresh(bool isNew = false);

Q_SIGNALS:
    void edited();

protected:
    void contextMenuEvent(QContextMenuEvent* event) override;

private:
    struct Checked {
        QString text;
        std::optional<ConditionResult> result;  // nothing: there is no response, or `error`
        QString error = {};
        std::vector<NodeRef> fields = {};
    };

    std::vector<Checked> check(const std::vector<std::string>& assertions, const TabResponse* response) const;
    QList<Problem> rows(const TabResponse* response) const;
    void markFields();
    void addFieldActions(QMenu& menu, const NodeRef& node);
    void addEditActions(QMenu& menu, std::size_t position);
    void askToEdit(std::size_t position, const QString& text, const QString& error = {});
    void replace(std::size_t position, const std::string& assertion);  // at the end, it adds; empty, it removes

    CurrentTab& m_current;
    ResponsePanel& m_panel;
    Inspector& m_response;
    std::function<VariableScope()> m_variables;
    std::vector<Checked> m_checked;
    bool m_areEditable = true;  // the results are those of the tab's assertions, in their order
};

}  // namespace brokerscope
