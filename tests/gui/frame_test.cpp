#include "tests/gui/connected_window.h"

#include "core/collections/collection_template.h"
#include "ui/pages/collection_panel.h"
#include "ui/pages/compose_page.h"
#include "ui/pages/reference_page.h"
#include "ui/pages/traffic_page.h"
#include "ui/shell/quick_go.h"
#include "ui/shell/status_line.h"
#include "ui/widgets/message_bar.h"

#include <QApplication>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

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

    QTemporaryDir m_folder;
};

TEST_F(FrameOfTheWindow, ThePaletteLeadsToApisFieldsAndErrorCodes) {
    goTo("heartbeat", "Heartbeat · API 12");
    EXPECT_EQ(m_window.compose().apiKey(), 12);
    goTo("not_coord", "error 16");
    EXPECT_EQ(m_window.page(), Page::Reference);
    EXPECT_EQ(m_window.reference().target().number, 16);
    goTo("retentiontimems", "field of OffsetCommitRequest");
    EXPECT_EQ(m_window.reference().target().name, QStringLiteral("OffsetCommit"));
}

TEST_F(FrameOfTheWindow, AGroupThatATemplateJoinedIsOffered) {
    CollectionPanel& panel = m_window.compose().collection();
    panel.open(m_folder.path());
    chooseEntry(panel, "Join a classic group");
    ASSERT_TRUE(waitUntil([&] { return !panel.isReading(); }));
    panel.run();
    ASSERT_TRUE(waitUntil([&] { return panel.messages().findChild<QPushButton*>() != nullptr; }));
    panel.messages().findChild<QPushButton*>()->click();
    ASSERT_TRUE(QTest::qWaitFor([&] { return panel.messages().cause().endsWith(QLatin1String("passed.")); }, 60'000));
    EXPECT_EQ(panel.messages().kind(), StatusKind::Ok) << panel.messages().cause().toStdString();
    goTo("by-hand-", " · group");
    EXPECT_EQ(m_window.page(), Page::Groups);
    EXPECT_FALSE(m_window.compose().draft().offers().of(QStringLiteral("groupId")).isEmpty());
}

TEST_F(FrameOfTheWindow, WorkOfAnotherPageIsInTheStatusLineWhileItRuns) {
    const auto jobs = [this] {
        QStringList texts;
        for (const QToolButton* job : m_window.findChild<StatusLine*>()->findChildren<QToolButton*>()) {
            texts += job->isVisible() ? QStringList{job->text()} : QStringList();
        }
        return texts.join(u'|').toStdString();
    };
    m_window.traffic().openCapture(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/kafka/data/groups/streams.pcap"));
    EXPECT_EQ(jobs(), "reading the capture 0 % · Cancel");
    EXPECT_TRUE(waitUntil([&] { return jobs().empty(); }));
}

}  // namespace

}  // namespace brokerscope
