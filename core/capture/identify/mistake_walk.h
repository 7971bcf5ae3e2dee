#pragma once

#include "core/capture/identify/encoding_repair.h"
#include <optional>
#include <span>

namespace brokerscope {

// A way to encode one part of a layout wrongly.
struct Mistake {
    enum class Kind : std::uint8_t {
        None,
        MissingPlusOne,
        ClassicLength,
        CompactLength,
        MissingTags,
        ExtraTags,
        FieldOmitted,
        OtherVersionField,
        WrongWidth
    };
    // An encoder that gets a part wrong often does so in every element, or in every part of that kind.
    enum class Reach : std::uint8_t { Once, EveryElement, EveryOfType, EveryArray, Everywhere };

    Kind kind = Kind::None;
    const void* part = nullptr;  // its FieldSpec, or the StructSpec of a tag section
    std::size_t offset = 0;
    std::uint32_t width = 0;  // of WrongWidth: the bytes that were written
    Reach reach = Reach::Once;
    bool isInHeader = false;
};

// Follows layouts through bytes as if their encoder had made one mistake. It only measures, and is far cheaper than a
// decode, which has to confirm the result. Tagged fields are skipped by their sizes. Borrows its arguments.
class MistakeWalk {
public:
    MistakeWalk(ByteView bytes, std::size_t start, std::span<const std::shared_ptr<const MessageLayout>> layouts)
        : m_bytes(bytes), m_start(start), m_layouts(layouts) {}

    // The mistakes that are possible up to where the bytes stop fitting, in wire order: the last few thousand.
    std::vector<Mistake> candidates();
    // Whether the bytes fit exactly with it.
    bool fits(const Mistake& mistake);
    // These two describe the last fits(). The splices undo the mistake, and are ascending.
    const std::vector<ByteSplice>& splices() const { return m_splices; }
    EncodingRepair describe() const;
    std::uint64_t steps() const { return m_steps; }  // of all walks so far

private:
    using Path = std::vector<std::pair<const FieldSpec*, std::int64_t>>;  // with the element, or -1

    bool assumes(Mistake::Kind kind, const void* part, std::uint32_t width = 0);
    void splice(std::size_t from, ByteBuffer bytes, const FieldLayout& field = {}, std::int64_t value = 0);
    bool skip(std::int64_t count);
    std::optional<std::int64_t> readFixed(std::uint32_t width);
    std::optional<std::int64_t> readUnsigned();
    std::optional<std::int64_t> readLength(const FieldLayout& field);
    bool readStruct(const StructLayout& layout);
    bool readOtherVersionField(const FieldSpec& spec, bool isFlexible);
    bool readField(const FieldLayout& field);
    bool readValue(const FieldLayout& field);
    bool readTags(const StructLayout& layout);
    std::string cause() const;

    ByteView m_bytes;
    std::size_t m_start;
    std::span<const std::shared_ptr<const MessageLayout>> m_layouts;
    std::size_t m_at = 0;
    std::uint64_t m_steps = 0;
    bool m_isInHeader = false;
    Mistake m_mistake;
    std::vector<Mistake>* m_candidates = nullptr;
    Path m_path;
    std::vector<ByteSplice> m_splices;
    // Of the first splice.
    Path m_firstPath;
    FieldLayout m_firstField;
    std::int64_t m_firstValue = 0;
};

ByteBuffer fixedBytes(std::int64_t value, std::uint32_t width);
// The length or count of that field; -1 is null.
ByteBuffer lengthPrefixBytes(const FieldLayout& field, std::int64_t length);

}  // namespace brokerscope
