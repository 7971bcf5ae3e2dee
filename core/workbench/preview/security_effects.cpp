#include "core/workbench/preview/security_effects.h"

#include "core/schema/definitions/error_codes.h"
#include "core/workbench/preview/scram_credential.h"

#include <set>

namespace brokerscope {
namespace {

// The fields of a filter are those of a creation, with a suffix.
std::vector<ReadResult<std::vector<DescribedAcl>>> readMatchingAcls(PreviewBuilder& out,
                                                                    const std::vector<NodeRef>& acls,
                                                                    const std::string& suffix,
                                                                    std::string_view patternField) {
    std::vector<AclFields> filters;
    filters.reserve(acls.size());
    for (const NodeRef& acl : acls) {
        filters.push_back({integerField(acl, "resourceType" + suffix, 0), textField(acl, "resourceName" + suffix),
                           integerField(acl, patternField, AclFields::kLiteral), textField(acl, "principal" + suffix),
                           textField(acl, "host" + suffix), integerField(acl, "operation", 0),
                           integerField(acl, "permissionType", 0)});
    }
    return out.client().acls(filters).wait();
}

WriteEffect aclRemoval(const PreviewBuilder& out, const NodeRef& resource, std::string_view patternField,
                       const NodeRef& acl) {
    std::string name = out.resourceName(resource);
    if (integerField(resource, patternField, AclFields::kLiteral) != AclFields::kLiteral) {
        name += " (" + out.cell(resource, patternField) + ')';
    }
    return {name,
            fmt::format("{} {} from {}", out.cell(acl, "principal"), out.cell(acl, "operation"), out.cell(acl, "host")),
            out.cell(acl, "permissionType"), std::nullopt};
}

EffectValue currentCredential(PreviewBuilder& out, const ReadResult<std::vector<std::int64_t>>& mechanisms,
                              std::int64_t mechanism) {
    if (!mechanisms && mechanisms.error().code == error_code::kResourceNotFound) {
        return std::nullopt;
    }
    if (!out.isReadable(mechanisms, "SCRAM credentials")) {
        return kUnknownEffectValue;
    }
    return std::ranges::count(*mechanisms, mechanism) > 0 ? kMaskedEffectValue : EffectValue();
}

}  // namespace

void previewCreateAcls(PreviewBuilder& out, const NodeRef& request) {
    const std::vector<NodeRef> creations = elementsField(request, "creations");
    const auto matching = readMatchingAcls(out, creations, "", "resourcePatternType");
    for (std::size_t i = 0; i < creations.size(); ++i) {
        WriteEffect effect = aclRemoval(out, creations[i], "resourcePatternType", creations[i]);
        effect.to = effect.from;
        if (!out.isReadable(matching[i])) {
            effect.from = kUnknownEffectValue;
        } else if (matching[i]->empty()) {
            effect.from.reset();
        }
        out.addIfChanged(std::move(effect));
    }
}

void previewDeleteAcls(PreviewBuilder& out, const NodeRef& request) {
    const std::vector<NodeRef> filters = elementsField(request, "filters");
    const auto matching = readMatchingAcls(out, filters, "Filter", "patternTypeFilter");
    std::set<std::tuple<std::string, std::string, EffectValue>> listed;  // filters may overlap
    for (std::size_t i = 0; i < filters.size(); ++i) {
        const bool isRead = out.isReadable(matching[i]);
        if (!isRead || (out.followsWrite() && matching[i]->empty())) {
            out.add({textField(filters[i], "resourceNameFilter").value_or("any resource"),
                     "ACLs of " + textField(filters[i], "principalFilter").value_or("any principal"),
                     kUnknownEffectValue, std::nullopt});
            continue;
        }
        for (const DescribedAcl& acl : *matching[i]) {
            const WriteEffect effect = aclRemoval(out, acl.resource, "patternType", acl.entry);
            listed.emplace(effect.resource, effect.name, effect.from);
        }
    }
    for (const auto& [resource, name, permission] : listed) {
        out.add({resource, name, permission, std::nullopt});
    }
}

void previewScramCredentials(PreviewBuilder& out, const NodeRef& request) {
    std::vector<NodeRef> changes = elementsField(request, "deletions");
    std::ranges::copy(elementsField(request, "upsertions"), std::back_inserter(changes));
    std::vector<std::string> users;
    users.reserve(changes.size());
    for (const NodeRef& change : changes) {
        users.push_back(textField(change, "name").value_or(""));
    }
    const auto mechanisms = out.client().scramMechanisms(users).wait();
    for (std::size_t i = 0; i < changes.size(); ++i) {
        const std::int64_t mechanism = integerField(changes[i], "mechanism", 0);
        const auto password = changes[i].findField("saltedPassword");
        WriteEffect effect{"user " + out.cell(changes[i], "name"), out.cell(changes[i], "mechanism"),
                           currentCredential(out, mechanisms[i], mechanism),
                           password ? kMaskedEffectValue : EffectValue()};
        if (const auto size = saltedPasswordSize(mechanism); password && size && password->content().size() != *size) {
            out.warn(fmt::format(
                "SaltedPassword does not have {} bytes, so {} could not log in. Derive it from the password.", *size,
                effect.resource));
        }
        if (effect.from) {
            out.warnIrreversible("The old credential cannot be read back.");
        }
        out.addIfChanged(std::move(effect));
    }
}

}  // namespace brokerscope
