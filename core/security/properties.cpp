#include "core/security/properties.h"

#include "core/security/config_text.h"

#include <charconv>

namespace brokerscope {
namespace {

std::string_view takeLine(std::string_view& text) {
    const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
    std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(text.size(), end + (text.substr(end).starts_with("\r\n") ? 2 : 1)));
    line.remove_prefix(std::min(line.find_first_not_of(" \t\f"), line.size()));
    return line;
}

bool isContinued(std::string_view line) {
    return (line.size() - (line.find_last_not_of('\\') + 1)) % 2 == 1;
}

std::string unescapeProperty(std::string_view text) {
    std::string out;
    std::u16string units;  // \u escapes in a row, which may be surrogate pairs
    for (std::size_t i = 0; i < text.size(); ++i) {
        std::uint16_t unit = 0;
        if (const std::string_view escape = text.substr(i, 6);
            escape.size() == 6 && escape.starts_with("\\u") &&
            std::from_chars(escape.data() + 2, escape.data() + 6, unit, 16).ptr == escape.data() + 6) {
            units += static_cast<char16_t>(unit);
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

Property javaProperty(std::string_view line, std::size_t number) {
    std::size_t end = 0;
    while (end < line.size() && std::string_view("=: \t\f").find(line[end]) == line.npos) {
        end += line[end] == '\\' ? 2 : 1;
    }
    end = std::min(end, line.size());
    std::string_view value = trimBlanks(line.substr(end));
    value.remove_prefix(value.starts_with('=') || value.starts_with(':') ? 1 : 0);
    return {unescapeProperty(line.substr(0, end)), std::string(trimBlanks(unescapeProperty(value))), number};
}

}  // namespace

std::vector<Property> parseProperties(std::string_view text, PropertySyntax syntax) {
    std::vector<Property> properties;
    for (std::size_t number = 1; !text.empty(); ++number) {
        std::string_view part = takeLine(text);
        if (part.empty() || part.front() == '#' || part.front() == '!') {
            continue;
        }
        if (syntax == PropertySyntax::Librdkafka) {
            const std::size_t equals = part.find('=');
            const std::string_view value = equals == part.npos ? std::string_view() : part.substr(equals + 1);
            properties.push_back(
                {std::string(trimBlanks(part.substr(0, equals))), std::string(trimBlanks(value)), number});
            continue;
        }
        const std::size_t first = number;
        std::string line;
        for (; isContinued(part); part = takeLine(text), ++number) {
            line += part.substr(0, part.size() - 1);
        }
        line += part;
        properties.push_back(javaProperty(line, first));
    }
    return properties;
}

}  // namespace brokerscope
