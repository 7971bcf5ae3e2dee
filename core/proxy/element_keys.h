#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/value/draft/value_draft.h"
#include "core/value/node_ref.h"

#include <optional>
#include <string>

namespace brokerscope {

// The keys of an array's elements are what identifies them: a topic, a partition, a group, an API. Any thread.

struct KeyedPathOptions {
    const ClusterSnapshot* cluster = nullptr;        // with it, a topic is found by its name and by its id
    bool setsValue = true;                           // false: the action removes elements
    std::optional<std::int64_t> newBaseOffset = {};  // of the records that it sets
};

// `path` as a set or remove action needs it (element_selector.h): its positions in `body` are replaced by the keys of
// those elements, as a comparison pairs them. A position stays where they are missing, empty or ambiguous. An action
// that replaces a response's records also asks for their base offset, or, if `body` has none, for none or the new one.
std::string keyedPath(const NodeRef& body, std::string_view path, const KeyedPathOptions& options = {});

// Gives each element in `target` the keys of the element at its position in `source`.
void copyElementKeys(DraftStruct& target, const DraftStruct& source);
// Removes the names and ids among the keys of all elements.
void clearElementNames(DraftStruct& structure);

}  // namespace brokerscope
