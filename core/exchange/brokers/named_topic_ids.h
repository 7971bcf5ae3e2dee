#pragma once

#include "core/exchange/brokers/topic_ids.h"
#include <functional>
#include <memory>

namespace brokerscope {

// Bodies that have both a topic's name and its id, where a version sends only one of them. `cluster` may be null.

// The distinct topic names that the version replaces by ids.
std::vector<std::string> namesSentAsIds(const DraftStruct& body, int version);
// `cluster` with `topics` in the place of those with the same names, and without those that have the zero id. The same
// pointer if no id differs.
std::shared_ptr<const ClusterSnapshot> withTopicIds(std::shared_ptr<const ClusterSnapshot> cluster,
                                                    const std::vector<TopicInfo>& topics);
// A warning for each id that the version sends and that the cluster knows to be another topic than the name beside it.
std::vector<Diagnostic> topicIdConflicts(const DraftStruct& body, int version, const ClusterSnapshot* cluster);
// fillTopicIds(), with those warnings before its own.
std::vector<Diagnostic> resolveTopicNames(DraftStruct& body, int version, const ClusterSnapshot* cluster);
// Puts its name beside each id that replaces one. `nameOf` returns an empty text for an id that it does not know.
void addTopicNames(DraftStruct& body, const std::function<std::string(const Uuid&)>& nameOf);
// Removes the ids that fillTopicIds() would give again with this cluster.
void dropDerivedTopicIds(DraftStruct& body, const ClusterSnapshot* cluster);
// Removes every id that stands beside a name, except that of the metadata log, which no Metadata response has. False:
// there was none.
bool dropNamedTopicIds(DraftStruct& body);

}  // namespace brokerscope
