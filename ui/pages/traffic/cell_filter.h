#pragma once

#include <QString>

class QModelIndex;

namespace brokerscope {

class TrafficModel;

// `filter`, narrowed to the exchanges that have the value of the cell `index`; for a duration, at least that value.
// Unchanged where the cell is empty.
QString narrowedToCell(const QString& filter, const TrafficModel& model, const QModelIndex& index);

class NodeRef;
class ValueTree;

// "request.topics[].name". Empty for a secret, and for a node that is no number, text or uuid.
QString filterPathOf(const NodeRef& node, bool isRequest);
QString narrowedToField(const QString& filter, const QString& path, const NodeRef& node);

// A fault rule that sets that field of a body to its present value, in the elements with the same keys. Empty for a
// secret, and for a node that is no field.
QString ruleForField(const NodeRef& node, const std::shared_ptr<const ValueTree>& message);

}  // namespace brokerscope
