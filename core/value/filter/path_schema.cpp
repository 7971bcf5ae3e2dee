#include "core/value/filter/path_schema.h"

#include "core/base/strings/nearest_name.h"
#include "core/schema/overlays.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

using TakeSchemaChild = PathSchema::TakeChild;

// A place in a definition.
struct SchemaPlace {
    const SchemaRegistry* registry;
    const MessageSpec* message;
    std::string path;  // "members[].subscription"
    bool isInList = false;
};

bool anyFieldOf(const SchemaPlace& place, const StructSpec& structure, const TakeSchemaChild& take);

PathSchema bytesSchema(const SchemaPlace& place, const FieldSpec& field) {
    PathSchema schema;
    const NestedRule* rule = place.registry->overlays().nested().find(
        place.message->name, place.path, std::min(field.versions.max, place.message->validVersions.max));
    if (rule == nullptr) {
        return schema;
    }
    schema.isOpen =
        std::ranges::any_of(rule->selectors, [](const auto& one) { return one.frame != NestedFrame::None; });
    schema.children = [place, rule](const TakeSchemaChild& take) {
        return std::ranges::any_of(rule->selectors, [&](const NestedSelector& selector) {
            const auto inner = place.registry->spec(selector.definition).value_or(nullptr);
            return inner != nullptr && anyFieldOf({place.registry, inner.get(), {}, place.isInList}, inner->root, take);
        });
    };
    return schema;
}

// Of the field, or of its elements if it is an array.
PathSchema valueSchema(const SchemaPlace& place, const FieldSpec& field) {
    PathSchema schema;
    if (field.structure != nullptr) {
        SchemaPlace inside = place;
        inside.path += '.';
        schema.children = [inside, &field](const TakeSchemaChild& take) {
            return anyFieldOf(inside, *field.structure, take);
        };
    } else if (field.type == FieldType::Bytes) {
        schema = bytesSchema(place, field);
    }
    schema.field = &field;
    schema.isInList = place.isInList;
    return schema;
}

bool anyFieldOf(const SchemaPlace& place, const StructSpec& structure, const TakeSchemaChild& take) {
    return std::ranges::any_of(structure.fields, [&](const FieldSpec& field) {
        SchemaPlace own = place;
        own.path += field.jsonName;
        if (!field.isArray) {
            return take(field.jsonName, valueSchema(own, field));
        }
        own.path += "[]";
        own.isInList = true;
        const auto element = [own, &field](const TakeSchemaChild& takeElement) {
            return takeElement({}, valueSchema(own, field));
        };
        return take(field.jsonName, {.children = element, .field = &field, .isList = true, .isInList = place.isInList});
    });
}

std::vector<PathStep> withoutIndexes(PathSteps steps) {
    std::vector<PathStep> all(steps.begin(), steps.end());
    for (PathStep& step : all) {
        step.element = PathStep::kAny;
    }
    return all;
}

void addSchemaNames(const PathSchema& schema, std::set<std::string>& names) {
    schema.anyChild([&](std::string_view name, const PathSchema& child) {
        if (schema.isList) {
            addSchemaNames(child, names);
        } else if (child.isList) {
            names.insert(std::string(name) + "[]");
        } else {
            names.emplace(name);
        }
        return false;
    });
}

}  // namespace

PathSchema messageSchema(const SchemaRegistry& registry, const MessageSpec& message) {
    return {[&registry, &message](const TakeSchemaChild& take) {
        return anyFieldOf({&registry, &message, {}}, message.root, take);
    }};
}

PathSchema scopeSchema(const SchemaRegistry& registry, PathScope scope) {
    const auto isOfScope = [scope](const DefinitionHead& head) {
        return (scope == PathScope::Header && head.name == "RequestHeader") ||
               (scope == PathScope::Request && head.type == MessageType::Request) ||
               (scope == PathScope::Response && head.type == MessageType::Response);
    };
    return {[&registry, isOfScope](const TakeSchemaChild& take) {
        for (std::size_t i = 0; i < registry.definitions().size(); ++i) {
            const DefinitionHead& head = registry.definitions()[i];
            if (!isOfScope(head) || (head.isPreview && !registry.versionsOf(head.name).isEmpty())) {
                continue;
            }
            if (const auto message = registry.definition(i);
                message && messageSchema(registry, **message).anyChild(take)) {
                return true;
            }
        }
        return false;
    }};
}

bool isOfJsonOnly(const PathStep& step) {
    constexpr std::array<std::string_view, 5> kNames{"_type", "_version", "_unknownTags", "_overrides", "_raw"};
    return step.name.starts_with('_') && std::ranges::contains(kNames, step.name);
}

std::optional<PathSchema> findInSchema(const PathSchema& schema, PathSteps steps) {
    const PathSteps defined(steps.begin(), std::ranges::find_if(steps, isOfJsonOnly));
    std::optional<PathSchema> found;
    visitPathBelow(schema, withoutIndexes(defined), [&found](const PathSchema& place) {
        found = place;
        return true;
    });
    return found;
}

Result<PathSchema> checkPath(const PathSchema& schema, const FilterPath& path) {
    const PathSteps steps = path.steps;
    if (auto found = findInSchema(schema, steps)) {
        return std::move(*found);
    }
    std::size_t wrong = 0;
    while (findInSchema(schema, steps.first(wrong + 1))) {
        ++wrong;
    }
    std::vector<std::string> paths;
    for (const std::string& name : namesBelow(schema, steps.first(wrong))) {
        FilterPath other = path;
        other.steps[wrong] = {name.substr(0, name.find('['))};
        paths.push_back(other.toString());
    }
    return std::unexpected(unknownFieldError(path.toString(), paths));
}

std::set<std::string> namesBelow(const PathSchema& schema, PathSteps steps) {
    std::set<std::string> names;
    visitPathBelow(schema, withoutIndexes(steps), [&names](const PathSchema& place) {
        addSchemaNames(place, names);
        return false;
    });
    return names;
}

Error unknownFieldError(const std::string& name, const std::vector<std::string>& known) {
    std::string nearest = nearestName(name, known);
    if (!nearest.empty()) {
        nearest.insert(0, "; nearest: ");
    }
    return {MessageId::UnknownField, {name, nearest}, std::nullopt, {}};
}

}  // namespace brokerscope
