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

std::vector<HistoryId> HistoryModel::wantedRows() const {
    std::vector<HistoryId> rows = unhidden();
    std::erase_if(rows, [this](HistoryId id) { return m_found && !m_found->contains(id); });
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

// New ones come at the top, and evicted ones go at the end; what is chosen stays so then.
void HistoryModel::showRows() {
    std::vector<HistoryId> wanted = wantedRows();
    const auto begin = m_rows.empty() ? wanted.end() : std::ranges::find(wanted, m_rows.front());
    const auto stay = std::mismatch(begin, wanted.end(), m_rows.begin(), m_rows.end());
    if (begin == wanted.end() || stay.first != wanted.end()) {
        beginResetModel();
        m_rows = std::move(wanted);
        endResetModel();
        return;
    }
    if (stay.second != m_rows.end()) {
        beginRemoveRows({}, static_cast<int>(stay.second - m_rows.begin()), static_cast<int>(m_rows.size()) - 1);
        m_rows.erase(stay.second, m_rows.end());
        endRemoveRows();
    }
    if (begin != wanted.begin()) {
        beginInsertRows({}, 0, static_cast<int>(begin - wanted.begin()) - 1);
        m_rows.insert(m_rows.begin(), wanted.begin(), begin);
        endInsertRows();
    }
}

HistoryId HistoryModel::idAt(const QModelIndex& index) const {
    const auto row = static_cast<std::size_t>(index.row());
    return index.isValid() && row < m_rows.size() ? m_rows[row] : HistoryId::None;
}

const HistorySummary* HistoryModel::summaryAt(const QModelIndex& index) const {
    const HistoryId id = idAt(index);
    if (id == HistoryId::None) {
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

QVariant HistoryModel::data(const QModelIndex& index, int role) const {
    const HistorySummary* summary = summaryAt(index);
    if (summary == nullptr) {
        return {};
    }
    switch (role) {
        case Qt::DisplayRole:
            return historyRequestText(m_registry, *summary);
        case Qt::ToolTipRole:
        case Qt::AccessibleTextRole:
            return historyTip(m_registry, *summary);
        case HistoryIdRole:
            return QVariant::fromValue(static_cast<qulonglong>(summary->id));
        case WhenRole:
            return historyTimeText(summary->wallMs);
        case TargetRole:
            return historyTarget(*summary);
        case InfoRole:
            if (infoOf(summary->id).isEmpty()) {
                return historyTarget(*summary);
            }
            if (m_cluster != nullptr && m_cluster->brokerAt(summary->broker) == nullptr &&
                m_cluster->answeredBy != summary->broker) {
                return QString::fromStdString(summary->broker.toString()) + QStringLiteral(" · ") + infoOf(summary->id);
            }
            return infoOf(summary->id);
        case OutcomeRole:
            return historyOutcome(m_registry, *summary);
        case OutcomeKindRole:
            return static_cast<int>(historyOutcomeKind(*summary));
        default:
            return {};
    }
}

}  // namespace brokerscope
