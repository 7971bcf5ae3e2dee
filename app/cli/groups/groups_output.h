#pragma once

#include "core/workbench/groups/group_survey.h"
#include "core/workbench/groups/lag_survey.h"
#include "core/workbench/workbench.h"

#include <string>

namespace brokerscope {

using OffsetsByGroup = std::map<std::string, SurveyedLag>;

// What `groups list` and `groups describe` print. Names that are no UTF-8 or have control characters are escaped in
// texts; in JSON what is not known is null.

// One line a group under a head; none: a sentence. With `lag`, both forms add each group's total, age and verdict.
std::string groupListText(const GroupSurveyResult& survey, const OffsetsByGroup* lag = nullptr,
                          bool hasColours = false);
// An array of {"group","type","state","protocol","assignor","members","coordinator"}, and "error" where a group could
// not be described.
std::string groupListJson(const GroupSurveyResult& survey, const OffsetsByGroup* lag = nullptr);

// `offsets` may be null: they were not asked for. Those of share groups are start offsets, and have `startOffset`
// beside a `committed` that is null.
struct DescribedForPrint {
    const SurveyedGroup& group;
    std::int32_t offsetsPartition = -1;  // of __consumer_offsets; -1: not known
    const GroupOffsets* offsets = nullptr;
    bool isPartitionInferred = false;   // by the hash of its id: no record was found there
    const LagStatus* status = nullptr;  // of `offsets`
    const TimelineSnapshot* timeline = nullptr;
    const GroupSettings* settings = nullptr;
    bool hasColours = false;
};
std::string groupText(const DescribedForPrint& described);
std::string groupJson(const DescribedForPrint& described);

}  // namespace brokerscope
