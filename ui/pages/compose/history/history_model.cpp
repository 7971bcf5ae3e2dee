#include "ui/pages/compose/history/history_model.h"

#include "core/exchange/summary/exchange_info.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/widgets/status_kind.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>

namespace brokerscope {
namespace {

QString historyTarget(const HistorySummary& summary) {
    const QString address = QString::fromStdString(summary.broker.toString());
    return summary.brokerId >= 0 ? HistoryModel::tr("broker %1 · %2").arg(summary.brokerId).arg(address) : address;
}

QString historyOutcome(const SchemaRegistry& registry, const HistorySummary& summary) {
    if (!summary.failure.empty()) {
        return QString::fromStdString(summary.failure);
    }
    if (summary.error) {
        const ErrorCodeInfo* known = registry.errorCode(*summary.error);
        return QString::fromStdString(known ? known->name : registry.errorName(*summary.error));
    }
    return summary.noResponseByDesign ? HistoryModel::tr("no response expected") : millisText(summary.totalMs);
}

StatusKind historyOutcomeKind(const HistorySummary& summary) {
    return !summary.failure.empty() || (summary.error && !isRoutineError(summary.apiKey.value_or(-1), *summary.error))
               ? StatusKind::Error
               : StatusKind::Neutral;
}

QString historyTip(const SchemaRegistry& registry, const HistorySummary& summary) {
    const QString sizes = HistoryModel::tr("%1 sent, %2 received")
                              .arg(bytesCountText(summary.requestBytes), bytesCountText(summary.responseBytes));
    QStringList lines{historyRequestText(registry, summary), momentText(summary.wallMs), historyTarget(summary), sizes,
                      historyOutcome(registry, summary)};
    if (summary.isMasked) {
        lines.append(HistoryModel::tr("secrets are masked"));
    }
    return lines.join(QLatin1Char('\n'));
}

}  // namespace

QString historyRequestText(const SchemaRegistry& registry, const HistorySummary& summary) {
    if (!summary.apiKey) {
        return HistoryModel::tr("bytes");
    }
    const ApiInfo* api = registry.api(*summary.apiKey);
    const QString name = api ? QString::fromStdString(api->name) : HistoryModel::tr("API %1").arg(*summary.apiKey);
    return summary.apiVersion ? QStringLiteral("%1 v%2").arg(name).arg(*summary.apiVersion) : name;
}

QString historyTimeText(std::int64_t wallMs) {
    const QDateTime time = QDateTime::fromMSecsSinceEpoch(wallMs);
    const QDate today = QDate::currentDate();
    const QString day =
        time.date().year() == today.year() ? QStringLiteral("d MMM HH:mm") : QStringLiteral("d MMM yyyy");
    return time.date() == today ? time.toString(QStringLiteral("HH:mm:ss")) : QLocale().toString(time, day);
}

HistoryModel::HistoryModel(const SchemaRegistry& registry, QObject* parent)
    : QAbstractListModel(parent), m_registry(registry) {}

void HistoryModel::setList(const ExchangeHistory::List& list) {
    m_list = list;
    showRows();
}

void HistoryModel::setFound(std::optional<std::set<HistoryId>> found) {
    m_found = std::move(found);
    showRows();
}

void HistoryModel::setHidden(const std::vector<HistoryId>& ids, bool isHidden) {
    for (const HistoryId id : ids) {
        if (isHidden) {
            m_hidden.insert(id);
        } else {
            m_hidden.erase(id);
        }
    }
    showRows();
}

// A series stands where its first request does, so that it keeps its place while it grows.
std::vector<HistoryModel::Row> HistoryModel::wantedRows() {
    std::vector<HistoryId> listed = unhidden();
    std::erase_if(listed, [this](HistoryId id) { return m_found && !m_found->contains(id); });
    m_listedCount = listed.size();
    m_series.clear();
    for (const HistoryId id : listed) {
        if (const std::uint64_t series = summaryOf(id)->series; series != 0) {
            m_series[series].push_back(id);
        }
    }
    std::erase_if(m_series, [](const auto& series) { return series.second.size() == 1; });
    std::vector<Row> rows;
    for (const HistoryId id : listed) {
        const auto series = m_series.find(summaryOf(id)->series);
        if (series == m_series.end()) {
            rows.push_back({id});
        } else if (id == series->second.back()) {
            rows.push_back({HistoryId::None, series->first});
            if (m_expanded.contains(series->first)) {
                for (const HistoryId one : series->second) {
                    rows.push_back({one, series->first});
                }
            }
        }
    }
    return rows;
}

std::vector<HistoryId> HistoryModel::unhidden() const {
    std::vector<HistoryId> rows;
    if (m_list) {
        for (auto summary = m_list->rbegin(); summary != m_list->rend(); ++summary) {
            if (!m_hidden.contains(summary->id)) {
                rows.push_back(summary->id);
            }
        }
    }
    return rows;
}

// New rows come at the top, evicted ones go at the end, and a series changes in its place. The others stay selected.
void HistoryModel::showRows() {
    const std::vector<Row> wanted = wantedRows();
    if (const auto last = wanted.empty() ? m_rows.end() : std::ranges::find(m_rows, wanted.back());
        last != m_rows.end()) {
        replaceRows(last + 1 - m_rows.begin(), m_rows.end() - (last + 1), {});
    }
    const auto before = std::ranges::mismatch(m_rows, wanted).in1 - m_rows.begin();
    const auto after =
        std::mismatch(m_rows.rbegin(), m_rows.rend() - before, wanted.rbegin(), wanted.rend() - before).first -
        m_rows.rbegin();
    replaceRows(before, std::ssize(m_rows) - before - after, {wanted.begin() + before, wanted.end() - after});
    if (!m_series.empty()) {
        Q_EMIT dataChanged(index(0), index(rowCount() - 1));
    }
}

void HistoryModel::replaceRows(std::ptrdiff_t first, std::ptrdiff_t count, std::span<const Row> rows) {
    if (count > 0) {
        beginRemoveRows({}, static_cast<int>(first), static_cast<int>(first + count - 1));
        m_rows.erase(m_rows.begin() + first, m_rows.begin() + first + count);
        endRemoveRows();
    }
    if (!rows.empty()) {
        beginInsertRows({}, static_cast<int>(first), static_cast<int>(first + std::ssize(rows) - 1));
        m_rows.insert(m_rows.begin() + first, rows.begin(), rows.end());
        endInsertRows();
    }
}

HistoryModel::Row HistoryModel::rowAt(const QModelIndex& index) const {
    const auto row = static_cast<std::size_t>(index.row());
    return index.isValid() && row < m_rows.size() ? m_rows[row] : Row();
}

HistoryId HistoryModel::idAt(const QModelIndex& index) const {
    return rowAt(index).id;
}

std::vector<HistoryId> HistoryModel::idsAt(const QModelIndex& index) const {
    const Row row = rowAt(index);
    if (row.id != HistoryId::None) {
        return {row.id};
    }
    const auto series = m_series.find(row.series);
    return series != m_series.end() ? series->second : std::vector<HistoryId>();
}

bool HistoryModel::isSeries(const QModelIndex& index) const {
    return rowAt(index).id == HistoryId::None && rowAt(index).series != 0;
}

bool HistoryModel::isExpanded(const QModelIndex& index) const {
    return isSeries(index) && m_expanded.contains(rowAt(index).series);
}

void HistoryModel::setExpanded(const QModelIndex& index, bool isExpanded) {
    if (!isSeries(index)) {
        return;
    }
    if (isExpanded) {
        m_expanded.insert(rowAt(index).series);
    } else {
        m_expanded.erase(rowAt(index).series);
    }
    showRows();
}

const HistorySummary* HistoryModel::summaryOf(HistoryId id) const {
    if (m_list == nullptr) {
        return nullptr;
    }
    const auto found = std::ranges::lower_bound(*m_list, id, {}, &HistorySummary::id);
    return found != m_list->end() && found->id == id ? &*found : nullptr;
}

int HistoryModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
}

QString HistoryModel::infoOf(HistoryId id) const {
    if (!m_readInfo) {
        return {};
    }
    if (m_infos.try_emplace(id).second) {
        auto* self = const_cast<HistoryModel*>(this);
        whenDone(onPool([read = m_readInfo, id] { return read(id); }), self, [self, id](const QString& info) {
            self->m_infos[id] = info;
            if (self->rowCount() > 0) {
                Q_EMIT self->dataChanged(self->index(0), self->index(self->rowCount() - 1), {InfoRole});
            }
        });
    }
    return m_infos[id];
}

QString HistoryModel::infoText(const HistorySummary& summary) const {
    const QString info = infoOf(summary.id);
    if (info.isEmpty()) {
        return historyTarget(summary);
    }
    const bool isOfOtherCluster = m_cluster != nullptr && m_cluster->brokerAt(summary.broker) == nullptr &&
                                  m_cluster->answeredBy != summary.broker;
    return isOfOtherCluster ? QString::fromStdString(summary.broker.toString()) + QStringLiteral(" · ") + info : info;
}

QVariant HistoryModel::data(const QModelIndex& index, int role) const {
    const Row row = rowAt(index);
    if (role == InSeriesRole) {
        return row.id != HistoryId::None && row.series != 0;
    }
    const HistorySummary* summary = summaryOf(row.id);
    return summary != nullptr ? exchangeData(*summary, role) : seriesData(row.series, role);
}

QVariant HistoryModel::exchangeData(const HistorySummary& summary, int role) const {
    switch (role) {
        case Qt::DisplayRole:
            return historyRequestText(m_registry, summary);
        case Qt::ToolTipRole:
        case Qt::AccessibleTextRole:
            return historyTip(m_registry, summary);
        case HistoryIdRole:
            return QVariant::fromValue(static_cast<qulonglong>(summary.id));
        case WhenRole:
            return historyTimeText(summary.wallMs);
        case TargetRole:
            return historyTarget(summary);
        case InfoRole:
            return infoText(summary);
        case OutcomeRole:
            return historyOutcome(m_registry, summary);
        case OutcomeKindRole:
            return static_cast<int>(historyOutcomeKind(summary));
        default:
            return {};
    }
}

QVariant HistoryModel::seriesData(std::uint64_t series, int role) const {
    const auto found = m_series.find(series);
    if (found == m_series.end()) {
        return {};
    }
    const std::vector<HistoryId>& ids = found->second;
    const HistorySummary& newest = *summaryOf(ids.front());
    const HistorySummary& oldest = *summaryOf(ids.back());
    const auto failed = std::ranges::count_if(
        ids, [this](HistoryId id) { return historyOutcomeKind(*summaryOf(id)) == StatusKind::Error; });
    const QString name = tr("%1–%2").arg(historyRequestText(m_registry, oldest)).arg(newest.apiVersion.value_or(-1));
    const QString outcome =
        failed > 0 ? tr("%1 of %2 failed").arg(failed).arg(ids.size()) : tr("%1 versions").arg(ids.size());
    const bool isExpanded = m_expanded.contains(series);
    switch (role) {
        case Qt::DisplayRole:
            return (isExpanded ? QStringLiteral("▾ ") : QStringLiteral("▸ ")) + name;
        case Qt::ToolTipRole:
        case Qt::AccessibleTextRole:
            return QStringList{name, momentText(oldest.wallMs), historyTarget(newest), outcome,
                               isExpanded ? tr("expanded") : tr("collapsed")}
                .join(u'\n');
        case OutcomeRole:
            return outcome;
        case OutcomeKindRole:
            return static_cast<int>(failed > 0 ? StatusKind::Error : StatusKind::Neutral);
        case HistoryIdRole:
            return {};
        default:
            return exchangeData(newest, role);
    }
}

}  // namespace brokerscope
