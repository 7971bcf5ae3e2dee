#include "app/cli/groups/groups_output.h"

#include "app/cli/groups/lag_output.h"
#include "app/cli/streams/text_columns.h"
#include "core/groups/assignors/migration_check.h"
#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_event_json.h"
#include "core/text/groups/group_labels.h"
#include "core/text/groups/group_situation.h"
#include "core/text/groups/member_json.h"
#include "core/value/json_object.h"
#include "core/value/json_text.h"
#include "core/workbench/workbench.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope {
namespace {

// Nothing or below 0: not told.
std::string numberText(std::optional<std::int64_t> number) {
    return number && *number >= 0 ? std::to_string(*number) : "-";
}

std::optional<std::int64_t> knownNumber(std::int64_t number) {
    return number >= 0 ? std::optional(number) : std::nullopt;
}

std::string orDash(std::string_view text) {
    return text.empty() ? "-" : escapedName(text);
}

// The number of members is known of groups that were described.
std::optional<std::int64_t> memberCount(const SurveyedGroup& group) {
    return group.isThere && group.problem.empty() ? std::optional(static_cast<std::int64_t>(group.members.size()))
                                                  : std::nullopt;
}

std::string stateOf(const MemberStatus& member, GroupType type) {
    if (member.isAway.value_or(false)) {
        return "AWAY";
    }
    return member.stateCode ? std::string(reconciliationName(type, reconciliationOf(type, *member.stateCode)))
                            : std::string();
}

void addProblem(JsonObject& object, std::string& out, const SurveyedGroup& group) {
    if (group.problem.empty()) {
        return;
    }
    object.addKey("error");
    JsonObject error(out);
    error.add("code", group.errorCode != 0 ? std::optional<std::int64_t>(group.errorCode) : std::nullopt);
    error.add("message", shownName(group.problem));
}

const SurveyedLag& lagOfGroup(const OffsetsByGroup& offsets, const SurveyedGroup& group) {
    static const SurveyedLag kUnknown;
    const auto found = offsets.find(group.group);
    return found != offsets.end() ? found->second : kUnknown;
}

void addListed(std::string& out, const SurveyedGroup& group, const OffsetsByGroup* lag) {
    JsonObject object(out);
    object.add("group", shownName(group.group));
    object.add("type", groupTypeName(group.type));
    addTextOrNull(object, "state", group.status.state);
    object.add("protocol", shownName(group.status.protocolType));
    addTextOrNull(object, "assignor", group.status.assignor);
    object.add("members", memberCount(group));
    object.add("coordinator", knownNumber(group.coordinator));
    if (lag != nullptr) {
        const GroupLag& own = lagOfGroup(*lag, group).lag;
        addTotalLagJson(object, own);
        addGroupVerdictJson(object, own.status.get());
    }
    addProblem(object, out, group);
}

void addSubscription(JsonObject& object, std::string& out, const MemberStatus& member) {
    if (member.topics == nullptr) {
        object.addNull("subscription");
    } else {
        object.addKey("subscription");
        JsonArray array(out);
        for (const std::string& topic : *member.topics) {
            array.next();
            appendJsonString(out, shownName(topic));
        }
    }
    const std::string expression = member.regularExpression.value_or(std::string());
    if (!expression.empty()) {
        object.add("regularExpression", shownName(expression));
    }
}

GroupTasks tasksOf(const SurveyedGroup& group) {
    SharedTopology topology = group.status.topology;
    for (const MemberStatus& member : group.members) {
        topology = topologyWith(topology, member.details.get());
    }
    return {group.type, topology};
}

std::optional<MigrationCheck> migrationOf(const DescribedForPrint& described) {
    return described.timeline != nullptr ? checkMigration(*described.timeline, described.settings) : std::nullopt;
}

void addMember(std::string& out, const MemberStatus& member, GroupType type, const GroupTasks& tasks) {
    JsonObject object(out);
    object.add("memberId", shownName(member.memberId));
    addTextOrNull(object, "instanceId", member.instanceId.value_or(std::string()));
    object.add("clientId", shownName(member.clientId));
    object.add("host", shownName(member.host));
    object.add("epoch", knownNumber(member.epoch));
    addTextOrNull(object, "state", stateOf(member, type));
    addSubscription(object, out, member);
    addGroupProtocol(object, type, member.isClassic);
    addAssignment(object, out, "assignment", withStandbyTasks(member.assigned, member.details.get()));
    addActiveTasks(object, out, "assignmentActive", tasks, member.assigned);
    addTaskProgress(object, out, member.details.get());
    addAssignment(object, out, "target", member.target);
    if (member.pendingRevocation != nullptr && !member.pendingRevocation->empty()) {
        addAssignment(object, out, "pending", member.pendingRevocation);
    }
    if (!member.undecoded.empty()) {
        object.add("undecoded", shownName(member.undecoded));
    }
}

bool isHeldBack(const PartitionOffsets& partition) {
    return partition.lastStable >= 0 && partition.lastStable < partition.logEnd;
}

// A partition that a member is assigned, but has not committed, is in both lists. Streams members are assigned tasks.
void addOffsets(std::string& out, const DescribedForPrint& described, bool isUncommitted) {
    const GroupType type = described.group.type;
    JsonArray array(out);
    for (std::size_t at = 0; at < described.offsets->partitions.size(); ++at) {
        const PartitionOffsets& partition = described.offsets->partitions[at];
        const PartitionVerdict* verdict = described.status != nullptr ? &described.status->partitions[at] : nullptr;
        const bool lacksCommit = partition.position() < 0 && partition.errorCode == 0;
        const bool lacksOwner =
            verdict != nullptr && type != GroupType::Share && (verdict->ownerId.empty() || type == GroupType::Streams);
        if (isUncommitted ? !lacksCommit : lacksCommit && lacksOwner) {
            continue;
        }
        array.next();
        JsonObject object(out);
        object.add("topic", shownName(partition.topic));
        object.add("partition", int{partition.partition});
        object.add("committed", knownNumber(partition.committed));
        if (type == GroupType::Share) {
            object.add("startOffset", knownNumber(partition.shareStart));
        }
        object.add("logEnd", knownNumber(partition.logEnd));
        object.add("lag", partition.lag());
        if (isHeldBack(partition)) {
            object.add("lastStable", knownNumber(partition.lastStable));
        }
        if (partition.committed >= 0) {
            object.add("metadata", shownName(partition.metadata));
        } else {
            object.addNull("metadata");
        }
        if (partition.errorCode != 0) {
            object.add("errorCode", int{partition.errorCode});
        }
        if (!partition.endProblem.empty()) {
            object.add("endProblem", shownName(partition.endProblem));
        }
        if (verdict != nullptr) {
            addVerdictJson(object, *verdict);
        }
    }
}

std::string membersText(const SurveyedGroup& group) {
    if (group.members.empty() && !group.problem.empty()) {
        return "members unknown: " + group.problem + '\n';
    }
    if (group.members.empty()) {
        return "no members\n";
    }
    // As Kafka's own tool calls them; members of classic groups have no target.
    const bool isMigrating = std::ranges::count(group.members, true, &MemberStatus::isClassic) > 0;
    const GroupTasks tasks = tasksOf(group);
    TextColumns table({"MEMBER", "INSTANCE", "CLIENT", "HOST", "CURRENT-EPOCH", "SUBSCRIPTION", "CURRENT-ASSIGNMENT",
                       "TARGET-EPOCH", "TARGET-ASSIGNMENT", isMigrating ? "PROTOCOL" : ""});
    for (const MemberStatus& member : group.members) {
        std::string subscription = member.regularExpression.value_or(std::string());
        if (member.topics != nullptr) {
            for (const std::string& topic : *member.topics) {
                subscription += (subscription.empty() ? "" : ",") + topic;
            }
        }
        std::string assigned = member.isAssignmentRaw
                                   ? std::string()
                                   : assignmentLabel(tasks, withStandbyTasks(member.assigned, member.details.get()));
        if (!member.undecoded.empty()) {
            assigned += (assigned.empty() ? "" : "; ") + escapedName(member.undecoded);
        }
        if (member.pendingRevocation != nullptr && !member.pendingRevocation->empty()) {
            assigned += fmt::format(" (revoking {})", assignmentLabel(tasks, member.pendingRevocation));
        }
        if (member.isAway.value_or(false)) {
            assigned += " (temporarily left, assignment retained)";
        }
        table.add({escapedName(member.memberId), orDash(member.instanceId.value_or(std::string())),
                   orDash(member.clientId), orDash(member.host), numberText(member.epoch), orDash(subscription),
                   assigned, member.target == nullptr ? "-" : numberText(group.status.assignmentEpoch),
                   member.target == nullptr ? "-" : assignmentLabel(tasks, member.target),
                   isMigrating ? orDash(memberProtocol(group.type, member.isClassic)) : ""});
    }
    return table.text();
}

std::string offsetsText(const GroupOffsets& offsets, const LagStatus* status, GroupType type, bool hasColours) {
    const bool isShare = type == GroupType::Share;
    const std::string what = isShare ? "start offsets" : "committed offsets";
    if (!offsets.problem.empty()) {
        return what + " unknown: " + offsets.problem + '\n';
    }
    if (offsets.partitions.empty()) {
        return "no " + what + " in the topics that this user may describe\n";
    }
    std::vector<PartitionLag> rows;
    std::vector<std::string> notes;
    std::string heldBack;
    for (const PartitionOffsets& partition : offsets.partitions) {
        if (isHeldBack(partition)) {
            heldBack += fmt::format("{}-{}: read_committed consumers are blocked at the last stable offset {}\n",
                                    escapedName(partition.topic), partition.partition, partition.lastStable);
        }
        rows.push_back({partition.topic,
                        partition.partition,
                        partition.position(),
                        partition.logEnd,
                        partition.lastStable,
                        partition.lag(),
                        {}});
        notes.push_back(partition.endProblem.empty() ? escapedName(partition.metadata)
                                                     : "(no log end offset: " + partition.endProblem + ')');
    }
    return lagTable(rows, status, isShare, notes, hasColours) + heldBack;
}

}  // namespace

std::string groupListText(const GroupSurveyResult& survey, const OffsetsByGroup* lag, bool hasColours) {
    const bool hasAny = std::ranges::any_of(survey.groups, &SurveyedGroup::isThere);
    if (!hasAny) {
        return survey.unanswered.empty() ? "no groups\n" : "";
    }
    std::vector<std::string> head{"GROUP", "TYPE", "STATE", "PROTOCOL-TYPE", "ASSIGNOR", "MEMBERS", "COORDINATOR"};
    if (lag != nullptr) {
        head.insert(head.end(), {"LAG", "VERDICT", "AGE"});
    }
    TextColumns table(std::move(head));
    for (const SurveyedGroup& group : survey.groups) {
        if (!group.isThere) {
            continue;
        }
        std::vector<std::string> cells{escapedName(group.group),      std::string(groupTypeName(group.type)),
                                       orDash(group.status.state),    orDash(group.status.protocolType),
                                       orDash(group.status.assignor), numberText(memberCount(group)),
                                       numberText(group.coordinator)};
        LagState verdict = LagState::Unknown;
        const std::size_t verdictColumn = cells.size() + 1;
        if (lag != nullptr) {
            const GroupLag& own = lagOfGroup(*lag, group).lag;
            verdict = own.status ? own.status->worst : verdict;
            const std::int64_t ageMs = own.status ? own.status->ageMs : -1;
            const std::string atLeast = own.isPartial() ? ">=" : "";
            cells.insert(cells.end(), {atLeast + numberText(own.lag), std::string(lagCondition(verdict)),
                                       (ageMs >= 0 ? atLeast : "") + durationCell(ageMs)});
        }
        table.add(std::move(cells));
        if (hasColours) {
            table.colourLastRow(verdictColumn, severityOfLag(verdict));
        }
    }
    return table.text();
}

std::string groupListJson(const GroupSurveyResult& survey, const OffsetsByGroup* lag) {
    std::string out;
    {
        JsonArray array(out);
        for (const SurveyedGroup& group : survey.groups) {
            if (group.isThere) {
                array.next();
                addListed(out, group, lag);
            }
        }
    }
    return out;
}

std::string groupText(const DescribedForPrint& described) {
    const SurveyedGroup& group = described.group;
    const GroupStatus& status = group.status;
    TextColumns facts({"group", escapedName(group.group)});
    facts.add({"type", std::string(groupTypeName(group.type))});
    facts.add({"state", orDash(status.state)});
    if (status.epoch >= 0) {
        const bool isBehind = status.assignmentEpoch >= 0 && status.assignmentEpoch != status.epoch;
        facts.add({"epoch", fmt::format("{}{}", status.epoch,
                                        isBehind ? fmt::format(" (assigned: {})", status.assignmentEpoch) : "")});
    }
    facts.add({"assignor", orDash(status.assignor) + (status.mode.empty() ? "" : " (" + status.mode + ')')});
    facts.add({"coordinator", group.coordinator >= 0 ? fmt::format("broker {}", group.coordinator) : "-"});
    if (described.offsetsPartition >= 0) {
        facts.add({"records", fmt::format("__consumer_offsets-{}{}", described.offsetsPartition,
                                          described.isPartitionInferred ? " (inferred)" : "")});
    }
    std::string text = facts.text() + '\n' + membersText(group);
    for (const std::string& line :
         described.timeline != nullptr ? groupSituation(*described.timeline, {}) : std::vector<std::string>()) {
        text += escapedName(line) + '\n';
    }
    if (const auto migration = migrationOf(described)) {
        text += escapedName(migration->text()) + '\n';
    }
    return described.offsets != nullptr
               ? text + '\n' + offsetsText(*described.offsets, described.status, group.type, described.hasColours)
               : text;
}

std::string groupJson(const DescribedForPrint& described) {
    const SurveyedGroup& group = described.group;
    std::string out;
    {
        JsonObject object(out);
        object.add("group", shownName(group.group));
        object.add("type", groupTypeName(group.type));
        addTextOrNull(object, "state", group.status.state);
        object.add(group.type == GroupType::Classic ? "generationId" : "epoch", knownNumber(group.status.epoch));
        if (group.type != GroupType::Classic) {
            object.add("assignmentEpoch", knownNumber(group.status.assignmentEpoch));
        }
        addTextOrNull(object, "assignor", group.status.assignor);
        object.add("coordinator", knownNumber(group.coordinator));
        object.add("offsetsPartition", knownNumber(described.offsetsPartition));
        // What was not told is not empty.
        if (group.members.empty() && !group.problem.empty()) {
            object.addNull("members");
        } else {
            object.addKey("members");
            const GroupTasks tasks = tasksOf(group);
            JsonArray members(out);
            for (const MemberStatus& member : group.members) {
                members.next();
                addMember(out, member, group.type, tasks);
            }
        }
        if (described.offsets == nullptr || !described.offsets->problem.empty()) {
            object.addNull("offsets");
        } else {
            object.addKey("offsets");
            addOffsets(out, described, false);
            if (described.status != nullptr) {
                object.addKey("uncommitted");
                addOffsets(out, described, true);
            }
        }
        if (const auto migration = migrationOf(described)) {
            object.addJson("migration", migrationJson(*migration));
        }
        if (described.timeline != nullptr) {
            addNextProbe(object, *described.timeline);
        }
        addProblem(object, out, group);
        if (described.offsets != nullptr && !described.offsets->problem.empty()) {
            object.add("offsetsProblem", described.offsets->problem);
        }
    }
    return out;
}

}  // namespace brokerscope
