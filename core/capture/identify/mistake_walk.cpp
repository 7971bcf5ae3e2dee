#include "core/capture/identify/mistake_walk.h"
#include <bit>
#include <utility>

#include "core/codec/byte_reader.h"
#include "core/codec/byte_writer.h"
#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

using MistakeKind = Mistake::Kind;

constexpr std::size_t kMaxMistakeCandidates = 4'000;
constexpr std::size_t kMaxMistakeDepth = 32;

std::uint32_t classicPrefixWidth(const FieldLayout& field) {
    return field.type == FieldType::String && !field.isArray ? 2 : 4;
}

bool hasLengthPrefix(const FieldLayout& field) {
    return field.isArray || (field.type != FieldType::Struct && fixedSize(field.type) == 0);
}

ByteBuffer emptyFieldBytes(const FieldLayout& field) {
    if (hasLengthPrefix(field)) {
        return lengthPrefixBytes(field, field.nullable ? -1 : 0);
    }
    return field.type == FieldType::Struct ? ByteBuffer{0xff} : ByteBuffer(fixedSize(field.type));
}

}  // namespace

ByteBuffer fixedBytes(std::int64_t value, std::uint32_t width) {
    ByteBuffer bytes(width);
    ByteWriter::storeFixed(bytes.data(), static_cast<std::uint64_t>(value), width);
    return bytes;
}

ByteBuffer lengthPrefixBytes(const FieldLayout& field, std::int64_t length) {
    if (!field.compact) {
        return fixedBytes(length, classicPrefixWidth(field));
    }
    ByteWriter out(sizeof length);
    out.putVarint(static_cast<std::uint32_t>(length + 1));
    return out.finish();
}

std::vector<Mistake> MistakeWalk::candidates() {
    std::vector<Mistake> all;
    m_candidates = &all;
    fits({});
    m_candidates = nullptr;
    return all;
}

bool MistakeWalk::fits(const Mistake& mistake) {
    m_mistake = mistake;
    m_at = m_start;
    m_path.clear();
    m_splices.clear();
    for (const auto& layout : m_layouts) {
        m_isInHeader = &layout != &m_layouts.back();
        if (!readStruct(*layout->root)) {
            return false;
        }
    }
    return m_at == m_bytes.size();
}

bool MistakeWalk::assumes(MistakeKind kind, const void* part, std::uint32_t width) {
    if (m_candidates != nullptr) {
        // A wrong count shows only at the end of its array, so the first ones stay too.
        if (m_candidates->size() == kMaxMistakeCandidates) {
            m_candidates->erase(m_candidates->begin() + kMaxMistakeCandidates / 8,
                                m_candidates->begin() + kMaxMistakeCandidates / 2);
        }
        m_candidates->push_back({kind, part, m_at, width, Mistake::Reach::Once, m_isInHeader});
    }
    if (kind != m_mistake.kind || width != m_mistake.width || (m_isInHeader && !m_mistake.isInHeader)) {
        return false;
    }
    if (m_splices.empty()) {
        return part == m_mistake.part && m_at == m_mistake.offset;
    }
    if (m_mistake.reach == Mistake::Reach::EveryOfType || m_mistake.reach == Mistake::Reach::EveryArray) {
        const auto* field = static_cast<const FieldSpec*>(part);
        const bool isCount = field->isArray && m_path.back().second < 0;
        return isCount == m_firstField.isArray &&
               (m_mistake.reach == Mistake::Reach::EveryArray || field->type == m_firstField.type);
    }
    return m_mistake.reach == Mistake::Reach::Everywhere ||
           (m_mistake.reach == Mistake::Reach::EveryElement && part == m_mistake.part);
}

void MistakeWalk::splice(std::size_t from, ByteBuffer bytes, const FieldLayout& field, std::int64_t value) {
    if (m_splices.empty()) {
        m_firstPath = m_path;
        m_firstField = field;
        m_firstValue = value;
    }
    m_splices.push_back({from, m_at - from, std::move(bytes)});
}

bool MistakeWalk::skip(std::int64_t count) {
    if (count < 0 || static_cast<std::uint64_t>(count) > m_bytes.size() - m_at) {
        return false;
    }
    m_at += static_cast<std::size_t>(count);
    return true;
}

std::optional<std::int64_t> MistakeWalk::readFixed(std::uint32_t width) {
    constexpr std::array kTypes{FieldType::Int8, FieldType::Int16, FieldType::Int32, FieldType::Int64};
    if (!skip(width)) {
        return std::nullopt;
    }
    return readInteger(kTypes.at(static_cast<std::size_t>(std::countr_zero(width))), &m_bytes[m_at - width]);
}

std::optional<std::int64_t> MistakeWalk::readUnsigned() {
    const Varint varint = ByteReader(m_bytes.subspan(m_at), 0).peekVarint();
    m_at += varint.size;
    return varint.size > 0 ? std::optional<std::int64_t>(varint.value) : std::nullopt;
}

std::optional<std::int64_t> MistakeWalk::readLength(const FieldLayout& field) {
    const std::size_t from = m_at;
    const std::uint32_t width = classicPrefixWidth(field);
    const std::uint32_t otherWidth = width == 2 ? 4 : 2;
    const bool isOtherForm =
        assumes(field.compact ? MistakeKind::ClassicLength : MistakeKind::CompactLength, field.spec);
    const bool lacksOne = field.compact && assumes(MistakeKind::MissingPlusOne, field.spec);
    const bool isOtherWidth = !field.compact && assumes(MistakeKind::WrongWidth, field.spec, otherWidth);
    const bool isVarint = field.compact != isOtherForm;
    std::optional<std::int64_t> length = isVarint ? readUnsigned() : readFixed(isOtherWidth ? otherWidth : width);
    if (length && isVarint && !lacksOne) {
        --*length;
    }
    if (!length || *length < (field.nullable ? -1 : 0) || *length > std::ssize(m_bytes.subspan(m_at))) {
        return std::nullopt;
    }
    if (isOtherForm || lacksOne || isOtherWidth) {
        splice(from, lengthPrefixBytes(field, *length), field, *length);
    }
    return std::max<std::int64_t>(*length, 0);
}

bool MistakeWalk::readStruct(const StructLayout& layout) {
    auto field = layout.fields.begin();
    for (const FieldSpec& spec : layout.spec->fields) {
        ++m_steps;
        m_path.emplace_back(&spec, -1);
        const bool isInVersion = field != layout.fields.end() && field->spec == &spec;
        if (m_path.size() > kMaxMistakeDepth ||
            !(isInVersion ? readField(*field++) : readOtherVersionField(spec, layout.flexible))) {
            return false;
        }
        m_path.pop_back();
    }
    return readTags(layout);
}

// An array of structures has no layout in this version, so only an empty one is found.
bool MistakeWalk::readOtherVersionField(const FieldSpec& spec, bool isFlexible) {
    if (spec.tag || !assumes(MistakeKind::OtherVersionField, &spec)) {
        return true;
    }
    const std::size_t from = m_at;
    const FieldLayout field{.spec = &spec,
                            .type = spec.type,
                            .isArray = spec.isArray,
                            .compact = isFlexible,
                            .nullable = !spec.nullableVersions.isEmpty()};
    const bool isRead = readField(field);
    splice(from, {}, field);
    return isRead;
}

bool MistakeWalk::readField(const FieldLayout& field) {
    // The first numbers of a header selected the layouts.
    if (m_isInHeader && !hasLengthPrefix(field)) {
        return skip(fixedSize(field.type));
    }
    const bool isStruct = field.type == FieldType::Struct && !field.isArray;
    if ((!isStruct || field.nullable) && assumes(MistakeKind::FieldOmitted, field.spec)) {
        splice(m_at, emptyFieldBytes(field), field);
        return true;
    }
    if (isStruct && field.nullable) {
        const auto marker = readFixed(1);
        return marker && (*marker < 0 || readValue(field));
    }
    if (!field.isArray) {
        return field.encoding == FieldEncoding::Ordinary && readValue(field);
    }
    const auto count = readLength(field);
    FieldLayout element = field;
    element.isArray = false;
    element.nullable = false;
    for (std::int64_t index = 0; index < count.value_or(0); ++index, ++m_steps) {
        m_path.back().second = index;
        if (!readValue(element)) {
            return false;
        }
    }
    m_path.back().second = -1;
    return count.has_value();
}

bool MistakeWalk::readValue(const FieldLayout& field) {
    if (field.type == FieldType::Struct) {
        return field.structure != nullptr && readStruct(*field.structure);
    }
    const std::uint32_t size = fixedSize(field.type);
    if (size == 0) {
        return skip(readLength(field).value_or(-1));
    }
    for (const std::uint32_t width : {1U, 2U, 4U, 8U}) {
        if (width != size && field.type <= FieldType::Int64 && assumes(MistakeKind::WrongWidth, field.spec, width)) {
            const std::size_t from = m_at;
            const auto value = readFixed(width);
            splice(from, fixedBytes(value.value_or(0), size), field);
            return value == readInteger(field.type, m_splices.back().bytes.data());
        }
    }
    return skip(size);
}

bool MistakeWalk::readTags(const StructLayout& layout) {
    const std::size_t from = m_at;
    if (assumes(layout.flexible ? MistakeKind::MissingTags : MistakeKind::ExtraTags, layout.spec)) {
        const bool isPossible = layout.flexible || readFixed(1) == 0;
        splice(from, ByteBuffer(layout.flexible ? 1 : 0));
        return isPossible;
    }
    const auto count = layout.flexible ? readUnsigned() : 0;
    std::optional<std::int64_t> previous;
    for (std::int64_t index = 0; index < count.value_or(0); ++index, ++m_steps) {
        const auto tag = readUnsigned();
        if (tag <= std::exchange(previous, tag) || !skip(readUnsigned().value_or(-1))) {
            return false;
        }
    }
    return count.has_value();
}

std::string MistakeWalk::cause() const {
    const FieldLayout& field = m_firstField;
    const std::size_t at = m_splices.front().offset;
    const std::string_view number = field.isArray ? "count" : "length";
    const std::string_view type = field.isArray ? "array" : fieldTypeName(field.type);
    const std::string version = fmt::format("{}v{}", m_mistake.isInHeader ? "header " : "",
                                            (m_mistake.isInHeader ? m_layouts.front() : m_layouts.back())->version);
    const std::string owner = m_mistake.isInHeader ? version : m_layouts.back()->spec->name;
    switch (m_mistake.kind) {
        case MistakeKind::MissingPlusOne:
            return fmt::format("the {0} at byte {1} is {2}, but a compact {3} stores the {0} plus one", number, at,
                               m_firstValue, type);
        case MistakeKind::ClassicLength:
            return fmt::format(
                "the {0} at byte {1} is an int{2}, but {3} has a compact {4}: an unsigned varint of the {0} plus one",
                number, at, 8 * classicPrefixWidth(field), version, type);
        case MistakeKind::CompactLength:
            return fmt::format("the {} at byte {} is compact, but in {} it is an int{}", number, at, version,
                               8 * classicPrefixWidth(field));
        case MistakeKind::MissingTags:
            return fmt::format("the tagged fields{} are missing: insert 00 at byte {}",
                               m_firstPath.empty() ? " of " + owner : "", at);
        case MistakeKind::ExtraTags:
            return fmt::format("{} has no tagged fields: remove the 00 at byte {}",
                               m_mistake.isInHeader ? "this header" : version, at);
        case MistakeKind::FieldOmitted:
            return fmt::format("this {} is missing at byte {}; it is in versions {}", field.wireTypeName(), at,
                               field.spec->versions.toString());
        case MistakeKind::OtherVersionField:
            return fmt::format("it is written at byte {}, but is only in versions {}, not in {}", at,
                               field.spec->versions.toString(), version);
        default:
            return fmt::format("the {} at byte {} is an int{}, but must be an int{}",
                               hasLengthPrefix(field) ? number : "value", at, 8 * m_mistake.width,
                               8 * m_splices.front().bytes.size());
    }
}

EncodingRepair MistakeWalk::describe() const {
    constexpr auto kNames =
        std::to_array<std::string_view>({"", "missingPlusOne", "classicLength", "compactLength", "missingTags",
                                         "extraTags", "fieldOmitted", "otherVersionField", "wrongWidth"});
    std::string path = m_mistake.isInHeader ? "header" : "";
    for (const auto& [field, element] : m_firstPath) {
        path += (path.empty() ? "" : ".") + field->jsonName + (element >= 0 ? fmt::format("[{}]", element) : "");
    }
    const bool isHeaderVersion = m_mistake.isInHeader && m_firstPath.empty();
    return {.kind = isHeaderVersion ? "headerVersion" : kNames.at(static_cast<std::size_t>(m_mistake.kind)),
            .span = {BufferId::Main, m_splices.front().offset, m_splices.front().length},
            .path = path,
            .message = (m_firstPath.empty() ? "" : path + ": ") + cause() +
                       (m_splices.size() > 1 ? fmt::format(" ({} places in all)", m_splices.size()) : "")};
}

}  // namespace brokerscope
