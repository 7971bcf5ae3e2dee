#include "core/workbench/config/variable_entries.h"

#include "core/base/strings/text_conversion.h"
#include "core/security/config_text.h"
#include "core/workbench/config/regex_pattern.h"

namespace brokerscope {
namespace {

enum AssignmentPart : std::uint8_t { Prefix = 1, Name, DoubleQuoted, SingleQuoted, Unquoted };

// Several may share a line. An unquoted value ends only before a name in capitals, since a JAAS entry has ";" and "=".
const RegexPattern& assignmentPattern() {
    static const RegexPattern s_assignment(
        R"re((?:^|\G[;&]*)[ \t]*(?:&&?[ \t]*)?((?:export|(?i:set)|-e?)[ \t]+"?|(?i:\$env:)|)(\w+)[ \t]*=[ \t]*)re"
        R"re((?:"((?:[^"\\`]|[\\`][\s\S])*+)"|'([^']*(?:''[^']*)*+)'|(.*?)(?=$|[ \t]+#|[ \t]+\\$)re"
        R"re(|(?:;|[ \t]*&&?)[ \t]*(?:export |(?i:set )"?|(?i:\$env:))?[A-Z][A-Z0-9_]+=|[ \t]+(?:-e )?[A-Z0-9]+_[A-Z0-9_]+=))|\n)re");
    return s_assignment;
}

// In a script and after other assignments, a final ";" is a separator. A .env file keeps it, and a JAAS entry needs
// one.
bool endsWithSeparator(const QRegularExpressionMatch& match) {
    static const RegexPattern s_jaasEnd(R"((?i)\S\s+(?:required|requisite|sufficient|optional)\b(?!.*;;$))");
    const QString prefix = match.captured(Prefix);
    const bool isInList =
        match.capturedView().startsWith(u';') || prefix.startsWith(u"export") || prefix.startsWith(u'$');
    const QString value = match.captured(Unquoted).trimmed();
    return isInList && value.endsWith(u';') && !s_jaasEnd.isIn(value.toStdString());
}

std::string assignedValue(const QRegularExpressionMatch& match) {
    static const RegexPattern s_dollar(R"(\$)");
    static const RegexPattern s_shellEscapedDollar(R"(\\\\(*SKIP)(*F)|\\\$)");
    static const RegexPattern s_shellEscape(R"(\\(?:\n|(["\\`])))");
    static const RegexPattern s_powerShellEscapedDollar(R"(``(*SKIP)(*F)|`\$)");
    static const RegexPattern s_powerShellEscape(R"(`(["`]))");
    static const RegexPattern s_powerShellVariable(R"((?i)\$\$(*SKIP)(*F)|\$(?|\{env:(\w+)\}|env:(\w+)))");
    static const RegexPattern s_doubledQuote("''");
    static const RegexPattern s_cmdVariable(R"(%([A-Z_][A-Z0-9_]+)%)");
    static const RegexPattern s_doubledDollar(R"(\$\$)");
    const auto part = [&match](AssignmentPart group) { return match.captured(group).toStdString(); };
    const QString prefix = match.captured(Prefix).toLower();
    if (match.hasCaptured(SingleQuoted)) {
        return s_dollar.replaced(s_doubledQuote.replaced(part(SingleQuoted), prefix.startsWith(u'$') ? "'" : ""), "$$");
    }
    std::string value = part(DoubleQuoted) + part(Unquoted);
    if (endsWithSeparator(match)) {
        value.erase(value.rfind(';'));
    }
    if (prefix.endsWith(u'"') && value.ends_with('"')) {
        value.pop_back();
    }
    if (prefix.startsWith(u"set")) {
        return s_cmdVariable.replaced(s_dollar.replaced(value, "$$"), R"(${\1})");
    }
    // A password may have "$$", which is of no use as a process id.
    value = s_doubledDollar.replaced(value, "$$$$");
    if (prefix.startsWith(u'$')) {
        value = s_powerShellEscape.replaced(s_powerShellEscapedDollar.replaced(value, "$$"), R"(\1)");
        return s_powerShellVariable.replaced(value, R"(${\1})");
    }
    if (match.hasCaptured(DoubleQuoted)) {
        return s_shellEscape.replaced(s_shellEscapedDollar.replaced(value, "$$"), R"(\1)");
    }
    return value;
}

}  // namespace

bool hasKafkaVariable(std::string_view text) {
    static const RegexPattern s_name("KAFKA|BOOTSTRAP|SASL");
    for (const QRegularExpressionMatch& match : assignmentPattern().matchAll(text)) {
        if (s_name.isIn(match.captured(Name).toStdString())) {
            return true;
        }
    }
    return false;
}

ConfigDocument variableEntries(std::string_view text) {
    ConfigDocument entries;
    std::size_t line = 1;
    for (const QRegularExpressionMatch& match : assignmentPattern().matchAll(text)) {
        if (match.hasCaptured(Name)) {
            entries.push_back({match.captured(Name).toStdString(), std::string(trimmed(assignedValue(match))), line});
        }
        line += static_cast<std::size_t>(match.capturedView().count(u'\n'));
    }
    return entries;
}

}  // namespace brokerscope
