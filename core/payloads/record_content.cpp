#include "core/payloads/record_content.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/text_scan.h"
#include "core/base/strings/utf8.h"
#include "core/payloads/formats/json_walker.h"
#include "core/payloads/payload_decoder.h"
#include "core/records/header_number.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::string_view kRecordIsCut = "the record is malformed";

bool visitHeader(const RecordHeaderView& header, const FieldVisitor& visit) {
    const ByteView value = header.value.bytes;
    fmt::memory_buffer buffer;
    buffer.append(header.key);
    buffer.push_back(':');
    if (firstInvalidUtf8(value)) {
        buffer.append(displayUtf8(value));
    } else {
        buffer.append(asText(value));
    }
    const std::string_view text(buffer.data(), buffer.size());
    // One value with two spellings, so that != holds only if both differ.
    if (const auto number = headerNumber(value)) {
        return visit({std::string_view(fmt::format("{}:{}", header.key, *number)), text});
    }
    return visit({text, {}});
}

// False: no value in this JSON text can pass the test, because the text lacks the test's literal. It parses nothing,
// and is true wherever an escape or another spelling of a number or time could match, and for a text that is cut off.
bool jsonMayPass(std::string_view json, const FilterTest& test) {
    const FilterLiteral& literal = test.literal;
    const bool isEqualText = test.op == FilterOperator::Equal && !literal.exact && !literal.time;
    const bool isClosed =
        (json.starts_with('{') && json.ends_with('}')) || (json.starts_with('[') && json.ends_with(']'));
    if (!isClosed || (!isEqualText && test.op != FilterOperator::Contains)) {
        return true;
    }
    // A text that is not UTF-8 may have other bytes for the same letters.
    const auto isBeyondAscii = [](char byte) { return static_cast<signed char>(byte) < 0; };
    if (std::ranges::any_of(literal.text, isBeyondAscii) && firstInvalidUtf8(asBytes(json))) {
        return true;
    }
    const auto isLiteral = [&literal](std::string_view keyword) { return equalIgnoringCase(literal.text, keyword); };
    if (!isEqualText || isLiteral("true") || isLiteral("false") || isLiteral("null")) {
        return literal.word.mayBeInPartOf(json);
    }
    return literal.pattern.mayMatchPartOf(json) || json.contains('\\');
}

}  // namespace

bool RecordContent::visitKey(const FieldVisitor& visit) const {
    return visitSide(RecordSide::Key, visit);
}

bool RecordContent::visitValue(const FieldVisitor& visit) const {
    return visitSide(RecordSide::Value, visit);
}

bool RecordContent::visitHeaders(const FieldVisitor& visit) const {
    if (m_record == nullptr) {
        return visit({FilterValue::Unreadable{unreadableReason(RecordSide::Key)}, {}});
    }
    RecordHeaders headers(*m_record);
    for (RecordHeaderView header; headers.next(header);) {
        if (visitHeader(header, visit)) {
            return true;
        }
    }
    return m_record->isBroken && visit({FilterValue::Unreadable{kRecordIsCut}, {}});
}

bool RecordContent::visitText(const FieldVisitor& visit) const {
    return visitKey(visit) || visitValue(visit) || visitHeaders(visit);
}

bool RecordContent::headersMayContain(const FilterLiteral& word) const {
    // What visitHeader() adds to their bytes.
    const bool mayBeAdded = word.text.find_first_of(":\uFFFD") != std::string::npos ||
                            word.text.find_first_not_of("-0123456789") == std::string::npos;
    return m_record == nullptr || mayBeAdded || m_record->large != nullptr || m_record->isBroken ||
           word.word.mayBeInPartOf(asText(m_record->headers));
}

std::string_view RecordContent::unreadableReason(RecordSide side) const {
    if (m_record == nullptr) {
        return "the record can no longer be read";
    }
    if (contentOf(*m_record, side).isMissing) {
        return kRecordIsCut;
    }
    if (side == RecordSide::Value && isConnectSecret(*m_record)) {
        return kMaskedAsSecret;
    }
    return {};
}

bool RecordContent::visitPath(const FilterPath& path, const FieldVisitor& visit) const {
    if (const std::string_view reason = unreadableReason(sideOf(path)); !reason.empty()) {
        return visit({FilterValue::Unreadable{reason}, {}});
    }
    return m_payloads != nullptr && m_payloads->visitValues(*m_record, path, visit);
}

bool RecordContent::mayPass(const FilterTest& test) const {
    const RecordSide side = sideOf(test.path);
    return m_payloads == nullptr || !unreadableReason(side).empty() || m_payloads->mayDecode(*m_record, side) ||
           jsonMayPass(trimmedJson(asText(contentOf(*m_record, side).bytes)), test);
}

bool RecordContent::visitSide(RecordSide side, const FieldVisitor& visit) const {
    if (const std::string_view reason = unreadableReason(side); !reason.empty()) {
        return visit({FilterValue::Unreadable{reason}, {}});
    }
    const NullableBytes& content = contentOf(*m_record, side);
    if (content.isNull) {
        return visit({nullptr, {}});
    }
    if (m_payloads != nullptr && m_payloads->mayDecode(*m_record, side) && !isPlainText(content.bytes)) {
        return m_payloads->visitWhole(*m_record, side, visit);
    }
    return visit({asText(content.bytes), {}});
}

}  // namespace brokerscope
