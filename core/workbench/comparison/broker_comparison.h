#pragma once

#include "core/base/cancel_token.h"
#include "core/exchange/brokers/cluster_snapshot.h"
#include "core/investigation/topic_files/topic_state_fold.h"
#include "core/workbench/comparison/state_comparison.h"
#include "core/workbench/topics/topic_source.h"

#include <chrono>
#include <functional>

namespace brokerscope {

// What a commit or a heartbeat sets off is over by then.
inline constexpr std::chrono::milliseconds kBetweenLooks{1000};

// Who is asked, and about what. Borrows workbench and registry.
struct BrokerAsking {
    Workbench& workbench;
    const SchemaRegistry& registry;
    std::shared_ptr<const ClusterSnapshot> snapshot;  // null: which brokers there are is not known
    Limits limits;
    GroupSurveyOptions survey;  // its choice and its cancelling hold for all topics
    std::function<bool(const StateObjectId&)> isWanted = [](const StateObjectId&) { return true; };
};

// The states of an internal topic's partitions against what brokers say now (groups: compareGroup; other topics:
// stateQuestions). Errors: why nothing could be asked. Blocks; any thread but the network's.
Result<StateComparison> compareWithBrokers(const BrokerAsking& asking, const InternalTopicFacts& topic,
                                           const TopicStateFold::States& states);

// Leaves the differences that an earlier look had too: what changed between the two is none.
void keepLasting(StateComparison& comparison, const StateComparison& earlier);

struct TopicComparison {
    StateComparison found;      // what could not be read is among the unanswered
    std::uint64_t records = 0;  // loaded, as the brokers' own log lines count them
    std::uint64_t bytes = 0;
};

// Reads all of a source as records of the internal topic `decodedAs` and compares; where something differs, once more.
// `tell` gets the percent that are read. Errors: why nothing could be read or asked; Cancelled. Blocks.
Result<TopicComparison> compareTopic(const BrokerAsking& asking, const std::string& decodedAs,
                                     const std::function<std::unique_ptr<TopicSource>()>& open,
                                     const std::function<void(int)>& tell);

}  // namespace brokerscope
