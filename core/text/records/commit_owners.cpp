#include "core/text/records/commit_owners.h"

#include "core/exchange/summary/info_template.h"

namespace brokerscope {
namespace {

constexpr std::size_t kOwnerEntryBytes = 150;

template <class Fact>
const Fact* factOfType(const GroupFact& fact) {
    const auto* shared = std::get_if<std::shared_ptr<const Fact>>(&fact);
    return shared != nullptr ? shared->get() : nullptr;
}

}  // namespace

bool CommitOwners::follows(std::int16_t recordType) {
    const auto type = static_cast<GroupRecordType>(recordType);
    return type == GroupRecordType::GroupMetadata || type == GroupRecordType::ConsumerCurrent ||
           type == GroupRecordType::StreamsCurrent || type == GroupRecordType::StreamsTopology;
}

void CommitOwners::take(const GroupRecord& record, const GroupFact& fact, const MemberData& data,
                        const SeenMembers& seen, const TopicNameOf& nameOf) {
    const auto type = static_cast<GroupRecordType>(record.key.type);
    if (type == GroupRecordType::GroupMetadata) {
        Group& group = groupOf(record.key.group) = {};
        const auto* classic = factOfType<ClassicGroupFact>(fact);
        for (std::size_t at = 0; classic != nullptr && at < classic->members.size(); ++at) {
            const ClassicMemberFact& member = *classic->members[at];
            assign(group, {member.memberId, boundedInfo(infoMemberName(member.memberId, member.clientId))},
                   data.assignment(classic->protocolType, classic->protocol.value_or(""), member.assignment).assigned,
                   nameOf);
        }
    } else if (type == GroupRecordType::ConsumerCurrent || type == GroupRecordType::StreamsCurrent) {
        Group& group = groupOf(record.key.group);
        const std::string id(record.key.member);
        for (auto& [topic, partitions] : group.owners) {
            std::erase_if(partitions, [&id](const auto& entry) { return entry.second.memberId == id; });
        }
        if (const auto* current = factOfType<MemberCurrentFact>(fact)) {
            const auto client = seen.clientIds.find(id);
            const Owner owner{id,
                              boundedInfo(infoMemberName(id, client != seen.clientIds.end() ? client->second : ""))};
            assign(group, owner, current->assigned, nameOf);
            assign(group, owner, current->pendingRevocation, nameOf);
        }
    } else if (type == GroupRecordType::StreamsTopology) {
        auto& subtopologies = groupOf(record.key.group).subtopologies = {};
        const auto* topology = factOfType<TopologyFact>(fact);
        std::span<const Subtopology> parts;
        if (topology != nullptr) {
            parts = topology->subtopologies;
        }
        for (const Subtopology& one : parts) {
            for (const std::string& topic : one.sourceTopics) {
                subtopologies[topic] = one.id;
            }
            for (const TopologyTopic& topic : one.repartitionSourceTopics) {
                subtopologies[topic.name] = one.id;
            }
        }
        m_footprint += record.value.size();
    }
}

CommitOwners::Group& CommitOwners::groupOf(std::string_view name) {
    const auto [entry, isNew] = m_groups.try_emplace(std::string(name));
    m_footprint += isNew ? kOwnerEntryBytes + name.size() : 0;
    return entry->second;
}

void CommitOwners::assign(Group& group, const Owner& owner, const SharedAssignment& assignment,
                          const TopicNameOf& nameOf) {
    if (assignment == nullptr) {
        return;
    }
    for (const AssignedTopic& topic : *assignment) {
        if (topic.role != TaskRole::Active) {
            continue;
        }
        std::string key = topic.name;
        if (key.empty()) {
            key = (nameOf ? nameOf(topic.id) : std::nullopt).value_or(std::string(asText(topic.id.bytes)));
        }
        auto& partitions = group.owners[key];
        for (const std::int32_t partition : topic.partitions) {
            if (partitions.insert_or_assign(partition, owner).second) {
                m_footprint += kOwnerEntryBytes + key.size() + owner.memberId.size();
            }
        }
    }
}

const std::string* CommitOwners::ownerOf(const GroupRecord& commit) const {
    const auto group = m_groups.find(commit.key.group);
    if (group == m_groups.end()) {
        return nullptr;
    }
    const auto& [owners, subtopologies] = group->second;
    const auto reader = subtopologies.find(commit.key.topic);
    auto topic = owners.find(reader != subtopologies.end() ? std::string_view(reader->second) : commit.key.topic);
    if (topic == owners.end()) {
        topic = owners.find(asText(commit.commit.topicId.bytes));
    }
    if (topic == owners.end()) {
        return nullptr;
    }
    const auto owner = topic->second.find(commit.key.partition);
    return owner != topic->second.end() ? &owner->second.name : nullptr;
}

}  // namespace brokerscope
