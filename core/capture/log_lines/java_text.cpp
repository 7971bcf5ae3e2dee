#include "core/capture/log_lines/java_text.h"

#include "core/base/strings/ascii.h"

namespace brokerscope {
namespace {

constexpr int kMaxJavaTextDepth = 32;

std::size_t identifierLength(std::string_view text) {
    const auto isPart = [](char c) {
        return (asciiLower(c) >= 'a' && asciiLower(c) <= 'z') || (c >= '0' && c <= '9') || c == '_';
    };
    return static_cast<std::size_t>(std::ranges::find_if_not(text, isPart) - text.begin());
}

bool startsWithField(std::string_view text) {
    const std::size_t length = identifierLength(text);
    return length > 0 && text.substr(length).starts_with('=');
}

class JavaTextParser {
public:
    explicit JavaTextParser(std::string_view text) : m_rest(text), m_separator(text.starts_with('{') ? "," : ", ") {}

    // `closing` ends the enclosing structure or array.
    std::optional<JsonValue> value(char closing, int depth) {
        if (depth > kMaxJavaTextDepth) {
            return std::nullopt;
        }
        if (skip("[")) {
            return elements(depth);
        }
        if (skip("{")) {
            return fields('}', depth);
        }
        if (closing == ')' && skip("'")) {
            return quotedText(depth);
        }
        const std::string_view afterName = m_rest.substr(identifierLength(m_rest));
        if (afterName.starts_with("()") || (afterName.starts_with('(') && startsWithField(afterName.substr(1)))) {
            m_rest = afterName.substr(1);
            return fields(')', depth);
        }
        return word(closing);
    }

private:
    bool skip(std::string_view prefix) {
        const bool isThere = m_rest.starts_with(prefix);
        m_rest.remove_prefix(isThere ? prefix.size() : 0);
        return isThere;
    }

    std::string take(std::size_t length) {
        std::string text(m_rest.substr(0, length));
        m_rest.remove_prefix(length);
        return text;
    }

    std::optional<JsonValue> elements(int depth) {
        JsonValue::Array array;
        while (!skip("]")) {
            auto element = array.empty() || skip(m_separator) ? value(']', depth + 1) : std::nullopt;
            if (!element) {
                return std::nullopt;
            }
            array.push_back(std::move(*element));
        }
        return JsonValue{std::move(array)};
    }

    std::optional<JsonValue> fields(char closing, int depth) {
        JsonValue::Object object;
        while (!skip({&closing, 1})) {
            if ((!object.empty() && !skip(m_separator)) || !startsWithField(m_rest)) {
                return std::nullopt;
            }
            std::string name = take(identifierLength(m_rest));
            skip("=");
            auto field = value(closing, depth + 1);
            if (!field) {
                return std::nullopt;
            }
            object.push_back({std::move(name), std::move(*field)});
        }
        return JsonValue{std::move(object)};
    }

    std::optional<JsonValue> quotedText(int depth) {
        for (std::size_t at = m_rest.find('\''); at != std::string_view::npos; at = m_rest.find('\'', at + 1)) {
            const std::string_view after = m_rest.substr(at + 1);
            const bool endsStructure = after.starts_with("))") || after.starts_with(")]") || after.starts_with("), ") ||
                                       (depth == 1 && after.starts_with(')'));
            if (endsStructure || (after.starts_with(", ") && startsWithField(after.substr(2)))) {
                JsonValue text{take(at)};
                skip("'");
                return text;
            }
        }
        return std::nullopt;
    }

    std::optional<JsonValue> word(char closing) {
        for (std::size_t at = 0; at < m_rest.size(); ++at) {
            if (m_rest[at] == closing || m_rest.substr(at).starts_with(m_separator)) {
                std::string text = take(at);
                return text == "null" ? JsonValue() : JsonValue{std::move(text)};
            }
        }
        return std::nullopt;
    }

    std::string_view m_rest;
    std::string_view m_separator;
};

}  // namespace

std::optional<JsonValue> parseJavaText(std::string_view text) {
    return JavaTextParser(text).value('\n', 0);
}

}  // namespace brokerscope
