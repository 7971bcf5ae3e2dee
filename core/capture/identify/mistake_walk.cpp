#include "core/capture/identify/mistake_walk.h"

#include "core/codec/byte_reader.h"
#include "core/codec/byte_writer.h"
#include "core/records/batch_iterator.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace brokerscope {
namespace {

using MistakeKind = Mistake::Kind;

constexpr std::size_t kMaxMistakeCandidates = 4'000;
constexpr std::size_t kMaxMistakeDepth = 32;
constexpr std::size_t kScannedBytesPerStep = 16;
constexpr std::int64_t kUuidBytes = 16;

ByteBuffer emptyFieldBytes(const FieldLayout& field) {
    if (hasLengthPrefix(field)) {
        return lengthPrefixBytes(field, field.nullable ? -1 : 0);
    }
    return field.type == FieldType::Struct ? ByteBuffer{0xff} : ByteBuffer(fixedSize(field.type));
}

// The bytes that so many characters of UTF-8 take at the start of `text`.
std::int64_t bytesOfCharacters(ByteView text, std::int64_t characters) {
    const auto isAfterLast = [&characters](std::uint8_t byte) { return (byte & 0xc0U) != 0x80 && characters-- == 0; };
    return std::ranges::find_if(text, isAfterLast) - text.begin();
}

// The size of the batch at the start of `bytes`.
std::optional<std::int64_t> leadingBatchSize(ByteView bytes) {
    BatchEntry entry;
    if (!BatchIterator(bytes).next(entry) || entry.kind != EntryKind::Batch) {
        return std::nullopt;
    }
    return std::ssize(entry.bytes);
}

// Whether a zero is more likely that than the first byte of a string's int16 length.
bool isCompactNull(ByteView rest) {
    return !rest.empty() && rest[0] == 0 && (rest.size() < 2 || rest[1] == 0 || rest[1] + 2U > rest.size());
}

bool hasFixedSize(const FieldLayout& field) {
    return !field.isArray && fixedSize(field.type) > 0;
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

std::vector<Mistake> MistakeWalk::candidates(const Mistake& made) {
    std::vector<Mistake> all;
    m_candidates = &all;
    fits(made);
    m_candidates = nullptr;
    return all;
}

bool MistakeWalk::fits(const Mistake& mistake, const Mistake& second) {
    m_assumed = {AssumedMistake{mistake}, AssumedMistake{second}};
    m_at = m_start;
    m_hasOverlap = m_hasReadUncounted = false;
    m_path.clear();
    m_splices.clear();
    for (const auto& layout : m_layouts) {
        m_isInHeader = &layout != &m_layouts.back();
        if (!readStruct(*layout->root)) {
            return false;
        }
    }
    const auto occurs = [](const AssumedMistake& one) {
        return one.mistake.kind == MistakeKind::None || one.places > 0;
    };
    return m_at == m_bytes.size() && !m_hasOverlap && std::ranges::all_of(m_assumed, occurs);
}

EncodingRepair MistakeWalk::describe(std::size_t mistake) const {
    const AssumedMistake& found = m_assumed.at(mistake);
    return describeMistake(found, found.mistake.isInHeader ? *m_layouts.front() : *m_layouts.back(), m_bytes,
                           firstSplice(mistake));
}

AssumedMistake* MistakeWalk::assumes(MistakeKind kind, const void* part, std::uint32_t width) {
    if (m_candidates != nullptr) {
        // A wrong count shows only at the end of its array, so the first ones stay too.
        if (m_candidates->size() == kMaxMistakeCandidates) {
            m_candidates->erase(m_candidates->begin() + kMaxMistakeCandidates / 8,
                                m_candidates->begin() + kMaxMistakeCandidates / 2);
        }
        m_candidates->push_back({kind, part, m_at, width, Mistake::Reach::Once, m_isInHeader});
    }
    for (AssumedMistake& assumed : m_assumed) {
        if (kind == assumed.mistake.kind && width == assumed.mistake.width && appliesHere(assumed, part)) {
            return &assumed;
        }
    }
    return nullptr;
}

bool MistakeWalk::appliesHere(const AssumedMistake& assumed, const void* part) const {
    const Mistake& mistake = assumed.mistake;
    if (m_isInHeader && !mistake.isInHeader) {
        return false;
    }
    if (assumed.places == 0) {
        return part == mistake.part && m_at == mistake.offset;
    }
    if (mistake.reach >= Mistake::Reach::EveryOfType && mistake.reach <= Mistake::Reach::EveryArray) {
        const auto* field = static_cast<const FieldSpec*>(part);
        if (mistake.reach == Mistake::Reach::EveryNotNull && !field->nullableVersions.isEmpty() &&
            isCompactNull(m_bytes.subspan(m_at))) {
            return false;
        }
        const bool isCount = field->isArray && m_path.back().second < 0;
        return isCount == assumed.field.isArray &&
               (mistake.reach == Mistake::Reach::EveryArray || field->type == assumed.field.type);
    }
    return mistake.reach == Mistake::Reach::Everywhere ||
           (mistake.reach == Mistake::Reach::EveryElement && part == mistake.part);
}

void MistakeWalk::splice(AssumedMistake& assumed, std::size_t from, ByteBuffer bytes, const FieldLayout& field) {
    if (assumed.places++ == 0) {
        assumed.splice = m_splices.size();
        assumed.path = m_path;
        assumed.field = field;
    }
    m_hasOverlap = m_hasOverlap || (!m_splices.empty() && from < m_splices.back().offset + m_splices.back().length);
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

AssumedMistake* MistakeWalk::assumedOfLength(const FieldLayout& field) {
    AssumedMistake* assumed = nullptr;
    const auto consider = [&](bool isPossible, MistakeKind kind, std::uint32_t width = 0) {
        if (isPossible && assumed == nullptr) {
            assumed = assumes(kind, field.spec, width);
        }
    };
    const bool startsWithMinusOne = m_at < m_bytes.size() && m_bytes[m_at] == UINT8_MAX;
    consider(true, field.compact ? MistakeKind::ClassicLength : MistakeKind::CompactLength);
    consider(field.compact, MistakeKind::MissingPlusOne);
    consider(field.compact, MistakeKind::ZigzagLength);
    consider(field.compact && field.nullable && startsWithMinusOne, MistakeKind::NullAsByte);
    consider(!field.compact, MistakeKind::WrongWidth, classicPrefixWidth(field) == 2 ? 4 : 2);
    consider(!field.compact, MistakeKind::LittleEndianLength);
    consider(!field.isArray && field.type == FieldType::String, MistakeKind::CharacterCount);
    consider(field.isArray, MistakeKind::CountOmitted);
    consider(field.type == FieldType::Records, MistakeKind::LengthOmitted);
    return assumed;
}

std::optional<std::int64_t> MistakeWalk::readLengthAs(const Mistake& mistake, const FieldLayout& field) {
    const auto readCompact = [this] {
        const auto stored = readUnsigned();
        return stored ? std::optional(*stored - 1) : stored;
    };
    const std::uint32_t width = classicPrefixWidth(field);
    switch (mistake.kind) {
        case MistakeKind::MissingPlusOne:
            return readUnsigned();
        case MistakeKind::ClassicLength:
            return readFixed(width);
        case MistakeKind::CompactLength:
            return readCompact();
        case MistakeKind::ZigzagLength: {
            const auto stored = readUnsigned();
            return stored && *stored % 2 == 0 ? std::optional(*stored / 2 - 1) : std::nullopt;
        }
        case MistakeKind::LittleEndianLength: {
            if (!skip(width)) {
                return std::nullopt;
            }
            ByteBuffer swapped(width);
            std::ranges::reverse_copy(m_bytes.subspan(m_at - width, width), swapped.begin());
            return readInteger(width == 2 ? FieldType::Int16 : FieldType::Int32, swapped.data());
        }
        case MistakeKind::NullAsByte:
            return readFixed(1);
        case MistakeKind::WrongWidth:
            return readFixed(mistake.width);
        case MistakeKind::CountOmitted:
            return mistake.elements;
        case MistakeKind::LengthOmitted:
            return leadingBatchSize(m_bytes.subspan(m_at));
        default:
            return field.compact ? readCompact() : readFixed(width);
    }
}

std::optional<std::int64_t> MistakeWalk::readLength(const FieldLayout& field) {
    const std::size_t from = m_at;
    AssumedMistake* const assumed = assumedOfLength(field);
    std::optional<std::int64_t> length = readLengthAs(assumed != nullptr ? assumed->mistake : Mistake(), field);
    if (!length || *length < (field.nullable ? -1 : 0) || *length > std::ssize(m_bytes.subspan(m_at))) {
        return std::nullopt;
    }
    bool isWrong = assumed != nullptr;
    if (isWrong && assumed->mistake.kind == MistakeKind::CharacterCount) {
        const std::int64_t characters = std::max<std::int64_t>(*length, 0);
        length = bytesOfCharacters(m_bytes.subspan(m_at), characters);
        m_steps += static_cast<std::uint64_t>(*length) / kScannedBytesPerStep;
        isWrong = *length != characters;
    }
    if (isWrong) {
        splice(*assumed, from, lengthPrefixBytes(field, *length), field);
    }
    return std::max<std::int64_t>(*length, 0);
}

bool MistakeWalk::readStruct(const StructLayout& layout) {
    const Fields fields = layout.fields;
    std::size_t next = 0;  // among the fields of this version
    std::size_t read = 0;  // ahead of `next` after fields in the wrong order
    for (const FieldSpec& spec : layout.spec->fields) {
        ++m_steps;
        m_path.emplace_back(&spec, -1);
        if (m_path.size() > kMaxMistakeDepth) {
            return false;
        }
        const bool isInVersion = next < fields.size() && fields[next].spec == &spec;
        if (next == read && isInVersion) {
            const auto count = readInAnyOrder(fields.subspan(next), next == 0);
            if (!count) {
                return false;
            }
            read += *count;
        } else if (next == read && !readOtherVersionField(spec, layout.flexible)) {
            return false;
        }
        next += isInVersion ? 1 : 0;
        m_path.pop_back();
    }
    return readTags(layout);
}

// Reads the first field, or several if it is assumed to have changed places with the next one, or the first and the
// last field of the structure are at the wrong end. Returns how many. Fields of fixed sizes decode in any order.
std::optional<std::size_t> MistakeWalk::readInAnyOrder(Fields fields, bool isFirst) {
    // How many fields are concerned, and how many of them were written too late.
    const std::array<std::pair<std::size_t, std::size_t>, 3> orders{
        {{2, 1}, {fields.size(), 1}, {fields.size(), fields.size() - 1}}};
    const std::size_t possible = isFirst && fields.size() > 2 ? orders.size() : 1;
    for (std::uint32_t order = 0; order < possible && fields.size() > 1 && !m_isInHeader; ++order) {
        const auto [count, late] = orders.at(order);
        AssumedMistake* const assumed = std::ranges::all_of(fields.first(count), hasFixedSize)
                                            ? nullptr
                                            : assumes(MistakeKind::FieldOrder, fields.front().spec, order);
        if (assumed == nullptr) {
            continue;
        }
        const std::size_t from = m_at;
        const bool isEarlyRead = readFields(fields.subspan(late, count - late));
        const std::size_t middle = m_at;
        if (!isEarlyRead || !readFields(fields.first(late))) {
            return std::nullopt;
        }
        const ByteView written = m_bytes.subspan(from, m_at - from);
        ByteBuffer ordered(written.size());
        std::ranges::rotate_copy(written, written.begin() + static_cast<std::ptrdiff_t>(middle - from),
                                 ordered.begin());
        m_steps += ordered.size() / kScannedBytesPerStep;
        m_path.back() = {fields.front().spec, -1};
        assumed->early = fields[late].spec;
        splice(*assumed, from, std::move(ordered), fields.front());
        return count;
    }
    return readField(fields.front()) ? std::optional<std::size_t>(1) : std::nullopt;
}

bool MistakeWalk::readFields(Fields fields) {
    return std::ranges::all_of(fields, [this](const FieldLayout& field) {
        ++m_steps;
        m_path.back() = {field.spec, -1};
        return readField(field);
    });
}

// An array of structures has no layout in this version, so only an empty one is found.
bool MistakeWalk::readOtherVersionField(const FieldSpec& spec, bool isFlexible) {
    AssumedMistake* const assumed = spec.tag ? nullptr : assumes(MistakeKind::OtherVersionField, &spec);
    if (assumed == nullptr) {
        return true;
    }
    const std::size_t from = m_at;
    const FieldLayout field{.spec = &spec,
                            .type = spec.type,
                            .isArray = spec.isArray,
                            .compact = isFlexible,
                            .nullable = !spec.nullableVersions.isEmpty()};
    const bool isRead = readField(field);
    splice(*assumed, from, {}, field);
    return isRead;
}

bool MistakeWalk::readField(const FieldLayout& field) {
    // The first numbers of a header selected the layouts. Only a request's correlation ID follows them.
    if (m_isInHeader && !hasLengthPrefix(field)) {
        const bool isFree = field.type == FieldType::Int32 && m_at > m_start;
        return isFree ? readValue(field) : skip(fixedSize(field.type));
    }
    const bool isStruct = field.type == FieldType::Struct && !field.isArray;
    if (auto* omitted = !isStruct || field.nullable ? assumes(MistakeKind::FieldOmitted, field.spec) : nullptr) {
        splice(*omitted, m_at, emptyFieldBytes(field), field);
        return true;
    }
    if (isStruct && field.nullable) {
        const auto marker = readFixed(1);
        return marker && (*marker < 0 || readValue(field));
    }
    return field.isArray ? readArray(field) : field.encoding == FieldEncoding::Ordinary && readValue(field);
}

bool MistakeWalk::readArray(const FieldLayout& field) {
    const std::size_t from = m_at;
    const auto count = readLength(field);
    if (!count) {
        return false;
    }
    const bool isUncounted = m_at == from;
    FieldLayout element = field;
    element.isArray = false;
    element.nullable = false;
    for (std::int64_t index = 0; index < *count; ++index, ++m_steps) {
        m_path.back().second = index;
        if (!readValue(element)) {
            return false;
        }
    }
    m_path.back().second = -1;
    m_hasReadUncounted = m_hasReadUncounted || isUncounted;
    return true;
}

bool MistakeWalk::readValue(const FieldLayout& field) {
    if (field.type == FieldType::Struct) {
        return field.structure != nullptr && readStruct(*field.structure);
    }
    const std::uint32_t size = fixedSize(field.type);
    if (size == 0) {
        return skip(readLength(field).value_or(-1));
    }
    const std::size_t from = m_at;
    if (auto* prefixed = field.type == FieldType::Uuid ? assumes(MistakeKind::UuidLength, field.spec) : nullptr) {
        const bool isLength = readUnsigned() == kUuidBytes + 1;
        splice(*prefixed, from, {}, field);
        return isLength && skip(size);
    }
    for (const std::uint32_t width : {1U, 2U, 4U, 8U}) {
        const bool isPossible = width != size && field.type <= FieldType::Int64;
        if (auto* wrong = isPossible ? assumes(MistakeKind::WrongWidth, field.spec, width) : nullptr) {
            const auto value = readFixed(width);
            splice(*wrong, from, fixedBytes(value.value_or(0), size), field);
            return value == readInteger(field.type, m_splices.back().bytes.data());
        }
    }
    return skip(size);
}

bool MistakeWalk::readTags(const StructLayout& layout) {
    const std::size_t from = m_at;
    if (auto* wrong = assumes(layout.flexible ? MistakeKind::MissingTags : MistakeKind::ExtraTags, layout.spec)) {
        const bool isPossible = layout.flexible || readFixed(1) == 0;
        splice(*wrong, from, ByteBuffer(layout.flexible ? 1 : 0));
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

}  // namespace brokerscope
