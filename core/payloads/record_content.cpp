#include "core/payloads/record_content.h"

#include "core/base/strings/parse_integer.h"
#include "core/base/strings/real_number.h"
#include "core/base/strings/text_scan.h"
#include "core/base/strings/utf8.h"
#include "core/base/strings/word_search.h"
#include "core/payloads/formats/json_walker.h"
#include "core/payloads/json_literal.h"
#include "core/payloads/payload_decoder.h"
#include "core/records/header_number.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

bool visitJsonValue(std::string_view json, const FieldVisitor& visit) {
    if (json == "null" || json == "true" || json == "false") {
        return json == "null" ? visit({nullptr, {}}) : visit({json == "true", {}});
    }
    if (const auto integer = parseInteger<std::int64_t>(json)) {
        return visit({*integer, json});
    }
    const auto real = json.find_first_of("\"{[") == 0 ? std::nullopt : parseReal(json);
    return real ? visit({*real, json}) : visit({std::string_view(unquotedJson(json)), {}, true});
}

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

RecordSide sideOf(bool isKey) {
    return isKey ? RecordSide::Key : RecordSide::Value;
}

}  // namespace

bool RecordContent::visitKey(const FieldVisitor& visit) const {
    return m_record != nullptr && visitSide(true, visit);
}

bool RecordContent::visitValue(const FieldVisitor& visit) const {
    return m_record != nullptr && !isConnectSecret(*m_record) && visitSide(false, visit);
}

bool RecordContent::visitHeaders(const FieldVisitor& visit) const {
    if (m_record == nullptr) {
        return false;
    }
    RecordHeaders headers(*m_record);
    for (RecordHeaderView header; headers.next(header);) {
        if (visitHeader(header, visit)) {
            return true;
        }
    }
    return false;
}

bool RecordContent::visitText(const FieldVisitor& visit) const {
    return visitKey(visit) || visitValue(visit) || visitHeaders(visit);
}

bool RecordContent::headersMayContain(std::string_view word) const {
    // What visitHeader() adds to their bytes.
    const bool mayBeAdded = word.find_first_of(":\uFFFD") != std::string_view::npos ||
                            word.find_first_not_of("-0123456789") == std::string_view::npos;
    return m_record != nullptr &&
           (mayBeAdded || m_record->large != nullptr || containsIgnoringCase(asText(m_record->headers), word));
}

bool RecordContent::visitPath(const FilterPath& path, const FieldVisitor& visit) const {
    return visitPayload(path.steps.front().name == "key", std::span(path.steps).subspan(1), visit).value_or(false);
}

bool RecordContent::mayPass(const FilterTest& test) const {
    const bool isKey = test.path.steps.front().name == "key";
    if (m_record == nullptr || m_payloads == nullptr || m_payloads->mayDecode(*m_record, sideOf(isKey))) {
        return true;
    }
    return jsonMayPass(asText((isKey ? m_record->key : m_record->value).bytes), test);
}

bool RecordContent::visitSide(bool isKey, const FieldVisitor& visit) const {
    const NullableBytes& content = isKey ? m_record->key : m_record->value;
    const bool mayBePayload =
        m_payloads != nullptr && m_payloads->mayDecode(*m_record, sideOf(isKey)) && !isPlainText(content.bytes);
    if (const auto decoded = mayBePayload ? visitPayload(isKey, {}, visit) : std::nullopt) {
        return *decoded;
    }
    return content.isNull ? visit({nullptr, {}}) : visit({asText(content.bytes), {}});
}

std::optional<bool> RecordContent::visitPayload(bool isKey, std::span<const PathStep> steps,
                                                const FieldVisitor& visit) const {
    if (m_record == nullptr || m_payloads == nullptr || isConnectSecret(*m_record)) {
        return std::nullopt;
    }
    bool hasEnough = false;
    const auto take = [&](std::string_view json) { return hasEnough = visitJsonValue(json, visit); };
    if (!m_payloads->visitPath(*m_record, sideOf(isKey), steps, take)) {
        return std::nullopt;
    }
    return hasEnough;
}

}  // namespace brokerscope
