#include "core/exchange/brokers/topic_ids.h"

#include "core/schema/overlays/field_meaning.h"

#include <algorithm>

namespace brokerscope {

namespace {

// The scalar field of that entity type which the version has, or lacks.
const FieldSpec* entityField(const StructSpec& structure, std::string_view entity, int version, bool isInVersion) {
    const auto found = std::ranges::find_if(structure.fields, [&](const FieldSpec& field) {
        const bool isOfEntity =
            field.entityType == entity || (field.meaning != nullptr && field.meaning->entity == entity);
        return isOfEntity && !field.isArray && field.versions.contains(version) == isInVersion;
    });
    return found != structure.fields.end() ? &*found : nullptr;
}

struct TopicIdFiller {
    void fill(DraftValue& value) {
        if (auto* structure = std::get_if<std::unique_ptr<DraftStruct>>(&value)) {
            fill(**structure);
        } else if (auto* array = std::get_if<std::unique_ptr<DraftArray>>(&value)) {
            std::ranges::for_each((*array)->elements, [this](DraftValue& element) { fill(element); });
        }
    }

    void fill(DraftStruct& structure) {
        std::ranges::for_each(structure.fields, [this](DraftValue& field) { fill(field); });
        const FieldSpec* nameField = entityField(*structure.spec, "topicName", version, false);
        const FieldSpec* idField = entityField(*structure.spec, "topicId", version, true);
        if (nameField == nullptr || idField == nullptr) {
            return;
        }
        const auto* name = std::get_if<DraftText>(&structure.fields[nameField->index]);
        if (name == nullptr || !std::holds_alternative<std::monostate>(structure.fields[idField->index])) {
            return;
        }
        const TopicInfo* topic = cluster != nullptr ? cluster->topic(name->bytes) : nullptr;
        if (topic == nullptr || topic->id.isZero()) {
            warnings.push_back(
                {Severity::Warning, MessageId::TopicIdUnknown, {name->bytes, std::to_string(version)}, {}, {}});
        } else {
            structure.fields[idField->index] = topic->id;
        }
        structure.fields[nameField->index] = std::monostate();
    }

    int version;
    const ClusterSnapshot* cluster;
    std::vector<Diagnostic> warnings = {};
};

}  // namespace

std::vector<Diagnostic> fillTopicIds(DraftStruct& body, int version, const ClusterSnapshot* cluster) {
    TopicIdFiller filler{version, cluster};
    filler.fill(body);
    return std::move(filler.warnings);
}

}  // namespace brokerscope
