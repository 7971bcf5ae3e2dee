// window_bench SEGMENT ROWS: how long the window takes to show a segment, a keystroke in a large request and frames of
// a large answer, and to filter so many exchanges, for scripts/bench.sh ui. Offscreen; painting is part of what is
// measured.
#include "core/base/hex.h"
#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/records/batch_iterator.h"
#include "core/records/compression/compression_type.h"
#include "core/records/compression/decompressor.h"
#include "core/schema/definitions/api_keys.h"
#include "tests/bench/turn_meter.h"
#include "tests/unit/ui/models/fetched_records.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/forms/draft_form.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/search/message_search.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/files/batch_list_model.h"
#include "ui/pages/files/file_view.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/models/traffic_series.h"
#include "ui/pages/traffic/traffic_chart.h"
#include "ui/pages/traffic/traffic_delegate.h"
#include "ui/style/application_style.h"
#include "ui/style/fonts.h"
#include "ui/widgets/tables/plain_table.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QFile>
#include <QKeyEvent>
#include <QScrollBar>
#include <QTableView>
#include <QThreadPool>
#include <QTimer>
#include <QTreeView>

#include <fmt/format.h>

using namespace brokerscope;

namespace {

double millis(const QElapsedTimer& clock) {
    return static_cast<double>(clock.nsecsElapsed()) / 1e6;
}

// When a table first paints rows.
class FirstRows : public QObject {
public:
    FirstRows(QTableView& table, const QElapsedTimer& clock) : m_table(table), m_clock(clock) {
        table.viewport()->installEventFilter(this);
    }
    double millisOf() const { return m_millis; }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        const bool isFirst = event->type() == QEvent::Paint && m_millis < 0 && m_table.model()->rowCount() > 0;
        if (isFirst) {
            // After the table has painted them.
            QTimer::singleShot(0, this, [this] { m_millis = m_millis < 0 ? millis(m_clock) : m_millis; });
        }
        return QObject::eventFilter(watched, event);
    }

private:
    QTableView& m_table;
    const QElapsedTimer& m_clock;
    double m_millis = -1;
};

template <typename Condition>
void runUntil(Condition condition) {
    QEventLoop loop;
    QTimer check;
    QObject::connect(&check, &QTimer::timeout, &loop, [&] {
        if (condition()) {
            loop.quit();
        }
    });
    check.start(1);
    loop.exec();
}

int openSegment(const QString& path) {
    FilesPage page(brokerscope::testing::reading());
    page.resize(1280, 800);
    page.show();
    QApplication::processEvents();
    QElapsedTimer clock;
    const FirstRows first(page.view().table(), clock);
    bench::TurnMeter turns;
    clock.start();
    page.open({path});
    runUntil([&] { return first.millisOf() >= 0 && !page.view().isReading(); });
    fmt::print("open segment   first rows painted {:8.1f} ms   whole list {:8.1f} ms   longest turn {:6.1f} ms   {}\n",
               first.millisOf(), millis(clock), turns.takeLongestMs(), page.view().status().toStdString());
    const auto batches = page.view().batches().rowCount();
    QThreadPool::globalInstance()->waitForDone();
    return batches > 0 ? 0 : 1;
}

// The processor time of `change(i)`, and of all the painting that follows from it.
template <typename Change>
void printFrames(const char* title, Change change) {
    constexpr int kFrames = 100;
    std::vector<double> times;
    QApplication::processEvents();
    for (int frame = 0; frame < kFrames; ++frame) {
        const double before = bench::threadMillis();
        change(frame);
        QApplication::processEvents();
        QApplication::processEvents();
        times.push_back(bench::threadMillis() - before);
    }
    std::ranges::sort(times);
    fmt::print("{:44} median {:6.1f} ms   worst {:6.1f} ms\n", title, times[kFrames / 2], times.back());
}

void printScrolling(const char* title, QAbstractScrollArea& view) {
    QScrollBar& bar = *view.verticalScrollBar();
    printFrames(title, [&bar](int frame) {
        bar.setValue(static_cast<int>(std::int64_t{bar.maximum()} * (frame * 37 % 100) / 99));
    });
}

void printTyping(const char* title, ComposePage& page, const QString& path) {
    page.request().form().goTo(path);
    const auto type = [&page](int /*frame*/) {
        QKeyEvent key(QEvent::KeyPress, Qt::Key_X, {}, QStringLiteral("x"));
        QApplication::sendEvent(page.focusWidget(), &key);
    };
    page.request().form().view()->setFocus();
    type(0);  // which opens the editor
    const std::size_t before = page.request().frame().size();
    printFrames(title, type);
    fmt::print("  the keys added {} bytes to its {}\n",
               static_cast<std::int64_t>(page.request().frame().size() - before), before);
}

void typeInLargeRequests() {
    Workbench workbench;
    ComposePage page(workbench, brokerscope::testing::reading());
    page.resize(1280, 800);
    page.show();
    DraftModel& draft = page.draft();
    QString lines;
    for (int line = 0; line < 10'000; ++line) {
        lines += QStringLiteral("payments.settled.%1\n").arg(line);
    }
    draft.editor().addLines(draft.indexOfPath(QStringLiteral("topics")), lines);
    printTyping("keystroke in a request of 10 000 elements", page, QStringLiteral("topics[5000].name"));

    page.chooseApi(api_key::kProduce);
    const QString batch = QStringLiteral("topicData[0].partitionData[0].records[0].");
    draft.editor().addLines(draft.indexOfPath(batch + QStringLiteral("records")), lines);
    printTyping("keystroke in a batch of 10 000 records", page, batch + QStringLiteral("records[5000].value"));
    draft.setData(draft.indexOfPath(batch + QStringLiteral("compression")), static_cast<int>(CompressionType::Zstd));
    printTyping("the same with zstd", page, batch + QStringLiteral("records[5001].value"));
    printScrolling("scrolling its records", *page.request().form().view());
}

// ListGroups v0: a million groups with ids of 100 bytes.
void scrollLargeAnswer() {
    ByteBuffer frame = *fromHex("00000000 00000001 0000 000f4240");
    for (int group = 0; group < 1'000'000; ++group) {
        fmt::format_to(std::back_inserter(frame), "{0}{1}{2:0100}{0}{0}", '\0', '\x64', group);
    }
    fitFrameSize(frame);
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    Inspector inspector(registry);
    inspector.resize(1280, 800);
    inspector.show();
    inspector.setDocument(brokerscope::testing::documentOf(
        decodeResponseFrame(registry, api_key::kListGroups, 0, std::make_shared<const ByteBuffer>(std::move(frame)))));
    inspector.goToPath(QStringLiteral("groups[500000].groupId"));
    QThreadPool::globalInstance()->waitForDone();
    printScrolling("scrolling the tree of an answer of 104 MB", inspector.fieldTree());
    printScrolling("scrolling its bytes", inspector.bytesPane().hexView());
}

// Fetch v4 with one partition of 100 MB of JSON records, in batches of 1,000.
std::shared_ptr<const ValueTree> largeFetch(CompressionType compression) {
    constexpr int kBatches = 500;
    constexpr int kRecordsPerBatch = 1000;
    std::vector<std::string> values;
    for (int record = 0; record < kRecordsPerBatch; ++record) {
        const auto id = static_cast<std::uint32_t>(record) * 2654435761U;
        values.push_back(fmt::format(R"({{"id":{},"customer":"{:08x}","note":"{:.>125}"}})", record, id, id));
    }
    const ByteBuffer batch = *fromHex(brokerscope::testing::batchHex(static_cast<int>(compression), 0, values));
    ByteBuffer frame =
        *fromHex(fmt::format("00000000 00000001 00000000 00000001 0001 74 00000001 00000000 0000 {} {:08x}",
                             std::string(40, '0'), batch.size() * kBatches));
    for (int i = 0; i < kBatches; ++i) {
        frame.insert(frame.end(), batch.begin(), batch.end());
    }
    fitFrameSize(frame);
    return decodeResponseFrame(SchemaRegistry::embedded(), api_key::kFetch, 4,
                               std::make_shared<const ByteBuffer>(std::move(frame)));
}

void scrollLargeFetch() {
    Inspector inspector(SchemaRegistry::embedded());
    inspector.resize(1280, 800);
    inspector.show();
    inspector.setDocument(brokerscope::testing::documentOf(largeFetch(CompressionType::None)));
    BytesPane& bytes = inspector.bytesPane();
    runUntil([&] { return !bytes.isOpening() && inspector.document()->parts().size() > 1; });
    printScrolling("scrolling the bytes of 100 MB of records", bytes.hexView());
    QElapsedTimer clock;
    clock.start();
    runUntil([&] { return !bytes.isOpening(); });
    fmt::print("  their fields are highlighted {:.0f} ms after the last step\n", millis(clock));
}

// A text that is nowhere, beside the decompression of the same batches alone.
void searchZstdRecords() {
    const auto document = brokerscope::testing::documentOf(largeFetch(CompressionType::Zstd));
    QElapsedTimer clock;
    clock.start();
    std::size_t size = 0;
    Decompressor decompressor;
    BatchIterator batches(NodeRef::root(document->message()).find(brokerscope::testing::kRecordsPath)->content());
    for (BatchEntry batch; batches.next(batch); size += decompressor.output().size()) {
        constexpr std::size_t kBatchHeaderBytes = 61;
        decompressor.run(CompressionType::Zstd, batch.bytes.subspan(kBatchHeaderBytes));
    }
    const double decompressing = millis(clock);
    for (const auto& [mode, name] : {std::pair{SearchMode::Text, "text"}, {SearchMode::Value, "a value"}}) {
        clock.restart();
        const auto result =
            searchMessage(*searchableCopy(*document),
                          {mode, QStringLiteral("absent"), {}, false, FieldTexts(SchemaRegistry::embedded())});
        fmt::print(
            "search for {} in {} MB of zstd records {:.0f} ms, {} parts skipped: {:.1f} times their decompression\n",
            name, size / 1'000'000, millis(clock), result->skippedParts, millis(clock) / decompressing);
    }
}

// As Linux tells it; 0 elsewhere.
std::int64_t residentBytes() {
    QFile status(QStringLiteral("/proc/self/status"));
    const QString text = status.open(QIODevice::ReadOnly) ? QString::fromLatin1(status.readAll()) : QString();
    return 1024 * text.section(QLatin1String("VmRSS:"), 1).section(u'k', 0, 0).toLongLong();
}

Exchange sample(std::size_t number) {
    Exchange exchange;
    exchange.connection = ConnectionId{static_cast<std::uint32_t>(number % 7)};
    exchange.brokerId = static_cast<std::int32_t>(number % 3);
    exchange.apiKey = static_cast<std::int16_t>(number % 40);
    exchange.apiVersion = 3;
    exchange.correlationId = static_cast<std::int32_t>(number);
    exchange.request = std::make_shared<const ByteBuffer>(54);
    exchange.response = std::make_shared<const ByteBuffer>(204);
    exchange.times = {static_cast<std::int64_t>(1'700'000'000'000 + number), 1, 100, 200, 3'000'000, 4'100'000};
    exchange.noResponseByDesign = true;  // says what it is: nothing is left to be read in the background
    return exchange;
}

void measureChart(TrafficModel& model) {
    TrafficChart chart(SchemaRegistry::embedded(), model);
    chart.resize(1280, 130);
    chart.show();
    const auto measure = [&](const QString& title, const std::function<void()>& change) {
        QElapsedTimer clock;
        bench::TurnMeter turns;
        clock.start();
        change();
        runUntil([&] { return chart.isCurrent() && model.waitingCount() == 0; });
        fmt::print("chart {:20} complete {:8.1f} ms   longest turn {:6.1f} ms\n", title.toStdString(), millis(clock),
                   turns.takeLongestMs());
    };
    for (int grouping = chart.grouping().count() - 1; grouping >= 0; --grouping) {
        measure(chart.grouping().itemText(grouping), [&] { chart.grouping().setCurrentIndex(grouping); });
    }
    const TimeChart::Data periods = chart.plot().periods();
    const auto rangeOf = [&periods](int count) {
        return std::pair(periods.fromMs, periods.fromMs + count * periods.stepMs);
    };
    printFrames("dragging in the chart", [&](int frame) { chart.plot().setRange(rangeOf(frame)); });
    measure(QStringLiteral("range"), [&] { model.setTimeRange(rangeOf(10)); });
    measure(QStringLiteral("range cleared"), [&] { model.setTimeRange({}); });
}

// Produce v3 and Fetch v4 in turns, each with 100 bytes of records for one of 20 topics.
void compareCharts(std::size_t count) {
    constexpr int kTopics = 20;
    constexpr int kPairs = 3;
    const std::string records = "00000064" + std::string(200, '0');
    std::vector<std::shared_ptr<const Exchange>> exchanges;
    for (std::size_t number = 0; number < count; ++number) {
        const std::string topic = "00000001 0009" + toHex(asBytes(fmt::format("orders-{:02}", number / 2 % kTopics)));
        const bool isFetch = number % 2 != 0;
        ByteBuffer frame = *fromHex(
            isFetch
                ? "00000000 00000001 00000000" + topic + "00000001 00000000 0000" + std::string(40, '0') + records
                : "00000000 0000 0003 00000001 0003617070 ffff ffff 00007530" + topic + "00000001 00000000" + records);
        fitFrameSize(frame);
        Exchange exchange = sample(number);
        exchange.apiKey = isFetch ? api_key::kFetch : api_key::kProduce;
        exchange.apiVersion = isFetch ? 4 : 3;
        (isFetch ? exchange.response : exchange.request) = std::make_shared<const ByteBuffer>(std::move(frame));
        exchanges.push_back(std::make_shared<const Exchange>(std::move(exchange)));
    }
    const auto timeOf = [&exchanges](TrafficGrouping grouping) {
        QElapsedTimer clock;
        clock.start();
        trafficSeries(SchemaRegistry::embedded(), exchanges, TrafficMeasure::Bytes, grouping, {});
        return millis(clock);
    };
    for (int pair = 0; pair < kPairs; ++pair) {
        const double byApi = timeOf(TrafficGrouping::Api);
        const double byTopic = timeOf(TrafficGrouping::Topic);
        fmt::print("chart of records by API {:.0f} ms, by topic {:.0f} ms: {:.1f} times\n", byApi, byTopic,
                   byTopic / byApi);
    }
}

void filterExchanges(std::size_t count) {
    const std::int64_t before = residentBytes();
    const auto store = std::make_shared<ExchangeStore>(ExchangeStoreLimits{count, std::uint64_t{1} << 40});
    for (std::size_t i = 0; i < count; ++i) {
        store->append(sample(i));
    }
    TrafficModel model(brokerscope::testing::reading(), store);
    const std::unique_ptr<QTableView> view(makePlainTable(model, nullptr, {}, nullptr));
    QTableView& table = *view;
    table.setItemDelegate(new TrafficDelegate(SchemaRegistry::embedded(), model, table));
    table.resize(1280, 800);
    table.show();
    runUntil([&] { return model.waitingCount() == 0; });
    fmt::print("memory of a kept exchange with 258 B of frames: {} B\n",
               (residentBytes() - before) / static_cast<std::int64_t>(count));
    printScrolling("scrolling the exchanges", table);
    measureChart(model);
    for (const char* text : {"api:Metadata", "latency>1ms", "error!=NONE", "response.errorCode:0", "m", "metadata v3 1",
                             "", "nothing has this"}) {
        QElapsedTimer clock;
        bench::TurnMeter turns;
        clock.start();
        model.setFilter(*TrafficFilter::parse(SchemaRegistry::embedded(), QString::fromLatin1(text)));
        runUntil([&] { return model.rowCount() > 0 || model.waitingCount() == 0; });
        const double first = millis(clock);
        runUntil([&] { return model.waitingCount() == 0; });
        fmt::print("filter {:22}   first rows {:7.1f} ms   all rows {:8.1f} ms   longest turn {:6.1f} ms   {} of {}\n",
                   fmt::format("\"{}\"", text), first, millis(clock), turns.takeLongestMs(), model.rowCount(), count);
    }
    model.setFilter(*TrafficFilter::parse(SchemaRegistry::embedded(), QStringLiteral("response.errorCode:7")));
    runUntil([&] { return model.waitingCount() <= count / 2; });
    QElapsedTimer clock;
    clock.start();
    model.setFilter(*TrafficFilter::parse(SchemaRegistry::embedded(), {}));
    runUntil([&] { return model.rowCount() > 0; });
    fmt::print("a filter by a path, cancelled halfway: rows again after {:.1f} ms\n", millis(clock));
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 3) {
        fmt::print(stderr, "usage: window_bench SEGMENT ROWS\n");
        return 2;
    }
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) {
        qputenv("QT_QPA_PLATFORM", "offscreen");
    }
    QApplication application(argc, argv);
    applyStyle(application, Theme::Light, kStandardFontSize);
    const int status = openSegment(QString::fromLocal8Bit(argv[1]));
    filterExchanges(std::strtoull(argv[2], nullptr, 10));
    compareCharts(std::strtoull(argv[2], nullptr, 10));
    typeInLargeRequests();
    scrollLargeAnswer();
    scrollLargeFetch();
    searchZstdRecords();
    return status;
}
