#include "ui/models/draft/draft_records.h"

#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/roles.h"
#include "ui/models/draft/draft_batch_reader.h"
#include "ui/models/draft/draft_model.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr qsizetype kMaxRestampedFields = 100;

bool hasRecordsField(const StructSpec& structure) {
    return std::ranges::any_of(structure.fields, [](const FieldSpec& field) {
        return field.structure != nullptr ? hasRecordsField(*field.structure) : field.type == FieldType::Records;
    });
}

void collectRecordsFields(const DraftModel& draft, const QModelIndex& parent, qsizetype max, QModelIndexList& found) {
    for (int row = 0; row < draft.rowCount(parent) && found.size() < max; ++row) {
        const QModelIndex child = draft.index(row, 0, parent);
        if (draft.holdsRecords(child)) {
            found.append(child.siblingAtColumn(TreeColumn::Value));
        } else {
            collectRecordsFields(draft, child, max, found);
        }
    }
}

}  // namespace

QModelIndexList recordsFields(const DraftModel& draft, qsizetype max) {
    QModelIndexList found;
    if (!draft.isEmpty() && hasRecordsField(draft.body().spec->root)) {
        collectRecordsFields(draft, {}, max, found);
    }
    return found;
}

std::vector<DraftBatch> batchesOf(const QModelIndex& field, const Limits& limits) {
    const QByteArray bytes = field.data(Qt::EditRole).toByteArray();
    return readDraftBatches(viewOf(bytes), limits);
}

void setBatches(DraftModel& draft, const QModelIndex& field, const std::vector<DraftBatch>& batches) {
    QByteArray bytes;
    for (const DraftBatch& batch : batches) {
        bytes += arrayOf(*composeDraftBatch(batch)->bytes);
    }
    draft.setData(field, bytes);
}

void restampRecords(DraftModel& draft, const std::set<std::int64_t>& automatic, std::int64_t nowMs,
                    const Limits& limits) {
    for (const QModelIndex& field : recordsFields(draft, kMaxRestampedFields)) {
        bool isChanged = false;
        const auto restamp = [&](DraftStruct& fields, std::string_view name) {
            if (automatic.contains(draftInteger(fields, name))) {
                setDraftField(fields, name, nowMs);
                isChanged = true;
            }
        };
        std::vector<DraftBatch> batches = batchesOf(field, limits);
        for (DraftBatch& batch : batches) {
            restamp(batch.head.root, "baseTimestamp");
            for (ValueDraft& message : batch.messages) {
                restamp(message.root, "timestamp");
            }
        }
        if (isChanged) {
            setBatches(draft, field, batches);
        }
    }
}

}  // namespace brokerscope
