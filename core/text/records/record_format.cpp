#include "core/text/records/record_format.h"

#include "core/payloads/formats/json_walker.h"
#include "core/payloads/payload_decoder.h"
#include "core/text/formats/assignment_text.h"
#include "core/value/filter/filter_path.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::string_view kFormatTokens = "tpoTksKSh";
constexpr std::string_view kFormatEscapes = "nrt\\";
constexpr std::string_view kFormatEscaped = "\n\r\t\\";

void appendFormatted(std::string& out, std::string_view text, bool isForTerminal) {
    if (isForTerminal) {
        out += escapedName(text);
    } else {
        out += text;
    }
}

void appendFormattedHeaders(std::string& out, const RecordView& record, bool isForTerminal) {
    RecordHeaders headers(record);
    std::string_view separator;
    for (RecordHeaderView header; headers.next(header); separator = ",") {
        out += separator;
        appendFormatted(out, header.key, isForTerminal);
        out += '=';
        appendFormatted(out, header.value.isNull ? "NULL" : asText(header.value.bytes), isForTerminal);
    }
}

// Several values are joined by commas. A key or value that is not decoded is its bytes.
std::string payloadFieldText(PayloadDecoder* payloads, const RecordView& record, std::span<const PathStep> path) {
    const bool isKey = path.front().name == "key";
    std::string text;
    std::string_view separator;
    const auto add = [&](std::string_view json) {
        text.append(std::exchange(separator, ",")) += unquotedJson(json);
        return false;
    };
    const bool isDecoded =
        payloads != nullptr &&
        payloads->visitPath(record, isKey ? RecordSide::Key : RecordSide::Value, path.subspan(1), add);
    return isDecoded || path.size() > 1 ? text : std::string(asText((isKey ? record.key : record.value).bytes));
}

std::int64_t sizeOrNull(const NullableBytes& bytes) {
    return bytes.isNull ? -1 : static_cast<std::int64_t>(bytes.bytes.size());
}

}  // namespace

Result<RecordFormat> RecordFormat::parse(std::string_view format) {
    RecordFormat parsed;
    parsed.m_parts.emplace_back();
    for (std::size_t at = 0; at < format.size(); ++at) {
        Part& part = parsed.m_parts.back();
        const char mark = format[at];
        if (mark != '%' && mark != '\\') {
            part.text += mark;
            continue;
        }
        const char letter = ++at < format.size() ? format[at] : '\0';
        if (letter == mark) {
            part.text += mark;
        } else if (const std::size_t escape = kFormatEscapes.find(letter);
                   mark == '\\' && escape != std::string_view::npos) {
            part.text += kFormatEscaped[escape];
        } else if (mark == '%' && letter == '{') {
            const std::size_t end = format.find('}', at);
            const auto path = FilterPath::parse(format.substr(at + 1, end - at - 1));
            if (end == std::string_view::npos || !path || path->scope != PathScope::Message ||
                (path->steps.front().name != "key" && path->steps.front().name != "value")) {
                return failure(MessageId::Other,
                               {fmt::format("expected %{{key}}, %{{value}} or %{{value.PATH}} at column {}", at)});
            }
            part.token = letter;
            part.path = path->steps;
            parsed.m_parts.emplace_back();
            at = end;
        } else if (mark == '%' && kFormatTokens.find(letter) != std::string_view::npos) {
            part.token = letter;
            parsed.m_parts.emplace_back();
        } else {
            return failure(
                MessageId::Other,
                {fmt::format(R"(unknown token at column {}; use %t %p %o %T %k %s %K %S %h %% \n \r \t \\)", at)});
        }
    }
    return parsed;
}

void RecordFormat::append(std::string& out, std::string_view topic, std::int32_t partition, const RecordView& record,
                          bool isForTerminal, PayloadDecoder* payloads) const {
    for (const Part& part : m_parts) {
        out += part.text;
        const NullableBytes& bytes = part.token == 'k' || part.token == 'K' ? record.key : record.value;
        switch (part.token) {
            case 't':
                appendFormatted(out, topic, isForTerminal);
                break;
            case 'p':
                out += fmt::format_int(partition).c_str();
                break;
            case 'o':
                out += fmt::format_int(record.offset).c_str();
                break;
            case 'T':
                out += fmt::format_int(record.timestamp).c_str();
                break;
            case 'k':
            case 's':
                appendFormatted(out, asText(bytes.bytes), isForTerminal);
                break;
            case 'K':
            case 'S':
                out += fmt::format_int(sizeOrNull(bytes)).c_str();
                break;
            case '{':
                appendFormatted(out, payloadFieldText(payloads, record, part.path), isForTerminal);
                break;
            case 'h':
                appendFormattedHeaders(out, record, isForTerminal);
                break;
            default:
                break;
        }
    }
}

}  // namespace brokerscope
