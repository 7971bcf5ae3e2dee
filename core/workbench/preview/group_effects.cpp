#include "core/workbench/preview/group_effects.h"

#include "core/base/strings/utc_time.h"
#include "core/exchange/brokers/coordinator_errors.h"
#include "core/schema/definitions/error_codes.h"
#include "core/storage/coordinators/transaction_state_replay.h"
#include "core/workbench/preview/topic_effects.h"

#include <algorithm>
#include <map>
#include <set>

namespace brokerscope {
namespace {

struct PreviewedGroup {
    std::string id;
    EffectValue state = {};
    std::vector<NodeRef> members = {};
    GroupType type = GroupType::Unknown;
    bool isUnreachable = false;  // its coordinator, so that another read would only wait again
};

std::vector<PreviewedGroup> readPreviewedGroups(PreviewBuilder& out, const std::vector<std::string>& ids) {
    std::vector<PreviewedGroup> groups;
    for (const auto& found : out.client().groups(ids)) {
        PreviewedGroup& group = groups.emplace_back(PreviewedGroup{ids[groups.size()]});
        if (!found && found.error().code == error_code::kGroupIdNotFound) {
            continue;
        }
        if (out.isReadable(found, "group " + group.id)) {
            group.state = found->state;
            group.members = found->members;
            group.type = found->type;
        } else {
            group.state = kUnknownEffectValue;
            group.isUnreachable = found.error().code == 0 || isCoordinatorTrouble(found.error().code);
        }
    }
    return groups;
}

struct PreviewedOffsets {
    std::map<std::pair<std::string, std::int32_t>, std::string> byPartition;
    std::map<std::string, std::string> metadata;  // of the commits, by PartitionEntry::name()
    std::set<std::string> hiddenTopics;
    bool isKnown = false;

    EffectValue of(const PartitionEntry& entry) const {
        if (const auto found = byPartition.find({entry.topic, entry.partition}); found != byPartition.end()) {
            return found->second;
        }
        return isKnown && !hiddenTopics.contains(entry.topic) ? EffectValue() : kUnknownEffectValue;
    }
};

std::map<std::string, PreviewedOffsets> readPreviewedOffsets(PreviewBuilder& out,
                                                             const std::vector<std::string>& groups, bool isShare) {
    const auto committed = out.committedOffsets(groups, isShare);
    std::map<std::string, PreviewedOffsets> all;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        PreviewedOffsets& offsets = all[groups[i]];
        offsets.isKnown = out.isReadable(committed[i], "group " + groups[i]);
        if (!offsets.isKnown) {
            continue;
        }
        for (const PartitionOffsets& one : committed[i]->partitions) {
            if (one.errorCode != 0) {
                out.addProblem(
                    fmt::format("topic {}: {}", one.topic, out.source().registry().errorName(one.errorCode)));
                offsets.byPartition[{one.topic, one.partition}] = kUnknownEffectValue;
            } else if (one.position() >= 0) {
                offsets.byPartition[{one.topic, one.partition}] = std::to_string(one.position());
                offsets.metadata[fmt::format("{}-{}", one.topic, one.partition)] = one.metadata;
            }
        }
    }
    return all;
}

// Among a group's offsets, a broker silently leaves out the topics that the user may not describe. Metadata needs the
// same permission, and reports the denial.
PreviewedOffsets readOffsetsOfRequest(PreviewBuilder& out, const NodeRef& request, bool isShare) {
    const std::string group = out.cell(request, "groupId");
    PreviewedOffsets offsets = readPreviewedOffsets(out, {group}, isShare).at(group);
    std::vector<std::string> unlisted = out.entities(request).topics;
    std::erase_if(unlisted, [&offsets](const std::string& topic) {
        const auto next = offsets.byPartition.lower_bound({topic, 0});
        return !offsets.isKnown || (next != offsets.byPartition.end() && next->first.first == topic);
    });
    const auto topics = out.topics(unlisted);
    for (std::size_t i = 0; i < unlisted.size(); ++i) {
        if (!isMissingTopic(topics[i]) && !out.isReadable(topics[i], "topic " + unlisted[i])) {
            offsets.hiddenTopics.insert(unlisted[i]);
        }
    }
    return offsets;
}

// Old versions of OffsetCommit let the client decide when the offset expires. Empty: the broker decides.
std::string expiryNote(const NodeRef& request, const NodeRef& partition) {
    if (const std::int64_t retention = integerField(request, "retentionTimeMs", -1); retention != -1) {
        return fmt::format("expires after {} ms", retention);
    }
    const std::int64_t time = integerField(partition, "commitTimestamp", -1);
    return time != -1 ? "its retention starts at " + utcTime(time) : std::string();
}

// A partition without a new offset loses its old one.
void addOffsetEffects(PreviewBuilder& out, const NodeRef& request, bool isShare) {
    const std::string group = out.cell(request, "groupId");
    const PreviewedOffsets current = readOffsetsOfRequest(out, request, isShare);
    const std::string_view offsetField = isShare ? "startOffset" : "committedOffset";
    for (const PartitionEntry& entry : out.entities(request).partitions) {
        WriteEffect effect{"group " + group, entry.name(), current.of(entry), std::nullopt};
        if (entry.topic == entry.topicId.toString()) {
            out.addProblem(fmt::format("topic ID {} is not in the metadata", entry.topic));
            effect.from = kUnknownEffectValue;
        }
        if (const auto offset = entry.node.findField(offsetField)) {
            effect.to =
                out.isPending(entry.node, offsetField) ? kUnknownEffectValue : std::to_string(offset->node().integer);
        }
        effect.note = isShare ? "later records are delivered again" : expiryNote(request, entry.node);
        if (effect.note.empty()) {
            out.addIfChanged(effect);
        } else {
            out.add(effect);
        }
        const std::string metadata = textField(entry.node, "committedMetadata").value_or("");
        if (const auto old = current.metadata.find(entry.name());
            old != current.metadata.end() && effect.to && old->second != metadata) {
            out.add({effect.resource, entry.name() + " metadata", old->second, metadata});
        }
    }
}

// Without a topic, of all.
void addRemovedOffsets(PreviewBuilder& out, const std::string& group, const PreviewedOffsets& offsets,
                       const std::optional<std::string>& topic) {
    for (const auto& [partition, offset] : offsets.byPartition) {
        if (!topic || partition.first == *topic) {
            out.add({"group " + group, fmt::format("{}-{}", partition.first, partition.second), offset, std::nullopt});
        }
    }
    if (!offsets.isKnown || out.followsWriteTo("group " + group) || offsets.hiddenTopics.contains(topic.value_or(""))) {
        out.add({"group " + group, topic.value_or("offsets"), kUnknownEffectValue, std::nullopt});
    }
}

// A join creates the group. It also converts an empty group, and a live classic group to the consumer protocol.
WriteEffect joinEffect(const PreviewedGroup& group, const NodeRef& request) {
    static const std::map<std::string_view, GroupType> kTypes{{"JoinGroupRequest", GroupType::Classic},
                                                              {"ConsumerGroupHeartbeatRequest", GroupType::Consumer},
                                                              {"ShareGroupHeartbeatRequest", GroupType::Share},
                                                              {"StreamsGroupHeartbeatRequest", GroupType::Streams}};
    const GroupType wanted = kTypes.at(request.tree().layouts.back()->spec->name);
    WriteEffect effect{"group " + group.id, "type", std::nullopt, std::string(groupTypeName(wanted))};
    if (!group.state) {
        return effect;
    }
    const bool isUpgrade = group.type == GroupType::Classic && wanted == GroupType::Consumer;
    const bool isShare = group.type == GroupType::Share || wanted == GroupType::Share;
    if (group.type == wanted || group.type == GroupType::Unknown || isShare || !(group.members.empty() || isUpgrade)) {
        return {effect.resource};
    }
    effect.from = groupTypeName(group.type);
    return effect;
}

void addStreamsTopics(PreviewBuilder& out, const NodeRef& request) {
    std::vector<std::string> names;
    for (const NodeRef& subtopology :
         elementsField(request.findField("topology").value_or(NodeRef()), "subtopologies")) {
        for (const char* field : {"stateChangelogTopics", "repartitionSourceTopics"}) {
            for (const NodeRef& topic : elementsField(subtopology, field)) {
                names.push_back(out.cell(topic, "name"));
            }
        }
    }
    addCreatedIfMissing(out, names, "internal topic of the topology");
}

}  // namespace

void previewOffsets(PreviewBuilder& out, const NodeRef& request) {
    addOffsetEffects(out, request, false);
}

void previewTransactionalOffsets(PreviewBuilder& out, const NodeRef& request) {
    out.warn("The offsets change when the transaction commits.");
    addOffsetEffects(out, request, false);
}

void previewShareOffsets(PreviewBuilder& out, const NodeRef& request) {
    addOffsetEffects(out, request, true);
}

void previewDeleteShareOffsets(PreviewBuilder& out, const NodeRef& request) {
    const std::string group = out.cell(request, "groupId");
    const PreviewedOffsets current = readOffsetsOfRequest(out, request, true);
    for (const std::string& topic : out.entities(request).topics) {
        addRemovedOffsets(out, group, current, topic);
    }
}

void previewDeleteGroups(PreviewBuilder& out, const NodeRef& request) {
    std::vector<std::string> ids;
    std::ranges::transform(elementsField(request, "groupsNames"), std::back_inserter(ids), &NodeRef::text);
    const std::vector<PreviewedGroup> groups = readPreviewedGroups(out, ids);
    std::map<std::string, PreviewedOffsets> offsets;
    for (const bool isShare : {false, true}) {
        std::vector<std::string> existing;
        for (const PreviewedGroup& group : groups) {
            if (group.state && !group.isUnreachable && (group.type == GroupType::Share) == isShare) {
                existing.push_back(group.id);
            }
        }
        offsets.merge(readPreviewedOffsets(out, existing, isShare));
    }
    for (const PreviewedGroup& group : groups) {
        if (!group.state && out.isRejected(fmt::format("Group {} does not exist.", group.id))) {
            continue;
        }
        if (!group.members.empty()) {
            out.warn(fmt::format("The broker refuses to delete group {} while it has members.", group.id));
        }
        out.add({"group " + group.id, "state", group.state.value_or(kUnknownEffectValue), std::nullopt});
        addRemovedOffsets(out, group.id, offsets[group.id], std::nullopt);
    }
}

void previewJoin(PreviewBuilder& out, const NodeRef& request) {
    const std::string id = out.cell(request, "groupId");
    if (integerField(request, "memberEpoch", 0) != 0) {
        out.add({"group " + id});
        return;
    }
    const PreviewedGroup group = readPreviewedGroups(out, {id}).front();
    const auto others = std::ranges::count_if(group.members, [&request](const NodeRef& member) {
        return textField(member, "memberId") != textField(request, "memberId");
    });
    out.add(joinEffect(group, request));
    addStreamsTopics(out, request);
    if (others > 0) {
        out.warn(fmt::format("It has other members ({}): you take {}.", others,
                             group.type == GroupType::Share
                                 ? "records from them"
                                 : "partitions from them, which nobody processes until you leave"));
    }
}

void previewLeave(PreviewBuilder& out, const NodeRef& request) {
    const PreviewedGroup group = readPreviewedGroups(out, {out.cell(request, "groupId")}).front();
    const bool hasList = request.findField("members").has_value();
    for (const NodeRef& leaving : hasList ? elementsField(request, "members") : std::vector{request}) {
        const auto instance = textField(leaving, "groupInstanceId");
        const std::string name = instance.value_or(out.cell(leaving, "memberId"));
        const auto found = std::ranges::find_if(group.members, [&](const NodeRef& member) {
            return instance ? textField(member, "groupInstanceId") == name || textField(member, "instanceId") == name
                            : textField(member, "memberId") == name;
        });
        WriteEffect effect{"group " + group.id, "member " + name, kUnknownEffectValue, std::nullopt};
        if (found != group.members.end()) {
            effect.from = fmt::format("{} at {}", out.cell(*found, "clientId"), out.cell(*found, "clientHost"));
        } else if (group.state != kUnknownEffectValue && !out.followsWrite()) {
            out.warn(fmt::format("Group {} has no member {}.", group.id, name));
        }
        out.add(std::move(effect));
    }
}

void previewInitProducerId(PreviewBuilder& out, const NodeRef& request) {
    const auto id = textField(request, "transactionalId");
    if (!id) {
        out.add({"cluster", "producer ID", std::nullopt, "new"});
        return;
    }
    WriteEffect effect{"transactional ID " + *id, "state", kUnknownEffectValue, "Empty"};
    const auto found = out.client().transactions({*id}).waitForOne();
    const bool isNew = !found && found.error().code == error_code::kTransactionalIdNotFound;
    if (isNew && !out.followsWrite()) {
        effect.from.reset();
        out.add(std::move(effect));
        return;
    }
    if (found) {
        effect.from = out.cell(*found, "transactionState");
        effect.note = fmt::format("fences producer {}, epoch {}", out.cell(*found, "producerId"),
                                  out.cell(*found, "producerEpoch"));
    } else if (!isNew) {
        out.isReadable(found, effect.resource);
    }
    out.warnIrreversible(
        effect.from == "Ongoing"
            ? "The open transaction is aborted and its producer is fenced, even if the response is "
              "CONCURRENT_TRANSACTIONS."
            : "A producer that uses this transactional ID is fenced, and its open transaction is aborted.");
    out.add(std::move(effect));
}

}  // namespace brokerscope
