#pragma once

#include "core/schema/definitions/schema_object.h"
#include "core/schema/overlay_tables.h"
#include "core/schema/overlays/nested_rules.h"

namespace brokerscope {

// The overlays about what lies within bytes and records: "nested" and "recordTypes" (schemas/README.md). They are read
// into the tables; both throw SchemaFault where a key, word or number is not what it must be.
void readNestedRules(const SchemaObject& file, OverlayTables& tables);
void readRecordTypes(const SchemaObject& file, OverlayTables& tables);

// Their keys at the top of the file.
std::span<const std::string_view> nestedFileKeys();
std::span<const std::string_view> recordTypesFileKeys();

}  // namespace brokerscope
