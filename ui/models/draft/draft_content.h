#pragma once

#include "ui/models/base/field_texts.h"
#include "ui/models/draft/batch_form.h"
#include "ui/models/draft/draft_document.h"
#include "ui/models/draft/row_folding.h"

#include <deque>

namespace brokerscope {

// The request of one tab while it is edited: its drafts, their rows and its undo steps. It notifies nobody; DraftModel
// does. `document` and `rows` are null until start().
struct DraftContent {
    struct Snapshot {
        ValueDraft header;
        ValueDraft body;
        std::optional<int> version;  // where the step is one to another version as well
        std::size_t bytes = 0;       // that it holds, about
        std::shared_ptr<const ByteBuffer> editedBytes;
        InvalidFields invalid;
    };

    DraftContent(FieldTexts fieldTexts, std::shared_ptr<DraftContext> shared)
        : texts(std::move(fieldTexts)), context(std::move(shared)) {}
    void start(ValueDraft header, ValueDraft body, int version);
    void resetRows();  // after the document got other drafts

    Snapshot now(bool withVersion) const;
    // As the newest step to go back; the oldest ones give way where they are many, or hold much together.
    void keep(Snapshot step);
    void remember(const DraftRow* typedRow = nullptr);  // before an edit: begins an undo step
    void revertTyping(DraftRow& row);                   // to its value in the newest undo step

    int versionOf(const DraftRow& row) const;  // of its message or embedded structure
    bool isInVersion(const DraftRow& row) const;
    bool asksForTopic(const DraftRow& row) const;
    DraftRow& valueRow(DraftRow& row) const;        // whose value the row shows and edits; mostly itself
    DraftRow& nullRow(DraftRow& row) const;         // the same for null, which an array keeps to itself
    BatchShape shapeOf(const DraftRow& row) const;  // of a batch, or of a row in one
    std::vector<std::shared_ptr<const MessageSpec>> embeddable(const DraftRow& row) const;
    const FieldOverride* overrideOf(const DraftRow& row) const;
    void dropOverride(DraftRow& row) const;
    void takeBackBytes(DraftRow& row) const;

    FieldTexts texts;
    std::shared_ptr<DraftContext> context;
    EntityNames names;
    std::unique_ptr<DraftDocument> document;
    std::unique_ptr<DraftRows> rows;
    RowFolding folding;
    QHash<QString, std::pair<QString, QString>> origins;  // by path, with the value's text
    std::shared_ptr<const ByteBuffer> editedBytes;
    std::shared_ptr<const ByteBuffer> openedBytes;  // where editing did not begin with those of the form
    std::deque<Snapshot> undo;
    std::vector<Snapshot> redo;
    bool showsSecrets = false;
    const DraftRow* typedIn = nullptr;  // typing on in one row is one undo step
};

}  // namespace brokerscope
