#include "ui/pages/compose/collections/collection_panel.h"

#include "tests/support/temporary_path.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/pages/compose/collections/collection_file_editor.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/parts/preview_pane.h"
#include "ui/widgets/message_bar.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QComboBox>
#include <QFileDialog>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QStandardItemModel>
#include <QTest>
#include <QThreadPool>
#include <QTimer>
#include <QTreeView>

#include <fstream>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

class CollectionPanelTest : public ::testing::Test {
protected:
    CollectionPanelTest() {
        write("1-brokers.request",
              "# Everybody\nname: Who is there?\napi: Metadata\nexpect: response.brokers count >= 1\n\n"
              "{\"topics\": []}  // none\n");
        write("2-wrong.request", "api: Metadata\nexpect: response.broker count 1\n");
        write("3-bytes.request", "\xff\xfe\n");
        write("groups/1-leave.request", "api: LeaveGroup\nversion: 3\n\n{\"groupId\": \"{{group}}\"}\n");
        write("environments/local.json", "{\"group\": \"billing\"}\n");
        QObject::connect(&panel, &CollectionPanel::requestOpened,
                         [this](const std::shared_ptr<const OpenedRequestFile>& file) { opened = file; });
    }
    ~CollectionPanelTest() override {
        QThreadPool::globalInstance()->waitForDone();
        std::filesystem::remove_all(folder);
    }

    void write(const std::string& name, const std::string& text) const {
        std::filesystem::create_directories((folder / name).parent_path());
        std::ofstream(folder / name, std::ios::binary) << text;
    }
    std::string textOf(const std::string& name) const {
        std::ifstream file(folder / name, std::ios::binary);
        return {std::istreambuf_iterator<char>(file), {}};
    }
    std::string fileOf(const std::string& name) const { return (folder / name).string(); }
    void openFolder() {
        panel.open(QString::fromStdString(folder.string()));
        ASSERT_TRUE(settled());
        ASSERT_GT(panel.model().rowCount(), 0);
    }
    bool settled() const {
        return QTest::qWaitFor([this] { return !panel.isReading(); });
    }
    void choose(const std::string& name) {
        const QModelIndex index = panel.model().indexOf(fileOf(name));
        ASSERT_TRUE(index.isValid()) << name;
        panel.tree().setCurrentIndex(index);
    }
    void openRequest(const std::string& name) {
        choose(name);
        opened = nullptr;
        panel.openChosen();
        ASSERT_TRUE(settled());
    }
    void press(const QString& text) {
        for (QPushButton* button : panel.findChildren<QPushButton*>()) {
            if (button->text() == text) {
                button->click();
                return;
            }
        }
        FAIL() << text.toStdString();
    }

    std::filesystem::path folder = temporaryPath("collection-panel");
    Workbench workbench;
    std::optional<ComposedRequest> composed;
    CollectionPanel panel{workbench, testing::reading(),
                          [this] { return composed ? std::optional(composed->clone()) : std::nullopt; }};
    std::shared_ptr<const OpenedRequestFile> opened;
};

TEST_F(CollectionPanelTest, AFolderIsATreeAndBrokenFilesSayWhere) {
    QAbstractItemModelTester tester(&panel.model(), QAbstractItemModelTester::FailureReportingMode::Fatal);
    openFolder();
    ASSERT_EQ(panel.model().rowCount(), 3) << "the folder, its folder, and what cannot be read";
    const QModelIndex first = panel.model().indexOf(fileOf("1-brokers.request"));
    EXPECT_EQ(first.data().toString(), QStringLiteral("1-brokers"));
    EXPECT_EQ(first.data(CollectionModel::SummaryRole).toString(), QStringLiteral("Metadata · Who is there?"));
    EXPECT_EQ(first.data(CollectionModel::OutcomeRole).toString(), QString());
    choose("2-wrong.request");
    EXPECT_EQ(panel.tree().currentIndex().data(CollectionModel::OutcomeRole).toString(), QStringLiteral("1 error"));
    openRequest("3-bytes.request");
    EXPECT_EQ(panel.messages().kind(), StatusKind::Error);
    openRequest("2-wrong.request");
    EXPECT_EQ(opened, nullptr);
    EXPECT_TRUE(panel.messages().cause().contains(u"2-wrong.request:2:9: ")) << panel.messages().cause().toStdString();
    openRequest("1-brokers.request");
    ASSERT_NE(opened, nullptr) << "the others can be used";
    EXPECT_EQ(opened->request.apiKey, 3);
}

TEST_F(CollectionPanelTest, VariablesAreThoseOfTheEnvironment) {
    openFolder();
    EXPECT_FALSE(
        panel.model().indexOf(fileOf("groups/1-leave.request")).data(CollectionModel::OutcomeRole).toString().isEmpty())
        << "nobody knows {{group}} without an environment";
    panel.environment().setCurrentIndex(panel.environment().findText(QStringLiteral("local")));
    Q_EMIT panel.environment().activated(panel.environment().currentIndex());
    ASSERT_TRUE(settled());
    openRequest("groups/1-leave.request");
    ASSERT_NE(opened, nullptr);
    EXPECT_EQ(opened->request.version, 3);
}

TEST_F(CollectionPanelTest, SavingKeepsWhatTheFormDoesNotKnow) {
    openFolder();
    openRequest("1-brokers.request");
    ASSERT_NE(opened, nullptr);
    composed = opened->request.clone();
    composed->target = "controller";
    panel.files().save();
    ASSERT_TRUE(settled());
    EXPECT_EQ(textOf("1-brokers.request"),
              "# Everybody\nname: Who is there?\napi: Metadata\nexpect: response.brokers count >= 1\n"
              "target: controller\n\n{\"topics\": []}  // none\n");
    // Another program was there first.
    write("1-brokers.request", "api: Metadata\n");
    composed->target = "any";
    panel.files().save();
    EXPECT_EQ(panel.messages().kind(), StatusKind::Warning);
    EXPECT_EQ(textOf("1-brokers.request"), "api: Metadata\n");
    panel.files().saveAs(QString::fromStdString(fileOf("4-copy")));
    ASSERT_TRUE(settled());
    EXPECT_NE(textOf("4-copy.request").find("expect: response.brokers count >= 1\n"), std::string::npos);
    EXPECT_TRUE(panel.model().indexOf(fileOf("4-copy.request")).isValid());
}

TEST_F(CollectionPanelTest, AnotherApiIsNotSavedOverARequestUnasked) {
    openFolder();
    openRequest("1-brokers.request");
    const std::string before = textOf("1-brokers.request");
    composed = opened->request.clone();
    composed->apiKey = 12;
    composed->version = 4;
    composed->body = ValueDraft::fromDefaults((*SchemaRegistry::embedded().request(12, 4))->spec);
    panel.files().save();
    EXPECT_EQ(textOf("1-brokers.request"), before);
    press(QStringLiteral("Replace"));
    ASSERT_TRUE(settled());
    EXPECT_NE(textOf("1-brokers.request").find("api: Heartbeat\n"), std::string::npos);
}

TEST_F(CollectionPanelTest, AForeignChangeThatNobodyCanReadIsNotWrittenOver) {
    openFolder();
    openRequest("1-brokers.request");
    composed = opened->request.clone();
    for (const char* foreign : {"api Metadata\n", "\xff\xfe", ""}) {
        write("1-brokers.request", foreign);
        panel.files().save();
        EXPECT_EQ(textOf("1-brokers.request"), foreign);
        EXPECT_EQ(panel.messages().kind(), StatusKind::Warning);
    }
}

TEST_F(CollectionPanelTest, SavingLeavesTheFormAlone) {
    openFolder();
    openRequest("1-brokers.request");
    composed = opened->request.clone();
    opened = nullptr;
    composed->target = "controller";
    panel.files().save();
    composed->target = "any";
    panel.files().save();  // before the tree was read again
    ASSERT_TRUE(settled());
    EXPECT_NE(textOf("1-brokers.request").find("target: any\n"), std::string::npos);
    EXPECT_EQ(opened, nullptr) << "what is typed and the answer stay";
}

TEST_F(CollectionPanelTest, EverythingThatAFileCannotSayIsNamed) {
    openFolder();
    openRequest("1-brokers.request");
    composed = opened->request.clone();
    composed->header = ValueDraft::fromDefaults(*SchemaRegistry::embedded().spec("RequestHeader"));
    const auto& fields = composed->header->spec->root;
    composed->header->root.fields[fields.find("clientId")->index] = DraftText{" me"};
    panel.files().save();
    ASSERT_TRUE(settled());
    EXPECT_EQ(panel.messages().kind(), StatusKind::Warning);
    EXPECT_TRUE(panel.files().isAskingToSave());
    EXPECT_TRUE(panel.messages().nextStep().contains(QStringLiteral("client-id"))) << "also after the tree was read";
}

TEST_F(CollectionPanelTest, BytesReplaceABodyOnlyWhenTheyAreLetTo) {
    openFolder();
    openRequest("1-brokers.request");
    const std::string before = textOf("1-brokers.request");
    composed = opened->request.clone();
    composed->raw = ByteBuffer{0, 0, 0, 2, 0, 255};
    panel.files().save();
    EXPECT_EQ(textOf("1-brokers.request"), before);
    press(QStringLiteral("Replace"));
    ASSERT_TRUE(settled());
    EXPECT_NE(textOf("1-brokers.request").find("raw: 0000000200ff\n"), std::string::npos);
}

TEST_F(CollectionPanelTest, ARequestIsSavedAnywhere) {
    openFolder();
    openRequest("1-brokers.request");
    composed = opened->request.clone();
    const auto other = temporaryPath("collection-elsewhere");
    std::filesystem::create_directories(other);
    const std::string file = (other / "copy.request").string();
    panel.files().saveAs(QString::fromStdString(file));
    ASSERT_TRUE(settled());
    EXPECT_EQ(panel.path(), QString::fromStdString(other.string()));
    EXPECT_TRUE(panel.model().indexOf(file).isValid());
    EXPECT_NE(panel.messages().kind(), StatusKind::Error) << panel.messages().cause().toStdString();
    std::filesystem::remove_all(other);
}

TEST_F(CollectionPanelTest, WhatComesFromElsewhereIsNotSavedIntoTheFile) {
    openFolder();
    openRequest("1-brokers.request");
    const std::string before = textOf("1-brokers.request");
    composed = opened->request.clone();
    composed->target = "controller";
    panel.setLink(std::make_shared<CollectionLink>());
    QString suffix;
    QTimer::singleShot(0, &panel, [&suffix] {
        if (auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget())) {
            suffix = dialog->defaultSuffix();
            dialog->reject();
        }
    });
    panel.files().save();
    EXPECT_EQ(suffix, QStringLiteral("request")) << "it asks where to, by the whole name";
    EXPECT_EQ(textOf("1-brokers.request"), before);
}

TEST_F(CollectionPanelTest, AFolderThatGoesWhileARequestIsOpenedIsNoHarm) {
    openFolder();
    choose("1-brokers.request");
    const auto empty = temporaryPath("collection-empty");
    std::filesystem::create_directories(empty);
    panel.openChosen();
    panel.open(QString::fromStdString(empty.string()));
    ASSERT_TRUE(settled());
    QThreadPool::globalInstance()->waitForDone();
    QApplication::processEvents();
    EXPECT_EQ(opened, nullptr) << "the row is of a folder that is closed";
    std::filesystem::remove_all(empty);
}

TEST_F(CollectionPanelTest, AQuestionAboutAClusterEndsWithIt) {
    write("3-bytes.request", "api: DeleteGroups\nversion: 2\n\n{\"groupsNames\":[\"g\"]}\n");
    std::filesystem::remove(fileOf("2-wrong.request"));
    std::filesystem::remove(fileOf("groups/1-leave.request"));
    openFolder();
    panel.runner().setState(ClusterState::Connected);
    panel.runner().run();
    ASSERT_TRUE(settled());
    EXPECT_TRUE(panel.question().isAsking()) << panel.messages().cause().toStdString();
    panel.runner().leaveCluster();
    EXPECT_FALSE(panel.question().isAsking());
    EXPECT_FALSE(panel.runner().isRunning());
}

TEST_F(CollectionPanelTest, AFileThatCannotBeSentStillOpens) {
    write("2-wrong.request", "api: CreateTopics\nassert: response.throttleTimeMs == 1\n\n{\"validateOnly\":null}\n");
    openFolder();
    openRequest("2-wrong.request");
    EXPECT_NE(opened, nullptr);
    EXPECT_EQ(panel.tree().currentIndex().data(CollectionModel::OutcomeRole).toString(), QStringLiteral("2 errors"));
}

TEST_F(CollectionPanelTest, FilesAreRenamedAndDeleted) {
    openFolder();
    choose("1-brokers.request");
    panel.model().setData(panel.tree().currentIndex(), QStringLiteral("2-wrong"));
    EXPECT_EQ(panel.messages().kind(), StatusKind::Error) << "nothing is replaced";
    panel.model().setData(panel.tree().currentIndex(), QStringLiteral("0-first"));
    ASSERT_TRUE(settled());
    EXPECT_FALSE(textOf("0-first.request").empty());
    EXPECT_EQ(panel.tree().currentIndex().data().toString(), QStringLiteral("0-first"));
    const std::string text = textOf("0-first.request");
    panel.model().setData(panel.tree().currentIndex(), QStringLiteral("mistake"));
    ASSERT_TRUE(settled());
    ASSERT_TRUE(MessageBar::undoAround(&panel.tree()));
    ASSERT_TRUE(settled());
    panel.files().askToDelete();
    EXPECT_FALSE(textOf("0-first.request").empty()) << "it asks first";
    press(QStringLiteral("Delete 0-first"));
    ASSERT_TRUE(settled());
    EXPECT_FALSE(std::filesystem::exists(fileOf("0-first.request")));
    EXPECT_FALSE(panel.model().indexOf(fileOf("0-first.request")).isValid());
    press(QStringLiteral("Undo"));
    ASSERT_TRUE(settled());
    EXPECT_EQ(textOf("0-first.request"), text);
    EXPECT_TRUE(panel.model().indexOf(fileOf("0-first.request")).isValid());
}

TEST_F(CollectionPanelTest, WithoutAClusterNothingIsSent) {
    openFolder();
    panel.runner().run();
    EXPECT_FALSE(panel.runner().isRunning());
    EXPECT_TRUE(panel.messages().cause().contains(QStringLiteral("not connected to a cluster")))
        << panel.messages().cause().toStdString();
}

TEST_F(CollectionPanelTest, EverySampleLineIsOneThatFilesMayHave) {
    write("4-join.request", "api: JoinGroup\r\n\r\n{\"groupId\": \"\u00a0\"}\r\n");
    openFolder();
    openRequest("4-join.request");
    panel.editChosen();
    auto& editor = *panel.findChild<CollectionFileEditor*>();
    std::string lines;
    for (QAction* sample : editor.findChild<QMenu*>()->actions()) {
        sample->trigger();
        lines += sample->text().toStdString() + "\r\n";
    }
    opened = nullptr;
    editor.accept();
    ASSERT_TRUE(settled());
    EXPECT_EQ(textOf("4-join.request"), "api: JoinGroup\r\n" + lines + "\r\n{\"groupId\": \"\u00a0\"}\r\n");
    EXPECT_EQ(panel.tree().currentIndex().data(CollectionModel::OutcomeRole).toString().toStdString(), "");
    EXPECT_NE(opened, nullptr) << "the form follows its file";
}

TEST_F(CollectionPanelTest, TheEditorLosesNeitherItsTextNorThatOfAnotherProgram) {
    openFolder();
    panel.editChosen();
    auto& editor = *panel.findChild<CollectionFileEditor*>();
    QTest::keyClicks(editor.findChild<QPlainTextEdit*>(), QStringLiteral("#"));
    write("1-brokers.request", "api: Fetch\n");
    editor.accept();
    editor.reject();
    EXPECT_TRUE(editor.isVisible());
    EXPECT_EQ(textOf("1-brokers.request"), "api: Fetch\n");
}

TEST_F(CollectionPanelTest, ChangesOfTheFormAreAskedAboutBeforeItsFileIsEdited) {
    openFolder();
    openRequest("1-brokers.request");
    composed = opened->request.clone();
    composed->target = "controller";
    panel.editChosen();
    ASSERT_EQ(panel.findChild<QPlainTextEdit*>(), nullptr);
    press(QStringLiteral("Save changes"));
    ASSERT_NE(panel.findChild<QPlainTextEdit*>(), nullptr);
    EXPECT_TRUE(panel.findChild<QPlainTextEdit*>()->toPlainText().contains(u"target: controller"));
}

TEST_F(CollectionPanelTest, ARunAsksAboutUnsavedChanges) {
    openFolder();
    openRequest("1-brokers.request");
    composed = opened->request.clone();
    composed->target = "controller";
    panel.runner().run();
    EXPECT_TRUE(panel.messages().cause().contains(u"unsaved changes"));
    press(QStringLiteral("Save and run"));
    EXPECT_NE(textOf("1-brokers.request").find("target: controller"), std::string::npos);
    EXPECT_TRUE(panel.messages().cause().contains(u"not connected"));
}

TEST_F(CollectionPanelTest, AFolderWithoutRequestsHasItsEnvironments) {
    write("new/environments/staging.json", "{\"group\": \"audit\"}\n");
    panel.preferEnvironment(QStringLiteral("staging"));
    panel.open(QString::fromStdString(fileOf("new")));
    ASSERT_TRUE(settled());
    EXPECT_EQ(panel.environment().currentText(), QStringLiteral("staging"));
    EXPECT_NE(panel.variables().find("group"), nullptr);
}

TEST_F(CollectionPanelTest, AnEnvironmentThatCannotBeReadIsNotTheFaultOfARequest) {
    write("environments/local.json", "{\"group\": \"billing\"} x\n");
    panel.preferEnvironment(QStringLiteral("local"));
    openFolder();
    choose("groups/1-leave.request");
    panel.openChosen();
    ASSERT_TRUE(settled());
    EXPECT_TRUE(panel.messages().cause().contains(u"local.json")) << panel.messages().cause().toStdString();
}

TEST_F(CollectionPanelTest, SavingUnderAnotherNameIsUndone) {
    openFolder();
    openRequest("1-brokers.request");
    composed = opened->request.clone();
    const std::string replaced = textOf("2-wrong.request");
    panel.files().saveAs(QString::fromStdString(fileOf("2-wrong.request")));
    EXPECT_EQ(panel.messages().cause(), QStringLiteral("Replaced 2-wrong."));
    ASSERT_NE(textOf("2-wrong.request"), replaced);
    ASSERT_TRUE(MessageBar::undoAround(&panel.tree()));
    EXPECT_EQ(textOf("2-wrong.request"), replaced);
    panel.files().saveAs(QString::fromStdString(fileOf("groups/new.request")));
    ASSERT_TRUE(settled());
    ASSERT_TRUE(MessageBar::undoAround(&panel.tree()));
    ASSERT_TRUE(settled());
    EXPECT_FALSE(std::filesystem::exists(fileOf("groups/new.request")));
    EXPECT_EQ(panel.path(), QString::fromStdString(folder.string()));
    composed->target = "controller";
    panel.files().save();
    EXPECT_NE(textOf("1-brokers.request").find("controller"), std::string::npos)
        << "the form is of its first file again";
}

TEST_F(CollectionPanelTest, WhatWasEditedAsTextIsUndone) {
    openFolder();
    openRequest("1-brokers.request");
    composed = opened->request.clone();
    openRequest("1-brokers.request");
    const std::string before = textOf("1-brokers.request");
    panel.editChosen();
    auto& editor = *panel.findChild<CollectionFileEditor*>();
    editor.findChild<QPlainTextEdit*>()->setPlainText(QStringLiteral("api: ListGroups\n"));
    editor.accept();
    ASSERT_TRUE(settled());
    ASSERT_EQ(opened->request.apiKey, 16);
    choose("groups/1-leave.request");
    ASSERT_TRUE(MessageBar::undoAround(&panel.tree()));
    ASSERT_TRUE(settled());
    EXPECT_EQ(textOf("1-brokers.request"), before);
    EXPECT_EQ(opened->request.apiKey, 3) << "the form follows its file";
}

TEST_F(CollectionPanelTest, ASecretIsSavedOnlyOnRequestAndOnlyForItsOwner) {
    write("4-login.request", "api: SaslAuthenticate\nversion: 2\n\n{\"authBytes\": \"aHVudGVyMjI=\"}\n");
    openFolder();
    openRequest("4-login.request");
    composed = opened->request.clone();
    panel.files().saveAs(QString::fromStdString(fileOf("5-copy.request")));
    EXPECT_EQ(panel.messages().kind(), StatusKind::Warning);
    EXPECT_TRUE(panel.messages().nextStep().contains(QStringLiteral("secret")));
    EXPECT_FALSE(std::filesystem::exists(fileOf("5-copy.request")));
    press(QStringLiteral("Save anyway"));
    using std::filesystem::perms;
    EXPECT_EQ(std::filesystem::status(fileOf("5-copy.request")).permissions(), perms::owner_read | perms::owner_write);
}

TEST_F(CollectionPanelTest, ANewFileWithRecordsIsOnlyForItsOwner) {
    write("4-produce.request", "api: Produce\nversion: 9\n\n{}\n");
    openFolder();
    openRequest("4-produce.request");
    composed = opened->request.clone();
    panel.files().saveAs(QString::fromStdString(fileOf("5-copy.request")));
    using std::filesystem::perms;
    EXPECT_EQ(std::filesystem::status(fileOf("5-copy.request")).permissions(), perms::owner_read | perms::owner_write);
}

TEST_F(CollectionPanelTest, ASecretThatAVariableStandsForIsNoneOfTheFile) {
    write("4-login.request", "api: SaslAuthenticate\nversion: 2\n\n{\"authBytes\": \"{{login}}\"}\n");
    write("environments/local.json", "{\"login\": \"aHVudGVyMjI=\"}\n");
    panel.preferEnvironment(QStringLiteral("local"));
    openFolder();
    openRequest("4-login.request");
    ASSERT_NE(opened, nullptr);
    composed = opened->request.clone();
    panel.files().saveAs(QString::fromStdString(fileOf("5-copy.request")));
    EXPECT_EQ(panel.messages().cause(), QStringLiteral("Saved 5-copy."));
    EXPECT_TRUE(panel.messages().isHidden());
}

TEST_F(CollectionPanelTest, UndoingASaveElsewhereComesBackToTheCollection) {
    openFolder();
    openRequest("1-brokers.request");
    composed = opened->request.clone();
    const auto other = temporaryPath("collection-elsewhere");
    std::filesystem::create_directories(other);
    panel.files().saveAs(QString::fromStdString((other / "copy.request").string()));
    ASSERT_TRUE(settled());
    ASSERT_TRUE(MessageBar::undoAround(&panel.tree()));
    ASSERT_TRUE(settled());
    EXPECT_TRUE(panel.model().indexOf(fileOf("1-brokers.request")).isValid());
    std::filesystem::remove_all(other);
}

TEST_F(CollectionPanelTest, AnEnvironmentThatIsUndoneIsNoLongerAskedFor) {
    std::filesystem::remove_all(folder / "environments");
    openFolder();
    const int rows = panel.model().rowCount();
    panel.editEnvironment();
    panel.findChild<CollectionFileEditor*>()->accept();
    ASSERT_TRUE(settled());
    EXPECT_EQ(panel.environment().currentText(), QStringLiteral("local"));
    ASSERT_TRUE(MessageBar::undoAround(&panel.tree()));
    ASSERT_TRUE(settled());
    EXPECT_EQ(panel.environment().count(), 1);
    EXPECT_FALSE(panel.model().indexOf(fileOf("environments")).isValid());
    EXPECT_EQ(panel.model().rowCount(), rows);
}

}  // namespace
}  // namespace brokerscope
