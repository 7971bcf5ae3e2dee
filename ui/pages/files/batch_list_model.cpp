#include "ui/pages/files/batch_list_model.h"

#include "ui/models/base/value_format.h"

#include <algorithm>

namespace brokerscope {
namespace {

QString offsetsText(const OutlinedBatch& batch) {
    switch (batch.kind) {
        case EntryKind::Batch:
            return batch.baseOffset == batch.lastOffset
                       ? QString::number(batch.baseOffset)
                       : BatchListModel::tr("%1 to %2").arg(batch.baseOffset).arg(batch.lastOffset);
        case EntryKind::Message:
            return QString::number(batch.baseOffset);
        case EntryKind::Partial:
            return BatchListModel::tr("truncated");
        case EntryKind::UnknownMagic:
            return BatchListModel::tr("unknown format");
        case EntryKind::Invalid:
            break;
    }
    return BatchListModel::tr("not a batch");
}

// "zstd"; nothing of those that are not compressed.
QString batchCodecOf(const OutlinedBatch& batch) {
    if (!batch.isEntry() || batch.compression == CompressionType::None) {
        return {};
    }
    const std::string_view name = batch.compression ? compressionName(*batch.compression) : std::string_view();
    return name.empty() ? BatchListModel::tr("unknown")
                        : QString::fromLatin1(name.data(), static_cast<qsizetype>(name.size()));
}

// "COMMIT", "transactional"; nothing of plain records.
QString batchKindOf(const OutlinedBatch& batch) {
    if (batch.control) {
        const std::string_view name = batch.control->name;
        return name.empty() ? BatchListModel::tr("control %1").arg(batch.control->type)
                            : QString::fromLatin1(name.data(), static_cast<qsizetype>(name.size()));
    }
    return batch.isControl         ? BatchListModel::tr("control")
           : batch.isTransactional ? BatchListModel::tr("transactional")
                                   : QString();
}

QString batchProducerOf(const OutlinedBatch& batch) {
    return batch.producerId < 0 ? QString() : QStringLiteral("%1/%2").arg(batch.producerId).arg(batch.producerEpoch);
}

}  // namespace

BatchListModel::BatchListModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
    addNumberColumn("position", tr("Position"),
                    [](const auto& row) { return grouped(static_cast<std::int64_t>(row.batch.position)); });
    addTextColumn("offsets", tr("Offsets"), [](const auto& row) { return offsetsText(row.batch); });
    addNumberColumn("records", tr("Records"),
                    [](const auto& row) { return row.batch.records ? grouped(*row.batch.records) : QString(); });
    addNumberColumn("bytes", tr("Bytes"),
                    [](const auto& row) { return grouped(static_cast<std::int64_t>(row.batch.size)); });
    addTextColumn("max-timestamp", tr("Max timestamp"),
                  [](const auto& row) { return momentText(row.batch.maxTimestamp); });
    addTextColumn("codec", tr("Codec"), [](const auto& row) { return batchCodecOf(row.batch); });
    addTextColumn(
        "type", tr("Type"), [](const auto& row) { return batchKindOf(row.batch); },
        [](const auto& row, int role) {
            return role == Qt::ToolTipRole && row.batch.isControl ? tr("Control batch (never delivered to consumers)")
                                                                  : QVariant();
        });
    addTextColumn("producer", tr("Producer"), [](const auto& row) { return batchProducerOf(row.batch); });
    addNumberColumn("epoch", tr("Epoch"), [](const auto& row) {
        return row.batch.kind == EntryKind::Batch ? QString::number(row.batch.leaderEpoch) : QString();
    });
    addTextColumn(
        "diagnostic", tr("Diagnostic"), [this](const auto& row) { return remarkText(row.batch, row.number); },
        [this](const auto& row, int role) {
            return role == Qt::AccessibleTextRole && isProblem(row.batch, row.number)
                       ? tr("Problem: %1").arg(remarkText(row.batch, row.number))
                       : QVariant();
        });
}

void BatchListModel::clear() {
    beginResetModel();
    m_pieces.clear();
    m_faults.clear();
    m_ends.clear();
    m_counts = {};
    m_problems = 0;
    endResetModel();
}

void BatchListModel::cutTo(int rows) {
    if (rows >= rowCount()) {
        return;
    }
    beginRemoveRows({}, rows, rowCount() - 1);
    const auto kept = static_cast<std::size_t>(rows);
    const auto piece = static_cast<std::size_t>(std::ranges::lower_bound(m_ends, kept) - m_ends.begin());
    const std::size_t before = piece == 0 ? 0 : m_ends[piece - 1];
    m_pieces.resize(kept == before ? piece : piece + 1);
    m_ends.resize(m_pieces.size());
    if (kept > before) {
        const auto first = m_pieces.back()->begin();
        m_pieces.back() = std::make_shared<const std::vector<OutlinedBatch>>(
            first, first + static_cast<std::ptrdiff_t>(kept - before));
        m_ends.back() = kept;
    }
    m_faults.erase(m_faults.lower_bound(rows), m_faults.end());
    countAgain();
    endRemoveRows();
}

BatchLists BatchListModel::piecesFrom(int row) const {
    BatchLists lists;
    std::size_t before = 0;
    for (std::size_t i = 0; i < m_pieces.size(); before = m_ends[i++]) {
        const std::size_t from = std::max(static_cast<std::size_t>(row), before) - before;
        if (from == 0) {
            lists.push_back(m_pieces[i]);
        } else if (from < m_pieces[i]->size()) {
            lists.push_back(std::make_shared<const std::vector<OutlinedBatch>>(
                m_pieces[i]->begin() + static_cast<std::ptrdiff_t>(from), m_pieces[i]->end()));
        }
    }
    return lists;
}

void BatchListModel::countAgain() {
    m_counts = {};
    m_problems = 0;
    int row = 0;
    for (const Piece& piece : m_pieces) {
        for (const OutlinedBatch& batch : *piece) {
            count(batch);
            m_problems += isProblem(batch, row++) ? 1 : 0;
        }
    }
}

void BatchListModel::count(const OutlinedBatch& batch) {
    const bool isLikely = batch.hasLikelyCount();
    m_counts.batches += batch.isEntry() ? 1 : 0;
    m_counts.records += isLikely ? static_cast<std::uint64_t>(batch.records.value_or(0)) : 0;
    m_counts.disbelieved += isLikely ? 0 : 1;
    m_counts.skipped += batch.kind == EntryKind::Invalid ? batch.size : 0;
    m_counts.isCutOff = batch.kind == EntryKind::Partial;
    m_counts.hasProducers = m_counts.hasProducers || batch.producerId >= 0;
    m_counts.hasKinds = m_counts.hasKinds || batch.isControl || batch.isTransactional;
}

void BatchListModel::append(const Piece& piece) {
    if (piece == nullptr || piece->empty()) {
        return;
    }
    const int first = rowCount();
    beginInsertRows({}, first, first + static_cast<int>(piece->size()) - 1);
    m_pieces.push_back(piece);
    m_ends.push_back(static_cast<std::size_t>(first) + piece->size());
    for (const OutlinedBatch& batch : *piece) {
        count(batch);
        m_problems += batch.remark && batch.remark->severity != Severity::Note ? 1 : 0;
    }
    endInsertRows();
}

void BatchListModel::addFaults(const std::vector<BatchFault>& faults) {
    for (const BatchFault& found : faults) {
        const int row = static_cast<int>(found.row);
        const QModelIndex first = index(row, 0);
        const OutlinedBatch* of = batch(first);
        if (of == nullptr) {
            continue;
        }
        m_problems += isProblem(*of, row) ? 0 : 1;
        m_faults.insert_or_assign(row, found.remark);
        Q_EMIT dataChanged(first, index(row, ColumnCount - 1));
    }
}

const Diagnostic* BatchListModel::fault(int row) const {
    const auto found = m_faults.find(row);
    return found != m_faults.end() ? &found->second : nullptr;
}

bool BatchListModel::isProblem(const OutlinedBatch& batch, int row) const {
    return fault(row) != nullptr || (batch.remark && batch.remark->severity != Severity::Note);
}

QString BatchListModel::remarkText(const OutlinedBatch& batch, int row) const {
    QStringList texts;
    for (const Diagnostic* remark : {fault(row), batch.remark ? &*batch.remark : nullptr}) {
        if (remark != nullptr) {
            texts.append(QString::fromStdString(remark->text()));
        }
    }
    if (batch.isEntry() && !batch.hasLikelyCount()) {
        texts.append(tr("record count is too high for the batch's size and offset range"));
    }
    return texts.join(QStringLiteral("; "));
}

const OutlinedBatch* BatchListModel::batch(const QModelIndex& index) const {
    return hasRow(index) ? &rowAt(index.row()).batch : nullptr;
}

ListedBatch BatchListModel::rowAt(int row) const {
    const auto at = static_cast<std::size_t>(row);
    const auto piece = static_cast<std::size_t>(std::ranges::upper_bound(m_ends, at) - m_ends.begin());
    return {(*m_pieces[piece])[at - (piece == 0 ? 0 : m_ends[piece - 1])], row};
}

QVariant BatchListModel::rowData(const ListedBatch& row, int role) const {
    if (role == Qt::AccessibleDescriptionRole && isProblem(row.batch, row.number)) {
        return remarkText(row.batch, row.number);
    }
    return role == ProblemRole ? QVariant(isProblem(row.batch, row.number)) : QVariant();
}

}  // namespace brokerscope
