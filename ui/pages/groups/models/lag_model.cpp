#include "ui/pages/groups/models/lag_model.h"

#include "ui/models/base/value_format.h"
#include "ui/parts/group_health.h"
#include "ui/parts/group_words.h"

#include <algorithm>
#include <tuple>

namespace brokerscope {
namespace {

auto lagRowKey(const LagRow& row) {
    return std::tie(row.offsets->topic, row.offsets->partition);
}

QString offsetText(std::int64_t offset) {
    return offset < 0 ? QStringLiteral("–") : grouped(offset);
}

QString distanceText(std::int64_t done, std::int64_t end) {
    return done < 0 || end < 0 ? QStringLiteral("–") : grouped(end - done);
}

QString paceText(std::int64_t perHour) {
    return perHour < 0 ? QStringLiteral("–") : QString::fromStdString(hourlyRateText(perHour));
}

std::vector<TableColumn<LagRow>> lagColumns() {
    using Column = TableColumn<LagRow>;
    return {
        Column{"partition", LagModel::tr("Partition"),
               [](LagRow row) { return QString::fromStdString(partitionOfLag(*row.offsets)); }},
        Column{"verdict", LagModel::tr("Verdict"), [](LagRow row) { return lagStateText(row.verdict->state); }},
        Column{"lag", LagModel::tr("Lag"),
               [](LagRow row) { return row.offsets->lag ? grouped(*row.offsets->lag) : offsetText(-1); }, true},
        Column{"age", LagModel::tr("Age"),
               [](LagRow row) { return row.verdict->ageMs < 0 ? offsetText(-1) : spanText(row.verdict->ageMs); }, true,
               LagModel::tr("Age of the oldest unread record")},
        Column{"committed", LagModel::tr("Committed"), [](LagRow row) { return offsetText(row.offsets->done); }, true},
        Column{"log-end", LagModel::tr("Log end"), [](LagRow row) { return offsetText(row.offsets->logEnd); }, true},
        Column{"written", LagModel::tr("Written"), [](LagRow row) { return paceText(row.verdict->writtenPerHour); },
               true},
        Column{"read", LagModel::tr("Read"), [](LagRow row) { return paceText(row.verdict->readPerHour); }, true},
        Column{"lso", LagModel::tr("LSO"), [](LagRow row) { return offsetText(row.offsets->lastStable); }, true,
               LagModel::tr("Last stable offset")},
        Column{"lag-read-committed", LagModel::tr("Lag (read_committed)"),
               [](LagRow row) { return distanceText(row.offsets->done, row.offsets->lastStable); }, true,
               LagModel::tr("Lag of a read_committed consumer, measured to the last stable offset")}};
}

}  // namespace

LagRow lagRow(const GroupLag& lag, std::size_t at) {
    static const PartitionVerdict kUnknown;
    const bool isJudged = lag.status != nullptr && at < lag.status->partitions.size();
    return {&(*lag.partitions)[at], isJudged ? &lag.status->partitions[at] : &kUnknown};
}

LagModel::LagModel(QObject* parent) : ColumnModel(lagColumns(), parent) {}

void LagModel::clear() {
    beginResetModel();
    m_now = {};
    m_rows.clear();
    endResetModel();
}

void LagModel::take(const GroupLag& lag) {
    if (lag.partitions == nullptr) {
        m_now.problem = lag.problem;
        return;
    }
    std::vector<LagRow> rows;
    for (std::size_t at = 0; at < lag.partitions->size(); ++at) {
        rows.push_back(lagRow(lag, at));
    }
    std::ranges::stable_partition(rows, [](LagRow row) { return isLagProblem(row.verdict->state); });
    const bool stays = !rows.empty() && std::ranges::equal(rows, m_rows, {}, lagRowKey, lagRowKey);
    if (!stays) {
        beginResetModel();
    }
    m_now = lag;
    m_rows = std::move(rows);
    if (!stays) {
        endResetModel();
    } else {
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, columnCount() - 1));
    }
}

QVariant LagModel::rowData(const LagRow& row, int role) const {
    const std::string& tip = row.offsets->problem.empty() ? row.verdict->reason : row.offsets->problem;
    return role == Qt::ToolTipRole && !tip.empty() ? QString::fromStdString(tip) : QVariant();
}

}  // namespace brokerscope
