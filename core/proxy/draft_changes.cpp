#include "core/proxy/draft_changes.h"

#include "core/base/hex.h"
#include "core/records/writing/editable_body.h"
#include "core/schema/overlays/field_meaning.h"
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

// A value in the message before and after the changes.
struct ChangedPath {
    std::string now;
    std::string before;  // removed elements still count
    ElementTests elements;

    ChangedPath member(std::string_view name) const {
        return {pathBelow(now, name), pathBelow(before, name), elements};
    }
};

// A field, or one of its elements.
struct ChangedPlace {
    const StructSpec& structure;
    const FieldSpec& field;
    ChangedPath path;
    bool isElement = false;

    ChangedPlace element(std::size_t index, std::size_t indexBefore) const {
        return {
            structure,
            field,
            {fmt::format("{}[{}]", path.now, index), fmt::format("{}[{}]", path.before, indexBefore), path.elements},
            true};
    }
    DraftValue untouched() const { return isElement ? blankElement(field) : defaultValue(field); }
};

class ChangeFinder {
public:
    ChangeFinder(int version, const ClusterSnapshot* cluster) : m_version(version), m_cluster(cluster) {}

    void compareStructs(const DraftStruct& before, const DraftStruct& after, const ChangedPath& path) {
        for (const FieldSpec& field : after.spec->fields) {
            const FieldSpec* earlier = before.spec->find(field.jsonName);
            if (earlier != nullptr && field.versions.contains(m_version)) {
                compare(before.fields[earlier->index], after.fields[field.index],
                        {*after.spec, field, path.member(field.jsonName)});
            }
        }
        DraftStruct added = makeStruct(*after.spec);
        std::ranges::copy_if(after.unknownTags, std::back_inserter(added.unknownTags),
                             [&before](const DraftTag& tag) { return !hasUnknownTag(before, tag); });
        if (!added.unknownTags.empty()) {
            changes.push_back(
                {pathBelow(path.now, "_unknownTags"), onlyMemberJson(std::move(added)), path.now, path.elements.tests});
        }
        if (!after.overrides.empty() && overridesJson(before) != overridesJson(after)) {
            changes.push_back(
                {pathBelow(path.now, "_overrides"), overridesJson(after), path.now, path.elements.tests, true});
        }
    }

    std::vector<DraftChange> changes;
    std::string omittedTag;  // the path of a tagged field that `after` no longer has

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
            omittedTag = place.path.now;
        }
    }

    bool isSame(const DraftValue& before, const DraftValue& after, const ChangedPlace& place) const {
        ChangeFinder finder(m_version, nullptr);
        finder.compare(before, after, place);
        return finder.changes.empty();
    }

    // The positions of the elements that remain of `before`, which is at least as long as `after`.
    std::vector<std::size_t> remainingElements(std::span<const DraftValue> before, std::span<const DraftValue> after,
                                               const ChangedPlace& place) const {
        std::vector<std::size_t> remaining;
        std::size_t next = 0;
        for (const DraftValue& element : after) {
            const std::size_t last = before.size() - (after.size() - remaining.size());
            std::size_t same = next;
            while (same <= last && next < last && !isSame(before[same], element, place.element(0, 0))) {
                ++same;
            }
            remaining.push_back(same <= last ? same : next);
            next = remaining.back() + 1;
        }
        return remaining;
    }

    ChangedPlace identified(ChangedPlace place, const DraftValue& element) const {
        if (const DraftStruct* structure = structIn(element)) {
            place.path.elements.add(*structure, place.path.before, m_version, m_cluster);
        }
        return place;
    }

    void compareArrays(const DraftValue& beforeArray, const DraftValue& afterArray, const ChangedPlace& place) {
        const std::span<const DraftValue> before = arrayIn(beforeArray)->elements;
        const std::span<const DraftValue> after = arrayIn(afterArray)->elements;
        if (after.empty() && !before.empty()) {
            changes.push_back({place.path.now + "[]", {}, place.path.now, place.path.elements.tests});
            return;
        }
        if (std::max(before.size(), after.size()) - std::min(before.size(), after.size()) >= kMaxDraftChanges) {
            set(afterArray, place);
            return;
        }
        const std::vector<std::size_t> remaining =
            remainingElements(before, after.first(std::min(before.size(), after.size())), place);
        for (std::size_t index = before.size(); index-- > 0;) {
            if (!std::ranges::binary_search(remaining, index)) {
                const ChangedPath removed = identified(place.element(index, index), before[index]).path;
                changes.push_back({removed.now, {}, place.path.now, removed.elements.tests});
            }
        }
        for (std::size_t index = 0; index < after.size(); ++index) {
            if (index >= remaining.size()) {
                set(after[index], place.element(index, index));
                continue;
            }
            const DraftValue& earlier = before[remaining[index]];
            compare(earlier, after[index], identified(place.element(index, remaining[index]), earlier));
        }
    }

    void set(const DraftValue& value, const ChangedPlace& place) {
        const auto* number = std::get_if<std::int64_t>(&value);
        const bool isErrorCode =
            number != nullptr && place.field.meaning != nullptr && place.field.meaning->isErrorCode;
        if (const ErrorCodeInfo* error =
                isErrorCode ? SchemaRegistry::embedded().errorCode(static_cast<int>(*number)) : nullptr) {
            changes.push_back({place.path.now, error->name, place.path.now, place.path.elements.tests});
            return;
        }
        DraftStruct only = makeStruct(place.structure);
        only.fields[place.field.index] =
            std::holds_alternative<std::monostate>(value) ? place.untouched() : cloneValue(value);
        std::string json = onlyMemberJson(std::move(only));
        const bool mayMalform = json.find(R"("_overrides":)") != std::string::npos;
        changes.push_back({place.path.now, std::move(json), place.path.now, place.path.elements.tests, mayMalform});
    }

    int m_version;
    const ClusterSnapshot* m_cluster;
};

}  // namespace

Result<std::vector<DraftChange>> draftChanges(const ValueDraft& before, const ValueDraft& after, int version,
                                              const ClusterSnapshot* cluster) {
    if (!keepsUnknownTags(before.root, after.root)) {
        return failure(MessageId::Other, {"a rule can add unknown tags to the body, but not change or remove them"});
    }
    ChangeFinder finder(version, cluster);
    finder.compareStructs(before.root, after.root, {});
    if (!finder.omittedTag.empty()) {
        return failure(MessageId::Other,
                       {fmt::format("{} is a tagged field that is left out at its default value, and a "
                                    "rule cannot remove a tag",
                                    finder.omittedTag)});
    }
    std::ranges::stable_sort(finder.changes, {}, &DraftChange::mayMalform);
    if (!after.trailing.empty()) {
        finder.changes.push_back({"_trailing", fmt::format(R"("{}")", toHex(after.trailing)), {}, {}, true});
    }
    return std::move(finder.changes);
}

}  // namespace brokerscope
