#include "core/workbench/connecting/keychain.h"
#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/shell/main_window.h"
#include "ui/shell/profiles_dialog.h"
#include "ui/shell/window_set.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/actions.h"

#include <QAction>
#include <QClipboard>
#include <QDropEvent>
#include <QGuiApplication>
#include <QInputDialog>
#include <QLabel>
#include <QMessageBox>
#include <QMimeData>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>

#include <fstream>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

constexpr int kKeychainWaitMs = 60'000;

class PastedConfig : public ::testing::Test {
protected:
    void SetUp() override {
        m_window.show();
        QGuiApplication::clipboard()->setText(m_text);
    }

    template <class Dialog>
    Dialog* shownDialog() const {
        const QList<Dialog*> all = m_window.findChildren<Dialog*>();
        const auto shown = std::ranges::find_if(all, &QWidget::isVisible);
        return shown != all.end() ? *shown : nullptr;
    }

    // The profile is ready to connect, and the password is nowhere in sight. Closes the dialog.
    void expectImported() {
        auto* dialog = shownDialog<ProfilesDialog>();
        ASSERT_NE(dialog, nullptr);
        EXPECT_TRUE(dialog->messages().cause().startsWith(u"Imported")) << dialog->messages().cause().toStdString();
        EXPECT_EQ(dialog->findChild<QLineEdit*>(QStringLiteral("sasl.password"))->text(), u"hunter2");
        for (const QLineEdit* field : m_window.findChildren<QLineEdit*>()) {
            EXPECT_FALSE(field->displayText().contains(u"hunter2")) << field->accessibleName().toStdString();
        }
        for (const QLabel* label : m_window.findChildren<QLabel*>()) {
            EXPECT_FALSE(label->text().contains(u"hunter2"));
        }
        dialog->reject();
    }

    void answer(const QString& value) {
        ASSERT_TRUE(QTest::qWaitFor([this] { return shownDialog<QInputDialog>() != nullptr; }));
        auto* question = shownDialog<QInputDialog>();
        question->setTextValue(value);
        question->accept();
    }

    QString m_text = QStringLiteral("spring:\n  kafka:\n    bootstrap-servers: b:1\n    security.protocol: SASL_SSL\n"
                                    "    properties:\n      sasl.mechanism: PLAIN\n"
                                    "      sasl.jaas.config: M required username='u' password='hunter2';\n");
    QTemporaryDir m_folder;
    WindowSet m_windows{WindowSettings{}, {}, m_folder.filePath(QStringLiteral("profiles.json"))};
    MainWindow& m_window = *m_windows.open({}).value();
};

TEST_F(PastedConfig, IsImportedWhereverItArrives) {
    for (const ActionId id : {ActionId::PasteHex, ActionId::PasteRequest}) {
        m_window.findChild<Actions*>()->action(id)->trigger();
        expectImported();
    }
    for (QLineEdit* field : {m_window.findChild<QLineEdit*>(QStringLiteral("address")),
                             static_cast<QLineEdit*>(m_window.findChild<QuickGo*>())}) {
        field->clear();
        field->paste();
        expectImported();
    }
    QMimeData data;
    data.setText(m_text);
    QDropEvent drop({}, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
    static_cast<QObject&>(m_window).event(&drop);
    expectImported();
}

TEST_F(PastedConfig, WhatItLeavesOpenIsAsked) {
    m_window.workspace().openText(QStringLiteral("%dev.kafka.bootstrap.servers=a:1\n%prod.kafka.bootstrap.servers=b:1\n"
                                                 "%prod.kafka.sasl.mechanism=PLAIN\n%prod.kafka.sasl.username=u\n"
                                                 "%prod.kafka.sasl.password=${UNSET_BY_TEST}\n"));
    answer(QStringLiteral("prod"));
    answer(QStringLiteral("SASL_SSL"));
    answer(QStringLiteral("hunter2"));
    ASSERT_TRUE(QTest::qWaitFor([this] { return !shownDialog<ProfilesDialog>()->messages().isHidden(); }));
    expectImported();
}

void clickButtonOf(const QWidget& parent, QStringView text) {
    const QList<QPushButton*> buttons = parent.findChildren<QPushButton*>();
    const auto found = std::ranges::find(buttons, text, &QPushButton::text);
    ASSERT_NE(found, buttons.end());
    (*found)->click();
}

TEST_F(PastedConfig, ASecretThatTheKeychainRefusesIsReported) {
    QString problem;
    keychain::read(QStringLiteral("absent"), QStringLiteral("absent"), &m_window,
                   [&problem](const QString&, const QString& reason) { problem = reason; });
    ASSERT_TRUE(QTest::qWaitFor([&problem] { return !problem.isEmpty(); }, kKeychainWaitMs));
    if (!problem.contains(u"not available")) {
        GTEST_SKIP() << "this desktop has a keychain, which a test must not write to";
    }
    m_window.workspace().openText(m_text);
    auto* dialog = shownDialog<ProfilesDialog>();
    clickButtonOf(*dialog, u"Save");
    ASSERT_TRUE(QTest::qWaitFor([dialog] { return dialog->isEnabled(); }, kKeychainWaitMs));
    EXPECT_TRUE(dialog->messages().cause().startsWith(u"sasl.password of “b:1” was not saved"));
    EXPECT_TRUE(dialog->isVisible());
    clickButtonOf(*dialog, u"Save");
    EXPECT_EQ(shownDialog<ProfilesDialog>(), nullptr);
}

class WindowOfAProfile : public ::testing::Test {
protected:
    void SetUp() override {
        m_profile.name = m_profile.id = QStringLiteral("staging");
        ASSERT_TRUE(m_broker.listen(QHostAddress::LocalHost));
        m_profile.bootstrap = QStringLiteral("127.0.0.1:%1").arg(m_broker.serverPort());
    }

    Profile stored() const { return loadProfile(m_file, m_profile.name).value(); }

    QTemporaryDir m_folder;
    QString m_file = m_folder.filePath(QStringLiteral("profiles.json"));
    QTcpServer m_broker;
    Profile m_profile;
};

TEST_F(WindowOfAProfile, AMeteredConnectionIsSaved) {
    ASSERT_TRUE(saveProfiles(m_file, {m_profile}));
    WindowSet windows({}, {}, m_file);
    const MainWindow& window = *windows.open(m_profile).value();
    EXPECT_FALSE(window.findChild<GroupsLink*>()->isMetered());
    window.findChild<GroupsSourceBar*>()->meteredAction()->trigger();
    EXPECT_TRUE(window.findChild<GroupsLink*>()->isMetered());
    EXPECT_TRUE(stored().isMetered);

    WindowSet restarted({}, {}, m_file);
    const MainWindow& later = *restarted.open(stored()).value();
    EXPECT_TRUE(later.findChild<GroupsLink*>()->isMetered());
    EXPECT_TRUE(later.findChild<GroupsSourceBar*>()->meteredAction()->isChecked());
}

TEST_F(WindowOfAProfile, LockingIsSavedAndUnlockingIsNot) {
    ASSERT_TRUE(saveProfiles(m_file, {m_profile}));
    WindowSet windows({}, {}, m_file);
    const MainWindow& window = *windows.open(m_profile).value();
    QAction* lock = window.findChild<Actions*>()->action(ActionId::ReadOnly);
    lock->trigger();
    EXPECT_TRUE(stored().readOnly);
    lock->trigger();
    clickButtonOf(*window.findChild<QMessageBox*>(), u"Allow writes");
    EXPECT_FALSE(window.session().isReadOnly());
    EXPECT_TRUE(stored().readOnly);

    WindowSettings settings;
    settings.lastProfile = m_profile.id;
    WindowSet restarted(settings, {}, m_file);
    EXPECT_TRUE(restarted.openLast().value()->session().isReadOnly());
}

TEST_F(WindowOfAProfile, AsksOnceWhichOfTheFilesProfilesItUses) {
    m_profile.config = m_folder.filePath(QStringLiteral("application.properties"));
    std::ofstream(m_profile.config.toStdString())
        << "quarkus.profile=prod\n%dev.kafka.bootstrap.servers=a:1\n%prod.kafka.bootstrap.servers=b:1\n";
    ASSERT_TRUE(saveProfiles(m_file, {m_profile}));
    WindowSet windows({}, {}, m_file);
    const MainWindow& window = *windows.open(m_profile).value();
    EXPECT_TRUE(window.session().isUnused());
    auto* question = window.findChild<QInputDialog*>();
    ASSERT_NE(question, nullptr);
    question->setTextValue(QStringLiteral("dev"));
    question->accept();
    EXPECT_TRUE(QTest::qWaitFor([&window] { return !window.session().isUnused(); }));
    EXPECT_EQ(stored().properties.value(QLatin1String(kConfigProfileKey)), u"dev");
}

TEST_F(PastedConfig, AMappingOfTheWindowGoesOnlyIntoItsOwnProfile) {
    ProfilesDialog dialog(m_folder.filePath(QStringLiteral("profiles.json")), QStringLiteral("a:1"));
    const QList<QPlainTextEdit*> lists = dialog.findChildren<QPlainTextEdit*>();
    const QPlainTextEdit* mappings =
        *std::ranges::find(lists, QStringLiteral("Address mapping"), &QWidget::accessibleName);
    dialog.addMappings(QStringLiteral("a:1"), {QStringLiteral("*:*=a:*")});
    EXPECT_EQ(mappings->toPlainText(), u"*:*=a:*");
    dialog.importAsNew({.text = m_text});
    EXPECT_EQ(mappings->toPlainText(), u"");
}

}  // namespace
}  // namespace brokerscope
