#include "ui/pages/traffic/models/traffic_model.h"

#include "core/capture/wire_size.h"
#include "core/exchange/summary/malformed_exchange.h"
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

constexpr qint64 kSliceMs = 8;     // half a frame
constexpr qint64 kInsertMs = 100;  // views lay out and paint again for each batch
constexpr std::size_t kRowsAtOnce = 256;
constexpr std::size_t kMaxRowsInserted = 4096;  // they are sorted and merged in one turn
// Of the filter in one piece of work: where it reads messages or texts, and where the summary is enough.
constexpr std::size_t kRowsAsked = 256;
constexpr std::uint64_t kRecordBytesAsked = 4'194'304;  // so that progress and the first hits show soon
constexpr int kDigestWaitMs = 10;
constexpr std::size_t kSummariesAsked = 8192;

std::uint64_t numberOf(ExchangeId id) {
    return static_cast<std::uint64_t>(id);
}

std::uint64_t frameIn(const FrameNumbers* frames, const Exchange& exchange) {
    return frames != nullptr ? frames->frameOf(exchange.id) : numberOf(exchange.id);
}

}  // namespace

TrafficModel::TrafficModel(const ReadingContext& context, std::shared_ptr<const ExchangeStore> store, QObject* parent)
    : TrafficRows(*this, context, store, parent)
    , m_store(std::move(store))
    , m_digests(new ExchangeDigests(context, this)) {
    m_more.setSingleShot(true);
    connect(&m_more, &QTimer::timeout, this, &TrafficModel::lookOn);
    connect(m_digests, &ExchangeDigests::came, this, &TrafficModel::showDigests);
    reload();
}

void TrafficModel::setStore(std::shared_ptr<const ExchangeStore> store, std::shared_ptr<const FrameNumbers> frames) {
    m_frames = std::move(frames);
    setRange({});
    m_deliveryNotes.clear();
    m_otherMarks[m_store] = std::move(m_marks);
    m_marks = std::exchange(m_otherMarks[store], {});
    m_store = std::move(store);
    std::erase_if(m_otherMarks, [](const auto& marks) { return marks.first.expired(); });
    m_digests->clear();
    m_texts.clear();
    m_clients.clear();
    reload();
    Q_EMIT storeChanged();
}

void TrafficModel::append() {
    lookOn();
}

void TrafficModel::lookOn() {
    dropEvicted();
    lookAtSome();
    const bool isFirst = shownCount() == 0 && !m_found.empty();
    if (waitingCount() == 0 || isFirst || m_found.size() >= kMaxRowsInserted || m_inserted.elapsed() >= kInsertMs) {
        insertFound();
        Q_EMIT lookedOn();
    }
}

void TrafficModel::setTimeRange(TimeRange range) {
    if (range != timeRange()) {
        setRange(range);
        reload();
    }
}

void TrafficModel::setClients(std::vector<TrafficClient> clients) {
    if (clients != m_clients) {
        m_clients = std::move(clients);
        reload();
        Q_EMIT clientsChanged();
    }
}

bool TrafficModel::isOfListedSender(const Exchange& exchange) const {
    if (exchange.internal && !m_showInternal && !isMalformed(exchange)) {
        return false;
    }
    return m_clients.empty() || std::ranges::count(m_clients, TrafficClient::of(exchange)) > 0;
}

// Sharing a million rows would touch each of them on this thread, so only their addresses are copied here.
std::function<std::vector<std::shared_ptr<const Exchange>>()> TrafficModel::matching() const {
    const auto addresses = std::make_shared<std::vector<const Exchange*>>(addressesAtAnyTime());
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
    std::erase_if(m_found, std::bind_front(&TrafficModel::isGone, this));
    addRows(std::exchange(m_found, {}));
    m_inserted.start();
}

bool TrafficModel::isGone(const Row& row) const {
    return m_store->isDropped(*row, m_evicted) && !m_marks.pinned.contains(row->id);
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
            order().keyOf(*row);  // within this slice of time
            return matches(*row);
        });
    } while (!isEnd && clock.elapsed() < kSliceMs && m_found.size() < kMaxRowsInserted);
    if (isEnd) {
        m_more.stop();
    } else {
        m_more.start(0);
    }
}

// One piece of work after the other: filters may decode whole messages.
void TrafficModel::askFilter() {
    m_more.stop();
    if (m_asking.isRunning()) {
        return;
    }
    const bool isSlow =
        order().criteria().column >= SummaryColumn || m_filter.looksAtRow || m_filter.filter->usesPaths();
    std::vector<Row> rows = m_store->since(m_last, isSlow ? kRowsAsked : kSummariesAsked);
    if (rows.empty()) {
        return;
    }
    if (m_records != nullptr) {
        std::uint64_t bytes = 0;
        const auto isBeyond = [&bytes](const Row& row) {
            return std::exchange(bytes, bytes + row->requestBytes() + row->responseBytes()) >= kRecordBytesAsked;
        };
        rows.erase(std::ranges::find_if(rows, isBeyond), rows.end());
    }
    m_marks.adopt(rows);
    std::vector<std::string> texts(rows.size());
    if (m_filter.looksAtRow) {
        m_digests->read(rows);
        // showDigests() cannot ask again, since it must not decompress records in this thread.
        if (m_records != nullptr && m_digests->isReadingUpTo(rows.back()->id)) {
            m_more.start(kDigestWaitMs);
            return;
        }
        std::ranges::transform(rows, texts.begin(), [this](const Row& row) { return allTexts(*row); });
    }
    const auto asked = std::make_shared<const std::vector<Row>>(std::move(rows));
    m_asking.start(
        this,
        [&registry = context().registry(), limits = context().limits(), filter = m_filter, frames = m_frames, asked,
         texts = std::move(texts)](const CancelToken& cancel) {
            std::vector<TrafficFilter::Verdict> verdicts(asked->size());
            SearchTally tally;
            for (std::size_t i = 0; i < asked->size() && !cancel.isCancelled(); ++i) {
                const Exchange& exchange = *(*asked)[i];
                verdicts[i] =
                    filter.judge(registry, exchange, texts[i], frameIn(frames.get(), exchange), limits, cancel, tally);
            }
            return std::pair(std::move(verdicts), std::move(tally));
        },
        [this, asked](const std::pair<std::vector<TrafficFilter::Verdict>, SearchTally>& judged) {
            m_tally.add(judged.second);
            takeAsked(*asked, judged.first);
        });
}

void TrafficModel::takeAsked(const std::vector<Row>& rows, const std::vector<TrafficFilter::Verdict>& verdicts) {
    m_last = rows.back()->id;
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const auto& [isMatch, hit] = verdicts[i];
        const bool isListed = (isMatch && isOfListedSender(*rows[i])) || m_marks.pinned.contains(rows[i]->id);
        if (isListed) {
            m_found.push_back(rows[i]);
        }
        if (m_records == nullptr) {
            continue;
        }
        if (isMatch && hit && isListed) {
            m_records->hits.emplace(rows[i]->id, *hit);
        } else if (isMatch && hit) {
            ++m_records->unlisted;
        }
    }
    lookOn();
}

void TrafficModel::dropEvicted() {
    const std::uint64_t before = std::exchange(m_evicted, m_store->evicted()).count;
    m_digests->dropUpTo(m_evicted.others);
    m_texts.dropUpTo(m_evicted.others);
    if (m_records != nullptr) {
        m_records->hits.erase(m_records->hits.begin(), m_records->hits.upper_bound(m_evicted.others));
    }
    order().dropUpTo(m_evicted.others);
    if (m_evicted.count == before) {
        return;
    }
    const auto gone = std::bind_front(&TrafficModel::isGone, this);
    if (m_evicted.count / kRowsAtOnce != before / kRowsAtOnce) {
        dropUnlisted(gone, m_evicted.others);
    }
    for (const Row& row : dropRows(gone, std::max(m_evicted.background, m_evicted.expired))) {
        m_digests->forget(row->id);
        m_texts.forget(row->id);
        order().forget(row->id);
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
    TrafficOrder::Criteria criteria = order().criteria();
    criteria.isGrouped = byConnection;
    order().reset(criteria);
    reload();
}

// By ids: the store goes on while it is asked one thing after the other.
std::uint64_t TrafficModel::hiddenCount() const {
    const std::uint64_t looked = std::max(numberOf(m_last), m_evicted.count) - m_evicted.count;
    const auto outlived = static_cast<std::uint64_t>(
        std::ranges::count_if(m_marks.pinned, [this](const auto& one) { return m_evicted.contains(*one.second); }));
    return looked + outlived - std::min<std::uint64_t>(looked + outlived, shownCount() + m_found.size());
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
    order().reset(order().criteria());
    m_last = ExchangeId::None;
    m_evicted = m_store->evicted();
    m_found.clear();
    m_tally = {};
    m_records = m_filter.usesRecords() ? std::make_unique<RecordMatches>() : nullptr;
    for (const auto& [id, row] : m_marks.pinned) {
        if (m_evicted.contains(*row)) {
            m_found.push_back(row);
        }
    }
    lookAtSome();
    setRows(*m_store, std::exchange(m_found, {}));
    m_inserted.start();
    endResetModel();
    Q_EMIT lookedOn();
}

const Filter& TrafficModel::filter() const {
    static const Filter kNone;
    if (m_filter.filter == nullptr) {
        return kNone;
    }
    return *m_filter.filter;
}

bool TrafficModel::matches(const Exchange& exchange) {
    if (m_marks.pinned.contains(exchange.id)) {
        return true;
    }
    if (!isOfListedSender(exchange)) {
        return false;
    }
    if (m_filter.filter != nullptr) {
        // It was asked already; only its texts can be others now.
        return m_filter.looksAtRow && m_records == nullptr &&
               m_filter.matches(context().registry(), exchange, allTexts(exchange), frameOf(exchange));
    }
    return m_filter.words.empty() || m_texts.haveAll(exchange.id, m_filter.words, [&] { return allTexts(exchange); });
}

void TrafficModel::showDigests(const std::vector<Row>& rows) {
    insertFound();
    int firstChanged = rowCount();
    int lastChanged = -1;
    for (const Row& row : rows) {
        m_texts.forget(row->id);
        if (const int at = positionOf(row); at >= 0) {
            firstChanged = std::min(firstChanged, at);
            lastChanged = std::max(lastChanged, at);
        } else if (!m_store->isDropped(*row, m_evicted) && row->id <= m_last && isInRange(*row) && matches(*row)) {
            addRows({row});
            Q_EMIT matchesAdded();
        }
    }
    if (lastChanged >= 0) {
        Q_EMIT dataChanged(index(firstChanged, SummaryColumn), index(lastChanged, SummaryColumn));
    }
}

bool TrafficModel::hasCause(const Exchange& exchange) const {
    return m_digests->hasCause(exchange.id);
}

QString TrafficModel::summary(const Exchange& exchange) const {
    QString alteration = alterationText(exchange);
    if (hasCause(exchange)) {
        return m_digests->of(exchange.id) + (alteration.isEmpty() ? QString() : QStringLiteral(" · ") + alteration);
    }
    if (!alteration.isEmpty()) {
        return alteration;
    }
    if (QString brief = briefText(exchange); !brief.isEmpty() && !isOddlyRead(exchange)) {
        return brief;
    }
    const QString text = summaryBesideError(context().registry(), exchange);
    const QString digest = m_digests->of(exchange.id);
    return text.isEmpty() || digest.isEmpty() ? text + digest : QStringLiteral("%1 · %2").arg(text, digest);
}

QModelIndex TrafficModel::indexOf(ExchangeId id) const {
    const Row row = m_marks.pinned.contains(id) ? m_marks.pinned.at(id) : m_store->find(id);
    return row != nullptr ? index(positionOf(row), 0) : QModelIndex();
}

std::uint64_t TrafficModel::frameOf(const Exchange& exchange) const {
    return frameIn(m_frames.get(), exchange);
}

QString TrafficModel::info(const Exchange& exchange) const {
    QString text = isRebuilt(exchange) ? tr("(rebuilt) %1").arg(summary(exchange)) : summary(exchange);
    if (const auto fate = m_deliveryNotes.find(exchange.id); fate != m_deliveryNotes.end()) {
        // A diagnostic would push it out of the cell.
        text = (exchange.notes.empty() || hasCause(exchange) ? QStringLiteral("%1 · %2") : QStringLiteral("%2 · %1"))
                   .arg(text, fate->second);
    }
    return note(exchange.id).isEmpty() ? text : tr("“%1”  %2").arg(note(exchange.id), text);
}

void TrafficModel::sort(int column, Qt::SortOrder direction) {
    const TrafficOrder::Criteria wanted{
        .column = std::max(0, column), .isDescending = direction == Qt::DescendingOrder, .isGrouped = isGrouped()};
    if (wanted != order().criteria()) {
        order().reset(wanted);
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
        column.text = [this, path](const TrafficRow& row) { return fieldCellText(context(), row.exchange, path); };
        appendColumn(std::move(column));
    }
}

QVariant TrafficModel::data(const QModelIndex& index, int role) const {
    if (role == Qt::DisplayRole && index.column() == SummaryColumn && exchange(index) != nullptr) {
        m_digests->show(exchange(index));
    }
    return TrafficRows::data(index, role);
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
