#include "ui/models/base/value_format.h"
#include "ui/models/draft/draft_model_state.h"
#include "ui/models/draft/draft_text.h"

namespace brokerscope {

// Metadata may name a topic beside a zero id, which then is no gap to fill.
bool DraftModel::State::asksForTopic(const DraftRow& row) const {
    const DraftRow* name =
        row.kind == RowKind::Field && row.field->type == FieldType::Uuid ? rows->topicCounterpart(row) : nullptr;
    return name != nullptr && isInVersion(row);
}

QString DraftModel::State::topicNameOf(const DraftRow& row) const {
    const DraftValue* id = asksForTopic(row) ? rows->value(row) : nullptr;
    if (id == nullptr || !std::holds_alternative<std::monostate>(*id)) {
        return {};
    }
    return editValue(*rows->topicCounterpart(row)).toString();
}

QString DraftModel::State::editText(const DraftRow& row) const {
    if (row.field == nullptr || hasEmbedded(row)) {
        return {};
    }
    const QVariant value = editValue(row);
    if (entityOf(*row.field) == "topicId") {
        const QString name = topicNameOf(row);
        return name.isEmpty() ? names.topicById.value(value.toString()) : name;
    }
    if (row.field->type == FieldType::UInt32 && isComputedField(*row.field)) {
        return checksumText(value.toLongLong());
    }
    return draftTimeText(*row.field, value.toLongLong());
}

}  // namespace brokerscope
