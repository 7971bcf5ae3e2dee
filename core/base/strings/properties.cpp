#include "core/base/strings/properties.h"

#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

std::size_t skipPropertyBlanks(std::string_view line, std::size_t at) {
    return std::min(line.find_first_not_of(" \t\f", at), line.size());
}

std::string_view takeLine(std::string_view& text) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    const std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(text.size(), end + (text.substr(end).starts_with("\r\n") ? 2 : 1)));
    return line;
}

bool isContinued(std::string_view line) {
    return (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1;
}

std::string unescapeProperty(std::string_view text) {
    std::string out;
    std::u16string units;  // \u escapes in a row, which may be surrogate pairs
    for (std::size_t i = 0; i < text.size(); ++i) {
        const std::string_view escape = text.substr(i, 6);
        std::optional<std::uint16_t> unit;
        if (escape.size() == 6 && escape.starts_with("\\u")) {
            unit = parseInteger<std::uint16_t>(escape.substr(2), kHexBase);
        }
        if (unit) {
            units += static_cast<char16_t>(*unit);
            i += 5;
            continue;
        }
        out += utf8OfUtf16(std::exchange(units, {}));
        if (text[i] != '\\') {
            out += text[i];
        } else if (++i < text.size()) {
            const std::size_t named = std::string_view("tnrf").find(text[i]);
            out += named == text.npos ? text[i] : "\t\n\r\f"[named];
        }
    }
    return out + utf8OfUtf16(units);
}

// `part` is its first line; its continuation lines are taken from `text`, and counted in `number`.
void readJavaProperty(Property& property, std::string_view part, std::string_view& text, std::size_t& number) {
    std::string line;
    for (; isContinued(part); ++number) {
        line += part.substr(0, part.size() - 1);
        part = takeLine(text);
        part.remove_prefix(skipPropertyBlanks(part, 0));
    }
    line += part;
    std::size_t end = property.keyColumn;
    while (end < line.size() && std::string_view("=: \t\f").find(line[end]) == std::string_view::npos) {
        end += line[end] == '\\' ? 2 : 1;
    }
    property.key = unescapeProperty(line.substr(property.keyColumn, end - property.keyColumn));
    end = skipPropertyBlanks(line, end);
    property.valueColumn = line[end] == '=' || line[end] == ':' ? skipPropertyBlanks(line, end + 1) : end;
    property.value = unescapeProperty(line.substr(property.valueColumn));
}

}  // namespace

std::vector<Property> parseProperties(std::string_view text, PropertySyntax syntax, std::size_t maxCount) {
    std::vector<Property> properties;
    const std::size_t size = text.size();
    for (std::size_t number = 1; !text.empty() && properties.size() <= maxCount; ++number) {
        const std::size_t position = size - text.size();
        const std::string_view line = takeLine(text);
        const std::size_t column = skipPropertyBlanks(line, 0);
        if (column == line.size() || line[column] == '#' || line[column] == '!') {
            continue;
        }
        Property property{.key = {}, .value = {}, .line = number, .position = position, .keyColumn = column};
        if (syntax == PropertySyntax::Librdkafka) {
            const std::size_t equals = std::min(line.find('='), line.size());
            property.key = trimmed(line.substr(0, equals));
            property.value = line.substr(std::min(equals + 1, line.size()));
        } else {
            readJavaProperty(property, line, text, number);
        }
        if (syntax != PropertySyntax::JavaUntrimmed) {
            property.value = std::string(trimmed(property.value));
        }
        properties.push_back(std::move(property));
    }
    return properties;
}

}  // namespace brokerscope
