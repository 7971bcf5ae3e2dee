#include "ui/pictures/tour_chapters.h"

#include "core/requests/collections/collection_template.h"
#include "core/schema/definitions/api_keys.h"
#include "ui/forms/draft_form.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/comparison_view.h"
#include "ui/inspector/comparison_window.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/records_pane.h"
#include "ui/models/message/record_table_model.h"
#include "ui/pages/compose/all_versions_window.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/repeat_window.h"
#include "ui/pages/compose/request/delivery_bar.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/answer_views.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/files/batch_list_model.h"
#include "ui/pages/files/file_view.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/reference/reference_definition.h"
#include "ui/pages/reference/reference_page.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/replay_window.h"
#include "ui/pages/traffic/traffic_delegate.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_tools.h"
#include "ui/pictures/manual_scenes.h"
#include "ui/pictures/picture_samples.h"
#include "ui/pictures/picture_tour.h"
#include "ui/pictures/workload_scenes.h"
#include "ui/shell/main_window.h"
#include "ui/shell/profiles_dialog.h"
#include "ui/shell/settings_dialog.h"
#include "ui/widgets/title_bar.h"

#include <QFileInfo>
#include <QTableView>
#include <QTemporaryDir>
#include <QTreeView>

#include <array>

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

// Set by scripts/run.sh for a broker that it has started. Without it the tour changes nothing in the cluster.
QString demoLogDirectory() {
    return qEnvironmentVariable("BROKERSCOPE_DEMO_LOG_DIR");
}

void addWindowScene(PictureTour& tour, const QString& name, QWidget& shown, std::function<void()> prepare) {
    tour.addScene(name, std::move(prepare), &shown);
    tour.addStep([&shown] { shown.hide(); });
}

void makeFrameSteps(PictureTour& tour, MainWindow& window) {
    Profile staging;
    staging.name = QStringLiteral("staging");
    staging.bootstrap = QStringLiteral("kafka-1:9092,kafka-2:9092");
    staging.resolve = {QStringLiteral("kafka-1:9092=127.0.0.1:19092"), QStringLiteral("kafka-2:9092=127.0.0.1:29092")};
    staging.readOnly = true;
    const auto folder = std::make_shared<QTemporaryDir>();
    const QString file = folder->filePath(QStringLiteral("profiles.json"));
    if (saveProfiles(file, {staging})) {
        auto* profiles = new ProfilesDialog(file, {}, &window);
        addWindowScene(tour, QStringLiteral("profiles"), *profiles, [profiles, folder] { profiles->show(); });
    }
    auto* shortcuts = new SettingsDialog(window.settings(), *window.findChild<Actions*>(), &window);
    shortcuts->showTab(SettingsDialog::Tab::Shortcuts);
    addWindowScene(tour, QStringLiteral("shortcuts"), *shortcuts, [shortcuts] { shortcuts->show(); });
}

void makeStartSteps(PictureTour& tour, MainWindow& window) {
    tour.skipConnecting();
    tour.addScene(QStringLiteral("start"), [] {});
    makeFrameSteps(tour, window);
    tour.addScene(QStringLiteral("unreachable"), [&] { window.connectTo(QStringLiteral("127.0.0.1:1")); });
}

void composeRecords(MainWindow& window) {
    window.compose().chooseApi(api_key::kProduce);
    DraftModel& draft = window.compose().draft();
    const QString record = kTourBatch + QStringLiteral("records[0].");
    draft.setData(draft.indexOfPath(record + QStringLiteral("key")), QByteArray("o-1"));
    draft.setData(draft.indexOfPath(record + QStringLiteral("value")), QByteArray(R"({"order":4711})"));
    draft.editor().addLines(draft.indexOfPath(record + QStringLiteral("headers")), QStringLiteral("trace\tab"));
    window.compose().request().form().goTo(record + QStringLiteral("headers[0]"));
    window.compose().request().form().goTo(record + QStringLiteral("value"));
}

void choosePlace(MainWindow& window, const QString& path) {
    window.compose().response().inspector().goToPath(path);
}

void sendExample(MainWindow& window, int apiKey) {
    window.showPage(Page::Compose);
    window.compose().chooseApi(apiKey);
    window.compose().send();
}

void makeComposeSteps(PictureTour& tour, MainWindow& window) {
    tour.addStep([&] { sendExample(window, api_key::kMetadata); });
    tour.addScene(QStringLiteral("compose"), [&] {
        window.compose().request().form().goTo(QStringLiteral("allowAutoTopicCreation"));
        window.compose().response().inspector().setView(Inspector::View::TreeAndHex);
        choosePlace(window, QStringLiteral("brokers[0].host"));
    });
    if (!demoLogDirectory().isEmpty()) {
        tour.addStep([&] {
            composeRecords(window);
            DraftModel& draft = window.compose().draft();
            for (const char* path : {"topicData[0].name", "topicData[0].topicId"}) {
                draft.setData(draft.indexOfPath(QLatin1String(path)), QStringLiteral("customers"));
            }
            window.compose().sendNow(true);
        });
        tour.addScene(QStringLiteral("compose-produce-result"), [&] {
            window.compose().request().form().goTo(kTourBatch + QStringLiteral("records[0].key"));
            window.compose().request().form().goTo(kTourBatch + QStringLiteral("records[0].value"));
        });
    }
}

void addSampleRequests(PictureTour& tour, MainWindow& window) {
    for (const int key : kSentApis) {
        tour.addStep([&, key] { sendExample(window, key); });
    }
}

// The records of a Produce request: as they should be, and with a checksum that is set by hand.
void makeComposerSteps(PictureTour& tour, MainWindow& window) {
    tour.addScene(QStringLiteral("compose-records"), [&] { composeRecords(window); });
    tour.addScene(QStringLiteral("compose-records-wrong"), [&] {
        DraftModel& draft = window.compose().draft();
        draft.setData(draft.indexOfPath(kTourBatch + QStringLiteral("compression")),
                      static_cast<int>(CompressionType::Zstd));
        draft.setData(draft.indexOfPath(kTourBatch + QStringLiteral("crc")), QStringLiteral("0x12345678"));
        window.compose().request().form().goTo(kTourBatch + QStringLiteral("crc"));
    });
}

// 1: the last one.
void chooseExchange(MainWindow& window, int fromEnd) {
    const TrafficModel& rows = window.traffic().model();
    window.traffic().table().setCurrentIndex(rows.index(rows.rowCount() - fromEnd, 0));
}

void chooseRecord(Inspector& inspector, int row) {
    RecordsPane& records = inspector.recordsPane();
    records.table().setCurrentIndex(records.model().index(row, 0));
}

// A Fetch answer: its records as a table, and one of them in its decompressed batch.
void makeRecordSteps(PictureTour& tour, MainWindow& window) {
    tour.addStep([&] {
        window.compose().setEditingBytes(false);
        sendExample(window, api_key::kFetch);
    });
    tour.addStep([&] {
        window.showPage(Page::Traffic);
        chooseExchange(window, 1);
    });
    tour.addStep([&] { window.traffic().exchange().inspector().setView(Inspector::View::Records); });
    tour.addScene(QStringLiteral("records"), [&] { chooseRecord(window.traffic().exchange().inspector(), 3); });
    tour.addScene(QStringLiteral("record-bytes"),
                  [&] { window.traffic().exchange().inspector().setView(Inspector::View::TreeAndHex); });
}

// The first and the last DescribeConfigs answer against each other; bookmarks and another layout of the bytes.
void makeInspectorSteps(PictureTour& tour, MainWindow& window) {
    const auto choose = [&](bool first) {
        const TrafficModel& rows = window.traffic().model();
        QModelIndex chosen;
        for (int row = 0; row < rows.rowCount(); ++row) {
            const auto exchange = rows.exchange(rows.index(row, 0));
            const bool isConfigs = exchange->apiKey == kDescribeConfigs && exchange->response != nullptr;
            if (isConfigs && !(first && chosen.isValid())) {
                chosen = rows.index(row, 0);
            }
        }
        window.traffic().table().setCurrentIndex(chosen);
    };
    const auto shown = [&] {
        const Inspector& inspector = window.traffic().exchange().inspector();
        return ComparedMessage{inspector.titleBar().heading(), inspector.document()};
    };
    const auto compared = std::make_shared<ComparedMessage>();
    tour.addStep([choose] { choose(true); });
    tour.addStep([compared, choose, shown] {
        *compared = shown();
        choose(false);
    });
    ComparisonWindow& comparison = window.comparison();
    comparison.resize(kSideWindowSize);
    addWindowScene(tour, QStringLiteral("compare"), comparison,
                   [&, compared, shown] { comparison.compare(*compared, shown()); });
    tour.addScene(QStringLiteral("bookmarks"), [&] {
        Inspector& inspector = window.traffic().exchange().inspector();
        window.setHexOptions({8, HexOffsets::Decimal});
        for (const char* path :
             {"results[0].resourceName", "results[0].configs[0].name", "results[0].configs[1].value"}) {
            inspector.goToPath(QLatin1String(path));
            inspector.navigator().toggleBookmark();
        }
        inspector.bytesPane().hexView().selectRange(4, 7);
    });
    tour.addStep([&] { window.setHexOptions({}); });
}

void openSample(PictureTour& tour, MainWindow& window, const Result<QString>& path) {
    if (!path) {
        tour.fail(QString::fromStdString(path.error().text()));
    } else if (!path->isEmpty()) {
        window.openFiles({*path});
    }
}

void chooseBatch(MainWindow& window, int row) {
    const FileView& view = window.files().view();
    view.table().setCurrentIndex(view.batches().index(row, 0));
}

void addFolderScenes(PictureTour& tour, MainWindow& window) {
    tour.addStep([&] { chooseBatch(window, 0); });
    tour.addScene(QStringLiteral("files"),
                  [&] { window.files().view().inspector().goToPath(QStringLiteral("batches[0].crc")); });
    tour.addStep([&] { window.files().view().inspector().setView(Inspector::View::Records); });
    tour.addScene(QStringLiteral("files-records"), [&] { chooseRecord(window.files().view().inspector(), 1); });
    tour.addScene(QStringLiteral("files-record"),
                  [&] { window.files().view().inspector().setView(Inspector::View::TreeAndHex); });
}

void addCaptureScenes(PictureTour& tour, MainWindow& window) {
    tour.addScene(QStringLiteral("traffic-capture"), [&] { chooseExchange(window, 3); });
    tour.addScene(QStringLiteral("traffic-filter"),
                  [&] { window.traffic().setFilterText(QStringLiteral("api:Metadata version>=4")); });
    tour.addScene(QStringLiteral("traffic-filter-wrong"),
                  [&] { window.traffic().setFilterText(QStringLiteral("apy:Metadata")); });
    tour.addStep([&] { window.traffic().setFilterText({}); });
}

void makeSampleSteps(PictureTour& tour, MainWindow& window) {
    const auto samples = std::make_shared<PictureSamples>();
    tour.addStep([&, samples] {
        openSample(tour, window, samples->writeSegment(window.registry(), *window.workbench().exchanges()));
    });
    addFolderScenes(tour, window);
    tour.addStep([&, samples] {
        openSample(tour, window, samples->writeRecording(window.registry(), *window.workbench().exchanges()));
    });
    addCaptureScenes(tour, window);
}

void chooseFirstGroup(MainWindow& window) {
    const QAbstractItemModel& groups = *window.groups().list().model();
    window.groups().list().setCurrentIndex(groups.index(0, 0, groups.index(0, 0)));
}

void chooseTopicRow(MainWindow& window, int row) {
    const TopicRowsView& rows = window.topics().rows();
    rows.table().setCurrentIndex(rows.model().index(row, 0));
}

void makeFileSteps(PictureTour& tour, MainWindow& window) {
    tour.addScene(QStringLiteral("files-start"), [&] { window.showPage(Page::Files); });
    if (tour.files().isEmpty()) {
        makeSampleSteps(tour, window);
    }
    for (const QString& path : tour.files()) {
        if (QFileInfo(path).fileName().startsWith(QLatin1String("__consumer_offsets"))) {
            tour.addStep([&, path] { window.workspace().open({path}, Page::Groups); });
            tour.addStep([&] { chooseFirstGroup(window); });
            tour.addScene(QStringLiteral("groups-file"), [&] { window.groups().timeline().showAll(); });
            continue;
        }
        tour.addStep(
            [&, path] { window.workspace().open({path}, QFileInfo(path).isDir() ? Page::Files : Page::Traffic); });
        if (QFileInfo(path).isDir()) {
            addFolderScenes(tour, window);
            continue;
        }
        addCaptureScenes(tour, window);
        tour.addStep([&] { window.showPage(Page::Topics); });
        tour.addStep([&] { window.topics().loader().read(); });
        tour.addScene(QStringLiteral("topics-capture"), [&] { chooseTopicRow(window, 0); });
    }
    tour.addStep([&] { window.workspace().select(SourceId::Live); });
}

// A version that no broker knows: the broker closes the connection.
void refuse(MainWindow& window) {
    ByteBuffer frame = window.compose().request().frame();
    if (frame.size() > kVersionOffset + 1) {
        frame[kVersionOffset + 1] = kNoVersion;
    }
    window.compose().request().editFrame(std::move(frame));
    window.compose().send();
}

// Brokers answer ApiVersions of any version, as the oldest: the answer has a remark.
void sendUnknownVersion(MainWindow& window) {
    window.compose().chooseApi(api_key::kApiVersions);
    refuse(window);
}

// A request that Kafka's own clients would not send.
void makeProblems(MainWindow& window) {
    window.compose().setEditingBytes(false);
    window.compose().chooseApi(kHeartbeat);
    DraftModel& draft = window.compose().draft();
    draft.editor().setNull(draft.indexOfPath(QStringLiteral("groupId")), true);
    window.compose().request().form().goTo(QStringLiteral("groupId"));
}

void makeExchangeSteps(PictureTour& tour, MainWindow& window) {
    addSampleRequests(tour, window);
    tour.addScene(QStringLiteral("compose-bytes"), [&] { window.compose().setEditingBytes(true); });
    tour.addScene(QStringLiteral("compose-refused"), [&] { refuse(window); });
    tour.addScene(QStringLiteral("compose-error"), [&] {
        window.compose().setEditingBytes(false);
        window.compose().chooseApi(kHeartbeat);
        window.compose().sendNow(false);
    });
    tour.addStep([&] { choosePlace(window, QStringLiteral("errorCode")); });
    tour.addStep([&] { sendExample(window, kDescribeConfigs); });
    tour.addScene(QStringLiteral("compose-long"),
                  [&] { choosePlace(window, QStringLiteral("results[0].configs[0].value")); });
    tour.addStep([&] { sendUnknownVersion(window); });
    tour.addScene(QStringLiteral("compose-remark"), [&] { choosePlace(window, QStringLiteral("errorCode")); });
    tour.addScene(QStringLiteral("compose-problems"), [&] { makeProblems(window); });
    tour.addScene(QStringLiteral("compose-change"), [&] { sendExample(window, kCreateTopics); });
    makeComposerSteps(tour, window);
    tour.addScene(QStringLiteral("traffic"), [&] {
        window.showPage(Page::Traffic);
        chooseExchange(window, 1);
    });
    makeRecordSteps(tour, window);
    makeInspectorSteps(tour, window);
    makeFileSteps(tour, window);
}

void makeAnswerSteps(PictureTour& tour, MainWindow& window) {
    ComposePage& page = window.compose();
    for (const int version : {8, 12}) {
        tour.addStep([&page, version] {
            page.setVersion(version);
            page.send();
        });
    }
    Inspector& inspector = page.response().inspector();
    const AnswerViews& views = page.response().views();
    for (const auto& [name, view] : {std::pair{"compose-table", views.tableView()},
                                     {"compose-diff", views.diffView()},
                                     {"compose-timing", views.timingView()}}) {
        tour.addScene(QLatin1String(name), [&inspector, view = view] { inspector.setView(view); });
    }
    tour.addStep([&inspector] { inspector.setView(Inspector::View::TreeAndHex); });
}

void makeToolSteps(PictureTour& tour, MainWindow& window) {
    ComposePage& page = window.compose();
    RequestTools& tools = page.tools();
    tour.addScene(QStringLiteral("compose-json"), [&] {
        window.showPage(Page::Compose);
        page.chooseApi(api_key::kMetadata);
        page.request().dropBytes();
        page.request().setShowingJson(true);
        const QString body = QStringLiteral(
            "{\n  \"topics\": [\n    {\"%1\": \"orders\"}\n  ],\n  \"allowAutoTopicCreation\": false\n}");
        page.request().json().editor().setPlainText(body.arg(u"name"));
        page.send();
        page.request().json().editor().setPlainText(body.arg(u"nme"));
    });
    // Before version 4 a topic that is named may be created.
    tour.addStep([&page] {
        page.request().json().editor().setPlainText(QStringLiteral("{\"topics\": null}"));
        page.request().setShowingJson(false);
    });
    makeAnswerSteps(tour, window);
    tour.addStep([&] {
        tools.sendAtAllVersions();
        tools.allVersions().resize(tour.size());
    });
    tour.addWait(QStringLiteral("the comparison of two versions"),
                 [&tools] { return !tools.allVersions().comparison().isComparing(); });
    addWindowScene(tour, QStringLiteral("compose-versions"), tools.allVersions(), [] {});
    addWindowScene(tour, QStringLiteral("compose-repeat"), tools.repeat(), [&tools] {
        tools.askToRepeat();
        tools.repeat().startOrStop();
    });
    tour.addScene(QStringLiteral("compose-malformed"), [&page, &tools] {
        tools.malform(FrameFault::CutBody);
        tools.delivery().showDelivery({{8, std::chrono::milliseconds(10)}, true});
        page.sendNow(true);
    });
}

void makeKeepingSteps(PictureTour& tour, MainWindow& window) {
    ComposePage& page = window.compose();
    const auto folder = std::make_shared<QTemporaryDir>();
    tour.addStep([&, folder] {
        window.showPage(Page::Compose);
        page.history().open(folder->filePath(QStringLiteral("history.bsrec")));
    });
    for (const int key : {api_key::kApiVersions, api_key::kListGroups, api_key::kListOffsets, api_key::kMetadata}) {
        tour.addStep([&, key] { sendExample(window, key); });
    }
    tour.addScene(QStringLiteral("compose-history"), [&page] { page.showHistory(); });
    tour.addStep([&, folder] {
        page.showCollection();
        page.collection().open(folder->path());
        page.collection().addTemplate(
            *std::ranges::find(collectionTemplates(), "admin-reads", &CollectionTemplate::name));
    });
    tour.addStep([&page] { page.collection().runner().run(); });
    tour.addScene(QStringLiteral("compose-collection"), [&page] { page.collection().openChosen(); });
}

void makeTrafficSteps(PictureTour& tour, MainWindow& window) {
    TrafficPage& page = window.traffic();
    addSampleRequests(tour, window);
    tour.addStep([&] {
        window.showPage(Page::Traffic);
        page.setFilterText(QStringLiteral("error:NONE -(api:Metadata or api:Produce or api:Fetch)"));
    });
    tour.addStep([&page] { page.askForReplay(); });
    tour.addStep([&] { window.replay().startOrStop(); });
    addWindowScene(tour, QStringLiteral("traffic-replay"), window.replay(), [&page] { page.setFilterText({}); });
    tour.addScene(QStringLiteral("traffic-marks"), [&] {
        page.tools().delegate().setRules(
            {*ColourRule::parse(window.registry(), QStringLiteral("api:ListGroups or api:ListTransactions"), 2)});
        chooseExchange(window, 1);
        page.tools().togglePin();
        page.model().setNote(page.table().currentIndex(), PictureTour::tr("before the upgrade"));
        page.table().selectRow(page.table().currentIndex().row() - 1);
    });
    tour.addScene(QStringLiteral("traffic-statistics"), [&page] { page.tools().showStatistics(); });
}

// The first group of the list, with what its records tell.
void makeGroupSteps(PictureTour& tour, MainWindow& window) {
    tour.addStep([&] { window.showPage(Page::Groups); });
    tour.addStep([&] { chooseFirstGroup(window); });
    tour.addScene(QStringLiteral("groups"), [&] { window.groups().timeline().showAll(); });
    tour.addScene(QStringLiteral("cluster"), [&] { window.showPage(Page::Cluster); });
}

// What groups left behind, and an ordinary topic by its batches.
void makeTopicSteps(PictureTour& tour, MainWindow& window) {
    const auto read = [&](const QString& topic) {
        return [&, topic] {
            window.showPage(Page::Topics);
            window.topics().links().chooseTopic(topic);
            window.topics().loader().read();
        };
    };
    tour.addScene(QStringLiteral("topics-start"), [&] { window.showPage(Page::Topics); });
    tour.addStep(read(QStringLiteral("__consumer_offsets")));
    tour.addScene(QStringLiteral("topics"), [&] { chooseTopicRow(window, 1); });
    tour.addScene(QStringLiteral("topics-bytes"),
                  [&] { window.topics().detail().setView(TopicRecordPanel::View::Batch); });
    tour.addScene(QStringLiteral("topics-state"), [&] { window.topics().tabs().setCurrent(TopicTabs::Tab::State); });
    tour.addScene(QStringLiteral("topics-history"), [&] {
        window.topics().tabs().setCurrent(TopicTabs::Tab::Records);
        window.topics().detail().setView(TopicRecordPanel::View::History);
        const TopicRowsModel& rows = window.topics().rows().model();
        for (int row = rows.rowCount() - 1; row >= 0; --row) {
            const QModelIndex index = rows.index(row, TopicRowsModel::TypeColumn);
            if (index.data().toString() == QLatin1String("OffsetCommit") &&
                !index.data(TopicRowsModel::TombstoneRole).toBool()) {
                chooseTopicRow(window, row);
                break;
            }
        }
    });
    tour.addScene(QStringLiteral("topics-overview"),
                  [&] { window.topics().tabs().setCurrent(TopicTabs::Tab::Overview); });
    tour.addStep(read(QStringLiteral("orders")));
    tour.addScene(QStringLiteral("topics-ordinary"), [&] {
        window.topics().detail().setView(TopicRecordPanel::View::Fields);
        chooseTopicRow(window, 2);
    });
}

// What the page knows by itself: a layout, what changed, a table, the calculators, lessons.
void makeReferenceSteps(PictureTour& tour, MainWindow& window) {
    const auto show = [&](const char* target) {
        return [&, target = QString::fromLatin1(target)] {
            window.showPage(Page::Reference);
            if (const auto shown = ReferenceTarget::fromText(target)) {
                window.reference().showTarget(*shown);
            }
        };
    };
    const auto showTab = [&](ReferenceDefinition::Tab tab) {
        return [&, tab] { window.reference().definition().setTab(tab); };
    };
    tour.addScene(QStringLiteral("reference"), show("api:Metadata:10"));
    tour.addScene(QStringLiteral("reference-bnf"), showTab(ReferenceDefinition::Tab::Grammar));
    tour.addScene(QStringLiteral("reference-changes"), showTab(ReferenceDefinition::Tab::Changes));
    tour.addScene(QStringLiteral("reference-releases"), showTab(ReferenceDefinition::Tab::Releases));
    tour.addStep(showTab(ReferenceDefinition::Tab::Layout));
    tour.addScene(QStringLiteral("reference-errors"), show("errors::16"));
    tour.addScene(QStringLiteral("reference-records"), show("records:__consumer_offsets:3"));
    tour.addScene(QStringLiteral("reference-primitives"), show("primitives:COMPACT_STRING"));
    tour.addScene(QStringLiteral("reference-partition"), show("partition"));
    for (const char* lesson : {"tag-section", "negotiation", "path-of-a-request", "two-rebalances"}) {
        const QString name = QString::fromLatin1(lesson);
        tour.addScene(QStringLiteral("reference-lesson-") + name, [&, name] {
            window.reference().showTarget({ReferenceTarget::Kind::Lesson, name, -1});
        });
    }
}

}  // namespace

// Within a chapter, the pictures of the manual come before the scenes that provoke errors.
bool addChapter(PictureTour& tour, MainWindow& window, std::size_t chapter) {
    std::vector<std::function<void(PictureTour&, MainWindow&)>> chapters{
        makeStartSteps,   makeComposeSteps, makeExchangeSteps,       makeToolSteps,  makeKeepingSteps,
        makeTrafficSteps, makeGroupSteps,   addSampleTimelineScenes, makeTopicSteps, makeReferenceSteps};
    if (const QString logs = demoLogDirectory(); !logs.isEmpty()) {
        chapters.emplace_back([&, logs](auto&...) { addDemoBrokerScenes(tour, window, logs); });
        chapters.emplace_back(addConversationScene);
        chapters.emplace_back(addFaultyClientScene);
        chapters.emplace_back([&, logs](auto&...) { addWorkloadScenes(tour, window, logs); });
    }
    if (chapter < chapters.size()) {
        chapters[chapter](tour, window);
    }
    return chapter < chapters.size();
}

}  // namespace brokerscope
