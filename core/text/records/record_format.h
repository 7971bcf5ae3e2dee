#pragma once

#include "core/base/error.h"
#include "core/records/record_view.h"
#include "core/value/path_step.h"

#include <string>
#include <vector>

namespace brokerscope {

class PayloadDecoder;

// A format for records with kcat's tokens: %t topic, %p partition, %o offset, %T timestamp, %k key, %s value, %K and
// %S their sizes (-1 for null), %h headers; and %%, \n, \r, \t, \\. %{key}, %{value} and %{value.PATH} are decoded
// payloads. A value.
class RecordFormat {
public:
    // Errors: Other, with the column of an unknown token.
    static Result<RecordFormat> parse(std::string_view format);

    // The record is not a large one. Its bytes are copied as they are; with `isForTerminal` control characters and
    // invalid UTF-8 are escaped.
    void append(std::string& out, std::string_view topic, std::int32_t partition, const RecordView& record,
                bool isForTerminal, PayloadDecoder* payloads) const;

private:
    struct Part {
        std::string text;
        char token = 0;                   // after the text; 0: none
        std::vector<PathStep> path = {};  // of the token "{": key or value, and the steps below
    };

    std::vector<Part> m_parts;
};

}  // namespace brokerscope
