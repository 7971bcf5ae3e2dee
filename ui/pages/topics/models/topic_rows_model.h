#pragma once

#include "core/workbench/topics/topic_export.h"
#include "core/workbench/topics/topic_row_fields.h"
#include "core/workbench/topics/transaction_states.h"
#include "ui/models/base/pool_work.h"
#include "ui/pages/topics/models/row_coverage.h"
#include "ui/pages/topics/models/topic_columns.h"

#include <QAbstractTableModel>

#include <deque>
#include <memory>

namespace brokerscope {

class RecordFieldCells;
struct RecordField;

// The records of one reading as rows, as RecordLines arranges them. Keeps at most kMostRows of them, and of
// their bytes as many as the limit says: the oldest pieces go first. A filter looks through the pieces on a thread of
// the pool, one after the other; what it lets through is inserted as it is found. GUI thread. The registry must outlive
// it and the work of the pool.
class TopicRowsModel : public ColumnModel<TopicLine, TopicColumn> {
    Q_OBJECT

public:
    enum Column : int {
        TimeColumn,
        PartitionColumn,
        OffsetColumn,
        GroupColumn,
        InfoColumn,
        AboutColumn,
        SaysColumn,
        SizeColumn,
        TransactionColumn,
        TypeColumn,
        ColumnCount
    };
    enum Role : int {
        TombstoneRole = Qt::UserRole + 1,  // bool
        ControlRole,                       // bool: written by brokers, never delivered
        FaultyRole,                        // bool
        BackwardRole,                      // bool: a commit below the previous one
        ExpandedRole,                      // bool, of the heading of a run; invalid for records
        InRunRole,                         // bool: a record below its heading
        StateRole                          // int: TransactionState
    };
    struct Limits {
        std::uint64_t rows = 1'000'000;
        std::uint64_t bytes = std::uint64_t{512} << 20;
    };
    // A row with what it belongs to; null: none.
    struct Place {
        SharedTopicPiece piece;
        const TopicRow* row = nullptr;

        bool isValid() const { return row != nullptr; }
        const TopicBatch& batch() const { return piece->batchOf(*row); }
    };

    explicit TopicRowsModel(QObject* parent = nullptr) : TopicRowsModel(Limits{}, parent) {}
    TopicRowsModel(Limits limits, QObject* parent);

    // Forgets everything; the rows that follow are of this topic. The filter stays.
    void begin(TopicRowContext context);
    void append(const std::vector<SharedTopicPiece>& pieces);
    bool hasRoomFor(const TopicPiece& piece) const;  // without dropping another
    void dropAll();
    void setLimits(Limits limits) { m_limits = limits; }
    const Limits& limits() const { return m_limits; }
    void setCoverage(RowCoverage coverage);
    const RowCoverage& coverage() const { return m_coverage; }
    // With a `group`, only its records pass.
    void setFilter(Filter filter, std::optional<std::string> group = {});
    void setFolding(bool foldsCommits);
    // These columns follow ColumnCount, and stay until another topic is read.
    void addFieldColumn(const RecordField& field);
    void removeFieldColumn(int column) { eraseColumn(column); }
    void toggleRun(const QModelIndex& heading);  // does nothing for other rows

    // The two differ for the heading of a run, which has a first and a last record.
    Place place(const QModelIndex& index) const;
    Place lastPlace(const QModelIndex& index) const;
    // The first loaded record of the partition at or after `offset`, whether or not it is shown.
    Place find(int partition, qint64 offset) const;
    // The record's row, after expanding its run; invalid if it has not passed the filter.
    QModelIndex reveal(const Place& place);
    TransactionState state(const TopicBatch& batch) const { return m_transactions.of(batch.transaction); }
    const TransactionStates& transactions() const { return m_transactions; }
    const TopicRowContext& context() const { return m_context; }
    const std::deque<SharedTopicPiece>& pieces() const { return m_pieces; }
    std::vector<ChosenRows> shownRows() const;  // in the order of reading, folded or not

    std::uint64_t keptCount() const { return m_kept; }
    std::uint64_t evictedCount() const { return m_evicted; }
    std::uint64_t waitingCount() const;  // not looked at yet
    std::uint64_t matchCount() const { return m_lines.records().size(); }
    const SearchTally& tally() const { return m_tally; }  // of the filter, over the rows that were looked at
    const TopicContents& contents() const { return m_contents; }
    bool isLooking() const { return m_looking.isRunning(); }

    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;

Q_SIGNALS:
    void lookedOn();  // more was shown, or dropped
    void coverageChanged();

protected:
    std::size_t rowTotal() const override { return static_cast<std::size_t>(m_rowCount); }
    TopicLine rowAt(int row) const override;
    QVariant rowData(const TopicLine& line, int role) const override;

private:
    using Found = std::pair<std::vector<std::vector<RecordLines::Match>>, SearchTally>;  // per TopicPiece

    void noteContents(const TopicPiece& piece);
    void look();
    void take(std::size_t first, const Found& found);
    void show(const std::vector<RecordLines::Match>& rows);
    void dropWhile(const std::function<bool()>& hasTooMany);
    // Applies `edit` to the lines and notifies the views; selected records stay selected.
    void changeLines(const std::function<void()>& edit);
    void moveIndexes(const std::map<int, int>& newRows);
    Place placeOf(int record) const;

    Limits m_limits;
    TopicRowContext m_context;
    Filter m_filter;
    SearchTally m_tally;
    std::deque<SharedTopicPiece> m_pieces;
    std::optional<std::string> m_group;
    RecordLines m_lines;
    int m_rowCount = 0;  // as the views know it
    bool m_foldsCommits = true;
    std::size_t m_filteredPieces = 0;  // at the front of m_pieces
    std::uint32_t m_gonePieces = 0;
    std::pair<std::int64_t, std::int64_t> m_today;  // its first and last millisecond
    std::uint64_t m_kept = 0;
    std::uint64_t m_evicted = 0;
    std::uint64_t m_bytes = 0;
    RowCoverage m_coverage;
    TopicContents m_contents;
    TransactionStates m_transactions;
    std::shared_ptr<RecordFieldCells> m_cells;  // made on first use
    LatestWork m_looking;
};

}  // namespace brokerscope
