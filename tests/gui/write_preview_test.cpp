#include "core/exchange/brokers/node_values.h"
#include "core/security/digest.h"
#include "tests/gui/typing_window.h"
#include "ui/pages/compose/password_bar.h"
#include <QUuid>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class WritePreviews : public TypingWindow {};

TEST_F(WritePreviews, DroppedOverridesAreListedAndCanBeKept) {
    const QString topic = QUuid::createUuid().toString(QUuid::Id128);
    open("CreateTopics", 5);
    typeIntoField("topics[0].name", topic);
    page().draft().editor().addElement(field("topics[0].configs").siblingAtColumn(0));
    typeIntoField("topics[0].configs[0].name", QStringLiteral("cleanup.policy"));
    typeIntoField("topics[0].configs[0].value", QStringLiteral("compact"));
    ASSERT_NE(sendAndWait("Send CreateTopics"), nullptr);
    ASSERT_TRUE(waitUntil([&] {
        return m_window.workbench().refresh().result().value().snapshot->topic(topic.toStdString()) != nullptr;
    }));
    open("AlterConfigs", 2);
    typeIntoField("resources[0].resourceName", topic);
    page().draft().setData(field("validateOnly"), false);
    const ByteBuffer frame = page().request().frame();
    page().send();
    ASSERT_TRUE(waitUntil([&] { return preview().sendButton().text() == u"Change 2 settings"; }));
    const QAbstractItemModel& effects = *preview().table().model();
    EXPECT_EQ(effects.index(0, 2).data().toString().toStdString(), "compact");
    EXPECT_EQ(effects.index(0, 3).data().toString().toStdString(), "delete");
    EXPECT_EQ(page().request().frame(), frame);
    Q_EMIT preview().incrementalRequested();
    ASSERT_TRUE(waitUntil([&] { return preview().sendButton().text() == u"Change 1 setting"; }));
    EXPECT_EQ(page().current().sentApiName().toStdString(), "IncrementalAlterConfigs");
    trigger(m_window, ActionId::PreviousTab);
    EXPECT_TRUE(preview().isHidden());
}

TEST_F(WritePreviews, AControllerIsNotRegisteredByTheExample) {
    open("ControllerRegistration", 0);
    EXPECT_THAT(blocker(), ::testing::HasSubstr("not sent unedited"));
}

TEST_F(WritePreviews, APasswordBecomesASaltedPasswordAndIsCleared) {
    open("AlterUserScramCredentials", 0);
    auto& password = *page().findChild<PasswordBar*>()->findChild<QLineEdit*>();
    type(password, QStringLiteral("pencil"));
    QTest::keyClick(&password, Qt::Key_Return);
    const NodeRef upsertion = elementsField(bodyOf(page().request().tree()), "upsertions").at(0);
    const ByteBuffer expected =
        pbkdf2(DigestKind::Sha512, asBytes(std::string_view("pencil")), bytesField(upsertion, "salt"), 4096);
    EXPECT_TRUE(std::ranges::equal(bytesField(upsertion, "saltedPassword"), expected));
    EXPECT_TRUE(password.text().isEmpty() && !password.isUndoAvailable());
    typeIntoField("upsertions[0].iterations", QStringLiteral("8192"));
    EXPECT_TRUE(password.parent()->findChild<QLabel*>()->text().contains(u"Derive it again"));
}

}  // namespace
}  // namespace brokerscope
