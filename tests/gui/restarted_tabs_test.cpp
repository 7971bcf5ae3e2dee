#include "core/value/draft_json.h"
#include "tests/gui/typing_window.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/response/response_panel.h"
#include <QDateTime>
#include <QFileDialog>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QToolButton>
#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

// Windows that are started one after the other with the same data folder and collection.
class RestartedTabs : public TypingWindow {
protected:
    void SetUp() override {}

    void restart() {
        if (m_running != nullptr) {
            m_running->close();
        }
        m_running.reset();
        WindowSettings settings;
        settings.dataFolder = m_data.path();
        settings.collection = m_collection.path();
        m_running = std::make_unique<MainWindow>(nullptr, settings);
        m_edited = m_running.get();
        const QSignalSpy loaded(&page().tabs().store(), &TabStore::loaded);
        m_running->show();
        m_running->showPage(Page::Compose);
        ASSERT_TRUE(waitUntil([&] { return !loaded.isEmpty() && !page().collection().isReading(); }));
    }
    void openFile(const std::string& text) {
        std::ofstream(m_file) << text;
        restart();
        CollectionPanel& panel = page().collection();
        panel.tree().setCurrentIndex(panel.model().indexOf(m_file));
        panel.openChosen();
        ASSERT_TRUE(waitUntil([this] { return isLinked(); }));
    }
    bool isLinked() { return page().tab().link->file.has_value(); }
    std::string fileText() const {
        std::ifstream file(m_file);
        return {std::istreambuf_iterator<char>(file), {}};
    }
    void save() {
        const std::string before = fileText();
        page().collection().files().save();
        EXPECT_TRUE(waitUntil([&] { return fileText() != before && !page().collection().isReading(); }));
    }

    QTemporaryDir m_data;
    QTemporaryDir m_collection;
    std::string m_file = m_collection.path().toStdString() + "/order.request";
    std::unique_ptr<MainWindow> m_running;
};

constexpr const char* kListedProduce = R"(api: Produce
version: 12

{"acks": 1, "topicData": [{"name": "orders", "partitionData": [{"records": [{"value": "new"}]}]}]}  // mine
)";

TEST_F(RestartedTabs, ATabKeepsItsFileAndAsksBeforeItsEditsAreLost) {
    openFile(kListedProduce);
    typeIntoField(kValuePath, QStringLiteral("paid"));
    restart();
    ASSERT_TRUE(waitUntil([this] { return isLinked(); }));
    EXPECT_EQ(entered(kValuePath), "paid");
    const SharedTab edited = page().tabs().current();
    EXPECT_TRUE(waitUntil([&] { return page().tabs().bar().title(*edited) == u"Produce · order *"; }));
    page().tabs().close(edited);
    EXPECT_EQ(page().tabs().current(), edited);
    ASSERT_TRUE(clickLast(page(), QStringLiteral("Save and close")));
    ASSERT_TRUE(waitUntil([&] { return page().tabs().current() != edited; }));
    EXPECT_THAT(fileText(), HasSubstr(R"("records": [{"value": "paid"}]}]}]}  // mine)"));
}

TEST_F(RestartedTabs, AFileThatChangedMeanwhileIsNotOverwritten) {
    openFile(kListedProduce);
    std::ofstream(m_file, std::ios::app) << "// theirs\n";
    restart();
    ASSERT_TRUE(waitUntil([this] { return !page().tab().link->restored; }));
    EXPECT_FALSE(isLinked());
    EXPECT_EQ(entered(kValuePath), "new");
}

TEST_F(RestartedTabs, TheIdBesideANameInAnOldFileIsDroppedOnRequest) {
    const std::string records =
        "AAAAAAAAAAAAAAA8/////wLOsK4MAAAAAAAAAAABouBSo4oAAAGi4FKjiv//////////////////AAAAARQAAAABCG1pbmUA";
    openFile("api: Produce\nversion: 13\n\n"
             R"({"topicData":[{"name":"orders","topicId":"MINE9FjqSyGBmOWwaifeSw","partitionData":[{"records":")" +
             records + "\"}]}]}\n");
    const auto sentBody = [this] {
        page().draft().stampRecords(QDateTime::currentMSecsSinceEpoch());
        return draftToJson(page().draft().writtenBody(), -1).text;
    };
    const std::string before = sentBody();
    EXPECT_THAT(before, ::testing::AllOf(HasSubstr("MINE9FjqSyGBmOWwaifeSw"), HasSubstr(records)));
    restart();
    ASSERT_TRUE(waitUntil([this] { return isLinked(); }));
    EXPECT_EQ(sentBody(), before);
    ASSERT_TRUE(clickLast(page(), QStringLiteral("Drop the ID")));
    save();
    EXPECT_THAT(fileText(), Not(HasSubstr("topicId")));
    EXPECT_THAT(fileText(), HasSubstr(records));
}

TEST_F(RestartedTabs, AConnectionLeavesAnEditorAndItsDialogAlone) {
    restart();
    page().chooseApi(api_key::kProduce);
    page().request().form().goTo(QLatin1String(kValuePath));
    QTest::keyClick(&form(), Qt::Key_F2);
    const QPointer editor = form().indexWidget(form().currentIndex());
    ASSERT_NE(editor, nullptr);
    bool wasDialogOpen = false;
    QObject::connect(
        m_running.get(), &MainWindow::connected, m_running.get(),
        [&] {
            auto* dialog = page().findChild<QFileDialog*>();
            wasDialogOpen = dialog != nullptr;
            if (dialog != nullptr) {
                dialog->reject();
            }
        },
        Qt::QueuedConnection);
    const auto buttons = editor->findChildren<QToolButton*>();
    ASSERT_FALSE(buttons.isEmpty());
    m_running->connectTo(fixtureBootstrap());
    buttons.last()->click();  // returns when the dialog is closed
    EXPECT_TRUE(wasDialogOpen);
    EXPECT_NE(editor, nullptr);
}

void expectSameTabs(const std::vector<StoredTab>& saved, const std::vector<StoredTab>& released) {
    const auto bodyOfTab = [](const StoredTab& tab) { return draftToJson(tab.request->body.value(), -1).text; };
    ASSERT_EQ(saved.size(), released.size());
    for (std::size_t i = 0; i < saved.size(); ++i) {
        EXPECT_EQ(bodyOfTab(saved[i]), bodyOfTab(released[i]));
        EXPECT_EQ(saved[i].request->version, released[i].request->version);
        EXPECT_EQ(saved[i].assertions, released[i].assertions);
    }
}

TEST_F(RestartedTabs, TheTabsOfEveryReleaseKeepTheirBodies) {
    const std::string fixtures = BROKERSCOPE_SOURCE_DIR "/tests/compatibility/";
    const auto hasVersions = [this] { return page().current().cluster().versions != nullptr; };
    for (const char* file : {"b457a55a/data/drafts.jsonl", "10f86e45/data/drafts.jsonl", "4e3b6fce/data/drafts.jsonl",
                             "964ccef0/data/drafts.jsonl", "a97491c4/data/tabs.jsonl", "c442fc01/data/tabs.jsonl",
                             "a8fda1d4/data/tabs.jsonl", "09d5ce22/data/tabs.jsonl", "tabs_format_1.jsonl"}) {
        SCOPED_TRACE(file);
        m_running.reset();
        const std::string folder = m_data.path().toStdString();
        std::filesystem::remove(folder + "/tabs.jsonl");
        const char* name = std::string_view(file).ends_with("drafts.jsonl") ? "/drafts.jsonl" : "/tabs.jsonl";
        std::filesystem::copy_file(fixtures + file, folder + name, std::filesystem::copy_options::overwrite_existing);
        const auto load = [&] {
            return TabFile(folder + "/tabs.jsonl", m_window.registry()).load(folder + "/drafts.jsonl").tabs;
        };
        const std::vector<StoredTab> released = load();
        ASSERT_FALSE(released.empty());
        for (const bool connects : {false, true}) {
            restart();
            ASSERT_EQ(page().tabs().bar().tabs().size(), std::ssize(released));
            if (connects) {
                m_running->connectTo(fixtureBootstrap());
                ASSERT_TRUE(waitUntil(hasVersions));
            }
            for (const SharedTab& tab : QList(page().tabs().bar().tabs())) {
                page().tabs().select(tab);
            }
            EXPECT_EQ(page().tabs().store().saveAndWait(), QString());
            expectSameTabs(load(), released);
        }
    }
}

TEST_F(RestartedTabs, AnExampleThatWasSentKeepsItsTopicAtAnotherVersion) {
    restart();
    m_running->connectTo(fixtureBootstrap());
    ASSERT_TRUE(waitUntil([this] { return page().current().cluster().versions != nullptr; }));
    const auto send = [this] {
        page().send();
        ASSERT_TRUE(waitUntil([this] { return !page().tab().responses.empty(); }));
    };
    page().chooseApi(api_key::kListOffsets);
    const std::string topic = entered("topics[0].name");
    const SharedTab example = page().tabs().current();
    send();
    page().tabs().duplicate();
    typeIntoField("topics[0].name", QStringLiteral("another"));
    send();
    page().tabs().select(example);
    page().setVersion(5);
    EXPECT_EQ(entered("topics[0].name"), topic);
}

TEST_F(RestartedTabs, EscapeDoesNotTurnAnOmittedSecretIntoAnEmptyOne) {
    std::filesystem::copy_file(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/c442fc01/data/tabs.jsonl",
                               m_data.path().toStdString() + "/tabs.jsonl");
    restart();
    page().tabs().select(page().tabs().bar().tabs().back());
    page().request().form().goTo(QStringLiteral("authBytes"));
    QTest::keyClick(&form(), Qt::Key_Escape);
    EXPECT_EQ(page().draft().invalidFields().size(), 1);
    typeIntoField("authBytes", QStringLiteral("61"));
    EXPECT_TRUE(page().draft().invalidFields().isEmpty());
}

TEST_F(RestartedTabs, ClosingAsksWhileATabCannotBeSaved) {
    restart();
    const std::string file = m_data.path().toStdString() + "/tabs.jsonl";
    page().chooseApi(api_key::kListOffsets);
    EXPECT_EQ(page().tabs().store().saveAndWait(), QString());
    std::filesystem::permissions(file, std::filesystem::perms::owner_read);
    page().chooseApi(api_key::kFetch);
    EXPECT_TRUE(m_running->mayClose()) << "an unedited example is no loss";
    page().chooseApi(api_key::kListOffsets);
    typeIntoField("topics[0].name", QStringLiteral("unsaved"));
    EXPECT_FALSE(m_running->mayClose());
    std::filesystem::permissions(file, std::filesystem::perms::owner_write, std::filesystem::perm_options::add);
    ASSERT_TRUE(clickLast(*m_running, QStringLiteral("Try again")));
    ASSERT_TRUE(waitUntil([this] { return !m_running->isVisible(); }));
    EXPECT_TRUE(m_running->mayClose());
    restart();
    EXPECT_EQ(entered("topics[0].name"), "unsaved");
}

TEST_F(RestartedTabs, EachShowsItsOwnLastResponseWhileTheHistoryHasIt) {
    const auto isShowing = [this](const std::shared_ptr<const Exchange>& sent) {
        const TabResponse* shown = page().tab().response();
        return shown != nullptr && *shown->result.exchange->response == *sent->response &&
               page().response().isShowing(*shown->result.exchange);
    };
    restart();
    QSignalSpy connected(m_running.get(), &MainWindow::connected);
    m_running->connectTo(fixtureBootstrap());
    ASSERT_TRUE(waitUntil([&] { return !connected.isEmpty() && page().history().file() != nullptr; }));
    std::vector<std::shared_ptr<const Exchange>> sent;
    for (const int version : {8, 9}) {
        page().tabs().addNew();
        page().setVersion(version);
        page().sendNow(false);
        ASSERT_TRUE(waitUntil([this] { return page().tab().response() != nullptr; }));
        sent.push_back(page().tab().response()->result.exchange);
    }
    page().tabs().duplicate();
    restart();
    EXPECT_FALSE(page().tab().lastResponse()) << "a copy has sent nothing";
    page().tabs().step(-1);
    ASSERT_TRUE(waitUntil([&] { return isShowing(sent.back()); }));
    EXPECT_TRUE(page().response().isOfEarlierRequest());
    EXPECT_THAT(page().response().outcome().nextStep().toStdString(), HasSubstr("Sent on "));

    // The other tab was not shown in this run.
    restart();
    page().tabs().step(-1);
    ASSERT_TRUE(waitUntil([&] { return isShowing(sent.front()); }));
    ASSERT_TRUE(page().history().file()->clear());
    restart();
    EXPECT_TRUE(waitUntil([this] { return page().tab().placeholder.endsWith(u"is no longer in the history."); }));
    EXPECT_TRUE(page().tab().responses.empty());
}

TEST_F(RestartedTabs, StepsStayInOneTab) {
    std::filesystem::copy_file(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/tabs_format_1_steps.jsonl",
                               m_data.path().toStdString() + "/tabs.jsonl");
    for (int run = 0; run < 2; ++run) {
        restart();
        EXPECT_EQ(page().tabs().bar().tabs().size(), 2);
        EXPECT_EQ(page().apiKey(), api_key::kProduce);
        EXPECT_EQ(page().tab().stepNumber, 2);
        EXPECT_EQ(page().tab().otherSteps.size(), 2);
        EXPECT_EQ(entered(kValuePath), "paid");
        page().tabs().store().noteChange();
    }
}

}  // namespace
}  // namespace brokerscope
