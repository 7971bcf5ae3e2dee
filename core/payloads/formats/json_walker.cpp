#include "core/payloads/formats/json_walker.h"

#include "core/base/files/text_decoder.h"
#include "core/value/verbatim_text.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

namespace brokerscope {

namespace {

class JsonWalker {
public:
    JsonWalker(PayloadWalk& walk, JsonDialect dialect) : m_walk(walk), m_dialect(dialect) {}

    bool document() {
        if (m_dialect == JsonDialect::OfRecords) {
            take(kUtf8ByteOrderMark);
        }
        skip(kBlanks);
        const bool isRead = value({}, m_walk.at);
        skip(kBlanks);
        return isRead;
    }

private:
    static constexpr auto kBlanks = [](std::uint8_t c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; };
    static constexpr auto kDigits = [](std::uint8_t c) { return c >= '0' && c <= '9'; };

    std::string_view rest() const { return asText(m_walk.bytes).substr(m_walk.at); }
    std::string_view since(std::size_t from) const { return asText(m_walk.bytes).substr(from, m_walk.at - from); }

    bool expected(std::string_view what) {
        return m_walk.fail(
            fmt::format("invalid JSON: expected {}{}", what, rest().empty() ? ", but the bytes end" : ""), m_walk.at);
    }

    // These three change the position only in a branch. Otherwise each byte would wait for the test of the one before.
    template <class Characters>
    bool skip(Characters isOneOfThem) {
        const ByteView bytes = m_walk.bytes;
        std::size_t at = m_walk.at;
        if (at >= bytes.size() || !isOneOfThem(bytes[at])) {
            return false;
        }
        while (at < bytes.size() && isOneOfThem(bytes[at])) {
            ++at;
        }
        m_walk.at = at;
        return true;
    }

    bool take(char token) {
        if (m_walk.at >= m_walk.bytes.size() || m_walk.bytes[m_walk.at] != static_cast<std::uint8_t>(token)) {
            return false;
        }
        ++m_walk.at;
        return true;
    }

    bool take(std::string_view token) {
        if (!rest().starts_with(token)) {
            return false;
        }
        m_walk.at += token.size();
        return true;
    }

    bool punctuation(char token) {
        skip(kBlanks);
        return take(token);
    }

    // The usual string, which is printable ASCII without escapes. False: it is another, and nothing was read.
    bool verbatimString(std::string_view& content) {
        const std::string_view text = rest();
        const std::size_t end = text.find('"');
        if (end == std::string_view::npos || !isVerbatimJson(text.substr(0, end))) {
            return false;
        }
        content = text.substr(0, end);
        m_walk.at += end + 1;
        return true;
    }

    bool string(std::string_view& content) {
        const std::size_t from = m_walk.at - 1;
        bool hasEscape = false;
        for (; !take('"'); ++m_walk.at) {
            hasEscape = take('\\') || hasEscape;
            if (rest().empty() || m_walk.bytes[m_walk.at] < ' ') {
                return expected("a closing quote");
            }
        }
        content = since(from).substr(1, m_walk.at - from - 2);
        if (!hasEscape) {
            return true;
        }
        const auto parsed = nlohmann::json::parse(since(from), nullptr, false);
        if (!parsed.is_string()) {
            return m_walk.fail("invalid JSON: bad escape or UTF-8 in this string", from);
        }
        content = m_walk.store(parsed.get<std::string>());
        return true;
    }

    bool number() {
        take('-');
        if (!take('0') && !skip(kDigits)) {
            return expected("a value");
        }
        if (take('.') && !skip(kDigits)) {
            return expected("a digit");
        }
        if (take('e') || take('E')) {
            std::ignore = take('+') || take('-');
            return skip(kDigits) || expected("a digit");
        }
        return true;
    }

    bool member(bool hasName) {
        skip(kBlanks);
        const std::size_t from = m_walk.at;
        std::string_view name;
        if (hasName && !((take('"') || expected("a name in quotes")) && (verbatimString(name) || string(name)) &&
                         (punctuation(':') || expected("\":\"")))) {
            return false;
        }
        skip(kBlanks);
        return value(name, from);
    }

    bool container(bool isObject) {
        m_walk.top().kind = isObject ? PayloadKind::Object : PayloadKind::Array;
        m_walk.top().type = isObject ? "object" : "array";
        const char closing = isObject ? '}' : ']';
        for (bool isFirst = true; !punctuation(closing); isFirst = false) {
            if (!(isFirst || take(',') || expected(fmt::format(R"("," or "{}")", closing))) || !member(isObject)) {
                return false;
            }
        }
        return m_walk.close();
    }

    bool value(std::string_view name, std::size_t from) {
        if (!m_walk.open(name, from)) {
            return false;
        }
        const std::size_t first = m_walk.at;
        if (const bool isObject = take('{'); isObject || take('[')) {
            return container(isObject);
        }
        return (take('"') ? stringValue(first) : literal(first)) && m_walk.close();
    }

    bool stringValue(std::size_t first) {
        m_walk.top().type = "string";
        std::string_view content;
        if (verbatimString(content)) {
            m_walk.text += since(first);
            return true;
        }
        if (!string(content)) {
            return false;
        }
        m_walk.appendText(asBytes(content));
        return true;
    }

    bool literal(std::size_t first) {
        PayloadNode& node = m_walk.top();
        if (take("null")) {
            node.type = "null";
        } else if (take("true") || take("false")) {
            node.type = "boolean";
        } else {
            node.type = "number";
            if (m_dialect == JsonDialect::OfRecords && (take("NaN") || take("Infinity") || take("-Infinity"))) {
                m_walk.warn(fmt::format("{} is not standard JSON", since(first)), first);
                m_walk.appendText(asBytes(since(first)));
                return true;
            }
            if (!number()) {
                return false;
            }
        }
        m_walk.text += since(first);
        return true;
    }

    PayloadWalk& m_walk;
    JsonDialect m_dialect;
};

}  // namespace

bool walkJson(PayloadWalk& walk, JsonDialect dialect) {
    return JsonWalker(walk, dialect).document();
}

std::string_view trimmedJson(std::string_view text) {
    constexpr std::string_view kBlanks = " \t\r\n";
    if (text.starts_with(kUtf8ByteOrderMark)) {
        text.remove_prefix(kUtf8ByteOrderMark.size());
    }
    while (!text.empty() && kBlanks.contains(text.front())) {
        text.remove_prefix(1);
    }
    while (!text.empty() && kBlanks.contains(text.back())) {
        text.remove_suffix(1);
    }
    return text;
}

std::string unquotedJson(std::string_view json) {
    if (!json.starts_with('"')) {
        return std::string(json);
    }
    if (json.find('\\') == std::string_view::npos) {
        return std::string(json.substr(1, json.size() - 2));
    }
    const auto parsed = nlohmann::json::parse(json, nullptr, false);
    return parsed.is_string() ? parsed.get<std::string>() : std::string(json);
}

}  // namespace brokerscope
