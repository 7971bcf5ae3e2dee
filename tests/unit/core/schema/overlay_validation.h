#pragma once

#include "core/schema/overlay_tables.h"

namespace brokerscope {

// The programs trust their embedded overlays. These checks compare overlays with the definitions that they name.

// Whether each path that the tables name exists in some release's definition. Parses those definitions. Errors:
// OverlayInvalid.
Result<void> validateOverlayTables(const OverlayTables& tables, const SchemaRegistry& registry);
// Whether each message, path and structure that they name exists. Errors: OverlayInvalid.
Result<void> validateSelectors(const OverlayTables& tables, const SchemaRegistry& registry);
// Reads the texts, and checks that every rule meets a field of a type that it can describe. Errors: OverlayInvalid.
Result<void> validateFieldRules(const std::vector<OverlayText>& texts, const SchemaRegistry& registry);
// Parses every definition, and checks its header versions and all embedded overlays.
Result<void> validateRegistry(const SchemaRegistry& registry);

}  // namespace brokerscope
