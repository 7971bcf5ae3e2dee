#include "ui/pages/traffic/models/traffic_model.h"

#include "core/capture/wire_size.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/groups/events/event_evidence.h"
#include "core/investigation/delivery/delivery_report.h"
#include "core/investigation/frame_numbers.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/traffic/models/exchange_brief.h"
#include "ui/pages/traffic/models/exchange_digests.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <QStringList>

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace brokerscope {

namespace {

constexpr qint64 kSliceMs = 8;                 // half a frame
constexpr qint64 kInsertMs = 100;              // views lay out and paint again for each batch
constexpr std::size_t kMaxSingleInserts = 32;  // more are merged, which makes views lay out every row
constexpr std::size_t kRowsAtOnce = 256;
// Of the filter in one piece of work: where it reads messages or texts, and where the summary is enough.
constexpr std::size_t kRowsAsked = 256;
constexpr std::size_t kSummariesAsked = 8192;

std::uint64_t numberOf(ExchangeId id) {
    return static_cast<std::uint64_t>(id);
}

std::uint64_t frameIn(const FrameNumbers* frames, const Exchange& exchange) {
    return frames != nullptr ? frames->frameOf(exchange.id) : numberOf(exchange.id);
}

}  // namespace

TrafficModel::TrafficModel(const ReadingContext& context, std::shared_ptr<const ExchangeStore> store, QObject* parent)
    : ColumnModel(parent, ToolTips::CellText, trafficColumns())
    , m_context(context)
    , m_store(std::move(store))
    , m_digests(new ExchangeDigests(context, this)) {
    m_more.setSingleShot(true);
    connect(&m_more, &QTimer::timeout, this, &TrafficModel::lookOn);
    connect(m_digests, &ExchangeDigests::came, this, &TrafficModel::showDigests);
    reload();
}

void TrafficModel::setStore(std::shared_ptr<const ExchangeStore> store, std::shared_ptr<const FrameNumbers> frames) {
    m_frames = std::move(frames);
    m_range.reset();
    m_deliveryNotes.clear();
    m_otherMarks[m_store] = std::move(m_marks);
    m_marks = std::exchange(m_otherMarks[store], {});
    m_store = std::move(store);
    std::erase_if(m_otherMarks, [](const auto& marks) { return marks.first.expired(); });
    m_digests->clear();
    m_texts.clear();
    reload();
}

void TrafficModel::append() {
    lookOn();
}

void TrafficModel::lookOn() {
    dropEvicted();
    lookAtSome();
    const bool isFirst = m_rows.empty() && !m_found.empty();
    if (waitingCount() == 0 || isFirst || m_inserted.elapsed() >= kInsertMs) {
        insertFound();
        Q_EMIT lookedOn();
    }
}

void TrafficModel::setTimeRange(TimeRange range) {
    if (std::exchange(m_range, range) != range) {
        reload();
    }
}

bool TrafficModel::isInRange(const Exchange& exchange) const {
    return !m_range || (exchange.times.wallMs >= m_range->first && exchange.times.wallMs < m_range->second) ||
           m_marks.pinned.contains(exchange.id);
}

void TrafficModel::applyTimeRange() {
    const auto outside =
        std::partition(m_found.begin(), m_found.end(), [this](const Row& row) { return isInRange(*row); });
    std::move(outside, m_found.end(), std::back_inserter(m_outOfRange));
    m_found.erase(outside, m_found.end());
}

// Sharing a million rows would touch each of them on this thread, so only their addresses are copied here.
std::function<std::vector<std::shared_ptr<const Exchange>>()> TrafficModel::matching() const {
    const auto addresses = std::make_shared<std::vector<const Exchange*>>();
    const auto addressOf = [](const Row& row) { return row.get(); };
    addresses->reserve(m_rows.size() + m_outOfRange.size());
    std::ranges::transform(m_rows, std::back_inserter(*addresses), addressOf);
    std::ranges::transform(m_outOfRange, std::back_inserter(*addresses), addressOf);
    return [addresses, store = m_store, last = m_last] {
        std::ranges::sort(*addresses);
        const auto isMatch = [&](const Row& row) {
            return row->id <= last && std::ranges::binary_search(*addresses, row.get());
        };
        std::vector<Row> rows;
        for (auto chunk = store->since({}, kRowsAtOnce); !chunk.empty() && chunk.front()->id <= last;
             chunk = store->since(chunk.back()->id, kRowsAtOnce)) {
            std::ranges::copy_if(chunk, std::back_inserter(rows), isMatch);
        }
        return rows;
    };
}

void TrafficModel::insertFound() {
    if (!m_found.empty()) {
        Q_EMIT matchesAdded();
    }
    applyTimeRange();
    std::erase_if(m_found, std::bind_front(&TrafficModel::isGone, this));
    const auto order = m_order.less();
    std::ranges::sort(m_found, order);
    const bool isBetween = !m_rows.empty() && !m_found.empty() && order(m_found.front(), m_rows.back());
    if (isBetween && m_found.size() <= kMaxSingleInserts) {
        for (const Row& row : m_found) {
            showRows(positionOf(row), {row});
        }
    } else {
        showRows(m_rows.size(), m_found);
        if (isBetween) {
            reorder([&] {
                const auto added = m_rows.end() - std::ssize(m_found);
                std::inplace_merge(std::upper_bound(m_rows.begin(), added, *added, order), added, m_rows.end(), order);
            });
        }
    }
    m_found.clear();
    m_inserted.start();
}

bool TrafficModel::isGone(const Row& row) const {
    return m_store->isDropped(*row, m_evicted) && !m_marks.pinned.contains(row->id);
}

// What is selected goes along with its row.
void TrafficModel::reorder(const std::function<void()>& change) {
    Q_EMIT layoutAboutToBeChanged({}, VerticalSortHint);
    std::map<Row, QModelIndexList> held;
    for (const QModelIndex& before : persistentIndexList()) {
        held[exchange(before)].append(before);
    }
    change();
    QModelIndexList from;
    QModelIndexList to;
    for (const auto& [row, indexes] : held) {
        const auto now = static_cast<int>(std::ranges::find(m_rows, row) - m_rows.begin());
        from += indexes;
        std::ranges::transform(indexes, std::back_inserter(to),
                               [&](const QModelIndex& one) { return index(now, one.column()); });
    }
    changePersistentIndexList(from, to);
    Q_EMIT layoutChanged({}, VerticalSortHint);
}

void TrafficModel::showRows(std::size_t at, const std::vector<Row>& rows) {
    if (rows.empty()) {
        return;
    }
    const auto first = static_cast<int>(at);
    beginInsertRows({}, first, first + static_cast<int>(rows.size()) - 1);
    m_rows.insert(m_rows.begin() + first, rows.begin(), rows.end());
    endInsertRows();
}

// At exchanges that were not looked at before, as many as there is time for; the others follow.
void TrafficModel::lookAtSome() {
    if (m_filter.filter != nullptr) {
        askFilter();
        return;
    }
    QElapsedTimer clock;
    clock.start();
    bool isEnd = false;
    do {
        const std::vector<Row> rows = m_store->since(m_last, kRowsAtOnce);
        isEnd = rows.size() < kRowsAtOnce;
        if (!rows.empty()) {
            m_last = rows.back()->id;
        }
        m_marks.adopt(rows);
        if (!m_filter.words.empty()) {
            m_digests->read(rows);
        }
        std::copy_if(rows.begin(), rows.end(), std::back_inserter(m_found), [this](const Row& row) {
            m_order.keyOf(*row);  // within this slice of time
            return matches(*row);
        });
    } while (!isEnd && clock.elapsed() < kSliceMs);
    if (isEnd) {
        m_more.stop();
    } else {
        m_more.start(0);
    }
}

// One piece of work after the other: filters may decode whole messages.
void TrafficModel::askFilter() {
    if (m_asking.isRunning()) {
        return;
    }
    const bool isSlow =
        m_order.criteria().column >= SummaryColumn || m_filter.looksAtRow || m_filter.filter->usesPaths();
    std::vector<Row> rows = m_store->since(m_last, isSlow ? kRowsAsked : kSummariesAsked);
    if (rows.empty()) {
        return;
    }
    m_marks.adopt(rows);
    std::vector<std::string> texts(rows.size());
    if (m_filter.looksAtRow) {
        m_digests->read(rows);
        std::ranges::transform(rows, texts.begin(), [this](const Row& row) { return allTexts(*row); });
    }
    const auto asked = std::make_shared<const std::vector<Row>>(std::move(rows));
    m_asking.start(
        this,
        [&registry = m_context.registry(), filter = m_filter, frames = m_frames, asked,
         texts = std::move(texts)](const CancelToken& cancel) {
            std::vector<bool> holds(asked->size(), false);
            for (std::size_t i = 0; i < asked->size() && !cancel.isCancelled(); ++i) {
                holds[i] = filter.matches(registry, *(*asked)[i], texts[i], frameIn(frames.get(), *(*asked)[i]));
            }
            return holds;
        },
        [this, asked](const std::vector<bool>& holds) { takeAsked(*asked, holds); });
}

void TrafficModel::takeAsked(const std::vector<Row>& rows, const std::vector<bool>& holds) {
    m_last = rows.back()->id;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        if ((holds[i] && (m_showInternal || !rows[i]->internal)) || m_marks.pinned.contains(rows[i]->id)) {
            m_found.push_back(rows[i]);
        }
    }
    lookOn();
}

void TrafficModel::dropEvicted() {
    const std::uint64_t before = std::exchange(m_evicted, m_store->evicted()).count;
    m_digests->dropUpTo(m_evicted.others);
    m_texts.dropUpTo(m_evicted.others);
    m_order.dropUpTo(m_evicted.others);
    if (m_evicted.count == before) {
        return;
    }
    const auto gone = std::bind_front(&TrafficModel::isGone, this);
    if (m_evicted.count / kRowsAtOnce != before / kRowsAtOnce) {
        std::erase_if(m_outOfRange, gone);
    }
    // An evicted row behind a long poll that is still stored goes when that one does.
    const auto isStored = [this](const Row& row) {
        return row->id > std::max(m_evicted.background, m_evicted.expired);
    };
    const bool isByTime = m_order.criteria() == TrafficOrder::Criteria();
    const auto end = isByTime ? std::ranges::find_if(m_rows, isStored) : m_rows.end();
    if (!std::is_partitioned(m_rows.begin(), end, gone)) {
        reorder([&] { std::stable_partition(m_rows.begin(), end, gone); });
    }
    if (const auto kept = std::partition_point(m_rows.begin(), end, gone); kept != m_rows.begin()) {
        for (const Row& row : std::vector(m_rows.begin(), kept)) {
            m_digests->forget(row->id);
            m_texts.forget(row->id);
            m_order.forget(row->id);
        }
        beginRemoveRows({}, 0, static_cast<int>(kept - m_rows.begin()) - 1);
        m_rows.erase(m_rows.begin(), kept);
        endRemoveRows();
    }
}

void TrafficModel::setFilter(TrafficFilter filter) {
    if (filter != m_filter) {
        m_filter = std::move(filter);
        reload();
    }
}

void TrafficModel::whenFiltered(const std::function<void(bool)>& done) {
    constexpr std::chrono::milliseconds kCheckInterval{10};
    auto* const timer = new QTimer(this);
    const auto finish = [this, timer, done](bool isFiltered) {
        timer->stop();
        timer->deleteLater();
        disconnect(timer);
        done(isFiltered);
    };
    const auto check = [this, finish, last = ExchangeId{m_store->status().appended}] {
        lookOn();
        const bool usesDigests = m_filter.looksAtRow || !m_filter.words.empty();
        if ((m_last >= last || waitingCount() == 0) && !(usesDigests && m_digests->isReadingUpTo(last))) {
            insertFound();
            finish(true);
        }
    };
    connect(this, &QAbstractItemModel::modelReset, timer, [finish] { finish(false); });
    timer->callOnTimeout(timer, check);
    timer->start(kCheckInterval);
    check();
}

void TrafficModel::setShowInternal(bool show) {
    m_showInternal = show;
    reload();
}

void TrafficModel::setGrouped(bool byConnection) {
    TrafficOrder::Criteria criteria = m_order.criteria();
    criteria.isGrouped = byConnection;
    m_order.reset(criteria);
    reload();
}

QModelIndex TrafficModel::nextProblem(const QModelIndex& from, bool backwards) const {
    const int count = rowCount();
    int row = from.isValid() || !backwards ? from.row() : 0;
    for (int looked = 0; looked < count; ++looked) {
        row = (row + (backwards ? count - 1 : 1)) % count;
        if (hasProblem(*m_rows[static_cast<std::size_t>(row)])) {
            return index(row, 0);
        }
    }
    return {};
}

// By ids: the store goes on while it is asked one thing after the other.
std::uint64_t TrafficModel::hiddenCount() const {
    const std::uint64_t looked = std::max(numberOf(m_last), m_evicted.count) - m_evicted.count;
    const auto outlived = static_cast<std::uint64_t>(
        std::ranges::count_if(m_marks.pinned, [this](const auto& one) { return m_evicted.contains(*one.second); }));
    return looked + outlived - std::min<std::uint64_t>(looked + outlived, m_rows.size() + m_found.size());
}

std::uint64_t TrafficModel::waitingCount() const {
    return m_more.isActive() || m_asking.isRunning()
               ? m_store->status().appended - std::max(numberOf(m_last), m_evicted.count)
               : 0;
}

void TrafficModel::reload() {
    m_asking.cancel();
    m_more.stop();
    beginResetModel();
    m_rows.clear();
    m_order.reset(m_order.criteria());
    m_last = ExchangeId::None;
    m_evicted = m_store->evicted();
    m_found.clear();
    for (const auto& [id, row] : m_marks.pinned) {
        if (m_evicted.contains(*row)) {
            m_found.push_back(row);
        }
    }
    m_outOfRange.clear();
    lookAtSome();
    applyTimeRange();
    std::ranges::sort(m_found, m_order.less());
    m_rows.assign(m_found.begin(), m_found.end());
    m_found.clear();
    m_inserted.start();
    endResetModel();
    Q_EMIT lookedOn();
}

bool TrafficModel::matches(const Exchange& exchange) {
    if (m_marks.pinned.contains(exchange.id)) {
        return true;
    }
    if (exchange.internal && !m_showInternal) {
        return false;
    }
    if (m_filter.filter != nullptr) {
        // It was asked already; only its texts can be others now.
        return m_filter.looksAtRow &&
               m_filter.matches(m_context.registry(), exchange, allTexts(exchange), frameOf(exchange));
    }
    return m_filter.words.empty() || m_texts.haveAll(exchange.id, m_filter.words, [&] { return allTexts(exchange); });
}

void TrafficModel::showDigests(const std::vector<Row>& rows) {
    insertFound();
    int firstChanged = rowCount();
    int lastChanged = -1;
    for (const Row& row : rows) {
        m_texts.forget(row->id);
        const std::size_t at = positionOf(row);
        if (at < m_rows.size() && m_rows[at]->id == row->id) {
            firstChanged = std::min(firstChanged, static_cast<int>(at));
            lastChanged = std::max(lastChanged, static_cast<int>(at));
        } else if (!m_store->isDropped(*row, m_evicted) && row->id <= m_last && isInRange(*row) && matches(*row)) {
            showRows(at, {row});
            Q_EMIT matchesAdded();
        }
    }
    if (lastChanged >= 0) {
        Q_EMIT dataChanged(index(firstChanged, SummaryColumn), index(lastChanged, SummaryColumn));
    }
}

QString TrafficModel::summary(const Exchange& exchange) const {
    if (QString alteration = alterationText(exchange); !alteration.isEmpty()) {
        return alteration;
    }
    if (QString brief = briefText(exchange); !brief.isEmpty() && !isOddlyRead(exchange)) {
        return brief;
    }
    const QString text = summaryBesideError(m_context.registry(), exchange);
    const QString digest = m_digests->of(exchange.id);
    return text.isEmpty() || digest.isEmpty() ? text + digest : QStringLiteral("%1 · %2").arg(text, digest);
}

std::shared_ptr<const Exchange> TrafficModel::exchange(const QModelIndex& index) const {
    return hasRow(index) ? m_rows[static_cast<std::size_t>(index.row())] : nullptr;
}

// Where it stands, or would.
std::size_t TrafficModel::positionOf(const Row& wanted) const {
    const auto row = std::ranges::lower_bound(m_rows, wanted, m_order.less());
    return static_cast<std::size_t>(std::distance(m_rows.begin(), row));
}

std::vector<std::shared_ptr<const Exchange>> TrafficModel::shown() const {
    std::vector<Row> rows(m_rows.begin(), m_rows.end());
    std::ranges::sort(rows, {}, &Exchange::id);
    return rows;
}

QModelIndex TrafficModel::indexOf(ExchangeId id) const {
    const Row row = m_marks.pinned.contains(id) ? m_marks.pinned.at(id) : m_store->find(id);
    const std::size_t at = row != nullptr ? positionOf(row) : m_rows.size();
    const bool found = at < m_rows.size() && m_rows[at]->id == id;
    return found ? index(static_cast<int>(at), 0) : QModelIndex();
}

std::uint64_t TrafficModel::frameOf(const Exchange& exchange) const {
    return frameIn(m_frames.get(), exchange);
}

QString TrafficModel::info(const Exchange& exchange) const {
    QString text = isRebuilt(exchange) ? tr("(rebuilt) %1").arg(summary(exchange)) : summary(exchange);
    if (const auto fate = m_deliveryNotes.find(exchange.id); fate != m_deliveryNotes.end()) {
        // A diagnostic would push it out of the cell.
        text = (exchange.notes.empty() ? QStringLiteral("%1 · %2") : QStringLiteral("%2 · %1")).arg(text, fate->second);
    }
    return note(exchange.id).isEmpty() ? text : tr("“%1”  %2").arg(note(exchange.id), text);
}

void TrafficModel::sort(int column, Qt::SortOrder order) {
    const TrafficOrder::Criteria wanted{
        .column = std::max(0, column), .isDescending = order == Qt::DescendingOrder, .isGrouped = isGrouped()};
    if (wanted != m_order.criteria()) {
        m_order.reset(wanted);
        reload();
    }
}

void TrafficModel::setFieldColumns(const QStringList& paths) {
    while (columnCount() > ColumnCount) {
        eraseColumn(columnCount() - 1);
    }
    m_fields = paths;
    for (const QString& path : m_fields) {
        TrafficColumn column;
        column.title = path.section(u'.', -1);
        column.text = [this, path](const TrafficRow& row) { return fieldCellText(m_context, row.exchange, path); };
        appendColumn(std::move(column));
    }
}

QVariant TrafficModel::data(const QModelIndex& index, int role) const {
    if (role == Qt::DisplayRole && index.column() == SummaryColumn && hasRow(index)) {
        m_digests->show(exchange(index));
    }
    return ColumnModel::data(index, role);
}

QVariant TrafficModel::rowData(const TrafficRow& row, int role) const {
    switch (role) {
        case ExchangeIdRole:
            return QVariant::fromValue(static_cast<qulonglong>(row.exchange.id));
        case InternalRole:
            return row.exchange.internal;
        case PinnedRole:
            return m_marks.pinned.contains(row.exchange.id);
        case ProblemRole:
            return hasProblem(row.exchange);
        case OutcomeRole:
            return static_cast<int>(outcomeKind(row.exchange));
        default:
            return {};
    }
}

void TrafficModel::setPinned(const QModelIndex& index, bool pinned) {
    if (const Row row = exchange(index)) {
        m_marks.isUnsaved = true;
        m_marks.pinned.erase(row->id);
        if (pinned) {
            m_marks.pinned.emplace(row->id, row);
            m_store->exemptFromExpiry(row->id);
        }
        Q_EMIT dataChanged(index.siblingAtColumn(0), index.siblingAtColumn(SummaryColumn));
    }
}

bool TrafficModel::showsAllMarks() const {
    return std::ranges::all_of(
        m_marks.notes, [this](const auto& note) { return note.second.isEmpty() || indexOf(note.first).isValid(); });
}

void TrafficModel::setNote(const QModelIndex& index, const QString& note) {
    if (const Row row = exchange(index)) {
        m_marks.isUnsaved = true;
        m_marks.notes[row->id] = note;
        m_store->exemptFromExpiry(row->id);
        m_texts.forget(row->id);
        Q_EMIT dataChanged(index.siblingAtColumn(0), index.siblingAtColumn(SummaryColumn));
    }
}

QString TrafficModel::note(ExchangeId id) const {
    const auto found = m_marks.notes.find(id);
    return found == m_marks.notes.end() ? QString() : found->second;
}

std::vector<std::shared_ptr<const Exchange>> TrafficModel::shownWithMarks() const {
    std::vector<Row> rows = shown();
    std::ranges::transform(rows, rows.begin(), std::bind_front(&TrafficMarks::putOn, &m_marks));
    return rows;
}

void TrafficModel::copyMarks(const std::shared_ptr<const ExchangeStore>& from,
                             const std::shared_ptr<const ExchangeStore>& to) {
    m_otherMarks[to] = from == m_store ? m_marks : m_otherMarks[from];
}

bool TrafficModel::hasUnsavedMarks(const std::shared_ptr<const ExchangeStore>& store) const {
    return store == m_store ? m_marks.isUnsaved : m_otherMarks.contains(store) && m_otherMarks.at(store).isUnsaved;
}

std::shared_ptr<const Exchange> TrafficModel::withMarks(const Row& exchange) const {
    const Row own = m_store->find(exchange->id);
    return own != nullptr && own->times.wallMs == exchange->times.wallMs &&
                   own->correlationId == exchange->correlationId
               ? m_marks.putOn(exchange)
               : exchange;
}

void TrafficModel::setDelivery(const DeliveryReport* report) {
    std::map<ExchangeId, QString> notes;
    if (report != nullptr) {
        for (const auto& [cited, note] : report->notes) {
            notes[storedExchangeId(cited)] = QString::fromStdString(note);
        }
    }
    if (notes == m_deliveryNotes) {
        return;
    }
    for (const auto& [id, note] : notes) {
        m_texts.forget(id);
    }
    m_deliveryNotes = std::move(notes);
    if (rowCount() > 0) {
        Q_EMIT dataChanged(index(0, SummaryColumn), index(rowCount() - 1, SummaryColumn));
    }
}

}  // namespace brokerscope
