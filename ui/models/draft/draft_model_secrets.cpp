#include "core/schema/overlays/field_meaning.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/overlay_values.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_model_state.h"

#include <algorithm>

namespace brokerscope {

void DraftModel::showSecrets(bool shown) {
    if (shown != m_state->showsSecrets) {
        Q_EMIT layoutAboutToBeChanged();
        m_state->showsSecrets = shown;
        if (const auto opened = document()) {
            opened->showSecrets(shown);
        }
        Q_EMIT layoutChanged();
        Q_EMIT secretsShown();
    }
}

bool DraftModel::showsSecrets() const {
    return m_state->showsSecrets;
}

// Conditions of the rules look at the preview. A value that is not in that counts as a secret if it may be one.
bool DraftModel::isSecret(const DraftRow& row) const {
    if (row.embedding != nullptr) {
        return row.field != nullptr && row.field->type == FieldType::Bytes && m_state->hidesBlob(m_state->nodeOf(row));
    }
    const bool mayBe =
        row.kind == RowKind::UnknownTag ||
        (row.kind == RowKind::Field && row.field->meaning != nullptr && !row.field->meaning->secrets.empty());
    if (!mayBe) {
        return false;
    }
    if (row.invalid != nullptr) {
        return mayHoldSecrets(m_state->rows->message(row));
    }
    const DraftValue* value = row.kind == RowKind::Field ? m_state->rows->value(row) : nullptr;
    const bool hasValue = value != nullptr && !isDefault(*row.field, *value) && !m_state->rows->isNull(row);
    const NodeRef node = m_state->nodeOf(row);
    return node.isValid() ? isHidden(node) && (hasValue || node.span().end() > node.prefixSpan().end()) : hasValue;
}

bool DraftModel::holdsSecrets() const {
    if (isEmpty() || !mayHoldSecrets(*body().spec)) {
        return false;
    }
    if (const auto frame = preview()) {
        return std::ranges::any_of(hiddenSpans(NodeRef::root(frame)),
                                   [](const ByteSpan& span) { return span.length > 0; });
    }
    std::vector<DraftRow*> pending{&m_state->rows->root()};
    while (!pending.empty()) {
        DraftRow& row = *pending.back();
        pending.pop_back();
        if (isSecret(row)) {
            return true;
        }
        std::ranges::transform(m_state->rows->childrenOf(row), std::back_inserter(pending),
                               [](const auto& child) { return child.get(); });
    }
    return false;
}

}  // namespace brokerscope
