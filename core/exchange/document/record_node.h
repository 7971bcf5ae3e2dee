#pragma once

#include "core/records/record_view.h"
#include "core/value/node_ref.h"

namespace brokerscope {

// Key, value and headers of a record or legacy message in a tree. Borrows the tree's bytes.
RecordView recordViewOf(const NodeRef& record);

}  // namespace brokerscope
