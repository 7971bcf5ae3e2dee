#include "ui/pages/topics/models/topic_rows_model.h"

#include "ui/pages/topics/models/record_field_cells.h"
#include "ui/pages/topics/models/row_matches.h"
#include "ui/pages/topics/models/topic_words.h"

#include <QDateTime>
#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kRowsOfOneLook = 50'000;

}  // namespace

TopicRowsModel::TopicRowsModel(Limits limits, QObject* parent)
    : ColumnModel(topicColumns(), parent), m_limits(limits) {}

void TopicRowsModel::begin(TopicRowContext context) {
    m_looking.cancel();
    while (context.topic != m_context.topic && columnCount() > ColumnCount) {
        eraseColumn(ColumnCount);
    }
    beginResetModel();
    m_cells.reset();
    m_context = std::move(context);
    m_pieces.clear();
    m_lines.clear();
    m_tally = {};
    m_rowCount = 0;
    m_filteredPieces = m_gonePieces = 0;
    m_kept = m_evicted = m_bytes = 0;
    m_transactions.clear();
    m_coverage = {};
    m_contents = {};
    m_contents.isInternal = !m_context.decodedAs.empty();
    const QDate today = QDate::currentDate();
    m_today = {today.startOfDay().toMSecsSinceEpoch(), today.endOfDay().toMSecsSinceEpoch()};
    endResetModel();
    Q_EMIT lookedOn();
}

void TopicRowsModel::addFieldColumn(const RecordField& field) {
    if (std::ranges::count(columns(), field.title(), &TopicColumn::title) > 0) {
        return;
    }
    TopicColumn column;
    column.title = field.title();
    column.text = [this, field](const TopicLine& line) {
        if (m_cells == nullptr) {
            m_cells = std::make_shared<RecordFieldCells>(m_context);
        }
        return line.heading == nullptr ? m_cells->text(field, line.piece, line.row) : QString();
    };
    appendColumn(std::move(column));
}

void TopicRowsModel::append(const std::vector<SharedTopicPiece>& pieces) {
    if (pieces.empty()) {
        return;
    }
    for (const SharedTopicPiece& piece : pieces) {
        m_pieces.push_back(piece);
        m_kept += piece->rows.size();
        m_bytes += piece->footprint();
        m_transactions.note(piece->decided);
        noteContents(*piece);
    }
    dropWhile([this] { return m_pieces.size() > 1 && (m_kept > m_limits.rows || m_bytes > m_limits.bytes); });
    look();
}

bool TopicRowsModel::hasRoomFor(const TopicPiece& piece) const {
    return m_pieces.empty() ||
           (m_kept + piece.rows.size() <= m_limits.rows && m_bytes + piece.footprint() <= m_limits.bytes);
}

void TopicRowsModel::dropAll() {
    dropWhile([this] { return !m_pieces.empty(); });
    Q_EMIT lookedOn();
}

void TopicRowsModel::setCoverage(RowCoverage coverage) {
    m_coverage = std::move(coverage);
    Q_EMIT coverageChanged();
}

void TopicRowsModel::noteContents(const TopicPiece& piece) {
    for (const TopicBatch& batch : piece.batches) {
        m_contents.hasTransactions |= batch.isTransactional;
        m_contents.partitions.insert(batch.partition);
    }
    for (const TopicRow& row : piece.rows) {
        m_contents.hasOtherDays |= row.timestamp < m_today.first || row.timestamp > m_today.second;
        if (row.group.size > 0 && !m_contents.groups.contains(piece.text(row.group))) {
            m_contents.groups.emplace(piece.text(row.group));
        }
    }
}

void TopicRowsModel::setFilter(Filter filter, std::optional<std::string> group) {
    m_looking.cancel();
    beginResetModel();
    m_filter = std::move(filter);
    m_group = std::move(group);
    m_lines.clear();
    m_tally = {};
    m_rowCount = 0;
    m_filteredPieces = 0;
    endResetModel();
    look();
    Q_EMIT lookedOn();
}

void TopicRowsModel::setFolding(bool foldsCommits) {
    changeLines([&] { m_foldsCommits = foldsCommits; });
}

void TopicRowsModel::toggleRun(const QModelIndex& heading) {
    if (heading.data(ExpandedRole).isValid()) {
        const RecordLines::Run run = *m_lines.at(heading.row()).run;
        changeLines([&] { m_lines.setExpanded(run, !run.isExpanded); });
    }
}

// Without a filter all is shown at once; else the pool looks through some of it, and goes on from there.
void TopicRowsModel::look() {
    if (m_filter.isEmpty()) {
        changeLines([this] {
            while (m_filteredPieces < m_pieces.size()) {
                show(rowsOfGroup(m_group, *m_pieces[m_filteredPieces]));
            }
        });
        Q_EMIT lookedOn();
        return;
    }
    if (m_looking.isRunning() || m_filteredPieces == m_pieces.size()) {
        return;
    }
    std::vector<SharedTopicPiece> pieces;
    std::size_t rows = 0;
    for (std::size_t i = m_filteredPieces; i < m_pieces.size() && rows < kRowsOfOneLook; ++i) {
        pieces.push_back(m_pieces[i]);
        rows += m_pieces[i]->rows.size();
    }
    m_looking.start(
        this,
        [pieces, filter = m_filter, group = m_group, context = m_context](const CancelToken& cancel) {
            TopicRowFields fields(context);
            Found found;
            for (const SharedTopicPiece& piece : pieces) {
                found.first.push_back(rowMatches(filter, group, *piece, fields, found.second, cancel));
            }
            return found;
        },
        [this, first = m_gonePieces + m_filteredPieces](const Found& found) { take(first, found); });
}

// Pieces may have been dropped meanwhile.
void TopicRowsModel::take(std::size_t first, const Found& found) {
    m_tally.add(found.second);
    changeLines([&] {
        for (std::size_t i = 0; i < found.first.size(); ++i) {
            if (first + i == m_gonePieces + m_filteredPieces) {
                show(found.first[i]);
            }
        }
    });
    Q_EMIT lookedOn();
    look();
}

void TopicRowsModel::show(const std::vector<RecordLines::Match>& rows) {
    const TopicPiece& piece = *m_pieces[m_filteredPieces];
    m_lines.add(piece, m_gonePieces + static_cast<std::uint32_t>(m_filteredPieces++), rows);
}

void TopicRowsModel::dropWhile(const std::function<bool()>& hasTooMany) {
    if (!hasTooMany()) {
        return;
    }
    changeLines([&] {
        for (; hasTooMany(); m_pieces.pop_front()) {
            ++m_gonePieces;
            m_filteredPieces -= m_filteredPieces > 0 ? 1 : 0;
            m_kept -= m_pieces.front()->rows.size();
            m_evicted += m_pieces.front()->rows.size();
            m_bytes -= m_pieces.front()->footprint();
        }
        m_cells.reset();
        m_lines.dropPiecesBefore(m_gonePieces);
    });
}

// A merge inserts at thousands of places. Views are notified of one change at the end, then of the rows that moved.
void TopicRowsModel::changeLines(const std::function<void()>& edit) {
    std::map<int, std::pair<RecordLines::Record, bool>> tracked;
    for (const QModelIndex& index : persistentIndexList()) {
        if (index.isValid()) {
            const RecordLines::Line line = m_lines.at(index.row());
            tracked[index.row()] = {m_lines.records()[static_cast<std::size_t>(line.record)], line.isHeading};
        }
    }
    edit();
    m_lines.arrange(m_foldsCommits, m_transactions);
    std::map<int, int> newRows;
    for (const auto& [row, before] : tracked) {
        const int record = m_lines.find(before.first);
        const RecordLines::Run* headed = before.second ? m_lines.runOf(record) : nullptr;
        if (const int newRow = headed != nullptr ? headed->line : m_lines.lineOf(record); newRow != row) {
            newRows[row] = newRow;
        }
    }
    if (m_lines.count() > m_rowCount) {
        beginInsertRows({}, m_rowCount, m_lines.count() - 1);
        m_rowCount = m_lines.count();
        endInsertRows();
    }
    moveIndexes(newRows);
    if (m_lines.count() < m_rowCount) {
        beginRemoveRows({}, m_lines.count(), m_rowCount - 1);
        m_rowCount = m_lines.count();
        endRemoveRows();
    }
    if (m_rowCount > 0) {
        Q_EMIT dataChanged(index(0, 0), index(m_rowCount - 1, ColumnCount - 1));
    }
}

void TopicRowsModel::moveIndexes(const std::map<int, int>& newRows) {
    if (newRows.empty()) {
        return;
    }
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    const QModelIndexList before = persistentIndexList();
    QModelIndexList after;
    for (const QModelIndex& cell : before) {
        after.append(newRows.contains(cell.row()) ? index(newRows.at(cell.row()), cell.column()) : cell);
    }
    changePersistentIndexList(before, after);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

TopicRowsModel::Place TopicRowsModel::placeOf(int record) const {
    const RecordLines::Record& found = m_lines.records()[static_cast<std::size_t>(record)];
    const SharedTopicPiece& piece = m_pieces[found.piece - m_gonePieces];
    return {piece, &piece->rows[found.row]};
}

TopicRowsModel::Place TopicRowsModel::place(const QModelIndex& index) const {
    return index.isValid() && index.row() < m_lines.count() ? placeOf(m_lines.at(index.row()).record) : Place();
}

TopicRowsModel::Place TopicRowsModel::lastPlace(const QModelIndex& index) const {
    const RecordLines::Line line = m_lines.at(index.row());
    return line.isHeading ? placeOf(line.record + line.run->count - 1) : place(index);
}

TopicRowsModel::Place TopicRowsModel::find(int partition, qint64 offset) const {
    Place next;
    for (const SharedTopicPiece& piece : m_pieces) {
        for (const TopicRow& row : piece->rows) {
            const TopicBatch& batch = piece->batchOf(row);
            if (row.offset >= offset && batch.partition == partition && batch.place.checkpoint < 0 &&
                (!next.isValid() || row.offset < next.row->offset)) {
                next = {piece, &row};
            }
        }
    }
    return next;
}

QModelIndex TopicRowsModel::reveal(const Place& place) {
    if (!place.isValid()) {
        return {};
    }
    const auto piece = m_gonePieces + (std::ranges::find(m_pieces, place.piece) - m_pieces.begin());
    const auto row = place.row - place.piece->rows.data();
    const auto found = std::ranges::find_if(
        m_lines.records(), [&](const RecordLines::Record& each) { return each.piece == piece && each.row == row; });
    if (found == m_lines.records().end()) {
        return {};
    }
    const auto record = static_cast<int>(found - m_lines.records().begin());
    changeLines([&] { m_lines.setExpanded({.first = record, .count = 1}, true); });
    return index(m_lines.lineOf(record), 0);
}

std::vector<ChosenRows> TopicRowsModel::shownRows() const {
    std::vector<ChosenRows> all;
    for (const SharedTopicPiece& piece : m_pieces) {
        all.push_back({piece, {}});
    }
    for (const RecordLines::Record& record : m_lines.records()) {
        all[record.piece - m_gonePieces].rows.push_back(record.row);
    }
    for (ChosenRows& chosen : all) {
        std::ranges::sort(chosen.rows);
    }
    return all;
}

std::uint64_t TopicRowsModel::waitingCount() const {
    std::uint64_t rows = 0;
    for (std::size_t i = m_filteredPieces; i < m_pieces.size(); ++i) {
        rows += m_pieces[i]->rows.size();
    }
    return rows;
}

// Rows that are about to be removed have no line any more.
QVariant TopicRowsModel::data(const QModelIndex& index, int role) const {
    return index.row() < m_lines.count() ? ColumnModel::data(index, role) : QVariant();
}

TopicLine TopicRowsModel::rowAt(int row) const {
    const RecordLines::Line line = m_lines.at(row);
    const Place found = placeOf(line.record);
    return {m_context,
            m_contents,
            *found.piece,
            *found.row,
            state(found.batch()),
            line.isHeading ? line.run : nullptr,
            line.isHeading ? lastPlace(index(row, 0)).row->timestamp : -1,
            line.run != nullptr && !line.isHeading};
}

QVariant TopicRowsModel::rowData(const TopicLine& line, int role) const {
    const TopicBatch& batch = line.piece.batchOf(line.row);
    switch (role) {
        case Qt::ToolTipRole:
            return batchSentence(batch, line.state);
        case TombstoneRole:
            return line.row.isTombstone;
        case ControlRole:
            return batch.isControl;
        case FaultyRole:
            return line.row.isFaulty || batch.isFaulty;
        case BackwardRole:
            return line.heading != nullptr ? line.heading->reset.has_value() : line.row.isBackwardCommit;
        case ExpandedRole:
            return line.heading != nullptr ? line.heading->isExpanded : QVariant();
        case InRunRole:
            return line.isInRun;
        case StateRole:
            return static_cast<int>(line.state);
        default:
            return {};
    }
}

}  // namespace brokerscope
