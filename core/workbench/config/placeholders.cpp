#include "core/workbench/config/placeholders.h"

#include "core/workbench/config/key_placement.h"
#include "core/workbench/config/regex_pattern.h"

#include <algorithm>
#include <cstdlib>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr int kMaxPlaceholderDepth = 16;
constexpr std::size_t kMaxExpandedBytes = 1U << 20U;
constexpr std::size_t kPlaceholderCostBytes = 256;  // limits the number of those that expand to nothing

// The position of the "}" that closes the placeholder at `begin`.
std::size_t placeholderEnd(std::string_view text, std::size_t begin) {
    int open = 0;
    for (std::size_t at = begin; at < text.size(); ++at) {
        if (text[at] == '{') {
            ++open;
        } else if (text[at] == '}' && --open == 0) {
            return at;
        }
    }
    return std::string_view::npos;
}

// The variable that provides a name: kafka.password may be set as KAFKA_PASSWORD. Empty: none does.
std::string variableFor(const std::string& name, bool mayBeEmpty) {
    static const RegexPattern s_separator(R"(\W)");
    const std::string upper = QString::fromStdString(s_separator.replaced(name, "_")).toUpper().toStdString();
    for (const std::string& variable : {name, upper}) {
        if (const char* value = std::getenv(variable.c_str()); value != nullptr && (mayBeEmpty || *value != '\0')) {
            return variable;
        }
    }
    return {};
}

bool refersTo(const std::string& value, const std::string& name, bool isShell) {
    return std::ranges::any_of(std::string_view(isShell ? "}:-?+" : "}:"),
                               [&](char end) { return value.find("${" + name + end) != std::string::npos; });
}

}  // namespace

std::string withLiteralDollars(const std::string& value) {
    return QString::fromStdString(value).replace(QString::fromUtf8(kLiteralDollar), QStringLiteral("$")).toStdString();
}

std::string withEnvironmentValues(const std::string& value) {
    const std::string opening = fmt::format("${{{}:", kEnvironmentProvider);
    std::string result;
    std::size_t at = 0;
    while (result.size() < kMaxExpandedBytes) {
        const std::size_t begin = value.find(opening, at);
        const std::size_t end = value.find('}', begin);
        if (end == std::string::npos) {
            break;
        }
        const std::string name = value.substr(begin + opening.size(), end - begin - opening.size());
        result += value.substr(at, begin - at) + qEnvironmentVariable(name.c_str()).toStdString();
        at = end + 1;
    }
    return result + value.substr(at);
}

std::string Placeholders::expand(const std::string& value) {
    return expand(withBraces(value), 0);
}

// Unless $NAME is defined or is a whole value, it is more likely a part of a password.
std::string Placeholders::withBraces(const std::string& value) const {
    static const RegexPattern s_dollar(R"(\$\$|(?<![^"'])\$([A-Z_][A-Z0-9_]+)(?![^"'])|\$([A-Za-z_]\w*))");
    if (!m_isShell) {
        return value;
    }
    const QString text = QString::fromStdString(value);
    std::string result;
    qsizetype at = 0;
    for (const QRegularExpressionMatch& match : s_dollar.matchAll(value)) {
        result += text.sliced(at, match.capturedStart() - at).toStdString();
        at = match.capturedEnd();
        const std::string name = (match.captured(1) + match.captured(2)).toStdString();
        if (name.empty()) {
            result += kLiteralDollar;
        } else if (match.hasCaptured(1) || m_values.contains(dottedKey(name)) || std::getenv(name.c_str()) != nullptr) {
            result += "${" + name + '}';
        } else {
            result += '$' + name;
        }
    }
    return result + text.sliced(at).toStdString();
}

std::string Placeholders::expand(const std::string& value, int depth) {
    m_expandedBytes += kPlaceholderCostBytes + value.size();
    std::string expanded;
    std::size_t at = 0;
    while (depth < kMaxPlaceholderDepth && m_expandedBytes < kMaxExpandedBytes) {
        const std::size_t begin = value.find("${", at);
        const std::size_t end = placeholderEnd(value, begin);
        if (end == std::string::npos) {
            break;
        }
        expanded += value.substr(at, begin - at) + replacement(value.substr(begin + 2, end - begin - 2), depth + 1);
        at = end + 1;
    }
    return expanded + value.substr(at);
}

std::string Placeholders::replacement(const std::string& body, int depth) {
    const std::string name = body.substr(0, body.find_first_of(m_isShell ? ":-?+" : ":"));
    const std::string rest = body.substr(name.size());
    const bool isReference = rest.starts_with(':') && std::ranges::count(m_providers, name) > 0;
    const bool isSecretHandler = rest.starts_with("::");  // Quarkus decrypts these
    const bool isAlternative = m_isShell && (rest.starts_with(":+") || rest.starts_with('+'));
    if (isReference || isSecretHandler || isAlternative) {
        return "${" + body + '}';
    }
    if (const std::string variable = variableFor(name, !rest.starts_with(":-")); !variable.empty()) {
        return fmt::format("${{{}:{}}}", kEnvironmentProvider, variable);
    }
    // KAFKA_PASSWORD=${KAFKA_PASSWORD:-x} passes a variable on; it does not define it.
    const auto own = m_values.find(dottedKey(name));
    const bool isEmpty = own != m_values.end() && own->second.empty() && m_isShell && rest.starts_with(":-");
    if (const std::string value = own != m_values.end() ? withBraces(own->second) : std::string();
        own != m_values.end() && !isEmpty && !refersTo(value, name, m_isShell)) {
        m_used.insert(own->first);
        return expand(value, depth);
    }
    const bool hasDefault = !rest.empty() && !(m_isShell && (rest.starts_with(":?") || rest.starts_with('?')));
    if (!hasDefault) {
        return "${" + name + '}';
    }
    return expand(rest.substr(m_isShell && rest.starts_with(":-") ? 2 : 1), depth);
}

std::string unfilledPlaceholder(std::string_view value, const std::vector<std::string>& providers, bool isLiteral) {
    static const RegexPattern s_whole(
        R"(\A(\{\{[ \w.-]+\}\}|<[A-Za-z][A-Za-z _-]*>|\$\{[A-Z][A-Z0-9_]*\})(?::\d+)?\z)");
    // The groups leave out what may be secret.
    static const RegexPattern s_anywhere(
        R"((?|(\{\{[ \w.-]+\}\})|\A(@[\w.-]+@)\z|\A(\{cipher\}|ENC\()|(\$\{([\w.-]+)\}?)))");
    if (std::string whole = s_whole.captured(value); !whole.empty() || isLiteral) {
        return whole;
    }
    for (const QRegularExpressionMatch& match : s_anywhere.matchAll(value)) {
        if (std::ranges::count(providers, match.captured(2).toStdString()) == 0) {
            return match.captured(1).toStdString();
        }
    }
    return {};
}

}  // namespace brokerscope
