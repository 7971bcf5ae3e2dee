#pragma once

#include <QString>

class QModelIndex;

namespace brokerscope {

class TrafficModel;

// `filter`, narrowed to the exchanges that have the value of the cell `index`; for a duration, at least that value.
// Unchanged where the cell is empty.
QString narrowedToCell(const QString& filter, const TrafficModel& model, const QModelIndex& index);

}  // namespace brokerscope
