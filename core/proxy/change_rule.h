#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/schema/schema_registry.h"
#include "core/value/draft/value_draft.h"
#include "core/value/value_tree.h"

#include <memory>
#include <string>

namespace brokerscope {

inline constexpr std::size_t kMaxChangeRuleBytes = 30'000;  // a line edit holds 32,767 characters

// The fault rule that changes the next response of an API as `original` was changed into `edited`. Its actions name the
// changed elements as keyedPath() does, so it waits for a response that has them all. Both are frames of one version.
// `body` is the draft that gave `edited`; null: its bytes were edited. The actions are tried on `original`, and must
// give exactly the edited bytes. Empty: the frames are equal. Errors: Other, with the reason why no rule can express
// the changes. Any thread.
Result<std::string> ruleForChanges(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& original,
                                   const std::shared_ptr<const ValueTree>& edited, const ValueDraft* body = nullptr,
                                   const ClusterSnapshot* cluster = nullptr);

}  // namespace brokerscope
