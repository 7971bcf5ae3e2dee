#pragma once

#include <QStandardItemModel>

class QTableView;

namespace brokerscope {

// A short table of texts, some columns of which are numbers and stand at the right. GUI thread.
class TextTable : public QStandardItemModel {
    Q_OBJECT

public:
    // The columns from `firstNumber` up to, but without, `endOfNumbers` are numbers.
    TextTable(const QStringList& titles, int firstNumber, int endOfNumbers, QObject* parent = nullptr);

    void addTexts(const QStringList& texts);                               // as the last row
    QTableView* makeView(const QString& accessibleName, QWidget* parent);  // whose columns fit what they hold

private:
    QStandardItem* makeItem(int column, const QString& text) const;

    int m_firstNumber;
    int m_endOfNumbers;
};

}  // namespace brokerscope
