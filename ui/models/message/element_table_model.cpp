#include "ui/models/message/element_table_model.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/message/copied_values.h"

namespace brokerscope {

ElementTableModel::ElementTableModel(FieldTexts texts, QObject* parent)
    : QAbstractTableModel(parent), m_texts(std::move(texts)) {
    m_texts.showSecrets(true);  // whether one is hidden is asked of its document
}

void ElementTableModel::show(std::shared_ptr<OpenDocument> document, const NodeRef& node) {
    beginResetModel();
    m_document = std::move(document);
    m_shown = node;
    m_columns.clear();
    if (rowCount() > 0) {
        const NodeRef first = element(0);
        for (std::size_t i = 0; i < first.childCount(); ++i) {
            m_columns.push_back(first.child(i));
        }
        if (m_columns.empty()) {
            m_columns.push_back(first);
        }
    }
    endResetModel();
}

NodeRef ElementTableModel::element(int row) const {
    return m_shown.kind() == NodeKind::Array ? m_shown.child(static_cast<std::size_t>(row)) : m_shown;
}

NodeRef ElementTableModel::node(const QModelIndex& index) const {
    const NodeRef row = index.isValid() ? element(index.row()) : NodeRef();
    const bool hasFields = row.isValid() && (row.kind() == NodeKind::Struct || row.kind() == NodeKind::Tags);
    return hasFields ? row.child(static_cast<std::size_t>(index.column())) : row;
}

int ElementTableModel::rowCount(const QModelIndex& parent) const {
    if (parent.isValid() || !m_shown.isValid()) {
        return 0;
    }
    return m_shown.kind() == NodeKind::Array ? static_cast<int>(m_shown.childCount()) : 1;
}

int ElementTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_columns.size());
}

QVariant ElementTableModel::alignment(int column) const {
    const bool isNumber = m_columns[static_cast<std::size_t>(column)].kind() == NodeKind::Scalar;
    return (Qt::AlignVCenter | (isNumber ? Qt::AlignRight : Qt::AlignLeft)).toInt();
}

QVariant ElementTableModel::data(const QModelIndex& index, int role) const {
    if (role == Qt::TextAlignmentRole && index.isValid()) {
        return alignment(index.column());
    }
    const NodeRef cell =
        role == Qt::DisplayRole || role == Qt::ToolTipRole || role == kCopyRole ? node(index) : NodeRef();
    if (!cell.isValid()) {
        return {};
    }
    if (role == kCopyRole) {
        return copiedField(*m_document, m_texts, cell);
    }
    // The text of a structure quotes its fields.
    const bool isHidden = m_document->hides(cell);
    return isHidden                                            ? FieldTexts::hiddenText()
           : cell.kind() == NodeKind::Struct && !cell.isNull() ? m_texts.type(cell)
                                                               : m_texts.value(cell);
}

QVariant ElementTableModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount()) {
        return {};
    }
    const NodeRef& first = m_columns[static_cast<std::size_t>(section)];
    if (role == Qt::DisplayRole) {
        return m_texts.name(first.elementIndex() >= 0 ? m_shown : first);
    }
    return role == Qt::TextAlignmentRole ? alignment(section) : QVariant();
}

}  // namespace brokerscope
