#pragma once

#include "core/codec/encoder.h"
#include "ui/models/draft/draft_editor.h"

#include <QAbstractItemModel>
#include <memory>

namespace brokerscope {

// An editable message: header and body, with every field of any version, down to records and subscriptions. Roles mark
// those that the selected version lacks. Each edit emits draftChanged() once. Text that a field cannot hold becomes its
// InvalidInput; what Kafka would refuse is a problem. Untouched header fields follow the message: api key, version, and
// what setAutomatic() gave. The value of the header's own row is its version; -1: the one that belongs to the request.
// Bytes, tints and remarks of rows come from the preview: the draft encoded as a frame. GUI thread.
class DraftModel : public QAbstractItemModel {
    Q_OBJECT

public:
    explicit DraftModel(FieldTexts texts, QObject* parent = nullptr);

    void setDraft(ValueDraft body, int version);  // another request; forgets undo steps
    void setDraft(ValueDraft header, ValueDraft body, int version);
    bool isEmpty() const { return m_state->document == nullptr; }
    using Content = std::shared_ptr<DraftContent>;  // a request with its undo steps and invalid input, for a tab to own
    Content makeContent(ValueDraft header, ValueDraft body, int version) const;
    void setContent(Content content);
    // Replaces the same message's header, body and version in one undo step; `isSameStep` continues the previous one.
    void adopt(ValueDraft header, ValueDraft body, int version, bool isSameStep = false);
    void adoptKeepingInput(ValueDraft header, ValueDraft body, int version);  // the invalid input stays
    // A frame that stands in the place of the form, as a step of the same history; null: the form counts.
    void setEditedBytes(std::shared_ptr<const ByteBuffer> frame, bool isSameStep = false);
    const std::shared_ptr<const ByteBuffer>& editedBytes() const { return m_state->editedBytes; }
    void openBytes(std::shared_ptr<const ByteBuffer> frame);  // the same for bytes that did not come from the form
    std::shared_ptr<const ByteBuffer> uneditedBytes() const;  // those, or else the form's; null: there are none
    bool isResponse() const {
        return !isEmpty() && m_state->document->expandedBody().spec->type == MessageType::Response;
    }
    const SchemaRegistry& registry() const { return m_state->texts.registry(); }
    void setVersion(int version);  // keeps all values; an undo step if it carries some over to other fields
    int version() const { return isEmpty() ? -1 : m_state->document->version(); }
    void setAutomatic(const QString& clientId, std::int32_t correlationId);  // for untouched header fields
    void setCompact(bool isCompact);  // as ValueTreeModel::setCompact(); an array then also stands for its only element
    void setOrigins(const QHash<QString, QString>& origins);     // by path; each is shown until its row changes
    DraftContext& context() const { return *m_state->context; }  // shared by all contents
    void stampRecords(std::int64_t nowMs);                       // for records without a timestamp; not an undo step
    void setOffers(EntityOffers offers) { m_offers = std::move(offers); }
    const EntityOffers& offers() const { return m_offers; }
    void setNames(const EntityNames& names);  // a topic's id then takes a name too, which is stored alone
    void holdTopicIds(bool isHeld);  // the bytes keep the ids that their names have now, at most until the next edit

    void showSecrets(bool shown);  // in each new draft their rows read "***"; EditRole always has the value
    bool showsSecrets() const { return m_state->showsSecrets; }
    // that are not empty; looks at the whole request each time
    bool holdsSecrets() const { return DraftRowValues(*m_state).holdsSecrets(); }

    std::uint64_t revision() const { return m_state->document->revision(); }
    const ValueDraft& body() const { return m_state->document->body(); }
    // for tabs, files and JSON: a record may lack its timestamp
    const ValueDraft& storedBody() const { return m_state->document->storedBody(); }
    // as the version says it, with the known topic ids
    const ValueDraft& writtenBody() const { return m_state->document->writtenBody(); }
    // with its automatic fields filled in
    ValueDraft header() const { return m_state->document->filledHeader().clone(); }
    // as it was written: automatic fields are untouched
    const ValueDraft& writtenHeader() const { return m_state->document->header(); }
    std::shared_ptr<OpenDocument> document() const;    // the preview, with the batches and structures that have rows
    std::shared_ptr<const ValueTree> preview() const;  // the draft as a frame, encoded on demand; null while empty
    NodeRef node(const QModelIndex& index) const;      // in the preview; invalid where the row has no bytes
    QModelIndex indexOf(const NodeRef& previewNode) const;
    QModelIndex valueIndex(const QModelIndex& index) const;  // of the field below it that a row edits, else itself
    QModelIndex indexOfPath(const QString& path) const;
    const std::vector<Diagnostic>& problems() const;     // of header and body; paths as PathRole gives them
    const std::vector<std::string>& overrides() const;   // the paths of those that are overrides
    InvalidFields invalidFields() const;                 // the request must not be sent while there are any
    void setInvalidFields(const InvalidFields& fields);  // replaces them, within the current undo step

    bool takesElements(const QModelIndex& index) const;  // an array, also a null one
    bool isArray(const QModelIndex& index) const;        // and not null
    bool canHoldTags(const QModelIndex& index) const;    // a tag section
    bool isElement(const QModelIndex& index) const;
    bool holdsRecords(const QModelIndex& index) const;    // a field whose bytes are batches of records
    DraftRow* rowOf(const QModelIndex& index) const;      // the root for an invalid index; null while empty
    DraftRow* elementOf(const QModelIndex& index) const;  // the element that is folded into the row, else the row
    QModelIndex indexOfRow(const DraftRow* row, int column = 0) const;
    const DraftValue* storedValue(const DraftRow& row) const { return m_state->rows->value(row); }
    bool hasLength(const QModelIndex& index) const;  // a field that a length or count stands before

    // Changes of rows that views are notified of, for DraftEditor. They begin no undo step.
    bool assign(DraftRow& row, DraftValue value);
    bool insert(DraftRow& array, std::size_t at, std::vector<DraftValue> values);  // also announces
    void moveElementRow(DraftRow& array, int from, int to);
    void removeElementRow(DraftRow& row);  // or an unknown tag
    QModelIndex insertTagRow(DraftRow& tags, DraftTag tag);
    void announce();  // ends an edit

    DraftEditor editor() { return {*this, *m_state}; }
    bool canUndo() const { return !m_state->undo.empty(); }
    bool canRedo() const { return !m_state->redo.empty(); }
    void undo();
    void redo();
    void undoTyping();                                // undoes what was typed since endTyping(), if anything
    void endTyping() { m_state->typedIn = nullptr; }  // what is typed next in the same row is a step of its own

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    bool hasChildren(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& /*parent*/ = {}) const override { return kDraftBytesColumn + 1; }
    Qt::ItemFlags flags(const QModelIndex& index) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    // EditRole takes a ListChoice as a number for lists that have them, text for numbers ("0x10", "-1"), uuids and
    // strings, bool, qlonglong or double as well, QByteArray for bytes; IsNullRole a bool.
    bool setData(const QModelIndex& index, const QVariant& value, int role = Qt::EditRole) override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

Q_SIGNALS:
    void draftChanged();
    void versionChanged(int version);
    void secretsShown();  // or hidden again
    void stepped();       // back or forth: editedBytes() may be other ones
    void editRefused(const QModelIndex& index, const QString& reason);

private:
    void setUnfolded(DraftRow& array, bool isUnfolded);
    void restore(ValueDraft header, ValueDraft body, int version, const InvalidFields& invalid = {});
    void stepTo(DraftContent::Snapshot step);

    Content m_state;
    EntityOffers m_offers;
    QString m_clientId;
    std::int32_t m_correlationId = 0;
};

}  // namespace brokerscope
