#include "ui/pages/topics/record_feed.h"

#include "core/storage/consumer_offsets/group_type.h"
#include "core/workbench/topics/topic_scan.h"
#include "ui/pages/topics/models/commit_thinning.h"
#include "ui/pages/topics/models/log_gaps.h"
#include "ui/pages/topics/models/row_matches.h"
#include "ui/pages/topics/models/topic_list_model.h"
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/models/topic_words.h"
#include "ui/pages/topics/topic_rows_view.h"

#include <QDateTime>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::uint64_t kMaxRowsAfterRecord = 50'000;
constexpr std::uint64_t kMinChunksInLimit = 8;

auto rowMatcher(const Filter& filter, const TopicRowContext& context) {
    return [filter, fields = std::make_shared<TopicRowFields>(context)](PendingRow& row, SearchTally& tally) {
        fields->setRow(row);
        return matchingOutcomes(filter, *fields, tally) != 0;
    };
}

bool searchesText(const ListedTopic& topic, const ReadingStart& start, TextSearch wanted) {
    if (wanted != TextSearch::IfRowsMayOverflow) {
        return wanted == TextSearch::Always;
    }
    return start.follow || (start.from != FetchFrom::BeforeEnd && !isKnownToBeSmall(topic, start.partition));
}

}  // namespace

void RecordFeed::begin(Workbench& workbench, const ReadingContext& context, const ListedTopic& topic,
                       const ReadingStart& start, const RecordOptions& options) {
    clear();
    const TopicRowContext& rowContext = m_rows.model().context();
    m_start = start;
    m_options = options;
    m_search = m_rows.filterBar().search();
    if (!searchesText(topic, start, options.textSearch)) {
        m_search.text.clear();
    }
    m_countsCommits = !m_search.group.isEmpty() && m_search.text.isEmpty() && !start.follow && !start.isLatest &&
                      options.textSearch != TextSearch::Never && !isKnownToBeSmall(topic, start.partition);
    m_coverage.partition = m_start.partition;
    m_coverage.group = m_search.group;
    m_coverage.hasOnlyMatches = !m_search.text.isEmpty();
    m_coverage.hasOnlyLatest = start.isLatest;
    if (topic.isOfCluster()) {
        m_coverage.untilMs = QDateTime::currentMSecsSinceEpoch();
    }
    TopicRowOptions rows;
    rows.decodedAs = rowContext.decodedAs;
    rows.nameOf = rowContext.nameOf;
    rows.limits = rowContext.limits;
    rows.topic = rowContext.topic;
    rows.hasInfo = true;
    rows.payloads = rowContext.payloads;
    TopicScan scan = makeScan();
    if (!m_options.isAsked && topic.isOfCluster() && !isKnownToBeSmall(topic, m_start.partition)) {
        scan.pauseAfterBytes = kUnaskedPauseBytes;
    }
    ReadingStart fetched = start;
    if (options.endOffset) {
        fetched.until = {ReadingEnd::Kind::Offset, *options.endOffset};
    }
    auto source =
        topicSource(workbench, context, topic, fetched, scan.isSearch() ? KeptResponses::Small : KeptResponses::All);
    m_reading = std::make_unique<TopicReading>(context.registry(), std::move(source), std::move(rows), std::move(scan));
    // Queued calls of a feed that is gone are dropped; the reading goes before the feed.
    m_reading->setNotice([this] { QMetaObject::invokeMethod(this, &RecordFeed::take, Qt::QueuedConnection); });
    updateCoverage(m_reading->status());
    setSizes(topic);
    m_reading->start();
}

TopicScan RecordFeed::makeScan() {
    const TopicRowsModel& model = m_rows.model();
    TopicScan scan;
    scan.chunkRows = std::clamp<std::uint64_t>(model.limits().rows / kMinChunksInLimit, 1, scan.chunkRows);
    if (!m_search.group.isEmpty()) {
        scan.group = m_search.group.toStdString();
    }
    if (!m_search.text.isEmpty()) {
        scan.matches = rowMatcher(m_search.filter, model.context());
    }
    if (model.context().decodedAs == kOffsetsTopic) {
        const auto gaps = std::make_shared<LogGaps>(model.context().limits);
        m_coverage.gaps = gaps;
        scan.takeEntry = [gaps](const TopicEntry& entry) {
            gaps->take(entry);
            return true;
        };
    }
    return scan;
}

void RecordFeed::clear() {
    m_reading.reset();
    m_waiting.clear();
    m_start = {};
    m_options = {};
    m_search = {};
    m_coverage = {};
    m_rows.model().setCoverage(m_coverage);
    m_isSettled = false;
    m_readRows = 0;
}

void RecordFeed::cancel() {
    if (m_reading != nullptr) {
        m_reading->stop();
    }
}

void RecordFeed::togglePause() {
    if (m_reading == nullptr) {
        return;
    }
    if (status().isPaused) {
        resume();
    } else {
        m_reading->setPaused(true);
        take();
    }
}

void RecordFeed::resume() {
    if (m_reading == nullptr) {
        return;
    }
    if (!m_waiting.empty()) {
        TopicRowsModel& model = m_rows.model();
        if (model.waitingCount() == 0 && m_rows.filterBar().search().includes(m_search)) {
            m_coverage.replacedRows += model.keptCount();
            m_coverage.replacedMatches += model.matchCount();
        }
        model.dropAll();
        m_rows.awaitFirst();
    }
    m_isSettled = false;
    m_reading->setPaused(false);
    take();
}

void RecordFeed::setSizes(const ListedTopic& topic) {
    m_coverage.partitionBytes = bytesOf(topic, m_coverage.partition);
    m_coverage.topicBytes = topic.bytes;
    m_rows.model().setCoverage(m_coverage);
}

bool RecordFeed::isReading() const {
    return m_reading != nullptr && m_waiting.empty() && !m_reading->status().isOver;
}

TopicReadingStatus RecordFeed::status() const {
    return m_reading->status();
}

void RecordFeed::appendWaiting(bool mayDrop) {
    if (mayDrop && !m_waiting.empty()) {
        m_rows.append({m_waiting.begin(), m_waiting.end()});
        m_waiting.clear();
    }
    while (!m_waiting.empty()) {
        if (!m_rows.model().hasRoomFor(*m_waiting.front()) && !m_rows.isAwaitingRecord()) {
            m_reading->setPaused(true);
            return;
        }
        const SharedTopicPiece chunk = m_waiting.front();
        m_waiting.pop_front();
        m_rows.append({chunk});
    }
}

SharedTopicPiece RecordFeed::thinned(const SharedTopicPiece& chunk) {
    m_readRows += chunk->rows.size();
    if (!m_countsCommits || m_readRows <= kNewestInternalRecords) {
        return chunk;
    }
    SharedTopicPiece rest = withoutInnerCommits(*chunk);
    m_coverage.omittedRecords += chunk->rows.size() - rest->rows.size();
    return rest;
}

void RecordFeed::take() {
    if (m_reading == nullptr) {
        return;
    }
    // Before the chunks, so that it never claims more than they hold.
    const TopicReadingStatus status = m_reading->status();
    for (const SharedTopicPiece& chunk : m_reading->take()) {
        m_waiting.push_back(thinned(chunk));
    }
    Q_EMIT statusChanged();  // first, so that a message about an awaited record stays
    const bool isAtEnd = m_coverage.progress == RowProgress::Done;
    appendWaiting(m_start.follow && (isAtEnd || !m_coverage.isSearch()));
    updateCoverage(status);
    const bool isSettled = m_coverage.progress == RowProgress::Done || m_coverage.progress == RowProgress::AtRowLimit;
    m_rows.append({}, isSettled);
    if (!m_waiting.empty()) {
        Q_EMIT statusChanged();  // it was paused
    }
    if (m_options.isForOneRecord && status.records > kMaxRowsAfterRecord) {
        m_reading->cancel();
    }
    if (!status.isOver && m_reading->status().isOver) {
        take();  // it ended meanwhile, and no further notice comes
    } else if (isSettled && !std::exchange(m_isSettled, true)) {
        Q_EMIT settled();
    }
}

void RecordFeed::updateCoverage(const TopicReadingStatus& status) {
    const ReadingStart& start = m_start;
    const bool hasProblem = status.problem || std::ranges::any_of(status.partitions, [](const auto& partition) {
                                return partition.problem && (partition.problem->isFinal || partition.problem->isGap);
                            });
    const bool isAtEnd = status.isCaughtUp() && (status.isOver || start.follow);
    m_coverage.progress = RowProgress::Reading;
    if (!m_waiting.empty()) {
        m_coverage.progress = RowProgress::AtRowLimit;
    } else if (status.isPaused) {
        m_coverage.progress = RowProgress::Paused;
    } else if (status.isOver || isAtEnd) {
        m_coverage.progress = RowProgress::Done;
    }
    const bool isFromStart = start.from == FetchFrom::Beginning || (isAtEnd && !isPartialReading(status, start));
    m_coverage.hasStart = isFromStart && m_rows.model().evictedCount() == 0;
    const bool isEmptyFile = status.isOver && !status.isCancelled && status.wanted == 0;
    m_coverage.hasEnd =
        (isAtEnd || isEmptyFile) && m_waiting.empty() && (!hasProblem || (status.isCancelled && isAtEnd));
    m_coverage.hasEnd = m_coverage.hasEnd && !start.until.isSet() && !m_options.endOffset;
    if (start.follow && isAtEnd && !status.isOver && !status.isPaused) {
        m_coverage.untilMs = RowCoverage().untilMs;
    } else if (start.follow) {
        m_coverage.untilMs = std::min<std::int64_t>(m_coverage.untilMs, QDateTime::currentMSecsSinceEpoch());
    }
    m_coverage.percent = status.percent();
    m_coverage.recordsRead = status.records;
    m_coverage.faults = status.faults;
    m_coverage.partitionsRead = status.partitions.size();
    m_coverage.search = status.search;
    m_rows.model().setCoverage(m_coverage);
}

}  // namespace brokerscope
