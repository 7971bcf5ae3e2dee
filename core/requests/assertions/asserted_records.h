#pragma once

#include "core/base/error.h"
#include "core/base/limits.h"
#include "core/schema/definitions/message_spec.h"
#include "core/value/filter/filter_path.h"
#include "core/value/node_ref.h"

namespace brokerscope {

// The records of a response as a message of their own (resources/asserted_records.json), so that assertions reach them
// with ordinary paths such as "records[0].value". Any thread.
const MessageSpec& assertedRecordsSpec();

bool isRecordsPath(const FilterPath& path);

// The records of every `records` field of `response`, in wire order and with transaction markers. A last batch that
// the fetch size has cut off is left out, and text fields end after 32,767 bytes. Errors: the first error in a batch,
// such as a wrong CRC; Other above 100,000 records and headers, or 64 MiB.
Result<NodeRef> assertedRecords(const NodeRef& response, const Limits& limits);

}  // namespace brokerscope
