#pragma once

#include "ui/models/base/field_texts.h"
#include "ui/models/message/open_document.h"

#include <QAbstractTableModel>

#include <memory>
#include <vector>

namespace brokerscope {

// An array of a message as a table, a row an element and a column a field; or a structure, as one row. Rows are made
// when they are looked at. Secrets that the document hides read "***". GUI thread.
class ElementTableModel : public QAbstractTableModel {
    Q_OBJECT

public:
    explicit ElementTableModel(FieldTexts texts, QObject* parent = nullptr);

    void show(std::shared_ptr<OpenDocument> document, const NodeRef& node);  // invalid: nothing
    const NodeRef& shown() const { return m_shown; }
    NodeRef node(const QModelIndex& index) const;  // invalid: the element broke off before that field

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    NodeRef element(int row) const;
    QVariant alignment(int column) const;

    FieldTexts m_texts;
    std::shared_ptr<OpenDocument> m_document;
    NodeRef m_shown;
    std::vector<NodeRef> m_columns;  // the cells of the first row
};

}  // namespace brokerscope
