#pragma once

#include "core/schema/schema_registry.h"

#include <QString>

#include <memory>
#include <string>
#include <vector>

namespace brokerscope {

// One message of a layout table.
struct LayoutSection {
    QString title;  // "Request"
    QString facts;  // "v9 · flexible"
    std::shared_ptr<const MessageLayout> layout;
    std::shared_ptr<const MessageLayout> earlier = {};  // that it is compared with; null: none
};

// The definitions that have the version, in the order in which a frame has them: headers before their bodies.
std::vector<LayoutSection> layoutSections(const SchemaRegistry& registry, const std::vector<std::string>& definitions,
                                          int version, const SchemaChoice& choice);

}  // namespace brokerscope
