#include "core/text/groups/member_json.h"

#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_event_json.h"
#include "core/text/groups/group_event_text.h"
#include "core/value/json_text.h"

namespace brokerscope {

std::string_view memberProtocol(GroupType type, std::optional<bool> isClassic) {
    if (isClassic == true) {
        return groupTypeName(GroupType::Classic);
    }
    if (type == GroupType::Classic && isClassic == false) {
        return groupTypeName(GroupType::Consumer);  // it left before the group was converted back
    }
    const bool isKnown = type != GroupType::Unknown && (type != GroupType::Consumer || isClassic.has_value());
    return isKnown ? groupTypeName(type) : std::string_view();
}

void addGroupProtocol(JsonObject& object, GroupType type, std::optional<bool> isClassic) {
    addTextOrNull(object, "groupProtocol", memberProtocol(type, isClassic));
}

void addActiveTasks(JsonObject& object, std::string& out, std::string_view key, const GroupTasks& tasks,
                    const SharedAssignment& assignment) {
    if (auto active = assignment != nullptr ? tasks.ofAssignment(*assignment) : std::nullopt) {
        std::erase_if(*active, [](const AssignedTopic& topic) { return topic.role != TaskRole::Active; });
        addAssignment(object, out, key, std::make_shared<const Assignment>(std::move(*active)));
    }
}

void addTaskProgress(JsonObject& object, std::string& out, const MemberDetails* details) {
    if (details == nullptr || details->progress.empty()) {
        return;
    }
    object.addKey("taskOffsets");
    JsonArray array(out);
    for (const auto& [task, progress] : details->progress) {
        array.next();
        JsonObject one(out);
        one.add("task", shownName(task.toString()));
        one.add("offset", progress.offset >= 0 ? std::optional(progress.offset) : std::nullopt);
        one.add("endOffset", progress.endOffset >= 0 ? std::optional(progress.endOffset) : std::nullopt);
    }
}

void addNextProbe(JsonObject& object, const TimelineSnapshot& timeline) {
    if (const std::int64_t dueMs = nextProbeMs(timeline); dueMs >= 0) {
        object.add("nextProbe", eventTime(dueMs));
    }
}

std::string migrationJson(const MigrationCheck& check) {
    std::string out;
    {
        JsonObject object(out);
        if (const std::optional<bool> isPossible = check.isPossible()) {
            object.add("possible", *isPossible);
        } else {
            object.addNull("possible");
        }
        if (!check.loss.empty()) {
            object.add("loss", shownName(check.loss));
        }
        for (const auto& [key, messages] :
             {std::pair("obstacles", &check.obstacles), std::pair("unknown", &check.unknowns)}) {
            object.addKey(key);
            JsonArray array(out);
            for (const std::string& message : *messages) {
                array.next();
                appendJsonString(out, shownName(message));
            }
        }
    }
    return out;
}

}  // namespace brokerscope
