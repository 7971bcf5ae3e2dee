#include "app/cli/topics/produce_input.h"

#include "core/base/strings/counted.h"
#include "core/base/strings/epoch_time.h"
#include "core/payloads/formats/json_walker.h"
#include "core/text/diagnostic_json.h"
#include "core/value/json_text.h"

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

// Empty: it is plausible. A record may be older than a position to read from is likely to be.
std::string doubtAboutRecordTime(const RecordLine& line) {
    constexpr std::int64_t kYear1973Ms = 100'000'000'000;
    constexpr std::int64_t kYear2001Ms = 978'307'200'000;
    const std::int64_t ms = line.isTimeUnitAssumed ? line.record.timestampMs.value_or(0) : 0;
    return ms >= kYear1973Ms && ms < kYear2001Ms ? std::string() : doubtAboutEpochMs("timestamp", "", ms);
}

}  // namespace

ProduceInput::ProduceInput(const CommandContext& context, ProduceInputOptions options, std::function<void()> onIdle)
    : m_context(context)
    , m_options(std::move(options))
    , m_isText(m_options.format == "text")
    , m_json(context.limits)
    , m_lines(context.streams.in, context.limits.frame, [&in = context.streams.in, onIdle = std::move(onIdle)] {
        if (!hasInput(in)) {
            onIdle();
        }
    }) {
    if (m_options.keySeparator == "\\t") {
        m_options.keySeparator = "\t";
    }
}

Result<RecordLine*> ProduceInput::next() {
    for (std::string_view line;;) {
        const bool hasLine = m_lines.next(line);
        ++m_lineNumber;
        if (m_context.streams.in.bad()) {
            return failure(MessageId::FileUnreadable, {"standard input", "read error"});
        }
        if (const auto& error = m_lines.error(); error && !hasLine) {
            const char* hint = m_lineNumber == 1 ? ", or use --input json-base64 for binary values" : "";
            return failure(MessageId::Other, {error->text() + hint});
        }
        if (!hasLine) {
            return nullptr;
        }
        if (!m_lines.warning().empty()) {
            warn(m_lines.warning());
        }
        if (m_lines.isTooLong()) {
            return failure(MessageId::Other, {fmt::format("longer than the limit frame={}", m_context.limits.frame)});
        }
        if (isSkipped(line)) {
            continue;
        }
        auto parsed = parse(line);
        if (!parsed || m_line.kind == RecordLineKind::Record) {
            return parsed;
        }
        ++(m_line.kind == RecordLineKind::Aborted ? m_aborted : m_markers);
    }
}

std::string ProduceInput::skippedText() const {
    std::string text;
    if (m_aborted > 0) {
        text = "skipped " + counted(m_aborted, "aborted record");
    }
    if (m_markers > 0) {
        text += (text.empty() ? "skipped " : " and ") + counted(m_markers, "transaction marker");
    }
    return text;
}

// A blank line is a record only where it is a valid value.
bool ProduceInput::isSkipped(std::string_view line) const {
    if (line.find_first_not_of(" \t") != std::string_view::npos) {
        return false;
    }
    const auto encoder = m_options.encoders.find(RecordSide::Value);
    return !m_isText || (encoder != m_options.encoders.end() && !encoder->second.encode(line));
}

void ProduceInput::warn(std::string_view text) const {
    m_context.fail(kDone, fmt::format("warning: line {}: {}", m_lineNumber, text));
}

Result<RecordLine*> ProduceInput::parse(std::string_view line) {
    if (m_lineNumber == 1 && line.find('\0') != std::string_view::npos) {
        warn("zero bytes are read as they are. If this is UTF-16 without a byte order mark, convert it to UTF-8");
    }
    if (m_isText) {
        parseText(line);
    } else if (auto parsed =
                   m_options.encoders.empty() ? parseJsonLine(line) : parseJsonLine(withPayloadsAsText(line))) {
        m_line = std::move(*parsed);
    } else {
        return std::unexpected(std::move(parsed.error()));
    }
    for (const std::string& header : m_options.headers) {
        m_line.record.headers.push_back(headerOfOption(header));
    }
    if (m_options.encoders.empty()) {
        return &m_line;
    }
    return encode(m_line.record).transform([this] { return &m_line; });
}

Result<void> ProduceInput::encode(NewRecord& record) const {
    for (const auto& [side, encoder] : m_options.encoders) {
        if (std::optional<ByteBuffer>& content = side == RecordSide::Key ? record.key : record.value) {
            auto bytes = encoder.encode(asText(*content));
            if (!bytes) {
                return failure(MessageId::Other, {fmt::format("{}: {}", sideName(side), bytes.error().text())});
            }
            content = std::move(*bytes);
        }
    }
    return {};
}

// What is to be encoded may be JSON itself, rather than a string that holds JSON.
std::string ProduceInput::withPayloadsAsText(std::string_view line) const {
    PayloadWalk walk;
    walk.start(asBytes(line), 0, m_context.limits);
    std::string out;
    std::size_t copied = 0;
    const bool isValid = walkJson(walk);
    for (std::uint32_t i = 1; isValid && i < walk.nodes.size(); i = walk.nodes[i].end) {
        const PayloadNode& node = walk.nodes[i];
        const auto isItsEncoder = [&node](const auto& each) { return node.name == sideName(each.first); };
        if (node.type != "string" && node.type != "null" && std::ranges::any_of(m_options.encoders, isItsEncoder)) {
            out += line.substr(copied, node.offset + node.tagSize - copied);
            appendJsonString(out, line.substr(node.offset + node.tagSize, node.size - node.tagSize));
            copied = node.offset + node.size;
        }
    }
    return out.append(line.substr(copied));
}

void ProduceInput::parseText(std::string_view line) {
    NewRecord& record = m_line.record;
    record.key.reset();
    record.headers.clear();
    const auto& separator = m_options.keySeparator;
    if (const std::size_t at = separator ? line.find(*separator) : std::string_view::npos;
        at != std::string_view::npos) {
        record.key = bufferOfText(line.substr(0, at));
        line.remove_prefix(at + separator->size());
    }
    const ByteView value = asBytes(line);
    record.value.emplace(value.begin(), value.end());
}

Result<RecordLine> ProduceInput::parseJsonLine(std::string_view line) {
    const auto json = m_json.read(line);
    if (!json) {
        return std::unexpected(json.error());
    }
    const auto read = [&json](bool isBase64) {
        return recordLineFromJson(**json, isBase64 ? RecordJsonForm::Fetched : RecordJsonForm::Written);
    };
    const bool isBase64 = m_options.format != std::string_view("json-text");
    auto parsed = read(isBase64);
    if (!parsed && read(!isBase64)) {
        const char* hint =
            isBase64 ? ". For text, use --input json-text" : ". For the output of fetch, use --input json";
        return failure(MessageId::Other, {errorLine(parsed.error()) + hint});
    }
    if (!parsed) {
        return parsed;
    }
    if (parsed->kind == RecordLineKind::Pending) {
        return failure(MessageId::Other, {"the record's transaction is pending, and may be aborted. Fetch the records "
                                          "with --isolation read_committed"});
    }
    if (parsed->isBase64Assumed && m_options.format == "json") {
        return failure(MessageId::Other, {"not the output of fetch: it has no \"offset\". For text, use --input "
                                          "json-text; for base64, --input json-base64"});
    }
    if (const std::string doubt = doubtAboutRecordTime(*parsed); !doubt.empty()) {
        return failure(MessageId::Other, {doubt});
    }
    return parsed;
}

}  // namespace brokerscope
