#include "ui/models/draft/record_cell_model.h"

#include "core/schema/default_value.h"
#include "ui/models/base/byte_arrays.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/roles.h"
#include "ui/models/base/value_format.h"

namespace brokerscope {

QVariant RecordCellModel::data(const QModelIndex& index, int role) const {
    if (!flags(index).testFlag(Qt::ItemIsEditable)) {
        return cellData(index, role);
    }
    if (const auto input = asInvalidInput(m_records.invalidCells().at(cellAt(index)))) {
        switch (role) {
            case InvalidInputRole:
                return QVariant::fromValue(*input);
            case Qt::DisplayRole:
                return shownText(input->text);
            case kCopyRole:
                return input->text;
            case Qt::ToolTipRole:
                return input->reason;
            case SeverityRole:
                return static_cast<int>(Severity::Error);
            default:
                break;
        }
    }
    if (const QVariant value = role == kCopyRole ? cellData(index, Qt::EditRole) : QVariant(); value.isValid()) {
        return value.typeId() == QMetaType::QByteArray ? copiedContent(viewOf(value.toByteArray())) : value.toString();
    }
    return cellData(index, role);
}

bool RecordCellModel::setData(const QModelIndex& index, const QVariant& value, int role) {
    if (role != InvalidInputRole || !flags(index).testFlag(Qt::ItemIsEditable)) {
        return setCellData(index, value, role);
    }
    m_records.setInvalidInput(cellAt(index), asInvalidInput(value));
    return true;
}

std::optional<std::int64_t> RecordCellModel::acceptInteger(const QModelIndex& index, const QVariant& value) {
    const auto number = parseInteger(value.toString().trimmed().toStdString());
    const qlonglong min = cellData(index, LeastRole).toLongLong();
    const qlonglong max = cellData(index, GreatestRole).toLongLong();
    if (number && *number >= min && *number <= max) {
        return number;
    }
    m_records.setInvalidInput(cellAt(index), InvalidInput{value.toString(), integerExpected(min, max)});
    return std::nullopt;
}

}  // namespace brokerscope
