#include "core/capture/log_lines/log_lines.h"

#include "core/base/files/text_decoder.h"
#include "core/base/strings/uuid.h"
#include "core/capture/log_lines/csv_layout.h"
#include "core/capture/log_lines/json_record_splitter.h"
#include "core/capture/log_lines/keyed_values.h"
#include "core/capture/log_lines/log_time.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kLogChunkBytes = std::size_t{256} * 1024;

bool isUuidCharacter(char c) {
    return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || c == '-';
}

bool breaksUuid(std::string_view before, std::string_view after) {
    constexpr std::size_t kLength = 36;
    if (before.size() < kLength || !isUuidCharacter(before.back())) {
        return false;
    }
    after = after.substr(0, kLength);
    const auto length = static_cast<std::size_t>(std::ranges::find_if_not(after, isUuidCharacter) - after.begin());
    before.remove_prefix(before.size() - (kLength - length));
    return length > 0 && std::ranges::all_of(before, isUuidCharacter) &&
           Uuid::fromString(std::string(before).append(after.substr(0, length))).has_value();
}

// Where the text of "2026-01-02T03:04:05.123456789Z stdout P text" starts; 0: it is no CRI line with that tag.
std::size_t criTextStart(std::string_view line, char tag) {
    const std::size_t blank =
        line.size() > 30 && line[10] == 'T' ? line.substr(0, 36).find(" std") : std::string_view::npos;
    return blank != std::string_view::npos && line.size() >= blank + 10 && line[blank + 8] == tag &&
                   line[blank + 9] == ' '
               ? blank + 10
               : 0;
}

// The width that a good part of the lines fill and none exceeds; 0: they are not wrapped.
std::size_t wrapWidth(std::string_view head) {
    // The rows of kafka-consumer-groups are padded to one width.
    if (head.find("LOG-END-OFFSET") != std::string_view::npos) {
        return 0;
    }
    std::vector<std::size_t> lengths;
    for (std::size_t end = 0; (end = head.find('\n')) != std::string_view::npos; head.remove_prefix(end + 1)) {
        lengths.push_back(end - (head.substr(0, end).ends_with('\r') ? 1 : 0));
    }
    const std::size_t width = lengths.empty() ? 0 : std::ranges::max(lengths);
    const auto full = std::ranges::count(lengths, width);
    return width >= 40 && width <= 250 && full >= 2 && full * 3 >= std::ssize(lengths) ? width : 0;
}

// console.log and pino-pretty put the fields of a message on lines of their own.
bool startsIndentedFields(std::string_view line) {
    return std::ranges::any_of(std::array{"timestamp: ", "namespace: ", "logger: ", "groupId: "},
                               [line](const char* key) { return withoutIndent(line).starts_with(key); });
}

// Empty: the line starts no field.
std::string_view yamlKey(std::string_view line) {
    const std::string_view word = line.substr(0, line.find(' '));
    return word.ends_with(':') && word[0] >= 'a' && word.find('.') == std::string_view::npos
               ? word.substr(0, word.size() - 1)
               : std::string_view();
}

// Holds each line back until the next shows whether it continues it.
class LineJoiner {
public:
    explicit LineJoiner(const LogLineSinks& sinks) : m_sinks(sinks) {}

    void addChunk(std::string_view text) {
        if (std::exchange(m_isFirst, false)) {
            m_width = wrapWidth(text);
            m_lineEnd =
                text.find('\n') == std::string_view::npos && text.find('\r') != std::string_view::npos ? '\r' : '\n';
        }
        const bool isPlain = std::ranges::none_of(std::array{'\0', '\x1b', '\xc2'},
                                                  [text](char c) { return text.find(c) != std::string_view::npos; });
        for (std::size_t end = 0; m_isWanted && (end = text.find(m_lineEnd)) != std::string_view::npos;
             text.remove_prefix(end + 1)) {
            if (isPlain && m_partial.empty() && !m_isOverlong && !m_isBinary) {
                addLine(text.substr(0, end));
            } else {
                addPart(text.substr(0, end));
                endParts();
            }
        }
        addPart(text);
    }

    LogLineCounts finish(bool isComplete) {
        if (isComplete && (!m_partial.empty() || m_isOverlong || m_isBinary)) {
            endParts();
        }
        release();
        return m_counts;
    }

    bool isWanted() const { return m_isWanted; }

private:
    void addPart(std::string_view part) {
        const auto zeros = static_cast<std::size_t>(std::ranges::count(part, '\0'));
        m_isBinary = m_isBinary || zeros > 0;
        m_isOverlong = m_isOverlong || m_partial.size() + part.size() - zeros > kMaxLogLineBytes;
        if (!m_isOverlong) {
            m_partial += part;
        }
        if (zeros > 0) {
            std::erase(m_partial, '\0');
        }
    }

    void endParts() {
        addLine(m_isOverlong ? std::string() : plainLogText(m_partial));
        m_counts.overlong += std::exchange(m_isOverlong, false) ? 1 : 0;
        m_counts.binary += std::exchange(m_isBinary, false) ? 1 : 0;
        m_partial.clear();
    }

    void addLine(std::string_view line) {
        line.remove_suffix(line.ends_with('\r') ? 1 : 0);
        ++m_counts.lines;
        const bool hasRoom = m_held.size() + line.size() <= kMaxLogLineBytes;
        // Copying from a terminal drops a blank in the last column.
        const bool isWrapped = m_width > 0 && !m_csv && !m_isInYaml &&
                               (m_lastLength == m_width || m_lastLength + 1 == m_width) &&
                               !findLogTime(line.substr(0, 60), 0) && !line.starts_with(m_held.substr(0, 8));
        if (m_counts.lines <= kMaxCsvHeaderLine && !m_csv) {
            m_csv = CsvLayout::fromHeader(line);
        }
        const bool continuesCell = m_isInCell && hasRoom;
        m_isInCell = m_csv && m_csv->endsInCell(line, continuesCell);
        m_isInFields = m_heldNumber > 0 && line.starts_with("  ") && (m_isInFields || startsIndentedFields(line));
        m_isInYaml = line == "---" || (m_isInYaml && (line.empty() || line.starts_with(' ') || !yamlKey(line).empty()));
        if (m_isInYaml && hasRoom && line != "---") {
            addYamlLine(line);
        } else if (continuesCell) {
            m_held.append("\n").append(line);
        } else if (hasRoom && m_isInFields) {
            m_held += line;
        } else if (hasRoom && m_isSplit) {
            m_held += line.substr(criTextStart(line, 'P') + criTextStart(line, 'F'));
        } else if (hasRoom && (isWrapped || breaksUuid(m_held, line))) {
            m_held.append(isWrapped && m_lastLength < m_width ? " " : "").append(line);
        } else {
            release();
            m_held = line;
            m_heldNumber = m_counts.lines;
        }
        m_isSplit = criTextStart(line, 'P') > 0;
        m_lastLength = line.size();
    }

    // A document, as gcloud prints it, becomes one flat JSON record. A line that is indented below a value continues
    // it.
    void addYamlLine(std::string_view line) {
        std::string_view text = withoutIndent(line);
        const std::size_t indent = line.size() - text.size();
        const bool isFirst = !m_held.ends_with("\"}");
        m_held.resize(isFirst ? 0 : m_held.size() - 2);
        if (const std::string_view key = yamlKey(text); isFirst || (!key.empty() && indent <= m_yamlValueIndent)) {
            m_held.append(isFirst ? "{\"" : "\",\"").append(key).append("\":\"");
            text.remove_prefix(std::min(text.size(), text.find_first_not_of(": '", key.size())));
            m_yamlValueIndent = text.empty() ? SIZE_MAX : indent;
        } else {
            m_held += ' ';
        }
        for (std::size_t at = 0; at < text.size(); ++at) {
            const bool isQuote = text.substr(at) == "'" || text.substr(at).starts_with("''");
            at += isQuote ? 1 : 0;
            m_held.append(text.substr(at, 1).find_first_of("\"\\") == 0 ? "\\" : "").append(text.substr(at, 1));
        }
        m_held += "\"}";
    }

    void release() { m_isWanted = m_isWanted && (m_heldNumber == 0 || m_sinks.line(m_held, m_heldNumber)); }

    const LogLineSinks& m_sinks;
    LogLineCounts m_counts;
    std::string m_partial;  // the line that the last chunk ended in
    std::string m_held;
    std::uint64_t m_heldNumber = 0;
    std::size_t m_width = 0;
    std::size_t m_lastLength = 0;
    char m_lineEnd = '\n';
    bool m_isFirst = true;
    bool m_isWanted = true;
    std::optional<CsvLayout> m_csv;
    bool m_isInCell = false;
    bool m_isInFields = false;
    bool m_isInYaml = false;
    std::size_t m_yamlValueIndent = SIZE_MAX;
    bool m_isSplit = false;
    bool m_isOverlong = false;
    bool m_isBinary = false;
};

}  // namespace

std::string plainLogText(std::string_view text) {
    std::string plain;
    for (std::size_t at = 0; (at = text.find("\x1b[")) != std::string_view::npos;) {
        plain += text.substr(0, at);
        text.remove_prefix(std::min(text.find_first_not_of("0123456789;", at + 2), text.size() - 1) + 1);
    }
    plain += text;
    std::string spaced;
    text = plain;
    for (std::size_t at = 0; (at = text.find("\xc2\xa0")) != std::string_view::npos; text.remove_prefix(at + 2)) {
        spaced.append(text.substr(0, at)) += ' ';
    }
    return spaced.append(text);
}

Result<LogLineCounts> readLogLines(const ByteSource& source, const LogLineSinks& sinks) {
    LineJoiner joiner(sinks);
    JsonRecordSplitter splitter(sinks);
    std::optional<bool> isJson;
    const auto addChunk = [&](std::string_view text) {
        if (!isJson) {
            isJson = JsonRecordSplitter::isNeededFor(text);
        }
        *isJson ? splitter.addChunk(text) : joiner.addChunk(text);
    };
    const auto finish = [&](bool isComplete) {
        return isJson == true ? splitter.finish(isComplete) : joiner.finish(isComplete);
    };
    TextDecoder decoder;
    ByteBuffer buffer(std::clamp<std::uint64_t>(source.size().value_or(0), 64, kLogChunkBytes));
    // Rotation by copytruncate leaves a hole at the start.
    for (std::uint64_t offset = source.skipHole(0); joiner.isWanted() && splitter.isWanted();) {
        const auto size = source.read(offset, buffer);
        if (!size) {
            return std::unexpected(size.error());
        }
        addChunk(decoder.decode(asText(ByteView(buffer).first(*size)), *size == 0));
        if (const auto& error = decoder.error()) {
            finish(true);
            return std::unexpected(*error);
        }
        offset += *size;
        if (*size == 0 || !sinks.progress(offset)) {
            return finish(*size == 0);
        }
    }
    return finish(false);
}

LogLineCounts splitLogLines(std::string_view text, const LogLineSinks& sinks) {
    const auto split = [text](auto&& splitter) {
        splitter.addChunk(text);
        return splitter.finish(true);
    };
    return JsonRecordSplitter::isNeededFor(text) ? split(JsonRecordSplitter(sinks)) : split(LineJoiner(sinks));
}

}  // namespace brokerscope
