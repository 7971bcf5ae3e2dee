#include "core/value/draft/draft_elements.h"

#include "core/schema/overlays/struct_rules.h"

#include <algorithm>
#include <limits>

namespace brokerscope {

namespace {

DraftValue initialElement(const FieldSpec& array) {
    DraftValue element = blankElement(array);
    if (DraftStruct* structure = structIn(element)) {
        for (const auto& [name, value] : ruleOfStruct(*structure->spec).initial) {
            const FieldSpec* field = structure->spec->find(name);
            // ShareFetch has a structure named as Fetch's, whose size limit its current versions lack.
            if (field != nullptr && field->versions.max == VersionRange::kOpenEnd) {
                structure->fields[field->index] = value;
            }
        }
    }
    return element;
}

// A value goes with its name: under another name, a password would no longer be masked.
void clearElementName(DraftStruct& element) {
    for (const FieldSpec& field : element.spec->fields) {
        const bool isName =
            isKeyField(*element.spec, field) && (field.type == FieldType::String || field.type == FieldType::Uuid);
        if (isName || field.jsonName == ruleOfStruct(*element.spec).value) {
            element.fields[field.index] = std::monostate();
        }
    }
}

}  // namespace

DraftStruct* structIn(const DraftValue& value) {
    const auto* held = std::get_if<std::unique_ptr<DraftStruct>>(&value);
    return held != nullptr ? held->get() : nullptr;
}

DraftArray* arrayIn(const DraftValue& value) {
    const auto* held = std::get_if<std::unique_ptr<DraftArray>>(&value);
    return held != nullptr ? held->get() : nullptr;
}

bool listsPartitions(const FieldSpec& array) {
    if (array.structure != nullptr) {
        return array.isArray && fieldOfEntity(*array.structure, "partition") != nullptr;
    }
    return array.isArray && fieldEntity(array) == "partition";
}

std::int64_t partitionOfElement(const DraftValue& element) {
    const DraftStruct* structure = structIn(element);
    const DraftValue& value =
        structure != nullptr ? structure->fields[fieldOfEntity(*structure->spec, "partition")->index] : element;
    const auto* number = std::get_if<std::int64_t>(&value);
    return number != nullptr ? *number : 0;
}

void setPartitionOfElement(DraftValue& element, std::int64_t partition) {
    if (DraftStruct* structure = structIn(element)) {
        structure->fields[fieldOfEntity(*structure->spec, "partition")->index] = partition;
    } else {
        element = partition;
    }
}

DraftValue blankElement(const FieldSpec& array) {
    switch (array.type) {
        case FieldType::Struct:
            return std::make_unique<DraftStruct>(makeStruct(*array.structure));
        case FieldType::String:
            return DraftText{};
        case FieldType::Bytes:
        case FieldType::Records:
            return ByteBuffer{};
        case FieldType::Uuid:
            return Uuid{};
        case FieldType::Float64:
            return 0.0;
        default:
            return std::int64_t{0};
    }
}

std::vector<DraftValue> nextElements(const FieldSpec& array, const DraftArray* existing, std::size_t count) {
    constexpr std::int64_t kMaxPartition = std::numeric_limits<std::int32_t>::max();
    const bool hasNeighbour = existing != nullptr && !existing->elements.empty();
    const bool isCopy = hasNeighbour && structIn(existing->elements.back()) != nullptr;
    DraftValue pattern = isCopy ? cloneValue(existing->elements.back()) : initialElement(array);
    const bool hasPartitions = listsPartitions(array);
    if (DraftStruct* copy = structIn(pattern); isCopy && copy != nullptr) {
        copy->overrides.clear();
        if (!hasPartitions) {
            clearElementName(*copy);
        }
    }
    std::int64_t partition = -1;
    if (hasPartitions && hasNeighbour) {
        for (const DraftValue& element : existing->elements) {
            partition = std::max(partition, partitionOfElement(element));
        }
    }
    std::vector<DraftValue> elements;
    for (std::size_t i = 0; i < count; ++i) {
        elements.push_back(cloneValue(pattern));
        if (hasPartitions) {
            setPartitionOfElement(elements.back(), std::min(++partition, kMaxPartition));
        }
    }
    return elements;
}

}  // namespace brokerscope
