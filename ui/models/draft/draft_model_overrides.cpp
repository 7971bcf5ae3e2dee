#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_model_state.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kShownForced = 8;  // bytes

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

const FieldOverride* DraftModel::State::overrideOf(const DraftRow& row) const {
    const DraftStruct* structure = canBeOverridden(row) ? std::as_const(*rows).structureOf(*row.parent) : nullptr;
    if (structure == nullptr) {
        return nullptr;
    }
    const auto found = findOverride(const_cast<DraftStruct&>(*structure), row);
    return found != structure->overrides.end() ? &found->second : nullptr;
}

void DraftModel::State::dropOverride(DraftRow& row) const {
    DraftStruct* structure = overrideOf(row) != nullptr ? rows->structureOf(*row.parent, true) : nullptr;
    if (structure != nullptr) {
        structure->overrides.erase(findOverride(*structure, row));
    }
}

// Bytes that stand for a field, or for one that it lies in, would hide what is edited.
void DraftModel::State::takeBackBytes(DraftRow& row) const {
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

// How a field is written otherwise than its value says.
QString DraftModel::overrideText(const DraftRow& row) const {
    const FieldOverride* told = m_state->overrideOf(row);
    if (told == nullptr) {
        return {};
    }
    QStringList parts;
    if (told->bytes && !showsSecrets() && isSecret(row)) {
        parts.append(tr("overridden with raw bytes"));
    } else if (told->bytes) {
        parts.append(told->bytes->empty() ? tr("omitted")
                                          : tr("written as %1").arg(hexText(*told->bytes, kShownForced)));
    }
    if (told->length) {
        parts.append(tr("length overridden: %1").arg(*told->length));
    }
    if (told->count) {
        parts.append(tr("count overridden: %1").arg(*told->count));
    }
    if (told->write) {
        parts.append(m_state->isInVersion(row) ? tr("default written explicitly")
                                               : tr("written although not in this version"));
    }
    return parts.join(QStringLiteral(", "));
}

bool DraftModel::holdsRecords(const QModelIndex& index) const {
    const DraftRow* row = index.isValid() ? rowOf(index) : nullptr;
    return row != nullptr && row->kind == RowKind::Field && row->field->type == FieldType::Records &&
           !row->field->isArray;
}

bool DraftModel::hasLength(const QModelIndex& index) const {
    const DraftRow* row = index.isValid() ? rowOf(index) : nullptr;
    // A message set has no count, and raw bytes have no length.
    const bool isOfBatch = row != nullptr && row->parent != nullptr && isBatch(*row->parent);
    if (isOfBatch && m_state->shapeOf(*row) != BatchShape::Batch) {
        return false;
    }
    return row != nullptr && row->kind == RowKind::Field &&
           (row->field->isArray || (row->field->type != FieldType::Struct && fixedSize(row->field->type) == 0));
}

bool DraftModel::setWrittenLength(const QModelIndex& index, std::int64_t length) {
    DraftStruct* structure = hasLength(index) ? m_state->rows->structureOf(*rowOf(index)->parent, true) : nullptr;
    if (structure == nullptr) {
        return false;
    }
    remember();
    DraftRow& row = *rowOf(index);
    m_state->takeBackBytes(row);
    m_state->dropOverride(row);
    FieldOverride told;
    (row.field->isArray ? told.count : told.length) = length;
    structure->overrides.emplace_back(overrideIndex(row), std::move(told));
    announce();
    return true;
}

}  // namespace brokerscope
