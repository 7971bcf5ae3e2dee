#include "ui/pages/files/entry_table_model.h"

#include "ui/models/base/value_format.h"

#include <algorithm>

namespace brokerscope {
namespace {

// The definition's spelling of a name in Kafka's JSON spelling; keys of properties stay as they are.
QString titleOf(const std::string& name) {
    QString title = QString::fromStdString(name);
    if (!title.isEmpty()) {
        title[0] = title[0].toUpper();
    }
    return title;
}

QString entryValueText(const EntryRow& row, std::size_t at, bool isTime) {
    if (at >= row.values.size()) {
        return {};
    }
    const QString value = QString::fromStdString(row.values[at]);
    return isTime ? timeText(value.toLongLong()).replace(QChar(kMeaningSeparator), QLatin1Char(' ')) : value;
}

QString entryDiagnosticsText(const EntryRow& row) {
    QStringList texts;
    for (const Diagnostic& remark : row.remarks) {
        texts.append(QString::fromStdString(remark.text()));
    }
    return texts.join(QLatin1Char(' '));
}

}  // namespace

EntryTableModel::EntryTableModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {}

void EntryTableModel::clear() {
    beginResetModel();
    clearColumns();
    m_pieces.clear();
    m_ends.clear();
    endResetModel();
}

void EntryTableModel::append(const EntryPiece& piece) {
    if (columns().empty() && !piece.columns.empty()) {
        beginResetModel();
        for (const std::string& name : piece.columns) {
            addTextColumn(nullptr, titleOf(name),
                          [at = columns().size(), isTime = name == "timestamp"](const auto& row) {
                              return entryValueText(row, at, isTime);
                          });
        }
        addTextColumn("diagnostic", tr("Diagnostic"), entryDiagnosticsText);
        endResetModel();
    }
    if (piece.rows == nullptr || piece.rows->empty()) {
        return;
    }
    const int first = rowCount();
    beginInsertRows({}, first, first + static_cast<int>(piece.rows->size()) - 1);
    m_pieces.push_back(piece.rows);
    m_ends.push_back(static_cast<std::size_t>(first) + piece.rows->size());
    endInsertRows();
}

const EntryRow& EntryTableModel::rowAt(int row) const {
    const auto at = static_cast<std::size_t>(row);
    const auto piece = static_cast<std::size_t>(std::ranges::upper_bound(m_ends, at) - m_ends.begin());
    return (*m_pieces[piece])[at - (piece == 0 ? 0 : m_ends[piece - 1])];
}

QVariant EntryTableModel::rowData(const EntryRow& row, int role) const {
    const auto isProblem = [](const Diagnostic& remark) { return remark.severity != Severity::Note; };
    return role == ProblemRole ? QVariant(std::ranges::any_of(row.remarks, isProblem)) : QVariant();
}

}  // namespace brokerscope
