#include "core/payloads/record_content.h"

#include "core/base/strings/real_number.h"
#include "core/base/strings/text_scan.h"
#include "core/base/strings/utf8.h"
#include "core/payloads/formats/json_walker.h"
#include "core/payloads/payload_decoder.h"

#include <charconv>

namespace brokerscope {
namespace {

bool visitJsonValue(std::string_view json, const FieldVisitor& visit) {
    if (json == "null" || json == "true" || json == "false") {
        return json == "null" ? visit({nullptr, {}}) : visit({json == "true", {}});
    }
    std::int64_t integer = 0;
    if (const auto [end, error] = std::from_chars(json.data(), json.data() + json.size(), integer);
        error == std::errc() && end == json.data() + json.size()) {
        return visit({integer, json});
    }
    const auto real = json.find_first_of("\"{[") == 0 ? std::nullopt : parseReal(json);
    return real ? visit({*real, json}) : visit({std::string_view(unquotedJson(json)), {}, true});
}

}  // namespace

bool RecordContent::visitKey(const FieldVisitor& visit) const {
    return m_record != nullptr && visitSide(true, visit);
}

bool RecordContent::visitValue(const FieldVisitor& visit) const {
    return m_record != nullptr && !isSessionKey(*m_record) && visitSide(false, visit);
}

bool RecordContent::visitHeaders(const FieldVisitor& visit) const {
    if (m_record == nullptr) {
        return false;
    }
    RecordHeaders headers(*m_record);
    for (RecordHeaderView header; headers.next(header);) {
        const std::string text = std::string(header.key) + ':' + displayUtf8(header.value.bytes);
        if (visit({std::string_view(text), {}})) {
            return true;
        }
    }
    return false;
}

bool RecordContent::visitText(const FieldVisitor& visit) const {
    return visitKey(visit) || visitValue(visit) || visitHeaders(visit);
}

bool RecordContent::visitPath(const FilterPath& path, const FieldVisitor& visit) const {
    return visitPayload(path.steps.front().name == "key", std::span(path.steps).subspan(1), visit).value_or(false);
}

bool RecordContent::visitSide(bool isKey, const FieldVisitor& visit) const {
    const NullableBytes& content = isKey ? m_record->key : m_record->value;
    if (const auto decoded = isPlainText(content.bytes) ? std::nullopt : visitPayload(isKey, {}, visit)) {
        return *decoded;
    }
    return content.isNull ? visit({nullptr, {}}) : visit({asText(content.bytes), {}});
}

std::optional<bool> RecordContent::visitPayload(bool isKey, std::span<const PathStep> steps,
                                                const FieldVisitor& visit) const {
    if (m_record == nullptr || m_payloads == nullptr || isSessionKey(*m_record)) {
        return std::nullopt;
    }
    bool hasEnough = false;
    const auto take = [&](std::string_view json) { return hasEnough = visitJsonValue(json, visit); };
    if (!m_payloads->visitPath(*m_record, isKey ? RecordSide::Key : RecordSide::Value, steps, take)) {
        return std::nullopt;
    }
    return hasEnough;
}

}  // namespace brokerscope
