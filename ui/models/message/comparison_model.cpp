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
    : QAbstractTableModel(parent), m_texts(std::move(texts)) {
    m_texts.showSecrets(true);  // whether one is hidden is asked of its document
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
    const auto row = static_cast<std::size_t>(index.row());
    return index.isValid() && row < m_found.differences.size() ? &m_found.differences[row] : nullptr;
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

int ComparisonModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_found.differences.size());
}

int ComparisonModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : ColumnCount;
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

QString ComparisonModel::valueText(const OpenDocument* document, const NodeRef& node) const {
    if (!node.isValid() || document == nullptr) {
        return {};
    }
    return document->hides(node) ? FieldTexts::hiddenText() : m_texts.value(node);
}

QVariant ComparisonModel::data(const QModelIndex& index, int role) const {
    const TreeDifference* one = difference(index);
    if (one == nullptr) {
        return {};
    }
    if (role == ChangeRole) {
        return static_cast<int>(one->change);
    }
    if (role == kCopyRole && index.column() >= BeforeColumn && one->change != TreeDifference::Change::Encoding) {
        const NodeRef& node = index.column() == BeforeColumn ? one->before : one->after;
        const auto& document = index.column() == BeforeColumn ? m_before : m_after;
        return node.isValid() && document != nullptr ? copiedField(*document, m_texts, node) : QString();
    }
    if (role != Qt::DisplayRole && role != Qt::ToolTipRole) {
        return {};
    }
    if (one->change == TreeDifference::Change::Encoding && index.column() >= BeforeColumn) {
        const NodeRef& node = index.column() == BeforeColumn ? one->before : one->after;
        return node.isValid() ? m_texts.type(node) : QString();
    }
    switch (index.column()) {
        case ChangeColumn:
            return changeText(*one);
        case FieldColumn:
            if (one->path.empty()) {
                return tr("(whole message)");
            }
            return role == Qt::ToolTipRole ? QString::fromStdString(one->path) : keyedPath(m_texts, one->node());
        case BeforeColumn:
            return valueText(m_before.get(), one->before);
        default:
            return valueText(m_after.get(), one->after);
    }
}

QVariant ComparisonModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) {
        return {};
    }
    return QStringList{tr("Change"), tr("Field"), m_titles.value(0, tr("Left")), m_titles.value(1, tr("Right"))}.value(
        section);
}

void ComparisonModel::setTitles(const QString& before, const QString& after) {
    m_titles = before != after ? QStringList{before, after} : QStringList();
    Q_EMIT headerDataChanged(Qt::Horizontal, BeforeColumn, AfterColumn);
}

}  // namespace brokerscope
