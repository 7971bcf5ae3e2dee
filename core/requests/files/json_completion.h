#pragma once

#include "core/schema/definitions/message_layout.h"

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// What may be written at a place of a body's JSON text.
struct JsonCompletion {
    std::size_t begin = 0;            // an offer takes the place of the bytes from here to the cursor
    std::vector<std::string> offers;  // in wire order: `"groupId": `, `true`, `null`
};

// `before`: the text up to the cursor, which is no whole JSON yet. Offers the fields of the version that the object has
// not named so far, or the words that a value may be, as far as they begin with what was typed. Any thread.
JsonCompletion completeJson(const MessageLayout& layout, std::string_view before);

}  // namespace brokerscope
