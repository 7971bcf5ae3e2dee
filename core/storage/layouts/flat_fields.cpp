#include "core/storage/layouts/flat_fields.h"

#include "core/codec/null_sink.h"
#include "core/codec/walk.h"
#include <algorithm>

namespace brokerscope {
namespace {

struct FlatFieldSink : NullSink {
    std::vector<FlatFields::Field>& fields;
    bool isFlat = true;

    void scalar(const FieldLayout* field, std::uint32_t offset, std::uint32_t size, std::int64_t value) {
        fields.push_back({.layout = field, .offset = offset, .size = size, .isInteger = true, .integer = value});
    }
    void uuid(const FieldLayout* field, std::uint32_t offset) {
        fields.push_back({field, offset, fixedSize(FieldType::Uuid)});
    }
    void blob(const FieldLayout* field, NodeKind /*kind*/, std::uint32_t offset, std::uint8_t prefixSize,
              std::uint32_t size, bool isNull) {
        isFlat = isFlat && !isNull;
        fields.push_back({field, offset + prefixSize, size - prefixSize, prefixSize});
    }
    void unknownTag(std::uint32_t /*tag*/, std::uint32_t /*offset*/, std::uint8_t /*prefix*/, std::uint32_t /*size*/) {
        isFlat = false;
    }
    void diagnose(const Diagnostic& /*diagnostic*/, bool /*onLast*/) { isFlat = false; }
};

}  // namespace

bool FlatFields::supports(const MessageLayout& layout) {
    const auto isSupported = [](const FieldLayout& field) {
        const bool hasFlatType = field.type == FieldType::String || field.type == FieldType::Uuid ||
                                 field.type == FieldType::Int32 || field.type == FieldType::Int64;
        return hasFlatType && !field.isArray && field.encoding == FieldEncoding::Ordinary && !field.spec->sizesRest;
    };
    return std::ranges::all_of(layout.root->fields, isSupported) &&
           std::ranges::all_of(layout.root->tagged, isSupported);
}

FlatFields::FlatFields(const MessageLayout& layout, std::uint32_t start, const Limits& limits)
    : m_layout(layout), m_start(start), m_limits(limits), m_isSupported(supports(layout)) {}

bool FlatFields::read(ByteView bytes) {
    if (!m_isSupported || bytes.size() < m_start) {
        return false;
    }
    if (readIntegersOnly(bytes)) {
        return true;
    }
    m_fields.clear();
    m_bytes.clear();
    FlatFieldSink sink{{}, m_fields};
    Walk<FlatFieldSink> walk(ByteReader(bytes, m_start), sink, m_limits, {});
    walk.readStruct(*m_layout.root, nullptr, m_start, 0);
    if (!sink.isFlat || walk.failed() || walk.reader().left() > 0) {
        return false;
    }
    m_bytes.assign(bytes.begin(), bytes.end());
    return true;
}

// False: other bytes differ from the previous ones too.
bool FlatFields::readIntegersOnly(ByteView bytes) {
    if (m_bytes.empty() || bytes.size() != m_bytes.size()) {
        return false;
    }
    for (Field& field : m_fields) {
        const std::int64_t integer = field.isInteger ? readInteger(field.layout->type, &bytes[field.offset]) : 0;
        if (integer != field.integer) {
            field.integer = integer;
            std::copy_n(&bytes[field.offset], field.size, &m_bytes[field.offset]);
        }
    }
    return asText(bytes) == asText(m_bytes);
}

}  // namespace brokerscope
