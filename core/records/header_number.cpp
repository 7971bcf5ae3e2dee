#include "core/records/header_number.h"

#include "core/base/strings/text_scan.h"
#include "core/value/value_tree.h"

namespace brokerscope {

std::optional<std::int64_t> headerNumber(ByteView value) {
    const bool isInt32 = value.size() == sizeof(std::int32_t);
    if ((!isInt32 && value.size() != sizeof(std::int64_t)) || isPlainText(value)) {
        return std::nullopt;
    }
    return readInteger(isInt32 ? FieldType::Int32 : FieldType::Int64, value.data());
}

std::string headerNumberSuffix(ByteView value) {
    const auto number = headerNumber(value);
    return number ? " (" + std::to_string(*number) + ')' : std::string();
}

}  // namespace brokerscope
