#include "core/workbench/preview/pending_values.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

// The rules either ignore these fields, or show them as unknown.
constexpr auto kMayBePending =
    std::to_array<std::string_view>({"committedLeaderEpoch", "committedMetadata", "committedOffset", "generationId",
                                     "generationIdOrMemberEpoch", "groupInstanceId", "memberId", "offset",
                                     "producerEpoch", "producerId", "records", "startOffset", "timeoutMs", "value"});

bool replacePendingValue(const FieldSpec& field, DraftValue& value, const IsPendingField& isPending,
                         const std::string& path) {
    if (isPending(path)) {
        const bool isOneValue = !field.isArray || path.ends_with(']');
        value = std::monostate();
        if (isOneValue && field.type == FieldType::String) {
            value = DraftText{kUnknownEffectValue};
        } else if (isOneValue && (field.type == FieldType::Int32 || field.type == FieldType::Int64)) {
            value = std::int64_t{-1};
        }
        return std::ranges::count(kMayBePending, field.jsonName) > 0;
    }
    if (auto* structure = std::get_if<std::unique_ptr<DraftStruct>>(&value)) {
        return replacePendingValues(**structure, isPending, path + '.');
    }
    bool areResourcesKnown = true;
    if (auto* array = std::get_if<std::unique_ptr<DraftArray>>(&value)) {
        for (std::size_t i = 0; i < (*array)->elements.size(); ++i) {
            areResourcesKnown &=
                replacePendingValue(field, (*array)->elements[i], isPending, path + '[' + std::to_string(i) + ']');
        }
    }
    return areResourcesKnown;
}

}  // namespace

bool replacePendingValues(DraftStruct& body, const IsPendingField& isPending, const std::string& prefix) {
    bool areResourcesKnown = true;
    for (const FieldSpec& field : body.spec->fields) {
        areResourcesKnown &= replacePendingValue(field, body.fields[field.index], isPending, prefix + field.jsonName);
    }
    return areResourcesKnown;
}

}  // namespace brokerscope
