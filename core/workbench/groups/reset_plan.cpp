#include "core/workbench/groups/reset_plan.h"

#include "core/base/strings/counted.h"
#include "core/value/json_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <map>

namespace brokerscope {
namespace {

std::string partitionNames(const std::vector<OffsetChange>& changes) {
    constexpr std::size_t kMaxNames = 10;
    std::vector<std::string> names;
    for (const OffsetChange& change : changes) {
        if (names.size() == kMaxNames) {
            return fmt::format("{} and {} more", fmt::join(names, ", "), changes.size() - kMaxNames);
        }
        names.push_back(fmt::format("{}-{}", change.topic, change.partition));
    }
    return fmt::format("{}", fmt::join(names, ", "));
}

}  // namespace

ResetPlan ResetPlan::reversed() const {
    ResetPlan undo{group, clusterId, changes};
    for (OffsetChange& change : undo.changes) {
        std::swap(change.from, change.to);
        change.note.clear();
    }
    return undo;
}

std::string ResetOutcome::summary() const {
    const std::size_t total = applied.size() + unknown.size() + notApplied.size();
    if (!mayHaveChanged()) {
        return "nothing was reset";
    }
    if (applied.size() == total) {
        return "reset " + counted(total, "partition");
    }
    if (unknown.size() == total) {
        return "the reset may have been applied";
    }
    std::string text = fmt::format("reset {} of {} partitions", applied.size(), total);
    if (!unknown.empty()) {
        text += fmt::format("; {} may have been reset", partitionNames(unknown));
    }
    if (!notApplied.empty()) {
        text += fmt::format("; {} not reset", partitionNames(notApplied));
    }
    return text;
}

std::string resetTopicsJson(const std::vector<OffsetChange>& changes, bool withIds,
                            const std::function<std::string(const OffsetChange&)>& fieldsOf) {
    std::map<std::string, std::vector<std::string>> partitions;
    for (const OffsetChange& change : changes) {
        std::string topic;
        appendJsonString(topic, change.topic);
        if (withIds) {
            topic += fmt::format(R"(,"topicId":"{}")", change.topicId.toString());
        }
        partitions[topic].push_back(fmt::format(R"({{"partitionIndex":{}{}}})", change.partition, fieldsOf(change)));
    }
    std::vector<std::string> topics;
    for (const auto& [topic, entries] : partitions) {
        topics.push_back(fmt::format(R"({{"name":{},"partitions":[{}]}})", topic, fmt::join(entries, ",")));
    }
    return fmt::format("{}", fmt::join(topics, ","));
}

}  // namespace brokerscope
