#include "core/capture/log_lines/json_record_splitter.h"

#include "core/capture/log_lines/log_time.h"
#include "core/capture/log_lines/log_wrapper.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxExportDepth = 64;
constexpr std::ptrdiff_t kMinSentenceBlanks = 2;
// A list that outgrows this holds records, even without timestamps.
constexpr std::size_t kMaxInnerListBytes = kMaxLogLineBytes / 4;
constexpr std::size_t kMaxLabelBytes = 4096;  // before a list
constexpr std::string_view kJsonBlanks = " \t\r\n";

bool looksLikeRecord(std::string_view element) {
    return std::ranges::count(element, ' ') >= kMinSentenceBlanks && findLogTime(element, 0).has_value();
}

// "[2026-01-02 ..." starts a plain line.
bool startsJsonContent(char opener, char next) {
    return next == '"' || (opener == '[' && (next == '{' || next == '['));
}

}  // namespace

bool JsonRecordSplitter::isNeededFor(std::string_view head) {
    // A Markdown fence or the command that printed it may come first.
    while ((head.starts_with("```") || head.starts_with("$ ") || head.starts_with('\n')) &&
           head.find('\n') != std::string_view::npos) {
        head.remove_prefix(head.find('\n') + 1);
    }
    head.remove_prefix(std::min(head.find_first_not_of(kJsonBlanks), head.size()));
    const std::size_t second = head.find_first_not_of(kJsonBlanks, 1);
    if (second == std::string_view::npos || (head[0] != '{' && head[0] != '[') ||
        !startsJsonContent(head[0], head[second])) {
        return false;
    }
    const std::string_view line = head.substr(0, head.find_first_of("\r\n"));
    const auto has = [line](std::string_view text) { return line.find(text) != std::string_view::npos; };
    return head[0] == '[' || !line.ends_with('}') || has("\":[") || has("\": [") || has("}{");
}

void JsonRecordSplitter::addChunk(std::string_view text) {
    for (std::size_t at = 0; at < text.size() && m_isWanted; ++at) {
        if (text[at] == '\n') {
            endLine();
        } else if (text[at] != '\r') {
            addCharacter(text[at]);
        }
    }
}

void JsonRecordSplitter::addCharacter(char c) {
    const bool isInString = !m_open.empty() && m_open.back().opener == '"';
    // The record of the previous line was cut off.
    if (std::exchange(m_isLineStart, false) && c == '{' && !m_open.empty() && m_open.back().opener == '{') {
        flush();
    }
    if ((c == ' ' || c == '\t') && !m_open.empty() && !isInString) {
        return;
    }
    if (m_text.empty()) {
        m_textLine = m_counts.lines + 1;
    }
    m_isOverlong = m_isOverlong || m_text.size() >= kMaxLogLineBytes;
    if (!m_isOverlong) {
        m_text += c;
    }
    if (!isInString) {
        addStructure(c);
    } else if (!std::exchange(m_isEscaped, !m_isEscaped && c == '\\') && c == '"') {
        closeValue();
    }
}

void JsonRecordSplitter::addStructure(char c) {
    if (m_isPlainLine || c == ' ' || c == '\t') {
        return;
    }
    const bool isFirstContent =
        m_open.size() == 1 && m_text.size() == m_open.front().start + 2 && !m_open.front().holdsRecords;
    const bool isNoValue = m_open.empty() && c != '{' && c != '[';
    if (isNoValue || m_open.size() > kMaxExportDepth ||
        (isFirstContent && !startsJsonContent(m_open.front().opener, c))) {
        m_isPlainLine = true;
        m_open.clear();
    } else if (c == '{' || c == '[' || c == '"') {
        m_open.push_back({c, m_text.size() - 1, m_counts.lines + 1});
    } else if (c == '}' || c == ']') {
        closeValue();
    } else if (c == ',' && m_open.back().holdsRecords) {
        m_text.resize(m_open.back().start + 1);
    }
}

void JsonRecordSplitter::closeValue() {
    const OpenValue value = std::move(m_open.back());
    m_open.pop_back();
    if (m_open.empty()) {
        flush();
        return;
    }
    OpenValue& list = m_open.back();
    const std::string_view text = m_text;
    const std::string_view element = text.substr(value.start);
    if (list.opener != '[') {
        return;
    }
    if (!list.holdsRecords) {
        // These hold fields: [["time", "line"]], [[{"field": …}]] and [{"message": ["line"]}].
        const bool isInList = m_open.size() > 1 && m_open[m_open.size() - 2].opener == '[';
        const bool isFirstOfInner =
            value.start == list.start + 1 && std::ranges::count(m_open, '[', &OpenValue::opener) > 1;
        const bool isField =
            value.opener == '"' ? isInList || isFirstOfInner : isInList && element.starts_with(R"({"field":)");
        const bool isLong = text.size() - list.start > kMaxInnerListBytes;
        if (isField || (m_open.size() > 1 && !isLong && !looksLikeRecord(element))) {
            return;
        }
        list.holdsRecords = true;
        const std::size_t owner = m_open.size() > 1 ? m_open[m_open.size() - 2].start : list.start;
        list.origin = logOrigin(text.substr(owner, std::min(list.start - owner, kMaxLabelBytes)));
        if (value.start > list.start + 1) {
            passOn(text.substr(list.start, value.start - list.start), list.line);
        }
    }
    if (std::exchange(m_isOverlong, false)) {
        ++m_counts.overlong;
    } else if (list.origin.empty()) {
        passOn(element, value.line);
    } else {
        passOn("{\"pod\":" + list.origin + ",\"record\":" + std::string(element) + '}', value.line);
    }
    m_text.resize(list.start + 1);
}

void JsonRecordSplitter::endLine() {
    if (m_open.empty() || m_open.back().opener == '"') {
        flush();
    }
    ++m_counts.lines;
    m_isLineStart = true;
}

void JsonRecordSplitter::flush() {
    if (std::exchange(m_isOverlong, false)) {
        ++m_counts.overlong;
    } else if (!m_text.empty()) {
        passOn(plainLogText(m_text), m_textLine);
    }
    m_text.clear();
    m_open.clear();
    m_isEscaped = false;
    m_isPlainLine = false;
}

void JsonRecordSplitter::passOn(std::string_view record, std::uint64_t line) {
    m_lastNumber = std::max(line, m_lastNumber + 1);
    m_isWanted = m_isWanted && m_sinks.line(record, m_lastNumber);
}

LogLineCounts JsonRecordSplitter::finish(bool isComplete) {
    if (isComplete) {
        flush();
    }
    m_counts.lines = std::max(m_counts.lines + (m_isLineStart ? 0 : 1), m_lastNumber);
    return m_counts;
}

}  // namespace brokerscope
