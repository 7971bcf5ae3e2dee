#pragma once

#include "core/value/json_reader_document.h"

namespace brokerscope {

// Checks the structure of a value of an exact parseJson() against a JSON Schema: type, enum of strings, required,
// properties, additionalProperties, items, allOf, anyOf, oneOf (as anyOf) and $ref within the schema. Other keywords
// are ignored. Errors: Other, which names the field.
Result<void> checkJsonSchema(const JsonValue& schema, const JsonValue& value);

}  // namespace brokerscope
