#include "core/schema/field_meaning.h"
#include "core/value/draft_defaults.h"
#include "core/value/overlay_values.h"
#include "ui/models/draft_model.h"
#include "ui/models/draft_model_state.h"

#include <algorithm>

namespace brokerscope {

void DraftModel::showSecrets(bool shown) {
    if (shown != m_state->showsSecrets) {
        Q_EMIT layoutAboutToBeChanged();
        m_state->showsSecrets = shown;
        Q_EMIT layoutChanged();
        Q_EMIT secretsShown();
    }
}

bool DraftModel::showsSecrets() const {
    return m_state->showsSecrets;
}

// Conditions of the rules look at the preview. A value that is not in that counts as a secret if it may be one.
bool DraftModel::isSecret(const DraftRow& row) const {
    const bool mayBe =
        row.kind == RowKind::UnknownTag ||
        (row.kind == RowKind::Field && row.field->meaning != nullptr && !row.field->meaning->secrets.empty());
    if (!mayBe) {
        return false;
    }
    if (const NodeRef node = nodeOf(row); node.isValid()) {
        return isHidden(node) && node.span().end() > node.prefixSpan().end();
    }
    const DraftValue* value = m_state->rows->value(row);
    return row.kind == RowKind::Field && value != nullptr && !isDefault(*row.field, *value);
}

bool DraftModel::holdsSecrets() const {
    if (isEmpty() || !mayHoldSecrets(*body().spec)) {
        return false;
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
