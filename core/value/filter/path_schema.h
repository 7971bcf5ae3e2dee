#pragma once

#include "core/schema/schema_registry.h"
#include "core/value/filter/filter_path.h"

#include <functional>
#include <set>
#include <string>
#include <string_view>

namespace brokerscope {

// Which paths there can be below one place of a schema: a node of visitPathBelow(). A name occurs once for each type
// that it can have. An array has its element types as children. It borrows the schema. Any thread.
struct PathSchema {
    using TakeChild = std::function<bool(std::string_view name, const PathSchema&)>;

    std::function<bool(const TakeChild&)> children = {};  // empty: none
    const FieldSpec* field = nullptr;                     // of a Kafka definition; else null
    bool isList = false;
    bool isOpen = false;    // any path can follow
    bool isInList = false;  // of Kafka's definitions: the path to it leads through an array

    bool isArray() const { return isList; }
    bool isOpaque() const { return isOpen; }
    bool anyChild(const TakeChild& take) const { return children && children(take); }
};

// The fields of a definition, with the structures that its bytes fields may hold.
PathSchema messageSchema(const SchemaRegistry& registry, const MessageSpec& message);
// Those of all requests, all responses or the request header, in every release. Definitions are parsed as far as a
// search needs them, on the calling thread. The scope is not Message.
PathSchema scopeSchema(const SchemaRegistry& registry, PathScope scope);

// Whether a step names what only the JSON of a message has: _type, _version, _unknownTags, _overrides or _raw.
bool isOfJsonOnly(const PathStep& step);

// The first place that the steps can lead to; indexes do not count. Nothing: there is none.
std::optional<PathSchema> findInSchema(const PathSchema& schema, PathSteps steps);
// The same for a whole path. Errors: UnknownField with the nearest path, without a place.
Result<PathSchema> checkPath(const PathSchema& schema, const FilterPath& path);

// The names that can follow the steps, those of arrays with "[]".
std::set<std::string> namesBelow(const PathSchema& schema, PathSteps steps);

// UnknownField, with the nearest of `known` if one is near.
Error unknownFieldError(const std::string& name, const std::vector<std::string>& known);

}  // namespace brokerscope
