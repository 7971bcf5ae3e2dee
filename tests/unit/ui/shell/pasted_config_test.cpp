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
#include <QMimeData>
#include <QPlainTextEdit>
#include <QTemporaryDir>
#include <QTest>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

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
