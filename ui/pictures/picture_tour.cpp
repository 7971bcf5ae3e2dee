#include "ui/pictures/picture_tour.h"

#include "core/schema/definitions/api_keys.h"
#include "ui/forms/draft_form.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/comparison_window.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/records_pane.h"
#include "ui/inspector/save_bytes.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/message/record_table_model.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/files/batch_list_model.h"
#include "ui/pages/files/file_view.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pages/reference/reference_definition.h"
#include "ui/pages/reference/reference_page.h"
#include "ui/pages/reference/reference_partition.h"
#include "ui/pages/reference/reference_primitives.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/pictures/cut_texts.h"
#include "ui/pictures/manual_scenes.h"
#include "ui/pictures/workload_scenes.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/tables/column_fitter.h"
#include "ui/widgets/title_bar.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>
#include <QTableView>
#include <QTextStream>
#include <QTimer>
#include <QTreeView>

#include <array>
#include <chrono>

namespace brokerscope {

namespace {

constexpr QSize kSideWindowSize{1280, 860};  // whatever the screen is
const QString kTourBatch = QStringLiteral("topicData[0].partitionData[0].records[0].");
constexpr int kHeartbeat = 12;
constexpr int kCreateTopics = 19;
constexpr int kDescribeConfigs = 32;
constexpr std::array<int, 6> kSentApis{10, 2, 16, kHeartbeat, kDescribeConfigs, api_key::kMetadata};
constexpr std::size_t kVersionOffset = 6;  // after the size prefix and the API key
constexpr std::uint8_t kNoVersion = 99;
constexpr std::chrono::milliseconds kPause{600};    // for an answer, and for the layout to come to rest
constexpr std::chrono::milliseconds kRepaint{150};  // for the other colours

}  // namespace

PictureTour::PictureTour(MainWindow& window, QString directory, QSize size, QStringList files)
    : m_window(window), m_directory(std::move(directory)), m_size(size), m_files(std::move(files)) {}

bool PictureTour::begin(std::size_t chapter, const std::function<void()>& connectWindow) {
    const auto all = chapters();
    if (chapter >= all.size()) {
        return false;
    }
    all[chapter]();
    m_window.resize(m_size);
    m_window.show();
    if (!QDir().mkpath(m_directory)) {
        fail(tr("The folder %1 could not be created.").arg(m_directory));
    } else if (m_needsCluster) {
        connect(&m_window, &MainWindow::connected, this, &PictureTour::next);
        connect(&m_window, &MainWindow::connectFailed, this, &PictureTour::fail);
        connectWindow();
    } else {
        next();
    }
    return true;
}

// Within a chapter, the pictures of the manual come before the scenes that provoke errors.
std::vector<std::function<void()>> PictureTour::chapters() {
    std::vector<std::function<void()>> all{
        [this] { makeStartSteps(); },    [this] { makeComposeSteps(); },
        [this] { makeExchangeSteps(); }, [this] { makeToolSteps(); },
        [this] { makeKeepingSteps(); },  [this] { makeTrafficSteps(); },
        [this] { makeGroupSteps(); },    [this] { addSampleTimelineScenes(*this, m_window); },
        [this] { makeTopicSteps(); },    [this] { makeReferenceSteps(); },
    };
    if (!m_demoLogDirectory.isEmpty()) {
        all.emplace_back([this] { addDemoBrokerScenes(*this, m_window, m_demoLogDirectory); });
        all.emplace_back([this] { addConversationScene(*this, m_window); });
        all.emplace_back([this] { addWorkloadScenes(*this, m_window, m_demoLogDirectory); });
    }
    return all;
}

void PictureTour::addSampleRequests() {
    for (const int key : kSentApis) {
        addStep([this, key] { send(key); });
    }
}

void PictureTour::makeComposeSteps() {
    addStep([this] { send(api_key::kMetadata); });
    addScene(QStringLiteral("compose"), [this] {
        m_window.compose().request().form().goTo(QStringLiteral("allowAutoTopicCreation"));
        m_window.compose().response().inspector().setView(Inspector::View::TreeAndHex);
        choosePlace(QStringLiteral("brokers[0].host"));
    });
    if (!m_demoLogDirectory.isEmpty()) {
        addStep([this] {
            composeRecords();
            DraftModel& draft = m_window.compose().draft();
            for (const char* path : {"topicData[0].name", "topicData[0].topicId"}) {
                draft.setData(draft.indexOfPath(QLatin1String(path)), QStringLiteral("customers"));
            }
            m_window.compose().sendNow(true);
        });
        addScene(QStringLiteral("compose-produce-result"), [this] {
            m_window.compose().request().form().goTo(kTourBatch + QStringLiteral("records[0].key"));
            m_window.compose().request().form().goTo(kTourBatch + QStringLiteral("records[0].value"));
        });
    }
}

void PictureTour::makeExchangeSteps() {
    addSampleRequests();
    addScene(QStringLiteral("compose-bytes"), [this] { m_window.compose().setEditingBytes(true); });
    addScene(QStringLiteral("compose-refused"), [this] { refuse(); });
    addScene(QStringLiteral("compose-error"), [this] {
        m_window.compose().setEditingBytes(false);
        m_window.compose().chooseApi(kHeartbeat);
        m_window.compose().sendNow(false);
    });
    addStep([this] { choosePlace(QStringLiteral("errorCode")); });
    addStep([this] { send(kDescribeConfigs); });
    addScene(QStringLiteral("compose-long"), [this] { choosePlace(QStringLiteral("results[0].configs[0].value")); });
    addStep([this] { sendUnknownVersion(); });
    addScene(QStringLiteral("compose-remark"), [this] { choosePlace(QStringLiteral("errorCode")); });
    addScene(QStringLiteral("compose-problems"), [this] { makeProblems(); });
    addScene(QStringLiteral("compose-change"), [this] { send(kCreateTopics); });
    makeComposerSteps();
    addScene(QStringLiteral("traffic"), [this] {
        m_window.showPage(Page::Traffic);
        chooseLastExchange();
    });
    makeRecordSteps();
    makeInspectorSteps();
    makeFileSteps();
}

void PictureTour::makeStartSteps() {
    m_needsCluster = false;
    addScene(QStringLiteral("start"), [] {});
    makeFrameSteps();
    addScene(QStringLiteral("unreachable"), [this] { m_window.connectTo(QStringLiteral("127.0.0.1:1")); });
}

void PictureTour::addWindowScene(const QString& name, QWidget& window, std::function<void()> prepare) {
    addScene(name, std::move(prepare), &window);
    addStep([&window] { window.hide(); });
}

// The records of a Produce request: as they should be, and with a checksum that is set by hand.
void PictureTour::makeComposerSteps() {
    addScene(QStringLiteral("compose-records"), [this] { composeRecords(); });
    addScene(QStringLiteral("compose-records-wrong"), [this] {
        DraftModel& draft = m_window.compose().draft();
        draft.setData(draft.indexOfPath(kTourBatch + QStringLiteral("compression")),
                      static_cast<int>(CompressionType::Zstd));
        draft.setData(draft.indexOfPath(kTourBatch + QStringLiteral("crc")), QStringLiteral("0x12345678"));
        m_window.compose().request().form().goTo(kTourBatch + QStringLiteral("crc"));
    });
}

void PictureTour::composeRecords() {
    m_window.compose().chooseApi(api_key::kProduce);
    DraftModel& draft = m_window.compose().draft();
    const QString record = kTourBatch + QStringLiteral("records[0].");
    draft.setData(draft.indexOfPath(record + QStringLiteral("key")), QByteArray("o-1"));
    draft.setData(draft.indexOfPath(record + QStringLiteral("value")), QByteArray(R"({"order":4711})"));
    draft.addLines(draft.indexOfPath(record + QStringLiteral("headers")), QStringLiteral("trace\tab"));
    m_window.compose().request().form().goTo(record + QStringLiteral("headers[0]"));
    m_window.compose().request().form().goTo(record + QStringLiteral("value"));
}

// A Fetch answer: its records as a table, and one of them in its decompressed batch.
void PictureTour::makeRecordSteps() {
    addStep([this] {
        m_window.compose().setEditingBytes(false);
        send(api_key::kFetch);
    });
    addStep([this] {
        m_window.showPage(Page::Traffic);
        chooseLastExchange();
    });
    addStep([this] { m_window.traffic().inspector().setView(Inspector::View::Records); });
    addScene(QStringLiteral("records"), [this] { chooseRecord(m_window.traffic().inspector(), 3); });
    addScene(QStringLiteral("record-bytes"),
             [this] { m_window.traffic().inspector().setView(Inspector::View::TreeAndHex); });
}

// The first and the last DescribeConfigs answer against each other; bookmarks and another layout of the bytes.
void PictureTour::makeInspectorSteps() {
    const auto choose = [this](bool first) {
        const TrafficModel& rows = m_window.traffic().model();
        QModelIndex chosen;
        for (int row = 0; row < rows.rowCount(); ++row) {
            const auto exchange = rows.exchange(rows.index(row, 0));
            const bool isConfigs = exchange->apiKey == kDescribeConfigs && exchange->response != nullptr;
            if (isConfigs && !(first && chosen.isValid())) {
                chosen = rows.index(row, 0);
            }
        }
        m_window.traffic().table().setCurrentIndex(chosen);
    };
    const auto shown = [this] {
        const Inspector& inspector = m_window.traffic().inspector();
        return ComparedMessage{inspector.titleBar().heading(), inspector.document()};
    };
    addStep([choose] { choose(true); });
    addStep([this, choose, shown] {
        m_compared = shown();
        choose(false);
    });
    ComparisonWindow& window = m_window.comparison();
    window.resize(kSideWindowSize);
    addScene(
        QStringLiteral("compare"), [&window, this, shown] { window.compare(m_compared, shown()); }, &window);
    addStep([&window] { window.hide(); });
    addScene(QStringLiteral("bookmarks"), [this] {
        Inspector& inspector = m_window.traffic().inspector();
        m_window.setHexOptions({8, HexOffsets::Decimal});
        for (const char* path :
             {"results[0].resourceName", "results[0].configs[0].name", "results[0].configs[1].value"}) {
            inspector.goToPath(QLatin1String(path));
            inspector.navigator().toggleBookmark();
        }
        inspector.bytesPane().hexView().selectRange(4, 7);
    });
    addStep([this] { m_window.setHexOptions({}); });
}

// The first group of the list, with what its records tell.
void PictureTour::makeGroupSteps() {
    addStep([this] { m_window.showPage(Page::Groups); });
    addStep([this] { chooseFirstGroup(); });
    addScene(QStringLiteral("groups"), [this] { m_window.groups().timeline().showAll(); });
    addScene(QStringLiteral("cluster"), [this] { m_window.showPage(Page::Cluster); });
}

// What groups left behind, and an ordinary topic by its batches.
void PictureTour::makeTopicSteps() {
    const auto read = [this](const QString& topic) {
        return [this, topic] {
            m_window.showPage(Page::Topics);
            m_window.topics().chooseTopic(topic);
            m_window.topics().read();
        };
    };
    addScene(QStringLiteral("topics-start"), [this] { m_window.showPage(Page::Topics); });
    addStep(read(QStringLiteral("__consumer_offsets")));
    addScene(QStringLiteral("topics"), [this] { chooseTopicRow(1); });
    addScene(QStringLiteral("topics-bytes"),
             [this] { m_window.topics().detail().setView(TopicRecordPanel::View::Batch); });
    addScene(QStringLiteral("topics-state"), [this] { m_window.topics().tabs().setCurrent(TopicTabs::Tab::State); });
    addScene(QStringLiteral("topics-history"), [this] {
        m_window.topics().tabs().setCurrent(TopicTabs::Tab::Records);
        m_window.topics().detail().setView(TopicRecordPanel::View::History);
        const TopicRowsModel& rows = m_window.topics().rows().model();
        for (int row = rows.rowCount() - 1; row >= 0; --row) {
            const QModelIndex index = rows.index(row, TopicRowsModel::TypeColumn);
            if (index.data().toString() == QLatin1String("OffsetCommit") &&
                !index.data(TopicRowsModel::TombstoneRole).toBool()) {
                chooseTopicRow(row);
                break;
            }
        }
    });
    addScene(QStringLiteral("topics-overview"),
             [this] { m_window.topics().tabs().setCurrent(TopicTabs::Tab::Overview); });
    addStep(read(QStringLiteral("orders")));
    addScene(QStringLiteral("topics-ordinary"), [this] {
        m_window.topics().detail().setView(TopicRecordPanel::View::Fields);
        chooseTopicRow(2);
    });
}

void PictureTour::makeFileSteps() {
    addScene(QStringLiteral("files-start"), [this] { m_window.showPage(Page::Files); });
    if (m_files.isEmpty()) {
        makeSampleSteps();
    }
    for (const QString& path : m_files) {
        if (QFileInfo(path).fileName().startsWith(QLatin1String("__consumer_offsets"))) {
            addStep([this, path] { m_window.workspace().open({path}, Page::Groups); });
            addStep([this] { chooseFirstGroup(); });
            addScene(QStringLiteral("groups-file"), [this] { m_window.groups().timeline().showAll(); });
            continue;
        }
        addStep(
            [this, path] { m_window.workspace().open({path}, QFileInfo(path).isDir() ? Page::Files : Page::Traffic); });
        if (QFileInfo(path).isDir()) {
            addFolderScenes();
            continue;
        }
        addCaptureScenes();
        addStep([this] { m_window.showPage(Page::Topics); });
        addStep([this] { m_window.topics().read(); });
        addScene(QStringLiteral("topics-capture"), [this] { chooseTopicRow(0); });
    }
    addStep([this] { m_window.workspace().select(SourceId::Live); });
}

void PictureTour::makeSampleSteps() {
    addStep([this] { openSample(m_samples.writeSegment(m_window.registry(), *m_window.workbench().exchanges())); });
    addFolderScenes();
    addStep([this] { openSample(m_samples.writeRecording(m_window.registry(), *m_window.workbench().exchanges())); });
    addCaptureScenes();
}

void PictureTour::openSample(const Result<QString>& path) {
    if (!path) {
        fail(QString::fromStdString(path.error().text()));
    } else if (!path->isEmpty()) {
        m_window.openFiles({*path});
    }
}

void PictureTour::addFolderScenes() {
    addStep([this] { chooseBatch(0); });
    addScene(QStringLiteral("files"),
             [this] { m_window.files().view().inspector().goToPath(QStringLiteral("batches[0].crc")); });
    addStep([this] { m_window.files().view().inspector().setView(Inspector::View::Records); });
    addScene(QStringLiteral("files-records"), [this] { chooseRecord(m_window.files().view().inspector(), 1); });
    addScene(QStringLiteral("files-record"),
             [this] { m_window.files().view().inspector().setView(Inspector::View::TreeAndHex); });
}

void PictureTour::addCaptureScenes() {
    addScene(QStringLiteral("traffic-capture"), [this] { chooseExchange(3); });
    addScene(QStringLiteral("traffic-filter"),
             [this] { m_window.traffic().setFilterText(QStringLiteral("api:Metadata version>=4")); });
    addScene(QStringLiteral("traffic-filter-wrong"),
             [this] { m_window.traffic().setFilterText(QStringLiteral("apy:Metadata")); });
    addStep([this] { m_window.traffic().setFilterText({}); });
}

// What the page knows by itself: a layout, what changed, a table, the calculators, lessons.
void PictureTour::makeReferenceSteps() {
    const auto show = [this](const char* target) {
        return [this, target = QString::fromLatin1(target)] {
            m_window.showPage(Page::Reference);
            if (const auto shown = ReferenceTarget::fromText(target)) {
                m_window.reference().showTarget(*shown);
            }
        };
    };
    const auto showTab = [this](ReferenceDefinition::Tab tab) {
        return [this, tab] { m_window.reference().definition().setTab(tab); };
    };
    addScene(QStringLiteral("reference"), show("api:Metadata:10"));
    addScene(QStringLiteral("reference-bnf"), showTab(ReferenceDefinition::Tab::Grammar));
    addScene(QStringLiteral("reference-changes"), showTab(ReferenceDefinition::Tab::Changes));
    addScene(QStringLiteral("reference-releases"), showTab(ReferenceDefinition::Tab::Releases));
    addStep(showTab(ReferenceDefinition::Tab::Layout));
    addScene(QStringLiteral("reference-errors"), show("errors::16"));
    addScene(QStringLiteral("reference-records"), show("records:__consumer_offsets:3"));
    addScene(QStringLiteral("reference-primitives"), show("primitives:COMPACT_STRING"));
    addScene(QStringLiteral("reference-partition"), show("partition"));
    for (const char* lesson : {"tag-section", "negotiation", "path-of-a-request", "two-rebalances"}) {
        const QString name = QString::fromLatin1(lesson);
        addScene(QStringLiteral("reference-lesson-") + name, [this, name] {
            m_window.reference().showTarget({ReferenceTarget::Kind::Lesson, name, -1});
        });
    }
}

void PictureTour::addStep(std::function<void()> prepare) {
    m_steps.push_back({std::move(prepare), {}, nullptr});
}

void PictureTour::addWait(const QString& what, const std::function<bool()>& condition) {
    constexpr qint64 kMaxWaitMs = 120'000;
    addStep([this] { m_waiting.start(); });
    addStep([this, what] {
        if (m_waiting.hasExpired(kMaxWaitMs)) {
            fail(tr("Timed out waiting for %1.").arg(what));
        }
    });
    m_steps.back().isDone = condition;
}

void PictureTour::addScene(const QString& name, std::function<void()> prepare, QWidget* shown) {
    addStep(std::move(prepare));
    const auto file = [&](const char* theme) {
        return QStringLiteral("%1/%2-%3.png").arg(m_directory, name, QLatin1String(theme));
    };
    m_steps.push_back({[this] { m_window.setTheme(Theme::Light); }, file("light"), shown});
    m_steps.push_back({[this] { m_window.setTheme(Theme::Dark); }, file("dark"), shown});
}

void PictureTour::send(int apiKey) {
    m_window.showPage(Page::Compose);
    m_window.compose().chooseApi(apiKey);
    m_window.compose().send();
}

// A version that no broker knows: the broker closes the connection.
void PictureTour::refuse() {
    ByteBuffer frame = m_window.compose().request().frame();
    if (frame.size() > kVersionOffset + 1) {
        frame[kVersionOffset + 1] = kNoVersion;
    }
    m_window.compose().request().editFrame(std::move(frame));
    m_window.compose().send();
}

// Brokers answer ApiVersions of any version, as the oldest: the answer has a remark.
void PictureTour::sendUnknownVersion() {
    m_window.compose().chooseApi(api_key::kApiVersions);
    refuse();
}

// A request that Kafka's own clients would not send.
void PictureTour::makeProblems() {
    m_window.compose().setEditingBytes(false);
    m_window.compose().chooseApi(kHeartbeat);
    DraftModel& draft = m_window.compose().draft();
    draft.setNull(draft.indexOfPath(QStringLiteral("groupId")), true);
    m_window.compose().request().form().goTo(QStringLiteral("groupId"));
}

void PictureTour::choosePlace(const QString& path) {
    m_window.compose().response().inspector().goToPath(path);
}

void PictureTour::chooseLastExchange() {
    chooseExchange(1);
}

void PictureTour::chooseExchange(int fromEnd) {
    const TrafficModel& rows = m_window.traffic().model();
    m_window.traffic().table().setCurrentIndex(rows.index(rows.rowCount() - fromEnd, 0));
}

void PictureTour::chooseRecord(Inspector& inspector, int row) {
    RecordsPane& records = inspector.recordsPane();
    records.table().setCurrentIndex(records.model().index(row, 0));
}

void PictureTour::chooseBatch(int row) {
    const FileView& view = m_window.files().view();
    view.table().setCurrentIndex(view.batches().index(row, 0));
}

void PictureTour::chooseFirstGroup() {
    const QAbstractItemModel& groups = *m_window.groups().list().model();
    m_window.groups().list().setCurrentIndex(groups.index(0, 0, groups.index(0, 0)));
}

void PictureTour::chooseTopicRow(int row) {
    const TopicRowsView& rows = m_window.topics().rows();
    rows.table().setCurrentIndex(rows.model().index(row, 0));
}

void PictureTour::next() {
    if (m_step == m_steps.size()) {
        Q_EMIT finished(0);
        return;
    }
    m_steps[m_step].prepare();
    const QString file = m_steps[m_step].file;
    QWidget* shown = m_steps[m_step].shown != nullptr ? m_steps[m_step].shown : &m_window;
    QTimer::singleShot(file.isEmpty() ? kPause : kRepaint, this, [this, file, shown] {
        // The status bar's counters may have just grown.
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
        // So may the rows of a live table, which are measured at intervals.
        for (ColumnFitter* fitter : shown->window()->findChildren<ColumnFitter*>()) {
            fitter->fitIfDue();
        }
        if (!file.isEmpty() && !savePicture(shown->grab(), file)) {
            fail(tr("The picture %1 could not be saved.").arg(file));
            return;
        }
        for (const QString& text :
             file.isEmpty() ? QStringList() : cutTexts(*shown->window()) + lookalikeRows(*shown->window())) {
            m_cut.append(tr("%1: “%2”").arg(file, text));
        }
        m_step += !m_steps[m_step].isDone || m_steps[m_step].isDone() ? 1 : 0;
        next();
    });
}

void PictureTour::fail(const QString& sentence) {
    QTextStream(stderr) << tr("brokerscope: %1").arg(sentence) << '\n';
    Q_EMIT finished(1);
}

}  // namespace brokerscope
