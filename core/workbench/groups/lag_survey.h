#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/groups/offsets/group_offsets.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/workbench/groups/group_survey.h"
#include "core/workbench/groups/lag_poller.h"

namespace brokerscope {

struct SurveyedLag {
    GroupOffsets offsets = {};
    GroupLag lag = {};                                   // of `offsets`; without a status if those could not be read
    SharedTimeline timeline = {};                        // of the survey alone; may be null
    std::shared_ptr<const GroupSettings> settings = {};  // of the cluster; may be null
};

struct LagSurvey {
    std::map<std::string, SurveyedLag> groups;
    std::vector<std::string> notices;  // messages about what is missing, and about the clock
};

// The offsets of the groups that a survey with events has found, and an investigation's verdicts on them. The past
// hour's commits are read only where a verdict or a rate needs them, and within a ByteBudget. Blocks the workbench's
// thread. Errors: those of ClusterClient::lag().
Result<LagSurvey> surveyLag(Workbench& workbench, const SchemaRegistry& registry, const GroupSurveyResult& survey,
                            const LagSurveyOptions& options);

}  // namespace brokerscope
