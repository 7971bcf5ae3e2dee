#pragma once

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

    explicit State(FieldTexts fieldTexts) : texts(std::move(fieldTexts)) {}
    Snapshot now(bool withVersion) const;
    // As the newest step to go back; the oldest ones give way where they are many, or hold much together.
    void keep(Snapshot step);
    void start(ValueDraft header, ValueDraft body, int version);
    void resetRows();                  // after the document got other drafts
    void revertTyping(DraftRow& row);  // to its value in the newest undo step

    // What the selected version makes of a row.
    bool isInVersion(const DraftRow& row) const;
    const FieldLayout* layoutOf(const DraftRow& row) const;
    QString absenceText(const DraftRow& row) const;  // why the row has no bytes; empty: it has
    Loss lossOf(const DraftRow& row) const;
    bool isNullable(const DraftRow& row) const;

    FieldTexts texts;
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

}  // namespace brokerscope
