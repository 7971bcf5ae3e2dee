#include "ui/pages/traffic/models/traffic_order.h"

#include "core/exchange/summary/malformed_exchange.h"
#include "ui/pages/traffic/models/exchange_digest.h"
#include "ui/pages/traffic/models/traffic_model.h"

#include <limits>
#include <tuple>

namespace brokerscope {
namespace {

// The search for a mistake must not run on this thread, so malformed exchanges sort as one group.
QString infoSortText(const ReadingContext& context, const Exchange& exchange) {
    return mayHaveMistake(exchange) ? QStringLiteral("Malformed")
                                    : exchangeDigest(context.registry(), exchange, context.limits()).text;
}

}  // namespace

void TrafficOrder::reset(Criteria criteria) {
    m_criteria = criteria;
    m_keys.clear();
}

bool TrafficOrder::isBefore(const Exchange& first, const Exchange& second) const {
    const Exchange& left = m_criteria.isDescending ? second : first;
    const Exchange& right = m_criteria.isDescending ? first : second;
    if (m_criteria.isGrouped && left.connection != right.connection) {
        return left.connection < right.connection;
    }
    if (m_criteria.column != TrafficModel::TimeColumn) {
        const Key leftKey = keyOf(left);
        const Key rightKey = keyOf(right);
        if (leftKey != rightKey) {
            return leftKey < rightKey;
        }
    }
    // The store has exchanges in the order in which they ended.
    return std::tie(left.times.wallMs, left.times.sentNs, left.id) <
           std::tie(right.times.wallMs, right.times.sentNs, right.id);
}

TrafficOrder::Key TrafficOrder::keyOf(const Exchange& exchange) const {
    const TrafficRow row{exchange, m_context.registry(), m_model};
    const auto at = static_cast<std::size_t>(m_criteria.column);
    const TrafficColumn* column = at < m_model.columns().size() ? &m_model.columns()[at] : nullptr;  // null: removed
    if (column != nullptr && column->sortValue != nullptr) {
        return {column->sortValue(row), {}};
    }
    const auto [entry, isNew] = m_keys.try_emplace(exchange.id);
    if (isNew && column != nullptr) {
        const QString cell =
            m_criteria.column == TrafficModel::SummaryColumn ? infoSortText(m_context, exchange) : column->text(row);
        bool isNumber = false;
        const qint64 number = cell.section(u',', 0, 0).toLongLong(&isNumber);
        entry->second = {isNumber ? static_cast<double>(number) : std::numeric_limits<double>::lowest(),
                         cell.toCaseFolded()};
    }
    return entry->second;
}

}  // namespace brokerscope
