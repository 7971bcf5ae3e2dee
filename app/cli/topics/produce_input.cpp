#include "app/cli/topics/produce_input.h"

#include "core/text/diagnostic_json.h"

#include <fmt/format.h>
#include <istream>
#include <ostream>
#include <utility>

namespace brokerscope {
namespace {

ByteBuffer bufferOfText(std::string_view text) {
    return {text.begin(), text.end()};
}

NewRecord::Header headerOfOption(std::string_view option) {
    const std::size_t equals = option.find('=');
    return {std::string(option.substr(0, equals)),
            equals == std::string_view::npos ? std::nullopt : std::optional(bufferOfText(option.substr(equals + 1)))};
}

}  // namespace

ProduceInput::ProduceInput(const CommandContext& context, ProduceInputOptions options, std::function<void()> onIdle)
    : m_context(context)
    , m_options(std::move(options))
    , m_lines(context.streams.in, context.limits.frame, [&in = context.streams.in, onIdle = std::move(onIdle)] {
        if (in.rdbuf()->in_avail() <= 0) {
            onIdle();
        }
    }) {
    m_lines.setDecoder([this](std::string_view chunk) { return m_decoder.decode(chunk); });
}

std::optional<Result<RecordLine>> ProduceInput::next() {
    for (std::string_view line;;) {
        const bool hasLine = m_lines.next(line);
        ++m_lineNumber;
        if (m_context.streams.in.bad()) {
            return failure(MessageId::FileUnreadable, {"standard input", "read error"});
        }
        if (!hasLine) {
            return std::nullopt;
        }
        if (m_lines.isTooLong()) {
            return failure(MessageId::Other, {fmt::format("longer than the limit frame={}", m_context.limits.frame)});
        }
        if (m_options.format == "text" || line.find_first_not_of(" \t") != std::string_view::npos) {
            return parse(line);
        }
    }
}

void ProduceInput::warn(std::string_view text) const {
    m_context.streams.err << fmt::format("bscope: warning: line {}: {}\n", m_lineNumber, text);
}

Result<RecordLine> ProduceInput::parse(std::string_view line) {
    if (m_decoder.encoding() == BomEncoding::Utf32) {
        return failure(MessageId::Other, {"UTF-32 is not supported. Convert the input to UTF-8"});
    }
    if (m_decoder.isInvalid(line)) {
        return failure(MessageId::Other, {"invalid UTF-16: a lone surrogate or a truncated character"});
    }
    if (m_lineNumber == 1 && m_decoder.encoding() == BomEncoding::None && line.find('\0') != std::string_view::npos) {
        warn("zero bytes are read as they are. If this is UTF-16 without a byte order mark, convert it to UTF-8");
    }
    Result<RecordLine> parsed = m_options.format == "text" ? parseText(line) : parseJsonLine(line);
    for (std::size_t i = 0; parsed && i < m_options.headers.size(); ++i) {
        parsed->record.headers.push_back(headerOfOption(m_options.headers[i]));
    }
    return parsed;
}

RecordLine ProduceInput::parseText(std::string_view line) const {
    RecordLine parsed;
    const std::string separator = m_options.keySeparator == "\\t" ? "\t" : m_options.keySeparator.value_or("");
    if (const std::size_t at = line.find(separator); !separator.empty() && at != std::string_view::npos) {
        parsed.record.key = bufferOfText(line.substr(0, at));
        line.remove_prefix(at + separator.size());
    }
    parsed.record.value = bufferOfText(line);
    return parsed;
}

Result<RecordLine> ProduceInput::parseJsonLine(std::string_view line) {
    const auto read = [&](bool isBase64) {
        return recordLineFromJson(line, isBase64 ? RecordJsonForm::Fetched : RecordJsonForm::Written, m_context.limits);
    };
    const bool isBase64 = m_options.format == "json";
    auto parsed = read(isBase64);
    if (!parsed && read(!isBase64)) {
        const char* hint =
            isBase64 ? ". For text, use --input json-text" : ". For the output of fetch, use --input json";
        return failure(MessageId::Other, {errorLine(parsed.error()) + hint});
    }
    if (parsed && parsed->isBase64Assumed && !std::exchange(m_hasWarnedOfBase64, true)) {
        warn("not the output of fetch, but keys and values are decoded as base64. For text, use --input json-text");
    }
    return parsed;
}

}  // namespace brokerscope
