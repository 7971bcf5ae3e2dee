#include "core/investigation/text_logs/log_pattern.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/parse_integer.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

// By LogField.
constexpr auto kLogFieldNames = std::to_array<std::string_view>({"epoch",          "count",
                                                                 "broker",         "hash",
                                                                 "offset",         "newOffset",
                                                                 "sessionMs",      "pollMs",
                                                                 "durationMs",     "partition",
                                                                 "size",           "limit",
                                                                 "version",        "handle",
                                                                 "state",          "type",
                                                                 "topic",          "topicId",
                                                                 "topicPartition", "api",
                                                                 "library",        "address",
                                                                 "member",         "successor",
                                                                 "leader",         "instance",
                                                                 "client",         "host",
                                                                 "protocol",       "group",
                                                                 "members",        "reason",
                                                                 "error",          "partitions",
                                                                 "pending",        "shape",
                                                                 "listeners",      "controllerListeners"});
constexpr std::size_t kShortLiteral = 24;  // it needs its "=", although a few JSON writers escape that
constexpr std::size_t kMaxLogNameBytes = 512;

// Without a bracket that was opened before, and without the logger that a layout appends: "(kafka.server.X)".
std::string_view untilMessageEnd(std::string_view text) {
    int depth = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        depth += text[at] == '(' ? 1 : text[at] == ')' ? -1 : 0;
        const std::string_view rest = text.substr(at);
        if (depth < 0 || rest.starts_with(" (org.") || rest.starts_with(" (kafka.")) {
            return text.substr(0, at);
        }
    }
    return text;
}

std::string_view trailingValue(LogField field, std::string_view rest) {
    if (field <= LogField::Handle) {
        return rest.substr(0, rest.find_first_not_of("-0123456789"));
    }
    rest = untilMessageEnd(field < LogField::Members ? rest.substr(0, rest.find_first_of(" \t,;\"")) : rest);
    return rest.substr(0, rest.find_last_not_of(" .") + 1);
}

}  // namespace

bool fitsField(const LogCapture& capture) {
    if (capture.field <= LogField::Handle) {
        return parseInteger<std::int64_t>(capture.text).has_value();
    }
    return capture.field >= LogField::Members ||
           (capture.text.size() <= kMaxLogNameBytes &&
            (capture.field >= LogField::Member || capture.text.find(' ') == std::string_view::npos));
}

LogField logFieldByName(std::string_view name) {
    return static_cast<LogField>(std::ranges::find(kLogFieldNames, name) - kLogFieldNames.begin());
}

LogPattern::LogPattern(std::string_view pattern) : m_literals(1) {
    for (std::size_t at = 0; at < pattern.size(); ++at) {
        const bool isBrace = pattern.substr(at).starts_with("{{");
        if (pattern[at] != '{' || isBrace) {
            m_literals.back() += asciiLower(pattern[at]);
            at += isBrace ? 1 : 0;
            continue;
        }
        const std::string_view name = pattern.substr(at + 1, pattern.find('}', at) - at - 1);
        m_fields.push_back(logFieldByName(name));
        m_literals.emplace_back();
        at += name.size() + 1;
    }
    for (std::size_t index = 0; index < m_literals.size(); ++index) {
        const std::string& literal = m_literals[index];
        for (std::size_t from = 0; from < literal.size();) {
            const std::size_t end = std::min(
                literal.find_first_of(literal.size() > kShortLiteral ? "\"'/<>=" : "\"'/<>", from), literal.size());
            if (end - from > m_anchor.size()) {
                m_anchor = literal.substr(from, end - from);
                m_anchorLiteral = index;
            }
            from = end + 1;
        }
    }
    if (m_anchor.size() < kMinLogAnchorBytes) {
        const auto longest = std::ranges::max_element(m_literals, {}, &std::string::size);
        m_anchor = *longest;
        m_anchorLiteral = static_cast<std::size_t>(longest - m_literals.begin());
    }
}

// Empty: one is missing.
std::vector<std::size_t> LogPattern::findLiterals(std::string_view lowered) const {
    const std::size_t anchorAt = lowered.find(m_literals[m_anchorLiteral]);
    if (anchorAt == std::string_view::npos) {
        return {};
    }
    std::vector<std::size_t> starts(m_literals.size(), anchorAt);
    for (std::size_t index = m_anchorLiteral; index-- > 0;) {
        // As a word of its own if possible: a name may end like the literal.
        const std::string_view before = lowered.substr(0, starts[index + 1]);
        const std::size_t word = index == 0
                                     ? std::min(before.rfind("] " + m_literals[0]), before.rfind(": " + m_literals[0]))
                                     : std::string_view::npos;
        starts[index] = m_literals[index].empty()        ? before.find_last_of(" \t|[\"=(") + 1
                        : word != std::string_view::npos ? word + 2
                                                         : before.rfind(m_literals[index]);
        if (starts[index] == std::string_view::npos) {
            return {};
        }
    }
    for (std::size_t index = m_literals[0].empty() ? 2 : 1; index < m_literals.size(); ++index) {
        starts[index] = m_literals[index].empty()
                            ? lowered.size()
                            : lowered.find(m_literals[index], starts[index - 1] + m_literals[index - 1].size());
        if (starts[index] == std::string_view::npos) {
            return {};
        }
    }
    return starts;
}

std::optional<std::size_t> LogPattern::match(std::string_view text, std::string_view lowered,
                                             std::vector<LogCapture>& captures) const {
    const std::vector<std::size_t> starts = findLiterals(lowered);
    if (starts.empty()) {
        return std::nullopt;
    }
    const std::size_t before = captures.size();
    for (std::size_t index = 0; index < m_fields.size(); ++index) {
        const std::size_t from = starts[index] + m_literals[index].size();
        LogCapture capture{m_fields[index], text.substr(from, starts[index + 1] - from),
                           text.substr(starts[index], from - starts[index])};
        capture.text = m_literals[index + 1].empty() ? trailingValue(capture.field, capture.text) : capture.text;
        if (!fitsField(capture)) {
            captures.resize(before);
            return std::nullopt;
        }
        if (capture.field != LogField::Skipped) {
            captures.push_back(capture);
        }
    }
    return starts.front();
}

}  // namespace brokerscope
