#include "app/cli/output/plain_record_output.h"

#include "app/cli/support/payload_session.h"
#include "core/base/strings/control_characters.h"
#include "core/base/strings/text_scan.h"
#include "core/base/strings/utc_time.h"
#include "core/text/diagnostic_json.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

// Nothing: they are no text, or too long to be read on a screen.
std::optional<std::string> terminalText(const NullableBytes& bytes) {
    constexpr std::size_t kMaxBytes = 65'536;
    if (bytes.isMissing || bytes.pieces != nullptr || bytes.bytes.size() > kMaxBytes || !isPlainText(bytes.bytes)) {
        return std::nullopt;
    }
    const std::string text = escapedControls(asText(bytes.bytes), LineBreaks::Escaped);
    if (bytes.isNull) {
        return "null";
    }
    return text.starts_with('{') || text.starts_with('[') ? text : '"' + text + '"';
}

void appendTerminalLine(std::string& out, const RecordView& record) {
    const auto key = terminalText(record.key);
    const auto value = terminalText(record.value);
    const std::size_t begin = out.size();
    appendRecordLine(out, record, key && value ? fmt::format("key {} value {}", *key, *value) : "");
    const std::string time = utcTime(record.timestamp);
    if (record.timestamp >= 0 && !time.empty() && !record.isOffsetMissing && !record.isTimestampMissing) {
        out.replace(out.find(' ', begin) + 1, std::to_string(record.timestamp).size(), time);
    }
}

}  // namespace

PlainRecordOutput::PlainRecordOutput(const CommandContext& context, const TopicRowContext& topic, const Filter& filter)
    : m_context(context), m_topic(topic.topic), m_payloads({topic.payloads, topic.topic, topic.limits}) {
    if (!filter.isEmpty()) {
        m_filter.emplace(filter, topic);
    }
}

PlainRecordOutput::~PlainRecordOutput() {
    if (m_filter) {
        m_context.payloads->addSearch(m_filter->tally());
    }
}

bool PlainRecordOutput::beginEntry(std::int32_t partition, const BatchEntry& entry, const WantedRows& wanted) {
    if (!m_filter) {
        return true;
    }
    const bool hasMatch = m_filter->open(partition, entry, wanted);
    if (m_filter->schemaProblem()) {
        noteMissingSchema(*m_filter->schemaProblem());
    }
    return hasMatch;
}

void PlainRecordOutput::noteMissingSchema(const Diagnostic& problem) {
    constexpr std::size_t kMaxNoted = 16;
    if (m_missing.size() < kMaxNoted && m_missing.insert(problem.arguments).second) {
        m_context.payloads->addProblem(
            problem.severity == Severity::Note
                ? "some records seem to have a schema ID. To decode them, pass --schema-registry"
                : "warning: " + problem.text());
    }
}

bool PlainRecordOutput::noteProblems() {
    bool fits = true;
    for (const RecordSide side : kRecordSides) {
        if (const Payload* payload = m_payloads.payload(side); payload != nullptr && !payload->diagnostics.empty()) {
            fits = fits && payload->error() == nullptr;
            if (const Diagnostic* problem = schemaProblemOf(*payload)) {
                noteMissingSchema(*problem);
            }
        }
    }
    return fits;
}

bool PlainRecordOutput::appendMembers(std::string& out, const RecordView& record, const TakeText& take) {
    if (isMasked(record)) {
        appendRecordMembers(out, withMaskedValue(record), {}, true, take);
        return true;
    }
    appendRecordMembers(out, record, {}, false, take);
    if (!m_payloads.decode(record)) {
        return true;
    }
    m_payloads.extendObject(out);
    return noteProblems();
}

bool PlainRecordOutput::appendLines(std::string& out, const RecordView& record, std::size_t indent,
                                    const TakeText& take) {
    if (isMasked(record)) {
        appendRecordLine(out, withMaskedValue(record));
    } else if (m_context.streams.outIsTerminal && record.key.pieces == nullptr && record.value.pieces == nullptr) {
        appendTerminalLine(out, record);
    } else {
        appendRecordLine(out, record, {}, take);
    }
    out += '\n';
    if (isMasked(record) || !m_payloads.decode(record)) {
        return true;
    }
    m_payloads.appendLines(out, indent);
    return noteProblems();
}

bool PlainRecordOutput::appendFormatted(std::string& out, const RecordFormat& format, std::int32_t partition,
                                        const RecordView& record) {
    format.append(out, m_topic, partition, isMasked(record) ? withMaskedValue(record) : record,
                  m_context.streams.outIsTerminal, &m_payloads.decoder());
    // The format has no place for diagnostics.
    if (!m_payloads.decoder().takeHadDiagnostics() || !m_payloads.decode(record) || noteProblems()) {
        return true;
    }
    for (const RecordSide side : kRecordSides) {
        if (const Payload* payload = m_payloads.payload(side); payload != nullptr && payload->error() != nullptr) {
            m_context.payloads->addProblem(fmt::format("{}-{} @ {}, {}: {}", m_topic, partition, record.offset,
                                                       sideName(side), diagnosticLine(*payload->error())));
        }
    }
    return false;
}

}  // namespace brokerscope
