#include "ui/models/draft/invalid_cells.h"

#include <QStringList>
#include <algorithm>
#include <functional>

namespace brokerscope {

namespace {

using InputByCell = std::map<RecordCell, InvalidInput>;

// `newRow` returns -1 for a row that is removed.
InputByCell renumbered(const InputByCell& inputs, const RecordCell::Rows& parent,
                       const std::function<int(int)>& newRow) {
    InputByCell result;
    for (const auto& [before, input] : inputs) {
        RecordCell cell = before;
        if (cell.rows.size() > parent.size() && std::equal(parent.begin(), parent.end(), cell.rows.begin())) {
            int& row = cell.rows[parent.size()];
            row = newRow(row);
            if (row < 0) {
                continue;
            }
        }
        result.emplace(std::move(cell), input);
    }
    return result;
}

}  // namespace

QString RecordCell::name() const {
    const QStringList levels{QCoreApplication::translate("RecordCell", "Batch %1, "),
                             QCoreApplication::translate("RecordCell", "record %1, "),
                             QCoreApplication::translate("RecordCell", "header %1, ")};
    QString text;
    qsizetype level = 0;
    for (const int row : rows) {
        text += levels.at(level++).arg(row);
    }
    return text + field;
}

QVariant InvalidCells::at(const RecordCell& cell) const {
    const auto found = inputs.find(cell);
    return found != inputs.end() ? QVariant::fromValue(found->second) : QVariant();
}

void InvalidCells::insertRows(const RecordCell::Rows& parent, int first, int count) {
    inputs = renumbered(inputs, parent, [=](int row) { return row < first ? row : row + count; });
}

void InvalidCells::removeRows(const RecordCell::Rows& parent, int first, int count) {
    inputs = renumbered(inputs, parent, [=](int row) {
        return row < first ? row : row < first + count ? -1 : row - count;
    });
}

void InvalidCells::moveRow(const RecordCell::Rows& parent, int from, int to) {
    inputs = renumbered(inputs, parent, [=](int row) {
        const int afterRemoval = row > from ? row - 1 : row;
        return row == from ? to : afterRemoval + (afterRemoval >= to ? 1 : 0);
    });
}

void InvalidCells::duplicateRow(const RecordCell::Rows& parent, int row) {
    insertRows(parent, row + 1, 1);
    inputs.merge(renumbered(inputs, parent, [=](int other) { return other == row ? row + 1 : -1; }));
}

}  // namespace brokerscope
