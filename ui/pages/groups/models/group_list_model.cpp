#include "ui/pages/groups/models/group_list_model.h"

#include "ui/models/base/value_format.h"
#include "ui/parts/group_health.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr quintptr kHeadingId = 0;  // of a group: the row of its heading, which is its family and one

constexpr int kRankDigits = 19;

QString shownGroupName(const GroupHealth& entry) {
    return visibleText(QString::fromStdString(entry.listing.group));
}

QString groupKeywords(const GroupRow& row) {
    return QString::fromStdString(row.state + ' ' + std::string(groupTypeName(row.type))).trimmed();
}

}  // namespace

void GroupListModel::setGroups(std::vector<GroupHealth> groups) {
    const auto nameOf = [](const GroupHealth& group) -> const std::string& { return group.listing.group; };
    if (!std::ranges::is_sorted(groups, {}, nameOf)) {
        std::ranges::stable_sort(groups, {}, nameOf);
    }
    const auto doubled = std::ranges::unique(groups, {}, nameOf);
    groups.erase(doubled.begin(), doubled.end());
    const int countBefore = groupCount();
    decltype(m_families) families;
    for (GroupHealth& group : groups) {
        families.at(static_cast<std::size_t>(group.section())).push_back(std::move(group));
    }
    for (int family = 0; family < static_cast<int>(families.size()); ++family) {
        merge(family, std::move(families[static_cast<std::size_t>(family)]));
    }
    const int healthy = static_cast<int>(GroupHealth::Section::Healthy);
    const bool lacksPast = std::ranges::any_of(m_families.at(healthy), &GroupHealth::lacksPast);
    if (std::exchange(m_lacksPast, lacksPast) != lacksPast) {
        Q_EMIT dataChanged(index(healthy + 1, 0), index(healthy + 1, 0), {Qt::DisplayRole});
    }
    if (groupCount() != countBefore) {
        Q_EMIT dataChanged(allGroupsIndex(), allGroupsIndex(), {SummaryRole});
    }
}

void GroupListModel::setLive(bool isLive) {
    m_isLive = isLive;
    Q_EMIT dataChanged(index(1, 0), index(1, 0), {Qt::DisplayRole});
}

void GroupListModel::setStarred(std::optional<std::set<std::string>> groups) {
    const std::set<std::string> before = m_starred.value_or(std::set<std::string>());
    const std::set<std::string> now = groups.value_or(std::set<std::string>());
    std::vector<std::string> changed;
    std::ranges::set_symmetric_difference(before, now, std::back_inserter(changed));
    // The proxy sorts a changed row in among the others, which must still be in order.
    m_starred = before;
    for (const std::string& group : changed) {
        if (m_starred->erase(group) == 0) {
            m_starred->insert(group);
        }
        if (const QModelIndex row = indexOf(group); row.isValid()) {
            Q_EMIT dataChanged(row, row);
        }
    }
    m_starred = std::move(groups);
}

// Both are sorted, so that one pass finds what went, came and changed.
void GroupListModel::merge(int family, std::vector<GroupHealth>&& groups) {
    Family& entries = m_families[static_cast<std::size_t>(family)];
    const QModelIndex heading = index(family + 1, 0);
    const auto nameOf = [](const GroupHealth& group) -> const std::string& { return group.listing.group; };
    int row = 0;
    const auto removeUpTo = [&](Family::iterator end) {
        if (const auto last = static_cast<int>(end - entries.begin()) - 1; last >= row) {
            beginRemoveRows(heading, row, last);
            entries.erase(entries.begin() + row, end);
            endRemoveRows();
        }
    };
    for (auto group = groups.begin(); group != groups.end();) {
        removeUpTo(std::find_if(entries.begin() + row, entries.end(),
                                [&](const GroupHealth& entry) { return nameOf(entry) >= nameOf(*group); }));
        const auto entry = entries.begin() + row;
        const auto endOfNew = std::find_if(group, groups.end(), [&](const GroupHealth& one) {
            return entry != entries.end() && nameOf(one) >= nameOf(*entry);
        });
        if (const auto count = static_cast<int>(endOfNew - group); count > 0) {
            beginInsertRows(heading, row, row + count - 1);
            entries.insert(entry, std::make_move_iterator(group), std::make_move_iterator(endOfNew));
            endInsertRows();
            row += count;
            group = endOfNew;
            continue;
        }
        if (*entry != *group) {
            *entry = std::move(*group);
            Q_EMIT dataChanged(index(row, 0, heading), index(row, 0, heading));
        }
        ++row;
        ++group;
    }
    removeUpTo(entries.end());
}

QModelIndex GroupListModel::indexOf(const std::string& group) const {
    for (int family = 0; family < static_cast<int>(m_families.size()); ++family) {
        const Family& entries = m_families[static_cast<std::size_t>(family)];
        const auto found =
            std::ranges::lower_bound(entries, group, {}, [](const GroupHealth& entry) { return entry.listing.group; });
        if (found != entries.end() && found->listing.group == group) {
            return index(static_cast<int>(found - entries.begin()), 0, index(family + 1, 0));
        }
    }
    return {};
}

const GroupHealth* GroupListModel::entryOf(const QModelIndex& index) const {
    if (!index.isValid() || index.internalId() == kHeadingId) {
        return nullptr;
    }
    const Family& family = m_families[index.internalId() - 1];
    return static_cast<std::size_t>(index.row()) < family.size() ? &family[static_cast<std::size_t>(index.row())]
                                                                 : nullptr;
}

const GroupListing* GroupListModel::listing(const QModelIndex& index) const {
    const GroupHealth* entry = entryOf(index);
    return entry != nullptr ? &entry->listing : nullptr;
}

int GroupListModel::groupCount() const {
    std::size_t count = 0;
    for (const Family& family : m_families) {
        count += family.size();
    }
    return static_cast<int>(count);
}

QModelIndex GroupListModel::index(int row, int column, const QModelIndex& parent) const {
    if (row < 0 || column != 0 || row >= rowCount(parent)) {
        return {};
    }
    return createIndex(row, column, parent.isValid() ? static_cast<quintptr>(parent.row()) : kHeadingId);
}

QModelIndex GroupListModel::parent(const QModelIndex& child) const {
    return !child.isValid() || child.internalId() == kHeadingId
               ? QModelIndex()
               : createIndex(static_cast<int>(child.internalId()), 0, kHeadingId);
}

int GroupListModel::rowCount(const QModelIndex& parent) const {
    if (!parent.isValid()) {
        return static_cast<int>(m_families.size()) + 1;
    }
    const bool isHeading = parent.internalId() == kHeadingId && parent.column() == 0 && parent.row() > 0;
    return isHeading ? static_cast<int>(m_families[static_cast<std::size_t>(parent.row() - 1)].size()) : 0;
}

int GroupListModel::columnCount(const QModelIndex& /*parent*/) const {
    return 1;
}

Qt::ItemFlags GroupListModel::flags(const QModelIndex& index) const {
    if (!index.isValid()) {
        return Qt::NoItemFlags;
    }
    return entryOf(index) != nullptr || index == allGroupsIndex() ? Qt::ItemIsEnabled | Qt::ItemIsSelectable
                                                                  : Qt::ItemIsEnabled;
}

QString GroupListModel::toolTip(const GroupHealth& entry) const {
    const GroupListing& listing = entry.listing;
    QStringList lines{QString::fromStdString(listing.group), healthSummary(entry), groupKeywords(listing.row)};
    if (listing.row.coordinator >= 0) {
        lines.append(tr("coordinator: broker %1").arg(listing.row.coordinator));
    }
    lines.append(countText(static_cast<std::uint64_t>(entry.rebalances), tr("rebalance"), tr("rebalances")));
    if (!listing.row.problem.empty()) {
        lines.append(QString::fromStdString(listing.row.problem));
    }
    for (QString& line : lines) {
        line = visibleText(line);
    }
    return lines.join(QLatin1Char('\n'));
}

QVariant GroupListModel::topLevelData(int row, int role) const {
    if (role == Qt::DisplayRole) {
        return QStringList{tr("All groups"), m_isLive ? tr("Now") : tr("At the end"),
                           tr("Earlier"),    m_lacksPast ? tr("Healthy now") : tr("Healthy"),
                           tr("No verdict"), tr("Empty")}
            .value(row);
    }
    if (role == SummaryRole && row == 0) {
        return countText(static_cast<std::uint64_t>(groupCount()), tr("group"), tr("groups"));
    }
    if (role == SectionRole && row > 0) {
        return row - 1;
    }
    return role == OrderRole ? row : QVariant();
}

QVariant GroupListModel::data(const QModelIndex& index, int role) const {
    const GroupHealth* entry = entryOf(index);
    if (entry == nullptr) {
        return index.isValid() ? topLevelData(index.row(), role) : QVariant();
    }
    switch (role) {
        case Qt::ToolTipRole:
            return toolTip(*entry);
        case Qt::AccessibleTextRole:
            return (isStarred(*entry) ? tr("%1, starred, %2") : QStringLiteral("%1, %2"))
                .arg(shownGroupName(*entry), visibleText(healthSummary(*entry)));
        case StarredRole:
            return m_starred ? isStarred(*entry) : QVariant();
        case Qt::DisplayRole:
            return shownGroupName(*entry);
        case GroupRole:
            return QString::fromStdString(entry->listing.group);
        case SummaryRole:
            return visibleText(healthSummary(*entry));
        case SectionRole:
            return static_cast<int>(entry->section());
        case UrgentRole:
            return healthKind(*entry) == StatusKind::Error;
        case NoticeRole:
            return entry->section() == GroupHealth::Section::Now && !entry->hasProblem();
        case StaleRole:
            return entry->isStale;
        case KeywordsRole:
            return groupKeywords(entry->listing.row);
        case OrderRole:
            return QChar(isStarred(*entry) ? u'0' : u'1') +
                   QString::number(entry->rank()).rightJustified(kRankDigits, u'0') +
                   QString::fromStdString(entry->listing.group);
        default:
            return {};
    }
}

GroupFilterModel::GroupFilterModel(QObject* parent) : WordFilterModel(parent) {
    setRecursiveFilteringEnabled(true);
    setSortRole(GroupListModel::OrderRole);
    sort(0);
}

QString GroupFilterModel::searchedText(const QModelIndex& row) const {
    return QStringLiteral("%1 %2 %3")
        .arg(row.data().toString(), row.data(GroupListModel::KeywordsRole).toString(),
             row.data(GroupListModel::SummaryRole).toString())
        .toLower();
}

}  // namespace brokerscope
