#include "ui/pages/topics/state/key_record_model.h"

#include "core/groups/timeline/member_names.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/topics/models/copied_record.h"

#include <QDateTime>
#include <algorithm>

namespace brokerscope {
namespace {

QString effectWord(RecordEffect effect) {
    switch (effect) {
        case RecordEffect::Sets:
            return KeyRecordModel::tr("set");
        case RecordEffect::Changes:
            return KeyRecordModel::tr("changed");
        case RecordEffect::Removes:
        case RecordEffect::RemovesAll:
            return KeyRecordModel::tr("deleted");
        case RecordEffect::None:
            break;
    }
    return {};
}

QString keyRecordOperation(const KeyRecord& record) {
    if (record.change.isMarker) {
        return KeyRecordModel::tr("transaction marker");
    }
    const QString word = record.change.effect == RecordEffect::None ? KeyRecordModel::tr("reassigned")
                                                                    : effectWord(record.change.effect);
    if (!record.transaction) {
        return word;
    }
    const TransactionIndex::Transaction& transaction = *record.transaction;
    const QString fate = transaction.marker < 0 ? KeyRecordModel::tr("pending")
                         : transaction.isCommitted
                             ? KeyRecordModel::tr("committed at %1").arg(grouped(transaction.marker))
                             : KeyRecordModel::tr("aborted at %1").arg(grouped(transaction.marker));
    return record.change.effect == RecordEffect::Removes ? word + QStringLiteral(", ") + fate : fate;
}

// "c-3 (app-4) at host9"
QString holderText(const PartitionHolder& holder) {
    QString text = QString::fromStdString(shortMemberId(holder.memberId, holder.clientId));
    if (holder.instanceId) {
        text += QStringLiteral(" (%1)").arg(QString::fromStdString(*holder.instanceId));
    }
    return holder.clientHost.empty()
               ? text
               : KeyRecordModel::tr("%1 on %2").arg(text, QString::fromStdString(holder.clientHost));
}

QString holdersText(const KeyRecord& record) {
    QStringList holders;
    for (const PartitionHolder& holder : record.change.holders) {
        holders.append(holderText(holder));
    }
    return holders.join(QStringLiteral(", "));
}

QVariant holdersToolTip(const KeyRecord& record, int role) {
    if (role != Qt::ToolTipRole) {
        return {};
    }
    QStringList members;
    for (const PartitionHolder& holder : record.change.holders) {
        members.append(
            KeyRecordModel::tr("%1, member %2").arg(holderText(holder), QString::fromStdString(holder.memberId)));
    }
    return members.join(QLatin1Char('\n'));
}

QString keyRecordInfo(const KeyRecord& record) {
    const TopicRow* row = record.record.row;
    return row != nullptr ? QString::fromUtf8(record.record.piece->text(row->info.size > 0 ? row->info : row->says))
                          : QString();
}

}  // namespace

KeyRecordModel::KeyRecordModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
    addTextColumn(
        "timestamp", tr("Timestamp"),
        [this](const auto& row) {
            const QString moment = momentText(row.change.timestampMs);
            return isOfOneDay() ? moment.section(u' ', 1, 1) : moment;
        },
        [](const auto& row, int role) {
            return role == Qt::ToolTipRole ? momentText(row.change.timestampMs) : QVariant();
        });
    addTextColumn("record", tr("Record"),
                  [](const auto& row) { return QString::fromStdString(placeText(row.change.record)); });
    addTextColumn("operation", tr("Operation"), keyRecordOperation);
    addTextColumn("what-happened", tr("What happened"), keyRecordInfo, [this](const auto& row, int role) {
        return role == kCopyRole && row.record.row != nullptr
                   ? copiedRecordPart(*row.record.piece, *row.record.row, CopiedPart::Value, m_context)
                   : QVariant();
    });
    addTextColumn("assigned-to", tr("Assigned to"), holdersText, holdersToolTip);
}

void KeyRecordModel::setRecords(KeyRecords records, std::int64_t chosen, TopicRowContext context) {
    beginResetModel();
    m_records = std::move(records);
    m_chosen = chosen;
    m_context = std::move(context);
    endResetModel();
}

QModelIndex KeyRecordModel::indexOf(std::int64_t offset) const {
    const auto found = std::ranges::find_if(
        m_records.records, [offset](const KeyRecord& record) { return record.change.record.offset == offset; });
    return found == m_records.records.end() ? QModelIndex()
                                            : index(static_cast<int>(found - m_records.records.begin()), 0);
}

bool KeyRecordModel::isOfOneDay() const {
    const auto dayOf = [](const KeyRecord& record) {
        return QDateTime::fromMSecsSinceEpoch(record.change.timestampMs).date();
    };
    const auto& records = m_records.records;
    return !records.empty() && records.front().change.timestampMs > 0 &&
           dayOf(records.front()) == dayOf(records.back());
}

QVariant KeyRecordModel::rowData(const KeyRecord& row, int role) const {
    switch (role) {
        case OffsetRole:
            return static_cast<qlonglong>(row.change.record.offset);
        case ChosenRole:
            return row.change.record.offset == m_chosen;
        default:
            return {};
    }
}

}  // namespace brokerscope
