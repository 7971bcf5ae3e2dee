#include "core/capture/identify/mistake.h"

#include "core/capture/identify/repair_text.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

struct MistakeWording {
    std::string_view kind;
    std::string_view summary;
    std::string_view rule;
};

// In the order of Mistake::Kind.
constexpr auto kMistakeWordings = std::to_array<MistakeWording>({
    {},
    {"missingPlusOne", "the {number} of {path} lacks the + 1", "a compact {number} is the {number} plus one"},
    {"classicLength", "the {number} of {path} is an int{classic}, not compact",
     "in {version} the {number} must be compact, an unsigned varint of the {number} plus one"},
    {"compactLength", "the {number} of {path} is compact, not an int{classic}",
     "in {version} the {number} must be an int{classic}, not compact"},
    {"zigzagLength", "the {number} of {path} is a zigzag varint, not an unsigned one",
     "a compact {number} is an unsigned varint, without zigzag"},
    {"littleEndian", "the {number} of {path} is little-endian", "the {number} is big-endian, like every integer"},
    {"nullAsByte", "null is written as -1 in {path}", "the {number} of a compact null is 0, not -1"},
    {"characterCount", "the length of {path} counts characters, not bytes",
     "a length counts the bytes of UTF-8, not the characters"},
    {"missingTags", "the tagged fields of {path} are missing",
     "in {version}, {structure} ends with tagged fields, at least their count"},
    {"extraTags", "{path} has tagged fields, which {version} lacks", "{version} has no tagged fields"},
    {"fieldOmitted", "{path} is missing", "this {type} is missing; it is in versions {versions}"},
    {"wrongWidth", "{value}{path} is an int{written}, not an int{right}", "{value}this field must be an int{right}"},
    {"otherVersionField", "{path} is written, but is not in {version}",
     "this field is only in versions {versions}, not in {version}"},
    {"countOmitted", "the count of {path} is missing", "an array starts with the count of its elements"},
    {"lengthOmitted", "the length of {path} is missing", "the batches follow their total length in bytes"},
    {"uuidLength", "{path} has a length, which a UUID lacks", "a UUID is 16 bytes without a length"},
    {"fieldOrder", "{early} is written before {path}", "this field comes before {early}, not after it"},
});

std::string mistakePathText(const AssumedMistake& found) {
    std::string path = found.mistake.isInHeader ? "header" : "";
    for (const auto& [field, element] : found.path) {
        path += (path.empty() ? "" : ".") + field->jsonName + (element >= 0 ? fmt::format("[{}]", element) : "");
    }
    return path;
}

}  // namespace

std::uint32_t classicPrefixWidth(const FieldLayout& field) {
    return field.type == FieldType::String && !field.isArray ? 2 : 4;
}

bool hasLengthPrefix(const FieldLayout& field) {
    return field.isArray || (field.type != FieldType::Struct && fixedSize(field.type) == 0);
}

EncodingRepair describeMistake(const AssumedMistake& found, const MessageLayout& layout, ByteView bytes,
                               const ByteSplice& splice) {
    constexpr std::size_t kBitsPerByte = 8;
    const FieldLayout& field = found.field;
    const bool isInHeader = found.mistake.isInHeader;
    const std::string path = mistakePathText(found);
    const std::string whole = isInHeader ? "the header" : "the body";
    const std::string number = field.isArray ? "count" : "length";
    const auto filled = [&](std::string_view wording) {
        return fmt::format(
            fmt::runtime(wording), fmt::arg("path", found.path.empty() ? whole : path),
            fmt::arg("structure", found.path.empty() ? whole : "each structure"), fmt::arg("number", number),
            fmt::arg("value", hasLengthPrefix(field) ? fmt::format("the {} of ", number) : ""),
            fmt::arg("version", fmt::format("{}v{}", isInHeader ? "header " : "", layout.version)),
            fmt::arg("versions", field.spec != nullptr ? field.spec->versions.toString() : ""),
            fmt::arg("type", field.spec != nullptr ? std::string(field.wireTypeName()) : ""),
            fmt::arg("classic", kBitsPerByte * classicPrefixWidth(field)),
            fmt::arg("written", kBitsPerByte * splice.length), fmt::arg("right", kBitsPerByte * splice.bytes.size()),
            fmt::arg("early", found.early != nullptr ? found.early->jsonName : ""));
    };
    const MistakeWording& wording = kMistakeWordings.at(static_cast<std::size_t>(found.mistake.kind));
    const std::string places = found.places > 1 ? fmt::format(" ({} places in all)", found.places) : "";
    const bool isOrder = found.mistake.kind == Mistake::Kind::FieldOrder;
    return {.kind = isInHeader && found.path.empty() ? "headerVersion" : wording.kind,
            .span = {BufferId::Main, splice.offset, isOrder ? std::min<std::size_t>(splice.length, 1) : splice.length},
            .path = path,
            .message = fmt::format("{}{}. {}{}", found.path.empty() ? "" : path + ": ", filled(wording.rule),
                                   isOrder ? fmt::format("See byte {}", splice.offset) : correctionText(bytes, splice),
                                   places),
            .summary = filled(wording.summary) + places};
}

}  // namespace brokerscope
