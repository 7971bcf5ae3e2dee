#include "core/payloads/formats/json_walker.h"

#include <cctype>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <utility>

namespace brokerscope {

namespace {

class JsonWalker {
public:
    explicit JsonWalker(PayloadWalk& walk) : m_walk(walk) {}

    bool document() {
        skip(isBlank);
        const bool isRead = value({}, m_walk.at);
        skip(isBlank);
        return isRead;
    }

private:
    static bool isBlank(std::uint8_t byte) {
        return byte <= ' ' && (byte == ' ' || byte == '\t' || byte == '\r' || byte == '\n');
    }
    static bool isDigit(std::uint8_t byte) { return byte >= '0' && byte <= '9'; }
    static bool isPlainInString(std::uint8_t byte) { return byte >= ' ' && byte != '"' && byte != '\\'; }

    std::string_view rest() const { return asText(m_walk.bytes).substr(m_walk.at); }
    std::string_view since(std::size_t from) const { return asText(m_walk.bytes).substr(from, m_walk.at - from); }

    bool expected(std::string_view what) {
        return m_walk.fail(
            fmt::format("invalid JSON: expected {}{}", what, rest().empty() ? ", but the bytes end" : ""), m_walk.at);
    }

    template <typename Predicate>
    bool skip(Predicate isSkipped) {
        const ByteView bytes = m_walk.bytes;
        std::size_t at = m_walk.at;
        while (at < bytes.size() && isSkipped(bytes[at])) {
            ++at;
        }
        return std::exchange(m_walk.at, at) != at;
    }

    bool take(char token) {
        const bool isThere = m_walk.at < m_walk.bytes.size() && static_cast<char>(m_walk.bytes[m_walk.at]) == token;
        m_walk.at += isThere ? 1 : 0;
        return isThere;
    }

    bool take(std::string_view token) {
        const bool isThere = rest().starts_with(token);
        m_walk.at += isThere ? token.size() : 0;
        return isThere;
    }

    bool punctuation(char token) {
        skip(isBlank);
        return take(token);
    }

    bool string(std::string_view& content) {
        const std::size_t from = m_walk.at - 1;
        bool hasEscape = false;
        for (skip(isPlainInString); !take('"'); skip(isPlainInString)) {
            hasEscape = take('\\') || hasEscape;
            if (rest().empty() || m_walk.bytes[m_walk.at] < ' ') {
                return expected("a closing quote");
            }
            ++m_walk.at;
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
        if (!take('0') && !skip(isDigit)) {
            return expected("a value");
        }
        if (take('.') && !skip(isDigit)) {
            return expected("a digit");
        }
        if (take('e') || take('E')) {
            std::ignore = take('+') || take('-');
            return skip(isDigit) || expected("a digit");
        }
        return true;
    }

    bool member(bool hasName) {
        skip(isBlank);
        const std::size_t from = m_walk.at;
        std::string_view name;
        if (hasName &&
            !((take('"') || expected("a name in quotes")) && string(name) && (punctuation(':') || expected("\":\"")))) {
            return false;
        }
        skip(isBlank);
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
        PayloadNode& node = m_walk.top();
        if (take('"')) {
            node.type = "string";
            std::string_view content;
            if (!string(content)) {
                return false;
            }
            m_walk.appendText(asBytes(content));
            return m_walk.close();
        }
        if (take("null")) {
            node.type = "null";
        } else if (take("true") || take("false")) {
            node.type = "boolean";
        } else {
            node.type = "number";
            if (!number()) {
                return false;
            }
        }
        m_walk.text += since(first);
        return m_walk.close();
    }

    PayloadWalk& m_walk;
};

}  // namespace

bool walkJson(PayloadWalk& walk) {
    return JsonWalker(walk).document();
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

bool visitPayloadPath(const PayloadWalk& walk, std::uint32_t node, std::span<const PathStep> steps,
                      const std::function<bool(std::uint32_t)>& visit) {
    const PayloadNode& self = walk.nodes[node];
    if (steps.empty() && self.kind != PayloadKind::Array) {
        return self.kind != PayloadKind::Gap && visit(node);
    }
    const PathStep step = steps.empty() ? PathStep() : steps.front();
    const bool passesThrough = self.kind == PayloadKind::Array && !step.isElement;
    std::int64_t position = 0;
    for (std::uint32_t i = node + 1; i < self.end; i = walk.nodes[i].end, ++position) {
        const bool matches =
            step.isElement
                ? step.element == PathStep::kAny || step.element == position
                : passesThrough || std::ranges::equal(walk.nodes[i].name, step.name, [](char own, char written) {
                      return own == written || (written == '_' && std::ispunct(static_cast<unsigned char>(own)) != 0);
                  });
        if (matches && visitPayloadPath(walk, i, steps.subspan(passesThrough ? 0 : 1), visit)) {
            return true;
        }
    }
    return false;
}

}  // namespace brokerscope
