#pragma once

#include "core/exchange/exchange_store.h"
#include "ui/models/base/pool_work.h"
#include "ui/models/base/reading_context.h"
#include "ui/pages/traffic/models/filter_texts.h"
#include "ui/pages/traffic/models/traffic_cells.h"
#include "ui/pages/traffic/models/traffic_client.h"
#include "ui/pages/traffic/models/traffic_filter.h"
#include "ui/pages/traffic/models/traffic_marks.h"
#include "ui/pages/traffic/models/traffic_rows.h"

#include <QElapsedTimer>
#include <QTimer>

#include <functional>
#include <map>
#include <vector>

namespace brokerscope {

class ExchangeDigests;
class FrameNumbers;
struct DeliveryReport;

// The exchanges of a store that match the filter and the time range, by the time of their requests. Words are searched
// in slices of a few milliseconds, and other filters on the pool; rows are inserted in batches, and removed when they
// are evicted. A summary that the pool reads may add its row later. GUI thread. The registry must outlive that work
// too.
class TrafficModel : public TrafficRows {
    Q_OBJECT

public:
    enum Role : int {
        ExchangeIdRole = Qt::UserRole + 1,  // qulonglong
        InternalRole,                       // bool: sent by the program for itself
        ProblemRole,                        // bool: an error code, a failure, bytes left over
        OutcomeRole,                        // int: StatusKind, how bad it is
        PinnedRole                          // bool
    };

    TrafficModel(const ReadingContext& context, std::shared_ptr<const ExchangeStore> store, QObject* parent = nullptr);

    // Shows the exchanges of another store. Without `frames`, they are numbered by their ids.
    void setStore(std::shared_ptr<const ExchangeStore> store, std::shared_ptr<const FrameNumbers> frames = {});
    std::pair<std::shared_ptr<const ExchangeStore>, std::shared_ptr<const FrameNumbers>> source() const {
        return {m_store, m_frames};
    }
    std::uint64_t frameOf(const Exchange& exchange) const;
    QString info(const Exchange& exchange) const;   // its note and summary
    bool hasCause(const Exchange& exchange) const;  // its info starts with an encoding mistake
    void append();                                  // takes over what is new in the store
    // Shows what the filter lets through; words are looked for in every column, in any case.
    void setFilter(TrafficFilter filter);
    // What the filter has found in records so far.
    struct RecordMatches {
        std::map<ExchangeId, RecordHit> hits;
        std::uint64_t unlisted = 0;  // matches among background requests and other clients' exchanges
    };
    const RecordMatches* recordMatches() const { return m_records.get(); }  // null: it does not search records
    const Filter& filter() const;                         // empty: there is none, or it has only words
    const SearchTally& tally() const { return m_tally; }  // of that filter
    // Calls `done` once every exchange that the store has now is filtered, at once if it is; with false if the filter
    // or the store changes before that.
    void whenFiltered(const std::function<void(bool)>& done);
    void setShowInternal(bool show);
    void setClients(std::vector<TrafficClient> clients);  // lists only their exchanges; none: those of all
    const std::vector<TrafficClient>& clients() const { return m_clients; }
    void setTimeRange(TimeRange range);
    std::function<std::vector<std::shared_ptr<const Exchange>>()> matching() const;  // at any time; for the pool
    void setDelivery(const DeliveryReport* report);                                  // its notes follow the summaries
    void setFieldColumns(const QStringList& paths);  // of the filter language; they follow ColumnCount
    const QStringList& fieldColumns() const { return m_fields; }
    void sort(int column, Qt::SortOrder direction) override;
    void setGrouped(bool byConnection);  // the rows of a connection stand together, oldest first
    // Marks stay with their store while it is open; a recording brings its own. A note precedes the summary.
    void setPinned(const QModelIndex& index, bool pinned);
    void setNote(const QModelIndex& index, const QString& note);
    QString note(ExchangeId id) const;
    std::vector<std::shared_ptr<const Exchange>> shownWithMarks() const;  // shown(), to be saved
    void copyMarks(const std::shared_ptr<const ExchangeStore>& from, const std::shared_ptr<const ExchangeStore>& to);
    bool hasUnsavedMarks(const std::shared_ptr<const ExchangeStore>& store) const;
    std::shared_ptr<const Exchange> withMarks(const std::shared_ptr<const Exchange>& exchange) const;
    bool showsAllMarks() const;  // the filter hides no row with a note
    void setMarksSaved() { m_marks.isUnsaved = false; }
    QModelIndex indexOf(ExchangeId id) const;  // invalid where it is not shown
    std::uint64_t hiddenCount() const;         // kept and looked at, but not shown
    std::uint64_t waitingCount() const;        // kept, but not looked at yet

    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;

Q_SIGNALS:
    void lookedOn();  // further through the store
    void matchesAdded();
    void storeChanged();
    void clientsChanged();

protected:
    TrafficRow rowAt(int row) const override { return rowOf(*listedAt(row)); }
    bool isPinned(const Exchange& exchange) const override { return m_marks.pinned.contains(exchange.id); }
    void reload() final;
    QVariant rowData(const TrafficRow& row, int role) const override;

private:
    void lookOn();
    void lookAtSome();
    void askFilter();
    void takeAsked(const std::vector<Row>& rows, const std::vector<TrafficFilter::Verdict>& verdicts);
    void insertFound();
    void showDigests(const std::vector<Row>& rows);
    bool isGone(const Row& row) const;
    bool isOfListedSender(const Exchange& exchange) const;
    QString summary(const Exchange& exchange) const;
    void dropEvicted();
    bool matches(const Exchange& exchange);
    std::string allTexts(const Exchange& exchange) { return searchedText(rowOf(exchange), m_cells); }
    TrafficRow rowOf(const Exchange& exchange) const { return {exchange, context().registry(), *this}; }

    std::shared_ptr<const ExchangeStore> m_store;
    std::shared_ptr<const FrameNumbers> m_frames;
    std::map<ExchangeId, QString> m_deliveryNotes;
    std::vector<Row> m_found;              // to be inserted with the next batch
    QElapsedTimer m_inserted;              // since the last one
    ExchangeId m_last = ExchangeId::None;  // that was looked at
    EvictedExchanges m_evicted;
    ExchangeDigests* m_digests = nullptr;
    FilterTexts m_texts;
    CellTextCache m_cells;
    TrafficFilter m_filter;
    SearchTally m_tally;
    std::unique_ptr<RecordMatches> m_records;
    LatestWork m_asking;  // the filter, of the next rows
    QTimer m_more;
    bool m_showInternal = true;
    std::vector<TrafficClient> m_clients;
    QStringList m_fields;
    TrafficMarks m_marks;
    std::map<std::weak_ptr<const ExchangeStore>, TrafficMarks, std::owner_less<>> m_otherMarks;
};

}  // namespace brokerscope
