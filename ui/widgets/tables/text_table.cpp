#include "ui/widgets/tables/text_table.h"

#include "ui/widgets/tables/plain_table.h"

#include <QHeaderView>
#include <QSortFilterProxyModel>

namespace brokerscope {
namespace {

class SortedTexts : public QSortFilterProxyModel {
public:
    using QSortFilterProxyModel::QSortFilterProxyModel;

protected:
    bool lessThan(const QModelIndex& left, const QModelIndex& right) const override {
        const QString first = left.data().toString();
        const QString second = right.data().toString();
        const bool isNumber = left.data(Qt::TextAlignmentRole).isValid();
        if (isNumber && first.size() != second.size()) {
            return first.size() < second.size();
        }
        return first < second;
    }
};

}  // namespace

TextTable::TextTable(const std::vector<ColumnName>& columns, int firstNumber, int endOfNumbers, QObject* parent)
    : QStandardItemModel(parent), m_firstNumber(firstNumber), m_endOfNumbers(endOfNumbers) {
    for (int column = 0; const ColumnName& name : columns) {
        setHorizontalHeaderItem(column, makeItem(column, name.title));
        setHeaderData(column++, Qt::Horizontal, QString::fromLatin1(name.id), Qt::UserRole);
    }
}

QStandardItem* TextTable::makeItem(int column, const QString& text) const {
    auto* made = new QStandardItem(text);
    made->setToolTip(text);
    if (column >= m_firstNumber && column < m_endOfNumbers) {
        made->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
    }
    return made;
}

void TextTable::addTexts(const QStringList& texts) {
    QList<QStandardItem*> items;
    for (int column = 0; column < texts.size(); ++column) {
        items.append(makeItem(column, texts[column]));
    }
    appendRow(items);
}

void TextTable::setTexts(const std::vector<QStringList>& rows) {
    int row = 0;
    for (const QStringList& texts : rows) {
        if (row == rowCount()) {
            addTexts(texts);
        }
        for (int column = 0; column < texts.size(); ++column) {
            item(row, column)->setText(texts[column]);
            item(row, column)->setToolTip(texts[column]);
        }
        ++row;
    }
    setRowCount(row);
}

QTableView* TextTable::makeView(const char* id, const QString& accessibleName, QWidget* parent) {
    QTableView* view = makePlainTable(*this, id, accessibleName, parent);
    growColumns(*view);
    return view;
}

QTableView* TextTable::makeSortedView(const char* id, const QString& accessibleName, QWidget* parent) {
    auto* sorted = new SortedTexts(this);
    sorted->setSourceModel(this);
    QTableView* view = makePlainTable(*sorted, id, accessibleName, parent);
    view->horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    view->setSortingEnabled(true);
    growColumns(*view);
    return view;
}

}  // namespace brokerscope
