#include "ui/models/draft/draft_content.h"

#include "core/schema/overlays/struct_rules.h"
#include "core/value/draft/draft_defaults.h"
#include "ui/models/draft/draft_size.h"

#include <algorithm>

namespace brokerscope {
namespace {

// Which of several keys stands for an element: its name, else its id, else a number or a type.
enum class KeyRank : std::uint8_t { Name, Id, Other, None };

KeyRank keyRankOf(const StructSpec& structure, const FieldSpec& field) {
    if (!isKeyField(structure, field)) {
        return KeyRank::None;
    }
    if (field.type == FieldType::String && !field.jsonName.ends_with("Type")) {
        return KeyRank::Name;
    }
    return field.type == FieldType::Uuid ? KeyRank::Id : KeyRank::Other;
}

// The only element of an array shows its key. One of several is named after its key, and shows its value if it has one.
DraftRow* shownChild(const DraftContent& draft, DraftRow& element) {
    const bool showsValue = !draft.folding.isFolded(element);
    DraftRow* key = nullptr;
    KeyRank best = KeyRank::None;
    for (const auto& child : draft.rows->childrenOf(element)) {
        if (child->kind != RowKind::Field || !draft.isInVersion(*child)) {
            continue;
        }
        if (showsValue && child->field->jsonName == ruleOfStruct(*element.structure).value) {
            return child.get();
        }
        if (const KeyRank rank = keyRankOf(*element.structure, *child->field); rank < best) {
            best = rank;
            key = child.get();
        }
    }
    return key;
}

// In which structure the override of a row stands, and at what number there.
std::uint32_t overrideIndex(const DraftRow& row) {
    return row.kind == RowKind::Tags ? DraftStruct::kTagSection : row.field->index;
}

bool canBeOverridden(const DraftRow& row) {
    return row.parent != nullptr && (row.kind == RowKind::Tags || (row.kind == RowKind::Field && row.field != nullptr));
}

auto findOverride(DraftStruct& structure, const DraftRow& row) {
    return std::ranges::find_if(structure.overrides,
                                [&row](const auto& entry) { return entry.first == overrideIndex(row); });
}

}  // namespace

void DraftContent::start(ValueDraft header, ValueDraft body, int version) {
    rows = nullptr;
    document = std::make_unique<DraftDocument>(texts.registry(), std::move(header), std::move(body), version, context);
    resetRows();
    editedBytes = nullptr;
    openedBytes = nullptr;
    origins.clear();
    folding.foldsBody = document->expandedBody().trailing.empty();
    undo.clear();
    redo.clear();
}

// Undo steps are kept as they are: they are bound to the definition that they were made with.
void DraftContent::resetRows() {
    typedIn = nullptr;
    rows = std::make_unique<DraftRows>(document->header(), document->expandedBody());
}

// A step between versions leads back to the version of then, and forth again.
DraftContent::Snapshot DraftContent::now(bool withVersion) const {
    return {document->header().clone(),
            document->expandedBody().clone(),
            withVersion ? std::optional(document->version()) : std::nullopt,
            heldBytes(document->expandedBody().root) + (editedBytes ? editedBytes->size() : 0),
            editedBytes,
            rows->invalidFields(rows->root())};
}

void DraftContent::keep(Snapshot step) {
    undo.push_back(std::move(step));
    std::size_t held = 0;
    for (const Snapshot& kept : undo) {
        held += kept.bytes;
    }
    while (undo.size() > DraftSteps::kMost || (undo.size() > 1 && held > DraftSteps::kMostBytes)) {
        held -= undo.front().bytes;
        undo.pop_front();
    }
}

void DraftContent::remember(const DraftRow* typedRow) {
    document->holdCluster(nullptr);
    if (typedRow != nullptr && typedRow == typedIn) {
        return;
    }
    typedIn = typedRow;
    keep(now(false));
    redo.clear();
}

void DraftContent::revertTyping(DraftRow& row) {
    DraftRows before(undo.back().header, undo.back().body);
    takeBackBytes(row);
    // A row is only a position, so it also finds its value in a copy of the drafts.
    if (DraftTag* tag = rows->unknownTag(row)) {
        *tag = *before.unknownTag(row);
    } else if (DraftValue* stored = rows->materialized(row)) {
        const DraftValue* value = before.value(row);
        // A structure that hex digits have replaced has no rows to return to.
        if (value == nullptr || structIn(*value) == nullptr) {
            *stored = value != nullptr ? cloneValue(*value) : DraftValue();
        }
    }
}

int DraftContent::versionOf(const DraftRow& row) const {
    if (row.embedding == nullptr) {
        return document->layoutVersion(row.isHeader);
    }
    return isBatch(*row.embedding) ? kBatchFormat : embeddedVersion(*rows->structureOf(*row.embedding));
}

bool DraftContent::isInVersion(const DraftRow& row) const {
    if (isInBatchRow(row)) {
        return isInShape(*row.field, shapeOf(row)) && isInVersion(*row.parent);
    }
    const int version = versionOf(row);
    if (row.kind == RowKind::Section) {
        const MessageLayout* layout = document->layout(row.isHeader);
        return layout != nullptr && !layout->unknownBody;
    }
    if (row.kind == RowKind::Tags || row.kind == RowKind::UnknownTag) {
        return rows->message(row).flexibleVersions.contains(version) && isInVersion(*row.parent);
    }
    const bool here = row.kind != RowKind::Field || row.field->versions.contains(version);
    // A field that stands in the tag section may be an ordinary one at versions without tags.
    const DraftRow& above = row.parent->kind == RowKind::Tags ? *row.parent->parent : *row.parent;
    return here && isInVersion(above);
}

// Metadata may name a topic beside a zero id, which then is no gap to fill.
bool DraftContent::asksForTopic(const DraftRow& row) const {
    const DraftRow* name =
        row.kind == RowKind::Field && row.field->type == FieldType::Uuid ? rows->topicCounterpart(row) : nullptr;
    return name != nullptr && isInVersion(row);
}

// A record's header stands for its value. In a compact form, an element stands for the field that it shows.
DraftRow& DraftContent::valueRow(DraftRow& row) const {
    if (isRecordHeader(row)) {
        return *rows->childrenOf(row).back();
    }
    if (!folding.isCompact || row.field == nullptr || row.field->structure == nullptr || isBatch(row) ||
        isInBatchRow(row)) {
        return row;
    }
    DraftRow* element = row.kind == RowKind::Element ? &row : folding.foldedChild(*rows, row);
    DraftRow* shown = element != nullptr ? shownChild(*this, *element) : nullptr;
    if (shown == nullptr) {
        return row;
    }
    DraftRow& value = valueRow(*shown);  // the key of a quota is an array
    return value.structure == nullptr && !isArray(value) ? value : row;
}

DraftRow& DraftContent::nullRow(DraftRow& row) const {
    return isArray(row) ? row : valueRow(row);
}

BatchShape DraftContent::shapeOf(const DraftRow& row) const {
    return shapeOfBatch(*rows->structureOf(isBatch(row) ? row : *row.embedding));
}

std::vector<std::shared_ptr<const MessageSpec>> DraftContent::embeddable(const DraftRow& row) const {
    if (row.kind != RowKind::Field || row.field->type != FieldType::Bytes || row.embedding != nullptr) {
        return {};
    }
    return embeddableSpecs(texts.registry(), rows->message(row), rows->path(row), versionOf(row));
}

const FieldOverride* DraftContent::overrideOf(const DraftRow& row) const {
    const DraftStruct* structure = canBeOverridden(row) ? std::as_const(*rows).structureOf(*row.parent) : nullptr;
    if (structure == nullptr) {
        return nullptr;
    }
    const auto found = findOverride(const_cast<DraftStruct&>(*structure), row);
    return found != structure->overrides.end() ? &found->second : nullptr;
}

void DraftContent::dropOverride(DraftRow& row) const {
    DraftStruct* structure = overrideOf(row) != nullptr ? rows->structureOf(*row.parent, true) : nullptr;
    if (structure != nullptr) {
        structure->overrides.erase(findOverride(*structure, row));
    }
}

// Bytes that stand for a field, or for one that it lies in, would hide what is edited.
void DraftContent::takeBackBytes(DraftRow& row) const {
    for (DraftRow* above = &row; above != nullptr && above->parent != nullptr; above = above->parent) {
        const FieldOverride* told = overrideOf(*above);
        if (told != nullptr && told->bytes) {
            dropOverride(*above);
        }
        if (isBatch(*above)) {
            forgetEncoding(*rows->structureOf(*above, true));
        }
    }
}

}  // namespace brokerscope
