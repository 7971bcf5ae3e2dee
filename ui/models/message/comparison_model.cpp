#include "ui/models/message/comparison_model.h"

#include "core/exchange/brokers/node_values.h"
#include "core/records/compression/compression_type.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"
#include "ui/models/message/comparison_texts.h"

#include <set>

namespace brokerscope {
namespace {

// The internal ID of an index is 0 at the top, and below it the parent's row plus one.
constexpr quintptr kTopLevel = 0;

// By ExpectedDifference::Kind.
constexpr std::array kExpectedKindNames{QT_TRANSLATE_NOOP("brokerscope::ComparisonModel", "sizes"),
                                        QT_TRANSLATE_NOOP("brokerscope::ComparisonModel", "IDs"),
                                        QT_TRANSLATE_NOOP("brokerscope::ComparisonModel", "times"),
                                        QT_TRANSLATE_NOOP("brokerscope::ComparisonModel", "CRC"),
                                        QT_TRANSLATE_NOOP("brokerscope::ComparisonModel", "addresses"),
                                        QT_TRANSLATE_NOOP("brokerscope::ComparisonModel", "masked records"),
                                        QT_TRANSLATE_NOOP("brokerscope::ComparisonModel", "encoding")};

QString producerOfBatch(const NodeRef& batch) {
    const std::int64_t id = integerField(batch, "producerId", -1);
    const std::int64_t epoch = integerField(batch, "producerEpoch", -1);
    const std::int64_t sequence = integerField(batch, "baseSequence", -1);
    if (id == -1 && epoch == -1 && sequence == -1) {
        return ComparisonModel::tr("none");
    }
    return withMeaning(QStringLiteral("%1, %2, %3").arg(id).arg(epoch).arg(sequence),
                       id >= 0 && sequence >= 0 ? ComparisonModel::tr("idempotent") : QString());
}

QString codecOfAttributes(const NodeRef& attributes) {
    const auto bits = static_cast<int>(attributes.node().integer);
    const auto codec = compressionOf(bits);
    return codec ? QString::fromStdString(std::string(compressionName(*codec)))
                 : ComparisonModel::tr("unknown codec %1").arg(bits & kCompressionMask);
}

}  // namespace

void ComparisonModel::setRows(std::shared_ptr<const ComparisonRows> rows) {
    beginResetModel();
    m_rows = std::move(rows);
    endResetModel();
}

void ComparisonModel::setTitles(const QString& left, const QString& right) {
    m_titles = left != right ? std::array{left, right} : std::array{tr("Left"), tr("Right")};
    Q_EMIT headerDataChanged(Qt::Horizontal, LeftColumn, RightColumn);
}

const ComparisonRow* ComparisonModel::rowAt(const QModelIndex& index) const {
    if (!index.isValid() || m_rows == nullptr) {
        return nullptr;
    }
    const auto& siblings =
        index.internalId() == kTopLevel ? m_rows->rows : m_rows->rows[index.internalId() - 1].children;
    return &siblings[static_cast<std::size_t>(index.row())];
}

const ComparedField& ComparisonModel::firstField(const ComparisonRow& row) const {
    return m_rows->comparison.fields[row.fields.front()];
}

ByteSpan ComparisonModel::bytesOf(const QModelIndex& index, std::size_t side) const {
    const ComparisonRow* row = rowAt(index);
    if (row == nullptr || row->fields.empty()) {
        return {};
    }
    ByteSpan span = firstField(*row).sides[side].bytes;
    span.length = m_rows->comparison.fields[row->fields.back()].sides[side].bytes.end() - span.offset;
    return span;
}

QModelIndexList ComparisonModel::leaves() const {
    QModelIndexList found;
    for (int top = 0; top < rowCount(); ++top) {
        const QModelIndex parent = index(top, FieldColumn);
        if (rowCount(parent) == 0) {
            found.append(parent);
        }
        for (int row = 0; row < rowCount(parent); ++row) {
            found.append(index(row, FieldColumn, parent));
        }
    }
    return found;
}

QModelIndex ComparisonModel::indexOfByte(std::size_t side, BufferId buffer, std::uint64_t offset) const {
    QModelIndex best;
    for (const QModelIndex& leaf : leaves()) {
        const ByteSpan span = bytesOf(leaf, side);
        if (span.buffer == buffer && span.contains(offset) &&
            (!best.isValid() || span.length < bytesOf(best, side).length)) {
            best = leaf;
        }
    }
    return best;
}

QModelIndex ComparisonModel::index(int row, int column, const QModelIndex& parent) const {
    if (!hasIndex(row, column, parent)) {
        return {};
    }
    return createIndex(row, column, parent.isValid() ? static_cast<quintptr>(parent.row()) + 1 : kTopLevel);
}

QModelIndex ComparisonModel::parent(const QModelIndex& child) const {
    if (!child.isValid() || child.internalId() == kTopLevel) {
        return {};
    }
    return createIndex(static_cast<int>(child.internalId() - 1), FieldColumn, kTopLevel);
}

int ComparisonModel::rowCount(const QModelIndex& parent) const {
    if (m_rows == nullptr || parent.column() > FieldColumn) {
        return 0;
    }
    return static_cast<int>(parent.isValid() ? rowAt(parent)->children.size() : m_rows->rows.size());
}

int ComparisonModel::columnCount(const QModelIndex& /*parent*/) const {
    return ColumnCount;
}

QString ComparisonModel::expectedKinds(const ComparisonRow& row) const {
    std::set<ExpectedDifference::Kind> kinds;
    for (const ComparisonRow& child : row.children) {
        kinds.insert(firstField(child).expected.kind);
    }
    QStringList names;
    for (const ExpectedDifference::Kind kind : kinds) {
        names.append(tr(kExpectedKindNames.at(static_cast<std::size_t>(kind))));
    }
    return names.join(QStringLiteral(", "));
}

QString ComparisonModel::valueText(const ComparisonRow& row, std::size_t side) const {
    if (row.fields.empty()) {
        return row.kind == ComparisonRow::Kind::Expected && side == 0 ? expectedKinds(row) : QString();
    }
    const ComparedField& field = firstField(row);
    const ComparedValue& value = field.sides[side];
    if (row.kind == ComparisonRow::Kind::Producer) {
        return producerOfBatch(value.node.parent());
    }
    if (row.kind == ComparisonRow::Kind::Compression) {
        return codecOfAttributes(value.node);
    }
    if (row.kind == ComparisonRow::Kind::EqualRecords) {
        return tr("equal");
    }
    if (row.kind == ComparisonRow::Kind::Records && value.node.isValid()) {
        return countText(row.fields.size(), tr("record"), tr("records"));
    }
    if (field.expected.kind == ExpectedDifference::Kind::Encoding) {
        return comparedEncoding(*m_rows->documents[side], value);
    }
    return comparedText(*m_rows->documents[side], value);
}

QString ComparisonModel::toolTip(const ComparisonRow& row) const {
    QStringList lines{row.name};
    if (!row.fields.empty()) {
        lines.append(QString::fromStdString(firstField(row).path));
        lines.append(QString::fromStdString(std::string(firstField(row).expected.why)));
    }
    lines.removeAll(QString());
    return lines.join(u'\n');
}

QVariant ComparisonModel::data(const QModelIndex& index, int role) const {
    const ComparisonRow* row = rowAt(index);
    if (row == nullptr) {
        return {};
    }
    const bool isName = index.column() == FieldColumn;
    const std::size_t side = index.column() == RightColumn ? 1 : 0;
    if (role == IsDifferenceRole) {
        return !row->fields.empty() && firstField(*row).verdict == ComparedField::Verdict::Different;
    }
    if (role == Qt::DisplayRole) {
        return isName ? row->name : valueText(*row, side);
    }
    if (role == Qt::ToolTipRole) {
        return isName ? toolTip(*row) : valueText(*row, side);
    }
    if (role == kCopyRole && !isName && row->kind == ComparisonRow::Kind::Field) {
        return comparedCopy(*m_rows->documents[side], firstField(*row).sides[side]);
    }
    return {};
}

QVariant ComparisonModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || (role != Qt::DisplayRole && role != Qt::ToolTipRole)) {
        return {};
    }
    return section == FieldColumn ? tr("Field") : m_titles[section == RightColumn ? 1 : 0];
}

}  // namespace brokerscope
