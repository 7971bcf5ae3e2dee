#pragma once

#include "app/cli/messages/line_reader.h"
#include "app/cli/support/command_context.h"
#include "core/payloads/formats/json_line_reader.h"
#include "core/payloads/payload_encoder.h"
#include "core/records/writing/record_json.h"

namespace brokerscope {

struct ProduceInputOptions {
    std::string format = "text";  // or "json", "json-text", "json-base64"
    std::optional<std::string> keySeparator;
    std::vector<std::string> headers;  // KEY=VALUE or KEY, added to every record
    std::map<RecordSide, PayloadEncoder> encoders = {};
};

// Reads the records of `produce` from standard input, and refuses lines that are probably meant otherwise. Borrows the
// context.
class ProduceInput {
public:
    // `onIdle` is called before a read that may block.
    ProduceInput(const CommandContext& context, ProduceInputOptions options, std::function<void()> onIdle);
    ProduceInput(const ProduceInput&) = delete;
    ProduceInput& operator=(const ProduceInput&) = delete;

    // The next record, valid until the next call, or why its line is invalid. Null: the end of the input.
    Result<RecordLine*> next();
    std::uint64_t lineNumber() const { return m_lineNumber; }  // of that record, from 1
    void warn(std::string_view text) const;                    // about that line, also with --quiet
    std::string skippedText() const;  // "skipped 1 aborted record"; empty: no aborted record or marker was read

private:
    bool isSkipped(std::string_view line) const;
    Result<RecordLine*> parse(std::string_view line);
    Result<void> encode(NewRecord& record) const;
    std::string withPayloadsAsText(std::string_view line) const;
    void parseText(std::string_view line);
    Result<RecordLine> parseJsonLine(std::string_view line);

    const CommandContext& m_context;
    ProduceInputOptions m_options;
    bool m_isText;
    JsonLineReader m_json;
    RecordLine m_line;
    LineReader m_lines;
    std::uint64_t m_lineNumber = 0;
    std::uint64_t m_aborted = 0;
    std::uint64_t m_markers = 0;
};

}  // namespace brokerscope
