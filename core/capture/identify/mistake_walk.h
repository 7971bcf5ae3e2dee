#pragma once

#include "core/capture/identify/mistake.h"

#include <array>
#include <optional>
#include <span>

namespace brokerscope {

// Follows layouts through bytes as if their encoder had made one mistake, or two. It only measures, and is far cheaper
// than a decode, which has to confirm the result. Tagged fields are skipped by their sizes. Borrows its arguments.
class MistakeWalk {
public:
    MistakeWalk(ByteView bytes, std::size_t start, std::span<const std::shared_ptr<const MessageLayout>> layouts)
        : m_bytes(bytes), m_start(start), m_layouts(layouts) {}

    // The mistakes that are possible besides `made`, up to where the bytes stop fitting, in wire order: the last few
    // thousand.
    std::vector<Mistake> candidates(const Mistake& made = {});
    // Whether the bytes fit exactly with them, and each of them occurs.
    bool fits(const Mistake& mistake, const Mistake& second = {});
    // These four describe the last fits(). The splices undo the mistakes, and are ascending.
    const std::vector<ByteSplice>& splices() const { return m_splices; }
    const ByteSplice& firstSplice(std::size_t mistake) const { return m_splices.at(m_assumed.at(mistake).splice); }
    EncodingRepair describe(std::size_t mistake) const;
    bool hasReadUncountedElements() const { return m_hasReadUncounted; }  // all those of a CountOmitted
    std::uint64_t steps() const { return m_steps; }                       // of all walks so far

private:
    using Fields = std::span<const FieldLayout>;

    // Null: no mistake of that kind is assumed here.
    AssumedMistake* assumes(Mistake::Kind kind, const void* part, std::uint32_t width = 0);
    bool appliesHere(const AssumedMistake& assumed, const void* part) const;
    void splice(AssumedMistake& assumed, std::size_t from, ByteBuffer bytes, const FieldLayout& field = {});
    bool skip(std::int64_t count);
    std::optional<std::int64_t> readFixed(std::uint32_t width);
    std::optional<std::int64_t> readUnsigned();
    AssumedMistake* assumedOfLength(const FieldLayout& field);
    std::optional<std::int64_t> readLengthAs(const Mistake& mistake, const FieldLayout& field);
    std::optional<std::int64_t> readLength(const FieldLayout& field);
    bool readStruct(const StructLayout& layout);
    std::optional<std::size_t> readInAnyOrder(Fields fields, bool isFirst);
    bool readFields(Fields fields);
    bool readOtherVersionField(const FieldSpec& spec, bool isFlexible);
    bool readField(const FieldLayout& field);
    bool readArray(const FieldLayout& field);
    bool readValue(const FieldLayout& field);
    bool readTags(const StructLayout& layout);

    ByteView m_bytes;
    std::size_t m_start;
    std::span<const std::shared_ptr<const MessageLayout>> m_layouts;
    std::size_t m_at = 0;
    std::uint64_t m_steps = 0;
    bool m_isInHeader = false;
    bool m_hasOverlap = false;  // of two splices
    bool m_hasReadUncounted = false;
    std::array<AssumedMistake, 2> m_assumed;
    std::vector<Mistake>* m_candidates = nullptr;
    MistakePath m_path;
    std::vector<ByteSplice> m_splices;
};

ByteBuffer fixedBytes(std::int64_t value, std::uint32_t width);
// The length or count of that field; -1 is null.
ByteBuffer lengthPrefixBytes(const FieldLayout& field, std::int64_t length);

}  // namespace brokerscope
