#include "core/schema/definitions/api_keys.h"
#include "tests/gui/connected_window.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/parts/diagnosis_dialog.h"
#include "ui/shell/profiles_dialog.h"
#include "ui/widgets/message_bar.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

namespace brokerscope {
namespace {

using ConnectionTestDialog = ConnectedWindow;

QPushButton* buttonNamed(const QWidget& parent, const QString& text) {
    const auto buttons = parent.findChildren<QPushButton*>();
    const auto found = std::ranges::find(buttons, text, &QPushButton::text);
    return found != buttons.end() ? *found : nullptr;
}

// What the test of the imported settings reports in the end.
QString outcomeOfImported(ProfilesDialog& dialog, const QString& text) {
    dialog.importText(text);
    buttonNamed(dialog, QStringLiteral("Test connection"))->click();
    const std::unique_ptr<DiagnosisDialog> diagnosis(dialog.findChild<DiagnosisDialog*>());
    const bool hasEnded =
        diagnosis && QTest::qWaitFor([&] { return diagnosis->messages().kind() != StatusKind::Info; }, 60'000);
    return hasEnded ? diagnosis->messages().cause() : QString();
}

TEST_F(ConnectionTestDialog, TestsWhatWasImported) {
    const QTemporaryDir folder;
    ProfilesDialog dialog(folder.filePath(QStringLiteral("profiles.json")), {});
    dialog.show();
    const QString plain = QStringLiteral("bootstrap.servers=%1\n").arg(m_window.settings().bootstrap);
    EXPECT_EQ(outcomeOfImported(dialog, plain), QStringLiteral("Connection successful."));
    auto* user = dialog.findChild<QLineEdit*>(QStringLiteral("sasl.username"));
    EXPECT_FALSE(user->isVisible());
    const QString sasl =
        QStringLiteral("security.protocol=sasl_plaintext\nsasl.mechanisms=PLAIN\nsasl.username=u\nsasl.password=p");
    EXPECT_TRUE(outcomeOfImported(dialog, plain + sasl).contains(u"does not use SASL"));
    EXPECT_TRUE(user->isVisible());
    EXPECT_EQ(user->text(), QStringLiteral("u"));
}

TEST_F(ConnectionTestDialog, FillsInTheProtocolThatTheBrokerUses) {
    const QTemporaryDir folder;
    ProfilesDialog dialog(folder.filePath(QStringLiteral("profiles.json")), {});
    dialog.show();
    dialog.importText(QStringLiteral("bootstrap.servers=%1\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n"
                                     "sasl.username=u\nsasl.password=p")
                          .arg(m_window.settings().bootstrap));
    for (const QString& text : {QStringLiteral("Test connection"), QStringLiteral("Use PLAINTEXT")}) {
        ASSERT_TRUE(waitUntil([&] { return buttonNamed(dialog, text) != nullptr; })) << text.toStdString();
        buttonNamed(dialog, text)->click();
    }
    EXPECT_EQ(dialog.findChild<QComboBox*>(QStringLiteral("security.protocol"))->currentText(), u"PLAINTEXT");
    EXPECT_FALSE(dialog.findChild<QLineEdit*>(QStringLiteral("sasl.username"))->isVisible());
}

TEST_F(ConnectionTestDialog, WithoutTheLoginComposeSendsTheHandshake) {
    Profile profile;
    profile.name = QStringLiteral("by hand");
    profile.bootstrap = m_window.settings().bootstrap;
    profile.properties.insert(QStringLiteral("sasl.login.skip"), QStringLiteral("true"));
    MainWindow window(nullptr, {});
    window.connectAs(profile);
    ASSERT_TRUE(waitUntil([&window] { return window.page() == Page::Compose; }));
    window.compose().chooseApi(api_key::kSaslHandshake);
    QSignalSpy responded(&window.compose(), &ComposePage::answered);
    window.compose().send();
    ASSERT_TRUE(waitUntil([&responded] { return !responded.isEmpty(); }));
    std::vector<int> sent;
    for (const auto& exchange : window.workbench().exchanges()->since({})) {
        sent.push_back(exchange->apiKey.value_or(-1));
    }
    EXPECT_EQ(sent, (std::vector<int>{api_key::kApiVersions, api_key::kSaslHandshake}));
}

}  // namespace
}  // namespace brokerscope
