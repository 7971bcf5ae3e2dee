#include "core/workbench/client/acl_filter.h"

#include "core/exchange/brokers/node_values.h"
#include "core/workbench/client/read_plans.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

bool aclPatternMatches(const AclFields& filter, const AclFields& acl) {
    if (filter.patternType != AclFields::kMatch) {
        return (filter.patternType == AclFields::kAny || filter.patternType == acl.patternType) &&
               (!filter.resourceName || filter.resourceName == acl.resourceName);
    }
    if (!filter.resourceName) {
        return true;
    }
    if (acl.patternType == AclFields::kPrefixed) {
        return filter.resourceName->starts_with(acl.resourceName.value_or(""));
    }
    return filter.resourceName == acl.resourceName || acl.resourceName == "*";
}

}  // namespace

std::string describeAclsJson(const AclFields& filter) {
    return fmt::format(R"({{"resourceTypeFilter":{},"resourceNameFilter":{},"patternTypeFilter":{},)"
                       R"("principalFilter":{},"hostFilter":{},"operation":{},"permissionType":{}}})",
                       filter.resourceType, jsonTextOrNull(filter.resourceName), filter.patternType,
                       jsonTextOrNull(filter.principal), jsonTextOrNull(filter.host), filter.operation,
                       filter.permissionType);
}

std::vector<DescribedAcl> describedAcls(const NodeRef& response) {
    std::vector<DescribedAcl> acls;
    for (const NodeRef& resource : elementsField(response, "resources")) {
        for (const NodeRef& entry : elementsField(resource, "acls")) {
            acls.push_back({{integerField(resource, "resourceType", 0), textField(resource, "resourceName"),
                             integerField(resource, "patternType", AclFields::kLiteral), textField(entry, "principal"),
                             textField(entry, "host"), integerField(entry, "operation", 0),
                             integerField(entry, "permissionType", 0)},
                            resource,
                            entry});
        }
    }
    return acls;
}

AclFields commonAclFilter(const std::vector<AclFields>& filters) {
    AclFields common = filters.front();
    const auto widenUnlessEqual = [&](auto field) {
        const auto differs = [&](const AclFields& filter) { return filter.*field != filters.front().*field; };
        const bool isWidened = std::ranges::any_of(filters, differs);
        if (isWidened) {
            common.*field = AclFields().*field;
        }
        return isWidened;
    };
    widenUnlessEqual(&AclFields::resourceType);
    widenUnlessEqual(&AclFields::resourceName);
    widenUnlessEqual(&AclFields::principal);
    widenUnlessEqual(&AclFields::host);
    widenUnlessEqual(&AclFields::operation);
    widenUnlessEqual(&AclFields::permissionType);
    // MATCH also finds the patterns of other names.
    if (widenUnlessEqual(&AclFields::patternType)) {
        common.resourceName.reset();
    }
    return common;
}

bool aclMatches(const AclFields& filter, const AclFields& acl) {
    const auto admits = [](std::int64_t wanted, std::int64_t value) {
        return wanted == AclFields::kAny || wanted == value;
    };
    return admits(filter.resourceType, acl.resourceType) && admits(filter.operation, acl.operation) &&
           admits(filter.permissionType, acl.permissionType) &&
           (!filter.principal || filter.principal == acl.principal) && (!filter.host || filter.host == acl.host) &&
           aclPatternMatches(filter, acl);
}

}  // namespace brokerscope
