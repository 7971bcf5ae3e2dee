#include "tests/unit/core/schema/overlay_validation.h"

#include "core/schema/definitions/field_path.h"
#include "core/schema/definitions/schema_blob.h"
#include "core/schema/overlays/field_rules.h"
#include "core/schema/overlays/overlay_reader.h"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

std::unexpected<Error> refuseRule(const FieldRule& rule, std::string reason) {
    return failure(MessageId::OverlayInvalid, {rule.file, rule.place, std::move(reason)});
}

bool conditionsExist(const FieldRule& rule, const MessageSpec& spec) {
    const auto exists = [&](const OverlayCondition& condition) { return fieldAt(spec, condition.path) != nullptr; };
    return std::all_of(rule.says.secrets.begin(), rule.says.secrets.end(), [&](const OverlayScope& scope) {
        return std::all_of(scope.when.begin(), scope.when.end(), exists) &&
               std::all_of(scope.unless.begin(), scope.unless.end(), exists);
    });
}

// A name that stands in no version of the field would never be seen.
Result<void> checkLabelVersions(const FieldRule& rule, const VersionRange& versions) {
    if (rule.says.enumeration == nullptr) {
        return {};
    }
    for (const EnumTable::Value& value : rule.says.enumeration->values) {
        if (value.versions.intersect(versions).isEmpty()) {
            return refuseRule(rule, fmt::format("{} is for versions {}, {} has {}", value.name,
                                                value.versions.toString(), rule.path, versions.toString()));
        }
    }
    return {};
}

// Whether a rule that names a message meets a field there, in some release.
Result<void> checkMessageRule(const FieldRule& rule, const SchemaRegistry& registry) {
    bool met = false;
    VersionRange versions;
    for (std::size_t i = 0; i < registry.definitions().size(); ++i) {
        if (registry.definitions()[i].name != rule.message) {
            continue;
        }
        const auto spec = registry.definition(i);
        const FieldSpec* field = spec ? fieldAt(**spec, rule.path) : nullptr;
        if (field != nullptr && !rule.fits(*field)) {
            return refuseRule(rule, fmt::format("{} has type {}", rule.path, writtenType(*field)));
        }
        if (field != nullptr && !conditionsExist(rule, **spec)) {
            return refuseRule(rule, "a condition's path does not exist");
        }
        met |= field != nullptr;
        versions = field != nullptr ? versions.hull((*spec)->validVersions.intersect(field->versions)) : versions;
    }
    return met ? checkLabelVersions(rule, versions)
               : refuseRule(rule, fmt::format("{} has no field {}", rule.message, rule.path));
}

bool meetsField(const FieldRule& rule, const MessageSpec& spec) {
    const auto meets = [&](const StructSpec& structure) {
        return std::ranges::any_of(structure.fields, [&](const FieldSpec& field) {
            return field.jsonName == rule.field && rule.speaksOf(spec, field) && rule.fits(field);
        });
    };
    return meets(spec.root) || std::ranges::any_of(spec.structs, [&](const auto& one) { return meets(*one); });
}

Result<void> checkNameRule(const FieldRule& rule, const SchemaRegistry& registry) {
    for (std::size_t i = 0; i < registry.definitions().size(); ++i) {
        if (const auto spec = registry.definition(i); spec && meetsField(rule, **spec)) {
            return {};
        }
    }
    return refuseRule(rule, fmt::format("no field {} of type {}", rule.field, rule.type));
}

Result<void> checkHeaderVersions(const MessageSpec& spec, const SchemaRegistry& registry) {
    const char* header = spec.type == MessageType::Request ? "RequestHeader" : "ResponseHeader";
    for (const auto& [versions, target] : spec.headerVersions) {
        if (const auto layout = registry.layout(header, target, {{}, true}); !layout) {
            return std::unexpected(layout.error());
        }
    }
    return {};
}

}  // namespace

Result<void> validateFieldRules(const std::vector<OverlayText>& texts, const SchemaRegistry& registry) {
    if (const auto meanings = FieldMeanings::read(texts); !meanings) {
        return std::unexpected(meanings.error());
    }
    MeaningTables tables;
    std::vector<FieldRule> rules;
    for (const OverlayText& text : texts) {
        readFieldRules(parseDefinitionText(text.text, text.file), text.file, tables, rules);
    }
    for (const FieldRule& rule : rules) {
        if (auto status = rule.message.empty() ? checkNameRule(rule, registry) : checkMessageRule(rule, registry);
            !status) {
            return status;
        }
    }
    return {};
}

Result<void> validateRegistry(const SchemaRegistry& registry) {
    for (std::size_t i = 0; i < registry.definitions().size(); ++i) {
        auto status =
            registry.definition(i).and_then([&](const auto& spec) { return checkHeaderVersions(*spec, registry); });
        if (!status) {
            return status;
        }
    }
    std::vector<OverlayText> texts;
    for (const SchemaBlob::Text& text : SchemaBlob::embedded().textsUnder("schemas/overlays/")) {
        texts.push_back({std::string(text.path), text.text});
    }
    return readOverlayTables(texts, registry)
        .and_then([&](const OverlayTables& tables) { return validateOverlayTables(tables, registry); })
        .and_then([&] { return validateFieldRules(texts, registry); });
}

}  // namespace brokerscope
