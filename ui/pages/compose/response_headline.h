#pragma once

#include "core/workbench/send_request.h"
#include "ui/models/base/entity_names.h"

namespace brokerscope {

// The exchange's `info` for a narrow place. An error that several partitions share is named once, as is their topic:
// "Not committed: orders 0-2, ILLEGAL_GENERATION". Never empty.
QString responseHeadline(const SchemaRegistry& registry, const SendResult& result, const EntityNames& names);

}  // namespace brokerscope
