#include "tests/gui/connected_window.h"

#include "core/requests/collections/collection_template.h"
#include "core/schema/definitions/api_keys.h"
#include "tests/support/file_feed.h"
#include "ui/forms/draft_tree.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/history/history_panel.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/assertion_list.h"
#include "ui/pages/reference/reference_page.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/pictures/cut_texts.h"
#include "ui/shell/profiles_dialog.h"
#include "ui/shell/settings_dialog.h"
#include "ui/shell/shortcuts_panel.h"
#include "ui/shell/window_set.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/quick_go.h"
#include "ui/workspace/status_line.h"

#include <QAction>
#include <QApplication>
#include <QCheckBox>
#include <QKeySequenceEdit>
#include <QLabel>
#include <QListView>
#include <QListWidget>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>
#include <QTreeView>

namespace brokerscope {
namespace {

class FrameOfTheWindow : public ConnectedWindow {
protected:
    // Types into the palette, and takes the first offer once it ends so.
    void goTo(const char* typed, const char* ending) {
        auto* palette = m_window.findChild<QuickGo*>();
        QTest::keyClicks(palette, QString::fromUtf8(typed));
        ASSERT_TRUE(waitUntil([&] { return palette->offers().value(0).endsWith(QString::fromUtf8(ending)); }))
            << palette->offers().join(u'\n').toStdString();
        QTest::keyClick(palette, Qt::Key_Return);
        QCoreApplication::sendPostedEvents(palette);
    }

    // Says yes where it is asked; gives the sentence with which the run ends.
    std::string runChosen(CollectionPanel& panel) {
        panel.messages().clear();
        chooseEntry(panel, "Run this request");
        EXPECT_TRUE(waitUntil([&] { return !panel.isReading(); }));
        if (panel.question().isAsking()) {
            EXPECT_TRUE(waitUntil([&] { return m_window.focusWidget() == &panel.question().sendButton(); }));
            QTest::keyClick(m_window.focusWidget(), Qt::Key_Return);
        }
        EXPECT_TRUE(
            QTest::qWaitFor([&] { return panel.messages().cause().endsWith(QLatin1String("passed.")); }, 60'000));
        return panel.messages().cause().toStdString();
    }

    QTemporaryDir m_folder;
};

TEST_F(FrameOfTheWindow, ThePaletteLeadsToApisFieldsAndErrorCodes) {
    goTo("heartbeat", "Heartbeat · API 12");
    EXPECT_EQ(m_window.compose().apiKey(), 12);
    goTo("not_coord", "error 16");
    EXPECT_EQ(m_window.page(), Page::Reference);
    EXPECT_EQ(m_window.reference().target().kind, ReferenceTarget::Kind::ErrorCodes);
    goTo("retentiontimems", "field of OffsetCommitRequest up to v4");
    EXPECT_EQ(m_window.reference().target().name, QStringLiteral("OffsetCommit"));
    goTo("reference metadata", "Metadata · reference");
    EXPECT_EQ(m_window.reference().target().name, QStringLiteral("Metadata"));
    goTo("fetch v15", "Fetch v15 · reference");
    EXPECT_EQ(m_window.reference().target().toText(), QStringLiteral("api:Fetch:15"));
    auto* palette = m_window.findChild<QuickGo*>();
    palette->setText(QStringLiteral("fetch"));
    EXPECT_FALSE(palette->offers().contains(QStringLiteral("Fetch v15 · reference"))) << "only if it is asked for";
}

TEST_F(FrameOfTheWindow, ColoursAndTheSizeOfTextAreChosenByKeyOrInThePalette) {
    const int usual = m_window.fontInfo().pixelSize();
    QTest::keyClick(&m_window, Qt::Key_Plus, Qt::ControlModifier);
    EXPECT_TRUE(waitUntil([&] { return m_window.fontInfo().pixelSize() == usual + 1; }));
    goTo("theme contrast dark", "command");
    EXPECT_TRUE(waitUntil([&] { return m_window.palette().color(QPalette::Base).lightness() < 20; }));
    EXPECT_EQ(m_window.settings().theme, Theme::HighContrastDark);
    QTest::keyClick(&m_window, Qt::Key_0, Qt::ControlModifier);
    trigger(m_window, ActionId::ThemeLight);
    EXPECT_TRUE(waitUntil([&] { return m_window.palette().color(QPalette::Base).lightness() > 235; }));
    EXPECT_EQ(m_window.fontInfo().pixelSize(), usual);
    goTo("traffic", "page");
    EXPECT_EQ(m_window.page(), Page::Traffic);
}

TEST_F(FrameOfTheWindow, AClassicGroupIsJoinedStepByStep) {
    CollectionPanel& panel = m_window.compose().collection();
    panel.open(m_folder.path());
    goTo("join a classic", "template");
    for (int step = 0; step < 5; ++step) {
        ASSERT_TRUE(waitUntil([&] { return !panel.isReading(); }));
        panel.tree().setCurrentIndex(panel.model().index(step, 0, panel.model().index(0, 0)));
        chooseEntry(panel, "Open in form");
        ASSERT_TRUE(waitUntil([&] { return !panel.isReading(); }));
        EXPECT_EQ(asText(m_window.compose().request().frame()).find("{{"), std::string_view::npos) << step;
        ASSERT_EQ(runChosen(panel), "1 of 1 request passed.") << step;
        const auto groupOf = [](const ByteBuffer& frame) {
            return std::string(asText(frame).substr(asText(frame).find("by-hand-"), 16));
        };
        const auto* outcome =
            panel.model().outcome(panel.tree().currentIndex().data(CollectionModel::FileRole).toString().toStdString());
        EXPECT_EQ(groupOf(*outcome->sent->exchange->request), groupOf(m_window.compose().request().frame())) << step;
    }
}

TEST_F(FrameOfTheWindow, AMalformedRequestComesBackSoAndIsToldWhatToExpect) {
    ComposePage& page = m_window.compose();
    compose(api_key::kMetadata, 12);
    page.tools().malform(FrameFault::CutBody);
    const auto sent = sendAndWait("Send Metadata");
    ASSERT_NE(sent, nullptr);
    page.request().dropBytes();
    page.opener().restoreExchange(sent, false);
    ASSERT_TRUE(waitUntil([&] { return page.isEditingBytes(); }));
    EXPECT_TRUE(page.request().areBytesMalformed());

    CollectionPanel& panel = page.collection();
    panel.files().saveAs(m_folder.filePath(QStringLiteral("cut.request")));
    ASSERT_TRUE(waitUntil([&] { return !panel.isReading(); }));
    EXPECT_EQ(runChosen(panel), "0 of 1 request passed.");
    const QString told = page.assertions().model()->index(1, 0).data().toString();
    EXPECT_EQ(told.count(QStringLiteral("is malformed")), 1) << told.toStdString();
    EXPECT_TRUE(told.contains(QStringLiteral("expect: failure == CONNECTION_CLOSED"))) << told.toStdString();
}

TEST_F(FrameOfTheWindow, AGroupThatATemplateJoinedIsOffered) {
    CollectionPanel& panel = m_window.compose().collection();
    panel.open(m_folder.path());
    chooseEntry(panel, "Join a classic group");
    ASSERT_TRUE(waitUntil([&] { return !panel.isReading(); }));
    panel.runner().run();
    ASSERT_TRUE(waitUntil([&] { return panel.question().isAsking() && panel.question().sendButton().isEnabled(); }));
    panel.question().sendButton().click();
    ASSERT_TRUE(QTest::qWaitFor([&] { return panel.messages().cause().endsWith(QLatin1String("passed.")); }, 60'000));
    EXPECT_EQ(panel.messages().kind(), StatusKind::Ok) << panel.messages().cause().toStdString();
    goTo("by-hand-", " · group");
    EXPECT_EQ(m_window.page(), Page::Groups);
    EXPECT_FALSE(m_window.compose().draft().offers().of(QStringLiteral("groupId")).isEmpty());
}

TEST_F(FrameOfTheWindow, SettingsThatCannotBeSavedAreToldUntilTheyAre) {
    WindowSet windows({}, {}, m_folder.filePath(QStringLiteral("profiles.json")));
    const QLabel& left = *(*windows.open({}))->statusLine().findChild<QLabel*>();
    const QString usual = left.text();
    windows.setUnsavedSettings(QStringLiteral("brokerscope.conf cannot be written"));
    EXPECT_EQ(left.text(), QStringLiteral("Settings are not saved: brokerscope.conf cannot be written."));
    windows.setUnsavedSettings({});
    EXPECT_EQ(left.text(), usual);
}

TEST_F(FrameOfTheWindow, WorkOfAnotherPageIsInTheStatusLineWhileItRuns) {
    const auto jobs = [this] {
        QStringList texts;
        for (const QToolButton* job : m_window.findChild<StatusLine*>()->findChildren<QToolButton*>()) {
            texts += job->isVisible() ? QStringList{job->text()} : QStringList();
        }
        return texts.join(u'|').toStdString();
    };
    testing::FileFeed capture({BROKERSCOPE_SOURCE_DIR "/tests/kafka/data/groups/streams.pcap"});
    m_window.traffic().sources().setFeed(&capture);
    EXPECT_EQ(jobs(), "reading the capture 0 % · Cancel");
    EXPECT_TRUE(waitUntil([&] { return jobs().empty(); }));
}

TEST_F(FrameOfTheWindow, AShortcutIsTakenFromAnotherAction) {
    QTest::keyClick(&m_window, Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
    auto* dialog = m_window.findChild<ShortcutsPanel*>();
    ASSERT_NE(dialog, nullptr);
    QTest::keyClicks(dialog->findChild<SearchField*>(), QStringLiteral("Ctrl+7"));
    QTest::keyClick(dialog->findChild<QKeySequenceEdit*>(), Qt::Key_3, Qt::ControlModifier);
    EXPECT_EQ(dialog->messages().cause(), QStringLiteral("Shortcut removed from “Traffic”."));
    m_window.findChild<SettingsDialog*>()->accept();
    MainWindow tomorrow(nullptr, m_window.settings());
    tomorrow.show();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&tomorrow));
    QTest::keyClick(&tomorrow, Qt::Key_3, Qt::ControlModifier);
    EXPECT_EQ(tomorrow.page(), Page::Reference);
}

TEST_F(FrameOfTheWindow, ACommandOfRowsGetsOtherKeysInFormsAndListsAlike) {
    ComposePage& page = m_window.compose();
    compose(m_window.registry().apiByName("DescribeGroups")->key, 5);
    page.showHistory();
    QTest::keyClick(&m_window, Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
    auto* dialog = m_window.findChild<ShortcutsPanel*>();
    ASSERT_NE(dialog, nullptr);
    QTest::keyClicks(dialog->findChild<SearchField*>(), QStringLiteral("Remove row"));
    QTest::keyClick(dialog->findChild<QKeySequenceEdit*>(), Qt::Key_D, Qt::ControlModifier);
    EXPECT_EQ(dialog->messages().cause(), QStringLiteral("Shortcut removed from “Duplicate row”."));
    m_window.findChild<SettingsDialog*>()->accept();

    DraftModel& draft = page.draft();
    const QPersistentModelIndex groups = draft.indexOfPath(QStringLiteral("groups")).siblingAtColumn(0);
    ASSERT_TRUE(draft.editor().addLines(groups, QStringLiteral("a\nb")));
    const int before = draft.rowCount(groups);
    auto* form = page.request().findChild<DraftTree*>();
    form->goTo(draft.index(0, 0, groups));
    QTest::keyClick(form, Qt::Key_Delete);
    EXPECT_EQ(draft.rowCount(groups), before);
    QTest::keyClick(form, Qt::Key_D, Qt::ControlModifier);
    EXPECT_EQ(draft.rowCount(groups), before - 1);
    EXPECT_EQ(page.historyPanel().list().actions().at(1)->shortcut().toString(), QStringLiteral("Ctrl+D"));
}

TEST_F(FrameOfTheWindow, ACommandOfRowsGetsItsUsualKeysBackAtNobodysCost) {
    QTest::keyClick(&m_window, Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
    auto* dialog = m_window.findChild<ShortcutsPanel*>();
    ASSERT_NE(dialog, nullptr);
    for (const auto& [name, usual] : {std::pair{"Remove row", "Del"}, {"Duplicate row", "Ctrl+D"}}) {
        dialog->findChild<SearchField*>()->setText(QLatin1String(name));
        QTest::keyClick(dialog->findChild<QKeySequenceEdit*>(), Qt::Key_F13);
        EXPECT_EQ(dialog->changed().size(), 1) << name;
        QTest::keySequence(dialog->findChild<QKeySequenceEdit*>(), QKeySequence(QLatin1String(usual)));
        EXPECT_TRUE(dialog->changed().isEmpty()) << name;
    }
}

TEST_F(FrameOfTheWindow, NoTextOfAPageIsCut) {
    ASSERT_NE(sendAndWait(), nullptr);
    for (const auto& [size, font] : {std::pair{QSize(1440, 900), 13}, {QSize(1100, 700), 13}, {QSize(1440, 900), 17}}) {
        m_window.setFontSize(font);
        m_window.resize(size);
        for (const Page page : kPages) {
            m_window.showPage(page);
            EXPECT_TRUE(waitUntil([this] { return cutTexts(m_window).isEmpty(); }))
                << pageName(page).toStdString() << ", " << size.width() << " wide, font " << font << ": "
                << cutTexts(m_window).join(u'|').toStdString();
        }
    }
    m_window.setFontSize(0);
}

TEST_F(FrameOfTheWindow, AProfileHasAWindowAConnectionAndAHistoryOfItsOwn) {
    WindowSettings settings = m_window.settings();
    settings.dataFolder = m_folder.path();
    const QString file = m_folder.filePath(QStringLiteral("profiles.json"));
    WindowSet windows(settings, {}, file);
    MainWindow& first = **windows.open({});
    first.show();
    first.connectTo(settings.bootstrap);
    ASSERT_TRUE(clickLast(first, QStringLiteral("Profiles…")));
    auto* dialog = first.findChild<ProfilesDialog*>();
    clickLast(*dialog, QStringLiteral("Connect"));
    EXPECT_EQ(dialog->messages().cause(), QStringLiteral("Enter a unique profile name."));
    QTest::keyClicks(dialog->findChild<QLineEdit*>(), QStringLiteral("staging"));
    dialog->findChild<QCheckBox*>()->click();
    clickLast(*dialog, QStringLiteral("Connect"));
    ASSERT_EQ(windows.windows().size(), 2U);
    MainWindow& second = *windows.windows().back();
    ASSERT_TRUE(QSignalSpy(&second, &MainWindow::connected).wait(10'000));
    EXPECT_TRUE(second.workbench().settings().readOnly);
    EXPECT_FALSE(first.workbench().settings().readOnly);
    EXPECT_TRUE(waitUntil([&] { return first.compose().history().file() && second.compose().history().file(); }));
    EXPECT_EQ(*windows.open(loadProfile(file, QStringLiteral("staging")).value()), &second);

    first.close();
    ASSERT_TRUE(waitUntil([&] { return windows.windows().size() == 1; }));
    second.compose().send();
    EXPECT_TRUE(QSignalSpy(&second.compose(), &ComposePage::answered).wait(10'000));
    EXPECT_TRUE(second.windowTitle().startsWith(QLatin1String("staging")));
    second.connectTo(QStringLiteral("127.0.0.1:1"));
    waitUntil([&] { return second.windowTitle().startsWith(u"127"); });
    EXPECT_EQ(second.windowTitle(), QStringLiteral("127.0.0.1:1 – Brokerscope"))
        << "another address is not the profile's";
}

TEST_F(FrameOfTheWindow, TheProfilesDialogReportsAndKeepsUnknownKeys) {
    const QString file = m_folder.filePath(QStringLiteral("profiles.json"));
    Profile profile;
    profile.name = QStringLiteral("staging");
    profile.bootstrap = QStringLiteral("127.0.0.1:1");
    profile.unknownKeys.insert(QStringLiteral("proxy"), "1");
    ASSERT_TRUE(saveProfiles(file, {profile}));
    ProfilesDialog dialog(file, {});
    dialog.show();
    EXPECT_EQ(dialog.messages().kind(), StatusKind::Warning);
    EXPECT_TRUE(dialog.messages().cause().contains(QLatin1String("unknown key \"proxy\"")));
    dialog.findChild<QCheckBox*>()->click();
    ASSERT_TRUE(clickLast(dialog, QStringLiteral("Save")));
    const Profile saved = loadProfile(file, profile.name).value();
    EXPECT_TRUE(saved.readOnly);
    EXPECT_EQ(saved.unknownKeys, profile.unknownKeys);
}

TEST_F(FrameOfTheWindow, DialogsUndoTheirLastChange) {
    const auto undo = [](QDialog& dialog, QWidget& focused) {
        dialog.activateWindow();
        ASSERT_TRUE(waitUntil([&dialog] { return QApplication::activeWindow() == &dialog; }));
        focused.setFocus();
        QTest::keySequence(&focused, QKeySequence::Undo);
    };
    QTest::keyClick(&m_window, Qt::Key_K, Qt::ControlModifier | Qt::ShiftModifier);
    auto& settings = *m_window.findChild<SettingsDialog*>();
    auto& shortcuts = *m_window.findChild<ShortcutsPanel*>();
    QTest::keyClick(shortcuts.findChild<QKeySequenceEdit*>(), Qt::Key_3, Qt::ControlModifier);
    const ChangedShortcuts changed = shortcuts.changed();
    ASSERT_EQ(changed.size(), 2);
    ASSERT_TRUE(clickLast(settings, QStringLiteral("Restore Defaults")));
    ASSERT_TRUE(shortcuts.changed().isEmpty());
    undo(settings, *shortcuts.findChild<QTableView*>());
    EXPECT_EQ(shortcuts.changed(), changed);
    settings.reject();

    const QString file = m_folder.filePath(QStringLiteral("profiles.json"));
    ProfilesDialog profiles(file, QStringLiteral("127.0.0.1:9092"));
    profiles.show();
    QTest::keyClicks(profiles.findChild<QLineEdit*>(), QStringLiteral("staging"));
    profiles.findChild<QCheckBox*>()->click();
    ASSERT_TRUE(clickLast(profiles, QStringLiteral("Remove")));
    auto& list = *profiles.findChild<QListWidget*>();
    ASSERT_EQ(list.count(), 0);
    undo(profiles, list);
    ASSERT_TRUE(clickLast(profiles, QStringLiteral("Save")));
    EXPECT_TRUE(loadProfile(file, QStringLiteral("staging")).value().readOnly);
}

}  // namespace

}  // namespace brokerscope
