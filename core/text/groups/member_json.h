#pragma once

#include "core/groups/assignors/migration_check.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/value/json_object.h"

namespace brokerscope {

// The keys that `groups describe` and the report of a watch share.

// "classic", "consumer", "share" or "streams"; empty where it is not known.
std::string_view memberProtocol(GroupType type, std::optional<bool> isClassic);
// That as "groupProtocol", or null.
void addGroupProtocol(JsonObject& object, GroupType type, std::optional<bool> isClassic);
// {"0":[1,2]} by subtopology, under `key`. Nothing is added unless the tasks of `assignment` are known.
void addActiveTasks(JsonObject& object, std::string& out, std::string_view key, const GroupTasks& tasks,
                    const SharedAssignment& assignment);

// "taskOffsets": [{"task","offset","endOffset"}], if it has reported any. `details` may be null.
void addTaskProgress(JsonObject& object, std::string& out, const MemberDetails* details);
// "nextProbe", a time, if one is scheduled.
void addNextProbe(JsonObject& object, const TimelineSnapshot& timeline);
// {"possible","obstacles","unknown"}, and "loss" if there is one.
std::string migrationJson(const MigrationCheck& check);

}  // namespace brokerscope
