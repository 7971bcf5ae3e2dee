#include "core/workbench/groups/detail/offset_reset.h"

#include "core/schema/api_keys.h"
#include "core/schema/error_codes.h"
#include "core/topology/node_values.h"
#include "core/value/json_text.h"
#include "core/workbench/groups/detail/past_offsets.h"
#include "core/workbench/groups/group_survey.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {

namespace {

constexpr std::int16_t kOffsetDeleteKey = 47;
constexpr std::int64_t kLogEndTimestamp = -1;
constexpr std::int64_t kLogStartTimestamp = -2;

std::string jsonLiteral(std::string_view text) {
    std::string literal;
    appendJsonString(literal, text);
    return literal;
}

// The topics of a request. `fieldsOf` gives a partition's fields after its index; nothing: it is left out.
std::string topicsJson(const std::vector<OffsetChange>& changes, bool withIds,
                       const std::function<std::optional<std::string>(const OffsetChange&)>& fieldsOf) {
    std::map<std::string, std::vector<std::string>> partitions;
    for (const OffsetChange& change : changes) {
        if (const auto fields = fieldsOf(change)) {
            const std::string id = withIds ? R"(,"topicId":)" + jsonLiteral(change.topicId.toString()) : "";
            partitions[jsonLiteral(change.topic) + id].push_back(
                fmt::format(R"({{"partitionIndex":{}{}}})", change.partition, *fields));
        }
    }
    std::string json;
    for (const auto& [topic, entries] : partitions) {
        json += fmt::format(R"({}{{"name":{},"partitions":[{}]}})", json.empty() ? "" : ",", topic,
                            fmt::join(entries, ","));
    }
    return json;
}

std::string resetRefusal(const SurveyedGroup& group) {
    if (group.type == GroupType::Share) {
        return "a share group has no committed offsets; AlterShareGroupOffsets sets its start offsets";
    }
    if (group.members.empty()) {
        return {};
    }
    const MemberStatus& first = group.members.front();
    return fmt::format("the group is active ({}, {} member{}: {} on {}{}), and its members would overwrite the "
                       "offsets. Stop them first; a killed or static member stays until its session times out",
                       group.status.state, group.members.size(), group.members.size() == 1 ? "" : "s", first.clientId,
                       first.host.substr(first.host.starts_with('/') ? 1 : 0), group.members.size() == 1 ? "" : ", …");
}

void markImpossible(OffsetChange& change, std::string reason) {
    change.isImpossible = true;
    change.note = std::move(reason);
    change.to = {};
}

void restoreCommit(OffsetChange& change, const PastOffsets& past) {
    const auto then = past.committed.find({change.topic, change.partition});
    if (then == past.committed.end() && past.isIncomplete) {
        markImpossible(change, "unknown: compaction has removed records of that time from __consumer_offsets");
    } else if (then == past.committed.end()) {
        change.note = "nothing was committed then; auto.offset.reset will apply";
    } else if (then->second.topicId != Uuid() && change.topicId != Uuid() && then->second.topicId != change.topicId) {
        markImpossible(change, "the topic was deleted and created again since then");
    } else {
        change.to = {then->second.offset, then->second.metadata};
    }
}

struct ListedOffsets {
    std::int64_t start = 0;
    std::int64_t end = 0;
    std::int64_t atTime = -1;
};

void chooseResetOffset(OffsetChange& change, const OffsetReset& reset, const ListedOffsets& log,
                       const PastOffsets& past) {
    std::int64_t& to = change.to.offset;
    if (reset.target == ResetTarget::AsOf) {
        restoreCommit(change, past);
    } else if (reset.target == ResetTarget::Time) {
        to = log.atTime < 0 ? log.end : log.atTime;
        change.note = to == log.start && to > 0 ? "the log start: retention has removed earlier records"
                      : log.atTime < 0          ? "the log end: no record is that late"
                                                : "";
    } else if (reset.target == ResetTarget::Shift && change.from.offset < 0) {
        markImpossible(change, "there is no committed offset to shift");
    } else if (reset.target == ResetTarget::Shift) {
        const std::int64_t by = std::clamp(reset.value, log.start - change.from.offset, log.end - change.from.offset);
        to = change.from.offset + by;
        change.note = by == reset.value ? "" : by > reset.value ? "limited to the log start" : "limited to the log end";
    } else {
        to = reset.target == ResetTarget::Earliest ? log.start
             : reset.target == ResetTarget::Latest ? log.end
                                                   : reset.value;
    }
    if (to >= 0 && to < log.start) {
        markImpossible(change, fmt::format("retention or DeleteRecords has removed offset {}: the log starts at {}", to,
                                           log.start));
    } else if (to > log.end) {
        markImpossible(change, fmt::format("offset {} is beyond the log end, {}", to, log.end));
    }
}

}  // namespace

// The group and the cluster as they are now.
struct OffsetResetter::Current {
    struct Leadership {
        Uuid topicId;
        std::int64_t leader = -1;
    };
    ResetPlan plan;  // without changes
    std::map<Partition, OffsetChange::Commit> committed = {};
    std::map<Partition, Leadership> partitions = {};

    OffsetChange changeOf(const Partition& partition) const {
        OffsetChange change{partition.first, partition.second};
        change.from = committed.contains(partition) ? committed.at(partition) : change.from;
        if (const auto found = partitions.find(partition); found == partitions.end()) {
            markImpossible(change, "the partition does not exist, or is not visible to this user");
        } else if (found->second.leader < 0) {
            markImpossible(change, "the partition has no leader");
        } else {
            change.topicId = found->second.topicId;
        }
        return change;
    }

    Result<std::set<Partition>> select(const OffsetReset& reset, const PastOffsets& past) const {
        std::set<Partition> selected;
        const auto keyOf = [](const auto& entry) { return entry.first; };
        const auto out = [&selected] { return std::inserter(selected, selected.end()); };
        for (const auto& [topic, index] : reset.partitions) {
            const auto first = partitions.lower_bound({topic, index});
            const auto last = partitions.upper_bound({topic, index < 0 ? INT32_MAX : index});
            if (first == last) {
                return failure(
                    MessageId::Other,
                    {fmt::format("{} does not exist, or is not visible to this user",
                                 index < 0 ? "topic " + topic : fmt::format("partition {}-{}", topic, index))});
            }
            std::transform(first, last, out(), keyOf);
        }
        if (reset.partitions.empty()) {
            std::ranges::transform(committed, out(), keyOf);
            std::ranges::transform(past.committed, out(), keyOf);
        }
        if (selected.empty()) {
            return failure(MessageId::Other, {!plan.refusal.empty() ? plan.refusal
                                              : plan.isNewGroup     ? "the group does not exist"
                                                                : "the group has no committed offsets; name a topic"});
        }
        return selected;
    }
};

ResetPlan ResetPlan::reversed() const {
    ResetPlan undo{group, clusterId, changes};
    for (OffsetChange& change : undo.changes) {
        std::swap(change.from, change.to);
        change.note.clear();
    }
    return undo;
}

Result<NodeRef> OffsetResetter::ask(std::int16_t apiKey, const std::string& body, bool isWrite) const {
    SendRequest request;
    request.apiKey = apiKey;
    request.body = JsonBody{body};
    request.mayChange = isWrite;
    request.isInternal = !isWrite;
    auto sending = m_cancel.isCancelled() ? QFuture<Result<SendResult>>() : m_workbench.send(std::move(request));
    sending.waitForFinished();
    if (sending.resultCount() == 0) {
        return failure(MessageId::Cancelled, {});
    }
    return sending.result().and_then([](const SendResult& result) -> Result<NodeRef> {
        if (const auto failed = failureOf(*result.exchange)) {
            return tl::unexpected<Error>(failed->error);
        }
        return bodyOf(result.response);
    });
}

Result<OffsetResetter::Current> OffsetResetter::current(const std::string& group) const {
    const auto metadata = ask(api_key::kMetadata, R"({"topics":null})");
    if (!metadata) {
        return tl::unexpected<Error>(metadata.error());
    }
    GroupSurveyOptions survey;
    survey.groups = {group};
    survey.isCancelled = [this] { return m_cancel.isCancelled(); };
    const GroupSurveyResult found = surveyGroups(m_workbench, m_registry, survey);
    if (found.problem || found.groups.empty()) {
        return tl::unexpected<Error>(found.problem.value_or(failure(MessageId::Cancelled, {}).value()));
    }
    const SurveyedGroup& described = found.groups.front();
    Current now{{group,
                 textField(*metadata, "clusterId").value_or(""),
                 {},
                 resetRefusal(described),
                 described.errorCode == error_code::kGroupIdNotFound}};
    if (described.outcome != SurveyOutcome::Told && !now.plan.isNewGroup) {
        return failure(MessageId::Other, {described.problem});
    }
    for (const NodeRef& topic : elementsField(*metadata, "topics")) {
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            now.partitions[{textField(topic, "name").value_or(""), integerField(partition, "partitionIndex", -1)}] = {
                uuidField(topic, "topicId"), integerField(partition, "leaderId", -1)};
        }
    }
    if (now.plan.isNewGroup || described.type == GroupType::Share) {
        return now;
    }
    auto asking = m_workbench.groupOffsets({{group}, {}, {}});
    asking.waitForFinished();
    const auto offsets = asking.resultCount() > 0 ? asking.result() : failure(MessageId::Cancelled, {});
    if (!offsets) {
        return tl::unexpected<Error>(offsets.error());
    }
    for (const GroupOffsets& ofGroup : *offsets) {
        std::int16_t code = ofGroup.errorCode;
        for (const PartitionOffsets& one : ofGroup.partitions) {
            code = code != 0 ? code : one.errorCode;
            now.committed[{one.topic, one.partition}] = {one.committed, one.metadata};
        }
        if (code != 0 || !ofGroup.problem.empty()) {
            return failure(MessageId::Other, {"cannot read the committed offsets: " +
                                              (code != 0 ? m_registry.errorName(code) : ofGroup.problem)});
        }
    }
    return now;
}

Result<std::map<OffsetResetter::Partition, std::int64_t>>
OffsetResetter::listOffsets(const Current& now, const std::vector<OffsetChange>& changes,
                            std::int64_t timestamp) const {
    std::map<std::int64_t, std::vector<OffsetChange>> byLeader;
    for (const OffsetChange& change : changes) {
        if (!change.isImpossible) {
            byLeader[now.partitions.at({change.topic, change.partition}).leader].push_back(change);
        }
    }
    std::vector<NodeRef> topics;
    for (const auto& [leader, led] : byLeader) {
        const auto fields = [timestamp](const OffsetChange&) { return fmt::format(R"(,"timestamp":{})", timestamp); };
        const auto response =
            ask(api_key::kListOffsets,
                fmt::format(R"({{"replicaId":-1,"timeoutMs":30000,"topics":[{}]}})", topicsJson(led, false, fields)));
        if (!response) {
            return tl::unexpected<Error>(response.error());
        }
        std::ranges::copy(elementsField(*response, "topics"), std::back_inserter(topics));
    }
    std::map<Partition, std::int64_t> offsets;
    for (const NodeRef& topic : topics) {
        for (const NodeRef& one : elementsField(topic, "partitions")) {
            const Partition partition(textField(topic, "name").value_or(""), integerField(one, "partitionIndex", -1));
            if (const auto code = static_cast<std::int16_t>(integerField(one, "errorCode", 0)); code != 0) {
                return failure(MessageId::Other, {fmt::format("ListOffsets of {}-{}: {}", partition.first,
                                                              partition.second, m_registry.errorName(code))});
            }
            offsets[partition] = integerField(one, "offset", -1);
        }
    }
    return offsets;
}

Result<ResetPlan> OffsetResetter::plan(const OffsetReset& reset) const {
    const auto now = current(reset.group);
    const auto past = now.and_then([&](const Current& cluster) -> Result<PastOffsets> {
        const auto count =
            std::ranges::count_if(cluster.partitions, [](const auto& one) { return one.first.first == kOffsetsTopic; });
        return reset.target != ResetTarget::AsOf
                   ? PastOffsets()
                   : readPastOffsets(m_workbench, m_registry, reset.group, static_cast<std::int32_t>(count),
                                     reset.value, m_cancel);
    });
    const auto selected = past.and_then([&](const PastOffsets& then) { return now->select(reset, then); });
    if (!selected) {
        return tl::unexpected<Error>(selected.error());
    }
    if (reset.target == ResetTarget::AsOf && past->committed.empty() && !past->isIncomplete) {
        return failure(MessageId::Other, {"the group had no committed offsets at that time"});
    }
    ResetPlan plan = now->plan;
    std::ranges::transform(*selected, std::back_inserter(plan.changes),
                           [&now](const Partition& one) { return now->changeOf(one); });
    const auto starts = listOffsets(*now, plan.changes, kLogStartTimestamp);
    const auto atTime =
        starts && reset.target == ResetTarget::Time ? listOffsets(*now, plan.changes, reset.value) : starts;
    const auto ends = atTime ? listOffsets(*now, plan.changes, kLogEndTimestamp) : atTime;
    if (!ends) {
        return tl::unexpected<Error>(ends.error());
    }
    for (OffsetChange& change : plan.changes) {
        const Partition key(change.topic, change.partition);
        if (starts->contains(key) && atTime->contains(key) && ends->contains(key) && starts->at(key) >= 0 &&
            starts->at(key) <= ends->at(key)) {
            chooseResetOffset(change, reset, {starts->at(key), ends->at(key), atTime->at(key)}, *past);
        } else if (!change.isImpossible) {
            markImpossible(change, "its leader did not report the log's offsets");
        }
    }
    return plan;
}

Result<void> OffsetResetter::write(const ResetPlan& plan, bool deletes) const {
    const std::string topics =
        topicsJson(plan.changes, !deletes, [deletes](const OffsetChange& change) -> std::optional<std::string> {
            if (change.from.offset == change.to.offset || deletes != (change.to.offset < 0)) {
                return std::nullopt;
            }
            return deletes ? ""
                           : fmt::format(R"(,"committedOffset":{},"committedMetadata":{})", change.to.offset,
                                         jsonLiteral(change.to.metadata));
        });
    if (topics.empty()) {
        return {};
    }
    const auto response = ask(deletes ? kOffsetDeleteKey : api_key::kOffsetCommit,
                              fmt::format(R"({{"groupId":{},"topics":[{}]}})", jsonLiteral(plan.group), topics), true);
    if (!response) {
        return tl::unexpected<Error>(response.error());
    }
    std::vector<std::string> rejected;
    const auto check = [&](const NodeRef& node, const std::string& name) {
        if (const auto code = static_cast<std::int16_t>(integerField(node, "errorCode", 0)); code != 0) {
            rejected.push_back(fmt::format("{} ({})", name, m_registry.errorName(code)));
        }
    };
    check(*response, "the deletion of offsets");
    for (const NodeRef& topic : elementsField(*response, "topics")) {
        const auto byId = std::ranges::find(plan.changes, uuidField(topic, "topicId"), &OffsetChange::topicId);
        const std::string name = textField(topic, "name").value_or(byId != plan.changes.end() ? byId->topic : "?");
        for (const NodeRef& one : elementsField(topic, "partitions")) {
            check(one, fmt::format("{}-{}", name, integerField(one, "partitionIndex", -1)));
        }
    }
    if (!rejected.empty()) {
        return failure(MessageId::Other,
                       {fmt::format("the coordinator rejected {}; other partitions of the plan may have been reset",
                                    fmt::join(rejected, ", "))});
    }
    return {};
}

Result<void> OffsetResetter::apply(const ResetPlan& plan) const {
    const auto now = current(plan.group);
    if (!now) {
        return tl::unexpected<Error>(now.error());
    }
    std::string refusal = now->plan.clusterId != plan.clusterId ? "the plan is for another cluster" : now->plan.refusal;
    for (const OffsetChange& change : plan.changes) {
        const OffsetChange present = now->changeOf({change.topic, change.partition});
        if (refusal.empty() &&
            (change.isImpossible || present.from.offset != change.from.offset || present.topicId != change.topicId)) {
            refusal = fmt::format("{}-{}: {}", change.topic, change.partition,
                                  change.isImpossible    ? change.note
                                  : present.isImpossible ? present.note
                                                         : "its offset or topic has changed meanwhile");
        }
    }
    if (!refusal.empty()) {
        return failure(MessageId::Other, {"nothing was reset: " + refusal});
    }
    return write(plan, false).and_then([&] { return write(plan, true); });
}

}  // namespace brokerscope
