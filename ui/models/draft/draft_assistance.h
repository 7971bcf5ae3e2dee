#pragma once

#include "ui/models/draft/draft_model.h"

#include <QStringList>

namespace brokerscope {

// The first name of a topic, group, transaction, resource or user below a row. Invalid: there is none.
QModelIndex subjectNameBelow(const DraftModel& model, const QModelIndex& row);
// What the message is about: such a name, else the empty list that would have one, or an id. Invalid: nothing.
QModelIndex subjectOfForm(const DraftModel& model);

// What a form offers because the overlays say what its fields mean. GUI thread.

// The known names that a field takes.
QStringList fieldCompletions(const DraftModel& model, const QModelIndex& field);

// For an array of partitions, the name or id of their topic in the preview; invalid for any other row.
NodeRef topicOfPartitions(const DraftModel& model, const QModelIndex& array);
// Makes such an array list exactly `partitions`. Elements that it has already keep their values.
bool setPartitions(DraftModel& model, const QModelIndex& array, const std::vector<std::int32_t>& partitions);

// Copies the value of a field to the same field of the neighbouring elements.
bool canApplyToNeighbours(const DraftModel& model, const QModelIndex& field);
bool applyToNeighbours(DraftModel& model, const QModelIndex& field);

// Empty unless the topic, group or enumerated number of a cell is unknown.
QString unknownValueRemark(const DraftModel& model, const QModelIndex& cell);
// The text of a cell with that remark, unless it has another one.
QString withUnknownValueRemark(const DraftModel& model, const QModelIndex& cell, const QString& text);

}  // namespace brokerscope
