#include "ui/models/message/record_table_model.h"

#include "core/base/hex.h"
#include "core/base/strings/utf8.h"
#include "core/text/formats/distinct_text.h"
#include "core/value/indented_json.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kHexBytes = 48;
constexpr std::uint8_t kFirstPrintable = 0x20;

QString plainText(const RecordList::Cell& cell) {
    QString text =
        QString::fromUtf8(reinterpret_cast<const char*>(cell.bytes.data()), static_cast<qsizetype>(cell.bytes.size()));
    text = QString::fromStdString(distinctText(text.toStdString()));
    text.replace(QLatin1Char('\n'), QChar(0x21b5));
    text.replace(QLatin1Char('\t'), QChar(0x21e5));
    return cell.size > cell.bytes.size() ? text + QChar(0x2026) : text;
}

QString rawText(const RecordList::Cell& cell) {
    const ByteView shown = ByteView(cell.bytes).first(std::min(cell.bytes.size(), kHexBytes));
    const QString digits = QLatin1String("0x") + QString::fromStdString(toHex(shown));
    return cell.size > shown.size() ? digits + QChar(0x2026) : digits;
}

bool hasNothing(const RecordList::Cell& cell) {
    return cell.isNull || cell.isMissing || cell.size == 0;
}

bool isRemarkRow(const RecordList::Row& row) {
    return row.kind == RecordList::Kind::Remark;
}

QString recordRowTime(const RecordList::Row& row) {
    if (isRemarkRow(row)) {
        return QString::fromStdString(row.says);  // a sentence over several columns
    }
    const QString moment = momentText(row.timestamp);
    return moment.isEmpty() ? RecordTableModel::tr("none") : moment;
}

QString recordStateText(const RecordList::Row& row) {
    if (isRemarkRow(row)) {
        return row.record == 0 ? RecordTableModel::tr("not read") : RecordTableModel::tr("diagnostic");
    }
    if (row.kind == RecordList::Kind::Control) {
        return RecordTableModel::tr("control record");
    }
    return row.state == CommittedState::Aborted ? RecordTableModel::tr("aborted") : QString();
}

QVariant recordToolTip(const RecordList::Row& row) {
    if (isRemarkRow(row)) {
        return QString::fromStdString(row.says);
    }
    if (row.kind == RecordList::Kind::Control) {
        return RecordTableModel::tr("Control record, never delivered to consumers");
    }
    if (row.state == CommittedState::Aborted) {
        return RecordTableModel::tr("Aborted transaction: not delivered to read_committed consumers");
    }
    return {};
}

}  // namespace

// A character may be cut in two at the end of what is kept.
bool isRecordText(const RecordList::Cell& cell) {
    const auto bad = firstInvalidUtf8(cell.bytes);
    const bool isWhole = !bad || (cell.size > cell.bytes.size() && *bad + 4 > cell.bytes.size());
    return isWhole && std::ranges::none_of(cell.bytes, [](std::uint8_t byte) {
               return byte < kFirstPrintable && byte != '\n' && byte != '\r' && byte != '\t';
           });
}

QString recordText(const RecordList::Cell& cell, RecordText form) {
    if (cell.isMissing) {
        return RecordTableModel::tr("not read");
    }
    if (cell.isNull) {
        return QStringLiteral("null");
    }
    if (cell.size == 0) {
        return RecordTableModel::tr("\"\" (0 bytes)");
    }
    if (form == RecordText::Hex) {
        return hexText(cell.bytes, kHexBytes);
    }
    if (!isRecordText(cell)) {
        return rawText(cell);
    }
    if (form == RecordText::Json && cell.size == cell.bytes.size() && isJson(cell.bytes)) {
        return shownText(QString::fromStdString(compactJson(asText(cell.bytes))));
    }
    return shownText(plainText(cell));
}

RecordTableModel::RecordTableModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
    addNumberColumn("offset", tr("Offset"), [](const auto& row) {
        return isRemarkRow(row) && row.offset < 0 ? QString() : QString::number(row.offset);
    });
    addTextColumn("timestamp", tr("Timestamp"), recordRowTime, [](const auto& row, int role) {
        return role == Qt::ToolTipRole && !isRemarkRow(row) ? QString::number(row.timestamp) : QVariant();
    });
    addTextColumn("key", tr("Key"), [this](const auto& row) { return contentText(row, KeyColumn); });
    addTextColumn("value", tr("Value"), [this](const auto& row) { return contentText(row, ValueColumn); });
    addNumberColumn("headers", tr("Headers"),
                    [](const auto& row) { return row.headers == 0 ? QString() : QString::number(row.headers); });
    addNumberColumn("bytes", tr("Bytes"), [](const auto& row) { return grouped(static_cast<std::int64_t>(row.size)); });
    addTextColumn("state", tr("State"), recordStateText);
}

void RecordTableModel::setList(std::shared_ptr<const RecordList> list) {
    beginResetModel();
    m_list = std::move(list);
    findShown();
    endResetModel();
}

void RecordTableModel::setProduced(bool isProduced) {
    renameColumn(OffsetColumn, "offset", isProduced ? tr("Offset in batch") : tr("Offset"));
}

void RecordTableModel::setForm(RecordText form) {
    m_form = form;
    if (rowCount() > 0) {
        Q_EMIT dataChanged(index(0, KeyColumn), index(rowCount() - 1, ValueColumn));
    }
}

void RecordTableModel::setShown(ShownRecords shown) {
    beginResetModel();
    m_which = shown;
    findShown();
    endResetModel();
}

void RecordTableModel::findShown() {
    m_shown.clear();
    m_counts = {};
    for (std::uint32_t i = 0; m_list != nullptr && i < m_list->rows.size(); ++i) {
        const RecordList::Row& row = m_list->rows[i];
        const bool isControl = row.kind == RecordList::Kind::Control;
        const bool isAborted = row.state == CommittedState::Aborted;
        const bool isShown = isControl ? m_which.controls : !isAborted || m_which.aborted;
        m_counts.controls += isControl ? 1 : 0;
        m_counts.aborted += isAborted ? 1 : 0;
        m_counts.remarks += row.kind == RecordList::Kind::Remark ? 1 : 0;
        m_counts.records += isShown && row.kind == RecordList::Kind::Record ? 1 : 0;
        if (isShown) {
            m_shown.push_back(i);
        }
    }
}

const RecordList::Row* RecordTableModel::row(const QModelIndex& index) const {
    return hasRow(index) ? &rowAt(index.row()) : nullptr;
}

QModelIndex RecordTableModel::indexOf(std::uint32_t entry, std::uint32_t record) const {
    const auto place = [this](std::uint32_t row) {
        return std::pair(m_list->rows[row].entry, m_list->rows[row].record);
    };
    const auto found = std::ranges::lower_bound(m_shown, std::pair(entry, record), {}, place);
    return found != m_shown.end() && place(*found) == std::pair(entry, record)
               ? index(static_cast<int>(found - m_shown.begin()), 0)
               : QModelIndex();
}

// What is no record of a consumer says it in words, unless its bytes are asked for.
QString RecordTableModel::contentText(const RecordList::Row& row, int column) const {
    if (row.kind == RecordList::Kind::Remark) {
        return column == KeyColumn ? QString() : QString::fromStdString(row.says);
    }
    if (row.kind == RecordList::Kind::Record || m_form == RecordText::Hex) {
        return recordContent(row, column);
    }
    if (column == KeyColumn) {
        return QString::fromStdString(row.name);
    }
    const QString never = tr("never delivered to consumers");
    return row.says.empty() ? never : QString::fromStdString(row.says) + QLatin1String(", ") + never;
}

// A record of an internal topic by what it says, unless its bytes are asked for.
QString RecordTableModel::recordContent(const RecordList::Row& row, int column) const {
    const std::string& says = column == KeyColumn ? row.about : row.deciphered;
    if (m_form != RecordText::Hex && !says.empty()) {
        return visibleText(QString::fromStdString(says));
    }
    const bool isTombstone = column == ValueColumn && row.kind == RecordList::Kind::Record && row.value.isNull &&
                             !row.value.isMissing && !row.key.isNull && !row.key.isMissing;
    return isTombstone ? tr("null (tombstone)") : recordText(column == KeyColumn ? row.key : row.value, m_form);
}

QVariant RecordTableModel::data(const QModelIndex& index, int role) const {
    const bool isContent = index.column() == KeyColumn || index.column() == ValueColumn;
    if (role == kCopyRole && isContent && hasRow(index) && m_copySource) {
        return m_copySource(index);
    }
    if (role == NothingRole && hasRow(index)) {
        const RecordList::Row& row = rowAt(index.row());
        return isContent && row.kind == RecordList::Kind::Record &&
               hasNothing(index.column() == KeyColumn ? row.key : row.value);
    }
    return ColumnModel::data(index, role);
}

QVariant RecordTableModel::rowData(const RecordList::Row& row, int role) const {
    switch (role) {
        case Qt::ToolTipRole:
            return recordToolTip(row);
        case KindRole:
            return static_cast<int>(row.kind);
        case AbortedRole:
            return row.state == CommittedState::Aborted;
        case SeverityRole:
            return static_cast<int>(row.severity);
        default:
            return {};
    }
}

}  // namespace brokerscope
