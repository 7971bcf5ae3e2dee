#include "core/security/jaas.h"

#include "core/base/strings/ascii.h"
#include "core/security/config_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <optional>

namespace brokerscope {
namespace {

// As Kafka sets up its java.io.StreamTokenizer. A provider's reference is replaced before that, by anything.
bool isJavaWord(std::string_view text) {
    constexpr unsigned char kLastAscii = 0x7f;
    const auto isFirst = [](char c) {
        return (asciiLower(c) >= 'a' && asciiLower(c) <= 'z') || c == '_' || c == '$' ||
               static_cast<unsigned char>(c) > kLastAscii;
    };
    const auto isLater = [&isFirst](char c) { return isFirst(c) || (c >= '0' && c <= '9') || c == '.' || c == '-'; };
    const std::string_view word = text.substr(0, text.find("/*"));
    return text.find("${") != std::string_view::npos ||
           (!word.empty() && isFirst(word.front()) && std::ranges::all_of(word, isLater));
}

class JaasScanner {
public:
    explicit JaasScanner(std::string_view text) : m_text(text) {}

    bool isAtEnd() {
        skipBlanksAndComments();
        return m_at == m_text.size();
    }

    bool take(char sign) {
        const bool isNext = !isAtEnd() && m_text[m_at] == sign;
        m_at += isNext ? 1 : 0;
        return isNext;
    }

    bool isAtQuote() { return !isAtEnd() && (m_text[m_at] == '"' || m_text[m_at] == '\''); }

    std::optional<std::string> value() {
        for (const char quote : {'"', '\''}) {
            if (take(quote)) {
                return quotedUpTo(quote);
            }
        }
        const std::size_t end = std::min(m_text.find_first_of(" \t\r\n=;\"'", m_at), m_text.size());
        const std::size_t begin = std::exchange(m_at, end);
        return begin == end ? std::nullopt : std::optional(std::string(m_text.substr(begin, end - begin)));
    }

    std::unexpected<Error> expected(std::string_view what) const {
        return failure(MessageId::Other, {fmt::format("expected {} at character {} of the value", what, m_at + 1)});
    }

private:
    void skipBlanksAndComments() {
        while (true) {
            m_at = std::min(m_text.find_first_not_of(" \t\r\n", m_at), m_text.size());
            const std::string_view opening = m_text.substr(m_at, 2);
            if (opening != "/*" && opening != "//") {
                return;
            }
            const std::string_view closing = opening == "/*" ? "*/" : "\n";
            const std::size_t end = m_text.find(closing, m_at + 2);
            m_at = end == m_text.npos ? m_text.size() : end + closing.size();
        }
    }

    std::optional<std::string> quotedUpTo(char quote) {
        std::string out;
        while (m_at < m_text.size()) {
            const char next = m_text[m_at++];
            if (next == quote) {
                return out;
            }
            out += next == '\\' && m_at < m_text.size() ? escape() : std::string(1, next);
        }
        return std::nullopt;
    }

    // As java.io.StreamTokenizer reads what follows a backslash.
    std::string escape() {
        const std::size_t begin = m_at;
        const std::size_t end = std::min(m_text.size(), begin + (m_text[begin] <= '3' ? 3 : 2));
        char16_t octal = 0;
        for (; m_at < end && m_text[m_at] >= '0' && m_text[m_at] <= '7'; ++m_at) {
            octal = static_cast<char16_t>(octal * 8 + m_text[m_at] - '0');
        }
        if (m_at > begin) {
            return utf8OfCodePoint(octal);
        }
        const char letter = m_text[m_at++];
        const std::size_t named = std::string_view("abfnrtv").find(letter);
        return {named == m_text.npos ? letter : "\a\b\f\n\r\t\v"[named]};
    }

    std::string_view m_text;
    std::size_t m_at = 0;
};

}  // namespace

Result<JaasEntry> parseJaas(std::string_view text) {
    JaasScanner scanner(text);
    JaasEntry entry{scanner.value().value_or(""), {}};
    const std::string flag = asciiLowered(scanner.value().value_or(""));
    if (flag != "required" && flag != "requisite" && flag != "sufficient" && flag != "optional") {
        return scanner.expected("a login module and \"required\", ending");
    }
    while (!scanner.isAtEnd()) {
        if (scanner.take(';')) {
            entry.hasSemicolon = true;
            break;
        }
        auto name = scanner.value();
        if (!name || !scanner.take('=')) {
            return scanner.expected("NAME=\"VALUE\"");
        }
        const bool isQuoted = scanner.isAtQuote();
        auto value = scanner.value();
        if (!value) {
            return scanner.expected("a value with its closing quote");
        }
        if (!isQuoted && !isJavaWord(*value)) {
            entry.optionsWithoutQuotes.push_back(*name);
        }
        entry.options.emplace_back(std::move(*name), std::move(*value));
    }
    return scanner.isAtEnd() ? Result<JaasEntry>(std::move(entry)) : scanner.expected("nothing after \";\"");
}

}  // namespace brokerscope
