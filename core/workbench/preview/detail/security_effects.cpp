#include "core/workbench/preview/detail/security_effects.h"

#include "core/schema/api_keys.h"
#include "core/workbench/preview/detail/scram_credential.h"
#include <set>

namespace brokerscope {
namespace {

constexpr std::int64_t kLiteralAclPattern = 3;  // the only one in v0
constexpr std::int64_t kScramUserNotFound = 91;

// The fields of a filter are those of a creation, with a suffix.
std::vector<NodeRef> readMatchingAcls(PreviewBuilder& out, const std::vector<NodeRef>& acls, const std::string& suffix,
                                      std::string_view patternField) {
    std::vector<PreviewBuilder::Read> reads;
    for (const NodeRef& acl : acls) {
        const auto text = [&](const char* name) { return jsonTextOrNull(textField(acl, name + suffix)); };
        reads.push_back(
            {fmt::format(R"({{"resourceTypeFilter":{},"resourceNameFilter":{},"patternTypeFilter":{},)"
                         R"("principalFilter":{},"hostFilter":{},"operation":{},"permissionType":{}}})",
                         integerField(acl, "resourceType" + suffix, 0), text("resourceName"),
                         integerField(acl, patternField, kLiteralAclPattern), text("principal"), text("host"),
                         integerField(acl, "operation", 0), integerField(acl, "permissionType", 0))});
    }
    return out.readEach(api_key::kDescribeAcls, reads);
}

WriteEffect aclRemoval(const PreviewBuilder& out, const NodeRef& resource, std::string_view patternField,
                       const NodeRef& acl) {
    std::string name = out.resourceName(resource);
    if (integerField(resource, patternField, kLiteralAclPattern) != kLiteralAclPattern) {
        name += " (" + out.cell(resource, patternField) + ')';
    }
    return {name,
            fmt::format("{} {} from {}", out.cell(acl, "principal"), out.cell(acl, "operation"), out.cell(acl, "host")),
            out.cell(acl, "permissionType"), std::nullopt};
}

EffectValue currentCredential(PreviewBuilder& out, const NodeRef& user, std::int64_t mechanism) {
    if (user.isValid() && integerField(user, "errorCode", 0) == kScramUserNotFound) {
        return std::nullopt;
    }
    if (!out.isReadable(user, "SCRAM credentials")) {
        return kUnknownEffectValue;
    }
    for (const NodeRef& info : elementsField(user, "credentialInfos")) {
        if (integerField(info, "mechanism", 0) == mechanism) {
            return kMaskedEffectValue;
        }
    }
    return std::nullopt;
}

}  // namespace

void previewCreateAcls(PreviewBuilder& out, const NodeRef& request) {
    const std::vector<NodeRef> creations = elementsField(request, "creations");
    const std::vector<NodeRef> responses = readMatchingAcls(out, creations, "", "resourcePatternType");
    for (std::size_t i = 0; i < creations.size(); ++i) {
        WriteEffect effect = aclRemoval(out, creations[i], "resourcePatternType", creations[i]);
        effect.to = effect.from;
        if (!responses[i].isValid()) {
            effect.from = kUnknownEffectValue;
        } else if (elementsField(responses[i], "resources").empty()) {
            effect.from.reset();
        }
        out.addIfChanged(std::move(effect));
    }
}

void previewDeleteAcls(PreviewBuilder& out, const NodeRef& request) {
    const std::vector<NodeRef> filters = elementsField(request, "filters");
    const std::vector<NodeRef> responses = readMatchingAcls(out, filters, "Filter", "patternTypeFilter");
    std::set<std::tuple<std::string, std::string, EffectValue>> listed;  // filters may overlap
    for (std::size_t i = 0; i < filters.size(); ++i) {
        if (!responses[i].isValid()) {
            out.add({textField(filters[i], "resourceNameFilter").value_or("any resource"),
                     "ACLs of " + textField(filters[i], "principalFilter").value_or("any principal"),
                     kUnknownEffectValue, std::nullopt});
            continue;
        }
        for (const NodeRef& resource : elementsField(responses[i], "resources")) {
            for (const NodeRef& acl : elementsField(resource, "acls")) {
                const WriteEffect effect = aclRemoval(out, resource, "patternType", acl);
                listed.emplace(effect.resource, effect.name, effect.from);
            }
        }
    }
    for (const auto& [resource, name, permission] : listed) {
        out.add({resource, name, permission, std::nullopt});
    }
}

void previewScramCredentials(PreviewBuilder& out, const NodeRef& request) {
    std::vector<NodeRef> changes = elementsField(request, "deletions");
    std::ranges::copy(elementsField(request, "upsertions"), std::back_inserter(changes));
    std::vector<PreviewBuilder::Read> reads;
    reads.reserve(changes.size());
    for (const NodeRef& change : changes) {
        reads.push_back({fmt::format(R"({{"users":[{{"name":{}}}]}})", jsonTextOrNull(textField(change, "name")))});
    }
    const std::vector<NodeRef> responses = out.readEach(api_key::kDescribeUserScramCredentials, reads);
    for (std::size_t i = 0; i < changes.size(); ++i) {
        const std::int64_t mechanism = integerField(changes[i], "mechanism", 0);
        const auto password = changes[i].findField("saltedPassword");
        WriteEffect effect{"user " + out.cell(changes[i], "name"), out.cell(changes[i], "mechanism"),
                           currentCredential(out, out.firstResult(responses[i], "results"), mechanism),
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
