#pragma once

#include "core/value/node_ref.h"

#include <functional>
#include <string>

namespace brokerscope {

// The text by which a key field of an element is matched with those of the other message.
using KeyText = std::function<std::string(const NodeRef& key, bool isRight)>;
// One of the nodes is invalid where its message has no such thing. False: no more pairs are wanted.
using TakePair = std::function<bool(const NodeRef& left, const NodeRef& right)>;

// Whether both are frames, structures or arrays that were read and are not null.
bool canPairChildren(const NodeRef& left, const NodeRef& right);

// Pairs the children of two such nodes, in the order of the left one.
//
//   fields     by name, whatever the versions; tagged fields are among them
//   elements   by their keys (elementKey), the n-th of equal keys with the n-th. Without a key in common, those that
//              are equal at the end belong together, and the others by position.
void pairChildren(const NodeRef& left, const NodeRef& right, const KeyText& keyText, const TakePair& take);

// Whether two nodes without children have the same value, however it is encoded.
bool isSameValue(const NodeRef& left, const NodeRef& right);
// Whether both have the same layout and the same bytes, so that everything within them is equal.
bool isIdentical(const NodeRef& left, const NodeRef& right);

}  // namespace brokerscope
