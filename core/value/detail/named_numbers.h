#pragma once

#include "core/base/written_time.h"
#include "core/schema/message_spec.h"

#include <optional>

namespace brokerscope {

bool isTimeField(const FieldSpec& field);
// The number that an enum name (in any case) or a date with an optional time stands for in an integer field.
std::optional<std::int64_t> namedNumber(const FieldSpec& field, std::string_view text, const ZoneOffset& zone = {});
// What namedNumber() takes: "a time such as …", "one of A, B". Empty: nothing.
std::string namedNumberChoices(const FieldSpec& field);

}  // namespace brokerscope
