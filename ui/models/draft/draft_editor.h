#pragma once

#include "ui/models/draft/draft_row_values.h"

#include <QCoreApplication>
#include <QModelIndex>

namespace brokerscope {

class DraftModel;

// The edits of a form. Each is one undo step, and makes the model emit draftChanged() once. False, or an invalid index:
// the row does not take that edit. Get one from DraftModel::editor() for each edit, as the content may change.
class DraftEditor {
    Q_DECLARE_TR_FUNCTIONS(DraftEditor)

public:
    DraftEditor(DraftModel& model, DraftContent& draft) : m_model(model), m_draft(draft), m_values(draft) {}

    bool setData(const QModelIndex& index, const QVariant& value, int role);  // see DraftModel::setData()
    bool setNull(const QModelIndex& index, bool null);
    bool resetToDefault(const QModelIndex& index);
    bool setWrittenLength(const QModelIndex& index, std::int64_t length);  // in place of the right one
    QModelIndex addElement(const QModelIndex& array);                      // at the end; the new element's index
    bool addElements(const QModelIndex& array, int count);
    bool setElements(const QModelIndex& array, std::vector<DraftValue> elements);
    bool addLines(const QModelIndex& array, const QString& text);  // as elementsOfLines() reads them
    QModelIndex duplicate(const QModelIndex& element);
    bool move(const QModelIndex& element, int by);  // -1 up, 1 down
    bool removeElement(const QModelIndex& elementOrTag);
    QModelIndex addTag(const QModelIndex& tags, std::uint32_t tag, const ByteBuffer& bytes);

private:
    bool replace(DraftRow& row, DraftValue value);
    bool embed(DraftRow& row, const QString& structure);
    bool setValue(DraftRow& row, const QVariant& value);
    bool setHeaderVersion(int version);
    bool setListChoice(const QModelIndex& index, ListChoice choice);
    bool setTagBytes(DraftRow& row, const QVariant& value);
    void setInvalidInput(DraftRow& row, const std::optional<InvalidInput>& input);

    DraftModel& m_model;
    DraftContent& m_draft;
    DraftRowValues m_values;
};

}  // namespace brokerscope
