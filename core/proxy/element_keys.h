#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/value/draft/value_draft.h"

#include <string>
#include <vector>

namespace brokerscope {

// The keys of an array's elements are what identifies them: a topic, a partition, a group, an API. Any thread.

// Tests of a filter that hold for the responses which have certain elements at certain positions.
struct ElementTests {
    std::vector<std::string> tests;
    bool isForAnyName = false;  // an element has no name, so its partition 0 stands for any too

    // Adds those for `element` at `path`. A topic is found by its name and by its id, if `cluster` knows the other.
    void add(const DraftStruct& element, const std::string& path, int version, const ClusterSnapshot* cluster);
};

// Gives each element in `target` the keys of the element at its position in `source`.
void copyElementKeys(DraftStruct& target, const DraftStruct& source);
// Removes the names and ids among the keys of all elements.
void clearElementNames(DraftStruct& structure);

}  // namespace brokerscope
