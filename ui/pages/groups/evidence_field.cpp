#include "ui/pages/groups/evidence_field.h"

#include "ui/models/base/roles.h"

#include <algorithm>
#include <vector>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxSearchedRows = 20'000;

// From top to bottom, opening nested structures but for the members' own, which hold no ids.
void collectRows(QAbstractItemModel& tree, const QModelIndex& parent, std::vector<QModelIndex>& rows) {
    const QString name = parent.data().toString();
    if (tree.canFetchMore(parent) && !name.startsWith(u"Member")) {
        tree.fetchMore(parent);
    }
    for (int row = 0; row < tree.rowCount(parent) && rows.size() < kMaxSearchedRows; ++row) {
        rows.push_back(tree.index(row, 0, parent));
        collectRows(tree, QModelIndex(rows.back()), rows);
    }
}

}  // namespace

QModelIndex findEvidenceField(QAbstractItemModel& tree, const QString& group, const QString& memberId) {
    std::vector<QModelIndex> rows;
    collectRows(tree, {}, rows);
    const auto has = [](const QString& value) {
        return
            [value](const QModelIndex& row) { return !value.isEmpty() && row.data(RawValueRole).toString() == value; };
    };
    const auto isNamed = [](const QStringList& names) {
        return [names](const QModelIndex& row) { return names.contains(row.data().toString(), Qt::CaseInsensitive); };
    };
    auto from = std::ranges::find_if(rows, has(group));
    from = from == rows.end() ? rows.begin() : from;
    auto found = std::find_if(from, rows.end(), has(memberId));
    if (found == rows.end() && !memberId.isEmpty()) {
        found = std::find_if(from, rows.end(), isNamed({QStringLiteral("members")}));
    }
    if (found == rows.end()) {
        found = std::find_if(from, rows.end(),
                             isNamed({QStringLiteral("groupState"), QStringLiteral("generation"),
                                      QStringLiteral("epoch"), QStringLiteral("errorCode")}));
    }
    return found == rows.end() ? QModelIndex() : *found;
}

}  // namespace brokerscope
