#pragma once

#include "ui/pages/traffic/models/traffic_columns.h"
#include "ui/pages/traffic/models/traffic_order.h"
#include "ui/pages/traffic/models/traffic_runs.h"

#include <deque>
#include <functional>
#include <set>
#include <span>
#include <vector>

namespace brokerscope {

// The rows of Traffic in their order. TrafficModel decides which exchanges match; this class lists those that are in
// the time range and not in a folded run. While the order is that of time, a divider precedes each run. GUI thread.
class TrafficRows : public ColumnModel<TrafficRow, TrafficColumn>, public TrafficColumnIds {
    Q_OBJECT

public:
    using Row = std::shared_ptr<const Exchange>;
    using TimeRange = std::optional<std::pair<qint64, qint64>>;  // of requests, in ms since 1970, without its end

    Row exchange(const QModelIndex& index) const;  // null: a divider, or no such row
    std::vector<Row> shown() const;                // all listed exchanges, in store order
    std::size_t shownCount() const { return m_rows.size() - m_dividers.size(); }
    // The next row with a problem, around the end; invalid: none has one.
    QModelIndex nextProblem(const QModelIndex& from, bool backwards) const;
    TimeRange timeRange() const { return m_range; }
    bool isByTime() const { return m_order.criteria() == TrafficOrder::Criteria(); }
    bool isGrouped() const { return m_order.criteria().isGrouped; }

    // Only the live store has runs. Times are ms since 1970.
    void startRun(std::int64_t startMs);
    void endRun(std::int64_t nowMs);                            // what follows is of another cluster
    void clear(std::int64_t nowMs);                             // folds all runs, and begins a new one
    const TrafficRun* runAt(const QModelIndex& index) const;    // null: it is no divider
    std::vector<Row> exchangesOf(const TrafficRun& run) const;  // that match, folded or not; in no order
    void setFolded(const QModelIndex& divider, bool isFolded);
    bool isFolded(const Exchange& exchange) const;
    void unfold(const Exchange& exchange);  // its run
    std::size_t foldedCount() const;

    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;

Q_SIGNALS:
    void foldingChanged();

protected:
    TrafficRows(const TrafficModel& model, ReadingContext context, std::shared_ptr<const ExchangeStore> live,
                QObject* parent);

    virtual bool isPinned(const Exchange& exchange) const = 0;  // it is listed in any case
    virtual void reload() = 0;

    const ReadingContext& context() const { return m_context; }
    TrafficOrder& order() { return m_order; }
    std::size_t rowTotal() const override { return m_rows.size(); }
    const Row& listedAt(int row) const { return m_rows[static_cast<std::size_t>(row)]; }
    int positionOf(const Row& row) const;  // -1: it is not listed
    bool isInRange(const Exchange& exchange) const;
    std::vector<const Exchange*> addressesAtAnyTime() const;  // of the rows, and of those outside the time range

    // These two notify no view: they are for a reset of the model.
    void setRange(TimeRange range) { m_range = range; }
    void setRows(const ExchangeStore& store, std::vector<Row> rows);
    void addRows(std::vector<Row> rows);  // one that is in a folded run may be given again
    // Returns the rows that were listed. In the order of time, the search ends at the first one above `lastInDoubt`.
    std::vector<Row> dropRows(const std::function<bool(const Row&)>& isGone, ExchangeId lastInDoubt);
    void dropUnlisted(const std::function<bool(const Row&)>& isGone, ExchangeId lastEvicted);

private:
    bool hasRuns() const { return m_isLive && !m_runs.isEmpty(); }
    bool hasDivider(const TrafficRun& run) const;
    std::size_t placeOf(const Row& row) const;
    void setAside(std::vector<Row>& rows);
    void insertSorted(const std::vector<Row>& rows);
    void findPlaces(std::span<const Row> sorted, std::span<std::size_t> places, std::size_t first,
                    std::size_t end) const;
    void insertAt(std::size_t at, const std::vector<Row>& rows);
    std::vector<Row> removeIf(const std::function<bool(const Row&)>& goes, std::size_t end);
    void reorder(const std::function<void()>& change);
    void splitRun(TrafficRun* before);
    void fold(TrafficRun& run, bool isFolded);
    void updateDividers();

    ReadingContext m_context;
    TrafficOrder m_order;
    std::deque<Row> m_rows;
    TimeRange m_range;
    std::vector<Row> m_outOfRange;
    std::shared_ptr<const ExchangeStore> m_live;
    bool m_isLive = true;
    TrafficRuns m_runs;
    std::set<Row> m_dividers;  // that are listed
};

}  // namespace brokerscope
