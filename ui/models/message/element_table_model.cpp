#include "ui/models/message/element_table_model.h"

#include "ui/models/base/copied_text.h"
#include "ui/models/base/pool_release.h"
#include "ui/models/base/value_format.h"

namespace brokerscope {

void ElementTableModel::show(const NodeRef& body, const std::string& path, bool showsSecrets) {
    if (body == m_query.body && path == m_query.path && showsSecrets != m_text.masksSecrets) {
        return;
    }
    m_query.body = body;
    m_query.path = path;
    m_text.masksSecrets = !showsSecrets;
    setRows({});
    update();
}

void ElementTableModel::setNames(const EntityNames& names) {
    m_text.topics = [names](const Uuid& id) { return topicLookup(names)(id); };
}

void ElementTableModel::setMarks(QHash<QString, bool> marks) {
    const bool isChanged = marks != m_marks;
    m_marks = std::move(marks);
    if (isChanged && rowCount() > 0 && columnCount() > 0) {
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    }
}

void ElementTableModel::setFilter(const QString& text) {
    m_query.filter = text.toStdString();
    update();
}

void ElementTableModel::sort(int column, Qt::SortOrder order) {
    m_query.sortColumn = headerData(column, Qt::Horizontal).toString().toStdString();
    m_query.isDescending = order == Qt::DescendingOrder;
    update();
}

ElementTableModel::Rows ElementTableModel::run(const Query& query, std::shared_ptr<const MessageTable> table,
                                               const CellText& text, const CancelToken& cancel) {
    if (table == nullptr) {
        auto built = MessageTable::of(query.body, query.path);
        table = std::make_shared<const MessageTable>(built ? std::move(*built) : *MessageTable::of(query.body));
    }
    const FilterVocabulary vocabulary = tableVocabulary(*table);
    const auto filter = Filter::parse(query.filter, vocabulary);
    const auto column = vocabulary.columnIndex(query.sortColumn);
    return {.table = table,
            .order = queryRows(*table, text, {filter.value_or(Filter()), column, query.isDescending}, cancel),
            .filterError = filter ? QString() : QString::fromStdString(filter.error().text()),
            .sortColumn = column ? static_cast<int>(*column) : -1};
}

void ElementTableModel::update() {
    m_work.cancel();
    if (m_query.body.isValid()) {
        m_work.start(
            this,
            [query = m_query, table = m_shown.table, text = m_text](const CancelToken& cancel) {
                return run(query, table, text, cancel);
            },
            [this](const Rows& rows) { setRows(rows); });
    }
}

void ElementTableModel::setRows(Rows rows) {
    beginResetModel();
    releaseOnPool(std::exchange(m_shown, std::move(rows)));
    endResetModel();
}

NodeRef ElementTableModel::node(const QModelIndex& index) const {
    if (!index.isValid()) {
        return {};
    }
    return m_shown.table->cell(m_shown.order[static_cast<std::size_t>(index.row())],
                               static_cast<std::size_t>(index.column()));
}

std::function<QString()> ElementTableModel::delimited(const std::vector<int>& rows, char separator) const {
    std::vector<std::size_t> ofTable;
    ofTable.reserve(rows.size());
    for (const int row : rows) {
        ofTable.push_back(m_shown.order[static_cast<std::size_t>(row)]);
    }
    return [table = m_shown.table, text = m_text, ofTable = std::move(ofTable), separator] {
        return table != nullptr ? QString::fromStdString(delimitedRows(*table, text, ofTable, separator)) : QString();
    };
}

int ElementTableModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_shown.order.size());
}

int ElementTableModel::columnCount(const QModelIndex& parent) const {
    return parent.isValid() || table() == nullptr ? 0 : static_cast<int>(table()->columns().size());
}

QVariant ElementTableModel::data(const QModelIndex& index, int role) const {
    constexpr std::uint64_t kMaxListedBytes = 4096;  // cells are painted often
    if (role == Qt::TextAlignmentRole) {
        return headerData(index.column(), Qt::Horizontal, role);
    }
    const bool isText = role == Qt::DisplayRole || role == Qt::ToolTipRole || role == kCopyRole;
    const NodeRef cell = isText ? node(index) : NodeRef();
    if (!cell.isValid()) {
        return {};
    }
    if (role != kCopyRole && cell.span().length > kMaxListedBytes && cell.kind() != NodeKind::Records) {
        return FieldTexts(*m_text.registry).value(cell);
    }
    if (role == Qt::ToolTipRole && cell.kind() == NodeKind::Scalar) {
        return FieldTexts(*m_text.registry).value(cell);
    }
    const QString text = QString::fromStdString(m_text.value(cell));
    if (role == Qt::DisplayRole && !m_marks.isEmpty()) {
        if (const auto mark = m_marks.find(QString::fromStdString(cell.path())); mark != m_marks.end()) {
            return (*mark ? tr("✓ %1") : tr("✗ %1")).arg(visibleText(text));
        }
    }
    return role == kCopyRole ? text : visibleText(text);
}

QVariant ElementTableModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || section < 0 || section >= columnCount()) {
        return {};
    }
    const MessageTable::Column& column = table()->columns()[static_cast<std::size_t>(section)];
    if (role == Qt::TextAlignmentRole) {
        const bool isNumber = !column.field->isArray && filterKindOfColumn(*column.field) == FilterKind::Integer;
        return (Qt::AlignVCenter | (isNumber ? Qt::AlignRight : Qt::AlignLeft)).toInt();
    }
    return role == Qt::DisplayRole || role == Qt::ToolTipRole ? QString::fromStdString(column.name) : QVariant();
}

}  // namespace brokerscope
