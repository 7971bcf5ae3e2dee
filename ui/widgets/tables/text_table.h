#pragma once

#include <QStandardItemModel>

#include <vector>

class QTableView;

namespace brokerscope {

struct ColumnName {
    const char* id = "";  // its width is stored under it, so it never changes
    QString title;
};

// A short table of texts, some columns of which are numbers and stand at the right. GUI thread.
class TextTable : public QStandardItemModel {
    Q_OBJECT

public:
    // The columns from `firstNumber` up to, but without, `endOfNumbers` are numbers.
    TextTable(const std::vector<ColumnName>& columns, int firstNumber, int endOfNumbers, QObject* parent = nullptr);

    void addTexts(const QStringList& texts);  // as the last row
    // Changes only the cells that differ, so that the selection and the scroll position stay.
    void setTexts(const std::vector<QStringList>& rows);
    // A makePlainTable() whose columns fit what they hold.
    QTableView* makeView(const char* id, const QString& accessibleName, QWidget* parent);
    // The same, with titles that sort by text or by whole number. At first the rows are in their own order.
    QTableView* makeSortedView(const char* id, const QString& accessibleName, QWidget* parent);

private:
    QStandardItem* makeItem(int column, const QString& text) const;

    int m_firstNumber;
    int m_endOfNumbers;
};

}  // namespace brokerscope
