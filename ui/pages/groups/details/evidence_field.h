#pragma once

#include <QModelIndex>
#include <QString>

namespace brokerscope {

// The row of a decoded message or batch (ValueTreeModel) that shows an event of a group: from where the group is named
// on, the field with the member's id; else the members, which lack one that has left; else the group's state or epoch.
// `memberId` may be empty. Invalid where the first rows have none of these. Nested structures open later: ask again
// then. In a batch, the search starts at the record with `offset`, unless that is -1.
QModelIndex findEvidenceField(QAbstractItemModel& tree, const QString& group, const QString& memberId, qint64 offset);

class FieldTree;
class OpenDocument;

// Selects that field, also in the nested parts that open within the next moments.
void selectEvidenceField(FieldTree& tree, OpenDocument& document, const QString& group, const QString& member,
                         qint64 offset);

}  // namespace brokerscope
