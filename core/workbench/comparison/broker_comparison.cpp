#include "core/workbench/comparison/broker_comparison.h"

#include "core/storage/consumer_offsets/group_topic_state.h"
#include "core/storage/history/make_topic_state.h"
#include "core/workbench/comparison/state_reads.h"
#include "core/workbench/files/piece_pace.h"
#include "core/workbench/workbench.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <thread>
#include <utility>

namespace brokerscope {
namespace {

using SurveyedByName = std::map<std::string, SurveyedGroup>;
using SurveyedRange = std::ranges::subrange<SurveyedByName::const_iterator>;

// Their committed offsets are held together, several times over.
constexpr std::ptrdiff_t kGroupsPerComparison = 1000;

bool isGivenUp(const BrokerAsking& asking) {
    return asking.survey.isCancelled && asking.survey.isCancelled();
}

// What no broker lists is not there. Takes the groups out of the survey.
SurveyedByName groupsOfBothSides(const BrokerAsking& asking, GroupSurveyResult& survey,
                                 const TopicStateFold::States& states) {
    SurveyedByName told;
    for (SurveyedGroup& group : std::exchange(survey.groups, {})) {
        std::string name = group.group;
        told[std::move(name)] = std::move(group);
    }
    for (const auto& [partition, folded] : states) {
        for (const StateObjectId& object : folded->objects()) {
            if (asking.isWanted(object)) {
                SurveyedGroup& group = told[object.id];
                group.group = object.id;
                if (!group.isThere && group.problem.empty() && !survey.unanswered.empty()) {
                    group.problem = "not every broker listed its groups";
                }
            }
        }
    }
    return told;
}

// Share groups commit no offsets.
Result<std::map<std::string, GroupOffsets>> committedByGroup(const BrokerAsking& asking,
                                                             const SurveyedRange& surveyed) {
    GroupOffsetsOptions asked;
    for (const auto& [name, group] : surveyed) {
        if (group.isThere && group.type != GroupType::Share) {
            asked.groups.push_back(name);
        }
    }
    std::map<std::string, GroupOffsets> offsets;
    if (asked.groups.empty()) {
        return offsets;
    }
    return awaitResult(ClusterClient(asking.workbench).lag(std::move(asked)), asking.survey.isCancelled)
        .transform([&offsets](const auto& answered) {
            for (const GroupOffsets& each : answered) {
                offsets[each.group] = each;
            }
            return std::move(offsets);
        });
}

Result<StateComparison> compareAllGroups(const BrokerAsking& asking, const TopicStateFold::States& states) {
    GroupSurveyOptions options = asking.survey;
    options.storesEvents = false;
    GroupSurveyResult survey = surveyGroups(asking.workbench, asking.registry, std::move(options), asking.limits);
    if (survey.problem) {
        return std::unexpected(*survey.problem);
    }
    const SurveyedByName told = groupsOfBothSides(asking, survey, states);
    StateComparison found;
    found.unanswered = survey.unanswered;
    const TopicRecordReader reader(asking.registry, asking.survey.choice);
    const GroupStateReplay nothing(reader, -1);
    for (auto first = told.begin(); first != told.end();) {
        const SurveyedRange some(first, std::ranges::next(first, kGroupsPerComparison, told.end()));
        first = some.end();
        const auto offsets = committedByGroup(asking, some);
        if (!offsets) {
            return std::unexpected(offsets.error());
        }
        for (const auto& [name, group] : some) {
            const GroupStateReplay* replay = &nothing;
            for (const auto& [partition, folded] : states) {
                const GroupStateReplay& candidate = dynamic_cast<const GroupTopicState&>(*folded).replay();
                replay = candidate.find(name) != nullptr ? &candidate : replay;
            }
            const auto committed = offsets->find(name);
            compareGroup(*replay, replay->find(name), group, committed == offsets->end() ? nullptr : &committed->second,
                         found);
        }
    }
    return found;
}

TopicReadingStatus foldSource(const BrokerAsking& asking, TopicSource& source, TopicStateFold& fold,
                              const std::function<void(int)>& tell) {
    TopicReadingStatus status;
    const auto report = [&] {
        status = {};
        source.tell(status);
        tell(status.percent());
    };
    PiecePace pace(1);
    const auto goOn = [&] {
        if (pace.isDue()) {
            report();
        }
        return !isGivenUp(asking);
    };
    const auto take = [&](const TopicChunk& chunk) {
        return forEachEntry(chunk, [&fold](const TopicEntry& entry) { return fold.take(entry); }) && goOn();
    };
    source.read({take, goOn});
    report();
    fold.finish();
    return status;
}

Result<TopicComparison> lookAtTopic(const BrokerAsking& asking, const std::string& decodedAs, TopicSource& source,
                                    const std::function<void(int)>& tell) {
    const TopicRecordReader reader(asking.registry, asking.survey.choice);
    const InternalTopicFacts* topic = reader.topic(decodedAs);
    if (topic == nullptr || makeTopicState(reader, *topic, 0, asking.limits) == nullptr) {
        source.cancel();
        return failure(MessageId::Other, {"state cannot be reconstructed for this topic"});
    }
    TopicStateFold fold(
        [&](std::int32_t partition) { return makeTopicState(reader, *topic, partition, asking.limits); }, {},
        asking.limits);
    const TopicReadingStatus status = foldSource(asking, source, fold, tell);
    if (status.problem || isGivenUp(asking)) {
        return status.problem ? std::unexpected(*status.problem) : failure(MessageId::Cancelled);
    }
    return compareWithBrokers(asking, *topic, fold.states()).transform([&](StateComparison found) {
        TopicComparison made{std::move(found)};
        for (const auto& [partition, state] : fold.states()) {
            made.records += state->counts().records;
            made.bytes += state->counts().bytes;
        }
        for (const TopicPartitionStatus& partition : status.partitions) {
            if (partition.problem) {
                made.found.unanswered.push_back(partition.problem->error.text());
            }
        }
        for (const RecordFault& fault : fold.faults().first()) {
            made.found.unanswered.push_back(faultLine(decodedAs, fault));
        }
        return made;
    });
}

}  // namespace

Result<StateComparison> compareWithBrokers(const BrokerAsking& asking, const InternalTopicFacts& topic,
                                           const TopicStateFold::States& states) {
    if (topic.topic == kOffsetsTopic) {
        return compareAllGroups(asking, states);
    }
    ToldState told;
    if (asking.snapshot == nullptr) {
        told.unanswered("the broker list is unknown");
    } else {
        const ClusterClient client(asking.workbench, {asking.survey.isCancelled, kBriefRetryPeriod});
        readStateQuestions(client, asking.registry, stateQuestions(topic.word, states, *asking.snapshot), told);
        if (isGivenUp(asking)) {
            return failure(MessageId::Cancelled);
        }
        if (asking.snapshot->fromController) {
            told.unanswered("controllers report only part of the state: connect to a broker to compare all of it");
        }
    }
    StateComparison found;
    told.compare(states, asking.isWanted, found);
    return found;
}

void keepLasting(StateComparison& comparison, const StateComparison& earlier) {
    std::multimap<std::pair<std::string_view, std::string_view>, const StateDifference*> byFact;
    for (const StateDifference& each : earlier.differences) {
        byFact.insert({{each.object.id, each.fact}, &each});
    }
    std::erase_if(comparison.differences, [&byFact](const StateDifference& each) {
        const auto [first, last] = byFact.equal_range({each.object.id, each.fact});
        return std::none_of(first, last, [&each](const auto& before) { return *before.second == each; });
    });
}

Result<TopicComparison> compareTopic(const BrokerAsking& asking, const std::string& decodedAs,
                                     const std::function<std::unique_ptr<TopicSource>()>& open,
                                     const std::function<void(int)>& tell) {
    auto first = lookAtTopic(asking, decodedAs, *open(), tell);
    if (!first || first->found.differences.empty()) {
        return first;
    }
    std::this_thread::sleep_for(kBetweenLooks);
    auto second = lookAtTopic(asking, decodedAs, *open(), tell);
    if (second) {
        keepLasting(second->found, first->found);
    }
    return second;
}

}  // namespace brokerscope
