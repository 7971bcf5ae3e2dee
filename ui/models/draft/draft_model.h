#pragma once

#include "core/codec/encoder.h"
#include "ui/models/base/field_texts.h"
#include "ui/models/draft/draft_rows.h"

#include <QAbstractItemModel>
#include <memory>

namespace brokerscope {

class OpenDocument;
struct DraftContext;

// An editable request: header and body, with every field of any version, down to records and subscriptions. Roles mark
// those that the selected version lacks. Each edit emits draftChanged() once. Text that a field cannot hold becomes its
// InvalidInput; what Kafka would refuse is a problem. Untouched header fields follow the message: api key, version, and
// what setAutomatic() gave. The value of the header's own row is its version; -1: the one that belongs to the request.
// Bytes, tints and remarks of rows come from the preview: the draft encoded as a frame. GUI thread.
class DraftModel : public QAbstractItemModel {
    Q_OBJECT
    struct State;

public:
    explicit DraftModel(FieldTexts texts, QObject* parent = nullptr);
    ~DraftModel() override;

    void setDraft(ValueDraft body, int version);  // another request; forgets undo steps
    void setDraft(ValueDraft header, ValueDraft body, int version);
    bool isEmpty() const;
    using Content = std::shared_ptr<State>;  // a request with its undo steps and invalid input, for a tab to own
    Content makeContent(ValueDraft header, ValueDraft body, int version) const;
    void setContent(Content content);
    // Replaces the same message's header, body and version in one undo step; `isSameStep` continues the previous one.
    void adopt(ValueDraft header, ValueDraft body, int version, bool isSameStep = false);
    // A frame that stands in the place of the form, as a step of the same history; null: the form counts.
    void setEditedBytes(std::shared_ptr<const ByteBuffer> frame, bool isSameStep = false);
    const std::shared_ptr<const ByteBuffer>& editedBytes() const;
    const SchemaRegistry& registry() const;
    void setVersion(int version);  // keeps all values; an undo step if it carries some over to other fields
    int version() const;
    void setAutomatic(const QString& clientId, std::int32_t correlationId);  // for untouched header fields
    void setCompact(bool isCompact);  // as ValueTreeModel::setCompact(); an array then also stands for its only element
    void setOrigins(const QHash<QString, QString>& origins);  // by path; each is shown until its row changes
    DraftContext& context() const;                            // shared by all contents
    void stampRecords(std::int64_t nowMs);                    // for records without a timestamp; not an undo step
    void setOffers(EntityOffers offers);
    const EntityOffers& offers() const;
    void setNames(const EntityNames& names);  // a topic's id then takes a name too, which is stored alone
    void holdTopicIds(bool isHeld);  // the bytes keep the ids that their names have now, at most until the next edit

    void showSecrets(bool shown);  // in each new draft their rows read "***"; EditRole always has the value
    bool showsSecrets() const;
    bool holdsSecrets() const;  // that are not empty; looks at the whole request each time

    const ValueDraft& body() const;
    const ValueDraft& storedBody() const;              // for tabs, files and JSON: a record may lack its timestamp
    const ValueDraft& writtenBody() const;             // as the version says it, with the known topic ids
    ValueDraft header() const;                         // with its automatic fields filled in
    const ValueDraft& writtenHeader() const;           // as it was written: automatic fields are untouched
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
    bool holdsRecords(const QModelIndex& index) const;  // a field whose bytes are batches of records
    QModelIndex addElement(const QModelIndex& array);   // at the end; the new element's index
    bool addElements(const QModelIndex& array, int count);
    bool setElements(const QModelIndex& array, std::vector<DraftValue> elements);  // in one step
    const DraftRow& row(const QModelIndex& index) const { return *rowOf(index); }
    const DraftValue* storedValue(const DraftRow& row) const;      // as DraftRows::value()
    bool addLines(const QModelIndex& array, const QString& text);  // as elementsOfLines() reads them, in one step
    bool hasLength(const QModelIndex& index) const;                // a field that a length or count stands before
    bool setWrittenLength(const QModelIndex& index, std::int64_t length);  // in place of the right one
    QModelIndex duplicate(const QModelIndex& element);
    bool move(const QModelIndex& element, int by);  // -1 up, 1 down
    bool removeElement(const QModelIndex& elementOrTag);
    bool setNull(const QModelIndex& index, bool null);
    bool resetToDefault(const QModelIndex& index);
    QModelIndex addTag(const QModelIndex& tags, std::uint32_t tag, const ByteBuffer& bytes);

    bool canUndo() const;
    bool canRedo() const;
    void undo();
    void redo();
    void undoTyping();  // undoes what was typed since endTyping(), if anything
    void endTyping();   // what is typed next in the same row is a step of its own

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    bool hasChildren(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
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
    DraftRow* rowOf(const QModelIndex& index) const;
    QModelIndex indexOfRow(const DraftRow* row, int column = 0) const;
    DraftRow* elementOf(const QModelIndex& index) const;
    void setUnfolded(DraftRow& array, bool isUnfolded);
    QString compactText(DraftRow& row, int column) const;

    void remember(const DraftRow* typedIn = nullptr);
    void announce();
    bool assign(DraftRow& row, DraftValue value);
    bool setValue(DraftRow& row, const QVariant& value);
    bool embed(DraftRow& row, const QString& structure);
    bool setListChoice(const QModelIndex& index, ListChoice choice);
    bool setHeaderVersion(int version);
    bool insert(DraftRow& array, std::size_t at, std::vector<DraftValue> values);
    bool setTagBytes(DraftRow& row, const QVariant& value);
    void setInvalidInput(DraftRow& row, const std::optional<InvalidInput>& input);
    void restore(ValueDraft header, ValueDraft body, int version, const InvalidFields& invalid = {});
    QString overrideText(const DraftRow& row) const;
    QString text(const DraftRow& row, int column) const;
    QString valueText(const DraftRow& row) const;
    QString copiedValue(const DraftRow& row) const;
    bool isSecret(const DraftRow& row) const;
    bool isMinor(const DraftRow& row) const;
    QVariant draftData(const DraftRow& row, int role) const;
    QVariant remarks(const DraftRow& row, int role) const;
    QString toolTip(const DraftRow& row, int column) const;
    QVariant nodeData(const DraftRow& row, int role) const;

    Content m_state;
};

}  // namespace brokerscope
