#include "core/workbench/preview/detail/group_effects.h"

#include "core/schema/error_codes.h"
#include "core/topology/coordinator_errors.h"

#include <map>

namespace brokerscope {
namespace {

struct PreviewedGroup {
    std::string id;
    EffectValue state = {};
    std::vector<NodeRef> members = {};
    bool isShare = false;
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
            group.isShare = found->type == GroupType::Share;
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
    bool isKnown = false;

    EffectValue of(const PartitionEntry& entry) const {
        if (const auto found = byPartition.find({entry.topic, entry.partition}); found != byPartition.end()) {
            return found->second;
        }
        return isKnown ? EffectValue() : kUnknownEffectValue;
    }
};

std::map<std::string, PreviewedOffsets> readPreviewedOffsets(PreviewBuilder& out,
                                                             const std::vector<std::string>& groups, bool isShare) {
    const auto committed = out.client().committedOffsets(groups, isShare).wait();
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

// A partition without a new offset loses its old one.
void addOffsetEffects(PreviewBuilder& out, const NodeRef& request, bool isShare) {
    const std::string group = out.cell(request, "groupId");
    const PreviewedOffsets current = readPreviewedOffsets(out, {group}, isShare).at(group);
    for (const PartitionEntry& entry : out.entities(request).partitions) {
        WriteEffect effect{"group " + group, entry.name(), current.of(entry), std::nullopt};
        if (entry.topic == entry.topicId.toString()) {
            out.addProblem(fmt::format("topic ID {} is not in the metadata", entry.topic));
            effect.from = kUnknownEffectValue;
        }
        if (const auto offset = entry.node.findField(isShare ? "startOffset" : "committedOffset")) {
            effect.to = std::to_string(offset->node().integer);
        }
        out.addIfChanged(effect);
        if (const auto old = current.metadata.find(entry.name()); old != current.metadata.end() && effect.to) {
            out.addIfChanged({effect.resource, entry.name() + " metadata", old->second,
                              textField(entry.node, "committedMetadata").value_or("")});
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
    if (!offsets.isKnown) {
        out.add({"group " + group, topic.value_or("offsets"), kUnknownEffectValue, std::nullopt});
    }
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
    const PreviewedOffsets current = readPreviewedOffsets(out, {group}, true).at(group);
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
            if (group.state && !group.isUnreachable && group.isShare == isShare) {
                existing.push_back(group.id);
            }
        }
        offsets.merge(readPreviewedOffsets(out, existing, isShare));
    }
    for (const PreviewedGroup& group : groups) {
        if (!group.state) {
            out.warn(fmt::format("Group {} does not exist.", group.id));
            continue;
        }
        if (!group.members.empty()) {
            out.warn(fmt::format("The broker refuses to delete group {} while it has members.", group.id));
        }
        out.add({"group " + group.id, "state", group.state, std::nullopt});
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
    out.add({"group " + id});
    if (others > 0) {
        out.warn(fmt::format("It has other members ({}): you take {}.", others,
                             group.isShare ? "records from them"
                                           : "partitions from them, which nobody processes until you leave"));
    }
}

}  // namespace brokerscope
