#pragma once

#include "ui/models/message/comparison_rows.h"

#include <QAbstractItemModel>

#include <optional>

namespace brokerscope {

// The differences between two messages, grouped by the elements that they are in, and the expected ones in a last row.
// Secrets that a document hides read "***". GUI thread.
class ComparisonModel : public QAbstractItemModel {
    Q_OBJECT

public:
    enum Column : int { FieldColumn, LeftColumn, RightColumn, ColumnCount };
    static constexpr int IsDifferenceRole = Qt::UserRole + 1;  // bool: the row is a real difference

    using QAbstractItemModel::QAbstractItemModel;

    void setRows(std::shared_ptr<const ComparisonRows> rows);  // null: none
    const ComparisonRows* rows() const { return m_rows.get(); }
    void setTitles(const QString& left, const QString& right);

    const ComparisonRow* rowAt(const QModelIndex& index) const;  // null: none
    // The bytes of a row on one side (0 or 1). Empty: it has none there.
    ByteSpan bytesOf(const QModelIndex& index, std::size_t side) const;
    // The row with the fewest bytes that has this one; invalid: none.
    QModelIndex indexOfByte(std::size_t side, BufferId buffer, std::uint64_t offset) const;
    QModelIndexList leaves() const;  // all rows without children, in order

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    const ComparedField& firstField(const ComparisonRow& row) const;
    QString valueText(const ComparisonRow& row, std::size_t side) const;
    QString expectedKinds(const ComparisonRow& row) const;
    QString toolTip(const ComparisonRow& row) const;

    std::shared_ptr<const ComparisonRows> m_rows;
    std::array<QString, 2> m_titles;
};

}  // namespace brokerscope
