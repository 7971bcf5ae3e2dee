#pragma once

#include "core/value/filter/filter_path.h"

namespace brokerscope {

struct TopicRowContext;

// Whether a record of the topic can have the path, which begins with key or value. That is known for an internal topic,
// and where the user has selected a schema that is cached. Never blocks. Errors: UnknownField, with the nearest path.
Result<void> checkRecordPath(const TopicRowContext& context, const FilterPath& path);

}  // namespace brokerscope
