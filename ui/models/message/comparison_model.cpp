#include "ui/models/message/comparison_model.h"

#include "ui/models/base/copied_text.h"
#include "ui/models/message/copied_values.h"

namespace brokerscope {

namespace {

// "retention.ms › value" for results[0].configs[15].value. An outer element is named only if it has neighbours.
QString keyedPath(const FieldTexts& texts, const NodeRef& node) {
    const std::string path = node.path();
    QStringList parts;
    for (NodeRef at = node; at.isValid(); at = at.parent()) {
        const QString label = texts.label(at);
        if (label.isEmpty()) {
            continue;
        }
        if (parts.isEmpty()) {
            parts = {label, QString::fromStdString(path.substr(std::min(path.size(), at.path().size() + 1)))};
        } else if (at.parent().childCount() > 1 && !parts.front().startsWith(label + u'-')) {
            parts.prepend(label);
        }
    }
    parts.removeAll(QString());
    return parts.isEmpty() ? QString::fromStdString(path) : parts.join(QStringLiteral(" › "));
}

}  // namespace

ComparisonModel::ComparisonModel(FieldTexts texts, QObject* parent)
    : ColumnModel(parent, ToolTips::CellText), m_texts(std::move(texts)) {
    m_texts.showSecrets(true);  // whether one is hidden is asked of its document
    addTextColumn("change", tr("Change"), [this](const auto& row) { return changeText(row); });
    addTextColumn(
        "field", tr("Field"),
        [this](const auto& row) { return row.path.empty() ? tr("(whole message)") : keyedPath(m_texts, row.node()); },
        [](const auto& row, int role) {
            return role == Qt::ToolTipRole && !row.path.empty() ? QString::fromStdString(row.path) : QVariant();
        });
    for (const Column side : {BeforeColumn, AfterColumn}) {
        addTextColumn(
            nullptr, {}, [this, side](const auto& row) { return valueText(row, side); },
            [this, side](const auto& row, int role) {
                return role == kCopyRole ? copiedValue(row, side) : QVariant();
            });
    }
    setTitles({}, {});
}

void ComparisonModel::setDifferences(std::shared_ptr<OpenDocument> before, std::shared_ptr<OpenDocument> after,
                                     TreeDifferences found) {
    beginResetModel();
    m_before = std::move(before);
    m_after = std::move(after);
    m_found = std::move(found);
    endResetModel();
}

const TreeDifference* ComparisonModel::difference(const QModelIndex& index) const {
    return hasRow(index) ? &rowAt(index.row()) : nullptr;
}

QModelIndex ComparisonModel::indexOf(const NodeRef& node, bool isLeft) const {
    for (NodeRef at = node; at.isValid(); at = at.parent()) {
        for (std::size_t row = 0; row < m_found.differences.size(); ++row) {
            // Elements that are made on demand are other nodes each time, at the same place.
            const TreeDifference& one = m_found.differences[row];
            const NodeRef& there = isLeft ? one.before : one.after;
            if (there.isValid() && there.kind() == at.kind() && there.span() == at.span()) {
                return index(static_cast<int>(row), FieldColumn);
            }
        }
    }
    return {};
}

QString ComparisonModel::changeText(const TreeDifference& difference) const {
    switch (difference.change) {
        case TreeDifference::Change::Added:
            return tr("added");
        case TreeDifference::Change::Removed:
            return tr("removed");
        case TreeDifference::Change::Encoding:
            return tr("encoding");
        case TreeDifference::Change::Changed:
            break;
    }
    return tr("changed");
}

QString ComparisonModel::valueText(const TreeDifference& row, Column side) const {
    const NodeRef& node = side == BeforeColumn ? row.before : row.after;
    const auto& document = side == BeforeColumn ? m_before : m_after;
    if (!node.isValid() || document == nullptr) {
        return {};
    }
    if (row.change == TreeDifference::Change::Encoding) {
        return m_texts.type(node);
    }
    return document->hides(node) ? FieldTexts::hiddenText() : m_texts.value(node);
}

QVariant ComparisonModel::copiedValue(const TreeDifference& row, Column side) const {
    const NodeRef& node = side == BeforeColumn ? row.before : row.after;
    const auto& document = side == BeforeColumn ? m_before : m_after;
    if (row.change == TreeDifference::Change::Encoding) {
        return {};
    }
    return node.isValid() && document != nullptr ? copiedField(*document, m_texts, node) : QString();
}

QVariant ComparisonModel::rowData(const TreeDifference& row, int role) const {
    return role == ChangeRole ? QVariant(static_cast<int>(row.change)) : QVariant();
}

void ComparisonModel::setTitles(const QString& before, const QString& after) {
    renameColumn(BeforeColumn, "left", before != after ? before : tr("Left"));
    renameColumn(AfterColumn, "right", before != after ? after : tr("Right"));
}

}  // namespace brokerscope
