#pragma once

#include <QWidget>

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "core/investigation/group_assessment.h"

class QTreeView;

namespace brokerscope {

class GroupFilterModel;
class GroupListModel;
class GroupDelegate;
class PointerWatch;
class SearchField;

// The list of groups, under headings by their verdict, and a filter over it. GUI thread.
class GroupPicker : public QWidget {
    Q_OBJECT

public:
    explicit GroupPicker(QWidget* parent = nullptr);

    // False: the list does not have it.
    bool choose(const QString& group);
    void chooseAllGroups();
    // Those that the filter leaves, folded or not, in the order of the list.
    std::vector<GroupHealth> filteredGroups() const;
    // Those whose rows are at least partly within the viewport.
    std::set<std::string> visibleGroups() const;
    void focusFilter();
    // The selection stays on its group. While the pointer is on the list, a change that would move rows waits.
    void setGroups(std::vector<GroupHealth> groups);
    // Nothing: groups cannot be starred. A starred group shows under a folded heading too, and stays in the list when
    // the cluster no longer has it.
    void setStarred(const std::optional<std::set<std::string>>& groups);
    GroupListModel& model() const { return *m_model; }
    QTreeView& list() const { return *m_list; }

Q_SIGNALS:
    // Never empty: a filter or a list that lacks the chosen group leaves it as it is.
    void chosen(const QString& group);
    void allGroupsChosen();
    void filterChanged();
    void groupActivated();  // with Enter or a double click
    void starClicked(const QString& group);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void setUpList();
    bool wouldMoveRows(const std::vector<GroupHealth>& groups) const;
    void applyWaitingGroups();
    void changeRows(const std::function<void()>& change);
    QModelIndex selectedIndex() const;  // invalid: no group is selected, or the filter hides it
    void addUnlistedStars(std::vector<GroupHealth>& groups) const;
    void expand();
    bool isOpen(const QModelIndex& heading) const;
    void showOnlyStarred(const QModelIndex& heading, bool isOn);
    void toggle(const QModelIndex& heading);

    GroupListModel* m_model = nullptr;
    GroupFilterModel* m_filtered = nullptr;
    SearchField* m_filter = nullptr;
    QTreeView* m_list = nullptr;
    GroupDelegate* m_delegate = nullptr;
    PointerWatch* m_pointer = nullptr;
    std::optional<std::vector<GroupHealth>> m_waiting;
    QStringList m_names;
    QString m_selected;
    std::set<std::string> m_starred;
    std::set<int> m_partlyFolded;  // sections that show only their starred groups
    bool m_isOnStar = false;       // the mouse button was pressed there
    std::map<int, bool> m_opened;  // by section, as the user left it
};

}  // namespace brokerscope
