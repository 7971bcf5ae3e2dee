#pragma once

#include "core/base/limits.h"
#include "core/value/value_tree.h"
#include "ui/models/base/entity_names.h"

#include <memory>

namespace brokerscope {

// What a request that modifies the cluster will do, as a question: "Write 1 record to customers-0 on broker 1?".
// `brokerId` is negative while the target is not known. `request` is a frame and not null.
QString changeQuestion(const std::shared_ptr<const ValueTree>& request, const QString& api, std::int32_t brokerId,
                       const EntityNames& names, const Limits& limits);

}  // namespace brokerscope
