#pragma once

#include "core/base/strings/written_time.h"
#include "core/schema/definitions/message_spec.h"

#include <optional>

namespace brokerscope {

bool isApiKeyField(const FieldSpec& field);
bool isTimeField(const FieldSpec& field);
// The number that a text stands for in an integer field: the name of an enum value, error or API, in any case, or a
// date with an optional time.
std::optional<std::int64_t> namedNumber(const FieldSpec& field, std::string_view text, const ZoneOffset& zone = {});
// What namedNumber() takes: "a time such as …", "one of A, B". Empty: nothing.
std::string namedNumberChoices(const FieldSpec& field);

}  // namespace brokerscope
