#include "ui/pages/traffic/models/traffic_rows.h"

#include "ui/parts/exchanges/exchange_texts.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxSingleInserts = 32;  // more are merged, which makes views lay out every row

bool isDivider(const TrafficRows::Row& row) {
    return row->id == ExchangeId::None;
}

}  // namespace

TrafficRows::TrafficRows(const TrafficModel& model, ReadingContext context, std::shared_ptr<const ExchangeStore> live,
                         QObject* parent)
    : ColumnModel(parent, ToolTips::CellText, trafficColumns())
    , m_context(std::move(context))
    , m_order(model, m_context)
    , m_live(std::move(live)) {}

TrafficRows::Row TrafficRows::exchange(const QModelIndex& index) const {
    return hasRow(index) && !isDivider(listedAt(index.row())) ? listedAt(index.row()) : nullptr;
}

std::vector<TrafficRows::Row> TrafficRows::shown() const {
    std::vector<Row> rows(m_rows.begin(), m_rows.end());
    std::ranges::sort(rows, {}, &Exchange::id);
    rows.erase(rows.begin(), rows.begin() + std::ssize(m_dividers));
    return rows;
}

QModelIndex TrafficRows::nextProblem(const QModelIndex& from, bool backwards) const {
    const int count = rowCount();
    int row = from.isValid() || !backwards ? from.row() : 0;
    for (int looked = 0; looked < count; ++looked) {
        row = (row + (backwards ? count - 1 : 1)) % count;
        if (!isDivider(listedAt(row)) && hasProblem(*listedAt(row))) {
            return index(row, 0);
        }
    }
    return {};
}

QVariant TrafficRows::data(const QModelIndex& index, int role) const {
    const TrafficRun* run = runAt(index);
    if (run == nullptr) {
        return ColumnModel::data(index, role);
    }
    if (role == Qt::AccessibleTextRole) {
        return run->isFolded ? tr("%1, folded").arg(run->title()) : run->title();
    }
    return role == Qt::DisplayRole && index.column() == SummaryColumn ? run->title() : QVariant();
}

// Where it stands, or would.
std::size_t TrafficRows::placeOf(const Row& row) const {
    return static_cast<std::size_t>(std::ranges::lower_bound(m_rows, row, m_order.less()) - m_rows.begin());
}

int TrafficRows::positionOf(const Row& row) const {
    const std::size_t at = placeOf(row);
    return at < m_rows.size() && m_rows[at]->id == row->id ? static_cast<int>(at) : -1;
}

bool TrafficRows::isInRange(const Exchange& exchange) const {
    return !m_range || (exchange.times.wallMs >= m_range->first && exchange.times.wallMs < m_range->second) ||
           isPinned(exchange);
}

std::vector<const Exchange*> TrafficRows::addressesAtAnyTime() const {
    std::vector<const Exchange*> addresses;
    const auto addressOf = [](const Row& row) { return row.get(); };
    addresses.reserve(m_rows.size() + m_outOfRange.size());
    std::ranges::transform(m_rows, std::back_inserter(addresses), addressOf);
    std::ranges::transform(m_outOfRange, std::back_inserter(addresses), addressOf);
    return addresses;
}

// Leaves those that are to be listed.
void TrafficRows::setAside(std::vector<Row>& rows) {
    const auto outside = std::partition(rows.begin(), rows.end(), [this](const Row& row) { return isInRange(*row); });
    std::move(outside, rows.end(), std::back_inserter(m_outOfRange));
    rows.erase(outside, rows.end());
    if (!hasRuns()) {
        return;
    }
    std::erase_if(rows, [this](const Row& row) {
        TrafficRun& run = m_runs.runOf(*row);
        const bool staysFolded = run.isFolded && !isPinned(*row);
        if (!staysFolded || run.foldedRows.emplace(row->id, row).second) {
            run.count(*row);
        }
        return staysFolded;
    });
}

void TrafficRows::setRows(const ExchangeStore& store, std::vector<Row> rows) {
    m_isLive = &store == m_live.get();
    m_outOfRange.clear();
    m_dividers.clear();
    for (auto& [startMs, run] : m_runs.all()) {
        run.counts = {};
        run.foldedRows.clear();
    }
    setAside(rows);
    for (const auto& [startMs, run] : m_runs.all()) {
        if (hasDivider(run)) {
            rows.push_back(*m_dividers.insert(run.divider).first);
        }
    }
    std::ranges::sort(rows, m_order.less());
    m_rows.assign(rows.begin(), rows.end());
}

void TrafficRows::addRows(std::vector<Row> rows) {
    if (rows.empty()) {
        return;
    }
    setAside(rows);
    updateDividers();
    std::ranges::sort(rows, m_order.less());
    insertSorted(rows);
}

void TrafficRows::insertSorted(const std::vector<Row>& rows) {
    if (rows.empty()) {
        return;
    }
    if (const std::size_t at = placeOf(rows.front()); at == placeOf(rows.back())) {
        insertAt(at, rows);
    } else if (rows.size() <= kMaxSingleInserts) {
        for (const Row& row : rows) {
            insertAt(placeOf(row), {row});
        }
    } else {
        std::vector<std::size_t> places(rows.size());
        findPlaces(rows, places, at, m_rows.size());
        auto listedEnd = std::ssize(m_rows);
        insertAt(m_rows.size(), rows);
        reorder([&] {
            auto merged = m_rows.end();
            for (std::size_t row = rows.size(); row-- > 0;) {
                const auto place = static_cast<std::ptrdiff_t>(places[row]);
                merged = std::move_backward(m_rows.begin() + place, m_rows.begin() + listedEnd, merged);
                *--merged = rows[row];
                listedEnd = place;
            }
        });
    }
}

// Each place narrows the search for the others. A plain merge would compare every listed row.
void TrafficRows::findPlaces(std::span<const Row> sorted, std::span<std::size_t> places, std::size_t first,
                             std::size_t end) const {
    if (sorted.empty()) {
        return;
    }
    const std::size_t middle = sorted.size() / 2;
    const auto found =
        std::upper_bound(m_rows.begin() + static_cast<std::ptrdiff_t>(first),
                         m_rows.begin() + static_cast<std::ptrdiff_t>(end), sorted[middle], m_order.less());
    places[middle] = static_cast<std::size_t>(found - m_rows.begin());
    findPlaces(sorted.first(middle), places.first(middle), first, places[middle]);
    findPlaces(sorted.subspan(middle + 1), places.subspan(middle + 1), places[middle], end);
}

void TrafficRows::insertAt(std::size_t at, const std::vector<Row>& rows) {
    const auto first = static_cast<int>(at);
    beginInsertRows({}, first, first + static_cast<int>(rows.size()) - 1);
    m_rows.insert(m_rows.begin() + first, rows.begin(), rows.end());
    if (isDivider(rows.front())) {
        m_dividers.insert(rows.front());
    }
    endInsertRows();
}

// What is selected goes along with its row.
void TrafficRows::reorder(const std::function<void()>& change) {
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    const QModelIndexList before = persistentIndexList();
    std::vector<const Exchange*> held;
    std::map<const Exchange*, int> positions;
    for (const QModelIndex& one : before) {
        positions[held.emplace_back(listedAt(one.row()).get())] = 0;
    }
    change();
    std::size_t missing = positions.size();
    for (int row = 0; missing > 0; ++row) {
        if (const auto found = positions.find(listedAt(row).get()); found != positions.end()) {
            found->second = row;
            --missing;
        }
    }
    QModelIndexList after;
    for (const Exchange* row : held) {
        after.append(index(positions[row], before[after.size()].column()));
    }
    changePersistentIndexList(before, after);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

// Looks at the rows before `end`.
std::vector<TrafficRows::Row> TrafficRows::removeIf(const std::function<bool(const Row&)>& goes, std::size_t end) {
    const auto last = m_rows.begin() + static_cast<std::ptrdiff_t>(end);
    const auto first = std::find_if(m_rows.begin(), last, goes);
    if (!std::is_partitioned(first, last, goes)) {
        reorder([&] { std::stable_partition(first, last, goes); });
    }
    std::vector<Row> removed(first, std::partition_point(first, last, goes));
    if (!removed.empty()) {
        const auto at = static_cast<int>(first - m_rows.begin());
        beginRemoveRows({}, at, at + static_cast<int>(removed.size()) - 1);
        m_rows.erase(first, first + std::ssize(removed));
        m_dividers.erase(removed.front());
        endRemoveRows();
    }
    return removed;
}

std::vector<TrafficRows::Row> TrafficRows::dropRows(const std::function<bool(const Row&)>& isGone,
                                                    ExchangeId lastInDoubt) {
    // An evicted row behind a long poll that is still stored goes when that one does.
    const auto isStored = [lastInDoubt](const Row& row) { return row->id > lastInDoubt; };
    const auto end = isByTime() ? std::ranges::find_if(m_rows, isStored) : m_rows.end();
    return removeIf([&](const Row& row) { return !isDivider(row) && isGone(row); },
                    static_cast<std::size_t>(end - m_rows.begin()));
}

void TrafficRows::dropUnlisted(const std::function<bool(const Row&)>& isGone, ExchangeId lastEvicted) {
    std::erase_if(m_outOfRange, isGone);
    for (auto& [startMs, run] : m_runs.all()) {
        std::erase_if(run.foldedRows, [&](const auto& entry) { return isGone(entry.second); });
        if (run.counts.lastId <= lastEvicted) {
            run.counts = {};
        }
    }
    updateDividers();
}

bool TrafficRows::hasDivider(const TrafficRun& run) const {
    return hasRuns() && isByTime() && (run.counts.exchanges > 0 || m_runs.awaitsClient(run));
}

void TrafficRows::updateDividers() {
    if (!hasRuns()) {
        return;
    }
    for (const auto& [startMs, run] : m_runs.all()) {
        const Row& divider = run.divider;
        const bool isListed = m_dividers.contains(divider);
        if (hasDivider(run) && !isListed) {
            insertAt(placeOf(divider), {divider});
        } else if (!hasDivider(run) && isListed) {
            removeIf([&divider](const Row& row) { return row == divider; }, placeOf(divider) + 1);
        }
    }
    // Their counts may be others now.
    if (!m_dividers.empty()) {
        Q_EMIT dataChanged(index(0, 0), index(rowCount() - 1, SummaryColumn), {Qt::AccessibleTextRole});
    }
}

const TrafficRun* TrafficRows::runAt(const QModelIndex& index) const {
    return hasRow(index) && isDivider(listedAt(index.row())) ? &m_runs.runOf(*listedAt(index.row())) : nullptr;
}

std::vector<TrafficRows::Row> TrafficRows::exchangesOf(const TrafficRun& run) const {
    std::vector<Row> rows;
    std::ranges::copy_if(m_rows, std::back_inserter(rows),
                         [&](const Row& row) { return !isDivider(row) && &m_runs.runOf(*row) == &run; });
    for (const auto& [id, row] : run.foldedRows) {
        rows.push_back(row);
    }
    return rows;
}

void TrafficRows::startRun(std::int64_t startMs) {
    splitRun(m_runs.start(startMs, *m_live));
}

// The first exchanges of the new run may have come before its start was known.
void TrafficRows::splitRun(TrafficRun* before) {
    if (!m_isLive) {
        m_runs.dropOldest();
        return;
    }
    if (before != nullptr) {
        const std::vector<Row> rows = exchangesOf(*before);
        before->counts = {};
        std::vector<Row> moved;
        for (const Row& row : rows) {
            if (&m_runs.runOf(*row) == before) {
                before->count(*row);
            } else {
                before->foldedRows.erase(row->id);
                moved.push_back(row);
            }
        }
        for (const Row& row : exchangesOf(m_runs.last())) {
            m_runs.last().count(*row);
        }
        addRows(std::move(moved));
    }
    updateDividers();
    if (m_runs.dropOldest()) {
        reload();
    }
}

void TrafficRows::endRun(std::int64_t nowMs) {
    if (!m_runs.isEmpty()) {
        splitRun(m_runs.clear(nowMs, *m_live));
    }
}

void TrafficRows::clear(std::int64_t nowMs) {
    splitRun(m_runs.clear(nowMs, *m_live));
    for (auto& [startMs, run] : m_runs.all()) {
        fold(run, &run != &m_runs.last());
    }
    Q_EMIT foldingChanged();
}

void TrafficRows::fold(TrafficRun& run, bool isFolded) {
    if (std::exchange(run.isFolded, isFolded) == isFolded || !m_isLive) {
        return;
    }
    if (isFolded) {
        const auto goes = [&](const Row& row) {
            return !isDivider(row) && &m_runs.runOf(*row) == &run && !isPinned(*row);
        };
        for (Row& row : removeIf(goes, m_rows.size())) {
            const ExchangeId id = row->id;
            run.foldedRows.emplace(id, std::move(row));
        }
    } else {
        std::vector<Row> rows;
        for (const auto& [id, row] : std::exchange(run.foldedRows, {})) {
            rows.push_back(row);
        }
        std::ranges::sort(rows, m_order.less());
        insertSorted(rows);
    }
    updateDividers();
}

void TrafficRows::setFolded(const QModelIndex& divider, bool isFolded) {
    if (runAt(divider) != nullptr) {
        fold(m_runs.runOf(*listedAt(divider.row())), isFolded);
        Q_EMIT foldingChanged();
    }
}

bool TrafficRows::isFolded(const Exchange& exchange) const {
    return hasRuns() && m_runs.runOf(exchange).isFolded;
}

void TrafficRows::unfold(const Exchange& exchange) {
    if (isFolded(exchange)) {
        fold(m_runs.runOf(exchange), false);
        Q_EMIT foldingChanged();
    }
}

std::size_t TrafficRows::foldedCount() const {
    std::size_t count = 0;
    for (const auto& [startMs, run] : m_runs.all()) {
        count += run.foldedRows.size();
    }
    return count;
}

}  // namespace brokerscope
