#pragma once

#include "core/workbench/topics/reading_start.h"
#include "core/workbench/topics/topic_reading.h"
#include "ui/pages/topics/models/record_search.h"
#include "ui/pages/topics/models/row_coverage.h"

#include <QObject>

#include <deque>
#include <memory>

namespace brokerscope {

class TopicRowsView;
class Workbench;
class ReadingContext;
struct ListedTopic;
struct TopicScan;

// Whether the filter's text is applied while reading. Otherwise it is applied to the rows, and can change without
// reading again. The filter's group always is.
enum class TextSearch : std::uint8_t { IfRowsMayOverflow, Always, Never };

struct RecordOptions {
    bool isAsked = true;  // false: it pauses before it has read much
    TextSearch textSearch = TextSearch::IfRowsMayOverflow;
    bool isForOneRecord = false;                 // it stops soon after the start
    std::optional<std::int64_t> endOffset = {};  // unlike ReadingStart::until, it is not passed on to later readings
};

// Reads a topic into the rows of a view, and keeps their RowCoverage true. At the limit of rows it stops until
// resume(), unless it follows the log: then the oldest rows are dropped. GUI thread; the view outlives it.
class RecordFeed : public QObject {
    Q_OBJECT

public:
    explicit RecordFeed(TopicRowsView& rows) : m_rows(rows) {}

    // Call the view's begin() first.
    void begin(Workbench& workbench, const ReadingContext& context, const ListedTopic& topic, const ReadingStart& start,
               const RecordOptions& options);
    void clear();
    void cancel();
    void togglePause();
    void resume();  // at the limit, the next rows take the place of those that are kept
    void setSizes(const ListedTopic& topic);

    bool hasReading() const { return m_reading != nullptr; }  // going on or over
    bool isReading() const;
    TopicReadingStatus status() const;  // only if hasReading()
    const ReadingStart& start() const { return m_start; }
    const RecordOptions& options() const { return m_options; }
    const RecordSearch& search() const { return m_search; }  // what is applied while reading; empty: nothing

Q_SIGNALS:
    void statusChanged();
    void settled();  // the rows have reached the end of the log or their limit, or reading has ended

private:
    TopicScan makeScan();
    SharedTopicPiece thinned(const SharedTopicPiece& chunk);
    void take();
    void appendWaiting(bool mayDrop);
    void updateCoverage(const TopicReadingStatus& status);

    TopicRowsView& m_rows;
    ReadingStart m_start;
    RecordOptions m_options;
    RecordSearch m_search;
    RowCoverage m_coverage;
    std::deque<SharedTopicPiece> m_waiting;  // there is no room for the first of them
    bool m_isSettled = false;
    bool m_countsCommits = false;  // long runs of them are not kept
    std::uint64_t m_readRows = 0;
    std::unique_ptr<TopicReading> m_reading;
};

}  // namespace brokerscope
