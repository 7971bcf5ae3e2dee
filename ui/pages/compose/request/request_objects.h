#pragma once

#include "core/value/node_ref.h"
#include "ui/models/base/entity_names.h"

#include <QString>

namespace brokerscope {

// What a request would act on, by the fields that name topics, groups, transactional ids and principals: "topics
// orders, audit and 3 more · group billing". Empty: no field names any. Looks at a bounded number of nodes. `frame` is
// the root of a request's tree; invalid: nothing. A topic id has the name that is `known` for it, or stands for itself.
QString requestObjects(const NodeRef& frame, const EntityNames& known);

}  // namespace brokerscope
