#pragma once

#include "ui/models/draft/batch_form.h"
#include "ui/models/draft/draft_document.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/draft/draft_rows.h"
#include "ui/models/draft/row_folding.h"

#include <deque>
#include <memory>
#include <optional>
#include <vector>

namespace brokerscope {

// What a DraftModel holds. Internal to it; split off because its rows, edits and roles are in files of their own.
struct DraftModel::State {
    struct Snapshot {
        ValueDraft header;
        ValueDraft body;
        std::optional<int> version;  // where the step is one to another version as well
        std::size_t bytes = 0;       // that it holds, about
        std::shared_ptr<const ByteBuffer> editedBytes;
        InvalidFields invalid;
    };

    State(FieldTexts fieldTexts, std::shared_ptr<DraftContext> shared)
        : texts(std::move(fieldTexts)), context(std::move(shared)) {}
    Snapshot now(bool withVersion) const;
    // As the newest step to go back; the oldest ones give way where they are many, or hold much together.
    void keep(Snapshot step);
    void start(ValueDraft header, ValueDraft body, int version);
    void resetRows();                  // after the document got other drafts
    void revertTyping(DraftRow& row);  // to its value in the newest undo step

    // What the selected version makes of a row.
    int versionOf(const DraftRow& row) const;  // of its message or embedded structure
    bool isInVersion(const DraftRow& row) const;
    const FieldLayout* layoutOf(const DraftRow& row) const;
    QString absenceText(const DraftRow& row) const;  // why the row has no bytes; empty: it has
    Loss lossOf(const DraftRow& row) const;
    bool asksForTopic(const DraftRow& row) const;
    QString topicNameOf(const DraftRow& row) const;  // that the id of this row is derived from; empty: none
    QString editText(const DraftRow& row) const;     // empty: the value is edited as it is
    DraftRow& valueRow(DraftRow& row) const;         // whose value the row shows and edits; mostly itself
    bool isNullable(const DraftRow& row) const;
    QVariant editorData(const DraftRow& row, int role) const;
    QVariant editValue(const DraftRow& row) const;
    EditorKind editorOf(const DraftRow& row) const;
    ListChoice listChoiceOf(const DraftRow& row) const;
    QString typeText(const DraftRow& row) const;
    const DraftValue* shownValue(const DraftRow& row, DraftValue& holder) const;

    // Between rows and the nodes of the preview (draft_model_nodes.cpp).
    NodeRef nodeOf(const DraftRow& row) const;
    NodeRef embeddedNodeOf(const DraftRow& row) const;
    NodeRef nodeInBatch(const DraftRow& row) const;
    NodeRef openedRoot(const NodeRef& node) const;
    DraftRow* rowOf(const NodeRef& node) const;
    DraftRow* rowInBatch(DraftRow& field, const NodeRef& node) const;
    void openBelow(const DraftRow& row) const;

    // Rows of batches and embedded structures (draft_model_embedded.cpp). Nothing: as for any other row.
    BatchShape shapeOf(const DraftRow& row) const;  // of a batch, or of a row in one
    std::optional<QString> embeddedName(DraftRow& row) const;
    std::optional<QString> embeddedText(const DraftRow& row) const;
    std::optional<QString> batchFieldText(const DraftRow& row) const;
    QString batchSummary(const DraftRow& row) const;
    std::optional<std::int64_t> computedValue(const DraftRow& row) const;  // of an untouched field
    bool hidesBlob(const NodeRef& node) const;
    BlobFormat blobFormatOf(const DraftRow& row) const;
    std::vector<std::shared_ptr<const MessageSpec>> embeddable(const DraftRow& row) const;

    const FieldOverride* overrideOf(const DraftRow& row) const;
    void dropOverride(DraftRow& row) const;
    void takeBackBytes(DraftRow& row) const;

    FieldTexts texts;
    std::shared_ptr<DraftContext> context;
    EntityOffers offers;
    EntityNames names;
    QString clientId;
    std::int32_t correlationId = 0;
    std::unique_ptr<DraftDocument> document;
    std::unique_ptr<DraftRows> rows;
    RowFolding folding;
    QHash<QString, std::pair<QString, QString>> origins;  // by path, with the value's text
    std::shared_ptr<const ByteBuffer> editedBytes;
    std::deque<Snapshot> undo;
    std::vector<Snapshot> redo;
    bool showsSecrets = false;
    const DraftRow* typedIn = nullptr;  // typing on in one row is one undo step
};

// The values of a batch's field that is selected from a list; empty for any other field.
QVariantList batchChoices(const DraftRow& row);

}  // namespace brokerscope
