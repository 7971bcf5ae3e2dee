#pragma once

#include "core/value/draft/value_draft.h"

#include <optional>

namespace brokerscope {

// Null if the value is something else.
DraftStruct* structIn(const DraftValue& value);
DraftArray* arrayIn(const DraftValue& value);

// Whether the elements of an array field are partition numbers, or structures that have one.
bool listsPartitions(const FieldSpec& array);
// For the elements of such an array.
std::int64_t partitionOfElement(const DraftValue& element);
void setPartitionOfElement(DraftValue& element, std::int64_t partition);

DraftValue blankElement(const FieldSpec& array);
// `count` elements to append to `existing` (may be null). Each is a copy of the last one with the next partition, or
// else without its name. The first element of an array has the overlay's initial values.
std::vector<DraftValue> nextElements(const FieldSpec& array, const DraftArray* existing, std::size_t count);

}  // namespace brokerscope
