#include "core/requests/tabs/tab_file.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_model_state.h"

namespace brokerscope {

InvalidFields DraftModel::invalidFields() const {
    return m_state->rows != nullptr ? m_state->rows->invalidFields(m_state->rows->root()) : InvalidFields();
}

void DraftModel::setInvalidFields(const InvalidFields& fields) {
    if (isEmpty() || (fields.isEmpty() && invalidFields().isEmpty())) {
        return;
    }
    for (std::vector<DraftRow*> pending{&m_state->rows->root()}; !pending.empty();) {
        DraftRow& row = *pending.back();
        pending.pop_back();
        row.invalid.reset();
        for (const auto& child : row.children) {
            pending.push_back(child.get());
        }
    }
    m_state->rows->markInvalid(fields);
    announce();
}

void DraftModel::setInvalidInput(DraftRow& row, const std::optional<InvalidInput>& input) {
    // Without its input, the field would silently hold an empty secret.
    if (!input && row.invalid != nullptr && row.invalid->reason.toStdString() == kOmittedSecretReason) {
        return;
    }
    // Every keystroke is committed, so the field holds a prefix of the text by now: the 1 of "1,067".
    if (input && row.invalid == nullptr && m_state->typedIn == &row && !hasEmbedded(row)) {
        m_state->revertTyping(row);
        if (DraftRow* counterpart = m_state->rows->topicCounterpart(row)) {
            m_state->revertTyping(*counterpart);
        }
    }
    remember(input ? &row : nullptr);
    row.invalid = input ? std::make_unique<InvalidInput>(*input) : nullptr;
    announce();
}

void DraftModel::State::revertTyping(DraftRow& row) {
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

}  // namespace brokerscope
