#pragma once

#include <QStandardItemModel>

#include <vector>

class QTableView;

namespace brokerscope {

// A short table of texts, some columns of which are numbers and stand at the right. GUI thread.
class TextTable : public QStandardItemModel {
    Q_OBJECT

public:
    // The columns from `firstNumber` up to, but without, `endOfNumbers` are numbers.
    TextTable(const QStringList& titles, int firstNumber, int endOfNumbers, QObject* parent = nullptr);

    void addTexts(const QStringList& texts);  // as the last row
    // Changes only the cells that differ, so that the selection and the scroll position stay.
    void setTexts(const std::vector<QStringList>& rows);
    QTableView* makeView(const QString& accessibleName, QWidget* parent);  // whose columns fit what they hold
    // The same, with titles that sort by text or by whole number. At first the rows are in their own order.
    QTableView* makeSortedView(const QString& accessibleName, QWidget* parent);

private:
    QStandardItem* makeItem(int column, const QString& text) const;

    int m_firstNumber;
    int m_endOfNumbers;
};

}  // namespace brokerscope
