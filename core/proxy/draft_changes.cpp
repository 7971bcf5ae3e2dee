#include "core/proxy/draft_changes.h"

#include "core/base/hex.h"
#include "core/proxy/element_selector.h"
#include "core/records/writing/editable_body.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/schema/overlays/struct_rules.h"
#include "core/schema/schema_registry.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/draft/draft_elements.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

std::string pathBelow(const std::string& path, std::string_view name) {
    return fmt::format("{}{}{}", path, path.empty() ? "" : ".", name);
}

// The JSON of the only member of a structure; empty if it has none.
std::string onlyMemberJson(DraftStruct structure) {
    const std::string json = editableBodyToJson({nullptr, std::move(structure), {}}, -1).text;
    const std::size_t colon = json.find(':');
    return colon == std::string::npos ? std::string() : json.substr(colon + 1, json.size() - colon - 2);
}

std::string overridesJson(const DraftStruct& structure) {
    DraftStruct only = makeStruct(*structure.spec);
    only.overrides = structure.overrides;
    return onlyMemberJson(std::move(only));
}

bool hasUnknownTag(const DraftStruct& structure, const DraftTag& wanted) {
    return std::ranges::any_of(structure.unknownTags, [&wanted](const DraftTag& tag) {
        return tag.tag == wanted.tag && tag.bytes == wanted.bytes;
    });
}

bool keepsUnknownTags(const DraftStruct& before, const DraftStruct& after) {
    return std::ranges::all_of(before.unknownTags, [&after](const DraftTag& tag) { return hasUnknownTag(after, tag); });
}

bool isSameScalar(const DraftValue& before, const DraftValue& after) {
    return std::visit(
        [&after]<typename Value>(const Value& value) {
            const Value* other = std::get_if<Value>(&after);
            return other != nullptr && *other == value;
        },
        before);
}

bool hasRecords(const DraftValue& value, const FieldSpec& field) {
    if (const DraftArray* array = arrayIn(value)) {
        return std::ranges::any_of(array->elements, [&field](const DraftValue& one) { return hasRecords(one, field); });
    }
    if (const DraftStruct* structure = structIn(value)) {
        return std::ranges::any_of(structure->spec->fields, [structure](const FieldSpec& member) {
            return hasRecords(structure->fields[member.index], member);
        });
    }
    const auto* bytes = std::get_if<ByteBuffer>(&value);
    return field.type == FieldType::Records && bytes != nullptr && !bytes->empty();
}

using DraftKey = std::vector<DraftValue>;

// Empty: the elements have no keys at this version.
std::vector<DraftKey> keysOfElements(std::span<const DraftValue> elements, const FieldSpec& array, int version) {
    std::vector<DraftKey> keys;
    if (array.structure == nullptr) {
        return keys;
    }
    for (const FieldSpec& field : array.structure->fields) {
        if (field.isArray || !field.versions.contains(version) || !isKeyField(*array.structure, field)) {
            continue;
        }
        keys.resize(elements.size());
        for (std::size_t i = 0; i < elements.size(); ++i) {
            const DraftStruct* element = structIn(elements[i]);
            const FieldSpec* own = element != nullptr ? element->spec->find(field.jsonName) : nullptr;
            if (own == nullptr || std::holds_alternative<std::monostate>(element->fields[own->index])) {
                keys[i].push_back(defaultValue(field));
            } else {
                keys[i].push_back(cloneValue(element->fields[own->index]));
            }
        }
    }
    return keys;
}

// The ascending positions in `before` of the first elements of `after`; the others count as appended. An element never
// takes the place of another that has moved, because it would get that one's values in a later response.
std::vector<std::size_t> positionsByKey(std::span<const DraftKey> before, std::span<const DraftKey> after) {
    std::vector<std::size_t> positions;
    std::size_t next = 0;
    std::size_t editedKeys = 0;
    for (const DraftKey& key : after) {
        if (const auto same = std::ranges::find(before.subspan(next), key); same != before.end()) {
            next = static_cast<std::size_t>(same - before.begin());
        } else if (next == before.size() || ++editedKeys > kMaxDraftChanges || std::ranges::count(before, key) > 0 ||
                   std::ranges::count(after, before[next]) > 0) {
            break;
        }
        positions.push_back(next++);
    }
    return positions;
}

// A field, or one of its elements.
struct ChangedPlace {
    const StructSpec& structure;
    const FieldSpec& field;
    std::string path;
    bool isElement = false;

    ChangedPlace element(std::size_t index) const {
        return {structure, field, fmt::format("{}[{}]", path, index), true};
    }
    DraftValue untouched() const { return isElement ? blankElement(field) : defaultValue(field); }
};

class ChangeFinder {
public:
    explicit ChangeFinder(int version) : m_version(version) {}

    void compareStructs(const DraftStruct& before, const DraftStruct& after, const std::string& path) {
        for (const FieldSpec& field : after.spec->fields) {
            const FieldSpec* earlier = before.spec->find(field.jsonName);
            if (earlier != nullptr && field.versions.contains(m_version)) {
                compare(before.fields[earlier->index], after.fields[field.index],
                        {*after.spec, field, pathBelow(path, field.jsonName)});
            }
        }
        DraftStruct added = makeStruct(*after.spec);
        std::ranges::copy_if(after.unknownTags, std::back_inserter(added.unknownTags),
                             [&before](const DraftTag& tag) { return !hasUnknownTag(before, tag); });
        if (!added.unknownTags.empty()) {
            changes.push_back({pathBelow(path, "_unknownTags"), onlyMemberJson(std::move(added)), path});
        }
        if (!after.overrides.empty() && overridesJson(before) != overridesJson(after)) {
            changes.push_back({pathBelow(path, "_overrides"), overridesJson(after), path, true});
        }
    }

    std::vector<DraftChange> changes;
    std::string omittedTag;    // the path of a tagged field that `after` no longer has
    std::string addedRecords;  // the path of a structure or an array that is set with its records

private:
    void compare(const DraftValue& before, const DraftValue& after, const ChangedPlace& place) {
        const bool wasUntouched = std::holds_alternative<std::monostate>(before);
        const bool isUntouched = std::holds_alternative<std::monostate>(after);
        if (changes.size() > kMaxDraftChanges || (wasUntouched && isUntouched)) {
            return;
        }
        const DraftValue untouched = wasUntouched || isUntouched ? place.untouched() : DraftValue();
        compareValues(wasUntouched ? untouched : before, isUntouched ? untouched : after, place);
    }

    void compareValues(const DraftValue& before, const DraftValue& after, const ChangedPlace& place) {
        const std::size_t count = changes.size();
        if (arrayIn(before) != nullptr && arrayIn(after) != nullptr) {
            compareArrays(before, after, place);
            return;
        }
        if (structIn(before) != nullptr && structIn(after) != nullptr &&
            keepsUnknownTags(*structIn(before), *structIn(after))) {
            compareStructs(*structIn(before), *structIn(after), place.path);
        } else if (!isSameScalar(before, after)) {
            set(after, place);
        }
        const bool isTag = !place.isElement && place.field.taggedVersions.contains(m_version);
        if (changes.size() > count && isTag && isDefault(place.field, after)) {
            omittedTag = place.path;
        }
    }

    bool isSame(const DraftValue& before, const DraftValue& after, const ChangedPlace& place) const {
        ChangeFinder finder(m_version);
        finder.compare(before, after, place);
        return finder.changes.empty();
    }

    // For elements without keys: the positions of those that remain of `before`, which is at least as long as `after`.
    std::vector<std::size_t> remainingElements(std::span<const DraftValue> before, std::span<const DraftValue> after,
                                               const ChangedPlace& place) const {
        std::vector<std::size_t> remaining;
        std::size_t next = 0;
        for (const DraftValue& element : after) {
            const std::size_t last = before.size() - (after.size() - remaining.size());
            std::size_t same = next;
            while (same <= last && next < last && !isSame(before[same], element, place.element(0))) {
                ++same;
            }
            remaining.push_back(same <= last ? same : next);
            next = remaining.back() + 1;
        }
        return remaining;
    }

    void compareArrays(const DraftValue& beforeArray, const DraftValue& afterArray, const ChangedPlace& place) {
        const std::span<const DraftValue> before = arrayIn(beforeArray)->elements;
        const std::span<const DraftValue> after = arrayIn(afterArray)->elements;
        if (after.empty() && !before.empty()) {
            changes.push_back({place.path + "[]", {}, place.path});
            return;
        }
        if (std::max(before.size(), after.size()) - std::min(before.size(), after.size()) >= kMaxDraftChanges) {
            set(afterArray, place);
            return;
        }
        const std::vector<DraftKey> keys = keysOfElements(before, place.field, m_version);
        const std::vector<std::size_t> remaining =
            keys.empty() ? remainingElements(before, after.first(std::min(before.size(), after.size())), place)
                         : positionsByKey(keys, keysOfElements(after, place.field, m_version));
        for (std::size_t index = before.size(); index-- > 0;) {
            if (!std::ranges::binary_search(remaining, index)) {
                changes.push_back({place.element(index).path, {}, place.path});
            }
        }
        for (std::size_t index = 0; index < after.size(); ++index) {
            if (index < remaining.size()) {
                compare(before[remaining[index]], after[index], place.element(index));
            } else {
                set(after[index], place.element(index));
                changes.back().path = fmt::format("{}[{}]", place.path, ElementSelector::kAppend);
            }
        }
    }

    void set(const DraftValue& value, const ChangedPlace& place) {
        const auto* number = std::get_if<std::int64_t>(&value);
        const bool isErrorCode =
            number != nullptr && place.field.meaning != nullptr && place.field.meaning->isErrorCode;
        if (const ErrorCodeInfo* error =
                isErrorCode ? SchemaRegistry::embedded().errorCode(static_cast<int>(*number)) : nullptr) {
            changes.push_back({place.path, error->name, place.path});
            return;
        }
        DraftStruct only = makeStruct(place.structure);
        only.fields[place.field.index] =
            std::holds_alternative<std::monostate>(value) ? place.untouched() : cloneValue(value);
        std::string json = onlyMemberJson(std::move(only));
        const bool mayMalform = json.find(R"("_overrides":)") != std::string::npos;
        changes.push_back({place.path, std::move(json), place.path, mayMalform});
        if (const auto* records = std::get_if<ByteBuffer>(&value);
            records != nullptr && place.field.type == FieldType::Records) {
            changes.back().baseOffset = baseOffsetOf(*records);
        } else if (hasRecords(value, place.field)) {
            addedRecords = place.path;
        }
    }

    int m_version;
};

}  // namespace

Result<std::vector<DraftChange>> draftChanges(const ValueDraft& before, const ValueDraft& after, int version) {
    if (!keepsUnknownTags(before.root, after.root)) {
        return failure(MessageId::Other, {"a rule can add unknown tags to the body, but not change or remove them"});
    }
    ChangeFinder finder(version);
    finder.compareStructs(before.root, after.root, {});
    if (!finder.omittedTag.empty()) {
        return failure(MessageId::Other,
                       {fmt::format("{} is a tagged field that is left out at its default value, and a "
                                    "rule cannot remove a tag",
                                    finder.omittedTag)});
    }
    if (!finder.addedRecords.empty()) {
        return failure(
            MessageId::Other,
            {fmt::format("{} is added or moved with its records, and a rule sets records only at their own offset",
                         finder.addedRecords)});
    }
    std::ranges::stable_sort(finder.changes, {}, &DraftChange::mayMalform);
    if (!after.trailing.empty()) {
        finder.changes.push_back({"_trailing", fmt::format(R"("{}")", toHex(after.trailing)), {}, true});
    }
    return std::move(finder.changes);
}

}  // namespace brokerscope
