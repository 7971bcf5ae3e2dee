#pragma once

#include "ui/models/draft/draft_nodes.h"

namespace brokerscope {

// The value of each row of a draft as it is sent and edited, with defaults and computed fields filled in, and whether
// it is a secret. The content must outlive it.
class DraftRowValues {
public:
    explicit DraftRowValues(const DraftContent& draft) : m_draft(draft), m_nodes(draft) {}

    const DraftValue* shownValue(const DraftRow& row, DraftValue& holder) const;
    std::optional<std::int64_t> computedValue(const DraftRow& row) const;  // of an untouched field of a batch
    EditorKind editorOf(const DraftRow& row) const;
    QVariant editValue(const DraftRow& row) const;
    QString editText(const DraftRow& row) const;  // empty: the value is edited as it is
    ListChoice listChoiceOf(const DraftRow& row) const;
    BlobFormat blobFormatOf(const DraftRow& row) const;
    QString topicNameOf(const DraftRow& row) const;  // that the id of this row is derived from; empty: none
    bool isSecret(const DraftRow& row) const;
    bool hidesBlob(const NodeRef& node) const;
    bool holdsSecrets() const;  // that are not empty

private:
    const DraftContent& m_draft;
    DraftNodes m_nodes;
};

bool isTouched(const DraftValue* value);
bool isBlobRow(const DraftRow& row);  // the key or value of a record, or the value of its header
// The values of a batch's field that is selected from a list; empty for any other field.
QVariantList batchChoices(const DraftRow& row);

}  // namespace brokerscope
