#include "ui/models/draft/embedded_values.h"

#include "core/codec/byte_writer.h"
#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/schema/overlays.h"
#include "core/schema/overlays/nested_rules.h"
#include "core/schema/schema_registry.h"
#include "ui/models/draft/batch_form.h"
#include "ui/models/draft/batch_reader.h"
#include "ui/models/draft/batch_writer.h"

#include <map>

namespace brokerscope {
namespace {

constexpr std::size_t kVersionSize = sizeof(std::int16_t);

FieldSpec embeddedVersionField(std::size_t index) {
    FieldSpec field;
    field.name = "Version";
    field.jsonName = "version";
    field.type = FieldType::Int16;
    field.index = static_cast<std::uint32_t>(index);
    return field;
}

// The version is the first row and the last value, so that the other values keep their indexes.
DraftValue withVersion(ValueDraft draft, int version) {
    static std::map<const MessageSpec*, EmbeddedSpec> specs;
    const auto [found, isNew] = specs.try_emplace(draft.spec.get(), EmbeddedSpec{draft.spec->root, draft.spec});
    std::vector<FieldSpec>& fields = found->second.fields;
    if (isNew) {
        fields.insert(fields.begin(), embeddedVersionField(fields.size()));
    }
    draft.root.spec = &found->second;
    draft.root.fields.emplace_back(std::int64_t{version});
    return std::make_unique<DraftStruct>(std::move(draft.root));
}

DraftValue structureOfBytes(const MessageSpec& message, const std::string& path, ByteBuffer bytes, int version,
                            const DocumentContext& context) {
    if (bytes.size() < kVersionSize) {
        return bytes;
    }
    const auto own = static_cast<std::int16_t>(readInteger(FieldType::Int16, bytes.data()));
    for (const auto& spec : embeddableSpecs(*context.registry, message, path, version)) {
        if (!spec->validVersions.contains(own)) {
            continue;
        }
        const auto tree = decodeMessage(MessageLayout::make(spec, own),
                                        std::make_shared<const ByteBuffer>(bytes.begin() + kVersionSize, bytes.end()),
                                        context.limits);
        if (DraftValue value = withVersion(draftFromTree(*tree), own);
            !tree->hasErrors() && collapsedBytes(value) == bytes) {
            return value;
        }
    }
    return bytes;
}

bool isEmbeddingField(const FieldSpec* field) {
    return field != nullptr && !field->isArray &&
           (field->type == FieldType::Records || field->type == FieldType::Bytes);
}

// Most messages have no such field, and then their drafts need no visit.
bool hasEmbeddingField(const StructSpec& structure) {
    return std::ranges::any_of(structure.fields, [](const FieldSpec& field) {
        return field.structure != nullptr ? hasEmbeddingField(*field.structure) : isEmbeddingField(&field);
    });
}

DraftStruct collapsedStruct(const DraftStruct& structure);

DraftValue collapsedValue(const FieldSpec& field, const DraftValue& value) {
    if (structIn(value) == nullptr && arrayIn(value) == nullptr) {
        return cloneValue(value);
    }
    if (isEmbeddingField(&field)) {
        return collapsedBytes(value);
    }
    if (const DraftStruct* structure = structIn(value)) {
        return std::make_unique<DraftStruct>(collapsedStruct(*structure));
    }
    auto array = std::make_unique<DraftArray>();
    for (const DraftValue& element : arrayIn(value)->elements) {
        array->elements.push_back(collapsedValue(field, element));
    }
    return array;
}

DraftStruct collapsedStruct(const DraftStruct& structure) {
    DraftStruct copy{structure.spec, {}, structure.unknownTags, structure.overrides};
    for (const FieldSpec& field : structure.spec->fields) {
        copy.fields.push_back(collapsedValue(field, structure.fields[field.index]));
    }
    return copy;
}

DraftValue expandedWith(FormBatchReader& reader, const MessageSpec& message, const FieldSpec& field,
                        const std::string& path, ByteBuffer bytes, int version, const DocumentContext& context) {
    if (field.type == FieldType::Records) {
        return std::make_unique<DraftArray>(DraftArray{reader.read(bytes)});
    }
    return structureOfBytes(message, path, std::move(bytes), version, context);
}

// A fetched record keeps its timestamp, even if a form of this window has written it.
const std::set<std::int64_t>& automaticTimesOf(const MessageSpec& message, const DraftContext& context) {
    static const std::set<std::int64_t> kOnlyUnset{kUnsetRecordTime};
    return message.type == MessageType::Response ? kOnlyUnset : context.automaticTimes;
}

}  // namespace

std::vector<std::shared_ptr<const MessageSpec>>
embeddableSpecs(const SchemaRegistry& registry, const MessageSpec& message, const std::string& path, int version) {
    std::vector<std::shared_ptr<const MessageSpec>> specs;
    const NestedRule* rule = registry.overlays().nested().find(message.name, path, version);
    for (const NestedSelector& selector : rule != nullptr ? rule->selectors : std::span<const NestedSelector>()) {
        if (selector.frame != NestedFrame::None || selector.versionFrom != NestedVersion::Prefix) {
            continue;
        }
        if (auto spec = registry.spec(selector.definition)) {
            specs.push_back(std::move(*spec));
        }
    }
    return specs;
}

DraftValue blankEmbedded(const std::shared_ptr<const MessageSpec>& spec) {
    return withVersion(ValueDraft::fromDefaults(spec), spec->validVersions.max);
}

ValueDraft embeddedDraft(const DraftStruct& structure) {
    ValueDraft draft{static_cast<const EmbeddedSpec*>(structure.spec)->message, cloneStruct(structure), {}};
    draft.root.spec = &draft.spec->root;
    draft.root.fields.pop_back();
    return draft;
}

int embeddedVersion(const DraftStruct& structure) {
    return static_cast<int>(draftInteger(structure, "version"));
}

const std::shared_ptr<const MessageLayout>& embeddedVersionLayout() {
    static const auto kLayout = [] {
        auto spec = std::make_shared<MessageSpec>();
        spec->validVersions = VersionRange::all();
        spec->root.fields.push_back(embeddedVersionField(0));
        return MessageLayout::make(spec, 0);
    }();
    return kLayout;
}

void expandBody(ValueDraft& body, int version, const DraftContext& context) {
    if (!hasEmbeddingField(body.spec->root)) {
        return;
    }
    const DocumentContext document = context.document();
    FormBatchReader reader(document.limits, automaticTimesOf(*body.spec, context));
    std::string path;
    visitDraftStructs(body.root, nullptr, path, [&](DraftStruct& structure, const FieldSpec* owner, const auto& at) {
        if (isEmbeddingField(owner)) {
            return false;
        }
        for (const FieldSpec& field : structure.spec->fields) {
            DraftValue& value = structure.fields[field.index];
            if (auto* bytes = std::get_if<ByteBuffer>(&value); bytes != nullptr && isEmbeddingField(&field)) {
                value = expandedWith(reader, *body.spec, field, (at.empty() ? at : at + '.') + field.jsonName,
                                     std::move(*bytes), version, document);
            }
        }
        return true;
    });
}

DraftValue expandedValue(const MessageSpec& message, const FieldSpec& field, const std::string& path, ByteBuffer bytes,
                         int version, const DraftContext& context) {
    const DocumentContext document = context.document();
    FormBatchReader reader(document.limits, automaticTimesOf(message, context));
    return expandedWith(reader, message, field, path, std::move(bytes), version, document);
}

bool encodeBatches(ValueDraft& body, std::int64_t nowMs) {
    if (!hasEmbeddingField(body.spec->root)) {
        return false;
    }
    bool isExpanded = false;
    std::string path;
    visitDraftStructs(body.root, nullptr, path, [&](DraftStruct& structure, const FieldSpec* owner, const auto&) {
        if (structure.spec == &batchFormSpec() && shapeOfBatch(structure) != BatchShape::Raw &&
            encodedBatch(structure).empty()) {
            setDraftField(structure, "encoded", writeFormBatch(structure, nowMs));
        }
        // A `records` field without batches has no structure to visit.
        isExpanded = isExpanded || isEmbeddingField(owner) ||
                     std::ranges::count(structure.spec->fields, FieldType::Records, &FieldSpec::type) > 0;
        return !isEmbeddingField(owner);
    });
    return isExpanded;
}

ValueDraft collapsedBody(const ValueDraft& body) {
    return {body.spec, collapsedStruct(body.root), body.trailing, body.headerVersion};
}

ValueDraft storableBody(const ValueDraft& body) {
    ValueDraft copy = body.clone();
    std::string path;
    visitDraftStructs(copy.root, nullptr, path, [](DraftStruct& structure, const FieldSpec* /*owner*/, const auto&) {
        for (const FieldSpec& field : structure.spec->fields) {
            DraftValue& value = structure.fields[field.index];
            const DraftArray* batches = field.type == FieldType::Records ? arrayIn(value) : nullptr;
            if (batches == nullptr) {
                continue;
            }
            const DraftStruct* only = batches->elements.size() == 1 ? structIn(batches->elements.front()) : nullptr;
            const bool isUnstamped = only != nullptr && hasUnstampedRecords(*only);
            ByteBuffer unstamped = isUnstamped ? writeFormBatch(*only, kUnsetRecordTime) : ByteBuffer();
            value = isUnstamped && recordListJson(unstamped) ? std::move(unstamped) : collapsedBytes(value);
        }
        return true;
    });
    return collapsedBody(copy);
}

ByteBuffer collapsedBytes(const DraftValue& value) {
    ByteWriter out;
    if (const DraftStruct* structure = structIn(value)) {
        const ValueDraft draft = embeddedDraft(*structure);
        const auto version = static_cast<std::int16_t>(embeddedVersion(*structure));
        out.putFixed(static_cast<std::uint64_t>(version), kVersionSize);
        out.putBytes(encodeBytes(*MessageLayout::make(draft.spec, version), draft));
    } else if (const DraftArray* batches = arrayIn(value)) {
        for (const DraftValue& batch : batches->elements) {
            out.putBytes(encodedBatch(*structIn(batch)));
        }
    }
    return out.finish();
}

}  // namespace brokerscope
