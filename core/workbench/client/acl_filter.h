#pragma once

#include "core/value/node_ref.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// The fields of an ACL or of a filter, with Kafka's numbers. In a filter, kAny and a missing text match all.
struct AclFields {
    static constexpr std::int64_t kAny = 1;
    static constexpr std::int64_t kMatch = 2;    // a pattern type: every pattern that applies to the name
    static constexpr std::int64_t kLiteral = 3;  // the only one in v0
    static constexpr std::int64_t kPrefixed = 4;

    std::int64_t resourceType = kAny;
    std::optional<std::string> resourceName = {};
    std::int64_t patternType = kAny;
    std::optional<std::string> principal = {};
    std::optional<std::string> host = {};
    std::int64_t operation = kAny;
    std::int64_t permissionType = kAny;
};

struct DescribedAcl {
    AclFields fields;
    NodeRef resource;
    NodeRef entry;
};

std::string describeAclsJson(const AclFields& filter);
std::vector<DescribedAcl> describedAcls(const NodeRef& response);
// The narrowest filter that matches all that these do. There is at least one.
AclFields commonAclFilter(const std::vector<AclFields>& filters);
// As a broker decides it (KIP-290).
bool aclMatches(const AclFields& filter, const AclFields& acl);

}  // namespace brokerscope
