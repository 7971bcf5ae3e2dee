#include "ui/pages/groups/details/evidence_field.h"

#include "ui/inspector/field_tree.h"
#include "ui/models/base/roles.h"
#include "ui/models/message/open_document.h"

#include <algorithm>
#include <vector>

#include <QAbstractItemModel>
#include <QAbstractItemView>
#include <QTimer>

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

QModelIndex findEvidenceField(QAbstractItemModel& tree, const QString& group, const QString& memberId, qint64 offset) {
    std::vector<QModelIndex> rows;
    collectRows(tree, {}, rows);
    const auto has = [](const QString& value) {
        return
            [value](const QModelIndex& row) { return !value.isEmpty() && row.data(RawValueRole).toString() == value; };
    };
    const auto isNamed = [](const QStringList& names) {
        return [names](const QModelIndex& row) { return names.contains(row.data().toString(), Qt::CaseInsensitive); };
    };
    if (const auto base = std::ranges::find_if(rows, isNamed({QStringLiteral("baseOffset")}));
        base != rows.end() && offset >= 0) {
        const QString delta = QString::number(offset - std::max<qint64>(0, base->data(RawValueRole).toLongLong()));
        const auto record = std::find_if(base, rows.end(), [&](const QModelIndex& row) {
            return isNamed({QStringLiteral("offsetDelta")})(row) && has(delta)(row);
        });
        rows.erase(rows.begin(), record == rows.end() ? rows.begin() : record);
    }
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
    if (found == rows.end()) {
        found = std::find_if(from, rows.end(), isNamed({QStringLiteral("offset")}));
    }
    return found == rows.end() ? QModelIndex() : *found;
}

void selectEvidenceField(FieldTree& tree, OpenDocument& document, const QString& group, const QString& member,
                         qint64 offset) {
    // Once for all the parts that open together.
    auto* search = new QTimer(&document);
    search->setSingleShot(true);
    QObject::connect(&document, &OpenDocument::opened, search, [search] { search->start(); });
    QObject::connect(search, &QTimer::timeout, &tree, [&tree, group, member, offset] {
        if (const QModelIndex field = findEvidenceField(*tree.model(), group, member, offset); field.isValid()) {
            tree.setCurrentIndex(field);
            tree.scrollTo(field, QAbstractItemView::PositionAtCenter);
        }
    });
    search->start();
    // What the user opens afterwards must not move the selection.
    QTimer::singleShot(std::chrono::milliseconds(1500), search, &QObject::deleteLater);
}

}  // namespace brokerscope
