#pragma once

#include "core/value/diff/tree_difference.h"
#include "ui/models/base/column_model.h"
#include "ui/models/base/field_texts.h"
#include "ui/models/message/open_document.h"

#include <memory>

namespace brokerscope {

// What two messages say differently, a row a difference. Secrets that a document hides read "***". GUI thread.
class ComparisonModel : public ColumnModel<const TreeDifference&> {
    Q_OBJECT

public:
    enum Column : int { ChangeColumn, FieldColumn, BeforeColumn, AfterColumn, ColumnCount };
    static constexpr int ChangeRole = Qt::UserRole + 1;  // TreeDifference::Change as int

    explicit ComparisonModel(FieldTexts texts, QObject* parent = nullptr);

    // Of the messages of these documents. Null documents: none.
    void setDifferences(std::shared_ptr<OpenDocument> before, std::shared_ptr<OpenDocument> after,
                        TreeDifferences found);
    void setTitles(const QString& before, const QString& after);  // of their columns, where they tell the sides apart
    const TreeDifferences& differences() const { return m_found; }
    const TreeDifference* difference(const QModelIndex& index) const;  // null: none
    // The row of the difference at that node of the left message, or of the right one, or at the nearest above it;
    // invalid: none.
    QModelIndex indexOf(const NodeRef& node, bool isLeft) const;

private:
    std::size_t rowTotal() const override { return m_found.differences.size(); }
    const TreeDifference& rowAt(int row) const override { return m_found.differences[static_cast<std::size_t>(row)]; }
    QVariant rowData(const TreeDifference& row, int role) const override;

    QString changeText(const TreeDifference& difference) const;
    QString valueText(const TreeDifference& row, Column side) const;
    QVariant copiedValue(const TreeDifference& row, Column side) const;

    FieldTexts m_texts;
    std::shared_ptr<OpenDocument> m_before;
    std::shared_ptr<OpenDocument> m_after;
    TreeDifferences m_found;
};

}  // namespace brokerscope
