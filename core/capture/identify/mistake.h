#pragma once

#include "core/capture/identify/encoding_repair.h"

namespace brokerscope {

// A way to encode one part of a layout wrongly.
struct Mistake {
    // Those up to ExtraTags are mistakes of framing, which a helper function repeats in many fields.
    enum class Kind : std::uint8_t {
        None,
        MissingPlusOne,
        ClassicLength,
        CompactLength,
        ZigzagLength,
        LittleEndianLength,
        NullAsByte,
        CharacterCount,
        MissingTags,
        ExtraTags,
        FieldOmitted,
        WrongWidth,
        OtherVersionField,
        CountOmitted,
        LengthOmitted,
        UuidLength,
        FieldOrder
    };
    // An encoder that gets a part wrong often does so in every element, or in every part of that kind.
    // EveryNotNull is EveryOfType for an encoder that writes its nulls correctly.
    enum class Reach : std::uint8_t { Once, EveryElement, EveryOfType, EveryNotNull, EveryArray, Everywhere };

    Kind kind = Kind::None;
    const void* part = nullptr;  // its FieldSpec, or the StructSpec of a tag section
    std::size_t offset = 0;
    std::uint32_t width = 0;  // of WrongWidth: the bytes that were written; of FieldOrder: which fields were moved
    Reach reach = Reach::Once;
    bool isInHeader = false;
    std::uint32_t elements = 1;  // of CountOmitted
};

using MistakePath = std::vector<std::pair<const FieldSpec*, std::int64_t>>;  // with the element, or -1

// A mistake, and where a walk has met it first.
struct AssumedMistake {
    Mistake mistake = {};
    std::size_t places = 0;
    std::size_t splice = 0;  // index among those of the walk
    MistakePath path = {};
    FieldLayout field = {};            // of FieldOrder: the one that was written too late
    const FieldSpec* early = nullptr;  // of FieldOrder
};

// The hint without its tree and cost. `layout` is that of the header or body with the mistake.
EncodingRepair describeMistake(const AssumedMistake& found, const MessageLayout& layout, ByteView bytes,
                               const ByteSplice& splice);

// Of the length or count in a version that is not flexible.
std::uint32_t classicPrefixWidth(const FieldLayout& field);
bool hasLengthPrefix(const FieldLayout& field);

}  // namespace brokerscope
