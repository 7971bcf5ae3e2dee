#pragma once

#include "ui/models/base/word_filter_model.h"
#include "ui/parts/group_health.h"

#include <QAbstractItemModel>

#include <array>
#include <optional>
#include <set>
#include <vector>

namespace brokerscope {

// The entry for all groups, and then the groups under a heading for each GroupHealth::Section, by name. Two levels; a
// group that stays keeps its index when the list comes again. GUI thread.
class GroupListModel : public QAbstractItemModel {
    Q_OBJECT

public:
    enum Role : int {
        GroupRole = Qt::UserRole + 1,  // QString: the group's id; invalid for the rows at the top level
        SummaryRole,                   // QString: healthSummary(); invalid for a heading
        SectionRole,                   // int: GroupHealth::Section, of a heading too
        UrgentRole,                    // bool
        NoticeRole,                    // bool: it is listed under Now, but has no problem
        StarredRole,                   // bool; invalid if groups cannot be starred
        StaleRole,                     // bool: GroupHealth::isStale
        KeywordsRole,                  // QString: its state and type
        OrderRole                      // QString: ascends in the order of the list
    };

    using QAbstractItemModel::QAbstractItemModel;

    QModelIndex allGroupsIndex() const { return index(0, 0); }
    void setLive(bool isLive);  // the first heading is "Now", or else "At the end"

    // The whole list, in any order. Of two with one name the first counts.
    void setGroups(std::vector<GroupHealth> groups);
    // Nothing: groups cannot be starred.
    void setStarred(std::optional<std::set<std::string>> groups);
    QModelIndex indexOf(const std::string& group) const;          // invalid: it is not in the list
    const GroupListing* listing(const QModelIndex& index) const;  // null: a heading, or no such row
    const GroupHealth* entryOf(const QModelIndex& index) const;   // likewise
    int groupCount() const;

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;

private:
    using Family = std::vector<GroupHealth>;  // by name

    QVariant topLevelData(int row, int role) const;
    bool isStarred(const GroupHealth& entry) const { return m_starred && m_starred->contains(entry.listing.group); }
    void merge(int family, std::vector<GroupHealth>&& groups);
    QString toolTip(const GroupHealth& entry) const;

    std::array<Family, 5> m_families;  // in the order of the headings
    std::optional<std::set<std::string>> m_starred;
    bool m_isLive = true;
    bool m_lacksPast = false;  // of any healthy group
};

// Shows groups whose name, state, type or summary contains every word of a text, and the headings that have any. The
// entry for all groups always stays. Under each heading the starred groups come first, and then the worst.
class GroupFilterModel : public WordFilterModel {
    Q_OBJECT

public:
    explicit GroupFilterModel(QObject* parent = nullptr);

protected:
    QString searchedText(const QModelIndex& row) const override;
    bool isPinned(const QModelIndex& row) const override { return !row.parent().isValid() && row.row() == 0; }
};

}  // namespace brokerscope
