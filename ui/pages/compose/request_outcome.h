#pragma once

#include "core/value/value_tree.h"
#include "ui/models/base/entity_names.h"

#include <memory>

namespace brokerscope {

// What a request that modifies the cluster will do, as a question: "Write 1 record to customers-0 on broker 1?".
// `brokerId` is negative while the target is not known. `request` is a frame and not null.
QString changeQuestion(const std::shared_ptr<const ValueTree>& request, const QString& api, std::int32_t brokerId,
                       const EntityNames& names, const Limits& limits);

// The gist of a response in a few words: "customers-0 @ 25", "Created orders", "Brokers: 3, Topics: 6". Elements with
// an error code are left out. Empty: there is nothing to report, or a tree is null.
QString responseSummary(const std::shared_ptr<const ValueTree>& request,
                        const std::shared_ptr<const ValueTree>& response, const EntityNames& names);

}  // namespace brokerscope
