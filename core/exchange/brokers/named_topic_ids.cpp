#include "core/exchange/brokers/named_topic_ids.h"

#include "core/schema/overlays/struct_rules.h"
#include "core/value/draft/draft_elements.h"

#include <algorithm>
#include <set>
#include <span>

namespace brokerscope {

namespace {

// Calls visit(structure, nameField, idField) for each structure whose name later versions replace by an id.
template <typename Struct, typename Visit>
void forEachTopicStruct(Struct& structure, const Visit& visit) {
    for (const DraftValue& value : structure.fields) {
        const DraftArray* array = arrayIn(value);
        for (const DraftValue& element : array != nullptr ? std::span(array->elements) : std::span(&value, 1)) {
            if (Struct* inner = structIn(element)) {
                forEachTopicStruct(*inner, visit);
            }
        }
    }
    const FieldSpec* nameField = fieldOfEntity(*structure.spec, "topicName");
    const FieldSpec* idField = fieldOfEntity(*structure.spec, "topicId");
    if (nameField != nullptr && idField != nullptr && nameField->versions.max < idField->versions.min) {
        visit(structure, *nameField, *idField);
    }
}

// Calls visit(structure, idField, name) for those that have a name.
template <typename Struct, typename Visit>
void forEachTopicName(Struct& body, const Visit& visit) {
    forEachTopicStruct(body, [&visit](Struct& structure, const FieldSpec& nameField, const FieldSpec& idField) {
        const auto* name = std::get_if<DraftText>(&structure.fields[nameField.index]);
        if (name != nullptr && !name->bytes.empty()) {
            visit(structure, idField, name->bytes);
        }
    });
}

// Calls visit(structure, idField, name, id) for those that also have an id that is not zero.
template <typename Struct, typename Visit>
void forEachNamedTopicId(Struct& body, const Visit& visit) {
    forEachTopicName(body, [&visit](Struct& structure, const FieldSpec& idField, const std::string& name) {
        const auto* id = std::get_if<Uuid>(&structure.fields[idField.index]);
        if (id != nullptr && !id->isZero()) {
            visit(structure, idField, name, Uuid(*id));
        }
    });
}

}  // namespace

std::vector<std::string> namesSentAsIds(const DraftStruct& body, int version) {
    std::set<std::string> names;
    forEachTopicName(body, [&](const DraftStruct&, const FieldSpec& idField, const std::string& name) {
        if (idField.versions.contains(version)) {
            names.insert(name);
        }
    });
    return {names.begin(), names.end()};
}

std::shared_ptr<const ClusterSnapshot> withTopicIds(std::shared_ptr<const ClusterSnapshot> cluster,
                                                    const std::vector<TopicInfo>& topics) {
    const auto isKnown = [&cluster](const TopicInfo& topic) {
        const TopicInfo* known = cluster != nullptr ? cluster->topic(topic.name) : nullptr;
        return known != nullptr ? known->id == topic.id : topic.id.isZero();
    };
    if (std::ranges::all_of(topics, isKnown)) {
        return cluster;
    }
    auto updated = std::make_shared<ClusterSnapshot>(cluster != nullptr ? *cluster : ClusterSnapshot());
    for (const TopicInfo& topic : topics) {
        auto place = std::ranges::lower_bound(updated->topics, topic.name, {}, &TopicInfo::name);
        if (place != updated->topics.end() && place->name == topic.name) {
            place = updated->topics.erase(place);
        }
        if (!topic.id.isZero()) {
            updated->topics.insert(place, topic);
        }
    }
    return updated;
}

std::vector<Diagnostic> topicIdConflicts(const DraftStruct& body, int version, const ClusterSnapshot* cluster) {
    std::vector<Diagnostic> conflicts;
    forEachNamedTopicId(body, [&](const DraftStruct&, const FieldSpec& idField, const std::string& name, Uuid id) {
        if (cluster == nullptr || !idField.versions.contains(version)) {
            return;
        }
        const TopicInfo* named = cluster->topic(name);
        if (named != nullptr && (named->id == id || named->id.isZero())) {
            return;
        }
        const auto owner = std::ranges::find(cluster->topics, id, &TopicInfo::id);
        if (named != nullptr || owner != cluster->topics.end()) {
            const std::string other =
                owner != cluster->topics.end() ? "topic " + owner->name : "no topic in the cluster's metadata";
            conflicts.push_back(
                {Severity::Warning, MessageId::TopicIdConflict, {name, std::to_string(version), other}, {}, {}});
        }
    });
    return conflicts;
}

std::vector<Diagnostic> resolveTopicNames(DraftStruct& body, int version, const ClusterSnapshot* cluster) {
    std::vector<Diagnostic> warnings = topicIdConflicts(body, version, cluster);
    std::ranges::move(fillTopicIds(body, version, cluster), std::back_inserter(warnings));
    return warnings;
}

void addTopicNames(DraftStruct& body, const std::function<std::string(const Uuid&)>& nameOf) {
    forEachTopicStruct(body, [&nameOf](DraftStruct& topic, const FieldSpec& nameField, const FieldSpec& idField) {
        const auto* id = std::get_if<Uuid>(&topic.fields[idField.index]);
        if (std::string name = id != nullptr ? nameOf(*id) : std::string(); !name.empty()) {
            topic.fields[nameField.index] = DraftText{std::move(name)};
        }
    });
}

void dropDerivedTopicIds(DraftStruct& body, const ClusterSnapshot* cluster) {
    forEachNamedTopicId(body,
                        [cluster](DraftStruct& topic, const FieldSpec& idField, const std::string& name, Uuid id) {
                            if (const TopicInfo* named = cluster != nullptr ? cluster->topic(name) : nullptr;
                                named != nullptr && named->id == id) {
                                topic.fields[idField.index] = std::monostate();
                            }
                        });
}

bool dropNamedTopicIds(DraftStruct& body) {
    bool hasDropped = false;
    forEachNamedTopicId(body,
                        [&hasDropped](DraftStruct& topic, const FieldSpec& idField, const std::string& name, Uuid) {
                            if (name != "__cluster_metadata") {
                                topic.fields[idField.index] = std::monostate();
                                hasDropped = true;
                            }
                        });
    return hasDropped;
}

}  // namespace brokerscope
